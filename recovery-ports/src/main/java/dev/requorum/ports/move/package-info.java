/** The vocabulary and the ports for moving a running etcd, the source, into a cluster. */
@NullMarked
package dev.requorum.ports.move;

import org.jspecify.annotations.NullMarked;
