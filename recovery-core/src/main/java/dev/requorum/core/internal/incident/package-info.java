/** How incidents open and close, and what was last known of the members. */
package dev.requorum.core.internal.incident;
