package dev.requorum.ports.task;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Where backups are kept. Only the pod adds keys to the options.
 *
 * @param name how people call it, such as {@code bucket etcd-backups}
 * @param identity whose rights are used, such as {@code the key in Secret s3}; empty if none are
 *     needed
 * @param service the service of OpenDAL: {@code s3}, {@code gcs}, {@code azblob} or {@code fs}
 * @param options its settings, such as {@code bucket} and {@code root}
 * @param secret the Secret with the keys
 * @param serviceAccount if there is no Secret, the ServiceAccount that has an identity of the cloud
 */
public record Destination(
    String name,
    String identity,
    String service,
    Map<String, String> options,
    Optional<MountedSecret> secret,
    Optional<String> serviceAccount) {

  /** A Secret, and the directory in which each of its keys is a file. */
  public record MountedSecret(String name, String directory) {}

  /** A destination that needs no keys, or finds them in its options or the environment. */
  public Destination(String name, String identity, String service, Map<String, String> options) {
    this(name, identity, service, options, Optional.empty(), Optional.empty());
  }

  public Destination withOptions(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(options);
    all.putAll(more);
    return new Destination(name, identity, service, all, secret, serviceAccount);
  }

  public Destination withIdentity(String other) {
    return new Destination(name, other, service, options, secret, serviceAccount);
  }
}
