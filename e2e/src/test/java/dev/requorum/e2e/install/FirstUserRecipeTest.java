package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.Scenario;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("With the first recipe")
class FirstUserRecipeTest extends RecipeScenario {

  @Test
  @DisplayName("a pod in another namespace writes through the Service, as a user of its own")
  void firstUser() throws Exception {
    Stopwatch time = Stopwatch.createStarted();
    type("recipes.md", "kind: EtcdCluster");
    long ready = time.elapsed().toSeconds();
    type("recipes.md", "kind: Pod");
    System.out.printf(
        "RECIPE from a running operator: the user is ready after %d s, its pod has written after %d s%n",
        ready, time.elapsed().toSeconds());

    cluster.await("the key is there", () -> member(0).read("/hello/").containsKey("/hello/world"));
    assertThat(cluster.condition("AuthenticationOn").getStatus()).isEqualTo("True");
  }
}
