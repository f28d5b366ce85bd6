package dev.requorum.core.sim;

import dev.requorum.ports.etcd.MemberId;
import java.util.Optional;
import java.util.Set;

/** A running etcd. */
final class Etcd {

  final String name;
  final Pod pod;
  final Machine machine;
  final DataDir data;
  boolean leads;
  Optional<MemberId> leader = Optional.empty();

  /** The port for clients is open. */
  boolean serves;

  /** Stopped by a signal: alive, and does nothing until it is woken. */
  boolean hangs;

  /** For how many more seconds it serves no clients, because it rewrites its database. */
  int defragmenting;

  /** The CAs that it read when it started. */
  final Set<Integer> trusted;

  Etcd(Pod pod, Machine machine, DataDir data) {
    this.name = pod.name;
    this.pod = pod;
    this.machine = machine;
    this.data = data;
    this.trusted = pod.files.orElseThrow().trusted();
  }

  int minor() {
    return pod.template.minor();
  }

  void second() {
    data.flush();

    if (defragmenting > 0 && !hangs && --defragmenting == 0) {
      data.freeBytes = 0;
    }
  }

  boolean answersClients() {
    return serves && defragmenting == 0;
  }

  void followNobody() {
    leads = false;
    leader = Optional.empty();
  }

  @Override
  public String toString() {
    return "%s follows %s: %s".formatted(name, leader.map(Object::toString).orElse("nobody"), data);
  }
}
