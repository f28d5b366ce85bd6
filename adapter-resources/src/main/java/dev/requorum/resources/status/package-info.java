/** What people read of a cluster: its status and Events. {@code StatusReport} is the door. */
package dev.requorum.resources.status;
