/** Who joins, leaves and restarts. Start at {@code Growth} and {@code Rollout}. */
package dev.requorum.core.internal.growth;
