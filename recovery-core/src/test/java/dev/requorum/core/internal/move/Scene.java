package dev.requorum.core.internal.move;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Look;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceObjects;
import dev.requorum.ports.record.HashCheck;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One look at a move, and what is on record of it. It begins with the old and the new voters, such
 * as {@code 3+2}. All are healthy and have the same data, old-0 leads, and the old ones run in
 * StatefulSet {@code old}.
 *
 * <p>Each further phrase makes one thing different. {@link SceneMember} has those that begin with
 * old members, {@link SceneGoal} those for the manifest, and {@link Look} those for the new
 * members. The old members have the ids a0, a1 and so on, and the new ones 100, 101 and so on.
 */
final class Scene {
  static final long QUOTA = 2L << 30;
  static final Map<String, String> OLD_LABELS = Map.of("app", "old");

  private static final Pattern PHRASE = Pattern.compile("((?:old-\\d+ )*)([^:]+):? ?(.*)");

  final Look ours = Look.of("3 voters");
  RecoveryRecord record = RecoveryRecord.empty();

  private final Map<String, SceneMember> old = new TreeMap<>();
  private final Set<SourceObjects.Trait> traits = EnumSet.noneOf(SourceObjects.Trait.class);
  private final Map<String, Map<String, String>> selectors =
      new TreeMap<>(Map.of("old", OLD_LABELS, "web", Map.of("app", "web")));
  private final Set<String> facts = new HashSet<>();
  private final Map<String, String> failures = new TreeMap<>();
  private MoveGoal goal = SceneGoal.PLAIN;
  private String leader = "old-0";
  private OrdinalWindow window;
  private Optional<MemberId> removing = Optional.empty();
  private Optional<Instant> lostAt = Optional.empty();

  private Scene(int oldVoters, int newVoters) {
    IntStream.range(0, oldVoters).forEach(one -> old.put("old-" + one, new SceneMember(one)));
    window = new OrdinalWindow(0, oldVoters);
    IntStream.range(newVoters, 3)
        .forEach(one -> ours.but("%d not a member; %<d gone".formatted(one)));
    ours.but("pods 0 to " + (newVoters - 1));
    putOnRecord();
  }

  static Scene of(String words) {
    return new Scene(words.charAt(0) - '0', words.charAt(2) - '0').but(words.substring(3));
  }

  Scene but(String phrases) {
    Stream.of(phrases.split("; *", -1))
        .flatMap(phrase -> PHRASE.matcher(phrase).results())
        .forEach(this::apply);
    return this;
  }

  private void apply(MatchResult parts) {
    String phrase = parts.group(2);
    String text = parts.group(3);
    if (!parts.group(1).isEmpty()) {
      Stream.of(parts.group(1).strip().split(" ", -1))
          .forEach(name -> old.get(name).is(phrase, text));
      return;
    }
    switch (phrase) {
      case "leader" -> leader = text;
      case "no quorum" -> but("leader: none; member list fails");
      case "all old silent" -> old.values().forEach(one -> one.is("silent", ""));
      case "on machines" -> replaceInUrls(".old.etcd.svc", ".example");
      case "in another namespace" -> replaceInUrls(".etcd.svc", ".shop.svc");
      case "peers over TLS" -> replaceInUrls("http:", "https:");
      case "all over TLS" -> but("spec.tls; peers over TLS; endpoints: https://old.etcd.svc:2379");
      case "scaled to" -> window = new OrdinalWindow(window.start(), Integer.parseInt(text));
      case "first ordinal" -> window = new OrdinalWindow(Integer.parseInt(text), window.replicas());
      case "trait" -> traits.add(SourceObjects.Trait.valueOf(text));
      case "Service pointed" -> selectors.put("old", goal.members().selector());
      case "Service deleted" -> selectors.remove("old");
      case "removing" -> removing = Optional.of(MemberId.parse(text));
      case "on record" -> putOnRecord();
      case "loss on record" -> lostAt = decide().move().lostAt();
      case "approved" -> approve(decide().commands());
      case "plan approved" -> approve(plan().commands());
      case "member list fails", "old StatefulSet fails", "Services fail", "v2 API fails" ->
          failures.put(phrase, "timed out");
      case "endpoints fail", "users fail" -> failures.put(phrase, text);
      case "clients moved",
          "not compared",
          "an old peer port answers",
          "authentication on",
          "key written",
          "operator is root",
          "v2 keys" ->
          facts.add(phrase);
      default ->
          SceneGoal.changed(goal, phrase, text)
              .ifPresentOrElse(next -> goal = next, () -> ours.but(parts.group()));
    }
  }

  private void replaceInUrls(String part, String replacement) {
    old.values().forEach(one -> one.replaceInUrls(part, replacement));
  }

  private void approve(List<String> commands) {
    String hash = commands.get(commands.size() - 1).replaceFirst(".*approve-move=(\\w+) .*", "$1");
    goal = with(goal, "approved", Optional.of(hash));
  }

