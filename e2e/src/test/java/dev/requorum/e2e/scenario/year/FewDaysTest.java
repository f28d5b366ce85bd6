package dev.requorum.e2e.scenario.year;

import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.year.Change;
import dev.requorum.e2e.year.Year;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnAnySite
@DisplayName("A cluster with every feature on")
class FewDaysTest extends Scenario {

  @Test
  @DisplayName(
      "restarts without sounding like a failure, and keeps its clients when it is created again")
  void fewChanges(@TempDir Path home) {
    operator();
    Year year = new Year(cluster, host(), home);
    afterTest(year);
    cluster.create(year.fieldsWithEveryFeature());

    year.play(List.of(Change.RESTART, Change.CREATE_AGAIN));
  }
}
