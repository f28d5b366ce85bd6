/**
 * Backups, the continuous log, and restores. The doors are {@code ClusterBackups}, {@code
 * ClusterRestores} and {@code ClusterKeyRestores}.
 */
package dev.requorum.resources.backup;
