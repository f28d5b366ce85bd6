/** Restores that a human asks for, of a cluster that runs. */
@NullMarked
package dev.requorum.ports.restore;

import org.jspecify.annotations.NullMarked;
