/**
 * Issues and renews the certificates of clusters, and replaces their CAs. The door is {@link
 * dev.requorum.operator.certificates.ClusterCertificates}.
 */
package dev.requorum.operator.certificates;
