package dev.requorum.core.sim;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Loads the core, the ports and the simulator a second time, with bugs of which a story activates
 * some.
 */
public final class MutantLoader extends ClassLoader {

  private static final String BASE = "dev.requorum.";
  private static final ThreadLocal<Set<String>> ACTIVE = new ThreadLocal<>();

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
          boolean inPorts = edit.type().startsWith("ports.");
          String file = (BASE + (inPorts ? "" : "core.") + edit.type()).replace('.', '/') + ".java";
          if (!sources.containsKey(file)) {
            Path owner = inPorts ? repository.resolve("recovery-ports") : module;
            sources.put(file, new MutantSource(owner.resolve("src/main/java/" + file), files));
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
    return ACTIVE.get().contains(bug);
  }

  /** Sets the bugs with which this thread plays from now on. */
  public static void activate(List<String> bugs) {
    ACTIVE.set(Set.copyOf(bugs));
  }

  /** Plays a story with the bug. Returns what goes wrong first, or an empty text. */
  String firstWrong(PlantedBug bug, Story story) {
    activate(List.of(bug.name()));
    return (String) call(Simulator.class, "firstWrong", List.of(List.class), story.lines());
  }

  /** Plays a story with the bug. Returns the simple names of the invariants that it breaks. */
  List<String> broken(PlantedBug bug, Story story) {
    activate(List.of(bug.name()));
    var names = (List<?>) call(Simulator.class, "broken", List.of(List.class), story.lines());
    return names.stream().map(String.class::cast).toList();
  }

  /** A story that goes wrong with a bug, and well without it. */
  record Found(Duration after, Story story) {}

  /** Runs a {@link MutantHunt}, and returns what it found by the names of the bugs. */
  Map<String, Found> find(List<String> bugs, Duration limit, boolean guided) {
    Map<String, Found> all = new TreeMap<>();
    var found =
        (Map<?, ?>)
            call(
                MutantHunt.class,
                "run",
                List.of(List.class, Duration.class, boolean.class),
                bugs,
                limit,
                guided);
    found.forEach((bug, result) -> all.put((String) bug, read((Map.Entry<?, ?>) result)));
    return all;
  }

  private static Found read(Map.Entry<?, ?> result) {
    List<String> lines = ((List<?>) result.getValue()).stream().map(String.class::cast).toList();
    return new Found((Duration) result.getKey(), Story.read(lines));
  }

  /** Calls a static method of this loader's own copy of the type. */
  Object call(Class<?> type, String name, List<Class<?>> parameters, Object... arguments) {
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
