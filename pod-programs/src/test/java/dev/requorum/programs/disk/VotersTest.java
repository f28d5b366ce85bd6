package dev.requorum.programs.disk;

import static dev.requorum.programs.disk.EtcdProcess.peerUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("D01")
@DisplayName("The voters in a WAL")
class VotersTest {
  private static final long ADD_VOTER = 0;
  private static final String LAX = "--strict-reconfig-check=false";
  private static final String[] PATIENT = {LAX, "--election-timeout=500"};

  @TempDir private Path directory;

  private final List<EtcdProcess> started = new ArrayList<>();
  private String version = "";

  @AfterEach
  void stop() {
    started.forEach(EtcdProcess::close);
  }

  @ParameterizedTest(name = "etcd {0}")
  @MethodSource("dev.requorum.programs.disk.Samples#installed")
  @DisplayName("are those of etcd after growth, rejected changes, a replacement and both rebuilds")
  void lifeOfACluster(String etcd) throws IOException {
    version = etcd;
    EtcdProcess a = start("a", PATIENT);
    String b = addLearner(a, "b");
    assertThat(a.ask("cluster/member/add", member("other", true)).toString()).contains("too many");
    assertVoters(a, "a", 1);
    EtcdProcess second = promote(a, "a", b, "b");
    assertThat(a.ask("cluster/member/add", member("b", false)).toString())
        .contains("already exist");
    assertVoters(a, "a", 2);
    assertVoters(second, "b", 2);
    a.must("cluster/member/remove", "{'ID':'%s'}".formatted(b));
    second.close();
    assertVoters(promote(a, "a", addLearner(a, "c"), "c"), "c", 2);
    assertVoters(a, "a", 2);
    stop();

    Samples.beginNextWalFile(directory.resolve("a"));
    EtcdProcess forced = start("a", "--force-new-cluster", "--snapshot-count=5");
    assertVoters(forced, "a", 1);
    for (int i = 0; i < 20; i++) {
      forced.must("kv/put", "{'key':'a2V5'}");
    }
    Files.delete(Wal.files(directory.resolve("a/member")).get(0));
    assertVoters(forced, "a", 1);
    stop();

    Samples.restore(version, Samples.database(directory.resolve("a")), directory.resolve("d"));
    EtcdProcess d = start("d", PATIENT);
    assertThat(d.ask("cluster/member/add", member("d", false)).toString())
        .contains("already exist");
    assertVoters(d, "d", 1);
    promote(d, "d", addLearner(d, "e"), "e");
    d.must("cluster/member/add", member("never-started", false));
    assertVoters(d, "d", 3);
  }

  @Test
  @DisplayName("follow the end of the log, also when a new leader overwrites it")
  void overwritten() throws IOException {
    Samples.of("3.6.16", directory);
    List<MemberId> before = log().voters().orElseThrow();
    LogPosition last = log().last();

    appendChange(ADD_VOTER);
    assertThat(log().voters().orElseThrow()).hasSize(3).contains(new MemberId(7));
    append(Message.encode(List.of(Wal.REQUEST, last.term() + 1, last.index()), new byte[0]));

    assertThat(log().voters()).contains(before);
  }

  @Test
  @DisplayName("are unknown if no file says whether the URL of a new voter is taken")
  void withoutUrls() throws IOException {
    for (Path file : MoreFiles.listFiles(Samples.of("3.7.5", directory).resolve("member/snap"))) {
      if (!file.endsWith("db")) {
        Files.delete(file);
      }
    }
    assertThat(log().voters()).isPresent();

    appendChange(ADD_VOTER);

    assertThat(log().voters()).isEmpty();
  }

  @Test
  @DisplayName("are unknown after a change of an unknown type")
  void unknownChange() throws IOException {
    Samples.of("3.6.16", directory);

    appendChange(9);

    assertThat(log().voters()).isEmpty();
  }

  @Test
  @DisplayName("reach the operator, and are unknown in a reading of the earlier release")
  void json() throws IOException {
    DiskContent disk = DataDirectory.read(Samples.of("3.6.16", directory), false);
    String earlier =
        """
        {"log":{"last":{"term":2,"index":9},"changesMembership":false},"damage":"",
         "space":{"total":2,"free":1}}""";

    assertThat(Json.read(Json.write(disk), DiskContent.class)).isEqualTo(disk);
    assertThat(Json.read(earlier, DiskContent.class).log())
        .contains(new DiskContent.Log(new LogPosition(2, 9), false, Optional.empty()));
  }

  private EtcdProcess start(String name, String... options) throws IOException {
    EtcdProcess etcd = new EtcdProcess(version, directory.resolve(name), options);
    started.add(etcd);
    return etcd.serving();
  }

  private static String member(String name, boolean learner) {
    return "{'peerURLs':['%s'],'isLearner':%s}".formatted(peerUrl(name), learner);
  }

  private static String addLearner(EtcdProcess leader, String name) {
    return leader.must("cluster/member/add", member(name, true)).at("/member/ID").asText();
  }

  private EtcdProcess promote(EtcdProcess leader, String leaderName, String id, String name)
      throws IOException {
    EtcdProcess learner =
        start(
            name,
            LAX,
            "--election-timeout=5000",
            "--initial-cluster-state=existing",
            "--initial-cluster=%s=%s,%s=%s"
                .formatted(leaderName, peerUrl(leaderName), name, peerUrl(name)));
    leader.must("cluster/member/promote", "{'ID':'%s'}".formatted(id));
    return learner;
  }

  private void assertVoters(EtcdProcess etcd, String name, int count) throws IOException {
    List<MemberId> voters = new ArrayList<>();
    for (JsonNode one : etcd.must("cluster/member/list", "{'linearizable':true}").path("members")) {
      if (!one.path("isLearner").asBoolean()) {
        voters.add(new MemberId(Long.parseUnsignedLong(one.path("ID").asText())));
      }
    }
    etcd.flush();
    DiskContent disk = DataDirectory.read(directory.resolve(name), false);

    assertThat(disk.damage()).isEmpty();
    assertThat(disk.log().orElseThrow().voters().orElseThrow())
        .hasSize(count)
        .hasSameElementsAs(voters);
    boolean storesPromotions = !version.matches("3\\.5\\.1?\\d");
    if (storesPromotions) {
      assertThat(disk.database().orElseThrow().voters()).hasSameElementsAs(voters);
    }
  }

  private DiskContent.Log log() throws IOException {
    return DataDirectory.read(directory, false).log().orElseThrow();
  }

  private void appendChange(long type) throws IOException {
    LogPosition last = log().last();
    byte[] member = "{\"id\":7,\"peerURLs\":[\"unix://new:0\"]}".getBytes(UTF_8);
    append(
        Message.encode(
            List.of(Wal.CHANGE_OF_MEMBERSHIP, last.term(), last.index() + 1),
            Message.encode(List.of(1L, type, 7L), member)));
  }

  private void append(byte[] entry) throws IOException {
    WalRecords.append(Samples.end(directory), WalRecords.ENTRY, List.of(entry));
  }
}
