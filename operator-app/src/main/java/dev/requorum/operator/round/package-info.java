/**
 * When a cluster is looked at, and the order in which {@code ClusterRound} calls the subjects.
 * {@code EtcdClusterReconciler} is the door.
 */
package dev.requorum.operator.round;
