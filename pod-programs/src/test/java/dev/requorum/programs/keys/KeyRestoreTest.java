package dev.requorum.programs.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.access.AccessEngine;
import dev.requorum.core.access.User;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.JetcdAccounts;
import dev.requorum.jetcd.MemberPrefix;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.access.Permission;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyProgress;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.ship.LoggedEtcd;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("B09")
@DisplayName("A restore of five deleted keys from a backup without a log")
class KeyRestoreTest {
  private static final int LIMIT = 1 << 20;

  @AutoClose private RestoredEtcd etcd;
  private RestoredEtcd.Asked asked;

  @BeforeEach
  void deleteKeys(@TempDir Path scratch) throws IOException {
    etcd = new RestoredEtcd("3.6.16", scratch, LIMIT);
    IntStream.range(0, 5).forEach(i -> etcd.put("/a/" + i, "v"));
    backUpAndDelete();
  }

  private void backUpAndDelete() throws IOException {
    asked = new RestoredEtcd.Asked("/a/", "/a/", KeyMode.MISSING, etcd.backUp());
    etcd.logged.deleteAll("/a/");
  }

  @Test
  @DisplayName(
      "brings no key back twice after its pod died, nor one that was created and deleted after the plan")
  void once() throws Exception {
    long before = etcd.revision();
    KeyPlan plan = dieAfter(3);
    etcd.put("/a/4", "new");
    etcd.logged.deleteAll("/a/");

    KeyReport result = etcd.pod(asked, Optional.of(plan)).run(any -> true);

    assertThat(etcd.at(0)).containsOnlyKeys("/a/3");
    assertThat(result.progress()).isEqualTo(new KeyProgress(4, 1, before));
  }

  @Test
  @DisplayName("writes nothing of a transaction if a key changes in the last moment")
  void conditional() {
    var member =
        new MemberPrefix(etcd.logged.etcd.channels, etcd.logged.etcd.endpoint, UTF_8.encode("/a/"));
    etcd.put("/a/1", "new");

    member.write(
        Stream.of("/a/0", "/a/1")
            .map(
                key -> new MemberPrefix.Write(UTF_8.encode(key), Optional.of(UTF_8.encode("v")), 0))
            .toList());

    assertThat(etcd.at(0)).isEqualTo(Map.of("/a/1", "new"));
  }

  @Test
  @DisplayName("goes on after a compaction and a restart of etcd, while its pod lives")
  void compacted() throws Exception {
    AtomicInteger looks = new AtomicInteger();

    etcd.pod(asked, Optional.empty())
        .run(
            report -> {
              if (looks.incrementAndGet() == 1) {
                etcd.put("/other", "1");
                etcd.put("/other", "2");
              } else if (looks.get() == 2) {
                etcd.logged.compact(etcd.revision());
                etcd.logged.etcd.kill();
                assertThatCode(etcd.logged.etcd::start).doesNotThrowAnyException();
              }
              return looks.get() > 1;
            });

    assertThat(etcd.at(0)).hasSize(6);
  }

  @Test
  @DisplayName(
      "writes nothing into another cluster, for a revision that is not stored, or if it cannot tell what changed since the plan")
  void refuses() throws Exception {
    KeyPlan plan = dieAfter(0);
    var foreign =
        new KeyPlan(
            plan.file(),
            plan.revision(),
            plan.time(),
            plan.whyNoLater(),
            "c1",
            plan.comparedAt(),
            plan.keys(),
            plan.bytes());

    assertRefused(etcd.pod(asked, Optional.of(foreign)), "rebuilt after the plan");
    assertRefused(
        etcd.pod(new RestoredEtcd.Asked("/a/", "/a/", KeyMode.MISSING, 7), Optional.empty()),
        "revision 7 is not stored");
    etcd.put("/other", "1");
    etcd.logged.compact(etcd.revision());
    assertRefused(
        etcd.pod(asked, Optional.of(plan)), "compacted the revision of the plan. Ask again");
    assertThat(etcd.at(0)).containsOnlyKeys("/other");
  }

