package dev.requorum.ports.task;

import java.util.List;
import java.util.Objects;

/**
 * What the operator tells a pod of the cluster's rebuilds, beside the fields of its {@link
 * FetchOrder} or {@link ShipOrder}.
 *
 * @param starts the bucket may lack them
 * @param logged whether the cluster has a log, so that the pod may read its directory
 */
public record KnownStarts(List<TimelineStart> starts, boolean logged) {
  public static final KnownStarts NONE = new KnownStarts(List.of(), false);

  public KnownStarts {
    // An earlier release names none.
    starts = List.copyOf(Objects.requireNonNullElse(starts, List.of()));
  }
}
