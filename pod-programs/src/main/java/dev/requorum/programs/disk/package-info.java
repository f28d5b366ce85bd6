/** Reads the data directory of a member, and prepares a copy of it for draining. */
@NullMarked
package dev.requorum.programs.disk;

import org.jspecify.annotations.NullMarked;
