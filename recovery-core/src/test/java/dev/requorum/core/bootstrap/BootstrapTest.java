package dev.requorum.core.bootstrap;

import static dev.requorum.ports.bootstrap.BootstrapAct.CREATE_CLAIM;
import static dev.requorum.ports.bootstrap.BootstrapAct.CREATE_POD;
import static dev.requorum.ports.bootstrap.BootstrapAct.DELETE_CLAIM;
import static dev.requorum.ports.bootstrap.BootstrapAct.DELETE_POD;
import static dev.requorum.ports.bootstrap.BootstrapAct.MARK_RESTORED;
import static dev.requorum.ports.bootstrap.BootstrapAct.RESERVE_CLAIM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.bootstrap.BootstrapStep.Hold;
import dev.requorum.core.bootstrap.BootstrapStep.Start;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import dev.requorum.ports.bootstrap.BootstrapView;
import dev.requorum.ports.bootstrap.BootstrapView.Claim;
import dev.requorum.ports.bootstrap.BootstrapView.ClaimState;
import dev.requorum.ports.bootstrap.BootstrapView.Pod;
import dev.requorum.ports.bootstrap.BootstrapView.PodState;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What a new cluster starts with")
class BootstrapTest {

  private static final List<BootstrapView> ALL_VIEWS = allViews();

  private Optional<Source> source = Optional.of(Source.FETCHED);
  private ClaimState claim = ClaimState.RESERVED;
  private List<String> claimsWithData = List.of();
  private Optional<Pod> pod = Optional.empty();
  private Optional<Reason> reported = Optional.empty();

  @Test
  @DisplayName("a pod restores the data on a claim that is reserved for it")
  void begins() {
    claim = ClaimState.MISSING;
    assertThat(decide().acts()).containsExactly(CREATE_CLAIM);

    claim = ClaimState.RESERVED;
    assertThat(decide().acts()).containsExactly(CREATE_POD);

    claim = ClaimState.UNUSED;
    assertThat(decide().acts()).containsExactly(RESERVE_CLAIM);
  }

  @Test
  @DisplayName("restored data is marked, then reported, and then its pod is deleted")
  void restored() {
    pod = pod(PodState.SUCCEEDED, "file old.zip", true);
    assertThat(decide().acts()).containsExactly(MARK_RESTORED);

    claim = ClaimState.RESTORED;
    var said = new Hold(Reason.DATA_RESTORED, "The cluster began with file old.zip", false);
    assertThat(decide()).isEqualTo(new BootstrapStep(List.of(), said));

    reported = Optional.of(Reason.DATA_RESTORED);
    assertThat(decide()).isEqualTo(new BootstrapStep(List.of(DELETE_POD), new Start()));
  }

  @Test
  @DisplayName("restored data is reported also if its pod is gone")
  void restoredWithoutPod() {
    claim = ClaimState.RESTORED;
    String words = "The cluster began with the data that spec.bootstrap named";
    assertThat(decide().next()).isEqualTo(new Hold(Reason.DATA_RESTORED, words, false));
  }

  @Test
  @DisplayName("in no view, data is reported as restored before its claim is marked")
  void reportsOnlyWhatIsMarked() {
    assertThat(views(step -> step.next() instanceof Hold it && it.reason() == Reason.DATA_RESTORED))
        .extracting(seen -> seen.claim().state())
        .containsOnly(ClaimState.RESTORED);
  }

  @ParameterizedTest
  @CsvSource({
    "NEVER_BACKED_UP, SNAPSHOT_MISSING",
    "SNAPSHOT_MISSING, SNAPSHOT_MISSING",
    "SNAPSHOT_UNUSABLE, SNAPSHOT_UNUSABLE",
    "CLAIM_TOO_SMALL, CLAIM_TOO_SMALL",
    "FAILED, BOOTSTRAP_FAILED"
  })
  @DisplayName("a failure has the reason of its cause, and is tried again after a minute")
  void failed(PodState state, Reason reason) {
    var said = new Hold(reason, "spec.bootstrap failed: its words", true);
    pod = pod(state, "its words", false);
    assertThat(decide()).isEqualTo(new BootstrapStep(List.of(), said));

    pod = Optional.of(new Pod("demo-bootstrap", state, "its words", false, Duration.ofMinutes(2)));
    assertThat(decide()).isEqualTo(new BootstrapStep(List.of(DELETE_POD), said));
  }

