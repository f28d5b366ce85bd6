package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What can be said of a {@link Look} in a table. A phrase that begins with ordinals is about these
 * members: {@code 0 1 gone}.
 */
final class Phrases {

  private static final Pattern PHRASE = Pattern.compile("((?:\\d+ )*)(.+)");

  private static final Pattern FRESHNESS = Pattern.compile("at (\\d+)/(\\d+)/(\\d+)");

  private static final Pattern PODS = Pattern.compile("pods (\\d+) to (\\d+)");

  private static final VolumeMarks KEEPING =
      new VolumeMarks(
          Optional.empty(),
          Optional.empty(),
          List.of(new VolumeMarks.KeptDirectory("i-0", Optional.empty())));

  private Phrases() {}

  static Look apply(Look look, String phrases) {
    for (String phrase : phrases.split("; *")) {
      Matcher parts = PHRASE.matcher(phrase);
      if (parts.matches() && parts.group(1).isEmpty()) {
        ofAll(look, phrase);
      } else if (parts.matches()) {
        for (String ordinal : parts.group(1).split(" ")) {
          ofMember(look, Integer.parseInt(ordinal), parts.group(2));
        }
      }
    }
    return look;
  }

  private static Look ofAll(Look look, String phrase) {
    Matcher pods = PODS.matcher(phrase);
    if (pods.matches()) {
      return look.window(Integer.parseInt(pods.group(1)), Integer.parseInt(pods.group(2)) + 1);
    }
    if (phrase.startsWith("size ")) {
      return look.size(Integer.parseInt(phrase.substring("size ".length())));
    }
    if (phrase.endsWith(" hidden")) {
      return look.hidden(WorkloadPart.valueOf(phrase.replace(" hidden", "")));
    }
    return switch (phrase) {
      case "no leader" -> look.leaderless();
      case "member list fails" -> look.memberList(Fact.unknown("timed out"));
      case "member list empty" -> look.memberList(Fact.known(List.of()));
      case "no StatefulSet" -> look.noStatefulSet();
      case "data in the pods" -> look.storage(Storage.EPHEMERAL);
      case "one claim for all" -> look.storage(Storage.SHARED_CLAIM);
      case "copied" -> look.copied();
      case "flag set" -> look.armed(Optional.of("i-0"), true);
      case "flag only marked" -> look.armed(Optional.of("i-0"), false);
      case "no flag" -> look.armed(Optional.empty(), false);
      case "called off" -> look.calledOff(Recorded.INCIDENT);
      case "new pods refused" -> look.refusal(Fact.known(Optional.of("exceeded quota")));
      case "new pods not tried" -> look.refusal(Fact.unknown("timed out"));
      case "unsealed" -> look.initialCluster(Optional.empty());
      case "sealed" -> look.initialCluster(Optional.of(InitialCluster.sealed()));
      default -> throw new IllegalArgumentException("no phrase: " + phrase);
    };
  }

  private static Look ofMember(Look look, int member, String phrase) {
    Matcher at = FRESHNESS.matcher(phrase);
    if (at.matches()) {
      return look.answer(
          member,
          Answers.freshness(
              Long.parseLong(at.group(1)),
              Long.parseLong(at.group(2)),
              Long.parseLong(at.group(3))));
    }
    return switch (phrase) {
      case "gone" -> look.gone(member);
      case "down" -> look.down(member);
      case "unreachable" -> look.unreachable(member);
      case "silent" -> look.silent(member);
      case "runs" -> look.runs(member);
      case "restarted" -> look.restarted(member);
      case "restarted on other data" -> look.restarted(member, new ClusterId(9));
      case "stranded" -> look.stranded(member);
      case "in an empty zone" -> look.inEmptyZone(member);
      case "alone" -> look.alone(member);
      // The membership, and who answers.
      case "leads" -> look.led(member);
      case "a member" -> look.member(member, false);
      case "not a member" -> look.notAMember(member);
      case "a learner" -> look.member(member, true).runs(member);
      case "a new learner" -> look.newLearner(member);
      case "admitted" -> look.ticket(member);
      case "votes elsewhere" -> look.stranger(member, false);
      case "learns elsewhere" -> look.stranger(member, true);
      case "knows no leader" -> look.answer(member, Answers.leader(Optional.empty()));
      case "answers as member 9" -> look.answer(member, Answers.as(new MemberId(9)));
      case "answers as of cluster 9" -> look.answer(member, Answers.ofCluster(new ClusterId(9)));
      case "is corrupt" -> look.answer(member, alarm(Look.id(member), Alarm.Kind.CORRUPT));
      case "certificate expired" -> look.certificateExpired(member);
      case "has no space" -> look.answer(member, alarm(Look.id(member), Alarm.Kind.NOSPACE));
      case "lists 1 as corrupt" -> look.answer(member, alarm(Look.id(1), Alarm.Kind.CORRUPT));
      case "lists 9 as corrupt" -> look.answer(member, alarm(new MemberId(9), Alarm.Kind.CORRUPT));
      default -> inKubernetes(look, member, phrase);
    };
  }

