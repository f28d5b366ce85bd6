package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What can be said of one member in a {@link Look}. {@link Phrases} explains the notation. */
record MemberPhrases(Look look, int member, Phrases.Phrase phrase) {

  void apply() {
    switch (phrase.form()) {
      case "runs" -> look.runs(member);
      case "gone" -> is("no volume", "no pod");
      case "down" -> is("pod waits", "silent");
      case "unreachable" -> is("pod runs", "node silent", "silent");
      case "stranded" -> is("down", "no node", "volume GONE");
      case "in an empty zone" -> is("down", "no node", "volume NO_NODE");
      // Since the quorum was lost, so it answers only at its peer port.
      case "restarted" -> is("pod runs", "silent").servingPeersOnly.put(member, Look.OURS);
      case "restarted on other data" ->
          is("restarted").servingPeersOnly.put(member, new ClusterId(9));
      case "alone" -> {
        List.copyOf(look.members.keySet()).stream()
            .filter(other -> other != member)
            .forEach(other -> look.but("%d not a member; %<d gone".formatted(other)));
        is("leads").set("window", OrdinalWindow.only(member));
      }
      case "stranded # s ago" ->
          onRecord("strandedSince", Optional.of(Look.AT.minusSeconds(phrase.number())));
      case "claim never seen" -> onRecord("volumeUid", Optional.empty());
      case "never answered as a voter" -> onRecord("seenAt", Optional.empty());
      case "last seen at revision #" -> onRecord("revision", (long) phrase.number());
      default -> inTheMembership();
    }
  }

  private void inTheMembership() {
    switch (phrase.form()) {
      case "a member" -> look.member(member, false);
      case "a learner" -> look.member(member, true).runs(member);
      case "not a member" -> is("silent").members.remove(member);
      // It was added and never started.
      case "a new learner" -> {
        is("a member", "no pod");
        look.members.put(
            member, new Member(Look.newId(member), "", List.of(look.goal.peerUrl(member)), true));
      }
      case "added by hand" ->
          look.members.put(
              member, new Member(Look.id(member), "", List.of(look.goal.peerUrl(member)), false));
      case "added elsewhere" -> listed("", "elsewhere.example", false);
      case "votes elsewhere" -> listed("elsewhere", "elsewhere.example", false);
      case "learns elsewhere" -> listed("elsewhere", "elsewhere.example", true);
      case "off for good" -> {
        Set<MemberId> off = new HashSet<>(look.goal.recovery().stoppedOutsiders());
        off.add(Look.id(member));
        look.goal = look.goal.withRecovery(look.goal.recovery().withStoppedOutsiders(off));
      }
      case "listed at:" -> listed(Look.name(member), phrase.text(), false);
      case "copied" -> listed(Look.name(member), Look.name(member) + ".demo.prod.svc", false);
      case "admitted" -> told(InitialCluster.State.EXISTING, ticket());
      case "may start alone" ->
          told(
              InitialCluster.State.NEW,
              Map.of(Look.name(member), URI.create("http://127.0.0.1:1")));
      default -> ofItsAnswer();
    }
  }

  private void ofItsAnswer() {
    switch (phrase.form()) {
      case "silent" -> look.answers.remove(member);
      case "certificate expired" -> is("silent").tlsFailures.put(member, "it has expired");
      case "refuses" -> is("silent").refusing.add(member);
      case "leads" -> Phrases.lead(look, Optional.of(Look.id(member)));
      case "follows #" -> look.follows(member, Optional.of(Look.id(phrase.number())));
      case "knows no leader" -> look.follows(member, Optional.empty());
      case "at #/#/#" -> {
        look.answer(member, "raftTerm", phrase.number());
        look.answer(member, "raftIndex", phrase.numbers().get(1));
        look.answer(member, "raftAppliedIndex", phrase.numbers().get(1));
        look.answer(member, "revision", phrase.numbers().get(2));
      }
      case "answers as member #" -> look.answer(member, "id", new MemberId(phrase.number()));
      case "answers as of cluster #" ->
          look.answer(member, "clusterId", new ClusterId(phrase.number()));
      // A restore gives it a new id, in a new cluster.
      case "leads the restored cluster" -> {
        is("answers as of cluster 9", "at 2/4/1040").answer(member, "id", Look.newId(member));
        look.follows(member, Optional.of(Look.newId(member)));
        Member itself = with(look.members.get(member), "id", Look.newId(member));
        look.otherMemberList = Optional.of(Fact.known(List.of(itself)));
      }
      case "answers as a learner" -> look.answer(member, "learner", true);
      case "runs etcd:" -> look.answer(member, "version", phrase.text());
      case "is corrupt" -> alarm(member, Alarm.Kind.CORRUPT);
      case "has hash #" ->
          look.answer(member, "hash", Fact.known(new DataHash(-1, 40, phrase.number())));
      case "has no space" -> alarm(member, Alarm.Kind.NOSPACE);
      case "lists # as corrupt" -> alarm(phrase.number(), Alarm.Kind.CORRUPT);
      default -> ofItsPodAndNode();
    }
  }

