package dev.requorum.resources.status;

import com.google.common.base.Strings;
import dev.requorum.fabric8.status.IncidentStatus;
import dev.requorum.fabric8.status.RecoveryStatus;
import dev.requorum.resources.api.EtcdClusterStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the state that an explanation was written for. The record is written apart from the
 * explanation, and an earlier release writes conditions but no explanation.
 *
 * <p>A template in {@code deploy/kubectl-requorum} finds the same words in the stored status. If
 * they differ, it does not print the explanation. Released plugins rely on these words.
 */
final class ExplanationBasis {

  private ExplanationBasis() {}

  static String of(EtcdClusterStatus status) {
    return Stream.concat(
            Stream.ofNullable(status.recovery).flatMap(ExplanationBasis::words),
            all(status.conditions).flatMap(ExplanationBasis::words))
        .filter(word -> !Strings.isNullOrEmpty(word))
        .map(word -> word + ";")
        .collect(Collectors.joining());
  }

  /** All that a human can approve or acknowledge changes one of these. */
  private static Stream<String> words(RecoveryStatus record) {
    Stream<String> incident =
        Stream.of(record.id, record.phase, record.plan == null ? "" : record.plan.hash);
    Stream<String> losses =
        Stream.<IncidentStatus>concat(all(record.history), Stream.of(record))
            .filter(one -> one.dataLoss != null && one.acknowledgedAt == null)
            .map(one -> one.id);
    Stream<String> replaced = all(record.replacements).map(one -> one.memberId);
    return Stream.of(incident, losses, replaced).flatMap(words -> words);
  }

  /** A template of kubectl cannot hash a message, so its length stands for it. */
  private static Stream<String> words(Condition condition) {
    int length =
        Strings.nullToEmpty(condition.getMessage()).getBytes(StandardCharsets.UTF_8).length;
    return Stream.of(
        condition.getReason(), condition.getLastTransitionTime(), String.valueOf(length));
  }

  private static <T> Stream<T> all(@Nullable List<T> list) {
    return Stream.ofNullable(list).flatMap(List::stream);
  }
}
