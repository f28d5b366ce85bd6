package dev.requorum.ports.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.ports.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * What a {@link Membership} and a {@link MemberProbe} guarantee about the downgrade of etcd 3.6.
 */
public abstract class DowngradeContract extends EtcdFixture {

  @Test
  @DisplayName(
      "A downgrade lowers the storage version by one until it is canceled, and both acts can be repeated")
  void enabledAndCanceled() {
    givenVoters(1);
    assumeTrue(statusOf("m0").version().startsWith("3.6."), "the members run another version");
    awaitStatus(new DowngradeStatus(false, "3.6.0"));
    assertThat(cluster.membership().enableDowngrade(asked, "3.4"))
        .isInstanceOf(Outcome.Refused.class);

    assertThat(cluster.membership().enableDowngrade(asked, "3.5")).isEqualTo(Outcome.done());
    awaitStatus(new DowngradeStatus(true, "3.5.0"));
    assertThat(cluster.membership().enableDowngrade(asked, "3.5")).isEqualTo(Outcome.done());

    assertThat(cluster.membership().cancelDowngrade(asked)).isEqualTo(Outcome.done());
    awaitStatus(new DowngradeStatus(false, "3.6.0"));
    assertThat(cluster.membership().cancelDowngrade(asked)).isEqualTo(Outcome.done());
  }

  private void awaitStatus(DowngradeStatus wanted) {
    lookUntil("m0", "reports " + wanted, status -> status.downgrade().equals(Optional.of(wanted)));
  }
}
