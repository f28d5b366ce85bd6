package dev.requorum.fabric8.backup;

import java.util.Optional;
import java.util.regex.Pattern;

/** Understands the endpoints of buckets as people write them. */
final class BucketEndpoints {

  private static final Pattern IP_ADDRESS =
      Pattern.compile("https?://(\\d+(\\.\\d+){3}|\\[.*])([:/].*)?");

  private BucketEndpoints() {}

  /** The URL without a slash at its end, and with TLS if no scheme is given; empty for no text. */
  static Optional<String> url(String given) {
    String url = (given.contains("://") ? given : "https://" + given).replaceFirst("/+$", "");
    return given.isEmpty() ? Optional.empty() : Optional.of(url);
  }

  /**
   * Whether a bucket of S3 must be named in the path of URLs. An IP address has no subdomains, and
   * the wildcard of a certificate does not match a name with a dot.
   */
  static boolean needsPathStyle(String bucket, Optional<String> url) {
    return bucket.contains(".") || url.filter(IP_ADDRESS.asMatchPredicate()).isPresent();
  }
}
