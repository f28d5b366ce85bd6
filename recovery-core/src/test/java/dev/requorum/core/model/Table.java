package dev.requorum.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Runs a test once for each row. {@code |} separates its arguments, and an empty or missing one is
 * null. A line that begins with {@code #} is a comment.
 */
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@ArgumentsSource(Table.Rows.class)
public @interface Table {

  String value();

  /** Reads the rows for JUnit. */
  final class Rows implements ArgumentsProvider {

    @Override
    public Stream<Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context) {
      String table = context.getRequiredTestMethod().getAnnotation(Table.class).value();
      return table
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(row -> arguments(row, parameters.getAll().size()));
    }

    private static Arguments arguments(String row, int columns) {
      Object[] cells =
          Stream.of(row.split("\\|", -1))
              .map(cell -> cell.isBlank() ? null : cell.strip())
              .toArray();
      assertThat(cells).as(row).hasSizeLessThanOrEqualTo(columns);
      return Arguments.argumentSet(row.replaceAll(" +", " "), Arrays.copyOf(cells, columns));
    }
  }
}
