package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Step;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * One thing that happens in a story. The kind says what the figures mean. Any figures mean
 * something, so that a story can still be played when events are left out.
 */
record Event(Kind kind, int a, int b, int c) {

  enum Kind {
    TURN(e -> e.operator() + " takes a turn"),
    UNTIL(e -> e.operator() + " takes turns until the recovery comes to " + e.destination()),
    WAIT("%d seconds pass, and no operator looks"),
    WRITE("a client writes"),
    INTERRUPT(e -> e.operator() + " will be interrupted: " + Interruption.of(e.b, e.c)),
    CLOCK(e -> "the clock of %s jumps by %d seconds".formatted(e.operator(), e.b)),
    STALE_LOOKS(e -> "the next %d looks of %s are %d s old".formatted(e.c, e.operator(), e.b)),
    CUT(e -> "%s and %s do not reach each other".formatted(Net.name(e.a), Net.name(e.b))),
    CUT_ONE_WAY(e -> "%s does not reach %s".formatted(Net.name(e.a), Net.name(e.b))),
    HEAL(e -> "%s and %s reach each other again".formatted(Net.name(e.a), Net.name(e.b))),
    PARTITION(e -> "cut off from all others: " + Net.names(e.a)),
    SPLIT(e -> "cut off from all others, but not from the API server: " + Net.names(e.a)),
    ISOLATE(e -> "cut off with their machines: the members " + Net.numbers(e.a)),
    HEAL_ALL("everybody reaches everybody again"),
    KILL("the etcd of member %d is killed"),
    BREAK("the etcd of member %d dies, and at each start again"),
    MEND("member %d can start again"),
    HANG("the etcd of member %d stands still"),
    WAKE("the etcd of member %d goes on"),
    CORRUPT("member %d reports that its data is corrupt"),
    FOREIGN("member %d is started on another cluster's data"),
    LOSE_VOLUME("pod and claim of member %d are deleted by force"),
    DOOM_VOLUME("somebody deletes the claim of member %d, which is in use"),
    KEEP_VOLUME("the volume of member %d outlives its claim from now on"),
    BRING_BACK("the disk that member %d had is found, and has a volume and a claim again"),
    REPLACE_VOLUME("the owner wants another volume for member %d"),
    DELETE_POD("the pod of member %d is deleted"),
    FORCE_DELETE_POD("the pod of member %d is deleted by force"),
    SLOW("machine %d is slow"),
    FAST("machine %d is as fast as ever"),
    STUCK("containers on machine %d do not end when they are told to"),
    FREE("containers on machine %d end when they are told to"),
    POWER_OFF("machine %d loses power"),
    POWER_ON("machine %d is on and known to Kubernetes"),
    DELETE_NODE("machine %d is switched off and its node deleted"),
    OUT_OF_SERVICE("machine %d is switched off and tainted out-of-service"),
    DRAIN("machine %d is drained: its pods are to run elsewhere"),
    WIPE("machine %d is off, and its disks are replaced by empty ones"),
    BURN("machine %d burns: its node is deleted, and another one comes"),
    LOSE_ZONE(e -> "the disks of zone %d are lost".formatted(e.a % Machine.ZONES)),
    HIDE(e -> "Kubernetes does not tell of its " + pick(WorkloadPart.values(), e.a)),
    SHOW("Kubernetes tells of everything"),
    KILL_RESTORES("the next %d restores are killed in the middle"),
    DELETE_RESTORE("somebody deletes the restore's pod"),
    REFUSE_PODS("a quota refuses all new pods"),
    ACCEPT_PODS("the quota is gone"),
    SCALE("somebody scales the StatefulSet to %d"),
    EDIT_TEMPLATE("the rest of the pod template is number %d"),
    SECURE("the pod template serves over TLS, if all members are well"),
    EXPIRE("all certificates expire"),
    RENEW("all certificates are renewed"),
    RESIZE("%d members are asked for"),
    ACKNOWLEDGE("a human acknowledges the loss"),
    APPROVE("a human approves the plan"),
    BACK_UP("a backup is taken, if there is a quorum"),
    COPY("another cluster is made over copies of the volumes");

    private final Function<Event, String> words;

    Kind(Function<Event, String> words) {
      this.words = words;
    }

    Kind(String format) {
      this(event -> format.formatted(event.a));
    }
  }

  /** Missing figures are 0. */
  static Event of(Kind kind, int... figures) {
    int[] all = Arrays.copyOf(figures, 3);
    return new Event(kind, all[0], all[1], all[2]);
  }

  static <T> T pick(T[] choices, int figure) {
    return choices[figure % choices.length];
  }

  /** The step at which {@code UNTIL} ends; empty for the scaling out after all steps. */
  Optional<Step> step() {
    return Arrays.stream(Step.values()).skip(b % (Step.values().length + 1)).findFirst();
  }

  private String destination() {
    return "%s, %d at most".formatted(step().map(Step::word).orElse("scaling out"), c);
  }

  private String operator() {
    return a % 2 == 0 ? "operator A" : "operator B";
  }

  @Override
  public String toString() {
    return kind.words.apply(this);
  }
}
