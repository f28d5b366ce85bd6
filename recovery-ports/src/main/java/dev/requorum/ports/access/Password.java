package dev.requorum.ports.access;

/** The password of a user of etcd. */
public record Password(String text) {

  /** Without the text, so that no log has it. */
  @Override
  public String toString() {
    return "Password";
  }
}
