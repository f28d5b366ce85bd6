package dev.requorum.core.sim;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Loads the core and the simulator a second time, with bugs of which a story activates one. */
public final class MutantLoader extends ClassLoader {

  private static final String BASE = "dev.requorum.core.";
  private static final ThreadLocal<String> ACTIVE = new ThreadLocal<>();

  /** Has the changed sources and their classes. */
  private final Path directory;

  MutantLoader(Path repository, List<PlantedBug> bugs) throws IOException {
    super(MutantLoader.class.getClassLoader());
    Path module = repository.resolve("recovery-core");
    directory =
        Files.createTempDirectory(Files.createDirectories(module.resolve("target/planted")), "");
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    Map<String, MutantSource> sources = new TreeMap<>();
    try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      for (PlantedBug bug : bugs) {
        for (PlantedBug.Edit edit : bug.edits()) {
          String file = (BASE + edit.type()).replace('.', '/') + ".java";
          if (!sources.containsKey(file)) {
            sources.put(file, new MutantSource(module.resolve("src/main/java/" + file), files));
          }
          sources.get(file).plant(bug.name(), edit);
        }
      }
    }
    List<String> javac =
        new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", directory.toString()));
    for (var source : sources.entrySet()) {
      Path copy = directory.resolve(source.getKey());
      Files.createDirectories(copy.getParent());
      javac.add(Files.writeString(copy, source.getValue().withAllBugs()).toString());
    }
    if (compiler.run(null, null, null, javac.toArray(String[]::new)) != 0) {
      throw new IllegalStateException("a planted bug does not compile");
    }
  }

  /** Whether this thread plays a story with this bug. The changed sources call it. */
  public static boolean isActive(String bug) {
    return bug.equals(ACTIVE.get());
  }

  /** Plays a story with the bug. Returns what goes wrong first, or an empty text. */
  String firstWrong(PlantedBug bug, Story story) {
    return (String) call(bug, Simulator.class, "firstWrong", List.of(List.class), story.lines());
  }

  /** Searches for a story that goes wrong with the bug, and well without it. */
  Optional<Story> find(PlantedBug bug, Duration limit, boolean guided) {
    Predicate<List<String>> wellWithout = lines -> Simulator.firstWrong(lines).isEmpty();
    var found =
        (Optional<?>)
            call(
                bug,
                GuidedSearch.class,
                "find",
                List.of(Duration.class, boolean.class, Predicate.class),
                limit,
                guided,
                wellWithout);
    return found.map(
        lines -> Story.read(((List<?>) lines).stream().map(String.class::cast).toList()));
  }

  private Object call(
      PlantedBug bug, Class<?> type, String name, List<Class<?>> parameters, Object... arguments) {
    ACTIVE.set(bug.name());
    try {
      var method =
          loadClass(type.getName()).getDeclaredMethod(name, parameters.toArray(Class<?>[]::new));
      method.setAccessible(true);
      return method.invoke(null, arguments);
    } catch (ReflectiveOperationException broken) {
      throw new IllegalStateException("the simulator cannot be loaded a second time", broken);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith(BASE)
        || name.equals(MutantLoader.class.getName())
        || findLoadedClass(name) != null) {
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
