package dev.requorum.programs.disk;

import java.io.IOException;

/** The files may be whole, but are in a format that this release does not know. */
final class NotUnderstood extends IOException {
  private static final long serialVersionUID = 1L;

  NotUnderstood(String what) {
    super(what);
  }
}
