/** Connects etcd's authentication and users with the manifests and their Secrets. */
@NullMarked
package dev.requorum.resources.users;

import org.jspecify.annotations.NullMarked;
