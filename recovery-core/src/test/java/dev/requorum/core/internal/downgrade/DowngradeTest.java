package dev.requorum.core.internal.downgrade;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.downgrade.DowngradeStep.Enable;
import dev.requorum.core.internal.downgrade.DowngradeStep.SetVersion;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.etcd.DowngradeStatus;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

/**
 * Each row begins with three healthy members of 3.6.16, whose owner has just asked for 3.5.36.
 * {@link #given} has the words that a {@link Look} lacks.
 */
@Tag("B11")
@DisplayName("B11: a downgrade")
class DowngradeTest {

  private static final Duration PAUSE = Duration.ofMinutes(10);
  private static final Pattern STATUS =
      Pattern.compile("([\\d ]+) (enabled|disabled), storage (.+)");
  private static final Pattern BACKUP = Pattern.compile("backup of (.+), (\\d+) min old");

  private final Look look = Look.of("3 voters");
  private Optional<DowngradeMark> mark =
      Optional.of(new DowngradeMark("v3.6.16", Look.AT, Optional.of("earlier")));
  private Optional<String> wanted = Optional.of("v3.5.36");
  private Optional<BackupRecord> backups = Optional.empty();
  private Function<Look, RecoveryRecord> record = Look::record;

  @Table(
      """
      backups set up                          | Wait   | ...a backup of etcd v3.6.16. See condition BackedUp
      backup of 3.6.16, 0 min old             | Enable 3.5 | Enabling etcd's downgrade to 3.5
      no backups                              | Enable 3.5
      0 1 2 enabled, storage 3.6              | Wait   | ...all members report the storage version 3.5
      0 1 enabled, storage 3.5; 2 enabled, storage 3.6 | Wait | ...the storage version 3.5
      lowered                                 | SetVersion v3.5.36 | Restarting the members with etcd v3.5.36
      older image; 0 1 2 pod outdated         | Wait   | ...until all members are healthy and up to date
      older image; 2 runs etcd: 3.5.36        | Wait   | Waiting until all members run etcd 3.5
      all went back; backup of 3.6.16, 0 min old | Wait | ...a backup of etcd v3.5.36...
      all went back; backup of 3.5.36, 0 min old | Finish | All members run etcd 3.5
      all went back                           | Finish
      # members of 3.6 report their storage version and etcd's downgrade
      from 3.7; 0 1 2 disabled, storage 3.7   | Enable 3.6
      from 3.7; 0 1 2 enabled, storage 3.6    | SetVersion v3.6.16
      from 3.7; image: v3.6.16; 0 1 2 runs etcd: 3.6.16; 0 1 2 disabled, storage 3.6 | Finish | ...etcd 3.6
      """)
  @DisplayName("makes a backup, lowers the storage version, changes the image, and backs up again")
  void steps(String words, String act, String message) {
    assertNext(words, act, message);
  }

  @Table(
      """
      2 down                              | Wait | ...until all members are healthy and up to date
      lowered; 2 down                     | Wait | ...until all members are healthy and up to date
      all went back; 2 down               | Wait | ...until all members are healthy and up to date
      2 disabled, storage 3.5             | Wait | ...all members report the storage version 3.6
      after -1 s                          | Wait | ...needed etcd v3.6.16 again...until 2026-01-31T12:00:00Z
      manifest refused                    | Wait | ...until the manifest is corrected
      manifest refused; lowered           | Wait | ...until the manifest is corrected
      manifest refused; all went back     | Wait | ...until the manifest is corrected
      lowered; wanted: v3.4.37            | Wait | ...until the manifest is corrected
      lowered; wanted: latest             | Wait | ...until the manifest is corrected
      # the others have a quorum
      older image; 2 down; 2 crashed once | Wait | ...until all members are healthy and up to date
      # the members may come back by themselves
      older image; no leader; 1 2 down    | Wait | ...until all members are healthy and up to date
      """)
  @DisplayName("waits, and says for what")
  void waits(String words, String act, String message) {
    assertNext(words, act, message);
  }

  @Table(
      """
      older image; rebuilding                          | the cluster has to be rebuilt
      older image; rebuilding; manifest refused        | the cluster has to be rebuilt
      older image; 2 pod outdated; lost; overdue       | the cluster has to be rebuilt
      older image; no leader; 1 2 down; 2 crashed once | the quorum is lost, and a member does not start
      older image; 0 1 2 disabled, storage 3.5         | etcd's downgrade was canceled
      older image; 2 runs etcd: 3.5.36; 0 disabled, storage 3.6 | etcd's downgrade was canceled
      """)
  @DisplayName("returns to the newer image for a while if the cluster may need it")
  void returns(String words, String why) {
    given(words);

    assertThat(next())
        .isEqualTo(
            new SetVersion(
                "v3.6.16",
                new DowngradeMark("v3.6.16", Look.AT.plus(PAUSE), Optional.of("earlier")),
                "Returning to etcd v3.6.16 for now, since " + why));
  }

