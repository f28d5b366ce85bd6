package dev.requorum.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The known defects of a defragmentation")
class DefragmentationDefectTest {

  @ParameterizedTest(name = "members of {0} need {1}")
  @CsvSource({
    "3.5.11, 3.5.23",
    "3.5.22, 3.5.23",
    "3.5.23,",
    "3.6.0-rc.1, 3.6.5",
    "3.6.4, 3.6.5",
    "3.6.5,",
    "3.7.0,",
    "3.5.36 3.6.4 3.6.16, 3.6.5",
    "custom,"
  })
  @DisplayName("end with 3.5.23 and 3.6.5, and one older member is enough")
  void fixed(String versions, String fixedIn) {
    var defect = DefragmentationDefect.among(List.of(versions.split(" ")));

    assertThat(defect.map(DefragmentationDefect::fixedIn)).isEqualTo(Optional.ofNullable(fixedIn));
  }

  @Test
  @DisplayName("names the version to upgrade to")
  void advice() {
    assertThat(new DefragmentationDefect("3.6.4", "3.6.5").advice())
        .startsWith("Upgrade to etcd 3.6.5 or newer: 3.6.4 is only defragmented when it is full");
  }
}
