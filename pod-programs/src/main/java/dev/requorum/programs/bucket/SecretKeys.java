package dev.requorum.programs.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import dev.requorum.ports.task.Destination.MountedSecret;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The keys in the Secret of a bucket. Messages have their names, and never their values. */
final class SecretKeys {

  private static final String AWS_ID = "AWS_ACCESS_KEY_ID";
  private static final String AWS_SECRET = "AWS_SECRET_ACCESS_KEY";
  private static final String AWS_SESSION = "AWS_SESSION_TOKEN";
  private static final String GOOGLE_FILE = "credentials.json";
  private static final String AZURE_KEY = "AZBLOB_ACCOUNT_KEY";
  private static final List<String> AZURE_PRINCIPAL =
      List.of("AZURE_TENANT_ID", "AZURE_CLIENT_ID", "AZURE_CLIENT_SECRET");

  private final MountedSecret secret;
  private final SortedMap<String, String> values = new TreeMap<>();

  SecretKeys(MountedSecret secret) {
    this.secret = secret;
    // The kubelet's own entries begin with two dots, which no key may.
    DirectoryStream.Filter<Path> isKey = file -> !file.getFileName().toString().startsWith("..");
    try (var files = Files.newDirectoryStream(Path.of(secret.directory()), isKey)) {
      for (Path file : files) {
        values.put(file.getFileName().toString(), new String(Files.readAllBytes(file), UTF_8));
      }
    } catch (IOException e) {
      throw new BackupFailure("Secret %s cannot be read: %s".formatted(secret.name(), e), e);
    }
  }

  /**
   * The keys as options of a service of OpenDAL, without the white space around them.
   *
   * @throws BackupFailure if one is missing, because OpenDAL would then look for another identity
   */
  Map<String, String> options(String service) {
    return switch (service) {
      case "s3" -> amazon();
      case "gcs" -> google();
      case "azblob" -> azure();
      default -> Map.of();
    };
  }

  private Map<String, String> amazon() {
    require(AWS_ID, AWS_SECRET);
    Map<String, String> options = new HashMap<>();
    options.put("access_key_id", value(AWS_ID));
    options.put("secret_access_key", value(AWS_SECRET));
    if (has(AWS_SESSION)) {
      options.put("session_token", value(AWS_SESSION));
    }
    return options;
  }

  private Map<String, String> google() {
    require(GOOGLE_FILE);
    String file = Path.of(secret.directory(), GOOGLE_FILE).toString();
    return Map.of("credential_path", file, "disable_config_load", "true");
  }

  private Map<String, String> azure() {
    if (has(AZURE_KEY) || !AZURE_PRINCIPAL.stream().allMatch(this::has)) {
      require(AZURE_KEY);
      return Map.of("account_key", value(AZURE_KEY));
    }
    // OpenDAL has no options for a service principal. It takes the variables as they are.
    for (String key : AZURE_PRINCIPAL) {
      if (!value(key).equals(values.get(key))) {
        throw new BackupFailure(
            "%s in Secret %s begins or ends with a line break or a space: remove that"
                .formatted(key, secret.name()));
      }
    }
    return Map.of();
  }

  private void require(String... needed) {
    if (!List.of(needed).stream().allMatch(this::has)) {
      String present =
          values.keySet().stream()
              .map(key -> has(key) ? key : "an empty " + key)
              .collect(Collectors.joining(", "));
      String words =
          "Secret %s needs %s, but has %s"
              .formatted(
                  secret.name(),
                  String.join(" and ", needed),
                  values.isEmpty() ? "no keys" : present);
      throw new BackupFailure(Ascii.truncate(words, BucketErrors.LONGEST, "..."));
    }
  }

  private boolean has(String key) {
    return !value(key).isEmpty();
  }

  private String value(String key) {
    return values.getOrDefault(key, "").strip();
  }
}
