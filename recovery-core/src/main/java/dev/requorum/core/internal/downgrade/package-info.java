/** The decisions of a downgrade. */
@NullMarked
package dev.requorum.core.internal.downgrade;

import org.jspecify.annotations.NullMarked;
