package dev.requorum.ports.etcd;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each implementation of {@link Defragmenter} guarantees. */
public abstract class DefragmenterContract extends EtcdFixture {

  @Test
  @DisplayName("A member gives its free space back, and keeps its revision")
  void freesSpace() {
    givenVoters(1);
    cluster.fragment();
    MemberStatus before =
        lookUntil("m0", "has free space", one -> one.dbSizeInUse() < one.dbSize() / 2)
            .status("m0")
            .orElseThrow();

    assertThat(defragment("m0")).isEqualTo(Outcome.done());

    assertThat(statusOf("m0").dbSize()).isLessThan(before.dbSize() / 2);
    assertThat(statusOf("m0").revision()).isEqualTo(before.revision());
  }

  @Test
  @DisplayName("It fails for a member that does not run")
  void deadMember() {
    givenVoters(1);
    cluster.kill("m0");

    assertThat(defragment("m0")).isInstanceOf(Outcome.Refused.class);
  }

  private Outcome defragment(String member) {
    Defragmenter.Run run = cluster.defragmenter().defragment(cluster.endpoint(member));
    return eventually("it ends", WAIT_MAX, run::outcome, Optional::isPresent).orElseThrow();
  }
}
