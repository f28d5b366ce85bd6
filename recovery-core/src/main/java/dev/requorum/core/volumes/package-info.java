/** Whose data is on a volume, and when former data may be removed. */
@NullMarked
package dev.requorum.core.volumes;

import org.jspecify.annotations.NullMarked;
