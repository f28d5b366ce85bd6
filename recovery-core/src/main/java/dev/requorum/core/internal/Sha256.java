package dev.requorum.core.internal;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digest that identifies plans and readings, and spreads schedules. */
public final class Sha256 {

  private static final int APPROVAL_DIGITS = 16;

  private Sha256() {}

  public static byte[] of(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** The hash by which a human approves what this text describes. */
  public static String toApprove(String text) {
    return shortened(text, APPROVAL_DIGITS);
  }

  /** The first digits of the digest, in lower-case hexadecimal. */
  public static String shortened(String text, int digits) {
    return HexFormat.of().formatHex(of(text)).substring(0, digits);
  }
}
