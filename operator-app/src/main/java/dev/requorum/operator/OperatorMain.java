package dev.requorum.operator;

import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.config.StartFailure;
import dev.requorum.programs.PodPrograms;
import dev.requorum.resources.backup.ListingPodCommand;
import dev.requorum.resources.status.ExplainCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * The operator's process. Environment variables configure it ({@link OperatorConfig}). It finds the
 * API server as kubectl and pods do. With an argument it runs one command and ends.
 */
public final class OperatorMain {

  private OperatorMain() {}

  /** Not a constant: the commands of pods would each wait for logback to read its settings. */
  private static Logger log() {
    return LoggerFactory.getLogger(OperatorMain.class);
  }

  /** Runs until it is stopped. Exits with 1 if it cannot start, and with 2 if it is misused. */
  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length > 0) {
      System.exit(command(List.of(arguments)));
    }
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    run(TurnListener.none(), UnaryOperator.identity());
  }

  private static int command(List<String> arguments) {
    List<String> more = arguments.subList(1, arguments.size());
    PrintStream out = utf8(FileDescriptor.out);
    PrintStream err = utf8(FileDescriptor.err);
    return switch (arguments.get(0)) {
      case "explain" -> ExplainCommand.run(System.in, out, err);
      case ListingPodCommand.NAME -> ListingPodCommand.run(more, System.in, out, err);
      default ->
          new PodPrograms(out, err).run(arguments).orElseGet(() -> unknown(arguments.get(0), err));
    };
  }

  private static int unknown(String command, PrintStream err) {
    err.printf("%s: no such command. The operator takes no arguments.%n", command);
    return 2;
  }

  /** Containers have no locale. Without one, Java prints a question mark for what is not ASCII. */
  private static PrintStream utf8(FileDescriptor stream) {
    return new PrintStream(new FileOutputStream(stream), true, StandardCharsets.UTF_8);
  }

  /**
   * Runs the operator until the process ends. Tests that switch a safety rule off give it one more
   * listener and other ports. No environment variable changes the ports.
   *
   * @param decorate takes the operator's ports and returns those that the engine uses
   */
  public static void run(TurnListener listener, UnaryOperator<Ports> decorate)
      throws InterruptedException {
    try {
      OperatorConfig config = OperatorConfig.of(System.getenv());
      var operator =
          new RequorumOperator(config, ApiClient::create, listener, decorate, OperatorMain::halt);
      Runtime.getRuntime().addShutdownHook(new Thread(operator::close, "shutdown"));
      log().info("started; /healthz, /readyz and /metrics on port {}", operator.httpPort());
      Thread.currentThread().join(); // for ever
    } catch (StartFailure e) {
      log().error("cannot start: {}", e.getMessage());
      System.exit(1);
    }
  }

  /** An orderly stop would wait for the round that hangs. */
  private static void halt() {
    log().error("a round hangs, and keeps this operator from working again: exiting");
    Runtime.getRuntime().halt(1);
  }
}
