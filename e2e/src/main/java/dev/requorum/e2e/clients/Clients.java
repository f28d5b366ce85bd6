package dev.requorum.e2e.clients;

import com.google.common.collect.Iterables;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * Five clients of a cluster in the local world, at work until they are closed. They write and read
 * a few shared keys, and write each key of their own once. A client mostly stays with a member that
 * answers.
 */
public final class Clients implements AutoCloseable {
  private final TestCluster cluster;
  private final List<TestMember> members;
  private final ConcurrentLinkedQueue<Operation> operations = new ConcurrentLinkedQueue<>();
  private final List<Repeater> clients = new ArrayList<>();

  public Clients(TestCluster cluster) {
    this.cluster = cluster;
    members = cluster.members();
    for (int number = 0; number < 5; number++) {
      clients.add(new Repeater(Duration.ofMillis(40), new Client(number)));
    }
  }

  private final class Client implements Runnable {
    private final int number;
    private final Random random = new Random();
    private final Map<String, Long> lastSeen = new HashMap<>();
    private int moves;
    private int writes;

    private Client(int number) {
      this.number = number;
    }

    @Override
    public void run() {
      Request request = next();
      int ordinal = (number + moves) % members.size();
      long called = System.nanoTime();
      Optional<Answer> answer = Optional.empty();
      boolean reached = true;
      try {
        answer = new Member(members.get(ordinal)).ask(request);
      } catch (ConnectException neverSent) {
        reached = false;
      }
      operations.add(
          new Operation(number, ordinal, request, called, System.nanoTime(), answer, reached));
      answer.ifPresent(given -> lastSeen.put(request.key(), given.revisionOfKey()));
      if (answer.isEmpty() || random.nextInt(10) == 0) {
        moves++;
      }
    }

    private Request next() {
      String key = "shared/" + random.nextInt(3);
      int choice = random.nextInt(100);
      if (choice < 35) {
        return Request.get(key);
      }
      String value = number + "-" + ++writes;
      return choice < 55
          ? Request.swap(key, lastSeen.getOrDefault(key, 0L), value)
          : Request.put(choice < 80 ? key : "own/" + value, value);
    }
  }

  /** All up to now, in the order in which they returned. */
  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** The last write that was acknowledged: there was a quorum then. */
  public Operation lastAcknowledged() {
    return Iterables.getLast(Iterables.filter(operations, Operation::isAcknowledged));
  }

  /** Waits until these members have acknowledged so many more writes. */
  public void awaitWrites(int more, List<TestMember> by) {
    await(
        more,
        "writes through " + by,
        o -> o.isAcknowledged() && by.contains(members.get(o.member())));
  }

  /** Waits until so many more requests have ended, with or without an answer. */
  public void awaitRequests(int more) {
    await(more, "requests", any -> true);
  }

  private void await(int more, String what, Predicate<Operation> which) {
    long wanted = operations.stream().filter(which).count() + more;
    cluster.await(
        more + " more " + what, () -> operations.stream().filter(which).count() >= wanted);
  }

  public boolean areAtWork() {
    return !clients.isEmpty();
  }

  /** Returns when each client has ended its request. */
  @Override
  public void close() {
    clients.forEach(Repeater::close);
    clients.clear();
  }
}
