/**
 * The local world: a real Kubernetes control plane, with simulated nodes whose pods are real
 * processes. {@link World} is the door, and {@code e2e/world/README.md} says what is missing.
 */
package dev.requorum.e2e.world;
