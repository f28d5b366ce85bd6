/** Tells when the keys of a prefix changed, and writes them back into a running cluster. */
@NullMarked
package dev.requorum.programs.keys;

import org.jspecify.annotations.NullMarked;
