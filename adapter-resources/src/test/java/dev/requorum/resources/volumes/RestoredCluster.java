package dev.requorum.resources.volumes;

import com.google.common.base.Splitter;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.resources.status.Turns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the turn of a calm cluster that was restored into the directory {@code new}. Only member 0
 * is known. Its incidents i-1 and i-2 are acknowledged, and i-3 is not.
 */
final class RestoredCluster {

  static final Optional<String> IN_USE = Optional.of("new");
  static final MemberId MEMBER = new MemberId(7);

  Verdict verdict = Verdict.QUORATE;
  Phase phase = Phase.COMPLETED;
  Storage storage = Storage.CLAIM_PER_MEMBER;
  Optional<String> recorded = IN_USE;
  Optional<String> told = IN_USE;
  String uid = "cluster-0";
  String claimUid = "volume-0";
  List<PassedOver> passedOver = List.of();

  /** The annotations of a claim that keeps directories such as {@code i-1/old i-2/.}. */
  VolumeMarks marks(Optional<String> directory, String kept) {
    List<KeptDirectory> all = new ArrayList<>();
    for (String entry : Splitter.on(' ').omitEmptyStrings().split(kept)) {
      String[] parts = entry.split("/");
      all.add(new KeptDirectory(parts[0], Optional.of(parts[1]).filter(DirectoryNames::isLeaf)));
    }
    return new VolumeMarks(directory, Optional.of(MEMBER), all, Optional.of(uid));
  }

  Turn turn(VolumeView claim, Fact<List<PodView>> pods) {
    var at = Optional.of(Turns.AT);
    var member =
        new KnownMember(MEMBER, "demo-0", false, Optional.of(claimUid), Optional.empty(), 5, at);
    LastKnown known = new LastKnown(true, Optional.empty(), List.of(member), recorded);
    List<Incident> history = List.of(incident("i-1", at), incident("i-3", Optional.empty()));
    RecoveryRecord record = new RecoveryRecord(2, Optional.of(incident("i-2", at)), history, known);
    Turn turn = Turns.healthy().record(record).turn();
    var set = turn.observation().workload().statefulSet().value().orElseThrow();
    WorkloadView workload =
        new WorkloadView(
            Fact.known(set.map(found -> Copy.with(found, "storage", storage))),
            pods,
            Fact.known(List.of(claim)),
            Fact.known(List.of()),
            Fact.known(Optional.of(InitialCluster.sealed().in(told))));
    turn = Copy.with(turn, "assessment", Copy.with(turn.assessment(), "verdict", verdict));
    return Copy.with(turn, "observation", Copy.with(turn.observation(), "workload", workload));
  }

  private Incident incident(String id, Optional<Instant> acknowledgedAt) {
    Incident sample = SampleRecords.completed().incident().orElseThrow();
    var plan = sample.plan().map(one -> Copy.with(one, "passedOver", passedOver));
    sample = Copy.with(sample, "progress", Copy.with(sample.progress(), "phase", phase));
    sample = Copy.with(Copy.with(sample, "id", id), "plan", plan);
    return Copy.with(sample, "acknowledgedAt", acknowledgedAt);
  }
}
