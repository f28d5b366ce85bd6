/**
 * Opens a destination with the right identity, reads and writes its files, and lists its backups.
 */
package dev.requorum.programs.bucket;
