/**
 * What a {@code Scenario} stands on: its namespace and operator, and faults of nodes and network.
 */
package dev.requorum.e2e.stage;
