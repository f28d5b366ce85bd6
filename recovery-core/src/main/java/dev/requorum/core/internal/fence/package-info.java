/**
 * Says whether an etcd process may still run, and which ones must have ended before which act.
 * docs/safety.md, "Fence first", has the argument. Read in this order:
 *
 * <ol>
 *   <li>{@code FenceRule} is the table of who must have ended before what.
 *   <li>{@code Processes} lists each {@code EtcdProcess} that may run.
 *   <li>{@code ProcessState} says whether one has ended, and by which {@code Proof}.
 *   <li>{@code LastCheck} holds each decision against the table.
 * </ol>
 *
 * <p>The other classes keep what these need in the record. A <i>look</i> is one {@code
 * Observation}, and the <i>record</i> is what the operator has stored. A {@code Recipient} is the
 * survivor, also if it gets a backup. {@code Action.Arm} starts it with {@code
 * --force-new-cluster}. A pod has a <i>ticket</i> while it may join with an empty disk.
 */
@NullMarked
package dev.requorum.core.internal.fence;

import org.jspecify.annotations.NullMarked;
