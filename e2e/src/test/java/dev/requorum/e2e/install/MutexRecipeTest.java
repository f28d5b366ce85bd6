package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.requorum.e2e.safety.Rule;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("Two Go clients with one mutex, if a rebuild loses that the lock changed hands,")
class MutexRecipeTest extends RecipeScenario {
  private static final Pattern RENEWED =
      Pattern.compile("renewed by cluster (\\w+): (?:does not hold|holds .* revision (\\d+)\n)");

  /** The token is the revision since which the client holds the lock, or 0. */
  private record Renewal(String clusterId, long token) {
    boolean holds() {
      return token > 0;
    }
  }

  private HostProgram first;
  private HostProgram second;
  private Renewal beforeLoss;

  @ParameterizedTest(name = "do not both hold it after their first renewal: {0}")
  @EnumSource
  void oneHolder(Source source) throws Exception {
    terminal.install("lock");
    startCluster();
    loseHandOver(source);

    Renewal afterLoss = lock(first);

    assertThat(renewals(second)).filteredOn(this::isAfterLoss).noneMatch(Renewal::holds);
    assertThat(second.output()).contains("the session has ended");
    assertThat(afterLoss.token()).isGreaterThan(beforeLoss.token());
    assertThat(cluster.recovery().restore.endedSessions).isGreaterThanOrEqualTo(2);
    first.typeLine("unlock");
    assertThat(lock(second).token()).isGreaterThan(afterLoss.token());
    assertReadsOnly("/locks/");
  }

  @Test
  @Tag(Rule.OFF)
  @DisplayName("both hold it if the rebuild does not end sessions")
  void twoHolders() throws Exception {
    terminal.install("lock");
    startCluster();
    cluster.change("recovery: {endLeasesUpTo: 0s}");
    loseHandOver(Source.BACKUP);

    lock(first);

    assertThat(awaitRenewal(second, this::isAfterLoss).holds()).isTrue();
    assertThat(awaitRenewal(first, this::isAfterLoss).holds()).isTrue();
  }

  /** The source knows the first client as the holder, but the second one has the lock. */
  private void loseHandOver(Source source) throws Exception {
    type("recipes.md", "etcduser/worker");
    mountSecretOf("worker");
    String command = onHost(shown("recipes.md", "/locks/report"));
    first = startProgram("first", command);
    second = startProgram("second", command);
    lock(first);
    awaitRenewal(second, any -> true);

    fallBehind(source);
    first.typeLine("unlock");
    beforeLoss = lock(second);
    loseAllBut(source);
    awaitRebuilt();

    awaitRenewal(first, this::isAfterLoss);
    awaitRenewal(second, this::isAfterLoss);
  }

  private boolean isAfterLoss(Renewal renewal) {
    return !renewal.clusterId().equals(beforeLoss.clusterId());
  }

  private static Renewal lock(HostProgram client) throws IOException {
    client.typeLine("lock");
    return awaitRenewal(client, Renewal::holds);
  }

  private static Renewal awaitRenewal(HostProgram client, Predicate<Renewal> expected) {
    int before = renewals(client).size();
    client.await(
        "the client renews its session as expected",
        () -> renewals(client).stream().skip(before).anyMatch(expected));
    return Iterables.getLast(renewals(client));
  }

  private static List<Renewal> renewals(HostProgram client) {
    return RENEWED
        .matcher(client.output())
        .results()
        .map(
            line ->
                new Renewal(
                    line.group(1), line.group(2) == null ? 0 : Long.parseLong(line.group(2))))
        .toList();
  }
}
