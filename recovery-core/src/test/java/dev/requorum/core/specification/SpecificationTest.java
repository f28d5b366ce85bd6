package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Writes the specification from the labels and tags of the properties. */
class SpecificationTest {

  private static final Path PAGE = Path.of("../docs/specification.md");
  private static final Path REQUIREMENTS =
      Path.of("src/test/resources/dev/requorum/core/specification/requirements.md");
  private static final String HEAD =
      """
      # Specification

      What recovery-core guarantees. Each line is a property that every build checks, with the tags of the
      [requirements](#requirements) that it proves. The [glossary](how-it-works.md#glossary) has the terms.
      Do not edit this page. This command writes it from the names of the properties:

          ./mvnw -q -pl recovery-core -am test -Dtest=SpecificationTest -Dsurefire.failIfNoSpecifiedTests=false -Drequorum.spec.write=true
      """;

  /** A part of the page, with the labels of its classes in their order. */
  private record Part(String title, List<String> chapters) {}

  /** All other chapters follow in a last part, in the order of their tags. */
  private static final List<Part> FIRST_PARTS =
      List.of(
          new Part(
              "What always holds",
              List.of(
                  "In any storm of failures",
                  "The operator dies",
                  "Two operators",
                  "The original data",
                  "Limits")),
          new Part(
              "When a quorum is lost",
              List.of(
                  "The quorum",
                  "Unknown is not down",
                  "Learners",
                  "What never starts a recovery",
                  "The grace period")),
          new Part(
              "The rebuild",
              List.of(
                  "The survivor",
                  "The disks of voters that do not answer, without a quorum",
                  "A voter that was restarted without a quorum",
                  "Who decides",
                  "The hash of a plan",
                  "The steps of a rebuild",
                  "Whether an etcd process may still run",
                  "Sessions",
                  "A restore pod that Kubernetes refuses",
                  "A survivor that is lost",
                  "A rebuilt member whose volume is lost and comes back",
                  "A cluster that lost all volumes",
                  "A cluster with a continuous log",
                  "A human takes a running cluster back",
                  "The record and the Events")));

  private record Chapter(String label, String firstTags, String text) {}

  @Test
  @DisplayName("Each property has a label and a tag, and docs/specification.md is up to date")
  void upToDate() throws IOException {
    String page = HEAD + parts() + Files.readString(REQUIREMENTS);
    if (Boolean.getBoolean("requorum.spec.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("run the command at the top of the page").hasContent(page);
  }

  @Test
  @DisplayName("A test names each requirement of the core. Other modules prove the rest")
  void allProven() {
    Stream<AnnotatedElement> tests =
        classes(".*(Properties|Test)")
            .flatMap(test -> Stream.concat(Stream.of(test), Stream.of(test.getDeclaredMethods())));

    assertThat(tests.flatMap(SpecificationTest::tags))
        .contains(
            "S01", "S02", "S03", "S04", "S05", "S06", "S07", "S08", "S09", "S11", "S12", "S13",
            "S14", "S15", "S16", "S17", "S18", "S19", "S20", "S21", "S22", "S26", "S27", "O03",
            "O04", "B01", "B02", "B03", "B04", "B05", "B06", "B07", "D01", "D02", "D03", "D04",
            "D05", "D06", "D07", "A01", "A02", "A03", "A04", "A05", "L01", "L02", "L03");
  }

  private static String parts() {
    Map<String, String> left = new LinkedHashMap<>();
    classes(".*Properties")
        .map(SpecificationTest::chapter)
        .sorted(Comparator.comparing(Chapter::firstTags).thenComparing(Chapter::text))
        .forEachOrdered(one -> left.merge(one.label(), one.text(), String::concat));
    StringBuilder text = new StringBuilder();
    for (Part part : FIRST_PARTS) {
      assertThat(left.keySet()).as("the labels of all classes").containsAll(part.chapters());
      text.append("\n## ").append(part.title()).append("\n");
      part.chapters().forEach(label -> text.append(left.remove(label)));
    }
    return text + "\n## Starting and running a cluster\n" + String.join("", left.values());
  }

  private static Chapter chapter(Class<?> properties) {
    String lines =
        Stream.of(properties.getDeclaredMethods())
            .filter(
                one ->
                    one.isAnnotationPresent(Property.class)
                        || one.isAnnotationPresent(Example.class))
            .map(SpecificationTest::line)
            .sorted()
            .collect(Collectors.joining());
    return new Chapter(
        label(properties), lines.split("\\)")[0], "\n### " + label(properties) + "\n\n" + lines);
  }

  private static String line(AnnotatedElement property) {
    String tags = tags(property).sorted().collect(Collectors.joining(", "));
    assertThat(tags).as("tags of %s", property).isNotEmpty();
    return "- (%s) %s.\n".formatted(tags, label(property));
  }

  private static String label(AnnotatedElement test) {
    assertThat(test.isAnnotationPresent(Label.class)).as("%s has a label", test).isTrue();
    return test.getAnnotation(Label.class).value();
  }

  private static Stream<String> tags(AnnotatedElement test) {
    return Stream.concat(
        Stream.of(test.getAnnotationsByType(Tag.class)).map(Tag::value),
        Stream.of(test.getAnnotationsByType(org.junit.jupiter.api.Tag.class))
            .map(tag -> tag.value()));
  }

  private static Stream<Class<?>> classes(String pattern) {
    return ReflectionSupport.streamAllClassesInPackage(
        "dev.requorum.core", any -> true, name -> name.matches(pattern));
  }
}
