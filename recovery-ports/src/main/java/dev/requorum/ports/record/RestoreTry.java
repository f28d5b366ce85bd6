package dev.requorum.ports.record;

import dev.requorum.ports.Additions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A try to make the survivor's new directory. Each try has its own directory ({@link
 * Incident#newDirectory(int)}).
 *
 * @param number 1 for the first try
 * @param capacity of the survivor's volume at that time, in bytes; empty if it was not known
 * @param unusable the directory must not be used, and another try is needed: its pod failed, or the
 *     survivor ran since and may have new data
 * @param unusableFiles of a backup and its copy, the names of those that were damaged or missing
 *     when they were last tried
 * @param drains whether the try is to keep the entries that only the survivor's log has
 * @param whyNotDrained why such entries are not kept
 * @param kept what the directory is certain to have; empty if nothing is, and before the point of
 *     no return
 * @param endedSessions how many leases end before the survivor serves; empty if the leases were
 *     left as they were, and before the point of no return
 * @param replayed how far a continuous log was replayed; empty if none was, and before the point of
 *     no return
 * @param topUp empty if the survivor's timeline has no log, or a backup is restored
 * @param additions holds {@link #unseenTry}, {@link #furthestRevision} and {@link #statefulSet}
 */
public record RestoreTry(
    int number,
    OptionalLong capacity,
    boolean unusable,
    List<String> unusableFiles,
    boolean drains,
    Optional<String> whyNotDrained,
    Optional<Kept> kept,
    OptionalInt endedSessions,
    Optional<Replayed> replayed,
    Optional<TopUp> topUp,
    Additions additions) {

  private static final Additions.Key<Integer> UNSEEN_TRY =
      new Additions.Key<>("unseenTry", Integer.class);
  private static final Additions.Key<Long> FURTHEST_REVISION =
      new Additions.Key<>("furthestRevision", Long.class);
  private static final Additions.Key<String> STATEFUL_SET =
      new Additions.Key<>("statefulSet", String.class);

  /** Creates a try without additions. */
  public RestoreTry(
      int number,
      OptionalLong capacity,
      boolean unusable,
      List<String> unusableFiles,
      boolean drains,
      Optional<String> whyNotDrained,
      Optional<Kept> kept,
      OptionalInt endedSessions,
      Optional<Replayed> replayed,
      Optional<TopUp> topUp) {
    this(
        number,
        capacity,
        unusable,
        unusableFiles,
        drains,
        whyNotDrained,
        kept,
        endedSessions,
        replayed,
        topUp,
        Additions.none());
  }

  /** Creates a try that tops up nothing. */
  public RestoreTry(
      int number,
      OptionalLong capacity,
      boolean unusable,
      List<String> unusableFiles,
      boolean drains,
      Optional<String> whyNotDrained,
      Optional<Kept> kept,
      OptionalInt endedSessions,
      Optional<Replayed> replayed) {
    this(
        number,
        capacity,
        unusable,
        unusableFiles,
        drains,
        whyNotDrained,
        kept,
        endedSessions,
        replayed,
        Optional.empty());
  }

  /** Creates a try that has replayed no log. */
  public RestoreTry(
      int number,
      OptionalLong capacity,
      boolean unusable,
      List<String> unusableFiles,
      boolean drains,
      Optional<String> whyNotDrained,
      Optional<Kept> kept,
      OptionalInt endedSessions) {
    this(
        number,
        capacity,
        unusable,
        unusableFiles,
        drains,
        whyNotDrained,
        kept,
        endedSessions,
        Optional.empty());
  }

  /** Creates a try that has ended no sessions. */
  public RestoreTry(
      int number,
      OptionalLong capacity,
      boolean unusable,
      List<String> unusableFiles,
      boolean drains,
      Optional<String> whyNotDrained,
      Optional<Kept> kept) {
    this(
        number,
        capacity,
        unusable,
        unusableFiles,
        drains,
        whyNotDrained,
        kept,
        OptionalInt.empty());
  }

  /** Creates a try that does not drain. */
  public RestoreTry(
      int number, OptionalLong capacity, boolean unusable, List<String> unusableFiles) {
    this(number, capacity, unusable, unusableFiles, false, Optional.empty(), Optional.empty());
  }

  /** Creates a try before which no file was found damaged or missing. */
  public RestoreTry(int number, OptionalLong capacity, boolean unusable) {
    this(number, capacity, unusable, List.of());
  }

  public RestoreTry {
    if (number < 1) {
      throw new IllegalArgumentException("number must be 1 or more, not " + number);
    }
    unusableFiles = List.copyOf(unusableFiles);
  }

  public RestoreTry asUnusable() {
    return changed(copy -> copy.unusable = true);
  }

  public RestoreTry withUnusableFiles(List<String> names) {
    return changed(copy -> copy.unusableFiles = names);
  }

  /** The try after this one, on a volume of this capacity. */
  public RestoreTry next(OptionalLong now) {
    return new RestoreTry(
            number + 1, now, false, unusableFiles, drains, whyNotDrained, Optional.empty())
        .toppingUp(topUp)
        .changed(copy -> copy.additions = additions);
  }

  public RestoreTry draining() {
    return draining(true, Optional.empty());
  }

  public RestoreTry notDraining(String why) {
    return draining(false, Optional.of(why));
  }

  private RestoreTry draining(boolean whether, Optional<String> whyNot) {
    return changed(
        copy -> {
          copy.drains = whether;
          copy.whyNotDrained = whyNot;
        });
  }

  public RestoreTry keeping(Optional<Kept> certain) {
    return changed(copy -> copy.kept = certain);
  }

  public RestoreTry ending(OptionalInt sessions) {
    return changed(copy -> copy.endedSessions = sessions);
  }

  public RestoreTry replaying(Optional<Replayed> log) {
    return changed(copy -> copy.replayed = log);
  }

  public RestoreTry toppingUp(Optional<TopUp> log) {
    return changed(copy -> copy.topUp = log);
  }

  /**
   * The first try to restore a backup whose pod or claim was gone before its directory could be
   * used. That directory may be complete.
   */
  public Optional<Integer> unseenTry() {
    return additions.get(UNSEEN_TRY);
  }

  public RestoreTry withUnseenTry(Optional<Integer> first) {
    return changed(copy -> copy.additions = additions.with(UNSEEN_TRY, first));
  }

  /**
   * The highest revision at which this try to restore a backup, or an earlier one, was seen to end.
   * Empty if none got further than the plan says.
   */
  public Optional<Long> furthestRevision() {
    return additions.get(FURTHEST_REVISION);
  }

  public RestoreTry withFurthestRevision(Optional<Long> revision) {
    return changed(copy -> copy.additions = additions.with(FURTHEST_REVISION, revision));
  }

  /**
   * The uid and generation of the StatefulSet when this try was ordered, as {@code uid/generation}.
   * Empty if a backup is restored, or an earlier release has ordered it. If its directory is lost
   * and comes back, they are noted anew when members are pointed to it.
   */
  public Optional<String> statefulSet() {
    return additions.get(STATEFUL_SET);
  }

  public RestoreTry withStatefulSet(Optional<String> then) {
    return changed(copy -> copy.additions = additions.with(STATEFUL_SET, then));
  }

  private RestoreTry changed(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return draft.build();
  }

  private final class Draft {
    boolean unusable = unusable();
    List<String> unusableFiles = unusableFiles();
    boolean drains = drains();
    Optional<String> whyNotDrained = whyNotDrained();
    Optional<Kept> kept = kept();
    OptionalInt endedSessions = endedSessions();
    Optional<Replayed> replayed = replayed();
    Optional<TopUp> topUp = topUp();
    Additions additions = additions();

    RestoreTry build() {
      return new RestoreTry(
          number,
          capacity,
          unusable,
          unusableFiles,
          drains,
          whyNotDrained,
          kept,
          endedSessions,
          replayed,
          topUp,
          additions);
    }
  }
}
