package dev.requorum.programs.bucket;

import java.time.Duration;
import java.util.Map;
import org.apache.opendal.AsyncOperator;
import org.apache.opendal.Operator;
import org.apache.opendal.layer.RetryLayer;

/**
 * OpenDAL, set up for one destination.
 *
 * @param repeating repeats a request that failed for a moment, for a quarter of a minute
 * @param once sends each request once
 */
record BucketClient(Operator repeating, Operator once) implements AutoCloseable {

  /** Sends no request. Throws an {@code OpenDALException} if an option is invalid. */
  static BucketClient of(String service, Map<String, String> options) {
    try (AsyncOperator plain = AsyncOperator.of(service, options);
        AsyncOperator repeating = plain.layer(retries(service))) {
      return new BucketClient(repeating.blocking(), plain.blocking());
    }
  }

  /**
   * Each pause is twice as long as the one before. Google gets fewer tries, because each asks for a
   * token for up to 14 s: the time for the request would be over before a refusal is known.
   */
  private static RetryLayer retries(String service) {
    var retries = RetryLayer.builder();
    return switch (service) {
      case "fs" -> retries.maxTimes(0).build();
      case "gcs" -> retries.maxTimes(2).minDelay(Duration.ofSeconds(5)).build();
      default -> retries.maxTimes(4).minDelay(Duration.ofSeconds(1)).build();
    };
  }

  @Override
  public void close() {
    repeating.close();
    once.close();
  }
}
