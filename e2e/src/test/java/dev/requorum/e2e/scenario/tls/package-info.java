/** Certificates that are issued, replaced or expire, the move to TLS, and users of etcd. */
package dev.requorum.e2e.scenario.tls;
