package dev.requorum.core.sim;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The source of one class with bugs planted in it. A method gets one more body for each of its
 * bugs, which runs while that bug is {@link MutantLoader#isActive active}.
 */
final class MutantSource {

  private record Body(int start, int end, Map<String, String> byBug) {}

  private final String text;
  private final List<Body> bodies = new ArrayList<>();

  MutantSource(Path file, StandardJavaFileManager files) throws IOException {
    text = Files.readString(file);
    JavacTask task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(file));
    CompilationUnitTree unit = task.parse().iterator().next();
    SourcePositions positions = Trees.instance(task).getSourcePositions();
    unit.getTypeDecls().stream()
        .flatMap(MutantSource::bodiesIn)
        .forEach(
            body ->
                bodies.add(
                    new Body(
                        (int) positions.getStartPosition(unit, body),
                        (int) positions.getEndPosition(unit, body),
                        new TreeMap<>())));
  }

  private static Stream<Tree> bodiesIn(Tree tree) {
    if (tree instanceof ClassTree type) {
      return type.getMembers().stream().flatMap(MutantSource::bodiesIn);
    }
    return tree instanceof MethodTree method ? Stream.ofNullable(method.getBody()) : Stream.empty();
  }

  /** Ignores white space, so that it does not matter how the source is formatted. */
  void plant(String bug, PlantedBug.Edit edit) {
    Pattern old =
        Pattern.compile(
            Stream.of(edit.old().strip().split("\\s+|\\b|(?=\\W)"))
                .filter(one -> !one.isEmpty())
                .map(Pattern::quote)
                .collect(Collectors.joining("\\s*")));
    long found = 0;
    for (Body body : bodies) {
      Matcher places =
          old.matcher(body.byBug.getOrDefault(bug, text.substring(body.start, body.end)));
      found += places.results().count();
      if (places.find(0)) {
        body.byBug.put(bug, places.replaceFirst(Matcher.quoteReplacement(edit.with())));
      }
    }
    if (found != 1) {
      throw new IllegalStateException(
          "not exactly once in the methods of %s: %s".formatted(edit.type(), edit.old()));
    }
  }

  String withAllBugs() {
    StringBuilder all = new StringBuilder();
    int copied = 0;
    for (Body body : bodies) {
      if (!body.byBug.isEmpty()) {
        all.append(text, copied, body.start).append('{');
        body.byBug.forEach(
            (bug, wrong) ->
                all.append(
                    "if (%s.isActive(\"%s\")) %s else "
                        .formatted(MutantLoader.class.getName(), bug, wrong)));
        all.append(text, body.start, body.end).append('}');
        copied = body.end;
      }
    }
    return all + text.substring(copied);
  }
}
