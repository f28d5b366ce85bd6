/** Whose data is on a volume. */
@NullMarked
package dev.requorum.core.volumes;

import org.jspecify.annotations.NullMarked;
