/** Nodes that die, fall silent, boot, join or are drained. These scenarios run alone. */
package dev.requorum.e2e.scenario.nodes;
