/** What is known of the members by their disks, and which disks are read. */
@NullMarked
package dev.requorum.core.disk;

import org.jspecify.annotations.NullMarked;
