/** Backups: what is remembered of them, and the pods that make them. */
@NullMarked
package dev.requorum.ports.backup;

import org.jspecify.annotations.NullMarked;
