package dev.requorum.core.sim;

import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores the record with optimistic locking. Shows it, and each Event, to the {@link Checks}. */
final class AuditedRecords implements Announcer {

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
    world.checks.attempts.stored(before, next, times);
    if (times == 1) {
      begins(next.incident().flatMap(Incident::plan).orElseThrow());
    }
    next.incident().ifPresent(incident -> auditProgress(before, incident));
    next.incidents().forEach(incident -> auditAccount(operator, incident));
    if (phase(before) == Phase.REBUILDING) {
      world.checks.report.followsRebuild(before.incident().orElseThrow(), next);
    }
  }

  private void begins(RecoveryPlan plan) {
    if (plan.request().isPresent()) {
      world.checks.owner.goesBack(plan);
      world.restores.begins(plan.request().get());
    } else {
      world.checks.rebuilds(plan);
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
          .ifPresent(world.checks.latestData::startsFrom);
      world.kube.restore.ifPresent(world.restores::adopted);
      world.kube.restore.ifPresent(pod -> world.checks.logins.adopts(pod.order));
    }
    world.checks.report.stored(now);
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
      world.checks.report.toldAgain(incident, firstAccounts.get(id));
    } else if (incident.dataLoss().isPresent()) {
      firstAccounts.put(id, incident.dataLoss().get());
      world.checks.told(operator, incident);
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

  @Override
  public void announce(ClusterRef cluster, Announcement one) {
    world.checks.recordFirst.announces(one, incidents);
    world.checks.report.announcedAgain(one, announced.computeIfAbsent(one.key(), any -> one));
  }

  private static Phase phase(RecoveryRecord record) {
    return record.incident().map(Incident::phase).orElse(Phase.COMPLETED);
  }
}
