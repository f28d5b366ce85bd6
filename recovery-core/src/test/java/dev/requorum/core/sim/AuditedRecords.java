package dev.requorum.core.sim;

import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import dev.requorum.ports.record.RestoreTry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores the record with optimistic locking. Compares it, and each Event, with what is true. */
final class AuditedRecords implements Announcer {

  /** No story brings a volume back so often. */
  private static final int MOST_RETURNS = 10;

  /** All that were stored, the oldest first. */
  final List<RecoveryRecord> all = new ArrayList<>(List.of(RecoveryRecord.empty()));

  final Map<String, Announcement> announced = new LinkedHashMap<>();
  private final Set<String> incidents = new HashSet<>();
  private final Map<String, DataLoss> firstAccounts = new LinkedHashMap<>();
  private final Map<String, Integer> timesRebuilding = new HashMap<>();
  private final World world;

  AuditedRecords(World world) {
    this.world = world;
  }

  RecoveryRecords portOf(OperatorProcess operator) {
    return new RecoveryRecords() {
      @Override
      public Versioned load(ClusterRef cluster) {
        return stored();
      }

      @Override
      public Optional<Versioned> store(ClusterRef cluster, RecoveryRecord next, String seen) {
        return storeFor(operator, next, seen);
      }
    };
  }

  private Versioned stored() {
    return new Versioned(world.record(), Integer.toString(all.size()));
  }

  private Optional<Versioned> storeFor(OperatorProcess operator, RecoveryRecord next, String seen) {
    if (!seen.equals(stored().version())) {
      world.report.count("lost updates of the record");
      world.report.detail("the record is another one by now: nothing is stored");
      return Optional.empty();
    }
    audit(operator, world.record(), next);
    all.add(next);
    return Optional.of(stored());
  }

  private void audit(OperatorProcess operator, RecoveryRecord before, RecoveryRecord next) {
    boolean rebuilds = phase(next) == Phase.REBUILDING && phase(before) != Phase.REBUILDING;
    int times =
        rebuilds ? timesRebuilding.merge(next.incident().orElseThrow().id(), 1, Integer::sum) : 0;
    world.forbid(times > MOST_RETURNS, "took up the same rebuild again and again");
    boolean committed = times == 1;
    if (next.attempts() != before.attempts() + (committed ? 1 : 0)) {
      world.report.wrong("attempts went from %d to %d", before.attempts(), next.attempts());
    }
    if (committed) {
      Incident begun = next.incident().orElseThrow();
      begun
          .request()
          .ifPresentOrElse(
              any -> world.restores.committed(begun.plan().orElseThrow()),
              () -> world.decisionChecks.committed(begun));
    }
    next.incident().ifPresent(incident -> auditProgress(before, incident));
    next.incidents().forEach(incident -> auditAccount(operator, incident));
    if (phase(before) == Phase.REBUILDING) {
      String id = before.incident().orElseThrow().id();
      boolean forgotten =
          next.incidents().noneMatch(one -> one.id().equals(id))
              && world.durability.of(id).isPresent();
      world.forbid(forgotten, "incident %s was forgotten", id);
    }
  }

  private void auditProgress(RecoveryRecord before, Incident now) {
    if (incidents.add(now.id())) {
      world.report.count("incidents");
    }
    if (now.phase() == Phase.COMPLETED && phase(before) == Phase.SCALING_OUT) {
      world.report.count("recoveries completed");
    }
    boolean couldReturn = world.incident(now.id()).flatMap(Incident::noReturnAt).isEmpty();
    if (couldReturn && !toldLossOfDirectory(now.id()) && now.noReturnAt().isPresent()) {
      now.plan()
          .filter(RecoveryPlan::followsLossOfAllData)
          .flatMap(RecoveryPlan::backup)
          .ifPresent(world.decisionChecks::startsFrom);
      world.kube.restore.ifPresent(world.restores::adopted);
      world.kube.restore.ifPresent(pod -> world.buckets.mustRemoveRevokedLogins(pod.order));
    }
    boolean rebuilt = now.phase() == Phase.SCALING_OUT || now.phase() == Phase.COMPLETED;
    if (rebuilt && now.dataLoss().isEmpty()) {
      world.report.wrong("incident %s has no account of what was lost", now.id());
    }
    if (world.report.tells) {
      String where = now.phase().word() + now.step().map(step -> " " + step.word()).orElse("");
      world.report.detail("recorded: %s, %s: %s", where, now.reason().word(), now.message());
    }
  }

