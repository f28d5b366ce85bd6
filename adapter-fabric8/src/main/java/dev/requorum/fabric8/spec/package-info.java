/**
 * Parts of a manifest that an operator can use in its own resource. These classes mirror JSON, so
 * their fields can be null.
 */
package dev.requorum.fabric8.spec;
