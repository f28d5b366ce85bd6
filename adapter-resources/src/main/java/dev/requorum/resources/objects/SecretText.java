package dev.requorum.resources.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes the data of Secrets as text. */
public final class SecretText {

  private static final SecureRandom RANDOM = new SecureRandom();

  private SecretText() {}

  /** Empty if the key is missing or has no text. */
  public static Optional<String> of(Secret secret, String key) {
    return Optional.ofNullable(secret.getData().get(key))
        .map(value -> new String(Base64.getDecoder().decode(value), UTF_8))
        .filter(text -> !text.isEmpty());
  }

  public static Map<String, String> encode(Map<String, String> texts) {
    return new TreeMap<>(
        Maps.transformValues(
            texts, text -> Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
  }

  /** 256 random bits as digits and letters, which need no quotes in any file. */
  public static String random() {
    byte[] bits = new byte[32];
    RANDOM.nextBytes(bits);
    return HexFormat.of().formatHex(bits);
  }
}