  @Table(
      """
      older image; 0 1 disabled, storage 3.5; 2 runs etcd: 3.5.36
      older image; 0 1 disabled, storage 3.5; 2 down
      older image; 0 1 2 disabled, storage 3.5; member list fails
      """)
  @DisplayName("keeps the older image after a cancellation, unless the storage version can rise")
  void keepsOlderImage(String words) {
    assertNext(words, "Wait", null);
  }

  @Table(
      """
      wanted: v3.6.16; older image             | SetVersion v3.6.16 | Calling the downgrade off
      wanted: v3.6.16; lowered                 | Cancel | Canceling etcd's downgrade...
      wanted: v3.6.16; 0 1 2 runs etcd: 3.5.36 | Wait   | Waiting until all members run etcd 3.6
      wanted: v3.6.16; 2 disabled, storage 3.5 | Wait   | ...all members report the storage version 3.6
      wanted: v3.6.16; backups set up          | Finish | All members run etcd 3.6
      # no change while it could keep the last member from starting
      wanted: v3.6.16; older image; no leader; 1 2 down | Wait
      wanted: v3.6.17; rebuilding              | Wait
      """)
  @DisplayName("is called off if the owner asks for the newer version again")
  void calledOff(String words, String act, String message) {
    assertNext(words, act, message);
  }

  @Table(
      """
      # all members ran with the current template
      lowered                      | v3.5.36 | v3.6.16 | current
      older image; wanted: v3.5.37 | v3.5.37 | v3.6.16 | earlier
      older image; wanted: v3.6.17 | v3.6.17 | v3.6.17 | earlier
      """)
  @DisplayName("marks the version and the template to return to when it changes the image")
  void marks(String words, String tag, String from, String template) {
    given(words);

    assertThat(next())
        .isInstanceOfSatisfying(
            SetVersion.class,
            step -> {
              assertThat(step.imageTag()).isEqualTo(tag);
              assertThat(step.mark())
                  .isEqualTo(new DowngradeMark(from, Look.AT, Optional.of(template)));
            });
  }

  @Table(
      """
      lowered; 2 a new learner                                 | Cancel
      older image; 2 a new learner; manifest refused           | Cancel
      lowered; after -1 s                                      | Cancel
      # members of 3.5 do not say whether it is enabled
      all went back; learner crashed                           | Cancel
      all went back; 2 a new learner; 2 pod waits              | Wait
      # it keeps no member out
      learner crashed                                          | Wait
      lowered; 2 a learner                                     | Wait
      lowered; 2 added by hand; 2 no pod                       | Wait
      older image; after -1 s                                  | Wait
      # etcd cannot cancel it now
      lowered; after -1 s; no leader; 1 2 down                 | Wait
      lowered; after -1 s; rebuilding                          | Wait
      """)
  @DisplayName("cancels etcd's downgrade while a member has to join, and during a pause")
  void cancels(String words, String act) {
    assertNext(words, act, null);
  }

  @Table(
      """
      backups set up                             | true
      backup of 3.6.16, 1 min old                | true
      backup of 3.6.16, 0 min old                | false
      backups set up; after -1 s                 | false
      older image; backups set up                | false
      all went back; backups set up              | true
      all went back; backup of 3.6.16, 0 min old | true
      all went back; backup of 3.5.36, 0 min old | false
      # a member that is not seen may run the newer version
      all went back; backups set up; 2 down      | false
      all went back; backups set up; no leader; 0 1 2 down | false
      """)
  @DisplayName("asks for a backup when it begins, and when all members have gone back")
  void needsBackup(String words, boolean needed) {
    given(words);

    assertThat(Downgrade.of(turn()).orElseThrow().needsBackup(backups.orElseThrow()))
        .isEqualTo(needed);
  }

  @Table(
      """
      no mark
      no StatefulSet
      STATEFUL_SET hidden
      mark without a version
      """)
  @DisplayName("is not under way unless the StatefulSet has a mark with a version")
  void notUnderWay(String words) {
    given(words);

    assertThat(Downgrade.of(turn())).isEmpty();
  }

