/** The command that follows a cluster, and stores its revisions in the continuous log. */
package dev.requorum.programs.ship;
