/**
 * Reads and writes the Kubernetes objects of a cluster, for the ports and for the operator that
 * creates these objects. Every request goes through {@link dev.requorum.fabric8.objects.ApiServer},
 * and {@link dev.requorum.fabric8.objects.ClusterReader} finds the objects.
 */
@NullMarked
package dev.requorum.fabric8.objects;

import org.jspecify.annotations.NullMarked;
