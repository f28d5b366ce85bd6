package dev.requorum.core.sim;

import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import dev.requorum.ports.bootstrap.BootstrapView;
import dev.requorum.ports.bootstrap.BootstrapView.ClaimState;
import dev.requorum.ports.bootstrap.BootstrapView.PodState;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import dev.requorum.ports.bootstrap.FirstData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The claim of the first member of a cluster that has not started yet, and the pod that restores on
 * it.
 */
final class NewClaim implements FirstData {

  /** What a pod finds where the manifest says that the data is. */
  enum Bucket {
    HAS_DATA,
    EMPTY,
    DAMAGED,
    UNREACHABLE
  }

  private static final class Try {
    final int manifest;
    PodState state = PodState.UNDER_WAY;
    boolean hasWritten;
    Duration age = Duration.ZERO;

    Try(int manifest) {
      this.manifest = manifest;
    }
  }

  Optional<Source> source = Optional.of(Source.FETCHED);
  Bucket bucket = Bucket.HAS_DATA;
  Optional<Reason> reported = Optional.empty();

  /** Whether a member has run on the claim, of a former cluster or another one. */
  boolean hasMembersData;

  /** Whether a pod has seen that there is no backup at all. */
  boolean sawNoBackup;

  private final Report report;
  private int manifest;
  private boolean exists;
  private boolean madeByOwner;
  private boolean hasVolume;
  private boolean reserved;
  private boolean outdated;
  private boolean going;
  private boolean marked;
  private Optional<Try> pod = Optional.empty();

  /** The pod whose complete data is on the claim. */
  private Optional<Try> restoredBy = Optional.empty();

  NewClaim(Report report) {
    this.report = report;
  }

  void createByOwner(boolean withData) {
    exists = true;
    madeByOwner = true;
    hasVolume = withData;
    hasMembersData = withData;
  }

  void askFor(Optional<Source> wanted) {
    source = wanted;
    manifest++;
  }

  void askForAnotherSize() {
    outdated = exists;
  }

  void deletePod() {
    pod = Optional.empty();
  }

  boolean isRestored() {
    return marked;
  }

  boolean hasPod() {
    return pod.isPresent();
  }

  /** Lets the pod take its next step, and a deleted claim go when no pod uses it. */
  void pass(Duration time) {
    pod.ifPresent(one -> one.age = one.age.plus(time));
    pod.filter(one -> one.state == PodState.UNDER_WAY && exists).ifPresent(this::work);
    if (going && pod.isEmpty()) {
      exists = false;
      going = false;
      hasVolume = false;
      restoredBy = Optional.empty();
    }
  }

  private void work(Try one) {
    hasVolume = true;
    if (one.hasWritten) {
      one.state = PodState.SUCCEEDED;
      restoredBy = Optional.of(one);
      return;
    }
    one.hasWritten = bucket == Bucket.HAS_DATA;
    sawNoBackup |= bucket == Bucket.EMPTY;
    one.state =
        switch (bucket) {
          case HAS_DATA -> PodState.UNDER_WAY;
          case EMPTY -> PodState.NEVER_BACKED_UP;
          case DAMAGED -> PodState.SNAPSHOT_UNUSABLE;
          case UNREACHABLE -> PodState.FAILED;
        };
  }

  @Override
  public BootstrapView observe() {
    String name = "etcd-data-demo-0";
    ClaimState state = state();
    boolean mayHaveData = state == ClaimState.USED || state == ClaimState.RESTORED;
    return new BootstrapView(
        source,
        new BootstrapView.Claim(name, state),
        mayHaveData ? List.of(name) : List.of(),
        pod.map(this::view),
        reported);
  }

  private BootstrapView.Pod view(Try one) {
    PodState state = one.manifest == manifest ? one.state : PodState.OUTDATED;
    return new BootstrapView.Pod("demo-bootstrap", state, "", one.hasWritten, one.age);
  }

  private ClaimState state() {
    if (!exists) {
      return ClaimState.MISSING;
    } else if (marked) {
      return ClaimState.RESTORED;
    } else if (!reserved) {
      return hasVolume ? ClaimState.USED : ClaimState.UNUSED;
    } else if (going) {
      return ClaimState.GOING;
    } else if (madeByOwner) {
      return ClaimState.LENT;
    }
    return outdated ? ClaimState.OUTDATED : ClaimState.RESERVED;
  }

  @Override
  public void perform(BootstrapAct act) {
    switch (act) {
      case CREATE_CLAIM -> {
        exists = true;
        reserved = true;
        outdated = false;
      }
      case RESERVE_CLAIM -> {
        forbid(hasMembersData, "reserved a claim that has the data of a member");
        reserved = true;
      }
      case DELETE_CLAIM -> {
        forbid(
            madeByOwner || marked,
            "deleted a claim that the owner made, or that has restored data");
        going = true;
      }
      case MARK_RESTORED -> {
        forbid(
            !restoredBy.equals(pod) || pod.orElseThrow().manifest != manifest,
            "marked data as restored that the manifest does not name");
        marked = true;
        reserved = false;
      }
      case CREATE_POD -> {
        forbid(
            hasMembersData && !source.equals(Optional.of(Source.COPY)),
            "restored beside the data of a member");
        pod = Optional.of(new Try(manifest));
      }
      case DELETE_POD -> deletePod();
    }
  }

  private void forbid(boolean happened, String what) {
    if (happened) {
      report.broken(RightFirstData.class, what);
    }
  }
}
