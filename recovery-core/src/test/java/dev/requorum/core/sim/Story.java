package dev.requorum.core.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** What happens, from a healthy cluster on. The seed decides all that is left to chance. */
record Story(long seed, Setup setup, List<Event> events) {

  private static final int PLAYED_AT_MOST = 4000;

  /**
   * Leaves out all events without which the story fails in the same way.
   *
   * @param player says what goes wrong first in a story
   */
  Story shortened(Function<Story, String> player) {
    Function<Story, String> withoutFigures =
        player.andThen(what -> what.replaceAll("[0-9a-f]*[0-9][0-9a-f]*", "#").split(":")[0]);
    String failure = withoutFigures.apply(this);
    Story shortest = this;
    int played = 0;
    int before;
    do {
      before = shortest.events.size();
      for (int chunk = Math.max(1, before / 2); chunk >= 1; chunk /= 2) {
        for (int at = 0; at < shortest.events.size() && played < PLAYED_AT_MOST; played++) {
          Story shorter = shortest.without(at, chunk);
          if (withoutFigures.apply(shorter).equals(failure)) {
            shortest = shorter;
          } else {
            at += chunk;
          }
        }
      }
    } while (shortest.events.size() < before);
    return shortest;
  }

  private Story without(int from, int count) {
    List<Event> fewer = new ArrayList<>(events);
    fewer.subList(from, Math.min(fewer.size(), from + count)).clear();
    return new Story(seed, setup, fewer);
  }
}
