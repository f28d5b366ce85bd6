package dev.requorum.fabric8.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import io.fabric8.crdv2.generator.v1.JsonSchema;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S07")
@DisplayName("status.recovery")
@Tag("unit")
class RecoveryStatusMapperTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  @DisplayName("has no field for an empty value, and a missing list is an empty one")
  void absence() {
    RecoveryRecord empty = RecoveryRecord.empty();
    assertThat(write(empty))
        .hasToString(
            "{\"attempts\":0,\"history\":[],\"lastKnown\":{\"bootstrapped\":false,\"members\":[]}}");
    assertThat(write(SampleRecords.detecting()).toString()).doesNotContain("null", "startedAt");
    assertThat(read(with(empty, "/history", null))).isEqualTo(empty);
    assertThat(read(with(empty, "/lastKnown/members", null))).isEqualTo(empty);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /phase               | Exploded   | .phase is "Exploded", which is not a word that is known here
          /plan/survivor/basis | Hearsay    | .plan.survivor.basis is "Hearsay"
          /detectedAt          | yesterday  | .detectedAt is "yesterday", which is not a time
          /dataLoss/memberId   | nine       | .dataLoss.memberId is "nine", which is not an id in hexadecimal
          /attempts            | three      | .attempts:
          /plan                | none       | .plan:
          /history             | none       | .history:
          /phase               | Rebuilding | ' breaks a rule: a step goes with Rebuilding'
          /history/0/phase     |            | .history[0].phase is missing
          """)
  @DisplayName("is refused if a field is invalid, and the error names the field")
  void invalid(String path, String value, String error) {
    assertRefused(with(SampleRecords.completed(), path, value), error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"attempts", "lastKnown", "id", "phase", "detectedAt", "evidence"})
  @ValueSource(strings = {"lastKnown.bootstrapped", "restore.number", "plan.survivor.name"})
  @DisplayName("is refused if a field is missing that does not follow from others")
  void missing(String field) {
    JsonNode stored = with(SampleRecords.rebuilding(), "/" + field.replace('.', '/'), null);
    assertRefused(stored, "." + field + " is missing");
  }

  @Test
  @DisplayName("is refused if it is not a record at all, or a list has a null")
  void noRecord() {
    List.of("", "text", 7, List.of(), Map.of()).forEach(stored -> assertRefused(stored, ""));
    ObjectNode stored = write(RecoveryRecord.empty());
    stored.putArray("history").addNull();
    assertRefused(stored, ".history[0] is missing");
  }

  @ParameterizedTest
  @CsvSource({"/step, Dance", "/reason, Whatever", "/unheardOf, x", "/message,", "/stepSince,"})
  @DisplayName("is read if a label is missing, or of another release")
  void labels(String path, String value) {
    assertThat(read(with(SampleRecords.rebuilding(), path, value)).incident().orElseThrow().plan())
        .isEqualTo(SampleRecords.rebuilding().incident().orElseThrow().plan());
  }

  @Test
  @DisplayName("has a description for each field in its schema")
  void described() {
    assertDescribed(JSON.valueToTree(JsonSchema.from(RecoveryStatus.class)));
  }

  private static void assertDescribed(JsonNode schema) {
    assertThat(schema.path("properties")).allMatch(field -> field.has("description"));
    schema.forEach(RecoveryStatusMapperTest::assertDescribed);
  }

  private static void assertRefused(Object stored, String error) {
    assertThatThrownBy(() -> read(stored))
        .isInstanceOf(UnreadableStatusException.class)
        .hasMessageStartingWith("status.recovery" + error);
  }

  private static JsonNode with(RecoveryRecord record, String path, String value) {
    JsonNode stored = write(record);
    JsonPointer field = JsonPointer.compile(path);
    stored.withObject(field.head()).put(field.last().getMatchingProperty(), value);
    return stored;
  }

  static ObjectNode write(RecoveryRecord record) {
    return JSON.valueToTree(RecoveryStatusJson.write(RecoveryStatusMapper.toStatus(record)));
  }

  static RecoveryRecord read(Object stored) {
    return RecoveryStatusMapper.toRecord(RecoveryStatusJson.read(stored));
  }
}
