package dev.requorum.programs.ship;

import static dev.requorum.programs.ship.LoggedEtcd.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import dev.requorum.core.backup.CatchUp;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.programs.log.LoneEtcd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A log that is behind a real etcd")
class LogCatchUpTest {
  @AutoClose private final LoggedEtcd log;
  private final long base;

  LogCatchUpTest(@TempDir Path scratch) throws IOException {
    log = new LoggedEtcd("3.6.16", scratch, "--max-request-bytes=1572864");
    log.put("first", 1, 0);
    base = log.backUp();
  }

  @Test
  @DisplayName("asks only for the TTLs of those among many leases that have not ended")
  void endedLeases() throws IOException, InterruptedException {
    for (int i = 0; i < 100; i++) {
      long lock = log.grant(60);
      log.put("lock", 1, lock);
      log.revoke(lock);
    }
    // More than the search for leases without keys asks for.
    Set<Long> living =
        LongStream.generate(() -> log.grant(600)).limit(210).boxed().collect(Collectors.toSet());
    living.forEach(lease -> log.put("session-" + lease, 1, lease));

    log.ship(base);

    try (LoneEtcd restored = LoneEtcd.restoring("3.6.16", log.assertReplayed(log.awaitStored()))) {
      var member = new MemberRevisions(restored.channels, restored.endpoint);
      assertThat(member.grantedTtls(member.leases())).isEqualTo(Maps.toMap(living, any -> 600L));
    }
    assertThat(log.etcd.ttlQuestions()).isEqualTo(living.size());
  }

  @Test
  @DisplayName("stores at once what was written before its pod began, however long `every` is")
  void overdue() throws IOException {
    log.every = Duration.ofHours(1);
    log.put("early", 1, 0);

    log.ship(base);

    log.assertReplayed(log.awaitStored());
  }

  @Test
  @DisplayName("gets large values, an import and its deletion with one watch")
  void catchesUp() throws IOException {
    IntStream.range(0, 14).forEach(any -> log.put("large", 1_400_000, 0));
    log.importKeys("/jobs/queue/", 120_000);
    long deleted = log.deleteAll("/jobs/");

    log.ship(base);

    log.assertReplayed(log.awaitStored());
    log.assertReplayed(deleted - 1);
    assertThat(log.etcd.watches()).isOne();
  }

  @Test
  @DisplayName("names a trouble for as long as it gets no revision, although its member answers")
  void stalled() throws IOException {
    try (var firewall = shipThroughFirewall(2, Duration.ofMillis(1500))) {
      log.await("it says why", () -> log.progress().trouble().isPresent());
      log.await("the trouble is over", () -> log.progress().trouble().isEmpty());

      assertThat(firewall.hasDropped()).isTrue();
      assertThat(firewall.hasPassed()).isTrue();
      log.assertReplayed(log.awaitStored());
    }
  }

  @Test
  @DisplayName("asks for a revision three times, and then goes on after it")
  void neverComes() throws IOException {
    try (var firewall = shipThroughFirewall(Integer.MAX_VALUE, Duration.ofMillis(50))) {
      assertGap(base + 1, "3 watches brought no revision after " + base);

      assertThat(firewall.hasPassed()).isFalse();
    }
  }

  @Test
  @DisplayName("does not ask for more revisions than its limit, and goes on after them")
  void tooFarBehind() throws IOException {
    log.catchUp = new CatchUp(5);
    IntStream.range(0, 6).forEach(any -> log.put("missed", 1, 0));

    log.ship(base);

    assertGap(base + 6, "it was 6 revisions behind");
    assertThat(log.etcd.watches()).isOne();
  }

  @Test
  @DisplayName("stores a revision that is larger than a segment, and another pod goes on after it")
  void largeRevision() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 13; i++) {
      byte[] name = new byte[1_000_000];
      random.nextBytes(name);
      log.put("/jobs/" + Base64.getEncoder().encodeToString(name), 1, 0);
    }
    log.ship(log.backUp());
    long deleted = log.deleteAll("/jobs/");
    log.assertReplayed(log.awaitStored());
    log.end.cancel(true);
    log.backUp();

    log.ship(deleted - 1);
    log.put("later", 1, 0);

    log.assertReplayed(log.awaitStored());
  }

  private ForgetfulFirewall shipThroughFirewall(int drops, Duration silence) throws IOException {
    var firewall = new ForgetfulFirewall(log.etcd.endpoint.clientUrl(), "forgotten", drops);
    log.put("forgotten", 1, 0);
    log.patience = new LogShipper.Patience(LIMIT, LIMIT, Duration.ZERO, silence);
    log.ship(base, List.of(firewall.url()));
    return firewall;
  }

  /** The former backup gets nothing from after the gap, and a new one gets all. */
  private void assertGap(long last, String why) throws IOException {
    log.await("it reports a gap", () -> log.report().gap().isPresent());
    log.put("later", 1, 0);
    assertThat(log.awaitComplete()).isEqualTo(last + 1);

    assertThat(log.report().gap().orElseThrow().last()).isEqualTo(last);
    assertThat(log.report().gap().orElseThrow().why()).startsWith(why);
    assertThat(log.report().progress())
        .extracting("revision", "completeAt")
        .containsExactly(base, Optional.empty());
    assertThat(log.replay(last + 1).stoppedBy())
        .contains("the revisions %d to %d are missing in the log".formatted(base + 1, last));
    log.backUp();
    log.put("last", 1, 0);
    log.assertReplayed(log.awaitStored());
  }
}
