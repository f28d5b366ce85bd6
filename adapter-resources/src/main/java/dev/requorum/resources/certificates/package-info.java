/**
 * Issues and renews the certificates of clusters, and replaces their CAs. The door is {@link
 * dev.requorum.resources.certificates.ClusterCertificates}.
 */
package dev.requorum.resources.certificates;