  private void putOnRecord() {
    LastKnown known = ours.but("on record").lastKnown();
    Optional<String> none = Optional.empty();
    Stream<KnownMember> others =
        listed()
            .map(
                one ->
                    new KnownMember(one.id, one.name, false, none, none, 40, Optional.of(Look.AT)));
    record =
        record.withLastKnown(
            known.withMembers(Stream.concat(known.members().stream(), others).toList()));
  }

  // The outcome.

  Move.Next decide() {
    MoveLook look = look();
    List<MemberId> voters = look.assessment().voters().stream().map(Voter::id).toList();
    if (!facts.contains("not compared")) {
      record = record.with(new HashCheck(Look.AT, true, voters, List.of(), 1));
    }
    return new Move(look, record, RecoveryPolicy.defaults()).decide();
  }

  /**
   * Asserts what is decided, as {@link dev.requorum.core.model.Expected} does.
   *
   * @param commands separated by {@code &&}; null if there are none
   */
  void assertDecides(String act, Reason reason, String message, String commands) {
    Move.Next next = decide();
    assertStep(next.decision(), act, reason, message);
    assertCommands(next.commands(), commands);
  }

  static void assertCommands(List<String> commands, String expected) {
    assertThat(commands).hasSize(expected == null ? 0 : expected.split("&&", -1).length);
    assertSays(String.join(" && ", commands), expected == null ? "" : expected);
  }

  MoveLook look() {
    Observation own = ours.seen();
    BothSides sides =
        new BothSides(
            view(own.etcd().answers().values().stream()), oldView(), move(), record.lastKnown());
    Observation seen = new Observation(own.at(), goal.cluster(), own.workload(), sides.joined());
    return new MoveLook(
        goal,
        sides,
        seen,
        QuorumAssessor.assess(seen, record.lastKnown()),
        addresses(),
        ofAnswering(one -> one.metrics(members())),
        facts.contains("an old peer port answers"),
        set(),
        fact("Services fail", selectors));
  }

  MovePlan plan() {
    return MovePlan.of(
        new Survey(
            goal,
            fact("endpoints fail", addresses()),
            oldView(),
            ofAnswering(one -> new Survey.Details(one.metrics(members()), one.asPeer)),
            new Access(
                goal.ref(),
                addresses(),
                fact("users fail", facts.contains("authentication on")),
                Fact.known(facts.contains("key written"))),
            Fact.known(facts.contains("operator is root")),
            fact("v2 API fails", facts.contains("v2 keys")),
            set(),
            fact("Services fail", selectors)));
  }

  MoveRecord move() {
    boolean selectable = OldAddresses.statefulSet(addresses()).isPresent();
    return new MoveRecord(
        MoveRecord.Phase.MOVING,
        new MoveRecord.Plan(
            "hash",
            goal.settings(),
            Look.OURS,
            3,
            selectable ? Map.of("old", OLD_LABELS) : Map.of()),
        recorded().map(SceneMember::address).toList(),
        facts.contains("clients moved"),
        removing,
        lostAt);
  }

  private Fact<Optional<SourceObjects.OldSet>> set() {
    Set<String> pods =
        old.keySet().stream().filter(pod -> old.get(pod).hasPod).collect(Collectors.toSet());
    return fact(
        "old StatefulSet fails",
        OldAddresses.statefulSet(move().members())
            .map(ref -> new SourceObjects.OldSet(ref, window, pods, traits, Set.of("old"))));
  }

  private EtcdView oldView() {
    return view(recorded().map(one -> one.answer(members())));
  }

  /** A side confirms the member list only if one of its voters answers. */
  private EtcdView view(Stream<MemberAnswer> answers) {
    Optional<MemberId> leads =
        members().stream().filter(one -> one.name().equals(leader)).map(Member::id).findFirst();
    Map<String, MemberAnswer> byName = new TreeMap<>();
    answers.forEach(
        one ->
            byName.put(
                one.endpoint().name(),
                with(one, "status", one.status().map(was -> with(was, "leader", leads)))));
    byName.replaceAll(
        (name, one) ->
            old.containsKey(name)
                ? one
                : with(one, "membersAsKnown", one.membersAsKnown().map(any -> members())));
    return new EtcdView(
        byName,
        byName.values().stream().anyMatch(one -> one.membersAsKnown().isKnown())
            ? fact("member list fails", members())
            : Fact.unknown("no answer"));
  }

  private List<Member> members() {
    return Stream.concat(
            listed().map(SceneMember::member),
            ours.seen().etcd().linearizableMembers().value().orElseThrow().stream())
        .toList();
  }

  private List<OldMember> addresses() {
    return listed().map(SceneMember::address).toList();
  }

  private Stream<SceneMember> listed() {
    return old.values().stream().filter(one -> one.listed);
  }

  private Stream<SceneMember> recorded() {
    return old.values().stream().filter(one -> one.recorded);
  }

  private <T> Map<String, T> ofAnswering(Function<SceneMember, T> question) {
    Map<String, T> byName = new TreeMap<>();
    listed().filter(SceneMember::answers).forEach(one -> byName.put(one.name, question.apply(one)));
    return byName;
  }

  private <T> Fact<T> fact(String failure, T value) {
    return failures.containsKey(failure) ? Fact.unknown(failures.get(failure)) : Fact.known(value);
  }
}
