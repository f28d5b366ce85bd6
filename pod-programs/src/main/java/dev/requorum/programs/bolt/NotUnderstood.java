package dev.requorum.programs.bolt;

import java.io.IOException;

/** The files may be whole, but are in a format that this release does not know. */
public final class NotUnderstood extends IOException {
  private static final long serialVersionUID = 1L;

  public NotUnderstood(String what) {
    super(what);
  }
}
