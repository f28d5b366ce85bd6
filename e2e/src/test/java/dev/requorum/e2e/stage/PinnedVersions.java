package dev.requorum.e2e.stage;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** The versions of the programs that tests run, from {@code binaries/versions.env}. */
public final class PinnedVersions {

  private PinnedVersions() {}

  /** Takes a name such as {@code ETCD_NEWEST}. */
  public static String of(String name) {
    Properties pinned = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of("binaries", "versions.env"))) {
      pinned.load(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return pinned.getProperty(name);
  }
}
