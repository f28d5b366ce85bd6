/** An operator that lacks a safety {@code Rule}, because its ports give it false answers. */
package dev.requorum.e2e.safety;
