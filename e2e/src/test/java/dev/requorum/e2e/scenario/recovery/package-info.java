/** Losses of members, the rebuilds that follow, and what gets in their way. */
package dev.requorum.e2e.scenario.recovery;
