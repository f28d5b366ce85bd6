package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a {@link Workload} guarantees about {@link Workload#setVersion}. */
public abstract class VersionContract extends WorkloadFixture {

  private static final String OLDER = "v3.5.36";
  private static final Optional<DowngradeMark> MARK =
      Optional.of(
          new DowngradeMark(
              "v3.6.16", Instant.parse("2026-01-31T12:00:00Z"), Optional.of("digest")));

  /** A world that this test alone uses until it ends. */
  protected abstract WorkloadWorld world();

  @Test
  @DisplayName(
      "The version and the mark are set once, restart no pod, and are refused on an earlier look")
  void versionAndMark() {
    givenCluster(world(), 1);
    StatefulSetView before = set();
    String uid = pod(first).uid();
    assertDone(workload.setVersion(cluster, before, OLDER, MARK));
    assertDone(workload.setVersion(cluster, before, OLDER, MARK));
    assertRefused(workload.setVersion(cluster, before, "v3.5.35", MARK));
    world.settle(cluster);
    StatefulSetView marked = set();
    assertThat(marked.imageTag()).contains(OLDER);
    assertThat(marked.downgrade()).isEqualTo(MARK);
    assertThat(marked.generation()).isEqualTo(before.generation() + 1);
    assertThat(pod(first)).matches(PodView::outdated).returns(uid, PodView::uid);

    assertDone(workload.setVersion(cluster, marked, OLDER, Optional.empty()));
    assertRefused(workload.setVersion(cluster, marked, "v3.6.16", MARK));
    assertThat(set().downgrade()).isEmpty();
  }

  @Test
  @DisplayName("The digest of the template changes with the version, and returns with it")
  void digest() {
    givenCluster(world(), 1);
    assertDone(workload.setVersion(cluster, set(), "v3.6.16", MARK));
    Optional<String> before = set().templateDigest();
    assertDone(workload.setVersion(cluster, set(), OLDER, MARK));
    assertThat(set().templateDigest()).isPresent().isNotEqualTo(before);
    assertDone(workload.setVersion(cluster, set(), "v3.6.16", MARK));
    assertThat(set().templateDigest()).isEqualTo(before);
  }
}