  @Test
  @DisplayName("a bootstrap that is taken back starts the cluster, on a new claim if it wrote")
  void takenBack() {
    source = Optional.empty();
    pod = pod(PodState.OUTDATED, "", false);
    assertThat(decide()).isEqualTo(new BootstrapStep(List.of(DELETE_POD), new Start()));

    pod = pod(PodState.OUTDATED, "", true);
    assertThat(decide().acts()).containsExactly(DELETE_CLAIM, DELETE_POD);
  }

  @Test
  @DisplayName("a bootstrap that is ignored names the claim that is the cause")
  void ignored() {
    claimsWithData = List.of("etcd-data-demo-2");
    String why =
        "spec.bootstrap is ignored, because claim etcd-data-demo-2 was there before and may have data";
    assertThat(decide().next()).isEqualTo(new Hold(Reason.BOOTSTRAP_IGNORED, why, false));

    reported = Optional.of(Reason.BOOTSTRAP_IGNORED);
    assertThat(decide().next()).isEqualTo(new Start());
  }

  @Test
  @DisplayName("in no view, members start without the data that is asked for, unless it is said")
  void neverSilentlyEmpty() {
    assertThat(views(step -> step.next() instanceof Start))
        .filteredOn(seen -> seen.source().isPresent())
        .filteredOn(seen -> seen.claim().state() != ClaimState.RESTORED)
        .isNotEmpty()
        .allMatch(seen -> isIgnored(seen) || isNeverBackedUp(seen));
  }

  private static boolean isIgnored(BootstrapView seen) {
    return !seen.claimsWithData().isEmpty()
        && seen.reported().equals(Optional.of(Reason.BOOTSTRAP_IGNORED));
  }

  private static boolean isNeverBackedUp(BootstrapView seen) {
    return seen.source().equals(Optional.of(Source.BACKUP_OR_EMPTY))
        && seen.pod().map(Pod::state).equals(Optional.of(PodState.NEVER_BACKED_UP))
        && seen.reported().equals(Optional.of(Reason.STARTED_EMPTY));
  }

  @Test
  @DisplayName("in no view, fetched data is restored while a claim may have data")
  void neverBesideData() {
    assertThat(viewsWith(CREATE_POD, MARK_RESTORED))
        .isNotEmpty()
        .allMatch(
            seen ->
                seen.claimsWithData().isEmpty() || seen.source().equals(Optional.of(Source.COPY)));
  }

  @Test
  @DisplayName("in no view, a claim with data, the owner's claim or a foreign pod is deleted")
  void deletesOnlyItsOwn() {
    assertThat(viewsWith(DELETE_CLAIM).stream().map(seen -> seen.claim().state()))
        .containsOnly(ClaimState.RESERVED, ClaimState.OUTDATED);
    assertThat(viewsWith(RESERVE_CLAIM).stream().map(seen -> seen.claim().state()))
        .containsOnly(ClaimState.UNUSED);
    assertThat(viewsWith(DELETE_POD).stream().map(seen -> seen.pod().orElseThrow().state()))
        .isNotEmpty()
        .doesNotContain(PodState.FOREIGN);
  }

  private BootstrapStep decide() {
    Claim target = new Claim("etcd-data-demo-0", claim);
    return Bootstrap.decide(new BootstrapView(source, target, claimsWithData, pod, reported));
  }

  private static Optional<Pod> pod(PodState state, String words, boolean hasWritten) {
    return Optional.of(new Pod("demo-bootstrap", state, words, hasWritten, Duration.ZERO));
  }

  private static List<BootstrapView> viewsWith(BootstrapAct... acts) {
    return views(step -> Stream.of(acts).anyMatch(step.acts()::contains));
  }

  private static List<BootstrapView> views(Predicate<BootstrapStep> leadingTo) {
    return ALL_VIEWS.stream().filter(seen -> leadingTo.test(Bootstrap.decide(seen))).toList();
  }

  private static List<BootstrapView> allViews() {
    List<Pod> pods = new ArrayList<>();
    for (PodState state : PodState.values()) {
      for (Duration age : List.of(Duration.ZERO, Duration.ofHours(1))) {
        pods.add(new Pod("pod", state, "", false, age));
        pods.add(new Pod("pod", state, "", true, age));
      }
    }
    var reasons = List.of(Reason.DATA_RESTORED, Reason.STARTED_EMPTY, Reason.BOOTSTRAP_IGNORED);
    List<BootstrapView> views = new ArrayList<>();
    for (Optional<Source> source : orNone(List.of(Source.values()))) {
      for (ClaimState state : ClaimState.values()) {
        Claim claim = new Claim("claim", state);
        List<String> own = state == ClaimState.USED ? List.of("claim") : List.of();
        for (Optional<Pod> pod : orNone(pods)) {
          for (Optional<Reason> reported : orNone(reasons)) {
            views.add(new BootstrapView(source, claim, own, pod, reported));
            views.add(new BootstrapView(source, claim, List.of("other"), pod, reported));
          }
        }
      }
    }
    return views;
  }