  private static UnaryOperator<MemberStatus> alarm(MemberId of, Alarm.Kind kind) {
    return Answers.complaining(new Alarm(of, kind).toString());
  }

  private static Look inKubernetes(Look look, int member, String phrase) {
    return switch (phrase) {
      case "no pod" -> look.noPod(member);
      case "pod waits" -> look.pod(member, false, false);
      case "pod runs" -> look.pod(member, true, false);
      case "pod Ready" -> look.pod(member, true, true);
      case "pod ends" -> look.pod(member, Pods.terminating());
      case "pod outdated" -> look.pod(member, Pods.outdated());
      case "pod 59 s old" -> look.pod(member, Pods.made(Look.AT.minusSeconds(59)));
      case "pod 60 s old" -> look.pod(member, Pods.made(Look.AT.minusSeconds(60)));
      case "ImagePullBackOff", "Unschedulable", "OOMKilled" ->
          look.pod(member, Pods.detail(phrase));
      case "to restart" -> look.toRestart(member);
      case "pod forced" -> look.pod(member, Pods.forced());
      case "serves over TLS" -> look.pod(member, pod -> with(pod, "serving", Serving.TLS));
      case "pod on node-2" -> look.pod(member, Pods.on("node-2"));
      case "pod unbound" -> look.pod(member, pod -> with(pod, "node", Optional.empty()));
      case "crashed once" -> look.pod(member, Pods.crashed(1));
      case "crashed twice" -> look.pod(member, Pods.crashed(2));
      case "no node" -> look.noNode(member);
      case "node back" -> look.node(member, true, false);
      case "node silent" -> look.node(member, false, false);
      case "node off" -> look.node(member, false, true);
      case "no volume" -> look.noVolume(member);
      case "own volume" -> look.volume(member, "claim-" + member);
      case "new volume" -> look.volume(member, "new");
      case "volume bound again" ->
          look.volume(member, "new")
              .volume(member, claim -> claim.boundTo(mountable("pvc-claim-" + member)));
      case "claim doomed" -> look.volume(member, claim -> with(claim, "terminating", true));
      case "claim younger" -> look.volume(member, claim -> with(claim, "youngerThanSet", true));
      case "unwanted" -> look.volume(member, volume -> with(volume, "unwanted", true));
      case "keeps data" -> look.volume(member, volume -> volume.marked(KEEPING));
      case "cordoned" -> look.reach(member, Fact.known(Reach.CORDONED));
      case "attached to node-0" -> look.volume(member, Phrases::onNode0);
      case "volume not found" -> look.reach(member, Fact.known(Reach.NOT_FOUND));
      case "reach unknown" -> look.reach(member, Fact.unknown("forbidden"));
      default -> throw new IllegalArgumentException("no phrase: " + phrase);
    };
  }

  private static PersistentVolumeView mountable(String name) {
    return new PersistentVolumeView(name, Fact.known(Reach.MOUNTABLE));
  }

  private static VolumeView onNode0(VolumeView claim) {
    return claim.boundTo(
        new PersistentVolumeView("pv", Fact.known(Reach.MOUNTABLE), Optional.of("node-0")));
  }
}
