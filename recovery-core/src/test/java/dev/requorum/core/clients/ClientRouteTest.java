package dev.requorum.core.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@Tag("A02")
class ClientRouteTest {

  /**
   * The columns: the look, the member that is being defragmented, the only one that clients are led
   * to.
   */
  @Table(
      """
      1 leads                           |        |
      1 leads                           | demo-2 | demo-1
      1 leads; 2 knows no leader        |        | demo-1
      1 leads; 3 a learner; 3 pod Ready |        | demo-1
      # Kubernetes leaves these out
      2 down               | |
      2 silent; 2 pod ends | |
      2 pod runs           | |
      # the leader cannot be used
      0 leads | demo-0 | demo-1
      # nobody serves
      no leader | |
      """)
  @DisplayName("Clients are led to one voter only while a ready pod does not serve:")
  void onlyMember(String given, String resting, String only) {
    assertThat(
            ClientRoute.onlyMember(
                Look.of("3 voters; " + given).turn(), Optional.ofNullable(resting)))
        .isEqualTo(Optional.ofNullable(only));
  }
}
