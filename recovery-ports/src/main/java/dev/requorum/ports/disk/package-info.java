/** What is on the volume of a member, and how fast that volume is. */
@NullMarked
package dev.requorum.ports.disk;

import org.jspecify.annotations.NullMarked;
