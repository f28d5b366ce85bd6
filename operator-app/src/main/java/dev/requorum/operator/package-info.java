/** Starts and stops the process. {@code OperatorMain} is the door; {@code round} does the work. */
package dev.requorum.operator;