  @Test
  @DisplayName(
      "reads large values that follow small ones, and counts a key that no transaction takes")
  void large() throws Exception {
    etcd.put("/a/fits", "x".repeat(LIMIT - 200));
    etcd.put("/a/too-large", "x".repeat(LIMIT - 50));
    backUpAndDelete();
    IntStream.range(100, 140)
        .forEach(i -> etcd.put("/a/" + i, "x".repeat(i < 121 ? 1 : 1_000_000)));

    KeyReport result = etcd.pod(asked, Optional.empty()).run(any -> true);

    assertThat(result.plan().keys()).isEqualTo(new KeyPlan.Counts(2, 1, 0, 0, 0, 40, 0, 1));
    assertThat(result.progress().written()).isOne();
  }

  @Test
  @DisplayName("writes only after a request with the word of its Secret")
  void permit() throws Exception {
    KeyRestore pod = etcd.pod(asked, Optional.empty());
    URI url = LoneEtcd.freeUrl();
    var place =
        new PodFiles(
            pod.place().scratch(),
            pod.place().scratch(),
            pod.place().message(),
            Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), url.getPort())));
    Files.writeString(place.certificates().resolve(TaskPaths.PERMIT), "word");
    var run =
        CompletableFuture.supplyAsync(
            () ->
                new BackupCommands(place, System.out, System.err)
                    .run(List.of(TaskCommands.RESTORE_KEYS, Json.write(pod.order()))));

    awaitReport(url, "wrong", "\"create\":5");
    etcd.put("/a/0", "new");
    awaitReport(url, "wrong", "\"written\":0,\"changedMeanwhile\":1");
    Await.until(
        "it ends",
        LoggedEtcd.LIMIT,
        () -> !ask(url, "word").isEmpty() && run.isDone(),
        run::toString);

    assertThat(run).isCompletedWithValue(0);
    assertThat(place.message()).content().contains("\"written\":4").doesNotContain("/a/");
  }

  @Test
  @DisplayName("needs rights on only its prefix, and logs in again when its token has ended")
  void password() throws Exception {
    var accounts = new JetcdAccounts(etcd.logged.etcd.channels, etcd.logged.etcd.endpoint);
    var word = new Password("word");
    var ofRoot = new Password("other");
    new AccessEngine(accounts)
        .keep(
            new User(
                "pod",
                Optional.of(word),
                Set.of(Permission.ofPrefix("/a/", Permission.Kind.READ_WRITE))));
    accounts.apply(new AccountChange.AddUser(Accounts.ROOT, Optional.of(ofRoot)));
    accounts.apply(new AccountChange.GrantRole(Accounts.ROOT, Accounts.ROOT));
    accounts.apply(new AccountChange.TurnAuthentication(true));
    KeyRestore pod = etcd.pod(asked, Optional.empty());
    Path login = Files.createDirectory(pod.place().certificates());
    Files.writeString(login.resolve("username"), "pod");
    Files.writeString(login.resolve("password"), word.text());

    try (var root = new EtcdChannels(TlsIdentities.none(), Tokens.ofUser(Accounts.ROOT, ofRoot))) {
      var member =
          new MemberEndpoint(
              "demo-0",
              etcd.logged.etcd.endpoint.clientUrl(),
              Optional.empty(),
              Optional.of(LoneEtcd.CLUSTER));
      KeyReport result =
          pod.run(
              any -> {
                new JetcdAccounts(root, member).apply(new AccountChange.SetPassword("pod", word));
                return true;
              });

      assertThat(result.progress().written()).isEqualTo(5);
    }
  }

  private static void awaitReport(URI url, String word, String part) {
    Await.until(part, LoggedEtcd.LIMIT, () -> ask(url, word).contains(part), () -> ask(url, word));
  }

  private static String ask(URI url, String word) {
    try {
      URLConnection request = url.toURL().openConnection();
      request.setRequestProperty(TaskPaths.PERMIT, word);
      try (InputStream answer = request.getInputStream()) {
        return new String(answer.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      return e.toString();
    }
  }

  private static void assertRefused(KeyRestore pod, String why) {
    assertThatThrownBy(() -> pod.run(any -> true))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining(why);
  }

  private KeyPlan dieAfter(int keys) throws IOException {
    AtomicReference<KeyPlan> plan = new AtomicReference<>();
    KeyRestore pod = etcd.pod(asked, Optional.empty());
    assertThatThrownBy(
            () ->
                pod.run(
                    report -> {
                      plan.set(report.plan());
                      if (etcd.at(0).size() == keys) {
                        throw new InterruptedException();
                      }
                      return true;
                    }))
        .isInstanceOf(InterruptedException.class);
    return plan.get();
  }
}
