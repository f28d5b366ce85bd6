package dev.requorum.e2e.scenario;

import dev.requorum.e2e.world.Party;
import dev.requorum.e2e.world.World;
import dev.requorum.e2e.world.WorldProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An operator that is a process of the local world and serves one namespace. Like a Deployment,
 * this starts it again whenever it has ended.
 */
public final class LocalOperator implements OperatorHandle {

  private final World world;
  private final String main;
  private final Map<String, String> environment = new HashMap<>();
  private final Repeater restarts;
  private boolean wanted;
  private WorldProcess process;

  /**
   * Starts it with the rights that it is shipped with. Settings override its environment, and a
   * {@code CLASSPATH} starts another release.
   */
  public LocalOperator(Site site, String namespace, Class<?> main, Map<String, String> settings) {
    ShippedManifest.grantRights(site, namespace);
    world = site.world();
    this.main = main.getName();
    environment.put("KUBECONFIG", world.kubeconfigFor(namespace, "requorum").toString());
    environment.put("WATCH_NAMESPACES", namespace);
    environment.put("POD_NAMESPACE", namespace);
    environment.put("POD_NAME", party(namespace).name());
    environment.put("OPERATOR_IMAGE", "requorum/operator:local");
    environment.putAll(settings);
    start();
    restarts = new Repeater(Duration.ofSeconds(1), this::keepRunning);
  }

  /** The operator of a namespace on the world's network. */
  public static Party party(String namespace) {
    return Party.process("operator-" + namespace);
  }

  private synchronized void keepRunning() {
    if (wanted && (process == null || !process.isAlive())) {
      String name = environment.get("POD_NAME");
      process =
          environment.containsKey("CLASSPATH")
              ? world.startJava(name, List.of("-Xmx96m", main), environment)
              : world.startMain(name, main, environment);
    }
  }

  @Override
  public synchronized void kill() {
    wanted = false;
    process.kill();
  }

  @Override
  public synchronized void start() {
    wanted = true;
    keepRunning();
  }

  @Override
  public synchronized void replace() {
    process.terminate();
    process.awaitEnd(Duration.ofMinutes(1));
    start();
  }

  @Override
  public synchronized String log() {
    return process.log();
  }

  @Override
  public void close() {
    kill();
    restarts.close();
  }
}
