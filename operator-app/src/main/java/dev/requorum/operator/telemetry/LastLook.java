package dev.requorum.operator.telemetry;

import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the metrics keep of the last look at a cluster. Rounds write it while scrapes read it. */
final class LastLook {

  volatile RecoveryRecord record = RecoveryRecord.empty();
  volatile boolean blocked;
  volatile Map<String, MemberStatus> answering = Map.of();
  private volatile Optional<MemberId> leader = Optional.empty();

  /** Notes who answered, and returns whether another member leads than before. */
  boolean see(EtcdView etcd) {
    Map<String, MemberStatus> now = new TreeMap<>();
    etcd.answers().keySet().forEach(name -> etcd.status(name).ifPresent(is -> now.put(name, is)));
    answering = now;
    Optional<MemberId> before = leader;
    now.values().stream()
        .filter(MemberStatus::leadsItself)
        .max(MemberStatus.FRESHNESS)
        .ifPresent(status -> leader = Optional.of(status.id()));
    return before.isPresent() && !before.equals(leader);
  }
}
