/** {@code make demo}, which starts at {@link Demo}. */
package dev.requorum.e2e.demo;
