/** The command that finds, downloads and checks a backup, or a snapshot of another tool. */
package dev.requorum.programs.fetch;
