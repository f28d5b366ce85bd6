package dev.requorum.e2e.world;

import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A container image: its files by the paths at which a container sees them, and its entry point.
 */
record Image(Map<String, Path> files, List<String> entrypoint) {
  private static final Pattern ETCD = Pattern.compile("(?:.*/)?etcd:v?([0-9.]+)(?:@.*)?");

  static Image pull(String reference) {
    Matcher etcd = ETCD.matcher(reference);
    if (etcd.matches() && Binaries.find("etcd-" + etcd.group(1)).isPresent()) {
      return etcd(etcd.group(1));
    }
    if (reference.matches("(.*/)?requorum/operator([:@].*)?")) {
      return operator();
    }
    throw new CannotStartException(
        "ErrImagePull", "no such image in this world: \"" + reference + "\"");
  }

  /** Like the real one, it has no shell. */
  private static Image etcd(String version) {
    Map<String, Path> files = new TreeMap<>();
    for (String name : List.of("etcd", "etcdctl", "etcdutl")) {
      Binaries.find(name + "-" + version)
          .ifPresent(file -> files.put("/usr/local/bin/" + name, file));
    }
    return new Image(files, List.of("/usr/local/bin/etcd"));
  }

  /** This JVM's Java and classes. Java needs this machine's libraries, so it has a shell too. */
  private static Image operator() {
    Map<String, Path> files = new TreeMap<>();
    Stream.of("/usr", "/bin", "/lib", "/lib64", "/etc", OwnClasses.DIRECTORY.toString())
        .map(Path::of)
        .filter(Files::exists)
        .forEach(path -> files.put(path.toString(), path));
    files.put("/opt/java", Path.of(System.getProperty("java.home"), "."));
    files.put("/app/jvm.options", OwnClasses.OPTIONS);
    return new Image(
        files,
        List.of("/opt/java/bin/java", "@/app/jvm.options", "dev.requorum.operator.OperatorMain"));
  }
}
