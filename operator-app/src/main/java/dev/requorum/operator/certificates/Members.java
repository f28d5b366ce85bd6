package dev.requorum.operator.certificates;

import java.security.cert.X509Certificate;
import java.util.function.Predicate;

/** Tells what the members of one cluster do with their certificates. */
interface Members {

  /** Whether no member uses a certificate yet. */
  boolean servePlainText();

  /** Whether all members started with the CAs that have this {@link ClusterSecrets#trustId}. */
  boolean trust(String id);

  /** Whether all members present such a certificate, at both ports. */
  boolean present(Predicate<X509Certificate> wanted);
}
