package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.quorum.DataComparison;
import dev.requorum.core.quorum.DataComparison.Result;
import dev.requorum.ports.etcd.DataHash;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;

@Label("Comparing the data of members")
class ComparisonProperties {

  /** What a voter answers. Each other value has its own hash. */
  enum Answer {
    RIGHT,
    WRONG,
    WRONG_IN_ANOTHER_WAY,
    NONE
  }

  @Property(tries = 500)
  @Tag("S12")
  @Label(
      "A voter is named as corrupt only if all voters were compared, and more than half of them"
          + " agree against it. Then each such voter is named")
  void namesTheMinority(@ForAll @Size(min = 1, max = 7) List<Answer> answers) {
    DataComparison data = compare(answers);

    List<String> outvoted =
        IntStream.range(0, answers.size())
            .filter(
                i ->
                    answers.stream()
                        .anyMatch(one -> one != answers.get(i) && isMajority(one, answers)))
            .mapToObj(ComparisonProperties::name)
            .toList();
    assertThat(data.corrupt()).isEqualTo(answers.contains(Answer.NONE) ? List.of() : outvoted);
    assertThat(data.result() == Result.MINORITY_DIFFERS).isEqualTo(!data.corrupt().isEmpty());
  }

  @Property(tries = 500, maxDiscardRatio = 30)
  @Tag("S12")
  @Label(
      "While a majority has the right data, no wrong data is confirmed and no sound voter is named as corrupt, whichever voters do not answer")
  void neverConfirmsWrongData(
      @ForAll @Size(min = 1, max = 5) List<Answer> stored, @ForAll @Size(5) List<Boolean> silent) {
    Assume.that(isMajority(Answer.RIGHT, stored));
    List<Answer> answers =
        IntStream.range(0, stored.size())
            .mapToObj(i -> silent.get(i) ? Answer.NONE : stored.get(i))
            .toList();

    DataComparison data = compare(answers);

    assertThat(data.majority().stream()).allMatch(hash(Answer.RIGHT)::equals);
    assertThat(data.majority().isPresent()).isEqualTo(isMajority(Answer.RIGHT, answers));
    assertThat(data.agreeing())
        .allMatch(name -> data.hashes().get(name).equals(hash(Answer.RIGHT)));
    assertThat(data.corrupt())
        .noneMatch(name -> data.hashes().get(name).equals(hash(Answer.RIGHT)));
  }

  @Property(tries = 500)
  @Tag("S12")
  @Label(
      "Voters count as equal only if all of them gave the same hash. If two differ and no hash has a"
          + " majority, the result says so")
  void tellsWhatIsKnown(@ForAll @Size(max = 7) List<Answer> answers) {
    long different = answers.stream().filter(one -> one != Answer.NONE).distinct().count();
    boolean majority = answers.stream().anyMatch(one -> isMajority(one, answers));

    Result result = compare(answers).result();

    assertThat(result == Result.ALL_AGREE)
        .isEqualTo(different == 1 && !answers.contains(Answer.NONE));
    assertThat(result == Result.NO_MAJORITY).isEqualTo(different > 1 && !majority);
  }

  @Property(tries = 500)
  @Tag("S12")
  @Label(
      "When the data of members is compared, hashes of other revisions, and of members that do not vote, are never a difference")
  void comparesOnlyLikeWithLike(@ForAll @Size(min = 1, max = 7) List<Boolean> compacted) {
    DataHash before = new DataHash(10, 40, 1);
    DataHash after = new DataHash(30, 40, 2);
    Map<String, DataHash> hashes = new HashMap<>(Map.of("learner", new DataHash(10, 40, 3)));
    IntStream.range(0, compacted.size())
        .forEach(i -> hashes.put(name(i), compacted.get(i) ? after : before));

    DataComparison data = DataComparison.ofSameRevisions(names(compacted.size()), hashes);

    int most =
        Math.max(Collections.frequency(compacted, true), Collections.frequency(compacted, false));
    assertThat(data.result()).isIn(Result.ALL_AGREE, Result.INCOMPLETE);
    assertThat(data.compared()).hasSize(most);
  }

  private static boolean isMajority(Answer one, List<Answer> all) {
    return one != Answer.NONE && Collections.frequency(all, one) > all.size() / 2;
  }

  private static DataComparison compare(List<Answer> answers) {
    Map<String, DataHash> hashes = new HashMap<>();
    IntStream.range(0, answers.size())
        .filter(i -> answers.get(i) != Answer.NONE)
        .forEach(i -> hashes.put(name(i), hash(answers.get(i))));
    return new DataComparison(names(answers.size()), hashes);
  }

  private static DataHash hash(Answer answer) {
    return new DataHash(10, 40, answer.name().hashCode());
  }

  private static List<String> names(int voters) {
    return IntStream.range(0, voters).mapToObj(ComparisonProperties::name).toList();
  }

  private static String name(int ordinal) {
    return "demo-" + ordinal;
  }
}
