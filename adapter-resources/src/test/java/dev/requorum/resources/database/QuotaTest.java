package dev.requorum.resources.database;

import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.database.Room;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.validation.SampleClusters;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The quota")
class QuotaTest {

  @ParameterizedTest(name = "{0} is {1}")
  @CsvSource({
    "8589934592, 8589934592",
    "8_589_934_592, 8589934592",
    "+1000, 1000",
    "0x2_0000_0000, 8589934592",
    "0o1000, 512",
    "01000, 512",
    "0b1000, 8",
    "0, 2147483648",
    "8Gi, 2147483648",
    "-1, 9223372036854775807"
  })
  @DisplayName("is read as etcd reads it")
  void read(String given, long bytes) {
    var cluster = SampleClusters.cluster("etcdOptions: [--quota-backend-bytes=" + given + "]");

    assertThat(UpkeepAsked.quota(cluster).bytes()).isEqualTo(bytes);
  }

  @Test
  @DisplayName("of each sample and each manifest in the docs fits on its claim twice, with the WAL")
  void samples() throws IOException {
    assertThat(manifests())
        .hasSizeGreaterThan(5)
        .allSatisfy(
            cluster -> {
              long quota = UpkeepAsked.quota(cluster).bytes();
              var size = cluster.getSpec().storageSpec.volumeSizeRequest;
              Room.Claim claim = claim(size.getNumericalAmount().longValue());
              assertThat(2 * claim.taken(quota))
                  .as("%s with %s", cluster.name(), size)
                  .isLessThan(claim.capacity());
            });
  }

  private static Room.Claim claim(long bytes) {
    var capacity = OptionalLong.of(bytes);
    var volume =
        new VolumeView(
            "claim",
            "a",
            "uid",
            true,
            false,
            false,
            capacity,
            VolumeMarks.none(),
            Optional.empty());
    return Room.Claim.of("a", List.of(volume), 5).orElseThrow();
  }

  private static List<EtcdCluster> manifests() throws IOException {
    List<EtcdCluster> all = new ArrayList<>();
    for (String directory : List.of("deploy/samples", "docs")) {
      try (Stream<Path> files = Files.list(repository(directory))) {
        for (Path file : files.filter(one -> one.toString().matches(".*[.](md|yaml)")).toList()) {
          Stream.of(Files.readString(file).split("```(yaml)?"))
              .filter(block -> block.contains("kind: EtcdCluster\n"))
              .forEach(block -> all.add(Serialization.unmarshal(block, EtcdCluster.class)));
        }
      }
    }
    return all;
  }
}
