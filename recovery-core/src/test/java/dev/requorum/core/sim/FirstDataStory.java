package dev.requorum.core.sim;

import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.bootstrap.BootstrapStep;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The time before a cluster's members first start. The owner changes the manifest, buckets fail,
 * pods are deleted, and the operator dies before an act or before it writes the status. Then all is
 * mended, and the cluster must start with the right data.
 */
final class FirstDataStory {

  private static final int TROUBLED_ROUNDS = 25;
  private static final int ROUNDS = 60;
  private static final Duration ROUND = Duration.ofSeconds(20);

  private static final class Death extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final SplittableRandom chance;
  private final Report report;
  private final NewClaim claim;

  FirstDataStory(long seed, Report report) {
    this.chance = new SplittableRandom(seed);
    this.report = report;
    this.claim = new NewClaim(report);
  }

  void play() {
    int owner = chance.nextInt(4);
    if (owner < 2) {
      claim.createByOwner(owner == 0);
    }
    claim.askFor(Optional.of(source()));
    claim.bucket = bucket();
    for (int round = 0; round < ROUNDS; round++) {
      boolean troubled = round < TROUBLED_ROUNDS;
      if (troubled) {
        meddle();
      } else {
        claim.bucket = NewClaim.Bucket.HAS_DATA;
      }
      if (starts(troubled)) {
        mustHaveTheRightData();
        return;
      }
      claim.pass(ROUND);
    }
    report.broken(
        RightFirstData.class, "a new cluster never started: " + Bootstrap.decide(claim.observe()));
  }

  /** Only a claim with data can be a copy. */
  private Source source() {
    return Event.pick(Source.values(), chance.nextInt(claim.hasMembersData ? 3 : 2));
  }

  private NewClaim.Bucket bucket() {
    return Event.pick(NewClaim.Bucket.values(), chance.nextInt(4));
  }

  private void meddle() {
    switch (chance.nextInt(20)) {
      case 0 -> claim.askFor(Optional.empty());
      case 1 -> claim.askFor(Optional.of(source()));
      case 2, 3 -> claim.bucket = bucket();
      case 4 -> claim.askForAnotherSize();
      case 5 -> claim.deletePod();
      default -> {}
    }
  }

  private boolean starts(boolean mayDie) {
    Interceptor mortal =
        call -> {
          dieByChance(mayDie);
          return call.proceed();
        };
    try {
      BootstrapStep.Next next =
          Bootstrap.advance(mortal.wrap(FirstData.class, claim), RecoveryRecord.empty());
      report.detail("before the first start: %s", next);
      dieByChance(mayDie);
      if (next instanceof BootstrapStep.Hold hold) {
        claim.reported = Optional.of(hold.reason());
      }
      return next instanceof BootstrapStep.Start;
    } catch (Death death) {
      return false;
    }
  }

  private void dieByChance(boolean mayDie) {
    if (mayDie && chance.nextInt(8) == 0) {
      throw new Death();
    }
  }

  private void mustHaveTheRightData() {
    boolean hasData = claim.isRestored() || claim.hasMembersData;
    boolean mayBeEmpty =
        claim
            .source
            .map(source -> source == Source.BACKUP_OR_EMPTY && claim.sawNoBackup)
            .orElse(true);
    report.checked.add(RightFirstData.class);
    report.count(hasData ? "clusters that began with data" : "clusters that began empty");
    if (!hasData && !mayBeEmpty) {
      report.broken(
          RightFirstData.class, "a new cluster started empty although its manifest names data");
    }
    if (!hasData && !claim.observe().claimsWithData().isEmpty()) {
      report.broken(
          RightFirstData.class,
          "a new cluster takes the claim of a failed bootstrap for data, and cannot start");
    }
    if (claim.hasPod()) {
      report.broken(
          RightFirstData.class, "members start beside a pod that may write to their claim");
    }
  }
}
