package dev.requorum.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.EtcdRelease;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An option that etcd no longer has")
class RemovedOptionsTest {

  private static final int LONGEST_MESSAGE = 250;

  @ParameterizedTest(name = "{1} in {0}: {2}")
  @CsvSource({
    "3.6.16, --enable-v2, Remove it",
    "3.6.16, -enable-v2=false, Remove it",
    "3.6.16, --experimental-enable-v2v3=/v2, Remove it",
    "3.6.16, --v2-deprecation=not-yet, Remove it",
    "3.7.1, --enable-v2=true, Remove it",
    "3.7.1, --experimental-corrupt-check-time=1h, Its name is --corrupt-check-time now",
    "3.7.1, --experimental-initial-corrupt-check=true, Use --feature-gates=InitialCorruptCheck=true",
    "3.7.1, --experimental-enable-lease-checkpoint-persist, --feature-gates=LeaseCheckpointPersist=true",
    "3.8.0, --max-snapshots=5, Remove it",
    "3.8.0, --v2-deprecation=write-only, Remove it",
  })
  @DisplayName("is refused by its name, with what replaces it")
  void refused(String version, String option, String instead) {
    assertThat(refusal(version, option).orElseThrow())
        .startsWith("spec.etcdOptions must not set --")
        .contains(option.replaceFirst("^-*", "").replaceFirst("=.*", "") + ": etcd 3.")
        .contains(instead)
        .hasSizeLessThan(LONGEST_MESSAGE);
  }

  @ParameterizedTest(name = "{1} in {0}")
  @CsvSource({
    "3.5.36, --enable-v2",
    "3.5.36, --v2-deprecation=not-yet",
    "3.6.16, --v2-deprecation=write-only-skip-check",
    "3.6.16, --experimental-corrupt-check-time=1h",
    "3.7.1, --max-snapshots=5",
    "3.7.1, --corrupt-check-time=1h",
  })
  @DisplayName("is accepted in versions that have it")
  void accepted(String version, String option) {
    assertThat(refusal(version, option)).isEmpty();
  }

  private static Optional<String> refusal(String version, String option) {
    return RemovedOptions.refusal(option, EtcdRelease.parse(version).orElseThrow());
  }
}
