/** Reads and checks manifests. The door is {@code SpecReader}. */
package dev.requorum.resources.validation;
