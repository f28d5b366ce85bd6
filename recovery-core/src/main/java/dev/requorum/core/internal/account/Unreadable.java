package dev.requorum.core.internal.account;

import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import java.util.Optional;
import java.util.stream.Stream;

/** Blocks a recovery because something that it must know could not be read. */
public final class Unreadable {
  private Unreadable() {}

  /** Names the cause of the first unknown fact; empty if all are known. */
  public static Optional<NextStep> block(String what, Fact<?>... facts) {
    return Stream.of(facts)
        .flatMap(fact -> fact.why().stream())
        .findFirst()
        .map(why -> NextStep.block(Reason.EVIDENCE_INCOMPLETE, Words.unreadable(what, why)));
  }
}
