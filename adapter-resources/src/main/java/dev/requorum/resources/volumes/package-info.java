/** Marks the members' claims, and removes former data. The door is {@code VolumeUpkeep}. */
package dev.requorum.resources.volumes;
