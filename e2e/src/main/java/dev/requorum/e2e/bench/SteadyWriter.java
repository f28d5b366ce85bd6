package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Writes small values and times each, with one client for each member. A client goes on to the next
 * members if its own does not accept a write within a second.
 */
final class SteadyWriter implements AutoCloseable {
  private final List<Repeater> clients = new ArrayList<>();
  private Figure millis = new Figure("ms");
  private int refused;

  record Writes(Figure millis, int refused) {}

  SteadyWriter(List<TestMember> members) {
    for (int first = 0; first < members.size(); first++) {
      List<TestMember> inOrder = new ArrayList<>(members);
      Collections.rotate(inOrder, -first);
      clients.add(new Repeater(Duration.ofMillis(5), () -> write(inOrder)));
    }
  }

  private void write(List<TestMember> members) {
    long start = System.nanoTime();
    boolean accepted = members.stream().anyMatch(m -> new Member(m).put("steady", "x".repeat(200)));
    synchronized (this) {
      millis.add((System.nanoTime() - start) / 1e6);
      refused += accepted ? 0 : 1;
    }
  }

  /** Returns the writes since the last call. */
  synchronized Writes take() {
    Writes writes = new Writes(millis, refused);
    millis = new Figure("ms");
    refused = 0;
    return writes;
  }

  @Override
  public void close() {
    clients.forEach(Repeater::close);
  }
}
