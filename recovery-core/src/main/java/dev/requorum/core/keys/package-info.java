/** Decides which keys of a prefix come back, and sums up their history. Pods ask it. */
@NullMarked
package dev.requorum.core.keys;

import org.jspecify.annotations.NullMarked;
