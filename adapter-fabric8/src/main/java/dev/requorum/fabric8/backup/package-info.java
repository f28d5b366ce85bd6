/**
 * The pods that make and fetch backups. Start at {@link
 * dev.requorum.fabric8.backup.Fabric8BackupPods} and {@link
 * dev.requorum.fabric8.backup.Fabric8BackupSource}.
 */
@NullMarked
package dev.requorum.fabric8.backup;

import org.jspecify.annotations.NullMarked;
