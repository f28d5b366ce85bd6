package dev.requorum.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import java.util.regex.Pattern;

/** Compares what was decided with the columns of a {@link Table}. */
public final class Expected {

  private Expected() {}

  public static void assertStep(Decision decision, String act, Reason reason, String message) {
    assertStep(
        new NextStep(decision.action(), decision.reason(), decision.message(), decision.blocked()),
        act,
        reason,
        message);
  }

  /**
   * Asserts the act, the reason and the message.
   *
   * @param act {@code wait}, {@code block} if a human is needed, the kind of an action such as
   *     {@code Resize}, or its kind and its values such as {@code Resize [0, 3)}
   */
  public static void assertStep(NextStep step, String act, Reason reason, String message) {
    String waits = step.blocked() ? "block" : "wait";
    String kind = step.waits() ? waits : step.action().getClass().getSimpleName();

    assertSays(act.contains(" ") ? kind + " " + values(step.action()) : kind, act);
    assertThat(step.reason()).isEqualTo(reason);
    assertSays(step.message(), message);
  }

  /** Asserts the whole of a text. {@code ...} stands for any words, and null for any text. */
  public static void assertSays(String text, String expected) {
    assertThat(text)
        .matches(expected == null ? ".+" : Pattern.quote(expected).replace("...", "\\E.*\\Q"));
  }

  private static String values(Action action) {
    if (action instanceof Action.AddLearner add) {
      return add.peerUrl().getHost().split("\\.", 2)[0];
    } else if (action instanceof Action.Promote promote) {
      return promote.learner().toString();
    } else if (action instanceof Action.Remove remove) {
      return remove.member() + remove.lost().map(lost -> " and " + values(lost)).orElse("");
    } else if (action instanceof Action.Resize resize) {
      return resize.window().toString();
    } else if (action instanceof Action.UpdatePeerUrl update) {
      return update.member() + " " + update.peerUrl();
    } else if (action instanceof Action.MoveLeader move) {
      return move.leader().name() + " to " + move.successor();
    } else if (action instanceof Action.ClearAlarm clear) {
      return clear.alarm().toString();
    } else if (action instanceof Action.RestartPod restart) {
      return restart.pod();
    } else if (action instanceof Action.EvictPod evict) {
      return evict.pod();
    } else if (action instanceof Action.DiscardVolume discard) {
      return discard.member() + " " + discard.uid();
    } else if (action instanceof Action.ReplaceVolume replace) {
      return replace.member() + " " + replace.uid();
    } else if (action instanceof Action.SetAside aside) {
      return aside.seen().name() + " " + aside.uid();
    } else if (action instanceof Action.Restore restore) {
      return restore.order().directory();
    } else if (action instanceof Action.WriteInitialCluster write) {
      InitialCluster content = write.content();
      return (content.isSealed() ? "seal" : content.members().firstKey())
          + content.directory().map(" in "::concat).orElse("");
    }
    return action.toString();
  }
}
