/** The commands that make, fetch and list backups. */
package dev.requorum.programs.backup;
