package dev.requorum.ports.backup;

import dev.requorum.ports.ClusterRef;

/** A cluster whose member {@code demo-0} has a pod, and the port to the pods of its backups. */
public interface BackupWorld {

  BackupPods pods();

  ClusterRef cluster();

  /** A place that the port can store backups in. */
  BackupPlace place();

  /** From now on, Kubernetes refuses new pods. */
  void refusePods();

  /** The pod of the current try stores its backup, and its kubelet reports that. */
  void succeed();

  /** The pod of the current try fails, and its kubelet reports that. */
  void fail();

  /** The pod of the current try is evicted, and its node does not confirm its end. */
  void evict();
}
