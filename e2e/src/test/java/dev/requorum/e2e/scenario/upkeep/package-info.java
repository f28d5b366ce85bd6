/**
 * What happens to a cluster on ordinary days: it is changed, upgraded, taken over, or gets full.
 */
package dev.requorum.e2e.scenario.upkeep;
