/**
 * The commands that make, fetch and list backups. They run in pods. The door is {@link
 * dev.requorum.backup.BackupCommands}.
 */
package dev.requorum.backup;
