package dev.requorum.core.internal.quorum;

import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.ClusterGoal;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Tells the pod of a task where the voters are. */
public final class VoterUrls {

  private VoterUrls() {}

  /** The client URLs of the voters by their names, the leader first. */
  public static Map<String, URI> of(ClusterGoal goal, Assessment assessment) {
    Map<String, URI> urls = new LinkedHashMap<>();
    assessment.voters().stream()
        .sorted(Comparator.comparing(voter -> !assessment.leader().equals(Optional.of(voter.id()))))
        .forEach(voter -> urls.put(voter.name(), goal.clientUrl(voter.name())));
    return urls;
  }
}
