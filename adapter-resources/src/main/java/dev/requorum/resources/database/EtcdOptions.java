package dev.requorum.resources.database;

import com.google.common.primitives.Longs;
import dev.requorum.core.database.UpkeepGoal;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the numbers in {@code spec.etcdOptions}. */
record EtcdOptions(EtcdContainer etcd) {

  /** As Go writes an integer, without its underscores: sign, base and digits. */
  private static final Pattern NUMBER = Pattern.compile("(?:\\+|(-))?(0[xbo]?)?([0-9a-f]+)");

  private static final Map<String, Integer> BASES = Map.of("0x", 16, "0b", 2, "0o", 8, "0", 8);

  static EtcdOptions of(EtcdCluster cluster) {
    List<String> options =
        Optional.ofNullable(cluster.getSpec()).map(spec -> spec.etcdOptions).orElse(List.of());
    return new EtcdOptions(
        EtcdContainer.of(List.of(new ContainerBuilder().withArgs(options).build())));
  }

  /** How many WAL files etcd keeps. Without a limit, nobody knows more than the default. */
  long walFiles() {
    return number("max-wals").filter(files -> files > 0).orElse(UpkeepGoal.DEFAULT.walFiles());
  }

  /** Empty if the option is not given, or etcd would not take it as a number. */
  Optional<Long> number(String option) {
    Matcher parts = NUMBER.matcher(etcd.option(option).replace("_", "").toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      return Optional.empty();
    }
    int base = BASES.getOrDefault(String.valueOf(parts.group(2)), 10);
    return Optional.ofNullable(Longs.tryParse(parts.group(3), base))
        .map(number -> parts.group(1) == null ? number : -number);
  }
}
