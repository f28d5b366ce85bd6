package dev.requorum.fabric8.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What others said is passed on")
class QuotationTest {

  @ParameterizedTest
  @CsvSource({
    "parse https://root:hunter2@etcd:2379: no host, parse https://***@etcd:2379: no host",
    "bad --discovery-password=hunter2 given, bad --discovery-password=*** given",
    "mount -o user=a;PASSWORD=hunter2 failed, mount -o user=a;PASSWORD=*** failed",
    "header Authorization: Bearer hunter2, header Authorization: Bearer ***",
    "token eyJhbGciOi.hunter2.x refused, token *** refused",
    "bad key -----BEGIN PRIVATE KEY----- hunter2 -----END PRIVATE KEY----- here, bad key -----BEGIN *** here",
    "bad key -----BEGIN PRIVATE KEY----- hunter2, bad key -----BEGIN ***",
    "volume \"server-secret\" : secret \"tls\" not found, volume \"server-secret\" : secret \"tls\" not found",
    "exceeded quota: a; used: limits.cpu=3, exceeded quota: a; used: limits.cpu=3"
  })
  @DisplayName("without secrets, and otherwise unchanged")
  void secrets(String said, String told) {
    assertThat(Causes.quote(said)).isEqualTo(told);
  }

  @Test
  @DisplayName("in one line that a terminal only prints")
  void oneLine() {
    assertThat(Causes.quote("\u001b[2Jfirst\n\tsecond\u202e \u0000third\r\n"))
        .isEqualTo("[2Jfirst second third");
  }

  @Test
  @DisplayName("in 250 characters at most")
  void length() {
    assertThat(Causes.quote("x".repeat(250))).doesNotContain("…");
    assertThat(Causes.quote("x".repeat(251))).hasSize(250).endsWith("x…");
  }
}
