/**
 * Moves a running etcd into a cluster. {@link dev.requorum.operator.move.ClusterMoves} is the door.
 */
@NullMarked
package dev.requorum.operator.move;

import org.jspecify.annotations.NullMarked;
