package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The writes that humans have given up. An approval holds for one incident, and for the writes that
 * a volume had at that moment. It covers the volumes that the plan or the question has named. If
 * the question was whether a restore may end before the log does, it covers the later revisions on
 * each volume, except on one that a human has bound again.
 */
final class Approvals {
  private static final Pattern HASH = Pattern.compile("=([0-9a-f]+)$");
  private static final Pattern ENDS_EARLY =
      Pattern.compile("The restore ends at|and no log, losing");

  private record GivenUp(String incident, Volume volume, BitSet writes) {}

  private final Map<String, String> questionsByHash = new HashMap<>();
  private final List<GivenUp> givenUp = new ArrayList<>();
  private final World world;

  Approvals(World world) {
    this.world = world;
  }

  void decided(Decision decision) {
    if (decision.blocked()) {
      Matcher hash = HASH.matcher(decision.message());
      if (hash.find()) {
        questionsByHash.put(hash.group(1), decision.message());
      }
    }
  }

  /** A human approves the plan that this incident has now. */
  void approves(Incident incident) {
    RecoveryPlan plan = incident.plan().orElseThrow();
    String question = questionsByHash.getOrDefault(plan.hash(), "");
    world
        .kube
        .claimsWithVolume()
        .filter(claim -> isShown(claim, plan, question))
        .forEach(claim -> givenUp.add(new GivenUp(incident.id(), claim.volume, writesOn(claim))));
  }

  private boolean isShown(Claim claim, RecoveryPlan plan, String question) {
    return plan.doubtfulVolumes().contains(claim.volume.name)
        || question.contains("PersistentVolume " + claim.volume.name + " ")
        || memberOf(claim).anyMatch(name -> question.contains(name + " has a former volume"))
        || (ENDS_EARLY.matcher(question).find() && !world.kube.wasBoundAgain(claim.volume));
  }

  private Stream<String> memberOf(Claim claim) {
    return world.kube.claims.entrySet().stream()
        .filter(one -> one.getValue() == claim)
        .map(Map.Entry::getKey);
  }

  private static BitSet writesOn(Claim claim) {
    BitSet all = new BitSet();
    claim.directories.values().forEach(data -> all.or(data.writes));
    return all;
  }

  /** The writes of this data on this claim that no approval of the current incident covers. */
  BitSet notGivenUp(Claim claim, DataDir data) {
    BitSet left = (BitSet) data.writes.clone();
    on(claim).forEach(one -> left.andNot(one.writes));
    return left;
  }

  /** Whether a human has bound a volume that no member was last seen with, and has given it up. */
  boolean isFoundAndGivenUp(Claim claim) {
    return world.kube.wasBoundAgain(claim.volume)
        && on(claim).findAny().isPresent()
        && !claim.holds(data -> !notGivenUp(claim, data).isEmpty())
        && world.volumesOfMembers().noneMatch(claim::equals);
  }

  private Stream<GivenUp> on(Claim claim) {
    Optional<String> incident = world.record().ongoing().map(Incident::id);
    return givenUp.stream()
        .filter(one -> one.volume == claim.volume && incident.equals(Optional.of(one.incident)));
  }
}
