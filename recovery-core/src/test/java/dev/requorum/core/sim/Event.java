package dev.requorum.core.sim;

import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One thing that happens in a story. The kind says what the figures mean. Any figures mean
 * something, so that a story can still be played when events are left out.
 */
record Event(Kind kind, int a, int b, int c) {

  /** Each kind has its words and its effect. {@code %d} is the first figure. */
  enum Kind {
    TURN(e -> e.who() + " takes a turn", (w, e) -> w.operator(e.a).orSuccessor().step()),
    UNTIL(
        e -> e.who() + " takes turns until the recovery comes to " + e.destination(),
        (w, e) -> w.operator(e.a).stepUntil(e.step(), e.c)),
    UNTIL_LEARNER(
        e -> e.who() + " takes turns until a learner is added",
        (w, e) ->
            w.operator(e.a)
                .stepUntil(
                    () ->
                        w.leaders().stream()
                            .anyMatch(one -> one.data.voters() < one.data.members.size()))),
    WAIT("%d seconds pass, and no operator looks", (w, e) -> w.pass(Duration.ofSeconds(e.a))),
    SKIP_HOURS("%d quiet hours pass, if all is well", (w, e) -> w.skipHours(e.a)),
    WRITE("a client writes", (w, e) -> w.write()),
    INTERRUPT(
        e -> e.who() + " will be interrupted: " + Interruption.of(e.b, e.c),
        (w, e) -> w.operator(e.a).interruption = Optional.of(Interruption.of(e.b, e.c))),
    CLOCK(
        e -> "the clock of %s jumps by %d seconds".formatted(e.who(), e.b),
        (w, e) -> w.operator(e.a).clockAheadSeconds += e.b),
    STALE_LOOKS(
        e -> "the next %d looks of %s are %d s old".formatted(e.c, e.who(), e.b),
        (w, e) -> w.operator(e.a).lookStale(e.b, e.c)),
    CUT(link("%s and %s do not reach each other"), (w, e) -> w.net.cut(e.a, e.b)),
    CUT_ONE_WAY(link("%s does not reach %s"), (w, e) -> w.net.cutOneWay(e.a, e.b)),
    HEAL(link("%s and %s reach each other again"), (w, e) -> w.net.heal(e.a, e.b)),
    PARTITION(
        e -> "cut off from all others: " + Network.names(e.a),
        (w, e) -> w.net.partition(e.a, Network.PLACES)),
    SPLIT(
        e -> "cut off from all others, but not from the API server: " + Network.names(e.a),
        (w, e) -> w.net.partition(e.a, Network.MACHINES)),
    ISOLATE(
        e -> "cut off with their machines: the members " + Network.numbers(e.a), Event::isolate),
    HEAL_ALL("everybody reaches everybody again", (w, e) -> w.net.healAll()),
    KILL("the etcd of member %d is killed", member(Replica::kill)),
    BREAK("the etcd of member %d dies, and at each start again", member(Replica::breakProcess)),
    MEND("member %d can start again", member(Replica::mend)),
    HANG("the etcd of member %d stands still", member(one -> one.hang(true))),
    WAKE("the etcd of member %d goes on", member(one -> one.hang(false))),
    CORRUPT("member %d reports that its data is corrupt", member(Replica::corrupt)),
    FOREIGN("member %d is started on another cluster's data", member(Replica::makeForeign)),
    LOSE_VOLUME("pod and claim of member %d are deleted by force", member(Replica::loseVolume)),
    DOOM_VOLUME(
        "somebody deletes the claim of member %d, which is in use", member(Replica::doomVolume)),
    KEEP_VOLUME(
        "the volume of member %d outlives its claim from now on", member(Replica::keepVolume)),
    BRING_BACK(
        "the disk that member %d had is found, and has a volume and a claim again",
        member(Replica::bringBack)),
    BRING_BACK_LATE(
        "the disk that member %d lost before a rebuild is found, and has a claim again",
        member(Replica::bringBackLate)),
    REPLACE_VOLUME("the owner wants another volume for member %d", member(Replica::rejectVolume)),
    DELETE_POD("the pod of member %d is deleted", member(m -> m.pod().ifPresent(Pod::delete))),
    FORCE_DELETE_POD("the pod of member %d is deleted by force", member(Replica::deletePodByForce)),
    SLOW("machine %d is slow", machine(m -> m.pace = 1)),
    FAST("machine %d is as fast as ever", machine(m -> m.pace = Integer.MAX_VALUE)),
    STUCK(
        "containers on machine %d do not end when they are told to", machine(m -> m.stuck = true)),
    FREE("containers on machine %d end when they are told to", machine(m -> m.stuck = false)),
    POWER_OFF("machine %d loses power", kubelet(Kubelets::powerOff)),
    POWER_ON("machine %d is on and known to Kubernetes", machine(Machine::powerOn)),
    DELETE_NODE("machine %d is switched off and its node deleted", kubelet(Kubelets::deleteNode)),
    OUT_OF_SERVICE(
        "machine %d is switched off and tainted out-of-service",
        kubelet(Kubelets::takeOutOfService)),
    DRAIN("machine %d is drained: its pods are to run elsewhere", kubelet(Kubelets::drain)),
    WIPE("machine %d is off, and its disks are replaced by empty ones", kubelet(Kubelets::wipe)),
    BURN("machine %d burns: its node is deleted, and another one comes", kubelet(Kubelets::burn)),
    LOSE_ZONE(
        e -> "the disks of zone %d are lost".formatted(e.a % Machine.ZONES),
        (w, e) -> w.kubelets.loseZone(e.a % Machine.ZONES)),
    HIDE(
        e -> "Kubernetes does not tell of its " + pick(WorkloadPart.values(), e.a),
        (w, e) -> w.kube.unreadable.add(pick(WorkloadPart.values(), e.a))),
    SHOW("Kubernetes tells of everything", (w, e) -> w.kube.unreadable.clear()),
    HIDE_FORMER_VOLUMES(
        "the volume of a deleted claim cannot be found, as if it had been made by hand",
        (w, e) -> w.kube.showsFormerVolumes = false),
    KILL_RESTORES(
        "the next %d restores are killed in the middle", (w, e) -> w.disks.restoresKilled = e.a),
    DELETE_RESTORE(
        "somebody deletes the restore's pod", (w, e) -> w.kube.restore.ifPresent(Pod::delete)),
    OTHER_REBUILDS(
        "other clusters are rebuilt first, for the next %d turns that would begin a new directory",
        (w, e) -> w.turnsWithoutPlace = e.a),
    REFUSE_PODS("a quota refuses all new pods", (w, e) -> w.kube.refusesPods = true),
    ACCEPT_PODS("the quota is gone", (w, e) -> w.kube.refusesPods = false),
    LIMIT_RESTORES(
        "a quota refuses restore pods with the parts %d (1 top-up, 2 draining, 4 sessions)",
        (w, e) -> w.quota.refusedParts = e.a),
    SCALE("somebody scales the StatefulSet to %d", (w, e) -> w.kube.scale(e.a)),
    EDIT_TEMPLATE("the rest of the pod template is number %d", (w, e) -> w.kube.editTemplate(e.a)),
    SECURE("the pod template serves over TLS, if all members are well", (w, e) -> secure(w)),
    EXPIRE("all certificates expire", (w, e) -> w.etcd.expired = true),
    RENEW("all certificates are renewed", (w, e) -> w.etcd.expired = false),
    GRACE(
        "the grace period is %d s",
        (w, e) -> w.policy = w.policy.toBuilder().gracePeriod(Duration.ofSeconds(e.a)).build()),
    MODE(
        e -> "the mode is " + pick(RecoveryWish.Mode.values(), e.a),
        (w, e) -> w.mode = pick(RecoveryWish.Mode.values(), e.a)),
    RESIZE("%d members are asked for", (w, e) -> w.size = e.a),
    ACKNOWLEDGE("a human acknowledges the loss", (w, e) -> w.acknowledgeLoss()),
    APPROVE("a human approves the plan", (w, e) -> w.approvePlan()),
    BACK_UP("a backup is taken, if there is a quorum", (w, e) -> w.buckets.backUp(w.now())),
    DAMAGE_BACKUP("the backup that has %d later ones is damaged", (w, e) -> w.buckets.damage(e.a)),
    BACKUPS_IN_ZONE(
        "the backups are on a volume in zone %d",
        (w, e) -> w.kube.zoneOfBackups = Optional.of(e.a % Machine.ZONES)),
    SCHEDULE_BACKUPS("the owner asks for backups on schedule", (w, e) -> w.backsUp = true),
    ASK_BACKUP("a human asks for one backup", (w, e) -> w.backupRequests.ask()),
    UNTIL_BACKUP(
        e -> e.who() + " takes turns until the pod of a backup has a node",
        (w, e) -> w.operator(e.a).stepUntil(() -> w.tries.machine().isPresent())),
    EVICT_BACKUP("the pod of a backup is evicted", (w, e) -> w.tries.evict()),
    POWER_OFF_BACKUP(
        "the machine with the pod of a backup loses power",
        (w, e) -> w.tries.machine().ifPresent(w.kubelets::powerOff)),
    CUT_OFF_BACKUP(
        "the machine with the pod of a backup does not reach the API server",
        (w, e) -> w.tries.machine().ifPresent(one -> w.net.cut(one.place, Network.API))),
    CHANGE_BUCKET(
        "backups are to be stored in bucket %d", (w, e) -> w.buckets.current = Buckets.place(e.a)),
    LOSE_BUCKET("the bucket is deleted", (w, e) -> w.buckets.vanish()),
    KEEP_LOG("the owner asks for backups and a continuous log", (w, e) -> w.keepLog()),
    UNTIL_LOG(
        e -> e.who() + " takes turns until the pod of the log follows a member",
        (w, e) -> w.operator(e.a).stepUntil(w.shippers::follows)),
    NEGLECT_LOG(
        "the rounds of the operator end before they come to the log", (w, e) -> w.keepsLog = false),
    TURN_OFF_LOG("the owner turns the continuous log off", (w, e) -> w.asksForLog = false),
    KILL_LOG("the pod of the log is killed", (w, e) -> w.shippers.kill()),
    POWER_OFF_LOG(
        "the machine with the pod of the log loses power",
        (w, e) -> w.shippers.machine().ifPresent(w.kubelets::powerOff)),
    CUT_OFF_LOG(
        "the machine with the pod of the log does not reach the API server",
        (w, e) -> w.shippers.machine().ifPresent(one -> w.net.cut(one.place, Network.API))),
    OVERTAKE_LOG("a compaction overtakes the log", (w, e) -> w.shippers.overtake()),
    STALL_LOG("the log's watches bring no revision", (w, e) -> w.shippers.stall()),
    LOSE_SEGMENT(
        "the revision of the log that has %d later ones is deleted", (w, e) -> w.logs.lose(e.a)),
    SILENCE_BUCKET(
        "the bucket neither takes nor gives a segment in time", (w, e) -> w.logs.silent = true),
    WAKE_BUCKET("the bucket takes and gives segments", (w, e) -> w.logs.silent = false),
    CRASH_TOP_UPS("each container that tops up crashes", (w, e) -> w.logs.topUpsCrash = true),
    FAIL_REPLAYS("each replay of a log onto a backup fails", (w, e) -> w.logs.replaysFail = true),
    CHANGE_USERS("a user of etcd is changed", (w, e) -> w.shippers.revisionOfUsers++),
    REVOKE_LOGINS(
        "a rotation takes the former logins back, if all is well", (w, e) -> revokeLogins(w)),
    ASK_RESTORE(
        e ->
            "a human asks for the backup that has %d later ones, and %d revisions of its log"
                .formatted(e.a, e.b),
        (w, e) -> w.restores.ask(e.a, e.b, w.now())),
    APPROVE_RESTORE("a human approves the last request to go back", (w, e) -> w.restores.approve()),
    DELETE_REQUESTS("somebody deletes the requests to go back", (w, e) -> w.restores.open.clear()),
    FRAGMENT("the databases have much free space", (w, e) -> fragment(w)),
    UNTIL_DEFRAGMENTATION(
        e -> e.who() + " takes turns until a member is defragmented",
        (w, e) ->
            w.operator(e.a).stepUntil(() -> w.running().anyMatch(one -> one.defragmenting > 0))),
    NEW_CA(
        "the owner asks for a new CA", (w, e) -> w.certificates.askedSince = Optional.of(w.now())),
    DELETE_CA(
        "somebody deletes the Secrets with all certificates, if members serve over TLS",
        (w, e) -> w.certificates.delete()),
    READ_DISKS("the operator reads disks, and compares hashes", (w, e) -> w.readsDisks = true),
    DAMAGE_DATABASE(
        "the database of member %d is damaged",
        member(one -> one.damage(data -> data.databaseDamaged = true))),
    DAMAGE_WAL(
        "the WAL of member %d is damaged",
        member(one -> one.damage(data -> data.walDamaged = true))),
    EMPTY_VOLUME("the files of member %d are deleted", member(Replica::empty)),
    REPAIR(
        "member %d gets its whole files back before its next start",
        member(one -> one.data().ifPresent(data -> data.repaired = true))),
    CHANGE_VALUE(
        "the disk of member %d changes a value, and nobody notices",
        member(one -> one.data().ifPresent(data -> data.corrupt = true))),
    COMPARE("it is time to compare the voters", (w, e) -> w.compareAfter = Optional.of(w.now())),
    FAIL_DRAINS("no node has room to drain a log", (w, e) -> w.disks.drainsFail = true),
    CHOOSE("a human chooses member %d as the survivor", (w, e) -> w.chosen = Optional.of(e.a)),

