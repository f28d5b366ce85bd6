package dev.requorum.programs.bucket;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import dev.requorum.ports.task.Destination;
import dev.requorum.programs.pod.BackupFailure;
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

  /** The length of a condition's message. */
  static final int LONGEST = 250;

  private static final String NO_FILE =
      "NoSuchKey|BlobNotFound|No such object|No such file or directory";
  private static final String REFUSED =
      "PermissionDenied \\(|UserNotFound|InvalidAccessKeyId|AuthenticationFailed|ExpiredToken|status: 401";
  private static final String CERTIFICATE =
      "invalid peer certificate: (?:Other\\(OtherError\\()?([^\\n]+?)\\)*\\s*\\n";
  private static final String UNREACHABLE =
      "error sending request for url[^\\n]*?(?:: ((?:tunnel error: )?[^:\\n]+?))?(?: \\(os [^\\n]+)?\\n";
  private static final String UNREACHABLE_URL =
      "error sending request for url \\((https?://[^/)]+)";
  private static final String UNKNOWN_HOST = "dns error|unknown host";
  private static final String OTHER_NAME =
      "NotValidForName|not valid for name|No subject alternative";
  private static final String NO_URL = "building http request|request url is invalid";
  private static final String NO_TLS = "InvalidContentType|unrecognized SSL message";
  private static final String NO_TOKEN = "loading credential to sign";
  private static final String TOKEN_REFUSAL =
      "(?:<Message>|\"error_description\": *\")([^<\"\\\\\\n]+)";
  private static final String PATH_STYLE = ", or set s3.forcePathStyle";
  private static final String MESSAGE = "\\bmessage: \"((?:[^\"\\\\]|\\\\.)+)\"";
  private static final String STATUS = "\\bstatus: ([0-9]{3})\\b";
  private static final String CAUSE =
      "[^\\n]*(?:[Ss]ource:\\s+|=> )([^\\n]+?)(?: \\(os [^\\n]+)?\\n";

  /** Whether the place is fine, but has no such file. */
  static boolean isMissingFile(OpenDALException failure) {
    String said = String.valueOf(failure.getMessage());
    return has(NO_FILE, said) && !has(NO_TOKEN, said);
  }

  /** Whether S3 refused an upload because it had no checksum. */
  static boolean demandsChecksum(BackupFailure failure) {
    return failure.getCause() instanceof OpenDALException cause
        && has("S3Error \\{[^}]*(?i:Content-?MD5)", String.valueOf(cause.getMessage()));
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
    return ofIdentity(said)
        .or(() -> ofConnection(said))
        .or(this::ofEndpoint)
        .orElseGet(() -> ofAnswer(attempt, said));
  }

  /** The request was not sent, because it could not be signed. */
  private Optional<String> ofIdentity(String said) {
    String identity = destination.identity();
    if (has(NO_TOKEN, said)) {
      String why =
          first(TOKEN_REFUSAL, said)
              .or(() -> first(UNREACHABLE_URL, said).map(url -> url + " cannot be reached"))
              .orElseGet(() -> detail(said));
      return Optional.of("there is no token for %s: %s".formatted(identity, why));
    }
    if (has("no valid credential found|invalid account_key", said)) {
      return Optional.of(place() + " needs credentials, and there are none: check " + identity);
    }
    return Optional.empty();
  }

  private Optional<String> ofConnection(String said) {
    if (has(NO_URL, said)) {
      return Optional.of(
          "%s must be a URL such as https://storage.example.com:9000, not %s"
              .formatted(endpointField(), option("endpoint")));
    }
    if (has(NO_TLS, said)) {
      String address = option("endpoint").replaceFirst("https://", "");
      return Optional.of(
          "%s does not answer over TLS. If it has none, set %s to http://%1$s"
              .formatted(address, endpointField()));
    }
    if (has(CERTIFICATE, said)) {
      return Optional.of(place() + server(said) + " has a certificate " + certificateFault(said));
    }
    if (has(UNREACHABLE, said)) {
      String why = first(UNREACHABLE, said).map(": "::concat).orElse("");
      String advice =
          has(UNKNOWN_HOST, said)
              ? hostAdvice()
              : "Check %s, the proxy and network policies".formatted(endpointField());
      return Optional.of(
          "%s cannot be reached%s%s. %s".formatted(place(), server(said), why, advice));
    }
    return Optional.empty();
  }

  private String certificateFault(String said) {
    String why = first(CERTIFICATE, said).orElseThrow();
    if (has(OTHER_NAME, why)) {
      return "for another name. " + hostAdvice();
    }
    String advice =
        isS3() ? "If its CA is not a public one, set s3.caSecret" : "Its CA must be a public one";
    return "that is not trusted (%s). %s".formatted(why, advice);
  }

  /** Not corrected, because the path of a gateway may have the name of the bucket. */
  private Optional<String> ofEndpoint() {
    String bucket = option(destination.service().equals("azblob") ? "container" : "bucket");
    return first("^(\\w+://.+)/" + Pattern.quote(bucket) + "$", option("endpoint"))
        .map(
            server ->
                "%s ends with the name of %s: set it to %s"
                    .formatted(endpointField(), place(), server));
  }

  private String ofAnswer(String attempt, String said) {
    if (has(NO_FILE, said)) {
      return "cannot %s: %s has no such file".formatted(attempt, place());
    }
    if (has("NoSuchBucket|ContainerNotFound|bucket does not exist", said)) {
      return "there is no %s%s. Create it, or correct its name%s"
          .formatted(destination.name(), server(said), mayNeedPathStyle() ? PATH_STYLE : "");
    }
    if (has("AuthorizationHeaderMalformed|PermanentRedirect|IllegalLocation", said)) {
      String expected = first("expecting \\W*([a-z0-9-]+)", said).map(" to "::concat).orElse("");
      return "%s is not in region %s: set s3.region%s"
          .formatted(place(), option("region"), expected);
    }
    if (has("InsufficientStorage|StorageFull|[Qq]uota|no storage space", said)) {
      return "%s is full (%s). Enlarge it, or delete old files".formatted(place(), detail(said));
    }
    if (!destination.identity().isEmpty() && has(REFUSED, said)) {
      return "%s refused %s (%s)".formatted(place(), destination.identity(), detail(said));
    }
    boolean ofOtherServer = has("\\bstatus: [34]", said) && !has("(?:S3|Gcs|Azblob)Error", said);
    return "cannot %s in %s%s: %s%s"
        .formatted(
            attempt,
            place(),
            server(said),
            detail(said),
            ofOtherServer ? ". Check " + endpointField() : "");
  }

  /** What to do about a host name that no server has. */
  private String hostAdvice() {
    if (isS3() && option("endpoint").contains("//" + option("bucket") + ".")) {
      return "s3.endpoint must not begin with the name of the bucket, unless the rest is the server";
    }
    return "Check " + endpointField() + (mayNeedPathStyle() ? PATH_STYLE : "");
  }

  private boolean mayNeedPathStyle() {
    return option("enable_virtual_host_style").equals("true") && !option("endpoint").isEmpty();
  }

  private boolean isS3() {
    return destination.service().equals("s3");
  }

  private String endpointField() {
    return destination.service().replace("azblob", "azure") + ".endpoint";
  }

  private String place() {
    return "the " + destination.name();
  }

  private String server(String said) {
    return Optional.ofNullable(destination.options().get("endpoint"))
        .or(() -> first("\\bur[il]: (https?://[^/\\s]+)", said))
        .map(url -> " at " + url)
        .orElse("");
  }

  private String option(String name) {
    return destination.options().getOrDefault(name, "");
  }

  /** The code of an error if that says enough, otherwise its message. */
  private static String detail(String said) {
    Optional<String> code = first("\\b(?:code|reason): \"([^\"]+)\"", said);
    return code.filter(known -> !known.matches("AccessDenied|InvalidArgument|InvalidRequest|X.*"))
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
