package dev.requorum.jetcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Fact;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A failed call is read for what it says")
@Tag("unit")
class EtcdErrorsTest {

  private static final TimeLimit LIMIT = TimeLimit.of(Duration.ofSeconds(2));

  @ParameterizedTest(name = "{0} \"{1}\" is a refusal: {2}")
  @CsvSource({
    "FAILED_PRECONDITION, etcdserver: can only promote a learner member which is in sync, true",
    "FAILED_PRECONDITION, etcdserver: too many learner members in cluster, true",
    "NOT_FOUND, etcdserver: member not found, true",
    "INVALID_ARGUMENT, etcdserver: given member URLs are invalid, true",
    "PERMISSION_DENIED, etcdserver: permission denied, true",
    "UNAVAILABLE, etcdserver: unhealthy cluster, true",
    "UNAVAILABLE, etcdserver: no leader, false",
    "UNAVAILABLE, etcdserver: request timed out, false",
    "UNAVAILABLE, io exception, false",
    "DEADLINE_EXCEEDED, late, false",
    "UNKNOWN, member promote: unknown error, false"
  })
  void refusal(Status.Code code, String said, boolean refusal) {
    assertThat(EtcdErrors.isRefusal(code.toStatus().withDescription(said))).isEqualTo(refusal);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "mvcc: required revision is a future revision, false",
    "etcdserver: permission denied, true",
    "auth: permission denied, true",
    "etcdserver: user name is empty, true",
    "etcdserver: user name not found, true",
    "no answer within 3000 ms,"
  })
  @DisplayName("A question for the role root shows whether the operator has it")
  void denial(String said, Boolean denied) {
    Fact<Optional<String>> read = EtcdErrors.denial(Fact.unknown("demo-0 at http://a: " + said));
    assertThat(read.value().map(Optional::isPresent)).isEqualTo(Optional.ofNullable(denied));
  }

  @ParameterizedTest
  @CsvSource({
    "UNAVAILABLE, etcdserver: no leader,, etcdserver: no leader",
    "UNAVAILABLE, io exception, Connection refused, io exception: Connection refused",
    "INTERNAL,,, INTERNAL",
    "DEADLINE_EXCEEDED, after 1.999s and 17 ns,, no answer within 2000 ms"
  })
  @DisplayName(
      "The sentence is etcd's own, the root of the trouble, or the limit: the same each time")
  void describe(Status.Code code, String said, String root, String sentence) {
    Throwable cause = root == null ? null : new IOException(new IOException(root));
    var error = code.toStatus().withDescription(said).withCause(cause).asRuntimeException();

    assertThat(EtcdErrors.describe(new CompletionException(error), LIMIT)).isEqualTo(sentence);
  }
}
