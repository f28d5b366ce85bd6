package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.internal.plan.RestorePlan;
import dev.requorum.ports.Fact;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.HashCheck;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What can be said of a {@link Look}. Below, {@code #} stands for a number in a phrase, and a colon
 * for the text after it. A phrase that begins with ordinals is about these members: {@code 0 1
 * gone}. {@link MemberPhrases} and {@link DataPhrases} have those.
 */
final class Phrases {

  private static final Pattern PHRASE = Pattern.compile("((?:\\d+ )*)([^:]+:?) ?(.*)");
  private static final Pattern NUMBER = Pattern.compile("(?<!\\w)-?\\d+");

  /** The properties say the same for many thousands of looks. */
  private static final Map<String, List<Phrase>> PARSED = new ConcurrentHashMap<>();

  record Phrase(List<Integer> members, String form, List<Integer> numbers, String text) {

    int number() {
      return numbers.get(0);
    }
  }

  private Phrases() {}

  static void apply(Look look, String words) {
    for (Phrase phrase : PARSED.computeIfAbsent(words, Phrases::parse)) {
      if (phrase.members().isEmpty()) {
        ofEtcd(look, phrase);
      }
      phrase.members().forEach(member -> new MemberPhrases(look, member, phrase).apply());
    }
  }

  private static List<Phrase> parse(String words) {
    return Stream.of(words.split("; *"))
        .flatMap(phrase -> PHRASE.matcher(phrase).results())
        .map(
            parts ->
                new Phrase(
                    numbers(parts.group(1)),
                    NUMBER.matcher(parts.group(2)).replaceAll("#"),
                    numbers(parts.group(2)),
                    parts.group(3)))
        .toList();
  }

  private static List<Integer> numbers(String words) {
    return NUMBER.matcher(words).results().map(one -> Integer.valueOf(one.group())).toList();
  }

  private static void ofEtcd(Look look, Phrase phrase) {
    switch (phrase.form()) {
      case "lost" -> look.but("no leader; 0 1 gone");
      case "no leader" -> {
        lead(look, Optional.empty());
        look.otherMemberList = Optional.of(Fact.unknown("no leader"));
      }
      case "member list fails" -> look.otherMemberList = Optional.of(Fact.unknown("timed out"));
      case "member list empty" -> look.otherMemberList = Optional.of(Fact.known(List.of()));
      case "member list confirmed" -> look.otherMemberList = Optional.empty();
      case "after # s" -> look.at = Look.AT.plusSeconds(phrase.number());
      case "readings ordered after # s" ->
          look.readingsStarted = Optional.of(Look.AT.plusSeconds(phrase.number()));
      case "after # ms" -> look.at = Look.AT.plusMillis(phrase.number());
      default -> ofKubernetes(look, phrase);
    }
  }

  static void lead(Look look, Optional<MemberId> leader) {
    look.leader = leader;
    look.answers.keySet().forEach(ordinal -> look.follows(ordinal, leader));
  }

  private static void ofKubernetes(Look look, Phrase phrase) {
    switch (phrase.form()) {
      case "STATEFUL_SET hidden",
          "PODS hidden",
          "VOLUMES hidden",
          "NODES hidden",
          "INITIAL_CLUSTER hidden" ->
          look.unreadable.add(WorkloadPart.valueOf(phrase.form().replace(" hidden", "")));
      case "no right to list nodes" -> {
        look.unreadable.add(WorkloadPart.NODES);
        look.mayListNodes = false;
      }
      case "no StatefulSet" -> look.statefulSet = Optional.empty();
      case "pods # to #" ->
          look.set(
              "window",
              new OrdinalWindow(phrase.number(), phrase.numbers().get(1) + 1 - phrase.number()));
      case "new StatefulSet" -> look.set("uid", "another-uid");
      case "generation #" -> look.set("generation", phrase.number());
      case "data in the pods" -> look.set("storage", Storage.EPHEMERAL);
      case "one claim for all" -> look.set("storage", Storage.SHARED_CLAIM);
      case "over TLS" -> look.set("serving", Serving.TLS);
      case "image:" -> look.set("imageTag", Optional.of(phrase.text()));
      case "no image tag" -> look.set("imageTag", Optional.empty());
      case "flag set" -> look.set("armedFor", Optional.of("i-0")).set("forceFlag", true);
      case "flag set now" -> look.but("flag set").set("armedFor", Optional.of(Recorded.INCIDENT));
      case "flag only marked" -> look.but("flag set").set("forceFlag", false);
      case "flag not marked" -> look.but("flag set").set("armedFor", Optional.empty());
      case "no flag" -> look.but("flag not marked").set("forceFlag", false);
      case "called off" -> look.set("calledOff", Optional.of(Recorded.INCIDENT));
      case "new pods refused" -> look.refusal = Fact.known(Optional.of("exceeded quota"));
      case "new pods not tried" -> look.refusal = Fact.unknown("timed out");
      case "unsealed" -> look.initialCluster = Optional.empty();
      case "sealed" -> look.initialCluster = Optional.of(InitialCluster.sealed());
      case "first start" ->
          look.initialCluster = Optional.of(new InitialCluster(InitialCluster.State.NEW, Map.of()));
      case "members use:" ->
          look.initialCluster =
              look.initialCluster.map(told -> told.in(Optional.of(phrase.text())));
      default -> ofRestore(look, phrase);
    }
  }

  private static void ofRestore(Look look, Phrase phrase) {
    switch (phrase.form()) {
      case "restoring" -> {
        Optional<String> node = Optional.of("node-2");
        look.restore =
            Fact.known(
                Optional.of(
                    new RestoreView(
                        "demo-2-restore", "uid", "i-1-1", State.UNDER_WAY, node, false, "")));
      }
      case "restored" -> restore(look.but("restoring"), "state", State.SUCCEEDED);
      case "restore pod made # s ago" -> {
        Optional<Instant> made = Optional.of(Look.AT.minusSeconds(phrase.number()));
        look.restore = look.restore.map(found -> found.map(pod -> pod.withMade(made)));
      }
      case "restore pod on node-#" -> restore(look, "node", Optional.of("node-" + phrase.number()));
      case "restore stalls" -> restore(look.but("restoring"), "state", State.STALLED);
      case "restore failed" -> restore(look.but("restoring"), "state", State.FAILED);
      case "into:" -> restore(look, "directory", phrase.text());
      case "it says:" -> restore(look, "detail", phrase.text());
      case "it drains" -> restore(look, "drains", true);
      case "it tops up" -> restore(look, "topsUp", true);
      case "log of:" ->
          look.log =
              Fact.known(
                  Optional.of(
                      new LogRecord.Chain(
                          "ns/demo.log/uid/" + phrase.text() + "/",
                          "bucket",
                          Look.AT,
                          10,
                          45,
                          Look.AT,
                          false)));
      case "log unknown" -> look.log = Fact.unknown("timed out");
      case "cause:" -> restore(look, "cause", RestoreView.Cause.valueOf(phrase.text()));
      case "restore pod ends" -> restore(look, "terminating", true);
      case "restore unknown" -> look.restore = Fact.unknown("timed out");
      case "backup # min old" ->
          remains(look, "backup", Optional.of(Recorded.backup(phrase.number())));
      case "left:" -> remains(look, "volumes", Map.of(phrase.text(), "pv-1"));
      case "left, used since:" ->
          remains(look.but("left: " + phrase.text()), "usedSince", Set.of(phrase.text()));
      case "readings unknown" -> look.disks = Fact.unknown("timed out");
      case "remains unknown" -> look.remains = Fact.unknown("timed out");
      default -> ofGoalAndRecord(look, phrase);
    }
  }

  private static void ofGoalAndRecord(Look look, Phrase phrase) {
    switch (phrase.form()) {
      case "size #" -> look.goal = with(look.goal, "size", phrase.number());
      case "mode:" -> wish(look, "mode", RecoveryWish.Mode.valueOf(phrase.text()));
      case "by force" -> wish(look, "strategy", Optional.of(Strategy.FORCE_NEW_CLUSTER));
      case "approved:" -> wish(look, "approvedPlan", Optional.of(phrase.text()));
      case "sessions up to # s" ->
          wish(look, "longestSession", Optional.of(Duration.ofSeconds(phrase.number())));
      case "restore requested" ->
          look.goal = look.goal.restoringTo(Fact.known(List.of(Recorded.point())));
      case "restore approved" ->
          look.but(
              "restore requested; approved: "
                  + RestorePlan.of(look.situation(), Recorded.point()).hash());
      case "requests unknown" -> look.goal = look.goal.restoringTo(Fact.unknown("timed out"));
      case "survivor #" -> wish(look, "survivor", Optional.of(phrase.number()));
      case "choice # spent" ->
          look.record = look.record.withSpentChoice(Optional.of(phrase.number()));
      case "compare after # s" ->
          look.goal =
              with(look.goal, "compareAfter", Optional.of(Look.AT.plusSeconds(phrase.number())));
      case "all agreed" ->
          look.record = look.record.with(new HashCheck(Look.AT, true, look.voters(), List.of(), 1));
      case "then not all compared" ->
          look.record =
              look.record.with(with(look.record.hashCheck().orElseThrow(), "complete", false));
      case "acknowledged:" ->
          look.goal = with(look.goal, "acknowledgedIncident", Optional.of(phrase.text()));
      // A quorum confirmed what was said so far.
      case "on record" -> look.record = look.record.withLastKnown(look.knownNow());
      case "nothing on record" -> look.record = RecoveryRecord.empty();
      case "never healthy" -> known(look, "bootstrapped", false);
      case "volumes of different moments" -> known(look, "diverged", true);
      case "directory on record:" -> known(look, "dataDirectory", Optional.of(phrase.text()));
      case "rebuilt # s ago" ->
          earlier(look, Recorded.begun(Recorded.INCIDENT, Look.AT.minusSeconds(phrase.number())));
      case "passed over:" -> earlier(look, with(Recorded.passingOver(phrase.text()), "id", "i-2"));
      default -> throw new IllegalArgumentException("no phrase: " + phrase);
    }
  }

  private static void restore(Look look, String component, Object value) {
    look.restore = look.restore.map(found -> found.map(pod -> with(pod, component, value)));
  }

  private static void remains(Look look, String component, Object value) {
    look.remains = look.remains.map(remains -> with(remains, component, value));
  }

  private static void wish(Look look, String component, Object value) {
    look.goal = with(look.goal, "recovery", with(look.goal.recovery(), component, value));
  }

  static void known(Look look, String component, Object value) {
    look.record = look.record.withLastKnown(with(look.lastKnown(), component, value));
  }

  private static void earlier(Look look, Incident incident) {
    look.record =
        look.record.withHistory(
            Stream.concat(look.record.history().stream(), Stream.of(incident)).toList());
  }
}
