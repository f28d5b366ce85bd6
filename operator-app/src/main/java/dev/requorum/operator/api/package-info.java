/**
 * The custom resources {@code EtcdCluster} and {@code EtcdBackup} as they are in JSON: a field that
 * is not given is null. The build generates their definitions from these classes.
 */
package dev.requorum.operator.api;
