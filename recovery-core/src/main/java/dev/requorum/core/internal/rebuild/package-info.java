/** The steps of a rebuild. Start at {@code Rebuild}. */
package dev.requorum.core.internal.rebuild;
