package dev.requorum.e2e.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.task.Destination;
import dev.requorum.programs.pod.Json;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.backup.ListingPodCommand;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A container that uses a bucket, as a process with the settings, variables and keys that the
 * operator gives it for a destination. It refuses any destination that is not on loopback.
 */
final class BucketContainer {

  private static final String KEYS_MOUNT = "/bucket-keys";

  private static final String MANIFEST =
      """
      metadata: {namespace: default, name: demo, uid: uid}
      spec: {size: 1, version: v3.6.16, backup: {destination: %s}}
      """;

  /** Nothing listens there. */
  private static final String NOWHERE = "http://127.0.0.1:1";

  /** With these, OpenDAL tries no address of Amazon or Azure for a token. */
  private static final Map<String, String> NO_CLOUD =
      Map.of(
          "AWS_EC2_METADATA_DISABLED", "true",
          "AZURE_AUTHORITY_HOST", NOWHERE,
          "AZBLOB_ENDPOINT", NOWHERE);

  private final Path scratch;
  private final Path keys;
  private final String destination;
  private final Map<String, String> variables = new HashMap<>(NO_CLOUD);

  /** Takes the value of {@code spec.backup.destination}, as YAML on one line. */
  BucketContainer(Path directory, String yaml) throws IOException {
    scratch = Files.createTempDirectory(directory, "scratch");
    keys = Files.createTempDirectory(directory, "keys");
    Container container = listingPod(yaml).getSpec().getContainers().get(0);
    destination = mounted(container.getArgs().get(1));
    container.getEnv().forEach(one -> variables.put(one.getName(), mounted(one.getValue())));
    assertThat(destination().options())
        .doesNotContainEntry("disable_vm_metadata", "false")
        .hasEntrySatisfying("endpoint", url -> assertThat(url).contains("127.0.0.1:"));
  }

  private static Pod listingPod(String yaml) {
    var cluster = Serialization.unmarshal(MANIFEST.formatted(yaml), EtcdCluster.class);
    var in = new ByteArrayInputStream(Serialization.asJson(cluster).getBytes(UTF_8));
    var said = new ByteArrayOutputStream();
    var out = new PrintStream(said, true, UTF_8);
    assertThat(ListingPodCommand.run(List.of("image"), in, out, out)).as("%s", said).isZero();
    return Serialization.unmarshal(said.toString(UTF_8), Pod.class);
  }

  private String mounted(String text) {
    return text.replace(KEYS_MOUNT, keys.toString());
  }

  private Destination destination() throws IOException {
    return Json.read(destination, Destination.class);
  }

  /** Adds a key to the Secret, which a kubelet shows as a file and as a variable. */
  BucketContainer key(String name, String value) throws IOException {
    Files.writeString(keys.resolve(name), value);
    return variable(name, value);
  }

  /** Adds a variable, as the webhook of a cloud does. */
  BucketContainer variable(String name, String value) {
    variables.put(name, value);
    return this;
  }

  /** Its commands in the process of the test, which is faster. They see no variables. */
  LocalBackups withoutVariables() throws IOException {
    Destination bucket = destination();
    assertThat(bucket.options()).containsEntry("disable_ec2_metadata", "true");
    bucket.options().put("disable_config_load", "true");
    return new LocalBackups(bucket, scratch);
  }

  /** Puts a snapshot into its scratch space. */
  Path prepare(int megabytes) throws IOException {
    return new LocalBackups(destination(), scratch).prepare(megabytes);
  }

  /**
   * Runs commands, and returns what they printed: {@code list}, {@code fetch}, {@code make}, or a
   * number, which makes a backup that is so many days old.
   */
  String run(String... commands) throws IOException {
    ProcessBuilder java =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Djava.io.tmpdir=" + scratch,
            BucketContainer.class.getName(),
            destination,
            scratch.toString(),
            String.join(" ", commands));
    java.environment().clear();
    java.environment().putAll(variables);
    java.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Path output = scratch.resolve("output");
    Process process = java.redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(output).as(printed).exists();
    String said = Files.readString(output).strip();
    Files.delete(output);
    return said;
  }

  public static void main(String[] arguments) throws IOException {
    Path scratch = Path.of(arguments[1]);
    var backups = new LocalBackups(Json.read(arguments[0], Destination.class), scratch);
    StringBuilder said = new StringBuilder();
    for (String command : arguments[2].split(" ", -1)) {
      said.append(
          switch (command) {
            case "list" -> backups.list();
            case "fetch" -> backups.fetch();
            case "make" -> backups.make();
            default ->
                backups.makeAt(Instant.now().minus(Duration.ofDays(Long.parseLong(command))));
          });
    }
    Files.writeString(scratch.resolve("output"), said);
    System.exit(0);
  }
}
