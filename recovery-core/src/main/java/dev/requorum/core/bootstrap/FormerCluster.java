package dev.requorum.core.bootstrap;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.volumes.CopiedData;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.record.LastKnown;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides how a new cluster starts on the volumes that a former one of its name has left, or that
 * were restored from snapshots. It changes no data.
 *
 * <p>The members start as they are if a majority of the voters has data of one history. If that is
 * of different moments, the cluster is rebuilt from the best disk. Otherwise no member starts, and
 * the message names what was found.
 *
 * @param named the newest directory that the annotations of the claims name
 */
public record FormerCluster(List<OldClaim> claims, Optional<String> named) {

  /** What follows. */
  public sealed interface Next {}

  /**
   * The objects of the members may be created.
   *
   * @param directory empty for the top one
   * @param known has to be stored before that, if the members cannot simply start
   */
  public record Start(Optional<String> directory, Optional<LastKnown> known) implements Next {}

  /** No member may start until a human has corrected something. */
  public record Refusal(Reason reason, String message) implements Next {}

  public FormerCluster {
    claims = claims.stream().sorted(Comparator.comparing(OldClaim::member)).toList();
  }

  /** For volumes on which no etcd runs. */
  public Next decide() {
    return NextStep.<Next>first(
            () -> copied().map(Next.class::cast),
            this::misplaced,
            this::withoutData,
            this::notUnderstood)
        .orElseGet(this::byMajority);
  }

  /**
   * Refuses only copies. That is all that a reading can tell while members run, or a record knows
   * them.
   */
  public Next unlessCopied() {
    return copied().map(Next.class::cast).orElseGet(() -> new Start(directory(), Optional.empty()));
  }

  /** Claims that are written by hand name none. */
  private Optional<String> directory() {
    return named.or(
        () -> DataCheck.newest(claims.stream().flatMap(OldClaim::usedDirectories).toList()));
  }

  private Stream<FoundData> data() {
    return claims.stream().flatMap(claim -> claim.in(directory()).stream());
  }

  private Optional<Refusal> copied() {
    return Stream.concat(data(), claims.stream().flatMap(claim -> claim.misplaced().stream()))
        .flatMap(data -> data.original().stream())
        .findFirst()
        .map(
            original -> new Refusal(Reason.COPIED_VOLUMES, CopiedData.advice(original.toString())));
  }

  private Optional<Next> misplaced() {
    return claims.stream()
        .flatMap(
            claim ->
                claim
                    .misplaced()
                    .map(
                        data ->
                            refusal(
                                "Claim %s has data in directory %s, but %s looks for it in directory %<s. Bind each volume to the claim of its member"
                                    .formatted(
                                        claim.claim(), Words.quote(data.path()), claim.member())))
                    .stream())
        .findFirst();
  }

  private Optional<Next> withoutData() {
    if (data().findAny().isPresent()) {
      return Optional.empty();
    }
    List<String> paths =
        claims.stream().flatMap(claim -> claim.found().stream()).map(FoundData::path).toList();
    return Optional.of(
        refusal(
            paths.isEmpty()
                ? "No data of etcd was found on %s. Bind the volumes that have it, or put these aside to start empty"
                    .formatted(Messages.names(claims.stream().map(OldClaim::claim).toList()))
                : Words.around(
                    "No volume has data in %s, but there is some in: "
                        .formatted(Words.directory(directory())),
                    Messages.names(paths),
                    ". Name the right directory on the claims")));
  }

  /**
   * The files of a later etcd must not keep its cluster from starting. The voters are compared
   * afterwards.
   */
  private Optional<Next> notUnderstood() {
    return data().allMatch(data -> data.content().isPresent())
        ? Optional.empty()
        : Optional.of(new Start(directory(), Optional.empty()));
  }

  private Next byMajority() {
    List<FormerVoters> all =
        data()
            .flatMap(data -> data.content().flatMap(DiskContent::owner).stream())
            .map(DiskContent.Owner::cluster)
            .distinct()
            .flatMap(cluster -> FormerVoters.of(cluster, claims, directory()).stream())
            .toList();
    List<FormerVoters> majorities = all.stream().filter(FormerVoters::areMajority).toList();
    if (majorities.size() == 1) {
      FormerVoters voters = majorities.get(0);
      return new Start(
          directory(),
          Optional.of(voters.known())
              .filter(known -> known.diverged() || voters.haveUselessClaim()));
    }
    if (all.isEmpty()) {
      return refusal(
          "The data in %s is damaged on each volume. Restore a backup in another cluster"
              .formatted(Words.directory(directory())));
    }
    return refusal(
        all.size() == 1
            ? "Only %s of %d voters have data in %s. Bring the other volumes back, or start from one with spec.bootstrap.volumes"
                .formatted(
                    Messages.names(all.get(0).withData()),
                    all.get(0).voters().size(),
                    Words.directory(directory()))
            : Words.around(
                "The volumes are of different clusters: ",
                all.stream()
                    .map(one -> "%s (%s)".formatted(Messages.names(one.withData()), one.cluster()))
                    .collect(Collectors.joining(", ")),
                ". Put those of all but one aside"));
  }

  private static Next refusal(String message) {
    return new Refusal(Reason.FORMER_DATA_UNUSABLE, message);
  }
}
