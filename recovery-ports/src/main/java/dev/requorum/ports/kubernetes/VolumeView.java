package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * A member's PersistentVolumeClaim. A claim that was deleted and recreated has another uid: the
 * data is gone although the name is there, unless it {@linkplain #isOf has} the same volume.
 *
 * <p>With {@link Storage#EPHEMERAL} there is one for each pod, whose uid is the pod's. With {@link
 * Storage#SHARED_CLAIM} there is one for each pod too, whose uid is the shared claim's.
 *
 * @param member the pod that the claim belongs to
 * @param youngerThanSet it was created after the current StatefulSet. If that StatefulSet started
 *     sealed, no member ever had data on the claim. False if unknown
 * @param capacity bytes, as far as Kubernetes knows; empty until it is bound
 * @param marks the marks that describe its data
 * @param persistentVolume its volume; empty if it is unbound, or if the member has no claim of its
 *     own
 * @param unwanted whether its owner asked to replace it
 * @param additions holds {@link #made}
 */
public record VolumeView(
    String claim,
    String member,
    String uid,
    boolean bound,
    boolean terminating,
    boolean youngerThanSet,
    OptionalLong capacity,
    VolumeMarks marks,
    Optional<PersistentVolumeView> persistentVolume,
    boolean unwanted,
    Additions additions) {

  private static final Additions.Key<Instant> MADE = new Additions.Key<>("made", Instant.class);

  /** Creates a view without additions. */
  public VolumeView(
      String claim,
      String member,
      String uid,
      boolean bound,
      boolean terminating,
      boolean youngerThanSet,
      OptionalLong capacity,
      VolumeMarks marks,
      Optional<PersistentVolumeView> persistentVolume,
      boolean unwanted) {
    this(
        claim,
        member,
        uid,
        bound,
        terminating,
        youngerThanSet,
        capacity,
        marks,
        persistentVolume,
        unwanted,
        Additions.none());
  }

  /** Creates a view of a claim that is not unwanted. */
  public VolumeView(
      String claim,
      String member,
      String uid,
      boolean bound,
      boolean terminating,
      boolean youngerThanSet,
      OptionalLong capacity,
      VolumeMarks marks,
      Optional<PersistentVolumeView> persistentVolume) {
    this(
        claim,
        member,
        uid,
        bound,
        terminating,
        youngerThanSet,
        capacity,
        marks,
        persistentVolume,
        false);
  }

  /** Creates a view without marks, capacity or PersistentVolume. */
  public VolumeView(
      String claim,
      String member,
      String uid,
      boolean bound,
      boolean terminating,
      boolean youngerThanSet) {
    this(
        claim,
        member,
        uid,
        bound,
        terminating,
        youngerThanSet,
        OptionalLong.empty(),
        VolumeMarks.none(),
        Optional.empty());
  }

  /** Creates a view of a claim of unknown age. */
  public VolumeView(String claim, String member, String uid, boolean bound, boolean terminating) {
    this(claim, member, uid, bound, terminating, false);
  }

  /**
   * When the claim was created; empty if that is unknown, or the member has no claim of its own.
   */
  public Optional<Instant> made() {
    return additions.get(MADE);
  }

  public VolumeView withMade(Optional<Instant> time) {
    return with(marks, persistentVolume, additions.with(MADE, time));
  }

  public VolumeView marked(VolumeMarks next) {
    return with(next, persistentVolume, additions);
  }

  /** Returns its marks with only the needed kept directories. */
  public VolumeMark keeping(Predicate<KeptDirectory> needed) {
    List<KeptDirectory> kept = marks.kept().stream().filter(needed).toList();
    return new VolumeMark(
        member, uid, new VolumeMarks(marks.directory(), marks.member(), kept, marks.cluster()));
  }

  public VolumeView boundTo(PersistentVolumeView volume) {
    return with(marks, Optional.of(volume), additions);
  }

  private VolumeView with(
      VolumeMarks nextMarks, Optional<PersistentVolumeView> nextVolume, Additions nextAdditions) {
    return new VolumeView(
        claim,
        member,
        uid,
        bound,
        terminating,
        youngerThanSet,
        capacity,
        nextMarks,
        nextVolume,
        unwanted,
        nextAdditions);
  }

  /** Whether this is the volume of the given claim, even if that claim was deleted. */
  public boolean isOf(String claimUid) {
    return uid.equals(claimUid)
        || persistentVolume
            .flatMap(volume -> PersistentVolumeView.firstClaim(volume.name()))
            .equals(Optional.of(claimUid));
  }

  /** See {@link Reach#isStranded}; false if unknown. */
  public boolean isStranded() {
    return reach().filter(Reach::isStranded).isPresent();
  }

  /** Whether its PersistentVolume is known to have this reach. */
  public boolean is(Reach reach) {
    return reach().equals(Optional.of(reach));
  }

  private Optional<Reach> reach() {
    return persistentVolume.flatMap(volume -> volume.reach().value());
  }
}
