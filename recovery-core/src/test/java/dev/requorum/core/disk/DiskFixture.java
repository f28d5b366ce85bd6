package dev.requorum.core.disk;

import dev.requorum.core.Observation;
import dev.requorum.core.model.Look;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives the members of a {@link Look} readings of their disks. */
public final class DiskFixture {
  static final long MIB = 1 << 20;
  static final DiskContent.Space ROOMY = new DiskContent.Space(1024 * MIB, 512 * MIB);

  private DiskFixture() {}

  /** The member's own data, whose log and database end at this index in term 3. */
  public static DiskContent whole(int ordinal, long index) {
    LogPosition last = new LogPosition(3, index);
    List<MemberId> voters = List.of(Look.id(0), Look.id(1), Look.id(2));
    return new DiskContent(
        Optional.of(new DiskContent.Owner(Look.OURS, Look.id(ordinal))),
        Optional.of(new DiskContent.Log(last, false, Optional.of(voters))),
        Optional.of(new DiskContent.Database(last, 40, voters)),
        "",
        ROOMY);
  }

  public static DiskContent withoutDatabase(DiskContent disk) {
    return new DiskContent(
        disk.owner(), disk.log(), Optional.empty(), "database: page 7 is invalid", disk.space());
  }

  public static DiskContent withoutWal(DiskContent disk) {
    return new DiskContent(
        Optional.empty(), Optional.empty(), disk.database(), "WAL: it is missing", disk.space());
  }

  /** Adds a reading that was ordered when the member was as it is now. */
  public static Look read(Look look, int ordinal, DiskContent found) {
    return reading(look, ordinal, Optional.of(Fact.known(found)));
  }

  public static Look reading(Look look, int ordinal, Optional<Fact<DiskContent>> result) {
    String name = Look.name(ordinal);
    DiskReading reading = new DiskReading(name, disks(look).stamp(name), result);
    look.disks =
        look.disks.map(others -> Stream.concat(others.stream(), Stream.of(reading)).toList());
    return look;
  }

  /** Adds readings, by ordinal, that were ordered when the members were as they are seen. */
  public static Observation withReadings(
      Observation seen,
      RecoveryRecord record,
      Map<Integer, Optional<Fact<DiskContent>>> results,
      Optional<Instant> started) {
    MemberDisks disks = new MemberDisks(seen, record);
    List<DiskReading> all = new ArrayList<>(seen.disks().value().orElseThrow());
    results.forEach(
        (ordinal, result) ->
            all.add(
                new DiskReading(Look.name(ordinal), disks.stamp(Look.name(ordinal)), result)
                    .withStarted(started)));
    return seen.withDisks(Fact.known(all));
  }

  static MemberDisks disks(Look look) {
    return new MemberDisks(look.seen(), look.record());
  }
}
