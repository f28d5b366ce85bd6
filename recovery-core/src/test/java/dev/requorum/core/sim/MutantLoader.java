package dev.requorum.core.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Loads the core and the simulator a second time, with one bug planted in the sources. */
final class MutantLoader extends ClassLoader {

  private static final String BASE = "dev.requorum.core.";

  /** Has the changed sources and their classes. */
  private final Path directory;

  MutantLoader(Path repository, PlantedBug bug) throws IOException {
    super(MutantLoader.class.getClassLoader());
    Path module = repository.resolve("recovery-core");
    directory =
        Files.createTempDirectory(Files.createDirectories(module.resolve("target/planted")), "");
    List<String> javac = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
    for (PlantedBug.Edit edit : bug.edits()) {
      Path source =
          module.resolve("src/main/java/" + (BASE + edit.type()).replace('.', '/') + ".java");
      Path copy = directory.resolve(source.getFileName());
      Files.writeString(copy, edited(Files.readString(Files.exists(copy) ? copy : source), edit));
      javac.add(copy.toString());
    }
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new))
        != 0) {
      throw new IllegalStateException(bug.name() + " does not compile");
    }
  }

  /** Ignores white space, so that it does not matter how the source is formatted. */
  private static String edited(String source, PlantedBug.Edit edit) {
    String[] tokens = edit.old().strip().split("\\s+|\\b|(?=\\W)");
    String pattern =
        Stream.of(tokens)
            .filter(one -> !one.isEmpty())
            .map(Pattern::quote)
            .collect(Collectors.joining("\\s*"));
    Matcher places = Pattern.compile(pattern).matcher(source);
    if (places.results().count() != 1) {
      throw new IllegalStateException("not exactly once in " + edit.type() + ": " + edit.old());
    }
    return places.replaceFirst(Matcher.quoteReplacement(edit.with()));
  }

  /** Plays a story with the bug. Returns what goes wrong first, or an empty text. */
  String firstWrong(Story story) {
    try {
      var play = loadClass(Simulator.class.getName()).getDeclaredMethod("firstWrong", List.class);
      play.setAccessible(true);
      return (String) play.invoke(null, story.lines());
    } catch (ReflectiveOperationException broken) {
      throw new IllegalStateException("the simulator cannot be loaded a second time", broken);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith(BASE) || findLoadedClass(name) != null) {
      return super.loadClass(name, resolve);
    }
    String file = name.replace('.', '/') + ".class";
    Path changed = directory.resolve(file);
    try (var in =
        Files.exists(changed) ? Files.newInputStream(changed) : getResourceAsStream(file)) {
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }
}
