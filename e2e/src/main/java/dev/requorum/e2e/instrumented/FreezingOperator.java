package dev.requorum.e2e.instrumented;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.world.AuditLog;
import dev.requorum.e2e.world.Command;
import dev.requorum.operator.OperatorMain;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/**
 * The operator as it is shipped. It freezes once, between recording a decision and acting on it.
 */
public final class FreezingOperator implements TurnListener {

  private static final String ACTION = "FREEZE_BEFORE";
  private static final Set<String> READS = Set.of("get", "list", "watch");

  private final AtomicBoolean frozen = new AtomicBoolean();

  private FreezingOperator() {}

  /** Its name in the Lease. */
  public static String name(String namespace) {
    return "frozen-" + namespace;
  }

  /**
   * @param action a pattern for the name of an {@link dev.requorum.core.Action}, such as {@code
   *     Resize}. A turn without an act has {@code None}
   */
  public static LocalOperator start(Site site, String namespace, String action) {
    String name = name(namespace);
    var settings = Map.of("POD_NAME", name, "KUBERNETES_USER_AGENT", name, ACTION, action);
    return new LocalOperator(site, namespace, FreezingOperator.class, settings);
  }

  /** What it has asked the API server to write so far, with or without success, except Leases. */
  public static List<AuditLog.Request> writes(String namespace) {
    return AuditLog.ofAgent(name(namespace)).stream()
        .filter(request -> !READS.contains(request.verb()))
        .filter(request -> !request.resource().equals("coordination.k8s.io/leases"))
        .toList();
  }

  public static void main(String[] arguments) throws InterruptedException {
    OperatorMain.run(new FreezingOperator(), UnaryOperator.identity());
  }

  @Override
  public void recorded(Observation seen, RecoveryRecord before, Decision decision) {
    if (decision.action().getClass().getSimpleName().matches(System.getenv(ACTION))
        && frozen.compareAndSet(false, true)) {
      Command.run("sh", "-c", "kill -STOP " + ProcessHandle.current().pid());
    }
  }
}
