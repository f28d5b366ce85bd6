/** The files of the continuous log, and their replay onto a snapshot. */
package dev.requorum.programs.log;
