package dev.requorum.operator.volumes;

import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeView;
import java.util.Optional;

/**
 * A directory that a rebuild left on a member's claim until a human acknowledges the loss.
 *
 * @param name empty for the top directory of the volume
 */
record FormerDirectory(VolumeView volume, Optional<String> name) {

  /** The annotations of its claim without it. */
  VolumeMark forgotten() {
    return volume.keeping(entry -> !entry.directory().equals(name));
  }

  @Override
  public String toString() {
    return name.map("directory "::concat).orElse("the former data") + " on claim " + volume.claim();
  }
}
