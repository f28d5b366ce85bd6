/**
 * Describes and writes the Kubernetes objects that run the members. The door is {@code
 * ClusterObjects}.
 */
package dev.requorum.resources.objects;
