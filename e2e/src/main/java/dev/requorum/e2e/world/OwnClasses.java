package dev.requorum.e2e.world;

import com.google.common.collect.Lists;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets other JVMs run the classes of this one with little CPU. The class path is copied into one
 * directory, which a container gets with a single mount. The first operator lists the classes that
 * it loads, and later JVMs get them from a class data archive, as in the real image.
 */
final class OwnClasses {
  static final String JAVA = System.getProperty("java.home") + "/bin/java";
  static final Path DIRECTORY = Layout.makeDirectory(Layout.ROOT.resolve("classes"));
  private static final Path LOADED = DIRECTORY.resolve("loaded");

  /** Three scenarios begin together. One of them has done its work when the fourth one begins. */
  private static final int STARTS_BEFORE_ARCHIVE = 3;

  /** A file with the options of Java. */
  static final Path OPTIONS = DIRECTORY.resolve("jvm.options");

  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicBoolean archived = new AtomicBoolean();
  private final String jars;

  OwnClasses() {
    List<File> entries =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .map(File::new)
            .filter(File::exists)
            .map(File::getAbsoluteFile)
            .distinct()
            .toList();
    List<String> copy = Lists.newArrayList("cp", "-rL", "--parents", "-t", DIRECTORY.toString());
    entries.forEach(entry -> copy.add(entry.getPath()));
    Command.run(copy);
    // An archive covers only jars, and they must come first.
    jars = classPath(entries.stream().filter(File::isFile));
    Layout.write(
        OPTIONS,
        """
        -Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:MetaspaceSize=128m
        -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-BytecodeVerificationRemote
        -Dio.grpc.netty.shaded.io.netty.allocator.maxOrder=3
        -cp "%s:%s"
        """
            .formatted(jars, classPath(entries.stream().filter(File::isDirectory))));
  }

  private static String classPath(Stream<File> entries) {
    return entries.map(entry -> DIRECTORY + entry.getPath()).collect(Collectors.joining(":"));
  }

  /** The arguments of Java for the next start of an operator. */
  List<String> nextStart(String mainClass) {
    List<String> arguments = Lists.newArrayList("@" + OPTIONS, "-Xmx96m");
    int earlier = starts.getAndIncrement();
    if (earlier == 0) {
      arguments.add("-XX:DumpLoadedClassList=" + LOADED);
    } else if (earlier == STARTS_BEFORE_ARCHIVE) {
      new Thread(this::archive, "class data archive").start();
    }
    arguments.add(mainClass);
    return arguments;
  }

  void archive() {
    if (archived.getAndSet(true)) {
      return;
    }
    // The last line of the list may be incomplete.
    Command.shell(
        """
        sed '$d' %1$s >%1$s.list
        '%2$s' @%3$s -cp '%4$s' -Xshare:dump -XX:SharedClassListFile=%1$s.list -XX:SharedArchiveFile=%1$s.jsa
        echo -XX:SharedArchiveFile=%1$s.jsa >>%3$s
        """
            .formatted(LOADED, JAVA, OPTIONS, jars));
  }
}
