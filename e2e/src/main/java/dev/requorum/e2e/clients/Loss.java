package dev.requorum.e2e.clients;

import dev.requorum.fabric8.status.DataLossStatus;
import dev.requorum.fabric8.status.IncidentStatus;
import dev.requorum.ports.record.Survivor;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The operator's account of one loss. Times are of {@link System#nanoTime}, by the clock of the
 * clients and not of the operator.
 *
 * @param survivor the id that it had before
 * @param membersBefore the ids of all voters before
 * @param retained the newest revision that was kept, counted as before
 * @param exactly whether nothing later was kept; unknown if the survivor could not be asked before
 * @param bump by how much a restore raised the revision
 * @param atLeast so many revisions are lost for certain
 * @param detectedAt when the loss was first reported
 * @param committedAt when the rebuild was first reported
 */
public record Loss(
    String incident,
    String clusterBefore,
    String clusterAfter,
    String survivor,
    Set<String> membersBefore,
    long retained,
    boolean exactly,
    boolean drained,
    long bump,
    long atLeast,
    long detectedAt,
    long committedAt) {

  /** The account of an incident that has one. */
  public static Loss of(IncidentStatus incident, long detectedAt, long committedAt) {
    DataLossStatus loss = incident.dataLoss;
    // A continuous log has only what was committed, and ends with a known revision.
    boolean replayed = incident.restore != null && incident.restore.replayed != null;
    boolean drained = !replayed && incident.restore != null && incident.restore.drains != null;
    return new Loss(
        incident.id,
        loss.clusterIdBefore,
        loss.clusterIdAfter,
        loss.memberId,
        loss.lastSeen.stream().map(seen -> seen.memberId).collect(Collectors.toSet()),
        loss.retainedRevision,
        replayed
            || (!Survivor.Basis.LAST_SEEN.word().equals(incident.plan.survivor.basis) && !drained),
        drained,
        loss.revisionBump,
        loss.lostRevisionsAtLeast,
        detectedAt,
        committedAt);
  }

  /**
   * Whether an answer is from before the rebuild, if the cluster kept its id: the other members of
   * before never belong to the new one, and the survivor does once the rebuild has begun.
   */
  boolean isBefore(Answer answer, long returned) {
    boolean lost = !answer.memberId().equals(survivor) && membersBefore.contains(answer.memberId());
    return lost || returned <= committedAt;
  }
}
