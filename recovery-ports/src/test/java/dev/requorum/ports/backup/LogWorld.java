package dev.requorum.ports.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.ClusterId;

/** A cluster whose member {@code demo-0} has a pod, and the port to the pod of its log. */
public interface LogWorld {

  LogPods pods();

  ClusterRef cluster();

  /** That of its etcd. */
  ClusterId clusterId();

  /** From now on, Kubernetes refuses new pods. */
  void refusePods();

  /** The pod runs, and stores all that was written. Returns the last revision of that. */
  long run();

  /** The pod dies, and its kubelet reports that. */
  void fail();

  /** The pod finds that a compaction has overtaken it, and its kubelet reports its end. */
  void endLog();

  /** The node of a pod that runs is cut off from everybody. */
  void silence();

  /** The owner names another place for the log. */
  void move();
}
