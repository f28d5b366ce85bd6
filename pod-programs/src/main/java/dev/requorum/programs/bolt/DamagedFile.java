package dev.requorum.programs.bolt;

import java.io.IOException;

/** A file of etcd was read, and its content is wrong. */
public final class DamagedFile extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedFile(String how) {
    super(how);
  }
}
