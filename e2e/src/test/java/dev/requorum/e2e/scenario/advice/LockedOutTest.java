package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cluster whose authentication was turned on by hand")
class LockedOutTest extends AdviceScenario {

  @Test
  @DisplayName(
      "says that it refuses the operator, and gets a lost member back with root's password")
  void byHand() {
    startUnused(PLAIN_TEXT); // An application would have no user.
    Map<String, String> keys = member(0).writeSixKeys();
    member(0).etcdctl("user", "add", "root:by-hand");
    member(0).etcdctl("user", "grant-role", "root", "root");
    member(0).etcdctl("auth", "enable");
    assertThat(awaitShown(cluster, "LockedOut")).contains("user name is empty");
    member(2).claim().delete();
    member(2).pod().delete();
    rootPassword("wrong");

    cluster.change("auth: {rootPasswordSecret: root}");
    cluster.awaitMessage("RecoveryBlocked", "invalid user ID or password");
    rootPassword("by-hand");

    cluster.awaitCondition("Ready", "True");
    cluster.change("auth: {rootPasswordSecret: null}");
    operator().replace();
    awaitHealthyWith(cluster, keys);
    assertThat(cluster.attempts()).isZero();
  }

  private void rootPassword(String password) {
    apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: root}
        stringData: {password: %s}
        """,
        password);
  }
}
