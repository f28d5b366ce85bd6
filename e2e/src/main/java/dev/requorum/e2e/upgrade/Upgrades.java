package dev.requorum.e2e.upgrade;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.requorum.e2e.scenario.LocalSite;
import dev.requorum.e2e.world.World;
import dev.requorum.operator.api.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * {@code make upgrades}: operators of an earlier release end in the middle of a recovery, each in
 * another step. Those of this release continue, and after a downgrade the earlier ones do.
 */
public final class Upgrades {
  private static final int AT_ONCE = 3;
  private static final ExecutorService LANES = Executors.newFixedThreadPool(AT_ONCE);

  private Upgrades() {}

  /**
   * Takes the directory of {@code scripts/earlier-release}, and the stops: a strategy and a step or
   * phase, such as {@code Restore/Fence}, or {@code Restore/Fence/tls} for a cluster over TLS.
   */
  public static void main(String[] args) throws IOException {
    String definition = Files.readString(Path.of(args[0], "deploy/base/crd/crd.yaml"));
    String classPath = Files.readString(Path.of(args[0], "classpath")).strip();
    List<String> stops = List.of(args).subList(1, args.length);
    int failures = 0;
    try (LocalSite site = LocalSite.in(World.start())) {
      for (List<String> some : Lists.partition(stops, AT_ONCE)) {
        var going = some.stream().map(stop -> new StoppedRecovery(site, stop, classPath)).toList();
        site.installDefinition(definition, EtcdCluster.class);
        going = each(going, StoppedRecovery::stop, "stopped");
        site.installDefinitions();
        going = each(going, StoppedRecovery::goOn, "recovered");
        site.installDefinition(definition, EtcdCluster.class);
        going = each(going, StoppedRecovery::goBack, "changed by the earlier release");
        failures += some.size() - going.size();
      }
    }
    System.out.printf("%d upgrades, %d failures%n", stops.size(), failures);
    System.exit(failures == 0 ? 0 : 1);
  }

  /** Takes a step with all at once, and returns those that got through it. */
  private static List<StoppedRecovery> each(
      List<StoppedRecovery> all, Consumer<StoppedRecovery> step, String done) {
    var begun = Maps.toMap(all, one -> CompletableFuture.runAsync(() -> step.accept(one), LANES));
    List<StoppedRecovery> through = new ArrayList<>();
    for (StoppedRecovery one : all) {
      try {
        begun.get(one).join();
        through.add(one);
        System.out.println(one.name + ": " + done);
      } catch (CompletionException e) {
        System.out.println("FAILED: " + one.name + ": " + e.getCause());
      }
    }
    return through;
  }
}
