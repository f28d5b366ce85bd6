package dev.requorum.e2e.world;

import com.google.common.collect.Maps;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.Map;

/** The files of a Secret. Like a kubelet, it replaces all at once by moving one symbolic link. */
final class SecretVolume {
  final String key;
  private final Path directory;
  private long version;

  SecretVolume(Secret secret, Path directory) {
    this.key = secret.getMetadata().getNamespace() + "/" + secret.getMetadata().getName();
    this.directory = directory;
    update(secret);
  }

  static Map<String, String> decode(Secret secret) {
    return Maps.transformValues(
        secret.getData(),
        value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
  }

  /** Ignores an older version, which a cache may have. */
  void update(Secret secret) {
    long next = Long.parseLong(secret.getMetadata().getResourceVersion());
    if (next <= version) {
      return;
    }
    Path files = directory.resolve(".." + next);
    decode(secret).forEach((name, text) -> Layout.write(files.resolve(name), text));
    link("..data", files.getFileName());
    secret.getData().keySet().forEach(name -> link(name, Path.of("..data", name)));
    version = next;
  }

  private void link(String name, Path target) {
    try {
      Path link = Files.createSymbolicLink(directory.resolve("..next"), target);
      Files.move(link, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
