package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.engine.MoveTurn;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A person who types the commands of a move, and confirms only what is true. */
final class MoveOwner {
  private static final Pattern OLD = Pattern.compile("old-(\\d)");

  /** For how many turns they wait for a quorum, before they give the old members up. */
  private static final int PATIENCE = 45;

  Optional<String> approved = Optional.empty();
  boolean approvedRebuild;

  private final MoveStory story;
  private int withoutQuorum;
  private int undetermined;

  MoveOwner(MoveStory story) {
    this.story = story;
  }

  void follow(MoveTurn said) {
    OldCluster old = story.old;
    withoutQuorum = said.reason() == Reason.MOVE_WITHOUT_QUORUM ? withoutQuorum + 1 : 0;
    undetermined = said.reason() == Reason.QUORUM_UNDETERMINED ? undetermined + 1 : 0;
    List<Pod> strangers =
        old.running().filter(one -> one.data.foreign).map(one -> one.pod).toList();
    if (!strangers.isEmpty()
        && (said.reason() == Reason.SOURCE_DIVERGED
            || said.reason() == Reason.MEMBERS_REMOVED
            || said.message()
                .matches("The old member .* does not answer.*|No old member answers.*"))) {
      old.offForGood.addAll(strangers);
    } else if (said.reason() == Reason.MOVE_WITHOUT_QUORUM) {
      if (withoutQuorum > PATIENCE) {
        old.offForGood.addAll(old.pods);
        approvedRebuild |= !said.commands().isEmpty();
        said.commands().forEach(this::type);
      }
    } else if (undetermined > PATIENCE) {
      investigate(said.members().orElseThrow().decision());
    } else if (said.reason() == Reason.AWAITING_APPROVAL) {
      // The survivor has not heard that an old member was removed.
      story.world.approvePlan();
      story.cluster = story.world.goal();
    } else if (said.reason() == Reason.NO_SURVIVOR && said.message().startsWith("demo-")) {
      story.world.chosen = Optional.of(World.ordinal(said.message().split("[ ,]", 2)[0]));
      story.cluster = story.world.goal();
    } else if (said.message().startsWith("No old member answers")) {
      old.replicas = Math.max(1, old.replicas);
      story.goesBack =
          !old.offForGood.contains(old.pods.get(0))
              && !story.world.removedMembers().contains(new MemberId(1));
    } else if (!said.message().contains("has stopped for good")
        || old.offForGood.contains(named(said))) {
      if (said.message().matches("Stop .* for good.*")) {
        old.offForGood.add(named(said));
        old.supervise();
      }
      said.commands().forEach(this::type);
    }
  }

  /** As after any other loss, but only if the operator really cannot know more. */
  private void investigate(Decision held) {
    undetermined = 0;
    if (new HoldChecks(story.world).isRightlyHeld(held)) {
      story.world.operator(0).last = held;
      new Owner(story.world).investigate(held.reason(), List.of());
    }
  }

  private Pod named(MoveTurn said) {
    return story.old.pods.get(
        Integer.parseInt(OLD.matcher(said.message()).results().findFirst().orElseThrow().group(1)));
  }

  void type(String command) {
    String value = command.replaceFirst(".*=(\\w+).*", "$1");
    if (command.contains(MoveGoal.APPROVED_BY)) {
      approved = Optional.of(value);
    } else if (command.contains("scale statefulset old ")) {
      story.old.replicas = Integer.parseInt(value);
    } else if (command.contains("set selector service old ")) {
      story.old.selector = Map.of("app", value);
    } else if (command.startsWith("etcdctl put ")) {
      story.answers.keys.add(command.split(" ", -1)[2]);
    } else {
      throw new AssertionError("cannot type " + command);
    }
  }
}
