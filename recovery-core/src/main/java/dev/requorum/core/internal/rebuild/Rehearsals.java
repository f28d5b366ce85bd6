package dev.requorum.core.internal.rebuild;

import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.RestoreOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The orders that this turn has rehearsed, each with why Kubernetes refuses it. */
public record Rehearsals(Map<RestoreOrder, Fact<Optional<String>>> answers) {

  public Rehearsals {
    answers = Map.copyOf(answers);
  }

  public static Rehearsals none() {
    return new Rehearsals(Map.of());
  }

  public Rehearsals with(RestoreOrder order, Fact<Optional<String>> answer) {
    Map<RestoreOrder, Fact<Optional<String>>> more = new HashMap<>(answers);
    more.put(order, answer);
    return new Rehearsals(more);
  }

  public boolean has(RestoreOrder order) {
    return answers.containsKey(order);
  }

  /** An order that was not rehearsed counts as accepted, so that the engine rehearses it next. */
  Fact<Optional<String>> refusal(RestoreOrder order) {
    return answers.getOrDefault(order, Fact.known(Optional.empty()));
  }
}
