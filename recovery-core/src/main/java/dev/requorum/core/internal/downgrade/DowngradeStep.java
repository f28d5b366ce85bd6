package dev.requorum.core.internal.downgrade;

import dev.requorum.ports.kubernetes.DowngradeMark;

/** What a downgrade does next. */
public sealed interface DowngradeStep {

  String message();

  record Wait(String message) implements DowngradeStep {}

  /** See {@link dev.requorum.ports.etcd.Membership#enableDowngrade}. */
  record Enable(String version, String message) implements DowngradeStep {}

  /** See {@link dev.requorum.ports.etcd.Membership#cancelDowngrade}. */
  record Cancel(String message) implements DowngradeStep {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#setVersion}. */
  record SetVersion(String imageTag, DowngradeMark mark, String message) implements DowngradeStep {}

  /** Cancels etcd's downgrade, since 3.5 does not tell whether it has. Then removes the mark. */
  record Finish(String message) implements DowngradeStep {}
}
