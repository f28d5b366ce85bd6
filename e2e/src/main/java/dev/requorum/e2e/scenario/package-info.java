/**
 * What scenarios, hunts, the demo and the benchmarks share: a {@code Site} with an operator, a
 * {@code TestCluster} on it, and the {@code Baseline} that a recovery is compared with.
 */
package dev.requorum.e2e.scenario;
