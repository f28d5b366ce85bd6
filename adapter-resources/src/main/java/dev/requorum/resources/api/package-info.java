/**
 * The custom resources, such as {@code EtcdCluster}, as they are in JSON: a field that is not given
 * is null. The build generates their definitions from these classes.
 */
package dev.requorum.resources.api;
