package dev.requorum.ports.etcd;

/**
 * What a member says about etcd's downgrade.
 *
 * @param enabled no member can join while it is
 * @param storageVersion the oldest etcd that can start on its data, such as {@code 3.5.0}; empty
 *     text if the member does not know
 */
public record DowngradeStatus(boolean enabled, String storageVersion) {}
