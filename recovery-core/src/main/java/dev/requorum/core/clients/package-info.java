/** Decides to which members the address for clients leads. */
@NullMarked
package dev.requorum.core.clients;

import org.jspecify.annotations.NullMarked;
