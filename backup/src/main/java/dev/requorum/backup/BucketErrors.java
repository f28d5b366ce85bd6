package dev.requorum.backup;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.opendal.OpenDALException;

/**
 * Says for people why a request failed. OpenDAL quotes the answers of S3, Google and Azure as
 * structures of Rust.
 */
record BucketErrors(Destination destination) {

  private static final int LONGEST = 250;

  private static final Pattern CODE = Pattern.compile("\\b(?:code|reason): \"([^\"]+)\"");
  private static final Pattern MESSAGE = Pattern.compile("\\bmessage: \"((?:[^\"\\\\]|\\\\.)+)\"");
  private static final Pattern STATUS = Pattern.compile("\\bstatus: ([0-9]{3})\\b");
  private static final Pattern SERVER = Pattern.compile("\\bur[il]: (https?://[^/\\s]+)");
  private static final Pattern CAUSE =
      Pattern.compile("[^\\n]*(?:[Ss]ource:\\s+|=> )([^\\n]+?)(?: \\(os [^\\n]+)?\\n");

  private static final Pattern NO_FILE =
      Pattern.compile("NoSuchKey|BlobNotFound|No such object|No such file or directory");
  private static final Pattern NO_BUCKET =
      Pattern.compile("NoSuchBucket|ContainerNotFound|bucket does not exist");
  private static final Pattern FULL =
      Pattern.compile("InsufficientStorage|StorageFull|[Qq]uota|no storage space");
  private static final Pattern NO_KEY =
      Pattern.compile("no valid credential found|loading credential to sign");
  private static final Pattern REFUSED =
      Pattern.compile(
          "PermissionDenied \\(|UserNotFound|InvalidAccessKeyId|AuthenticationFailed|ExpiredToken");
  private static final Pattern OTHER_REGION =
      Pattern.compile("AuthorizationHeaderMalformed|PermanentRedirect|IllegalLocation");
  private static final Pattern EXPECTED = Pattern.compile("expecting \\W*([a-z0-9-]+)");
  private static final Pattern CERTIFICATE =
      Pattern.compile("invalid peer certificate: (?:Other\\(OtherError\\()?([^\\n]+?)\\)*\\s*\\n");
  private static final Pattern UNREACHABLE =
      Pattern.compile(
          "error sending request for url[^\\n]*?(?:: ((?:tunnel error: )?[^:\\n]+?))?(?: \\(os [^\\n]+)?\\n");

  /** Whether the place is fine, but has no such file. */
  static boolean isMissingFile(OpenDALException failure) {
    return NO_FILE.matcher(failure.getMessage()).find();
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
            .or(() -> first(SERVER, said))
            .map(url -> " at " + url)
            .orElse("");
    Optional<String> certificate = first(CERTIFICATE, said);
    if (certificate.isPresent()) {
      return "%s%s has a certificate that is not trusted (%s). If its CA is not a public one, set s3.caSecret"
          .formatted(place, server, certificate.get());
    }
    Matcher unreachable = UNREACHABLE.matcher(said);
    if (unreachable.find()) {
      String cause = unreachable.group(1) == null ? "" : ": " + unreachable.group(1);
      return "%s cannot be reached%s%s. Check the endpoint, the proxy and network policies"
          .formatted(place, server, cause);
    }
    if (NO_FILE.matcher(said).find()) {
      return "cannot %s: %s has no such file".formatted(attempt, place);
    }
    if (NO_BUCKET.matcher(said).find()) {
      return "there is no %s%s. Create it, or correct its name"
          .formatted(destination.name(), server);
    }
    if (OTHER_REGION.matcher(said).find()) {
      String expected = first(EXPECTED, said).map(region -> " to " + region).orElse("");
      return "%s is not in region %s: set s3.region%s"
          .formatted(place, destination.options().get("region"), expected);
    }
    if (FULL.matcher(said).find()) {
      return "%s is full (%s). Enlarge it, or delete old files".formatted(place, detail(said));
    }
    if (NO_KEY.matcher(said).find()) {
      return "%s needs credentials, and there are none: check %s"
          .formatted(place, destination.identity());
    }
    if (!destination.identity().isEmpty() && REFUSED.matcher(said).find()) {
      return "%s refused %s (%s)".formatted(place, destination.identity(), detail(said));
    }
    return "cannot %s in %s%s: %s".formatted(attempt, place, server, detail(said));
  }

  /** The code of an error if that says enough, otherwise its message. */
  private static String detail(String said) {
    Optional<String> code = first(CODE, said);
    return code.filter(known -> !known.matches("AccessDenied|X.*"))
        .or(() -> first(MESSAGE, said).map(message -> message.replace("\\\"", "\"")))
        .or(() -> code)
        .or(() -> first(STATUS, said).map(status -> "it answered with HTTP status " + status))
        .or(() -> Streams.findLast(CAUSE.matcher(said).results()).map(found -> found.group(1)))
        .orElse(said.strip());
  }

  private static Optional<String> first(Pattern pattern, String said) {
    return pattern.matcher(said).results().findFirst().map(found -> found.group(1));
  }
}
