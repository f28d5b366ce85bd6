/**
 * When a CA is replaced, and when that takes its next step. Start at {@link
 * dev.requorum.core.trust.CaReplacement}.
 */
@NullMarked
package dev.requorum.core.trust;

import org.jspecify.annotations.NullMarked;
