package dev.requorum.ports.record;

import dev.requorum.ports.Additions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The plan of a recovery, and the evidence that it is based on.
 *
 * @param why why this strategy, if it is not the requested or default one; else empty
 * @param revisionBump by how much a restore raises the revision; 0 if nothing is restored
 * @param passedOver members with later data that did not come back in time
 * @param databaseBytes the database size that the survivor reported; empty if unknown, as in older
 *     records
 * @param backup what the cluster is rebuilt from if no member has its data; empty for the
 *     survivor's own
 * @param hash 16 hexadecimal digits that cover the plan and its evidence. An approval names the
 *     hash, so it applies to no other plan
 * @param drains whether the survivor's log has entries that its database lacks
 * @param unusableVolumes the uids of the voters' claims whose database was found damaged or missing
 * @param complete whether the disks show that the survivor has every acknowledged write. That is
 *     checked again when no member can run
 * @param request present if a human takes a running cluster back to the backup's revision
 * @param additions holds {@link #doubtfulVolumes}
 */
public record RecoveryPlan(
    Strategy strategy,
    String why,
    Survivor survivor,
    long revisionBump,
    List<PassedOver> passedOver,
    OptionalLong databaseBytes,
    Optional<Backup> backup,
    String hash,
    boolean drains,
    List<String> unusableVolumes,
    boolean complete,
    Optional<RestoreRequest> request,
    Additions additions) {

  private static final Additions.Key<Volumes> DOUBTFUL =
      new Additions.Key<>("doubtfulVolumes", Volumes.class);

  private record Volumes(List<String> names) {}

  /** Creates a plan without additions. */
  public RecoveryPlan(
      Strategy strategy,
      String why,
      Survivor survivor,
      long revisionBump,
      List<PassedOver> passedOver,
      OptionalLong databaseBytes,
      Optional<Backup> backup,
      String hash,
      boolean drains,
      List<String> unusableVolumes,
      boolean complete,
      Optional<RestoreRequest> request) {
    this(
        strategy,
        why,
        survivor,
        revisionBump,
        passedOver,
        databaseBytes,
        backup,
        hash,
        drains,
        unusableVolumes,
        complete,
        request,
        Additions.none());
  }

  /** Creates a plan for a cluster that has lost its quorum. */
  public RecoveryPlan(
      Strategy strategy,
      String why,
      Survivor survivor,
      long revisionBump,
      List<PassedOver> passedOver,
      OptionalLong databaseBytes,
      Optional<Backup> backup,
      String hash,
      boolean drains,
      List<String> unusableVolumes,
      boolean complete) {
    this(
        strategy,
        why,
        survivor,
        revisionBump,
        passedOver,
        databaseBytes,
        backup,
        hash,
        drains,
        unusableVolumes,
        complete,
        Optional.empty());
  }

  /** Creates a plan that may lose writes. */
  public RecoveryPlan(
      Strategy strategy,
      String why,
      Survivor survivor,
      long revisionBump,
      List<PassedOver> passedOver,
      OptionalLong databaseBytes,
      Optional<Backup> backup,
      String hash,
      boolean drains,
      List<String> unusableVolumes) {
    this(
        strategy,
        why,
        survivor,
        revisionBump,
        passedOver,
        databaseBytes,
        backup,
        hash,
        drains,
        unusableVolumes,
        false);
  }

  /** Creates a plan for which no disk was read. */
  public RecoveryPlan(
      Strategy strategy,
      String why,
      Survivor survivor,
      long revisionBump,
      List<PassedOver> passedOver,
      OptionalLong databaseBytes,
      Optional<Backup> backup,
      String hash) {
    this(
        strategy,
        why,
        survivor,
        revisionBump,
        passedOver,
        databaseBytes,
        backup,
        hash,
        false,
        List.of());
  }

  /** Creates a plan that uses the survivor's own data. */
  public RecoveryPlan(
      Strategy strategy,
      String why,
      Survivor survivor,
      long revisionBump,
      List<PassedOver> passedOver,
      OptionalLong databaseBytes,
      String hash) {
    this(strategy, why, survivor, revisionBump, passedOver, databaseBytes, Optional.empty(), hash);
  }

  /** Creates a plan with an unknown database size. */
  public RecoveryPlan(
      Strategy strategy,
      String why,
      Survivor survivor,
      long revisionBump,
      List<PassedOver> passedOver,
      String hash) {
    this(strategy, why, survivor, revisionBump, passedOver, OptionalLong.empty(), hash);
  }

  public RecoveryPlan {
    passedOver = List.copyOf(passedOver);
    unusableVolumes = List.copyOf(unusableVolumes);
    if (revisionBump < 0) {
      throw new IllegalArgumentException("revisionBump must be 0 or more, not " + revisionBump);
    }
  }

  /**
   * The names of the PersistentVolumes that may have later writes than the backup. The rebuild
   * begins only after a human has accepted that.
   */
  public List<String> doubtfulVolumes() {
    return additions.get(DOUBTFUL).map(Volumes::names).orElse(List.of());
  }

  public RecoveryPlan withDoubtfulVolumes(List<String> names) {
    Optional<Volumes> volumes =
        names.isEmpty() ? Optional.empty() : Optional.of(new Volumes(List.copyOf(names)));
    return copy(hash, additions.with(DOUBTFUL, volumes));
  }

  public RecoveryPlan withHash(String other) {
    return copy(other, additions);
  }

  private RecoveryPlan copy(String newHash, Additions newAdditions) {
    return new RecoveryPlan(
        strategy,
        why,
        survivor,
        revisionBump,
        passedOver,
        databaseBytes,
        backup,
        newHash,
        drains,
        unusableVolumes,
        complete,
        request,
        newAdditions);
  }

  /** What the cluster is rebuilt from, in words: the name of its survivor, or the backup. */
  public String source() {
    return backup
        .map(
            one ->
                request.isPresent()
                    ? "revision %d of %s".formatted(one.revision(), one.takenAt())
                    : one.inWords())
        .orElseGet(survivor::name);
  }

  /** Whether it uses a backup because no member has its data. */
  public boolean followsLossOfAllData() {
    return backup.isPresent() && request.isEmpty();
  }
}
