package dev.requorum.backup;

import java.util.Map;

/**
 * Where backups are kept, without any key: those are in the environment of the process.
 *
 * @param name how people call it, such as {@code bucket etcd-backups}
 * @param identity whose rights are used, such as {@code the key in Secret s3}; empty if none are
 *     needed
 * @param service the service of OpenDAL: {@code s3}, {@code gcs}, {@code azblob} or {@code fs}
 * @param options its settings, such as {@code bucket} and {@code root}
 */
public record Destination(
    String name, String identity, String service, Map<String, String> options) {}
