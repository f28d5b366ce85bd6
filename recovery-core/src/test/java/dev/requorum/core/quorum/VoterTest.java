package dev.requorum.core.quorum;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.model.Look;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Missing;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("S05")
@DisplayName("S05: a voter is either up, with its answer, or missing in one of the known ways")
class VoterTest {

  private static final MemberStatus ANSWER =
      Look.healthy(3).seen().etcd().status(Look.name(1)).orElseThrow();

  @Test
  @DisplayName("both, or neither, is refused, and it is said whose it is")
  void inBetween() {
    Optional<WhyMissing> gone = Optional.of(new WhyMissing(Missing.GONE, false, ""));
    for (Optional<MemberStatus> status :
        List.of(Optional.of(ANSWER), Optional.<MemberStatus>empty())) {
      Optional<WhyMissing> why = status.isPresent() ? gone : Optional.empty();
      assertThatThrownBy(() -> new Voter(Look.id(1), Look.name(1), status, why))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(Look.id(1).toString());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DOWN")
  @DisplayName("only who is down awaits a leader")
  void awaitsLeader(Missing other) {
    assertThatThrownBy(() -> new WhyMissing(other, true, ""))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
