package dev.requorum.operator.round;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.validation.ClusterRequest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a round in which the engine takes no turn, such as because the manifest is refused or a
 * request failed. Backups still go on: they change neither members nor their objects.
 */
record RoundWithoutTurn(Wiring wiring, EtcdCluster cluster) {

  private static final Logger LOG = LoggerFactory.getLogger(RoundWithoutTurn.class);

  /** Adds the backups to the report, and writes it. The report keeps its cause. */
  void end(StatusReport report) {
    wiring.backups.reconcile(cluster, this::look, report, this::log);
    try {
      wiring.status.announce(cluster, report);
    } catch (PortFailure e) {
      log(e);
    }
    wiring.status.write(cluster, report);
  }

  private void log(PortFailure e) {
    LOG.atWarn().addKeyValue("cluster", cluster.ref().toString()).log("backup: {}", e.getMessage());
  }

  /** Members of another owner are not backed up. In an incident a look would only cost time. */
  private Optional<Turn> look() {
    RecoveryRecord record = cluster.recordOrEmpty();
    if (record.ongoing().isPresent() || !wiring.objects.hasMembers(cluster)) {
      return Optional.empty();
    }
    ClusterRequest asked = wiring.specs.forLook(cluster);
    return Optional.of(wiring.engine.paused(asked.goal(), asked.policy(), record));
  }
}
