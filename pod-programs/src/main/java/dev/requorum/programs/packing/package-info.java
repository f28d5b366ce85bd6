/** Compresses and encrypts files, and opens them again. */
package dev.requorum.programs.packing;