    SNAPSHOT("the volume of member %d is copied", (w, e) -> w.snapshots.take(w.member(e.a))),
    ROLL_BACK(
        "the volume of member %d is put back to its copy, if it follows",
        (w, e) -> w.snapshots.rollBack(w.member(e.a))),
    RECREATE(
        e ->
            "the cluster is created again over the copies, with %d more members. Member %d starts last"
                .formatted(e.b, e.a),
        (w, e) -> w.snapshots.recreate(w.member(e.a), e.b)),
    ADD_VOTER(
        e ->
            "somebody adds a voter "
                + pick(
                    new String[] {"for the next pod", "elsewhere", "elsewhere, which starts once"},
                    e.a),
        (w, e) -> new Etcdctl(w).addVoter(e.a % 3 > 0, e.a % 3 > 1)),
    REMOVE_MEMBER(
        "somebody removes member %d, if it follows",
        (w, e) -> new Etcdctl(w).remove(w.member(e.a))),
    MISTYPE_URL(
        "somebody gives member %d a wrong peer URL",
        (w, e) -> new Etcdctl(w).mistypeUrl(w.member(e.a))),
    APPROVE_ASKED("a human approves what the operator asks for", (w, e) -> w.approveAsked()),
    LOCK_OUT(
        "somebody turns authentication on, which the pods of this template refuse the operator for",
        (w, e) -> w.etcd.locksOutWith = Optional.of(w.kube.template.number())),
    NEVER_READY(
        "the pod template gets an option with which etcd fails its probe",
        (w, e) -> w.kube.editTemplate(Pod.Template.NEVER_READY)),
    IMAGE_WITHOUT_VERSION(
        "the tag of the image names no version", (w, e) -> w.kube.imageTag = "latest"),
    DOWNGRADE(
        "the owner asks for etcd 3.5",
        (w, e) -> w.versions.wanted = Optional.of(ClusterVersions.OLDER)),
    UPGRADE(
        "the owner asks for etcd 3.6",
        (w, e) -> w.versions.wanted = Optional.of(ClusterVersions.NEWER)),
    LOSE_VOLUMES(
        "pods and claims of the first %d members are deleted by force",
        (w, e) -> IntStream.range(0, e.a).forEach(one -> Event.of(LOSE_VOLUME, one).happenTo(w))),
    OLD_ETCD(
        "databases go on listing promoted members as learners",
        (w, e) -> w.etcd.forgetsPromotions = true),
    COPY(
        "another cluster is made over copies of the volumes",
        (w, e) -> w.checks.noFork.volumesAreCopied());

