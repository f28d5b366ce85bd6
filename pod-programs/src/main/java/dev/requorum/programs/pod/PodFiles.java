package dev.requorum.programs.pod;

import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.task.TaskPaths;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files of a pod that makes or restores a backup.
 *
 * @param scratch a directory with room for the data
 * @param certificates the directory with which members are asked over TLS: {@code tls.crt}, {@code
 *     tls.key} and {@code ca.crt}. It may have a token, too. It does not exist if members need
 *     neither
 * @param message what becomes the termination message of the container
 * @param reports where the pod of a backup says how far it is; empty for nowhere
 */
public record PodFiles(
    Path scratch, Path certificates, Path message, Optional<InetSocketAddress> reports) {

  /** The layout of the operator's pods. */
  public static final PodFiles POD =
      new PodFiles(
          Path.of(TaskPaths.SCRATCH),
          Path.of(TaskPaths.CERTIFICATES),
          Path.of("/dev/termination-log"),
          Optional.of(new InetSocketAddress(TaskPaths.LOG_PORT)));

  /** For commands that open no port. */
  public PodFiles(Path scratch, Path certificates, Path message) {
    this(scratch, certificates, message, Optional.empty());
  }

  public Path snapshot() {
    return scratch.resolve(TaskPaths.SNAPSHOT_FILE);
  }

  /** What the comparison of the snapshot found, for the last container. */
  public Path proof() {
    return scratch.resolve("proof.json");
  }

  /**
   * Opens the way to the members, with the certificate and the token or password that the pod has.
   */
  public EtcdChannels channels() throws IOException {
    Optional<TlsIdentity> identity =
        Optional.of(new TlsIdentity(read("tls.crt"), read("tls.key"), read("ca.crt")))
            .filter(one -> !one.trusted().isEmpty());
    String password = read("password");
    return new EtcdChannels(
        any -> identity,
        password.isEmpty()
            ? Tokens.of(read(TaskPaths.TOKEN_FILE).lines().toList())
            : Tokens.ofUser(read("username"), new Password(password)));
  }

  /** Empty text if the file is missing. */
  private String read(String name) throws IOException {
    Path file = certificates.resolve(name);
    return Files.exists(file) ? Files.readString(file) : "";
  }

  public void say(String words) throws IOException {
    Files.writeString(message, words);
  }
}