  @Table(
      """
      lowered; 0 alone; on record                      | true
      lowered; 2 a new learner                         | true
      0 1 runs etcd: 3.5.36; learner crashed           | true
      0 alone; on record                               | false
      learner crashed                                  | false
      # a person may have enabled it, and it keeps no member out
      lowered                                          | false
      # the StatefulSet may have a mark
      lowered; 0 alone; on record; STATEFUL_SET hidden | false
      lowered; 0 alone; on record; no leader           | false
      lowered; 0 alone; on record; rebuilding          | false
      """)
  @DisplayName("that has no mark is canceled only for a learner, and in a cluster of one")
  void leftOver(String words, boolean canceled) {
    given("no mark; " + words);

    assertThat(Downgrade.isLeftOver(turn())).isEqualTo(canceled);
  }

  private void assertNext(String words, String act, String message) {
    given(words);
    DowngradeStep step = next();
    String kind = step.getClass().getSimpleName();
    if (step instanceof Enable enable) {
      kind += " " + enable.version();
    } else if (step instanceof SetVersion set) {
      kind += " " + set.imageTag();
    }

    assertThat(kind).as(step.message()).isEqualTo(act);
    assertSays(step.message(), message);
  }

  private DowngradeStep next() {
    return Downgrade.of(turn()).orElseThrow().next(wanted, backups, PAUSE);
  }

  private Turn turn() {
    Turn turn = look.turn(record.apply(look));
    Observation seen = turn.observation();
    WorkloadView marked =
        with(seen.workload(), "statefulSet", seen.workload().statefulSet().map(this::marked));
    return with(turn, "observation", with(seen, "workload", marked));
  }

  private Optional<StatefulSetView> marked(Optional<StatefulSetView> found) {
    return found.map(set -> set.withDowngrade(mark).withTemplateDigest(Optional.of("current")));
  }

  private void given(String words) {
    apply("0 1 2 disabled, storage 3.6; " + words);
  }

  private void apply(String words) {
    for (String phrase : words.split("; ", -1)) {
      switch (phrase) {
        case "lowered" -> apply("0 1 2 enabled, storage 3.5");
        case "older image" -> apply("lowered; image: v3.5.36");
        case "all went back" -> apply("older image; 0 1 2 runs etcd: 3.5.36");
        case "learner crashed" -> apply("2 a new learner; 2 pod waits; 2 crashed once");
        case "from 3.7" -> {
          apply("image: v3.7.5; 0 1 2 runs etcd: 3.7.5; wanted: v3.6.16");
          mark = Optional.of(DowngradeMark.beginning("v3.7.5", Look.AT));
        }
        case "no mark" -> mark = Optional.empty();
        case "mark without a version" ->
            mark = Optional.of(DowngradeMark.beginning("latest", Look.AT));
        case "manifest refused" -> wanted = Optional.empty();
        case "no backups" -> backups = Optional.empty();
        case "backups set up" -> backups = Optional.of(BackupRecord.empty());
        case "overdue" -> record = Recorded::overdue;
        case "rebuilding" ->
            record =
                seen ->
                    Recorded.rebuilding(seen, Step.ADOPT, Recorded.plan(Strategy.RESTORE, 0), 1);
        default -> applyWithValues(phrase);
      }
    }
  }

  private void applyWithValues(String phrase) {
    Matcher status = STATUS.matcher(phrase);
    Matcher backup = BACKUP.matcher(phrase);
    if (status.matches()) {
      var said = new DowngradeStatus(status.group(2).equals("enabled"), status.group(3) + ".0");
      members(status.group(1)).forEach(member -> says(member, Optional.of(said)));
    } else if (backup.matches()) {
      StoredBackup stored =
          new StoredBackup(
              Recorded.backup(Long.parseLong(backup.group(2))),
              Optional.empty(),
              backup.group(1),
              1,
              OptionalLong.empty(),
              StoredBackup.Comparison.AGREED);
      backups = Optional.of(BackupRecord.empty().withBackups(List.of(stored)));
    } else if (phrase.startsWith("wanted: ")) {
      wanted = Optional.of(phrase.replace("wanted: ", ""));
    } else {
      look.but(phrase);
      if (phrase.endsWith(" runs etcd: 3.5.36")) {
        members(phrase.replaceAll(" runs.*", "")).forEach(one -> says(one, Optional.empty()));
      }
    }
  }

  private static List<Integer> members(String ordinals) {
    return Pattern.compile(" ").splitAsStream(ordinals).map(Integer::valueOf).toList();
  }

  private void says(int member, Optional<DowngradeStatus> said) {
    MemberStatus status =
        look.seen().etcd().answer(Look.name(member)).orElseThrow().status().value().orElseThrow();
    look.answer(member, "additions", status.withDowngrade(said).additions());
  }
}
