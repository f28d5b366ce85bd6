/**
 * How much room the databases have, and which member is defragmented. {@link
 * dev.requorum.core.database.Defragmentation} decides, and {@link
 * dev.requorum.core.database.DatabaseUpkeep} acts.
 */
@NullMarked
package dev.requorum.core.database;

import org.jspecify.annotations.NullMarked;
