package dev.requorum.e2e.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.clients.Member;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Writes small values and times each, with one client for each member. A client goes on to the next
 * members if its own does not accept a write within a second.
 */
final class SteadyWriter implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final byte[] VALUE = "x".repeat(200).getBytes(StandardCharsets.US_ASCII);

  private List<Double> millis = new ArrayList<>();
  private int refused;
  private volatile boolean closed;

  record Writes(List<Double> millis, int refused) {
    double percentile99() {
      return millis.stream().sorted().toList().get(millis.size() * 99 / 100);
    }
  }

  SteadyWriter(List<Member> members) {
    for (int first = 0; first < members.size(); first++) {
      List<Member> inOrder = new ArrayList<>(members);
      Collections.rotate(inOrder, -first);
      new Thread(() -> write(inOrder)).start();
    }
  }

  private void write(List<Member> members) {
    while (!closed) {
      long start = System.nanoTime();
      boolean accepted = members.stream().anyMatch(member -> member.put("steady", VALUE));
      synchronized (this) {
        millis.add((System.nanoTime() - start) / 1e6);
        refused += accepted ? 0 : 1;
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /** Returns the writes since the last call. */
  synchronized Writes take() {
    Writes writes = new Writes(millis, refused);
    millis = new ArrayList<>();
    refused = 0;
    return writes;
  }

  @Override
  public void close() {
    closed = true;
  }
}
