package dev.requorum.ports.kubernetes;

import java.time.Instant;
import java.util.Optional;

/**
 * Says on a StatefulSet that its members go back by one minor version of etcd. While it is there,
 * only {@link Workload#setVersion} may change the tag of their image.
 *
 * @param from the tag of the newer version, which can start on all data and backups of the cluster
 * @param notBefore when the downgrade may begin, in whole seconds. An earlier backup does not count
 *     for it
 * @param provenTemplate the {@linkplain StatefulSetView#templateDigest digest} of the template with
 *     which all members last ran the newer version; empty at first
 */
public record DowngradeMark(String from, Instant notBefore, Optional<String> provenTemplate) {

  public DowngradeMark {
    notBefore = Instant.ofEpochSecond(notBefore.getEpochSecond());
  }

  /** The mark with which a downgrade begins. */
  public static DowngradeMark beginning(String from, Instant now) {
    return new DowngradeMark(from, now, Optional.empty());
  }
}
