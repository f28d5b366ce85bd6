package dev.requorum.core.sim;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Who reaches whom, one direction at a time: the machines and the API server. A machine that does
 * not reach the API server is a silent node.
 */
final class Network {

  static final int MACHINES = 11;
  static final int API = 11;
  static final int PLACES = 12;

  private boolean[][] cut = new boolean[PLACES][PLACES];

  static String name(int place) {
    return place == API ? "the API server" : "machine " + place;
  }

  boolean passes(int from, int to) {
    return !cut[from][to];
  }

  boolean talk(int one, int other) {
    return !cut[one][other] && !cut[other][one];
  }

  void cutOneWay(int from, int to) {
    cut[from][to] = from != to;
  }

  void cut(int one, int other) {
    cutOneWay(one, other);
    cutOneWay(other, one);
  }

  void heal(int one, int other) {
    cut[one][other] = false;
    cut[other][one] = false;
  }

  /** Cuts the set off from the rest of the first so many places: all, or only the machines. */
  void partition(int set, int places) {
    for (int one = 0; one < places; one++) {
      for (int other = 0; other < places; other++) {
        cut[one][other] |= (set >> one & 1) != (set >> other & 1);
      }
    }
  }

  /** A set has one bit for each number. */
  static int set(List<Integer> numbers) {
    return numbers.stream().mapToInt(one -> 1 << one).sum();
  }

  static String names(int set) {
    return numbers(set).stream().map(Network::name).collect(Collectors.joining(", "));
  }

  static List<Integer> numbers(int set) {
    return IntStream.range(0, PLACES).filter(one -> (set >> one & 1) == 1).boxed().toList();
  }

  void healAll() {
    cut = new boolean[PLACES][PLACES];
  }
}
