package dev.requorum.e2e.surroundings;

import java.util.List;
import java.util.Map;
import java.util.Random;

/** What becomes of an operator's calls to the API server. */
public enum ApiTrouble {
  NONE,
  /** Every other call fails with 500, 503 or 429. Some of them are carried out all the same. */
  ERRORS,
  /** Every other change is refused as a conflict. */
  CONFLICTS;

  /** Whether the API server gets a call, and the error that replaces its answer, or 0. */
  record Fate(boolean forwarded, int error) {}

  static final Fate PASSES = new Fate(true, 0);

  private static final Map<Integer, String> REASONS =
      Map.of(
          409, "Conflict", 429, "TooManyRequests", 500, "InternalError", 503, "ServiceUnavailable");

  Fate fateOf(String method, Random random) {
    if (this == NONE || random.nextBoolean()) {
      return PASSES;
    }
    if (this == CONFLICTS) {
      // A conflict of a POST would claim that the object exists.
      return method.equals("PUT") || method.equals("PATCH") ? new Fate(false, 409) : PASSES;
    }
    int error = List.of(500, 503, 429).get(random.nextInt(3));
    return new Fate(error == 500 && !method.equals("GET") && random.nextBoolean(), error);
  }

  /** What the API server says with such an error. */
  static String status(int error) {
    return """
      {"kind":"Status","apiVersion":"v1","status":"Failure","message":"chaos","reason":"%s","code":%d}"""
        .formatted(REASONS.getOrDefault(error, "InternalError"), error);
  }
}
