/**
 * When a backup is made, when it counts, and which ones are kept. {@link
 * dev.requorum.core.backup.Backups} decides, and {@link dev.requorum.core.backup.BackupEngine}
 * acts.
 */
@NullMarked
package dev.requorum.core.backup;

import org.jspecify.annotations.NullMarked;
