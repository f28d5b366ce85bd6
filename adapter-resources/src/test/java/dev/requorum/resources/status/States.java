package dev.requorum.resources.status;

import static dev.requorum.resources.status.Turns.healthy;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;

/** The states that a cluster is found in. */
enum States {
  CALM(healthy()),
  ADDING_A_MEMBER(healthy().evicting(Reason.ADDING_LEARNER, "Adding demo-3 as a learner")),
  ONE_MEMBER_DOWN(
      healthy()
          .missing(1, Missing.DOWN, "its pod does not run (CrashLoopBackOff)")
          .waiting(
              Reason.MEMBER_UNHEALTHY,
              "Waiting for member demo-1: its pod does not run (CrashLoopBackOff)")),
  ROLLING_OUT(
      healthy()
          .missing(1, Missing.DOWN, "its pod does not run")
          .waiting(Reason.ROLLING_OUT, "Waiting for demo-1 to restart")),
  MEMBER_REPORTS_ERROR(healthy().up(1, "corrupt")),
  DATABASE_FULL(healthy().up(0, full()).up(1, full())),
  CORRUPT_LEADER(
      healthy()
          .up(0, new Alarm(Turns.id(1), Alarm.Kind.CORRUPT).toString())
          .waiting(Reason.MEMBER_CORRUPT, "The data of demo-0 differs from that of the majority")),
  NEVER_STARTED(healthy().neverStarted().podTrouble(1, "ImagePullBackOff: no such tag")),
  NEVER_CREATED(
      healthy()
          .neverStarted()
          .refused("exceeded quota: team-a, requested: pods=1, used: pods=8, limited: pods=8")),
  NODES_NOT_READY(
      healthy()
          .missing(1, Missing.UNREACHABLE, "node node-1 does not report")
          .missing(2, Missing.UNREACHABLE, "node node-2 does not report")
          .noQuorum(Verdict.UNDETERMINED, "node node-1 does not report")
          .blocked(
              Reason.MEMBER_UNREACHABLE,
              "A rebuild could split the cluster, since demo-1, demo-2 may be alive: nodes node-1, node-2 do not report."
                  + " If certainly off, delete them or taint them with node.kubernetes.io/out-of-service")),
  DETECTING(
      Turns.lost(SampleRecords.detecting())
          .waiting(
              Reason.WAITING_GRACE_PERIOD,
              "The quorum has been lost for 41 of 600 s: " + Turns.LOST)),
  AWAITING_APPROVAL(
      Turns.lost(planned())
          .blocked(
              Reason.AWAITING_APPROVAL,
              "The plan waits for approval: Restore from demo-2, last seen at revision 41, losing at least 2 revisions."
                  + " To approve it, annotate the EtcdCluster with operator.etcd.io/approve-recovery=0123456789abcdef")),
  REBUILDING(
      Turns.lost(SampleRecords.rebuilding())
          .waiting(Reason.STOPPING, "Stopping demo-2, so that its database is whole")),
  SCALING_OUT(
      healthy()
          .without(1)
          .record(SampleRecords.scalingOut())
          .waiting(Reason.LEARNER_CATCHING_UP, "Learner demo-1 is at revision 10 of 41"));

  final Turn turn;

  States(Turns turn) {
    this.turn = turn.turn();
  }

  private static String full() {
    return new Alarm(Turns.id(1), Alarm.Kind.NOSPACE).toString();
  }

  private static RecoveryRecord planned() {
    var plan = SampleRecords.rebuilding().incident().orElseThrow().plan();
    RecoveryRecord record = SampleRecords.detecting();
    return Copy.with(record, "incident", record.incident().map(it -> Copy.with(it, "plan", plan)));
  }
}
