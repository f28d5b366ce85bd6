/** Lets only one operator work at a time. {@code LeaderElection} is the door. */
package dev.requorum.operator.lease;