    private final Function<Event, String> words;
    private final BiConsumer<World, Event> effect;

    Kind(Function<Event, String> words, BiConsumer<World, Event> effect) {
      this.words = words;
      this.effect = effect;
    }

    Kind(String format, BiConsumer<World, Event> effect) {
      this(event -> format.formatted(event.a), effect);
    }
  }

  /** Missing figures are 0. */
  static Event of(Kind kind, int... figures) {
    int[] all = Arrays.copyOf(figures, 3);
    return new Event(kind, all[0], all[1], all[2]);
  }

  /** So many turns of the first operator. */
  static List<Event> turns(int count) {
    return Collections.nCopies(count, of(Kind.TURN));
  }

  static <T> T pick(T[] choices, int figure) {
    return choices[figure % choices.length];
  }

  void happenTo(World world) {
    world.report.count("event " + kind);
    kind.effect.accept(world, this);
  }

  private static BiConsumer<World, Event> member(Consumer<Replica> effect) {
    return (world, event) -> effect.accept(world.member(event.a));
  }

  private static BiConsumer<World, Event> machine(Consumer<Machine> effect) {
    return kubelet((kubelets, machine) -> effect.accept(machine));
  }

  private static BiConsumer<World, Event> kubelet(BiConsumer<Kubelets, Machine> effect) {
    return (world, event) ->
        effect.accept(world.kubelets, world.machine(event.a % Network.MACHINES));
  }

