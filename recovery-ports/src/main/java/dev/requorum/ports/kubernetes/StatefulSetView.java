package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster's StatefulSet as it was read.
 *
 * @param generation {@code metadata.generation}
 * @param calledOff the incident of the last rebuild that was called off; see {@link
 *     Workload#callOff}
 * @param armedFor the value of the annotation {@code operator.etcd.io/force-new-cluster}: the
 *     incident it was armed for
 * @param forceFlag whether the pod template starts etcd with {@code --force-new-cluster}
 * @param storage where its members keep their data
 * @param imageTag the tag of the image that the pod template runs etcd from, by convention its
 *     version; empty if the image is not named by a tag
 * @param serving how members serve according to the pod template
 * @param toRestart the uids of pods to restart although their template is current
 * @param additions holds {@link #loginsRevokedAt}, {@link #downgrade} and {@link #templateDigest}
 */
public record StatefulSetView(
    String uid,
    long generation,
    Optional<String> calledOff,
    OrdinalWindow window,
    Optional<String> armedFor,
    boolean forceFlag,
    Storage storage,
    Optional<String> imageTag,
    Serving serving,
    Set<String> toRestart,
    Additions additions) {

  private static final Additions.Key<String> LOGINS_REVOKED_AT =
      new Additions.Key<>("loginsRevokedAt", String.class);
  private static final Additions.Key<DowngradeMark> DOWNGRADE =
      new Additions.Key<>("downgrade", DowngradeMark.class);
  private static final Additions.Key<String> TEMPLATE_DIGEST =
      new Additions.Key<>("templateDigest", String.class);

  /** Creates a view without additions. */
  public StatefulSetView(
      String uid,
      long generation,
      Optional<String> calledOff,
      OrdinalWindow window,
      Optional<String> armedFor,
      boolean forceFlag,
      Storage storage,
      Optional<String> imageTag,
      Serving serving,
      Set<String> toRestart) {
    this(
        uid,
        generation,
        calledOff,
        window,
        armedFor,
        forceFlag,
        storage,
        imageTag,
        serving,
        toRestart,
        Additions.none());
  }

  /** Creates a view without an image tag. */
  public StatefulSetView(
      String uid,
      long generation,
      OrdinalWindow window,
      Optional<String> armedFor,
      boolean forceFlag,
      Storage storage) {
    this(uid, generation, window, armedFor, forceFlag, storage, Optional.empty());
  }

  /** Creates a view without TLS, pending restarts, or a rebuild that was called off. */
  public StatefulSetView(
      String uid,
      long generation,
      OrdinalWindow window,
      Optional<String> armedFor,
      boolean forceFlag,
      Storage storage,
      Optional<String> imageTag) {
    this(
        uid,
        generation,
        Optional.empty(),
        window,
        armedFor,
        forceFlag,
        storage,
        imageTag,
        Serving.PLAIN_TEXT,
        Set.of());
  }

  public StatefulSetView {
    toRestart = Set.copyOf(toRestart);
  }

  /**
   * Whether an action based on this view may still change the StatefulSet: its spec and its mark of
   * a downgrade are the same, and no rebuild was called off since. Its status may have changed.
   */
  public boolean isStill(StatefulSetView now) {
    return uid.equals(now.uid)
        && generation == now.generation
        && calledOff.equals(now.calledOff)
        && downgrade().equals(now.downgrade());
  }

  /** Whether the flag or its annotation is set. */
  public boolean armed() {
    return forceFlag || armedFor.isPresent();
  }

  /** When a rotation last took logins back (RFC 3339); empty if none has. */
  public Optional<String> loginsRevokedAt() {
    return additions.get(LOGINS_REVOKED_AT);
  }

  public StatefulSetView withLoginsRevokedAt(Optional<String> time) {
    return with(additions.with(LOGINS_REVOKED_AT, time));
  }

  /** Empty unless a downgrade is under way. */
  public Optional<DowngradeMark> downgrade() {
    return additions.get(DOWNGRADE);
  }

  public StatefulSetView withDowngrade(Optional<DowngradeMark> mark) {
    return with(additions.with(DOWNGRADE, mark));
  }

  /**
   * Is equal for equal pod templates, and only for those. May be empty unless a downgrade is under
   * way.
   */
  public Optional<String> templateDigest() {
    return additions.get(TEMPLATE_DIGEST);
  }

  public StatefulSetView withTemplateDigest(Optional<String> digest) {
    return with(additions.with(TEMPLATE_DIGEST, digest));
  }

  /** Whether a downgrade has returned to the pod template with which all members ran before. */
  public boolean hasProvenTemplate() {
    return templateDigest().isPresent()
        && templateDigest().equals(downgrade().flatMap(DowngradeMark::provenTemplate));
  }

  private StatefulSetView with(Additions next) {
    return new StatefulSetView(
        uid,
        generation,
        calledOff,
        window,
        armedFor,
        forceFlag,
        storage,
        imageTag,
        serving,
        toRestart,
        next);
  }
}
