package dev.requorum.ports.bootstrap;

import static dev.requorum.ports.bootstrap.BootstrapAct.CREATE_CLAIM;
import static dev.requorum.ports.bootstrap.BootstrapAct.CREATE_POD;
import static dev.requorum.ports.bootstrap.BootstrapAct.DELETE_POD;
import static dev.requorum.ports.bootstrap.BootstrapAct.MARK_RESTORED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.bootstrap.BootstrapView.ClaimState;
import dev.requorum.ports.bootstrap.BootstrapView.PodState;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * What each implementation of {@link FirstData} guarantees, for a cluster whose manifest names a
 * file.
 */
public abstract class FirstDataContract {

  /** The port as a new round of the operator has it. */
  protected abstract FirstData port();

  /** The pod ends, and its kubelet reports that. */
  protected abstract void endPod(boolean succeeded);

  /** The manifest names another file. */
  protected abstract void changeManifest();

  /** A former cluster has left its data on the claim. */
  protected abstract void leaveData();

  @Test
  @DisplayName("Restored data is marked on its claim, and stays when its pod is deleted")
  void restores() {
    assertThat(seen().claim().state()).isEqualTo(ClaimState.MISSING);
    perform(CREATE_CLAIM);
    assertThat(seen().claim().state()).isEqualTo(ClaimState.RESERVED);
    perform(CREATE_POD);
    assertThat(podState()).contains(PodState.UNDER_WAY);
    endPod(true);
    assertThat(podState()).contains(PodState.SUCCEEDED);

    perform(MARK_RESTORED);
    perform(DELETE_POD);

    assertThat(seen().claim().state()).isEqualTo(ClaimState.RESTORED);
    assertThat(podState()).isEmpty();
  }

  @Test
  @DisplayName("A claim on which a pod has failed has no data")
  void fails() {
    perform(CREATE_CLAIM);
    perform(CREATE_POD);

    endPod(false);

    assertThat(podState()).contains(PodState.FAILED);
    assertThat(seen().claim().state()).isEqualTo(ClaimState.RESERVED);
    assertThat(seen().claimsWithData()).isEmpty();
  }

  @Test
  @DisplayName("The result of a pod does not count once the manifest names other data")
  void outdated() {
    perform(CREATE_CLAIM);
    perform(CREATE_POD);
    endPod(true);

    changeManifest();

    assertThat(podState()).contains(PodState.OUTDATED);
  }

  @Test
  @DisplayName("A claim that was there before may have data")
  void formerData() {
    leaveData();

    assertThat(seen().claim().state()).isEqualTo(ClaimState.USED);
    assertThat(seen().claimsWithData()).containsExactly(seen().claim().name());
  }

  private BootstrapView seen() {
    return port().observe();
  }

  private Optional<PodState> podState() {
    return seen().pod().map(BootstrapView.Pod::state);
  }

  private void perform(BootstrapAct act) {
    FirstData round = port();
    round.observe();
    round.perform(act);
  }
}
