package dev.requorum.e2e.world;

import io.fabric8.kubernetes.api.model.Pod;

/** A party on the network of a world, which can be cut off from another one. */
public record Party(String kind, String name) {

  /** All pods of that name, now and later. */
  public static Party pod(String namespace, String name) {
    return new Party("pod", namespace + "/" + name);
  }

  static Party of(Pod pod) {
    return pod(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
  }

  /** A node and all pods on it, now and later. */
  public static Party node(String name) {
    return new Party("node", name);
  }

  /** All runs of a process of {@link World#startProcess}. */
  public static Party process(String name) {
    return new Party("process", name);
  }

  public static Party apiServer() {
    return process("kube-apiserver");
  }
}
