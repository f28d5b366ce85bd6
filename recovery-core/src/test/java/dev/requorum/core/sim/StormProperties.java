package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.Label;
import net.jqwik.api.Tag;

/** A share of what {@code make sim} plays, with other seeds for each commit. */
@Label("Always")
class StormProperties {

  private static final int SEEDS = 100;
  private static final int TROUBLED_SEEDS = 30;

  @Example
  @Tag("S06")
  @Tag("S14")
  @Tag("S20")
  @Tag("S22")
  @Label(
      "In any storm of failures there is no fork, no member returns without its memory, and no two members have the flag --force-new-cluster. Nothing is forced while a leader is alive, on original data, or without a counted attempt. No volume is deleted while there is no leader, and a rebuild that dropped members always records its data loss")
  void noHarm() {
    String seed = System.getenv().getOrDefault("SEED", "");
    long from = seed.matches("[1-9][0-9]{0,14}") ? Long.parseLong(seed) : 1;
    System.out.printf("sim: %d stories from seed %d on (SEED)%n", SEEDS, from);
    Report played = Simulator.playAll(from, SEEDS);

    assertThat(played.wrongs).isEmpty();
    assertThat(List.of("recoveries completed", "members forced", "restores"))
        .allMatch(result -> played.times(result) > 0);
    assertThat(
            List.of("starts from a backup", "deaths of an operator", "lost updates of the record"))
        .allMatch(hardship -> played.times(hardship) > 0);
  }

  @Example
  @Tag("S02")
  @Tag("S27")
  @Label(
      "In any storm of failures, damaged backups and backups in another zone do no harm: no volume with data is deleted, and the cluster comes back unless all backups are damaged")
  void troubledBackups() {
    Report played = Simulator.playAll(-TROUBLED_SEEDS, TROUBLED_SEEDS);

    assertThat(played.wrongs).isEmpty();
    assertThat(List.of("damaged backups found", "empty volumes discarded"))
        .allMatch(hardship -> played.times(hardship) > 0);
  }
}
