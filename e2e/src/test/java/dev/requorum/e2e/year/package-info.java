/** The changes that one cluster meets in a year, and what must hold after each of them. */
package dev.requorum.e2e.year;
