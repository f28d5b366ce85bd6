package dev.requorum.core.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A change of how members start")
class TemplateChangeTest {

  @ParameterizedTest(name = "{0}: waits {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters; 1 down                                           | false
          3 voters; no leader; 1 2 down                              | true
          3 voters; no leader; 1 2 silent                            | true
          3 voters; no leader; 1 2 down; 1 Unschedulable             | true
          3 voters; no leader; 1 2 gone; 1 pod waits; 1 crashed once | true
          # the change may be what a member needs to start
          3 voters; no leader; 1 2 down; 1 ImagePullBackOff          | false
          3 voters; no leader; 1 2 down; 0 pod outdated              | false
          1 voter; no leader; 0 down                                 | false
          """)
  void waits(Look look, boolean waits) {
    assertThat(TemplateChange.waits(look.seen(), look.assess())).isEqualTo(waits);
  }
}
