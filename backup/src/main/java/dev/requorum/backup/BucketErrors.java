package dev.requorum.backup;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.opendal.OpenDALException;

/**
 * Says for people why a request failed. OpenDAL quotes the answers of S3, Google and Azure as
 * structures of Rust.
 */
record BucketErrors(Destination destination) {

  private static final int LONGEST = 250;

  private static final String NO_FILE =
      "NoSuchKey|BlobNotFound|No such object|No such file or directory";
  private static final String REFUSED =
      "PermissionDenied \\(|UserNotFound|InvalidAccessKeyId|AuthenticationFailed|ExpiredToken";
  private static final String CERTIFICATE =
      "invalid peer certificate: (?:Other\\(OtherError\\()?([^\\n]+?)\\)*\\s*\\n";
  private static final String UNREACHABLE =
      "error sending request for url[^\\n]*?(?:: ((?:tunnel error: )?[^:\\n]+?))?(?: \\(os [^\\n]+)?\\n";
  private static final String MESSAGE = "\\bmessage: \"((?:[^\"\\\\]|\\\\.)+)\"";
  private static final String STATUS = "\\bstatus: ([0-9]{3})\\b";
  private static final String CAUSE =
      "[^\\n]*(?:[Ss]ource:\\s+|=> )([^\\n]+?)(?: \\(os [^\\n]+)?\\n";

  /** Whether the place is fine, but has no such file. */
  static boolean isMissingFile(OpenDALException failure) {
    return has(NO_FILE, String.valueOf(failure.getMessage()));
  }

  /**
   * What is wrong, and what to check.
   *
   * @param attempt such as {@code read prod/demo.db}
   */
  String inWords(String attempt, OpenDALException failure) {
    return Ascii.truncate(words(attempt, failure.getMessage() + "\n"), LONGEST, "...");
  }

  private String words(String attempt, String said) {
    String place = "the " + destination.name();
    String server =
        Optional.ofNullable(destination.options().get("endpoint"))
            .or(() -> first("\\bur[il]: (https?://[^/\\s]+)", said))
            .map(url -> " at " + url)
            .orElse("");
    if (has(CERTIFICATE, said)) {
      return "%s%s has a certificate that is not trusted (%s). If its CA is not a public one, set s3.caSecret"
          .formatted(place, server, first(CERTIFICATE, said).orElseThrow());
    }
    if (has(UNREACHABLE, said)) {
      return "%s cannot be reached%s%s. Check the endpoint, the proxy and network policies"
          .formatted(place, server, first(UNREACHABLE, said).map(": "::concat).orElse(""));
    }
    if (has(NO_FILE, said)) {
      return "cannot %s: %s has no such file".formatted(attempt, place);
    }
    if (has("NoSuchBucket|ContainerNotFound|bucket does not exist", said)) {
      return "there is no " + destination.name() + server + ". Create it, or correct its name";
    }
    if (has("AuthorizationHeaderMalformed|PermanentRedirect|IllegalLocation", said)) {
      String expected = first("expecting \\W*([a-z0-9-]+)", said).map(" to "::concat).orElse("");
      return "%s is not in region %s: set s3.region%s"
          .formatted(place, destination.options().get("region"), expected);
    }
    if (has("InsufficientStorage|StorageFull|[Qq]uota|no storage space", said)) {
      return "%s is full (%s). Enlarge it, or delete old files".formatted(place, detail(said));
    }
    if (has("no valid credential found|loading credential to sign", said)) {
      return place + " needs credentials, and there are none: check " + destination.identity();
    }
    if (!destination.identity().isEmpty() && has(REFUSED, said)) {
      return "%s refused %s (%s)".formatted(place, destination.identity(), detail(said));
    }
    return "cannot %s in %s%s: %s".formatted(attempt, place, server, detail(said));
  }

  /** The code of an error if that says enough, otherwise its message. */
  private static String detail(String said) {
    Optional<String> code = first("\\b(?:code|reason): \"([^\"]+)\"", said);
    return code.filter(known -> !known.matches("AccessDenied|X.*"))
        .or(() -> first(MESSAGE, said).map(message -> message.replace("\\\"", "\"")))
        .or(() -> code)
        .or(() -> first(STATUS, said).map(status -> "it answered with HTTP status " + status))
        .or(() -> Streams.findLast(matches(CAUSE, said)).map(found -> found.group(1)))
        .orElse(said.strip());
  }

  private static boolean has(String pattern, String said) {
    return matches(pattern, said).findAny().isPresent();
  }

  private static Optional<String> first(String pattern, String said) {
    return matches(pattern, said).findFirst().map(found -> found.group(1));
  }

  private static Stream<MatchResult> matches(String pattern, String said) {
    return Pattern.compile(pattern).matcher(said).results();
  }
}
