package dev.requorum.core.bootstrap;

import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The voters of a former cluster as its latest disk lists them, and what the claims have of them.
 */
record FormerVoters(
    ClusterId cluster,
    List<MemberId> voters,
    Map<String, MemberId> ids,
    List<OldClaim> claims,
    Optional<String> directory) {

  /** On record for a voter without a claim, so that none which is made later counts as its own. */
  private static final String NO_CLAIM = "none";

  /** Empty if no disk of this cluster has a database. All files must be understood. */
  static Optional<FormerVoters> of(
      ClusterId cluster, List<OldClaim> claims, Optional<String> directory) {
    return disksOf(cluster, claims, directory)
        .filter(data -> content(data).database().isPresent())
        .max(Comparator.comparing(data -> content(data).lastUsableEntry().orElseThrow()))
        .map(
            latest ->
                new FormerVoters(
                    cluster,
                    OneHistory.voters(content(latest)),
                    latest.members(),
                    claims,
                    directory));
  }

  private static Stream<FoundData> disksOf(
      ClusterId cluster, List<OldClaim> claims, Optional<String> directory) {
    return claims.stream()
        .flatMap(claim -> claim.in(directory).stream())
        .filter(
            data ->
                content(data).owner().filter(owner -> owner.cluster().equals(cluster)).isPresent());
  }

  /** The voters whose claim has their data, even if that is damaged. */
  List<String> withData() {
    return names().filter(name -> disk(name).isPresent()).toList();
  }

  boolean areMajority() {
    return withData().size() >= QuorumRule.majority(voters.size());
  }

  /**
   * Whether a voter has a claim on which it cannot start. Only a member on record is replaced for
   * that.
   */
  boolean haveUselessClaim() {
    return names()
        .anyMatch(
            name -> claim(name).isPresent() && disk(name).filter(FormerVoters::isWhole).isEmpty());
  }

  LastKnown known() {
    List<FoundData> whole =
        disksOf(cluster, claims, directory).filter(data -> isWhole(content(data))).toList();
    List<KnownMember> members =
        ids.entrySet().stream()
            .filter(one -> voters.contains(one.getValue()))
            .map(one -> known(one.getKey(), one.getValue()))
            .toList();
    return new LastKnown(
        true, Optional.of(cluster), members, directory, !new OneHistory(whole).holds());
  }

  private KnownMember known(String name, MemberId id) {
    return new KnownMember(
        id,
        name,
        false,
        Optional.of(claim(name).map(OldClaim::uid).orElse(NO_CLAIM)),
        Optional.empty(),
        disk(name).flatMap(DiskContent::database).map(DiskContent.Database::revision).orElse(1L),
        Optional.empty());
  }

  private Stream<String> names() {
    return ids.entrySet().stream()
        .filter(one -> voters.contains(one.getValue()))
        .map(Map.Entry::getKey)
        .sorted();
  }

  private Optional<OldClaim> claim(String name) {
    return claims.stream().filter(claim -> claim.member().equals(name)).findAny();
  }

  private Optional<DiskContent> disk(String name) {
    return claim(name)
        .flatMap(claim -> claim.in(directory))
        .map(FormerVoters::content)
        .filter(disk -> disk.state() != DiskContent.State.EMPTY)
        .filter(
            disk ->
                disk.owner().stream()
                    .allMatch(
                        owner ->
                            owner.cluster().equals(cluster)
                                && owner.member().equals(ids.get(name))));
  }

  private static boolean isWhole(DiskContent disk) {
    return disk.state() == DiskContent.State.WHOLE;
  }

  private static DiskContent content(FoundData data) {
    return data.content().orElseThrow();
  }
}