  private static Function<Event, String> link(String format) {
    return event -> format.formatted(Network.name(event.a), Network.name(event.b));
  }

  private static void isolate(World world, Event event) {
    Stream<Etcd> members =
        Network.numbers(event.a).stream().flatMap(one -> world.member(one).process().stream());
    world.net.partition(
        Network.set(members.map(one -> one.machine.place).distinct().toList()), Network.PLACES);
  }

  private static void fragment(World world) {
    world.defragments = true;
    world.claimedData().forEach(data -> data.freeBytes = 1L << 29);
  }

  private static void revokeLogins(World world) {
    if (world.isWhole() && world.record().ongoing().isEmpty()) {
      world.kube.loginsRevokedAt = Optional.of(world.now().toString());
      world.buckets.withRevokedLogins.addAll(world.buckets.content.keySet());
      world.shippers.revisionOfUsers++;
    }
  }

  private static void secure(World world) {
    if (world.isWhole()) {
      world.kube.serveOverTls();
    }
  }

  /** The step at which {@code UNTIL} ends; empty for the scaling out after all steps. */
  private Optional<Step> step() {
    return Arrays.stream(Step.values()).skip(b % (Step.values().length + 1)).findFirst();
  }

  private String destination() {
    return "%s, %d at most".formatted(step().map(Step::word).orElse("scaling out"), c);
  }

  private String who() {
    return OperatorProcess.name(a);
  }

  @Override
  public String toString() {
    return kind.words.apply(this);
  }
}
