package dev.requorum.core.sim;

import java.util.Optional;

/** Where an operator runs: it sees the network from that machine, and dies with it. */
final class Seat {

  final String name;
  int place;
  long clockAheadSeconds;

  /** So many of its next looks at Kubernetes are {@link #staleSeconds} old. */
  int staleLooks;

  int staleSeconds;
  Optional<Interruption> interruption = Optional.empty();

  Seat(String name, int place) {
    this.name = name;
    this.place = place;
  }
}
