package dev.requorum.e2e.world;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A copy of this JVM's class path in one directory, which a container gets with a single mount. */
final class OwnClasses {
  static final Path DIRECTORY = Layout.makeDirectory(Layout.ROOT.resolve("classes"));
  private static final Supplier<Path> OPTIONS = Suppliers.memoize(OwnClasses::copy);

  private OwnClasses() {}

  /** A file of options with which Java runs these classes with little CPU. */
  static Path options() {
    return OPTIONS.get();
  }

  private static Path copy() {
    List<String> entries =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .map(File::new)
            .filter(File::exists)
            .map(File::getAbsolutePath)
            .distinct()
            .toList();
    List<String> copy = Lists.newArrayList("cp", "-rL", "--parents", "-t", DIRECTORY.toString());
    copy.addAll(entries);
    Command.run(copy);
    return Layout.write(
        DIRECTORY.resolve("jvm.options"),
        """
        -Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:MetaspaceSize=128m
        -cp "%s"
        """
            .formatted(String.join(":", Lists.transform(entries, entry -> DIRECTORY + entry))));
  }
}
