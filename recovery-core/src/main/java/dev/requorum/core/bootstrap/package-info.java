/** What a new cluster starts with. Start at {@link dev.requorum.core.bootstrap.Bootstrap}. */
@NullMarked
package dev.requorum.core.bootstrap;

import org.jspecify.annotations.NullMarked;
