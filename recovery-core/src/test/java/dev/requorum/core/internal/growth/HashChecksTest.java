package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.HashCheck;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D03")
@DisplayName("The comparison of the voters' hashes")
class HashChecksTest {

  @Table(
      """
      3 voters | false
      # once for each time that the goal names, and only with all voters
      compare after 0 s                        | true
      compare after 1 s                        | false
      compare after 0 s; all agreed; after 9 s | false
      compare after 1 s; all agreed; after 9 s | true
      compare after 0 s; 2 down                | false
      compare after 0 s; member list fails     | false
      # the alarm CORRUPT, if it shows a minority
      0 is corrupt; 0 1 has hash 1; 2 has hash 2                            | true
      0 is corrupt; 0 1 has hash 1; 2 has hash 2; all agreed; after 4999 ms | false
      0 is corrupt; 0 1 has hash 1; 2 has hash 2; all agreed; after 5 s     | true
      0 is corrupt; 0 1 2 has hash 1                                        | false
      0 1 has hash 1; 2 has hash 2                                          | false
      # while they differ: the pause doubles, up to ten minutes
      2 differed 1 times; after 4999 ms | false
      2 differed 1 times; after 5 s     | true
      2 differed 3 times; after 19 s    | false
      2 differed 3 times; after 20 s    | true
      2 differed 65 times; after 599 s  | false
      2 differed 65 times; after 600 s  | true
      # it begins anew with other voters, and a clock that was set back does not prolong it
      2 differed 3 times; 3 a member; 3 runs; after 5 s | true
      2 differed 1 times; after -5 s                    | true
      # one that was not complete is repeated
      all agreed; then not all compared; after 599 s | false
      all agreed; then not all compared; after 600 s | true
      all agreed; after 600 s                        | false
      """)
  @DisplayName("is due")
  void due(Look look, boolean due) {
    assertThat(checks(look).isDue()).isEqualTo(due);
  }

  @Table(
      """
      nothing on record             | true
      0 1 2 never answered as a voter | true
      1 last seen at revision 41    | true
      # a new cluster, a new member, and a cluster that goes on
      nothing on record; unsealed   | false
      1 never answered as a voter   | false
      3 voters                      | false
      """)
  @DisplayName("is owed if a voter has started on former data")
  void owed(Look look, boolean owed) {
    assertThat(new HashChecks(look.seen(), look.assess(), checks(look).owing()).isDue())
        .isEqualTo(owed);
  }

  /** The columns: the look, and of the check that is recorded: complete, times, who differs. */
  @Table(
      """
      0 1 2 compared as 1                                    | true | 1
      0 1 compared as 1; 2 compared as 2                     | true | 1 | 2
      0 compared as 1; 1 compared as 2; 2 compared as 3      | true | 1 | 0 1 2
      2 differed 1 times; 0 1 compared as 1; 2 compared as 2 | true | 2 | 2
      2 differed 2 times; 0 1 2 compared as 1                | true | 1
      # another voter differs, or there were other voters
      1 differed 1 times; 0 1 compared as 1; 2 compared as 2                             | true | 1 | 2
      2 not a member; 1 differed 1 times; 2 a member; 0 2 compared as 1; 1 compared as 2 | true | 1 | 1
      # without the hash of each voter, the last result stays
      0 compared as 1; 1 compared as 2      | false | 0
      2 differed 1 times; 0 2 compared as 1 | false | 1 | 2
      """)
  @DisplayName("is recorded with those that differ, and how often in a row they did")
  void noted(Look look, boolean complete, int times, String differing) {
    HashCheck check = checks(look.but("after 7 s")).noted().hashCheck().orElseThrow();

    assertThat(check)
        .extracting(HashCheck::at, HashCheck::complete, HashCheck::times, HashCheck::differing)
        .containsExactly(
            Look.AT.plusSeconds(7),
            complete,
            times,
            differing == null
                ? List.of()
                : Stream.of(differing.split(" ")).map(one -> id(Integer.parseInt(one))).toList());
  }

  @Test
  @DisplayName("changes nothing in the record until it has ended")
  void underWay() {
    Look look = Look.of("2 differed 1 times; after 9 s");

    assertThat(checks(look).noted()).isEqualTo(look.record());
  }

  private static HashChecks checks(Look look) {
    return new HashChecks(look.seen(), look.assess(), look.record());
  }
}
