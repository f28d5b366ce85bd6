/**
 * Moves a running etcd into a cluster. {@link dev.requorum.resources.move.ClusterMoves} is the
 * door.
 */
@NullMarked
package dev.requorum.resources.move;

import org.jspecify.annotations.NullMarked;
