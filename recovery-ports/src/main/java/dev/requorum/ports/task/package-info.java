/**
 * What the operator and the programs in its pods say to each other: commands, orders, results and
 * exit codes. Orders and results travel as JSON, with the names of these records' components.
 */
@NullMarked
package dev.requorum.ports.task;

import org.jspecify.annotations.NullMarked;
