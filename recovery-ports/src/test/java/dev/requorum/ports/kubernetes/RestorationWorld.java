package dev.requorum.ports.kubernetes;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Backup;
import java.util.OptionalInt;

/** What the contract of {@link Restoration} needs around it. */
public interface RestorationWorld {

  /** The port under test. */
  Restoration restoration();

  /** The same port, which cannot read pods. */
  default Restoration blind() {
    return restorationBlindTo(WorkloadPart.PODS);
  }

  /** The same port, which cannot read these objects. */
  default Restoration restorationBlindTo(WorkloadPart part) {
    return abort("restorationBlindTo is not implemented");
  }

  /** The same world, for whoever runs the members. */
  WorkloadWorld workloads();

  /**
   * From now on, new pods are refused in the cluster's namespace, with an answer of these words.
   */
  default String refusePods(ClusterRef cluster) {
    return abort("refusePods is not implemented");
  }

  /** The restore is bound to a node and runs. */
  void run(ClusterRef cluster);

  /** The restore that runs ends well. */
  void succeed(ClusterRef cluster);

  /** The restore that runs ends with an error, of which these are etcdutl's words. */
  void fail(ClusterRef cluster, String words);

  /** Marks the claim for deletion, while nobody completes that before {@code settle}. */
  void doomVolume(ClusterRef cluster, String member);

  /** From now on this is the newest backup. */
  default void backUp(ClusterRef cluster, Backup backup) {
    abort("backUp is not implemented");
  }

  /** How many sessions a restore finds; empty if the port ends none. */
  default OptionalInt sessions() {
    return OptionalInt.empty();
  }

  /** Whether the port implements {@link Restoration#rehearseRestore}. */
  default boolean rehearsesRestores() {
    return false;
  }

  /** Whether the port implements {@link Restoration#discardEmptyVolume}. */
  default boolean discardsEmptyVolumes() {
    return false;
  }

  /** The member's PersistentVolume outlives its claim. */
  default void keepVolume(ClusterRef cluster, String member) {
    abort("keepVolume is not implemented");
  }

  /** Somebody removes the claim from a PersistentVolume, so that another one can have it. */
  default void release(String persistentVolume) {
    abort("release is not implemented");
  }

  default void deleteVolume(String persistentVolume) {
    abort("deleteVolume is not implemented");
  }
}