  private static <T> List<Optional<T>> orNone(List<T> values) {
    return Stream.concat(Stream.of(Optional.<T>empty()), values.stream().map(Optional::of))
        .toList();
  }

  @Test
  @DisplayName("acts through its port, and says whether members may start")
  void advances() {
    List<BootstrapAct> performed = new ArrayList<>();
    var missing = new BootstrapView.Claim("data", ClaimState.MISSING);
    FirstData port =
        new FirstData() {
          @Override
          public BootstrapView observe() {
            return new BootstrapView(
                Optional.of(Source.FETCHED),
                missing,
                List.of(),
                Optional.empty(),
                Optional.empty());
          }

          @Override
          public void perform(BootstrapAct act) {
            performed.add(act);
          }
        };

    RecoveryRecord wasHealthy = Look.of("3 voters").record();
    RecoveryRecord inIncident =
        Recorded.overdue(Look.of("lost")).withLastKnown(RecoveryRecord.empty().lastKnown());

    assertThat(Bootstrap.advance(port, wasHealthy)).isInstanceOf(BootstrapStep.Start.class);
    assertThat(Bootstrap.advance(port, inIncident)).isInstanceOf(BootstrapStep.Start.class);
    assertThat(Bootstrap.advance(port, RecoveryRecord.empty()))
        .isInstanceOf(BootstrapStep.Hold.class);
    assertThat(performed).containsExactly(BootstrapAct.CREATE_CLAIM);
  }

  @Test
  @DisplayName("a copy is restored only if its claim is there")
  void copyNeedsItsClaim() {
    source = Optional.of(Source.COPY);

    for (ClaimState there : List.of(ClaimState.USED, ClaimState.UNUSED)) {
      claim = there;
      assertThat(decide().acts()).containsExactly(CREATE_POD);
    }
    claim = ClaimState.MISSING;
    assertThat(decide().next()).hasFieldOrPropertyWithValue("reason", Reason.INVALID_SPEC);
  }

  @Test
  @DisplayName("a pod that does not start says why")
  void doesNotStart() {
    pod = pod(PodState.UNDER_WAY, "no such Secret", false);

    assertThat(decide().next())
        .hasFieldOrPropertyWithValue(
            "message", "Pod demo-bootstrap does not start: no such Secret");
  }

  @Test
  @DisplayName("a failed pod stays for the whole minute")
  void failedPodStays() {
    pod = Optional.of(new Pod("demo-bootstrap", PodState.FAILED, "", false, Duration.ofMinutes(1)));

    assertThat(decide().acts()).isEmpty();
  }

  @Test
  @DisplayName("only a pod that succeeded says what was restored")
  void restoredBesideAFailedPod() {
    claim = ClaimState.RESTORED;
    pod = pod(PodState.FAILED, "its error", true);

    assertThat(decide().next())
        .hasFieldOrPropertyWithValue(
            "message", "The cluster began with the data that spec.bootstrap named");
  }

  @Test
  @DisplayName("an unused claim is reserved before the pod of a bootstrap that was taken back goes")
  void reservedBeforeThePodGoes() {
    source = Optional.empty();
    claim = ClaimState.UNUSED;
    assertThat(decide()).isEqualTo(new BootstrapStep(List.of(), new Start()));

    pod = pod(PodState.FAILED, "", false);
    assertThat(decide().acts()).containsExactly(RESERVE_CLAIM);
  }

  @Test
  @DisplayName("there is a warning unless the cluster gets the data that its manifest names")
  void warnings() {
    assertThat(new Hold(Reason.BOOTSTRAPPING, "", false).isWarning()).isFalse();
    assertThat(new Hold(Reason.DATA_RESTORED, "", false).isWarning()).isFalse();
    assertThat(new Hold(Reason.STARTED_EMPTY, "", false).isWarning()).isTrue();
  }

  @Test
  @DisplayName(
      "a cluster that was healthy with its data at the top of its volumes restored nothing")
  void restoredNothing() {
    assertThat(Bootstrap.restoredNothing(Look.of("3 voters").lastKnown())).isTrue();
    assertThat(Bootstrap.restoredNothing(Look.of("never healthy").lastKnown())).isFalse();
    assertThat(Bootstrap.restoredNothing(Look.of("directory on record: first-data-1").lastKnown()))
        .isFalse();
  }
}
