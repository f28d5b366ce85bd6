/** Takes the members back by one minor version of etcd. */
@NullMarked
package dev.requorum.core.downgrade;

import org.jspecify.annotations.NullMarked;
