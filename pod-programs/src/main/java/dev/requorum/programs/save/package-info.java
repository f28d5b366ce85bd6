/**
 * The commands of a backup's pod. They save a snapshot, store it once it is proven, and prove the
 * log.
 */
package dev.requorum.programs.save;
