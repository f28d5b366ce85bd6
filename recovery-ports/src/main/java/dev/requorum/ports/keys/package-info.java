/** What the operator and its pods tell each other to get the keys of one prefix back. */
@NullMarked
package dev.requorum.ports.keys;

import org.jspecify.annotations.NullMarked;
