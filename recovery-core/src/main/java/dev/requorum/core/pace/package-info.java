/**
 * How fast one operator starts many new clusters, and rebuilds many that have lost their quorum.
 */
@NullMarked
package dev.requorum.core.pace;

import org.jspecify.annotations.NullMarked;
