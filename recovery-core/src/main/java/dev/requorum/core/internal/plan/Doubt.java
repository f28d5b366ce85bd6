package dev.requorum.core.internal.plan;

import dev.requorum.ports.Reason;

/**
 * A risk of a plan that only a human may accept.
 *
 * @param facts what the approval is for. Time and wording must not change them
 * @param words a message, up to the words that say how to approve
 */
public record Doubt(Reason reason, String facts, String words) {

  public static Doubt of(String facts, String words) {
    return new Doubt(Reason.AWAITING_APPROVAL, facts, words);
  }
}
