/**
 * Reads and writes the Kubernetes objects of a cluster. Every request goes through {@link
 * dev.requorum.fabric8.internal.ApiServer}, and {@code ClusterReader} finds the objects.
 */
package dev.requorum.fabric8.internal;
