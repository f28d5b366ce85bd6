package dev.requorum.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.trust.TlsSteps;
import dev.requorum.ports.kubernetes.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Label("A cluster with authentication that moves to TLS")
class MoveToTlsProperties {

  private static final Duration OVERLAP = Duration.ofMinutes(5);

  @Property
  @Tag("A03")
  @Label("takes the shared certificate for as long as clients can use both URLs")
  void sharedCertificate(
      @ForAll @IntRange(min = 1, max = 5) int size, @ForAll @Size(max = 40) List<Boolean> delays) {
    Cluster cluster = new Cluster(size);

    cluster.play(
        delays,
        () -> {
          if (cluster.until.isPresent()) {
            assertThat(MemberOptions.allowSharedUser(cluster.options())).isTrue();
          }
        });

    assertThat(cluster.minutesWithBoth).isGreaterThanOrEqualTo(OVERLAP.toMinutes());
  }

  @Property
  @Tag("A03")
  @Label("never has the user of that certificate beside a gateway that strangers can reach")
  void gateway(@ForAll @Size(max = 4) List<Serving> servings, @ForAll Serving withGateway) {
    List<MemberOptions> all =
        Stream.concat(
                servings.stream().map(one -> new MemberOptions(one, false, false)),
                Stream.of(new MemberOptions(withGateway, true, false)))
            .toList();

    assertThat(MemberOptions.allowSharedUser(all) && withGateway != Serving.TLS).isFalse();
  }

  @Property
  @Tag("A03")
  @Label("ends with no member that has run beside one with another kind of tokens")
  void tokens(
      @ForAll @IntRange(min = 1, max = 5) int size, @ForAll @Size(max = 40) List<Boolean> delays) {
    Cluster cluster = new Cluster(size);

    cluster.play(delays, () -> {});

    assertThat(cluster.pods).containsOnly(Serving.TLS);
    assertThat(cluster.withGuessableTokens).isEmpty();
  }

  /** Members sign tokens until they serve over TLS alone. */
  private static final class Cluster {
    final List<Serving> pods;
    final Set<Integer> withGuessableTokens = new HashSet<>();
    Optional<Instant> until = Optional.empty();
    long minutesWithBoth;
    private final Set<Integer> toRestart = new HashSet<>();
    private Serving template = Serving.PLAIN_TEXT;
    private boolean noted;

    Cluster(int size) {
      pods = new ArrayList<>(Collections.nCopies(size, Serving.PLAIN_TEXT));
    }

    /** Each minute the operator looks, and restarts one pod unless that is delayed. */
    void play(List<Boolean> delays, Runnable check) {
      for (int minute = 0; minute < delays.size() + 30; minute++) {
        look(Instant.EPOCH.plus(Duration.ofMinutes(minute)));
        check.run();
        if (minute >= delays.size() || !delays.get(minute)) {
          restartOne();
        }
        minutesWithBoth += pods.stream().allMatch(Serving.BOTH::equals) ? 1 : 0;
        if (pods.stream().anyMatch(Cluster::signs)) {
          ordinals().filter(one -> !signs(pods.get(one))).forEach(withGuessableTokens::add);
        }
      }
    }

    List<MemberOptions> options() {
      return Stream.concat(pods.stream(), Stream.of(template))
          .map(one -> new MemberOptions(one, MemberOptions.servesGateway(one), false))
          .toList();
    }

    private void look(Instant now) {
      boolean rolledOut = pods.stream().allMatch(template::equals);
      TlsSteps steps = new TlsSteps(template, true, rolledOut, until);
      Serving next = steps.next(now);
      var tokens = new GuessableTokens(noted, signs(template), signs(next), false, rolledOut);
      if (tokens.needRestart()) {
        ordinals().forEach(toRestart::add);
      }
      noted = tokens.mayExist();
      until = until.or(() -> steps.firstEnd(now, OVERLAP)).filter(any -> next == Serving.BOTH);
      template = next;
    }

    private void restartOne() {
      ordinals()
          .filter(one -> pods.get(one) != template || toRestart.contains(one))
          .findFirst()
          .ifPresent(
              one -> {
                pods.set(one, template);
                toRestart.remove(one);
                withGuessableTokens.remove(one);
              });
    }

    private Stream<Integer> ordinals() {
      return IntStream.range(0, pods.size()).boxed();
    }

    private static boolean signs(Serving serving) {
      return serving != Serving.TLS;
    }
  }
}
