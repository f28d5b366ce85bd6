/** The data that a new cluster starts with. */
@NullMarked
package dev.requorum.ports.bootstrap;

import org.jspecify.annotations.NullMarked;
