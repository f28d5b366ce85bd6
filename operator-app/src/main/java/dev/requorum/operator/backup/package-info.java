/**
 * When backups are made, and the pods that make, fetch and list them. The door is {@link
 * dev.requorum.operator.backup.ClusterBackups}.
 */
package dev.requorum.operator.backup;
