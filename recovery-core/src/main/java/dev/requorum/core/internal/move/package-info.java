/** Decides the plan of a move, and each of its steps. */
@NullMarked
package dev.requorum.core.internal.move;

import org.jspecify.annotations.NullMarked;
