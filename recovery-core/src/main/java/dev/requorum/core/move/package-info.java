/** What is asked of the move of a running etcd, and how far it is. */
@NullMarked
package dev.requorum.core.move;

import org.jspecify.annotations.NullMarked;
