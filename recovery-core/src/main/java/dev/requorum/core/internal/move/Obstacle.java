package dev.requorum.core.internal.move;

import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.move.SourceObjects;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What would go wrong in a move and what to do about it, with the commands if they are known. */
record Obstacle(String message, List<String> commands) {
  static Obstacle of(String message, String... commands) {
    return new Obstacle(message, List.of(commands));
  }

  static Stream<Obstacle> when(boolean so, String message, String... commands) {
    return so ? Stream.of(of(message, commands)) : Stream.empty();
  }

  static Stream<Obstacle> unread(String what, Fact<?> fact) {
    return fact.why().stream().map(why -> of(Words.around(what + " cannot be read: ", why, "")));
  }

  /** What can also arise after the approval. */
  static Stream<Obstacle> inSource(Fact<Optional<SourceObjects.OldSet>> set, EtcdView etcd) {
    Stream<Obstacle> alarms =
        etcd.answers().values().stream()
            .flatMap(answer -> answer.status().value().stream())
            .flatMap(status -> status.alarms().stream())
            .map(Alarm::kind)
            .distinct()
            .map(
                kind ->
                    of(
                        "etcd has raised the alarm %s. Correct its cause, and end it"
                            .formatted(kind)));
    return Stream.of(
            unread("The old StatefulSet", set),
            set.value().flatMap(found -> found).stream().flatMap(Obstacle::inSet),
            alarms)
        .flatMap(some -> some);
  }

  private static Stream<Obstacle> inSet(SourceObjects.OldSet set) {
    return set.traits().stream()
        .sorted()
        .flatMap(
            trait ->
                switch (trait) {
                  case DISASTER_RECOVERY ->
                      Stream.of(
                          of(
                              "An old pod that starts would restore a snapshot, and make a second cluster. Set disasterRecovery.enabled to false in the chart"));
                  case DELETES_CLAIMS ->
                      Stream.of(
                          of(
                              "Scaling StatefulSet %s down would delete its claims. Let it retain them"
                                  .formatted(set.ref()),
                              Commands.retainClaims(set.ref())));
                  case OPERATED ->
                      Stream.of(
                          of(
                              "EtcdCluster %s would start its members again. Pause it"
                                  .formatted(set.ref()),
                              Commands.pause(set.ref())));
                  case HELM, BITNAMI, STOP_HOOK, ETCD_CLUSTER -> Stream.empty();
                });
  }
}
