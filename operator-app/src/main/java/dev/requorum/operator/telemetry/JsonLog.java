package dev.requorum.operator.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;

/**
 * Logs one JSON object a line to the standard output. LOG_LEVEL sets how much. Tests can have
 * another configuration in {@code logback-test.xml}. To read such a file would take 0.1 s of the
 * operator's start.
 */
public final class JsonLog extends ContextAwareBase implements Configurator {

  private static final String LEVEL = "LOG_LEVEL";
  private static final String CONFIGURATION_OF_TESTS = "logback-test.xml";

  @Override
  public ExecutionStatus configure(LoggerContext logback) {
    if (JsonLog.class.getClassLoader().getResource(CONFIGURATION_OF_TESTS) != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    // what is logged through java.util.logging is formatted only where its level is on here
    LevelChangePropagator levels = new LevelChangePropagator();
    levels.setContext(logback);
    levels.start();
    logback.addListener(levels);
    // warns that v1alpha1 is an unstable version, which is so on purpose
    String versions = "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils";
    logback.getLogger(versions).setLevel(Level.ERROR);
    // tells at INFO which transport it chose
    logback.getLogger("io.grpc").setLevel(Level.WARN);
    String level = System.getProperty(LEVEL, System.getenv().getOrDefault(LEVEL, ""));
    Logger root = logback.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.toLevel(level, Level.INFO));
    root.addAppender(standardOutput(logback));
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static ConsoleAppender<ILoggingEvent> standardOutput(LoggerContext logback) {
    JsonEncoder encoder = new JsonEncoder();
    encoder.setContext(logback);
    encoder.setWithSequenceNumber(false);
    encoder.setWithNanoseconds(false);
    encoder.setWithContext(false);
    encoder.setWithMessage(false);
    encoder.setWithArguments(false);
    encoder.setWithFormattedMessage(true);
    encoder.start();
    ConsoleAppender<ILoggingEvent> output = new ConsoleAppender<>();
    output.setContext(logback);
    output.setEncoder(encoder);
    output.start();
    return output;
  }
}
