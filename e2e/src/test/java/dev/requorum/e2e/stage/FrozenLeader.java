package dev.requorum.e2e.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.instrumented.FreezingOperator;
import dev.requorum.e2e.world.AuditLog;
import dev.requorum.e2e.world.WorldProcess;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.Closeable;
import java.util.List;

/** In the local world: a leader that freezes before an act, and wakes up beside its successor. */
public final class FrozenLeader implements Closeable {

  private final TestCluster cluster;
  private final OperatorHandle successor;
  private final LocalOperator frozen;
  private final WorldProcess process;
  private final Resource<Lease> lease;

  /**
   * Takes the place of an operator that was killed, which becomes the successor.
   *
   * @param action as for {@link FreezingOperator#start}
   */
  public FrozenLeader(TestCluster cluster, OperatorHandle killed, String action) {
    this.cluster = cluster;
    successor = killed;
    lease = cluster.client().leases().withName("requorum");
    lease.delete();
    frozen = FreezingOperator.start(cluster.site(), cluster.namespace(), action);
    process = frozen.process();
  }

  public void awaitFrozen() {
    cluster.await("the leader is frozen", process::isFrozen);
  }

  /** Waits until the leader is frozen, and its successor has the Lease. */
  public void awaitSuccessor() {
    awaitFrozen();
    successor.start();
    awaitLeader(successorName());
  }

  private String successorName() {
    return LocalOperator.party(cluster.namespace()).name();
  }

  /**
   * Wakes it up, and asserts that the rest of its round sends no write to the API server.
   *
   * @return what it has logged since
   */
  public String wakeAndAssertNoWrite() {
    List<AuditLog.Request> before = FreezingOperator.writes(cluster.namespace());
    int logged = process.log().length();
    process.wake();
    cluster.await(
        "the round has ended, and the new leader is known",
        () -> {
          String log = process.log().substring(logged);
          return log.contains("the rest of the round")
              && log.contains("the leader is " + successorName());
        });
    assertThat(before).as("its writes as the leader").isNotEmpty();
    assertThat(FreezingOperator.writes(cluster.namespace())).isEqualTo(before);
    return process.log().substring(logged);
  }

  /** Ends the successor, and asserts that the same process as before takes the Lease. */
  public void leadAgain() {
    successor.kill();
    awaitLeader(FreezingOperator.name(cluster.namespace()));
    assertThat(process.isAlive()).isTrue();
  }

  private void awaitLeader(String name) {
    cluster.await(
        name + " leads", () -> name.equals(lease.require().getSpec().getHolderIdentity()));
  }

  @Override
  public void close() {
    frozen.close();
  }
}
