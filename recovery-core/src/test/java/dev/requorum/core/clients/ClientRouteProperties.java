package dev.requorum.core.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Label("The address for clients")
class ClientRouteProperties {

  @Property
  @Tag("A02")
  @Label(
      "The address for clients leads to all ready pods, unless one of them is a learner, has no leader, does not answer or is being defragmented. Then it leads only to the leader")
  void onlyThoseThatServe(@ForAll("troubles") String trouble) {
    Look misleading = Look.of("3 voters; 1 leads; " + trouble);

    assertThat(ClientRoute.onlyMember(misleading.turn(), Optional.empty())).contains("demo-1");
    assertThat(ClientRoute.onlyMember(Look.of("3 voters; 1 leads").turn(), Optional.of("demo-2")))
        .contains("demo-1");
    assertThat(ClientRoute.onlyMember(Look.of("3 voters").turn(), Optional.empty())).isEmpty();
  }

  @Provide
  Arbitrary<String> troubles() {
    return Arbitraries.of("3 a learner; 3 pod Ready", "2 knows no leader", "2 silent");
  }
}
