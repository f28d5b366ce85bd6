package dev.requorum.programs.save;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import dev.requorum.ports.task.BackupReport;
import dev.requorum.ports.task.BackupReport.Work;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("While a backup is uploaded,")
class UploadTest {
  private final byte[] content = new byte[7 << 20];

  @Test
  @DisplayName("another thread writes all bytes in their order")
  void inOrder() throws IOException {
    new Random(1).nextBytes(content);
    var file = new ByteArrayOutputStream();

    try (OutputStream out = new WriteBehind(file)) {
      out.write(content[0]);
      out.write(content, 1, content.length - 1);
    }

    assertThat(Arrays.mismatch(file.toByteArray(), content)).isEqualTo(-1);
  }

  @ParameterizedTest(name = "{0} bytes")
  @ValueSource(ints = {1, 7 << 20})
  @DisplayName("the caller gets the first failure of the bucket, which gets nothing after it")
  void failure(int length) {
    AtomicInteger writes = new AtomicInteger();
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int one) {
            throw new BackupFailure("failure " + writes.incrementAndGet());
          }
        };

    assertThatThrownBy(
            () -> {
              try (OutputStream out = new WriteBehind(full)) {
                out.write(content, 0, length);
              }
            })
        .isInstanceOf(BackupFailure.class)
        .hasMessage("failure 1");
    assertThat(writes).hasValue(1);
  }

  @Test
  @DisplayName("its pod says how far it is, and goes on if the port for that is taken")
  void progress() throws IOException {
    InetSocketAddress address;
    PodFiles place;
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = (InetSocketAddress) taken.getLocalSocketAddress();
      place = new PodFiles(Path.of("none"), Path.of("none"), Path.of("none"), Optional.of(address));
      new BackupProgress(Work.SAVING, place).close();
    }
    URI url = URI.create("http://127.0.0.1:" + address.getPort());

    try (var progress = new BackupProgress(Work.SAVING, place)) {
      assertThat(reportAt(url)).isEqualTo(new BackupReport(Work.SAVING, 0, 0));

      progress.at(Work.STORING, 5, 7);

      assertThat(reportAt(url)).isEqualTo(new BackupReport(Work.STORING, 5, 7));
    }
  }

  private static BackupReport reportAt(URI url) throws IOException {
    return Json.read(Resources.toString(url.toURL(), UTF_8), BackupReport.class);
  }
}
