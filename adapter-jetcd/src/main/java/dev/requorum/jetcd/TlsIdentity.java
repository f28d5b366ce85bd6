package dev.requorum.jetcd;

/**
 * Who a client is, and whom it trusts. All of it is PEM.
 *
 * @param certificate the client's own; empty text if it has none
 * @param key of that certificate, as PKCS#8
 * @param trusted the certificates of the CAs that sign those of the members
 */
public record TlsIdentity(String certificate, String key, String trusted) {

  /** Without the key, so that no log has it. */
  @Override
  public String toString() {
    return "TlsIdentity";
  }
}
