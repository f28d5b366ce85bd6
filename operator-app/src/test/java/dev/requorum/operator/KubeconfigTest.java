package dev.requorum.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.operator.config.StartFailure;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it changes a system property")
class KubeconfigTest {

  @Test
  @DisplayName("A malformed KUBECONFIG is named in one line")
  void malformed(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("config"), "clusters: [\n");
    System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, file.toString());
    try {
      assertThatThrownBy(ApiClient::create)
          .isInstanceOf(StartFailure.class)
          .hasMessageStartingWith("KUBECONFIG must name a readable kubeconfig")
          .hasMessageNotContaining("\n");
    } finally {
      System.clearProperty(Config.KUBERNETES_KUBECONFIG_FILE);
    }
  }
}
