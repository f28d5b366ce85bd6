package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.lost;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Pods;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks at a cluster of three that is rebuilt from demo-2, as they follow each other. */
public final class Rebuilds {

  /** The directory that the first try makes. */
  public static final String DIRECTORY = "i-1-1";

  /** The survivor after a restore. */
  public static final MemberId NEW_ID = new MemberId(0x777);

  public static final ClusterId NEW_CLUSTER = new ClusterId(0xd2);

  private Rebuilds() {}

  /**
   * A look in words, such as {@code fenced; 1 pod waits}: one of those below, or {@code 3 voters},
   * and then what is different.
   */
  public static Look look(String words, Strategy strategy) {
    String[] start = words.split("; ", 2);
    Look look =
        switch (start[0]) {
          case "lost" -> lost();
          case "fenced" -> fenced();
          case "stopped" -> stopped();
          case "made" -> made();
          case "ready" -> ready(strategy);
          case "started" -> started(strategy);
          case "serves" -> serves(strategy);
          case "disarmed" -> disarmed();
          default -> Look.of(start[0]);
        };
    for (String phrase : start.length == 1 ? new String[0] : start[1].split("; ")) {
      look =
          switch (phrase) {
            case "marked" -> marked(look);
            case "of this cluster" ->
                look.volume(
                    2, one -> one.marked(Copy.with(one.marks(), "cluster", Optional.of("uid"))));
            case "told" -> told(look, strategy);
            case "restoring" -> look.restore(pod(DIRECTORY, RestoreView.State.UNDER_WAY, ""));
            case "restored by another" ->
                look.restore(pod("i-0-1", RestoreView.State.SUCCEEDED, ""));
            case "restore unknown" -> look.restore(Fact.unknown("timed out"));
            default -> look.but(phrase);
          };
    }
    return look;
  }

  public static Look fenced() {
    return lost().window(2, 3);
  }

  public static Look stopped() {
    return lost().noPod(2).window(2, 2);
  }

  /** The new directory is complete. */
  public static Look made() {
    return stopped().restore(pod(DIRECTORY, RestoreView.State.SUCCEEDED, ""));
  }

  public static Look marked(Look look) {
    KeptDirectory top = new KeptDirectory(Recorded.INCIDENT, Optional.empty());
    VolumeMarks marks =
        new VolumeMarks(Optional.of(DIRECTORY), Optional.of(Look.id(2)), List.of(top));
    return look.volume(2, volume -> volume.marked(marks));
  }

  public static Look sealed(Look look) {
    return look.initialCluster(Optional.of(InitialCluster.sealed().in(Optional.of(DIRECTORY))));
  }

  /** What members are told before the survivor is started. */
  public static Look told(Look look, Strategy strategy) {
    InitialCluster alone =
        new InitialCluster(
            InitialCluster.State.NEW, Map.of("demo-2", healthy(3).goal().peerUrl(2)));
    return strategy == Strategy.RESTORE
        ? sealed(look)
        : look.initialCluster(Optional.of(alone.in(Optional.of(DIRECTORY))));
  }

  /** All is ready for the survivor to be started. */
  public static Look ready(Strategy strategy) {
    return told(marked(stopped()), strategy);
  }

  /** It was started, and does not answer yet. */
  public static Look started(Strategy strategy) {
    Look look = told(marked(fenced().silent(2)), strategy);
    return strategy == Strategy.RESTORE ? look : armed(look).pod(2, Pods.forced());
  }

  public static Look armed(Look look) {
    return look.armed(Optional.of(Recorded.INCIDENT), true);
  }

  /** It leads itself. */
  public static Look serves(Strategy strategy) {
    return strategy == Strategy.RESTORE
        ? restored(Optional.of(NEW_ID), 1040)
        : alone(started(strategy));
  }

  /** It leads itself without the flag. */
  public static Look disarmed() {
    return alone(sealed(marked(fenced())));
  }

  private static Look alone(Look look) {
    return look.member(2, false).notAMember(0).notAMember(1).led(2).listed();
  }

  /** What was restored answers. */
  public static Look restored(Optional<MemberId> leader, long revision) {
    Member self = new Member(NEW_ID, "demo-2", List.of(healthy(3).goal().peerUrl(2)), false);
    return started(Strategy.RESTORE)
        .answer(
            2,
            was ->
                new MemberStatus(
                    NEW_ID, NEW_CLUSTER, leader, 2, 4, 4, revision, false, "3.6.16", 1, List.of()))
        .memberList(Fact.known(List.of(self)));
  }

  public static Fact<Optional<RestoreView>> pod(
      String directory, RestoreView.State state, String detail) {
    return Fact.known(
        Optional.of(
            new RestoreView(
                "demo-2-restore",
                "restore-uid",
                directory,
                state,
                Optional.of("node-2"),
                false,
                detail)));
  }

  /** With what is recorded when a rebuild is at this step. */
  public static RecoveryRecord at(Step step, Strategy strategy) {
    int number = step.compareTo(Step.RESTORE) > 0 ? 1 : 0;
    return Recorded.rebuilding(lost(), step, Recorded.plan(strategy, 2), number);
  }

  /** What a rebuild does next. */
  public static Decision next(Look look, RecoveryRecord before) {
    var now =
        new Situation(
            look.seen(), look.assess(before.lastKnown()), before, RecoveryPolicy.defaults());
    return Rebuild.next(now, SurvivorHealth.leadsItself());
  }
}
