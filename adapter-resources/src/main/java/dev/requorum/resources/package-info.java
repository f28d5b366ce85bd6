/**
 * The adapter for the custom resources. It turns manifests into goals for the core and into
 * objects, and results into the status. Each package knows only those above it in this list:
 *
 * <ul>
 *   <li>{@code api}: the classes of the resources;
 *   <li>{@code validation}: reads and checks a manifest;
 *   <li>{@code status}: conditions, Events and the explanation;
 *   <li>{@code objects}: the StatefulSet, Services, claims and other objects of a cluster;
 *   <li>{@code certificates}, {@code database}, {@code volumes}, {@code backup}, {@code users} and
 *       {@code move}: one subject each.
 * </ul>
 */
package dev.requorum.resources;
