/** The commands that copy, check and remove the data directories on a volume. */
package dev.requorum.programs.volumes;
