package dev.requorum.ports;

import dev.requorum.ports.restore.RestorePoint;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The desired membership and recovery settings of a cluster.
 *
 * @param size the number of voting members wanted, 1 or more
 * @param scheme the scheme of the members' URLs
 * @param acknowledgedIncident the incident whose data loss a human acknowledges; empty if none
 * @param recovery what may be done when the quorum is lost
 * @param domain the DNS domain in the members' names
 * @param vocabulary how messages refer to the cluster's resource
 * @param compareAfter the voters' hashes are compared, unless that was done since this time
 */
public record ClusterGoal(
    ClusterRef cluster,
    int size,
    Scheme scheme,
    Optional<String> acknowledgedIncident,
    RecoveryWish recovery,
    String domain,
    Vocabulary vocabulary,
    Optional<Instant> compareAfter) {

  /** The annotation of an EtcdCluster by which a human acknowledges an incident's data loss. */
  public static final String ACKNOWLEDGED_BY = "operator.etcd.io/acknowledge-data-loss";

  /** Creates a goal that asks for no comparison. */
  public ClusterGoal(
      ClusterRef cluster,
      int size,
      Scheme scheme,
      Optional<String> acknowledgedIncident,
      RecoveryWish recovery,
      String domain,
      Vocabulary vocabulary) {
    this(
        cluster,
        size,
        scheme,
        acknowledgedIncident,
        recovery,
        domain,
        vocabulary,
        Optional.empty());
  }

  /** Creates a goal whose messages refer to an EtcdCluster. */
  public ClusterGoal(
      ClusterRef cluster,
      int size,
      Scheme scheme,
      Optional<String> acknowledgedIncident,
      RecoveryWish recovery,
      String domain) {
    this(cluster, size, scheme, acknowledgedIncident, recovery, domain, Vocabulary.ETCD_CLUSTER);
  }

  /** Creates a goal in the domain {@value ClusterRef#DEFAULT_DOMAIN}. */
  public ClusterGoal(
      ClusterRef cluster,
      int size,
      Scheme scheme,
      Optional<String> acknowledgedIncident,
      RecoveryWish recovery) {
    this(cluster, size, scheme, acknowledgedIncident, recovery, ClusterRef.DEFAULT_DOMAIN);
  }

  /** Creates a goal with the default recovery settings. */
  public ClusterGoal(
      ClusterRef cluster, int size, Scheme scheme, Optional<String> acknowledgedIncident) {
    this(cluster, size, scheme, acknowledgedIncident, RecoveryWish.defaults());
  }

  /** The scheme of client and peer URLs. */
  public enum Scheme {
    HTTP,
    HTTPS;

    /** Returns the scheme as written in a URL. */
    public String word() {
      return this == HTTP ? "http" : "https";
    }
  }

  public ClusterGoal {
    if (size < 1) {
      throw new IllegalArgumentException("size must be 1 or more, not " + size);
    }
  }

  public ClusterGoal with(Scheme other) {
    return new ClusterGoal(
        cluster, size, other, acknowledgedIncident, recovery, domain, vocabulary, compareAfter);
  }

  public ClusterGoal withVocabulary(Vocabulary words) {
    return new ClusterGoal(
        cluster, size, scheme, acknowledgedIncident, recovery, domain, words, compareAfter);
  }

  public ClusterGoal comparingAfter(Optional<Instant> time) {
    return new ClusterGoal(
        cluster, size, scheme, acknowledgedIncident, recovery, domain, vocabulary, time);
  }

  /** Returns this goal with {@link RecoveryWish#restores}. */
  public ClusterGoal restoringTo(Fact<List<RestorePoint>> points) {
    return withRecovery(
        new RecoveryWish(
            recovery.mode(),
            recovery.strategy(),
            recovery.approvedPlan(),
            recovery.maxBackupAge(),
            recovery.survivor(),
            recovery.longestSession(),
            points,
            recovery.additions()));
  }

  public ClusterGoal withRecovery(RecoveryWish wish) {
    return new ClusterGoal(
        cluster, size, scheme, acknowledgedIncident, wish, domain, vocabulary, compareAfter);
  }

  /** Returns the advertised peer URL of a member, which uses its name in the headless Service. */
  public URI peerUrl(int ordinal) {
    return url(cluster.memberName(ordinal), 2380);
  }

  /** Returns a member's URL for clients in the same Kubernetes cluster. */
  public URI clientUrl(String member) {
    return url(member, 2379);
  }

  private URI url(String member, int port) {
    return URI.create(scheme.word() + "://" + cluster.hostOf(member, domain) + ":" + port);
  }
}
