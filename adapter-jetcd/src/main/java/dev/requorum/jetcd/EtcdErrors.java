package dev.requorum.jetcd;

import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Denial;
import io.grpc.Status;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Reads a failed call: what to say of it, and whether it was etcd's own refusal. */
final class EtcdErrors {

  /** The one refusal that etcd sends as if it were unavailable (its ErrGRPCUnhealthy). */
  private static final String UNHEALTHY = "etcdserver: unhealthy cluster";

  /** How its refusal to promote begins while the learner has yet to catch up. */
  private static final String NOT_IN_SYNC = "etcdserver: can only promote a learner";

  private static final String FUTURE = "required revision is a future revision";

  private static final String NO_USER = "user name is empty";
  private static final String OLD_TOKEN = "revision of auth store is old";
  private static final String WRONG_TOKEN = "invalid auth token";

  private static final Set<Status.Code> REFUSALS =
      Set.of(
          Status.Code.FAILED_PRECONDITION,
          Status.Code.INVALID_ARGUMENT,
          Status.Code.NOT_FOUND,
          Status.Code.PERMISSION_DENIED,
          Status.Code.UNAUTHENTICATED);

  private EtcdErrors() {}

  /** Says the same each time for the same trouble, so that it can stand in a status. */
  static String describe(Throwable error, TimeLimit limit) {
    Status status = Status.fromThrowable(error);
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return limit.passed();
    }
    // gRPC adds the handlers of the connection in a second line
    Stream<String> said = Strings.nullToEmpty(status.getDescription()).lines().limit(1);
    Stream<String> root = Stream.ofNullable(status.getCause()).map(EtcdErrors::rootOf);
    return tlsFailure(error)
        .or(() -> Stream.concat(said, root).reduce((first, next) -> first + ": " + next))
        .orElse(status.getCode().toString());
  }

  static <T> T orFail(String what, Fact<T> answer) {
    return answer.value().orElseThrow(() -> new PortFailure(what, answer.why().orElseThrow()));
  }

  /** Why no connection over TLS could be made; empty if the call failed in another way. */
  static Optional<String> tlsFailure(Throwable error) {
    if (Throwables.getCausalChain(error).stream()
        .noneMatch(one -> one instanceof SSLException || one instanceof GeneralSecurityException)) {
      return Optional.empty();
    }
    return Throwables.getRootCause(error) instanceof CertificateExpiredException
        ? Optional.of("its certificate has expired")
        : Optional.of(rootOf(error));
  }

  /**
   * Whether etcd looked at the act and said no, so that nothing was changed. Not so for "no
   * leader", "request timed out" and the like: those say nothing of what became of the act.
   */
  static boolean isRefusal(Status status) {
    return REFUSALS.contains(status.getCode())
        || (status.getCode() == Status.Code.UNAVAILABLE
            && UNHEALTHY.equals(status.getDescription()));
  }

  /**
   * Whether etcd may accept the same act in a moment. It takes a new member only after all others
   * have been connected for 5 s, and a voter only after it has caught up.
   */
  static boolean isTooEarly(Status status) {
    String said = Strings.nullToEmpty(status.getDescription());
    return said.equals(UNHEALTHY) || said.startsWith(NOT_IN_SYNC);
  }

  /** Whether etcd took neither the token nor the certificate of the call. */
  static boolean isUnknownCaller(Throwable error) {
    String said = Strings.nullToEmpty(Status.fromThrowable(error).getDescription());
    return said.endsWith(NO_USER) || said.endsWith(WRONG_TOKEN) || said.endsWith(OLD_TOKEN);
  }

  static boolean isDenial(Throwable error) {
    return isDenial(Strings.nullToEmpty(Status.fromThrowable(error).getDescription()));
  }

  /** Whether these words of a failed call say that the caller lacks the right. */
  static boolean isDenial(String why) {
    return Denial.in(why).isPresent();
  }

  /** Reads the answer to a question for a future revision, which needs the role {@code root}. */
  static Fact<Optional<String>> denial(Fact<?> answer) {
    String why = answer.why().orElse(FUTURE);
    if (why.endsWith(FUTURE)) {
      return Fact.known(Optional.empty());
    }
    return isDenial(why) ? Fact.known(Optional.of(why)) : Fact.unknown(why);
  }

  private static String rootOf(Throwable error) {
    Throwable root = Throwables.getRootCause(error);
    return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
  }
}
