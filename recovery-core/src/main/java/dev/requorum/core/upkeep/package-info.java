/** Which former data on the volumes of a calm cluster may be removed. */
@NullMarked
package dev.requorum.core.upkeep;

import org.jspecify.annotations.NullMarked;