  private void auditAccount(OperatorProcess operator, Incident incident) {
    String id = incident.id();
    if (toldLossOfDirectory(id)
        && incident.dataLoss().isEmpty()
        && incident.newDirectory().equals(world.directory())) {
      world.report.count("new directories that came back");
      firstAccounts.remove(id);
    } else if (firstAccounts.containsKey(id)) {
      boolean changed = !incident.dataLoss().equals(Optional.of(firstAccounts.get(id)));
      world.forbid(changed, "the account of incident %s is another one by now", id);
    } else if (incident.dataLoss().isPresent()) {
      firstAccounts.put(id, incident.dataLoss().get());
      if (incident.dataLoss().get().clusterAfter().isEmpty()) {
        mustHaveLostNewDirectory(incident);
        return;
      }
      Optional<Epoch> life = world.durability.of(id);
      world.forbid(life.isEmpty(), "incident %s has an account, and nothing was rebuilt", id);
      life.ifPresent(epoch -> mustBeTrue(incident, epoch));
      life.filter(any -> incident.request().isPresent())
          .ifPresent(epoch -> world.restores.accounted(operator, incident, epoch));
    }
  }

  /** Whether a human was told that all writes of this life are lost. */
  boolean toldLossOf(Epoch life) {
    return life.origin.filter(from -> toldLossOfDirectory(from.incident())).isPresent();
  }

  /** Whether the loss of this incident's directory was told later than that of this life. */
  boolean toldLossAfter(String incident, Epoch life) {
    return toldLossOfDirectory(incident)
        && firstAccounts.keySet().stream()
            .takeWhile(id -> !id.equals(incident))
            .anyMatch(life::isOf);
  }

  private boolean toldLossOfDirectory(String incident) {
    return Optional.ofNullable(firstAccounts.get(incident))
        .filter(told -> told.clusterAfter().isEmpty())
        .isPresent();
  }

  private void mustHaveLostNewDirectory(Incident incident) {
    world.report.count("new directories lost, and told");
    boolean left =
        world.kube.claims.values().stream()
            .filter(claim -> !world.decisionChecks.seemsGone(claim.volume))
            .flatMap(claim -> claim.data(incident.newDirectory()).stream())
            .anyMatch(data -> !data.isDamaged() && !data.foreign);
    world.forbid(left, "told that the new directory of %s is lost, but it is whole", incident.id());
  }

  /** What is said to be kept is kept, and what is said to be lost is lost. */
  private void mustBeTrue(Incident incident, Epoch epoch) {
    world.report.count("acknowledged writes lost, and told", epoch.lostWrites);
    DataLoss told = incident.dataLoss().orElseThrow();
    incident
        .restore()
        .flatMap(RestoreTry::kept)
        .ifPresent(
            certain ->
                world.durability.mustHaveKept(
                    certain, incident.newDirectory().orElseThrow(), epoch));
    world.quota.accounted(incident);
    boolean sessionsLive =
        world.longestSession.isPresent()
            && !world.quota.prevented(incident, RestoreQuota.SESSIONS)
            && incident.newDirectory().filter(world.durability.withoutSessions::contains).isEmpty();
    world.forbid(
        epoch.lostWrites > 0 && sessionsLive, "%s lost writes, and kept the sessions", epoch);
    long kept = told.retainedRevision();
    long began = epoch.origin.orElseThrow().retained();
    boolean exact =
        incident.plan().flatMap(RecoveryPlan::backup).isPresent()
            || incident.restore().flatMap(RestoreTry::replayed).isPresent();
    boolean untrue = exact ? kept != began : kept > began;
    world.forbid(untrue, "told to keep revision %d, but %s began at %d", kept, epoch, began);
    long lost =
        Math.max(
            world.restores.missingIn(epoch),
            epoch.committedBefore - kept + epoch.raised - told.revisionBump());
    long least = told.lostAtLeast();
    world.forbid(least > lost, "told to have lost at least %d revisions, but lost %d", least, lost);
  }

  @Override
  public void announce(ClusterRef cluster, Announcement one) {
    String key = one.key();
    boolean recorded =
        key.startsWith("member-")
            || one.reason() == Reason.CLAIM_DELETED
            || incidents.stream().anyMatch(id -> key.startsWith(id + "-"));
    world.forbid(!recorded, "announced something of an incident that no record has: %s", key);
    Announcement first = announced.computeIfAbsent(key, any -> one);
    if (one.reason() == Reason.POSSIBLE_DATA_LOSS && !first.message().equals(one.message())) {
      world.report.wrong("the loss was announced twice, and not alike: %s", key);
    }
  }

  private static Phase phase(RecoveryRecord record) {
    return record.incident().map(Incident::phase).orElse(Phase.COMPLETED);
  }
}
