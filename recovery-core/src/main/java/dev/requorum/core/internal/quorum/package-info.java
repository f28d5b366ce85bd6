/** Whether there is a quorum. Start at {@code QuorumAssessor}. */
package dev.requorum.core.internal.quorum;
