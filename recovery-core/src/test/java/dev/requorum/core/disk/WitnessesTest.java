package dev.requorum.core.disk;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@Tag("D04")
@DisplayName("What a reading shows, beside other witnesses")
class WitnessesTest {

  @Table(
      """
      1 disk whole | true
      # the lists of the voters differ
      0 database lists only itself               | false
      1 disk whole; 0 database lists only itself | false
      1 database lists only itself               | false
      1 disk whole; 0 log lists voter 3          | false
      1 disk whole; 0 log lists no voters        | false
      # a later revision was seen
      1 disk whole; 2 last seen at revision 41                | false
      1 disk whole; 2 last seen at revision 41; 0 log to 3/51 | true
      1 disk at 3/49/39                                       | false
      # the volumes were there before the cluster
      1 disk whole; 0 1 2 never answered as a voter | false
      # etcd crashes on it
      1 disk whole; 0 down; 0 crashed once | false
      """)
  @DisplayName("proves that demo-0 has all acknowledged writes only if none contradicts it:")
  void proof(String given, boolean proven) {
    assertThat(
            DiskFixture.disks(Look.of("no leader; 2 gone; 0 disk whole; " + given))
                .hasAllAcknowledged(Look.id(0)))
        .isEqualTo(proven);
  }

  @Table(
      """
      1 disk whole                                          | shows no damage, but etcd crashes, so it may have some... | wait     | MEMBER_UNHEALTHY
      1 disk at 3/49/39                                     | has gone back in time...                                  | SetAside | MEMBER_REPLACED
      1 disk at 3/49/39; 1 log to 3/50                      | shows no damage...                                        | wait     | MEMBER_UNHEALTHY
      1 disk whole; 1 because: tocommit(51) is out of range | has gone back in time...                                  | SetAside | MEMBER_REPLACED
      1 disk of 7                                           | ...the data of another member...                          | SetAside | MEMBER_REPLACED
      """)
  @DisplayName("is never called whole if etcd crashes on it:")
  void crashes(String given, String described, String act, Reason reason) {
    Look look = Look.of("1 down; 1 crashed once; " + given);

    assertSays(DiskFixture.disks(look).describe(Look.id(1)).orElseThrow(), described);
    assertStep(look.growth(), act, reason, null);
  }

  @Table(
      """
      nothing on record          | COMPARING_MEMBERS
      1 at 3/50/39               | COMPARING_MEMBERS
      sealed                     | AS_DESIRED
      1 voter; nothing on record | AS_DESIRED
      """)
  @DisplayName("is followed by a comparison of hashes if voters have started on former data:")
  void compared(Look look, Reason reason) {
    Decision first = look.decide(look.record());

    assertThat(first.reason()).isEqualTo(reason);
    assertThat(look.but("after 30 s").decide(first.next()).reason())
        .as("if no hashes come")
        .isEqualTo(Reason.AS_DESIRED);
  }
}
