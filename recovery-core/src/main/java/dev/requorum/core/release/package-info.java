/** The releases of etcd, and which upgrades between them are safe. */
@NullMarked
package dev.requorum.core.release;

import org.jspecify.annotations.NullMarked;
