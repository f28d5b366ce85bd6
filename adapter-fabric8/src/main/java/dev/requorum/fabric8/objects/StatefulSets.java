package dev.requorum.fabric8.objects;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a StatefulSet in the terms of the ports. */
public final class StatefulSets {

  /** The annotation that marks an armed StatefulSet. */
  public static final String ARMED_FOR = "operator.etcd.io/force-new-cluster";

  /** The annotation that names the last rebuild that was called off, by its incident. */
  public static final String CALLED_OFF = "operator.etcd.io/called-off";

  /** The annotation with the ordinals that the engine set last: the first, and how many. */
  public static final String WINDOW = "operator.etcd.io/ordinals";

  private static final Pattern FIRST_AND_COUNT = Pattern.compile("([0-9]{1,9}),([0-9]{1,9})");

  /** The annotation with the uids of the pods that are to be restarted. */
  public static final String RESTART = "operator.etcd.io/restart";

  /**
   * The annotation with the revision of the template before this one, if they differ only in how
   * members serve. Pods of that revision can start, but have yet to restart with the current one.
   */
  public static final String SAME_BUT_SERVING = "operator.etcd.io/same-but-serving";

  /**
   * The annotation with the time at which a rotation of the secrets removed the former logins. A
   * restore of an older backup removes them again.
   */
  public static final String REVOKED_AT = "operator.etcd.io/logins-revoked-at";

  /**
   * The annotation with the {@link DowngradeMark}, such as {@code v3.6.16,2026-01-31T12:00:00Z}.
   */
  public static final String DOWNGRADE = "operator.etcd.io/downgrade";

  /**
   * The annotation with the last time at which the controller was made to try missing pods again.
   */
  public static final String PODS_RETRIED = "operator.etcd.io/pods-retried-at";

  private StatefulSets() {}

  public static StatefulSetView view(StatefulSet set) {
    EtcdContainer etcd = EtcdContainer.of(set);
    String toRestart = annotation(set, RESTART).orElse("");
    return new StatefulSetView(
            set.getMetadata().getUid(),
            set.getMetadata().getGeneration(),
            annotation(set, CALLED_OFF),
            window(set),
            annotation(set, ARMED_FOR),
            etcd.isForced(),
            storage(set),
            etcd.imageTag(),
            etcd.serving(),
            Set.copyOf(Splitter.on(',').omitEmptyStrings().splitToList(toRestart)))
        .withLoginsRevokedAt(annotation(set, REVOKED_AT))
        .withDowngrade(downgrade(set))
        .withTemplateDigest(annotation(set, DOWNGRADE).map(any -> templateDigest(set)));
  }

  private static String templateDigest(StatefulSet set) {
    return Hashing.sha256()
        .hashUnencodedChars(Serialization.asJson(set.getSpec().getTemplate()))
        .toString();
  }

  /** Also reads a StatefulSet that is yet to be created. */
  public static Optional<DowngradeMark> downgrade(StatefulSet set) {
    return annotation(set, DOWNGRADE).flatMap(StatefulSets::readDowngrade);
  }

  /** The value of {@link #DOWNGRADE} for this mark. */
  public static String downgrading(DowngradeMark mark) {
    return mark.from() + "," + mark.notBefore() + mark.provenTemplate().map(","::concat).orElse("");
  }

  private static Optional<DowngradeMark> readDowngrade(String text) {
    List<String> parts = Splitter.on(',').splitToList(text);
    try {
      return parts.size() < 2
          ? Optional.empty()
          : Optional.of(
              new DowngradeMark(
                  parts.get(0), Instant.parse(parts.get(1)), parts.stream().skip(2).findFirst()));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** The ordinals that it runs. */
  public static OrdinalWindow window(StatefulSet set) {
    var start = Optional.ofNullable(set.getSpec().getOrdinals()).map(all -> all.getStart());
    Integer replicas = set.getSpec().getReplicas();
    return new OrdinalWindow(start.orElse(0), replicas == null ? 1 : replicas);
  }

  /** The ordinals that the engine set last; the current ones if it has set none. */
  public static OrdinalWindow windowWritten(StatefulSet set) {
    Matcher found = FIRST_AND_COUNT.matcher(annotation(set, WINDOW).orElse(""));
    return found.matches()
        ? new OrdinalWindow(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2)))
        : window(set);
  }

  public static Optional<String> annotation(StatefulSet set, String name) {
    return Optional.ofNullable(set.getMetadata().getAnnotations()).map(all -> all.get(name));
  }

  /** The value of {@link #RESTART} for these pods. */
  public static String restarting(List<Pod> pods) {
    return pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.joining(","));
  }

  public static Storage storage(StatefulSet set) {
    if (claimTemplate(set).isPresent()) {
      return Storage.CLAIM_PER_MEMBER;
    }
    return sharedClaim(set).isPresent() ? Storage.SHARED_CLAIM : Storage.EPHEMERAL;
  }

  public static Optional<PersistentVolumeClaim> claimTemplate(StatefulSet set) {
    return set.getSpec().getVolumeClaimTemplates().stream()
        .filter(claim -> ClusterReader.CLAIM_TEMPLATE.equals(claim.getMetadata().getName()))
        .findFirst();
  }

  /** A copy of its claim template, named for this member. */
  public static Optional<PersistentVolumeClaim> newClaim(StatefulSet set, String member) {
    return claimTemplate(set)
        .map(template -> template.edit().withStatus(null).editMetadata())
        .map(copy -> copy.withNamespace(set.getMetadata().getNamespace()))
        .map(copy -> copy.withName(ClusterReader.claimName(member)).endMetadata().build());
  }

  /** The claim that the pod template itself mounts. */
  public static Optional<String> sharedClaim(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
        .map(claim -> claim.getClaimName())
        .findFirst();
  }

  /** The labels that its pods and claims carry. */
  public static Map<String, String> podLabels(StatefulSet set) {
    return set.getSpec().getSelector().getMatchLabels();
  }

  /** The revisions of pods that are not outdated; none until the controller has caught up. */
  public static Set<String> goodRevisions(StatefulSet set) {
    return currentStatus(set).map(StatefulSetStatus::getUpdateRevision).stream()
        .flatMap(now -> Stream.concat(Stream.of(now), annotation(set, SAME_BUT_SERVING).stream()))
        .collect(Collectors.toSet());
  }

  /** Its status; empty until the controller has caught up with the spec. */
  public static Optional<StatefulSetStatus> currentStatus(StatefulSet set) {
    return Optional.ofNullable(set.getStatus())
        .filter(status -> status.getObservedGeneration() != null)
        .filter(status -> status.getObservedGeneration() >= set.getMetadata().getGeneration());
  }
}
