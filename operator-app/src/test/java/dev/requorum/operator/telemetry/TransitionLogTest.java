package dev.requorum.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.requorum.operator.status.Turns;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.SampleRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("it listens to the log")
class TransitionLogTest {

  @Test
  @Tag("S10")
  @DisplayName("Only a transition is a line, with cluster, phase, reason and attempt as fields")
  void transition() {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    ((Logger) LoggerFactory.getLogger("dev.requorum.recovery")).addAppender(lines);
    Turns rebuilding = Turns.healthy().record(SampleRecords.rebuilding());
    rebuilding.waiting(Reason.RECOVERY_STARTED, "words");

    rebuilding.tell(new TransitionLog(), SampleRecords.detecting());
    rebuilding.tell(new TransitionLog(), SampleRecords.rebuilding());
    lines.stop();

    assertThat(lines.list).hasSize(1);
    assertThat(lines.list.get(0).getKeyValuePairs())
        .map(field -> field.key + "=" + field.value)
        .contains("cluster=test/demo", "phaseBefore=Detecting", "phase=Rebuilding")
        .contains("reason=RecoveryStarted", "attempt=1");
  }
}
