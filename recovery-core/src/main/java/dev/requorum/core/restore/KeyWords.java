package dev.requorum.core.restore;

import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyProgress;
import dev.requorum.ports.keys.KeyReport;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says the counts of a restore of keys. */
final class KeyWords {
  private KeyWords() {}

  static String plan(KeyPlan plan, Optional<String> whyNoLater) {
    KeyPlan.Counts keys = plan.keys();
    String counts =
        Stream.of(
                part(keys.create(), "key comes back", "keys come back"),
                part(keys.reset(), "key is reset", "keys are reset"),
                part(keys.delete(), "key is deleted", "keys are deleted"),
                part(keys.same(), "is unchanged", "are unchanged"),
                part(
                    keys.kept(),
                    "was written since, and stays as it is",
                    "were written since, and stay as they are"),
                part(
                    keys.leased(),
                    "had or has a lease, and is left out",
                    "had or have leases, and are left out"),
                part(
                    keys.tooLarge(),
                    "is too large for a transaction",
                    "are too large for a transaction"))
            .collect(Collectors.joining());
    return "The prefix had %s at revision %d of %s%s%s"
        .formatted(
            keys(keys.stored()),
            plan.revision(),
            plan.time().truncatedTo(ChronoUnit.SECONDS),
            counts,
            whyNoLater.map(". Later data cannot be restored: "::concat).orElse(""));
  }

  static String progress(KeyReport report) {
    KeyProgress done = report.progress();
    return "%s of %s%s. The revision before the restore is %d"
        .formatted(
            number(done.written()),
            keys(report.plan().keys().writes()),
            part(
                done.changedMeanwhile(),
                "was changed after the plan, and stays as it is",
                "were changed after the plan, and stay as they are"),
            done.revisionBefore());
  }

  private static String part(long count, String one, String many) {
    return count == 0 ? "" : ". " + number(count) + " " + (count == 1 ? one : many);
  }

  private static String keys(long count) {
    return number(count) + (count == 1 ? " key" : " keys");
  }

  private static String number(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }
}
