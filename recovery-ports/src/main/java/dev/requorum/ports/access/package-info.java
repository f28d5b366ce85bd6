/** etcd's users and roles. */
@NullMarked
package dev.requorum.ports.access;

import org.jspecify.annotations.NullMarked;
