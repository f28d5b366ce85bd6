package dev.requorum.core.internal.move;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.model.Look;
import dev.requorum.core.move.AllowedHosts;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.ClusterGoal;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The phrases of a {@link Scene} that change what the owner asks for. */
final class SceneGoal {
  static final MoveGoal PLAIN =
      new MoveGoal(
          new ClusterGoal(Look.CLUSTER, 3, ClusterGoal.Scheme.HTTP, Optional.empty()),
          new MoveGoal.NewMembers(
              new EtcdRelease(3, 6, 16, ""),
              Scene.QUOTA,
              1 << 30,
              false,
              Optional.empty(),
              false,
              Map.of("app", "demo", "tier", "db")),
          List.of(URI.create("http://old.etcd.svc:2379")),
          AllowedHosts.all(),
          Optional.empty(),
          false,
          false);

  private SceneGoal() {}

  /** Empty if the phrase is about something else. */
  static Optional<MoveGoal> changed(MoveGoal goal, String phrase, String text) {
    return Optional.ofNullable(
        switch (phrase) {
          case "goes back" -> with(goal, "goesBack", true);
          case "awaits backup" -> with(goal, "awaitsBackup", true);
          case "allowed" -> with(goal, "hosts", new AllowedHosts(Set.of(text.split(" ", -1))));
          case "endpoints" ->
              with(goal, "endpoints", Stream.of(text.split(" ", -1)).map(URI::create).toList());
          case "size" -> with(goal, "cluster", with(goal.cluster(), "size", Integer.valueOf(text)));
          case "spec.tls" -> with(goal, "cluster", goal.cluster().with(ClusterGoal.Scheme.HTTPS));
          case "spec.auth" -> members(goal, "authentication", true);
          case "spec.networkPolicy" -> members(goal, "isolated", true);
          case "version" -> members(goal, "version", EtcdRelease.parse(text).orElseThrow());
          case "certificate of" -> members(goal, "certificateUser", Optional.of(text));
          default -> null;
        });
  }

  private static MoveGoal members(MoveGoal goal, String component, Object value) {
    return with(goal, "members", with(goal.members(), component, value));
  }
}
