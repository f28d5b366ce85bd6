package dev.requorum.core.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;

class UpgradePathTest {

  @Table(
      """
      # it is safe, or nothing is known against it
      3.5.21               | 3.5.36
      3.5.36               | 3.5.21
      3.5.32               | 3.6.4
      3.5.36               | 3.6.16
      3.6.11               | 3.7.0
      3.7.1                | 3.8.0
      3.5.21               | 3.6.16-ours
      3.5.21-ours          | 3.7.3
      3.6.16 3.5.36 3.6.16 | 3.5.36
      unknown              | 3.7.3
      # the message names a version to take first
      3.5.31               | 3.6.16 | must be 3.5.32 or a newer 3.5 first, not 3.6.16
      3.5.21               | 3.7.3  | must be 3.5.32 or a newer 3.5 first, not 3.7.3
      3.5.36               | 3.6.3  | must be 3.6.4 or a newer 3.6 first, not 3.6.3
      3.5.36               | 3.7.3  | must be 3.6.4 or a newer 3.6 first, not 3.7.3
      3.6.10               | 3.7.3  | must be 3.6.11 or a newer 3.6 first, not 3.7.3
      3.6.16 3.5.21 3.6.16 | 3.6.17 | must be 3.5.32 or a newer 3.5 first, not 3.6.17
      3.6.16               | 3.5.36 | must not go back to 3.5.36
      3.7.3 3.6.16         | 3.5.36 | must not go back to 3.5.36
      """)
  @DisplayName("Members can be brought to another version of etcd, unless that is unsafe")
  void refusal(String running, String wanted, String why) {
    Optional<String> refusal =
        UpgradePath.refusal(EtcdRelease.parse(wanted).orElseThrow(), List.of(running.split(" ")));

    assertThat(refusal.isEmpty()).isEqualTo(why == null);
    refusal.ifPresent(
        text -> assertThat(text).startsWith("spec.version " + why).hasSizeLessThan(250));
  }

  @Table(
      """
      3.6.16 | 3.5.32
      3.7.3  | 3.6.11
      3.6.16 | 3.6.15
      3.6.16 | 3.6.4
      3.6.4  | 3.5.32
      3.6.16 | 3.5.31 | must be 3.5.32 or a newer 3.5 first, not 3.5.31: no other downgrade
      3.6.3  | 3.5.36 | must be 3.6.4 or a newer 3.6 first
      3.7.3  | 3.5.36 | must be 3.6.11 or a newer 3.6 first
      3.6.16 | 3.7.3  | must be 3.6.16 until the downgrade is called off
      3.6.16 | 3.6.3  | must be 3.6.16 until the downgrade is called off
      """)
  @DisplayName("A downgrade leads one minor version back, if the way up again is safe")
  void downgrade(String from, String wanted, String why) {
    Optional<String> refusal =
        UpgradePath.downgradeRefusal(
            EtcdRelease.parse(wanted).orElseThrow(), EtcdRelease.parse(from).orElseThrow());
    assertThat(refusal.isEmpty()).isEqualTo(why == null);
    refusal.ifPresent(text -> assertThat(text).startsWith("spec.version " + why));
  }

  /** The columns: the versions that run, the wanted one, and where a downgrade begins. */
  @Table(
      """
      3.6.16 3.6.12 | 3.5.36 | 3.6.12
      3.6.16        | 3.6.12
      3.6.16        | 3.7.3
      # an upgrade that has not ended is rolled back
      3.6.16 3.5.36 | 3.5.36
      """)
  @DisplayName("It takes a downgrade to go back once all members run a newer minor version")
  void needsDowngrade(String running, String wanted, String from) {
    assertThat(
            UpgradePath.downgradeFrom(
                EtcdRelease.parse(wanted).orElseThrow(), List.of(running.split(" "))))
        .isEqualTo(Optional.ofNullable(from).flatMap(EtcdRelease::parse));
  }
}
