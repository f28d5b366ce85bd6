/** Reads the revisions and hashes of a database, and compares them with those of the voters. */
package dev.requorum.programs.compare;
