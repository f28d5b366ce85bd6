/** The steps of the ports {@code Workload} and {@code Restoration}. */
package dev.requorum.fabric8.internal;
