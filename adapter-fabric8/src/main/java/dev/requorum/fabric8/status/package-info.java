/**
 * The stored form of the recovery record. These classes mirror JSON, so their fields can be null.
 * Start at {@link dev.requorum.fabric8.status.RecoveryStatusMapper}.
 */
package dev.requorum.fabric8.status;
