/** The command that adds later revisions from the continuous log to a survivor's database. */
package dev.requorum.programs.topup;
