package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.ports.Additions;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TimelineStart;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Offers the backups in a cluster's record to a rebuild, each in the place where it was stored. */
public final class Fabric8BackupSource implements BackupSource {

  /**
   * The record of a cluster's backups as it is stored, and the settings of its pods.
   *
   * @param offered those backups, each with the end of its log if it has one
   * @param log from which a survivor can be topped up
   * @param additions holds {@link #starts}
   */
  public record Known(
      BackupRecord record,
      BackupPodSettings settings,
      List<Backup> offered,
      Optional<LogRecord.Chain> log,
      Additions additions) {
    private static final Additions.Key<KnownStarts> STARTS =
        new Additions.Key<>("starts", KnownStarts.class);

    /** Without additions. */
    public Known(
        BackupRecord record,
        BackupPodSettings settings,
        List<Backup> offered,
        Optional<LogRecord.Chain> log) {
      this(record, settings, offered, log, Additions.none());
    }

    /** For a log that only continues backups. */
    public Known(BackupRecord record, BackupPodSettings settings, List<Backup> offered) {
      this(record, settings, offered, Optional.empty());
    }

    /** For backups without a log. */
    public Known(BackupRecord record, BackupPodSettings settings) {
      this(record, settings, record.backups().stream().map(StoredBackup::backup).toList());
    }

    /** The rebuilds on record. Without them, a replay may bring back what a human has discarded. */
    public KnownStarts starts() {
      return additions.get(STARTS).orElse(KnownStarts.NONE);
    }

    public Known withStarts(List<TimelineStart> starts) {
      var known = new KnownStarts(starts, settings.files().logged());
      return new Known(record, settings, offered, log, additions.with(STARTS, Optional.of(known)));
    }
  }

  private final ApiServer api;
  private final String image;
  private final Function<ClusterRef, Optional<Known>> clusters;

  /**
   * @param clusters gives nothing for a cluster whose owner asks for no backups. It must throw
   *     {@link PortFailure} if it cannot read the record
   */
  public Fabric8BackupSource(
      KubernetesClient client, String image, Function<ClusterRef, Optional<Known>> clusters) {
    this.api = new ApiServer(client);
    this.image = image;
    this.clusters = clusters;
  }

  @Override
  public Optional<Backup> newest(ClusterRef cluster) {
    return all(cluster).stream().findFirst();
  }

  @Override
  public List<Backup> all(ClusterRef cluster) {
    return clusters.apply(cluster).stream().flatMap(known -> known.offered().stream()).toList();
  }

  @Override
  public Map<String, String> copies(ClusterRef cluster) {
    return clusters
        .apply(cluster)
        .map(known -> known.record().copies(BackupPlaces.of(known.settings().destination())))
        .orElse(Map.of());
  }

  /**
   * It must not say that nothing is in doubt if backups were turned off since {@link #all} offered
   * them.
   */
  @Override
  public Set<String> doubtful(ClusterRef cluster) {
    return require(cluster, "read the backups of " + cluster).record().backups().stream()
        .filter(one -> one.comparison().mayBeWrong())
        .map(one -> one.backup().name())
        .collect(Collectors.toSet());
  }

  private Known require(ClusterRef cluster, String what) {
    return clusters
        .apply(cluster)
        .orElseThrow(() -> new PortFailure(what, "spec.backup was removed"));
  }

  @Override
  public Map<String, LogBase> basesOfLogs(ClusterRef cluster) {
    return clusters
        .apply(cluster)
        .map(known -> known.record().basesOfLogs(known.log(), known.offered()))
        .orElse(Map.of());
  }

  @Override
  public PodSpec fetchingWithoutLog(ClusterRef cluster, String backup, PodSpec pod) {
    return fetching(cluster, backup, Optional.empty(), pod);
  }

  @Override
  public PodSpec fetching(ClusterRef cluster, String backup, PodSpec pod) {
    return fetching(cluster, backup, Optional.of(Moment.LATEST), pod);
  }

  private PodSpec fetching(ClusterRef cluster, String backup, Optional<Moment> upTo, PodSpec pod) {
    Known known = require(cluster, "fetch " + backup);
    BackupPodSettings settings = known.settings();
    BackupRecord.Source source = known.record().source(backup);
    DestinationSpec destination =
        source
            .place()
            .map(place -> BackupPlaces.reaching(place, settings.destination()))
            .orElse(settings.destination());
    List<String> keys =
        settings
            .files()
            .keySecretsWith(
                known
                    .record()
                    .keySecret(backup)
                    .map(Stream::of)
                    .orElseGet(
                        () ->
                            known.record().backups().stream()
                                .flatMap(one -> one.keySecret().stream())));
    long largest = settings.scratch().largestDatabase();
    boolean hasLog = !known.offered().equals(new Known(known.record(), settings).offered());
    return new ScratchSpace(api, cluster, settings.scratch(), settings.metadata())
        .provide(
            new SnapshotFetch(image, pod, Optional.empty(), keys, upTo)
                .ofFile(destination, source.file(), known.starts()),
            source.databaseBytes().orElse(largest) + (hasLog && upTo.isPresent() ? largest : 0));
  }

  @Override
  public PodSpec fetchingUpTo(ClusterRef cluster, String backup, long revision, PodSpec pod) {
    Known known = require(cluster, "fetch " + backup);
    return new MomentFetch(api, image, cluster, known.settings(), known.record(), known.starts())
        .ofFile(backup, revision, pod);
  }

  @Override
  public Optional<LogRecord.Chain> log(ClusterRef cluster) {
    return clusters
        .apply(cluster)
        .filter(known -> placeOfLog(known).isPresent())
        .flatMap(Known::log);
  }

  @Override
  public Optional<PodSpec> toppingUp(
      ClusterRef cluster, String timeline, String database, Optional<String> drained, PodSpec pod) {
    return clusters
        .apply(cluster)
        .flatMap(
            known ->
                placeOfLog(known)
                    .map(
                        place ->
                            new LogFetch(image, place, keysOfLog(known))
                                .addTo(pod, timeline, database, drained)));
  }

  /** The manifest may name another place by now. Then a backup tells the way to the former one. */
  private static Optional<DestinationSpec> placeOfLog(Known known) {
    DestinationSpec manifest = known.settings().destination();
    Optional<String> location = known.log().map(LogRecord.Chain::location);
    return Stream.concat(
            Stream.of(BackupPlaces.of(manifest)),
            known.record().backups().stream().flatMap(one -> one.place().stream()))
        .filter(place -> location.equals(Optional.of(place.location())))
        .findFirst()
        .map(place -> BackupPlaces.reaching(place, manifest));
  }

  private static List<String> keysOfLog(Known known) {
    return known
        .settings()
        .files()
        .keySecretsWith(known.record().newest().flatMap(StoredBackup::keySecret).stream());
  }

  @Override
  public RestoreView.Cause causeOf(int exitCode) {
    return switch (exitCode) {
      case TaskCommands.DAMAGED -> RestoreView.Cause.BACKUP_DAMAGED;
      case TaskCommands.MISSING -> RestoreView.Cause.BACKUP_MISSING;
      default -> RestoreView.Cause.OTHER;
    };
  }
}
