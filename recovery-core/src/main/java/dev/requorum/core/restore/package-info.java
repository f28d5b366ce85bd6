/**
 * Decides what becomes of a request to take a running cluster, or some of its keys, back to an
 * earlier moment.
 */
@NullMarked
package dev.requorum.core.restore;

import org.jspecify.annotations.NullMarked;