  private void ofItsPodAndNode() {
    switch (phrase.form()) {
      case "no pod" -> is("silent").pods.remove(member);
      case "pod waits" -> look.pod(member, false, false);
      case "pod runs" -> look.pod(member, true, false);
      case "pod Ready" -> look.pod(member, true, true);
      case "pod ends" -> look.pod(member, "terminating", true);
      case "pod outdated" -> look.pod(member, "outdated", true);
      case "pod forced" -> look.pod(member, "forceFlag", true);
      case "pod # s old" ->
          look.pod(member, "made", Optional.of(Look.AT.minusSeconds(phrase.number())));
      case "pod on node-#" -> look.pod(member, "node", Optional.of("node-" + phrase.number()));
      case "pod unbound" -> look.pod(member, "node", Optional.empty());
      case "pod has no address" -> look.pod(member, "ip", Optional.empty());
      case "serves over TLS" -> look.pod(member, "serving", Serving.TLS);
      case "to restart" -> look.set("toRestart", Set.of("pod-" + member));
      case "ContainerCreating",
          "CrashLoopBackOff",
          "ImagePullBackOff",
          "OOMKilled",
          "Unschedulable" ->
          look.pod(member, "detail", phrase.form());
      case "crashed once" -> {
        look.pod(member, "ready", false).pod(member, "running", false).pod(member, "restarts", 1);
        look.pod(member, "detail", "CrashLoopBackOff: back-off restarting failed container");
      }
      case "crashed twice" -> is("crashed once").pod(member, "restarts", 2);
      case "because:" -> look.causes.put(Look.name(member), phrase.text());
      case "no node" -> look.nodes.remove(member);
      case "node back" -> look.node(member, true, false);
      case "node silent" -> look.node(member, false, false);
      case "node off" -> look.node(member, false, true);
      case "heartbeat # s ago" ->
          look.otherHeartbeats.put(
              "node-" + member, Optional.of(Look.AT.minusSeconds(phrase.number())));
      case "heartbeat unknown" -> look.otherHeartbeats.put("node-" + member, Optional.empty());
      default -> ofItsVolume();
    }
  }

  private void ofItsVolume() {
    switch (phrase.form()) {
      case "no volume" -> look.volumes.remove(member);
      case "own volume" -> look.claim(member, "claim-" + member);
      case "new volume" -> look.claim(member, "new");
      case "claim:" -> look.claim(member, phrase.text());
      case "claim doomed" -> look.volume(member, "terminating", true);
      case "volume kept" -> look.keptVolumes.add(look.volumes.get(member).uid());
      case "data elsewhere" -> look.dataElsewhere.put(Look.name(member), "etcd has --data-dir");
      case "claim younger" -> look.volume(member, "youngerThanSet", true);
      case "claim made # s ago" ->
          look.volumes.put(
              member,
              look.volumes
                  .get(member)
                  .withMade(Optional.of(Look.AT.minusSeconds(phrase.number()))));
      case "unwanted" -> look.volume(member, "unwanted", true);
      case "claim marked for:" ->
          look.volume(
              member,
              "marks",
              new VolumeMarks(Optional.of(phrase.text()), Optional.empty(), List.of()));
      case "keeps data" -> {
        List<KeptDirectory> kept = List.of(new KeptDirectory("i-0", Optional.empty()));
        look.volume(member, "marks", new VolumeMarks(Optional.empty(), Optional.empty(), kept));
      }
      case "volume MOUNTABLE", "volume GONE", "volume NO_NODE", "volume NOT_FOUND" ->
          bound("reach", Fact.known(Reach.valueOf(phrase.form().replace("volume ", ""))));
      case "cordoned" -> bound("reach", Fact.known(Reach.CORDONED));
      case "reach unknown" -> bound("reach", Fact.unknown("forbidden"));
      case "volume deleted" -> {
        is("volume GONE");
        bound("deleted", true);
      }
      case "attached to node-#" -> bound("attachedTo", Optional.of("node-" + phrase.number()));
      case "former volume on node-#" ->
          look.nodesOfFormerVolumes.put("claim-" + member, "node-" + phrase.number());
      // Somebody deleted the claim, and made another one for the volume.
      case "volume bound again" -> {
        is("new volume");
        bound("name", "pvc-claim-" + member);
      }
      default -> new DataPhrases(look, member, phrase).apply();
    }
  }

  private Look is(String... others) {
    for (String form : others) {
      look.but(member + " " + form);
    }
    return look;
  }

  private void onRecord(String component, Object value) {
    Phrases.known(
        look,
        "members",
        look.lastKnown().members().stream()
            .map(one -> one.id().equals(Look.id(member)) ? with(one, component, value) : one)
            .toList());
  }

  private void listed(String name, String host, boolean learner) {
    List<URI> urls = List.of(URI.create("http://" + host + ":2380"));
    look.members.put(member, new Member(Look.id(member), name, urls, learner));
  }

  private Map<String, URI> ticket() {
    Map<String, URI> entries = new TreeMap<>();
    look.members.forEach(
        (ordinal, one) ->
            entries.put(
                ordinal == member ? Look.name(member) : "not-this-one-" + one.id(),
                look.goal.peerUrl(ordinal)));
    return entries;
  }

  private void told(InitialCluster.State state, Map<String, URI> entries) {
    look.initialCluster = Optional.of(new InitialCluster(state, entries));
  }

  private void alarm(int of, Alarm.Kind kind) {
    look.answer(member, "errors", List.of(new Alarm(Look.id(of), kind).toString()));
  }

  private void bound(String component, Object value) {
    PersistentVolumeView mountable =
        new PersistentVolumeView("pv-" + member, Fact.known(Reach.MOUNTABLE));
    PersistentVolumeView was = look.volumes.get(member).persistentVolume().orElse(mountable);
    look.volume(member, "persistentVolume", Optional.of(with(was, component, value)));
  }
}
