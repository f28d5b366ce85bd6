package dev.requorum.programs.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.pod.BackupFailure;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A snapshot that is compared with a real etcd")
class ProofTest {

  @TempDir private Path directory;

  @Test
  @DisplayName("is confirmed, also if the voter has compacted since it was saved")
  void confirmed() throws IOException {
    try (LoneEtcd etcd = holding("right")) {
      Path snapshot = etcd.snapshot(directory.resolve("snapshot"));
      assertThat(compare(snapshot, etcd).notCompared()).isEmpty();

      keys(etcd).compact(CompactionRequest.newBuilder().setRevision(4).setPhysical(true).build());

      assertThat(compare(snapshot, etcd).notCompared()).isEmpty();
    }
  }

  @Test
  @DisplayName("is refused if it has other values")
  void differs() throws IOException {
    try (LoneEtcd etcd = holding("right");
        LoneEtcd corrupt = holding("wrong")) {
      Path snapshot = corrupt.snapshot(directory.resolve("snapshot"));

      assertThatThrownBy(() -> compare(snapshot, etcd))
          .isInstanceOf(BackupFailure.class)
          .hasMessageContaining("differs from the data of demo-0 at revision 6");
    }
  }

  private static Proof compare(Path snapshot, LoneEtcd voter) throws IOException {
    var voters =
        new Voters(new MemberContent(voter.channels), List.of("demo-0"), List.of(voter.endpoint));
    return Proof.of(snapshot, Set.of("another member"), voters);
  }

  private LoneEtcd holding(String value) throws IOException {
    LoneEtcd etcd = new LoneEtcd("3.6.16", directory.resolve(value));
    var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key"));
    for (int i = 0; i < 5; i++) {
      keys(etcd).put(put.setValue(ByteString.copyFromUtf8(value + i)).build());
    }
    return etcd;
  }

  private static KVGrpc.KVBlockingStub keys(LoneEtcd etcd) {
    return KVGrpc.newBlockingStub(etcd.channel).withDeadlineAfter(1, TimeUnit.MINUTES);
  }
}
