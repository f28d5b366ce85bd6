package dev.requorum.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Copy;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A database with a quota of 2000 MB and 384 MB of WAL")
class RoomTest {

  private static final long MB = 1_000_000;

  @Test
  @DisplayName("is limited by its quota on a large claim, and on one of unknown size")
  void quota() {
    for (Room room : List.of(room(1600, claim("demo-0", 5000)), room(1600))) {
      assertThat(room.limit()).isEqualTo(2000 * MB);
      assertThat(room.nearerClaim()).isEmpty();
      assertThat(room.isNear()).isTrue();
    }
    assertThat(room(1599, claim("demo-0", 5000)).isNear()).isFalse();
  }

  @Test
  @DisplayName("is limited by what the WAL leaves of a small claim")
  void smallClaim() {
    Room room = room(500, claim("demo-0", 1000));

    assertThat(room.limit()).isEqualTo(616 * MB);
    assertThat(room.nearerClaim()).isPresent();
    assertThat(room.isNear()).isTrue();
    assertThat(room(490, claim("demo-0", 1000)).isNear()).isFalse();
  }

  @Test
  @DisplayName("has no room at all on a claim that the WAL will fill")
  void tinyClaim() {
    assertThat(room(0, claim("demo-0", 64)).limit()).isZero();
    assertThat(room(0, claim("demo-0", 64)).isNear()).isTrue();
  }

  @Test
  @DisplayName("counts a former directory once, and not the directory in use")
  void formerData() {
    var kept =
        List.of(
            new KeptDirectory("first", Optional.empty()),
            new KeptDirectory("second", Optional.empty()),
            new KeptDirectory("second", Optional.of("new")));
    var marks = new VolumeMarks(Optional.of("new"), Optional.empty(), kept);

    assertThat(room(100, claim("demo-0", 1000).marked(marks)).limit()).isEqualTo(132 * MB);
  }

  @Test
  @DisplayName("gets its part of a claim that members share")
  void sharedClaim() {
    assertThat(room(1, claim("demo-0", 2000), claim("demo-1", 2000)).limit()).isEqualTo(616 * MB);
  }

  @Test
  @DisplayName("has room for a copy only beside the WAL")
  void copy() {
    assertThat(room(400, claim("demo-0", 1000)).holdsCopy(200 * MB)).isTrue();
    assertThat(room(400, claim("demo-0", 1000)).holdsCopy(300 * MB)).isFalse();
  }

  private static Room room(long megabytes, VolumeView... volumes) {
    return new Room(megabytes * MB, 2000 * MB, Room.Claim.of("demo-0", List.of(volumes), 5));
  }

  private static VolumeView claim(String member, long megabytes) {
    var capacity = OptionalLong.of(megabytes * MB);
    return new VolumeView(
        "claim", member, "uid", true, false, false, capacity, VolumeMarks.none(), Optional.empty());
  }

  @Test
  @DisplayName(
      "counts its quota if the claim holds exactly as much, and needs a byte beside a copy")
  void borders() {
    Room room = room(1000, claim("demo-0", 2384));

    assertThat(room.nearerClaim()).isEmpty();
    assertThat(room.holdsCopy(1000 * MB)).isFalse();
    assertThat(room.holdsCopy(1000 * MB - 1)).isTrue();
  }

  @Test
  @DisplayName("does not count the directory in use as former data")
  void directoryInUse() {
    var inUse = new VolumeMarks.KeptDirectory("incident", Optional.of("new"));
    var marks = new VolumeMarks(Optional.of("new"), Optional.empty(), List.of(inUse));

    Room room = room(1, Copy.with(claim("demo-0", 1000), "marks", marks));

    assertThat(room.claim().orElseThrow().formerDirectories()).isZero();
  }
}
