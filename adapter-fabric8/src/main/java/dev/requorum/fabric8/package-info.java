/** The ports to Kubernetes, with the fabric8 client. Each {@code Fabric8*} class implements one. */
@NullMarked
package dev.requorum.fabric8;

import org.jspecify.annotations.NullMarked;
