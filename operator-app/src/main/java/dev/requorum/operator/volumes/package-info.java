/**
 * The data on the members' claims. {@code VolumeUpkeep} is the door for the operator, and {@code
 * VolumeCommands} the one for pods.
 */
package dev.requorum.operator.volumes;
