package dev.requorum.e2e.clients;

import java.util.Optional;

/**
 * A request and how it ended for the client. Times are of {@link System#nanoTime}.
 *
 * @param member the ordinal of the member that was asked
 * @param answer empty if there was none in time
 * @param reached whether the request may have reached a member: without an answer it may have had
 *     its effect then, or have it later
 */
public record Operation(
    int client,
    int member,
    Request request,
    long called,
    long returned,
    Optional<Answer> answer,
    boolean reached) {

  /** Whether the client was told that it wrote. */
  boolean isAcknowledged() {
    return answer.filter(Answer::written).isPresent();
  }

  /** Whether its value may be there. */
  boolean mayHaveWritten() {
    return request.value().isPresent() && answer.map(Answer::written).orElse(reached);
  }

  @Override
  public String toString() {
    String end = answer.map(Answer::toString).orElse(reached ? "no answer" : "never sent");
    return "client %d: %s, asked of member %d: %s".formatted(client, request, member, end);
  }
}
