package dev.requorum.e2e.scenario.year;

import dev.requorum.e2e.fixture.InstalledOperator;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.year.Change;
import dev.requorum.e2e.year.WholeYear;
import dev.requorum.e2e.year.Year;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WholeYear
@DisplayName("A cluster with every feature on, which an earlier release has made")
class EveryFeatureYearTest extends Scenario {

  @Test
  @DisplayName("goes through each change")
  void year(@TempDir Path home) {
    List<Change> changes = Change.chosen(Change.MOVE_TO_TLS);
    InstalledOperator installed = (InstalledOperator) operator();
    Year year = new Year(cluster, host(), home);
    if (changes.contains(Change.UPGRADE_OF_OPERATOR)) {
      String today = installed.image();
      afterTest(() -> installed.run(today));
      installed.run(Site.setting("EARLIER_IMAGE").orElseThrow());
      year.upgradingOperatorBy(() -> installed.run(today));
    }
    afterTest(year);
    cluster.create(year.fieldsWithEveryFeature());

    year.play(changes);
  }
}
