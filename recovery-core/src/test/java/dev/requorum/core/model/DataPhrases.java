package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.disk.DiskFixture;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.HashCheck;
import dev.requorum.ports.record.Replacement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What can be said of a member's data in a {@link Look}: what a reading found, and how it compares.
 * A reading is of the member as it is after the last phrase, so it always counts.
 */
record DataPhrases(Look look, int member, Phrases.Phrase phrase) {

  void apply() {
    switch (phrase.form()) {
      case "being read" -> look.readings.put(member, Optional.empty());
      case "reading failed" -> look.readings.put(member, Optional.of(Fact.unknown("no image")));
      case "disk whole" -> found(disk());
      // As term, index and revision.
      case "disk at #/#/#" -> {
        database("applied", position());
        database("revision", (long) phrase.numbers().get(2));
        log("last", position());
      }
      case "log to #/#" -> log("last", position());
      case "log changes members" -> log("changesMembership", true);
      case "database lists only itself" -> database("voters", List.of(Look.id(member)));
      case "log lists voter #" ->
          log(
              "voters",
              Optional.of(
                  Stream.concat(look.voters().stream(), Stream.of(Look.id(phrase.number())))
                      .toList()));
      case "disk lacks its vote" -> {
        List<MemberId> others =
            look.voters().stream().filter(id -> !id.equals(Look.id(member))).toList();
        database("voters", others);
        log("voters", Optional.of(others));
      }
      case "log lists no voters" -> log("voters", Optional.empty());
      case "database damaged" -> found(DiskFixture.withoutDatabase(disk()));
      case "WAL damaged" -> found(DiskFixture.withoutWal(disk()));
      case "disk empty" ->
          found(with(DiskFixture.withoutDatabase(DiskFixture.withoutWal(disk())), "damage", ""));
      case "disk of #" -> found(DiskFixture.whole(phrase.number(), 50));
      default -> ofComparisons();
    }
  }

  private void ofComparisons() {
    switch (phrase.form()) {
      // In a comparison that ends with this look.
      case "compared as #" ->
          look.hashes.put(Look.id(member), new DataHash(-1, 40, phrase.number()));
      case "differed # times" -> {
        List<MemberId> differing =
            Stream.concat(look.record.differing().stream(), Stream.of(Look.id(member))).toList();
        look.record =
            look.record.with(
                new HashCheck(Look.AT, true, look.voters(), differing, phrase.number()));
      }
      case "set aside # s ago" -> replaced(Look.id(member), "claim-" + member);
      case "took over # s ago" -> replaced(new MemberId(0x300 + phrase.number()), "former");
      default -> throw new IllegalArgumentException("no phrase: " + phrase);
    }
  }

  private void replaced(MemberId id, String claim) {
    look.record =
        look.record.with(
            new Replacement(
                id,
                Look.name(member),
                claim,
                Look.AT.minusSeconds(phrase.number()),
                "as recorded"));
  }

  private LogPosition position() {
    return new LogPosition(phrase.number(), phrase.numbers().get(1));
  }

  private void log(String component, Object value) {
    found(with(disk(), "log", disk().log().map(log -> with(log, component, value))));
  }

  private void database(String component, Object value) {
    found(with(disk(), "database", disk().database().map(own -> with(own, component, value))));
  }

  private DiskContent disk() {
    return look.readings
        .getOrDefault(member, Optional.empty())
        .flatMap(Fact::value)
        .orElseGet(this::whole);
  }

  private DiskContent whole() {
    DiskContent disk = DiskFixture.whole(member, 50);
    DiskContent listing =
        with(disk, "database", disk.database().map(own -> with(own, "voters", look.voters())));
    return with(
        listing, "log", disk.log().map(own -> with(own, "voters", Optional.of(look.voters()))));
  }

  private void found(DiskContent disk) {
    look.readings.put(member, Optional.of(Fact.known(disk)));
  }
}
