package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Serving;
import java.time.Instant;
import java.util.Optional;

/** A pod: its object, and what its kubelet last reported of it. */
class Pod {

  /**
   * The pod template: the incident that set the flag, the scheme, etcd's minor version, and a
   * number for the rest.
   */
  record Template(Optional<String> armedFor, Serving serving, int minor, int number) {
    static final Template FIRST =
        new Template(Optional.empty(), Serving.PLAIN_TEXT, ClusterVersions.NEWER, 1);

    /** With this number, etcd serves, but fails its probe. */
    static final int NEVER_READY = 7;

    Template of(int otherMinor) {
      return new Template(armedFor, serving, otherMinor, number);
    }

    boolean forceFlag() {
      return armedFor.isPresent();
    }
  }

  final String name;
  final int ordinal;
  final String uid;
  final String ip;
  final Claim claim;
  final Template template;

  /** Empty for a pod that no StatefulSet has made. */
  Optional<Instant> made = Optional.empty();

  /** The name of the node that it is bound to. */
  Optional<String> node = Optional.empty();

  /** The certificates on its node; empty until its first start. */
  Optional<Certificates.Mounted> files = Optional.empty();

  /** Its kubelet knows of it. */
  boolean taken;

  /** A look of an operator has shown it on its node, and its volume on no other. */
  boolean shown;

  boolean terminating;
  boolean running;
  boolean ready;
  String detail = "";

  /** For how long its node has been gone, in seconds. */
  int leftOver;

  /** Seconds until its container is started again; the kubelet's own. */
  int backOff;

  int starts;

  Pod(String name, int ordinal, String uid, Claim claim, Template template) {
    this.name = name;
    this.ordinal = ordinal;
    this.uid = uid;
    this.ip = "10.9.0." + uid.substring(uid.indexOf('-') + 1);
    this.claim = claim;
    this.template = template;
  }

  void delete() {
    terminating = true;
  }

  PodView view(Template now) {
    return new PodView(
        name,
        uid,
        made,
        taken ? Optional.of(ip) : Optional.empty(),
        node,
        ready,
        running,
        terminating,
        template.forceFlag(),
        template.serving(),
        template.forceFlag() != now.forceFlag()
            || template.number != now.number
            || template.minor != now.minor,
        Math.max(0, starts - 1),
        running ? "" : detail);
  }
}
