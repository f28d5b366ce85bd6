/** Decides who may use a cluster, and how its users and roles change. */
@NullMarked
package dev.requorum.core.access;

import org.jspecify.annotations.NullMarked;
