package dev.requorum.programs.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The agent of EKS Pod Identity, which OpenDAL does not know. It runs on the node, so no proxy is
 * used. Its keys last for hours, and are not renewed.
 *
 * @param token the file with the token of the pod
 */
record PodIdentityAgent(URI url, Path token) {

  /** On a new node, the agent may start after the pod. */
  private static final int TRIES = 6;

  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final int LIMIT_MILLIS = 10_000;

  /**
   * The keys of the pod's role, as options of OpenDAL.
   *
   * @param identity how messages call it
   * @throws BackupFailure if the agent gives none
   */
  Map<String, String> keys(String identity) {
    for (int tries = 1; ; tries++) {
      try {
        return ask(identity);
      } catch (IOException e) {
        if (tries == TRIES) {
          throw failure(identity, String.valueOf(e.getMessage()));
        }
        Uninterruptibles.sleepUninterruptibly(PAUSE);
      }
    }
  }

  /** Throws an {@link IOException} if another try may succeed. */
  private Map<String, String> ask(String identity) throws IOException {
    var request = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    request.setConnectTimeout(LIMIT_MILLIS);
    request.setReadTimeout(LIMIT_MILLIS);
    request.setInstanceFollowRedirects(false);
    request.setRequestProperty("Authorization", Files.readString(token).strip());
    int status = request.getResponseCode();
    boolean given = status == HttpURLConnection.HTTP_OK;
    try (InputStream in = given ? request.getInputStream() : request.getErrorStream()) {
      String body = in == null ? "" : new String(in.readAllBytes(), UTF_8);
      if (given) {
        return options(body);
      }
      String answer = "HTTP status %d %s".formatted(status, body.strip().replaceAll("\\s+", " "));
      if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == 429) {
        throw new IOException(answer);
      }
      throw failure(identity, answer);
    }
  }

  private static Map<String, String> options(String body) throws IOException {
    try {
      JsonNode keys = Json.read(body, JsonNode.class);
      return Map.of(
          "access_key_id", keys.required("AccessKeyId").asText(),
          "secret_access_key", keys.required("SecretAccessKey").asText(),
          "session_token", keys.required("Token").asText(),
          "disable_ec2_metadata", "true");
    } catch (JacksonException | IllegalArgumentException e) {
      throw new IOException("its answer has no keys"); // without the cause, which may quote them
    }
  }

  private static BackupFailure failure(String identity, String why) {
    String words = "the agent of EKS Pod Identity gave no keys for %s: %s".formatted(identity, why);
    return new BackupFailure(Ascii.truncate(words, BucketErrors.LONGEST, "..."));
  }
}
