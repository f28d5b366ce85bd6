package dev.requorum.core.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S12")
class FenceRuleTest {
  private static final Path PAGE = Path.of("../docs/safety.md");

  @Test
  @DisplayName("docs/safety.md has the same table")
  void table() throws IOException {
    assertThat(Files.readAllLines(PAGE))
        .containsSequence(Stream.of(FenceRule.values()).map(FenceRuleTest::row).toList());
  }

  @Test
  @DisplayName("docs/safety.md explains each role and each proof")
  void terms() throws IOException {
    List<String> explained =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("| "))
            .flatMap(row -> Stream.of(row.split(" ?[|] ?", -1)[1].split(", ")))
            .toList();

    assertThat(explained)
        .containsAll(Stream.of(Role.values()).map(FenceRuleTest::inWords).toList())
        .containsAll(Stream.of(Proof.values()).map(FenceRuleTest::inWords).toList());
  }

  @Test
  @DisplayName("The last check knows for each kind of action whom it must wait for")
  void actions() {
    assertThat(Set.<Class<?>>copyOf(LastCheck.ROWS.keySet()))
        .containsExactlyInAnyOrder(Action.class.getPermittedSubclasses());
  }

  private static String row(FenceRule rule) {
    return Stream.of(Demand.values())
        .map(demand -> cell(rule, demand))
        .collect(Collectors.joining("|", "| " + rule.act() + " |", "|"));
  }

  private static String cell(FenceRule rule, Demand demand) {
    String roles =
        Stream.of(Role.values())
            .filter(role -> rule.demandOn(role).equals(Optional.of(demand)))
            .map(FenceRuleTest::inWords)
            .collect(Collectors.joining(", "));
    return roles.isEmpty() ? " " : " " + roles + " ";
  }

  private static String inWords(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
