/** The phases of a recovery, and the grace period. Start at {@code Recovery}. */
package dev.requorum.core.internal.recovery;
