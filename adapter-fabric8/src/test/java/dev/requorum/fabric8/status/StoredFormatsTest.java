package dev.requorum.fabric8.status;

import static dev.requorum.fabric8.status.RecoveryStatusMapperTest.read;
import static dev.requorum.fabric8.status.RecoveryStatusMapperTest.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.ports.record.Step;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The files have a record for each phase and step, as the releases of that format stored it. */
@Tag("S07")
@DisplayName("A record that another release stored")
@Tag("unit")
class StoredFormatsTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** What format 1 has besides, and nothing depends on. */
  private static final Pattern DROPPED =
      Pattern.compile("/lastKnown/(leader|raftTerm)|.*/dataLoss/lostRevisionsAtMost");

  /** Labels of format 1 that this release does not know, and times of its tries. */
  private static final Pattern REPLACED = Pattern.compile("(.*/)?(step|reason|restore/since)");

  static Stream<Arguments> records() throws IOException {
    Stream.Builder<Arguments> all = Stream.builder();
    for (int format : List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15, 16, 17, 18)) {
      String file = "format-%d.json".formatted(format);
      try (InputStream stored = StoredFormatsTest.class.getResourceAsStream(file)) {
        for (Map.Entry<String, JsonNode> one : JSON.readTree(stored).properties()) {
          all.add(Arguments.of(format, one.getKey(), one.getValue()));
        }
      }
    }
    return all.build();
  }

  @Test
  @DisplayName("has no abandonedAt beside a data loss, which earlier releases would refuse")
  void lostDirectory() {
    RecoveryStatus stored = RecoveryStatusMapper.toStatus(SampleRecords.lostDirectory());

    assertThat(stored.history.get(0).abandonedAt).isNull();
    assertThat(RecoveryStatusMapper.toRecord(Optional.of(stored)))
        .isEqualTo(SampleRecords.lostDirectory());
  }

  @ParameterizedTest(name = "format {0}: {1}")
  @MethodSource("records")
  @DisplayName("is stored again without a loss, and so that releases of format 1 can read it")
  void nothingIsLost(int format, String name, JsonNode stored) {
    Map<String, String> before = values(stored);
    JsonNode written = write(read(stored));
    Map<String, String> after = values(written);

    before.keySet().removeIf(path -> format == 1 && DROPPED.matcher(path).matches());
    assertThat(after.keySet()).containsAll(before.keySet());
    before.keySet().removeIf(path -> format == 1 && REPLACED.matcher(path).matches());
    assertThat(after).containsAllEntriesOf(before);

    assertThat(written.has("survivor")).isEqualTo(!after.get("/phase").equals("Detecting"));
    assertThat(written.get("armedAt")).isEqualTo(written.get("noReturnAt"));
    assertThat(after.containsKey("/restore/since")).isEqualTo(after.containsKey("/restore/number"));
  }

  @ParameterizedTest(name = "format {0}: {1}")
  @MethodSource("records")
  @DisplayName("is at the phase at which it was stored, and past the point of no return if it was")
  void goesOn(int format, String name, JsonNode stored) {
    Incident incident = read(stored).incident().orElseThrow();

    assertThat(name).contains(incident.phase().word());
    assertThat(incident.noReturnAt().isPresent())
        .isEqualTo(name.endsWith("past the point of no return"));
    assertThat(incident.abandoned())
        .isEqualTo(incident.step().stream().anyMatch(Step.ABANDON::equals));
    assertThat(incident.forcedInPlace())
        .isEqualTo(
            format == 1 && incident.noReturnAt().isPresent() && name.startsWith("ForceNewCluster"));
  }

  /** Each value by its path, such as {@code /plan/survivor/name}. */
  private static Map<String, String> values(JsonNode from) {
    Map<String, String> values = new TreeMap<>();
    collect("", from, values);
    return values;
  }

  private static void collect(String path, JsonNode from, Map<String, String> values) {
    if (from.isValueNode()) {
      values.put(path, from.asText());
    }
    from.properties().forEach(one -> collect(path + "/" + one.getKey(), one.getValue(), values));
    for (int i = 0; from.isArray() && i < from.size(); i++) {
      collect(path + "/" + i, from.get(i), values);
    }
  }
}
