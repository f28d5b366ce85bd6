package dev.requorum.fabric8.objects;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The container that etcd runs in: the one called {@code etcd}, else the first.
 *
 * @param index its place in the pod's list of containers
 */
public record EtcdContainer(int index, Container container) {

  public static final String NAME = "etcd";

  public static final String FORCE = "--force-new-cluster";

  /** Go's flag package takes one dash or two, and a value after an equals sign. */
  private static final Pattern ANY_FORCE = Pattern.compile("--?force-new-cluster(=.*)?");

  private static final String ADVERTISED = "advertise-client-urls";

  /** After the names of the pod, its Service and its namespace. */
  private static final Pattern PEER_DOMAIN =
      Pattern.compile("[^/]*//([^.]+\\.){3}svc\\.([^:/,]+).*");

  /** After the last colon, which is no registry's port: no slash follows; before any digest. */
  private static final Pattern IMAGE_TAG = Pattern.compile("^[^@]*:([^/@:]+)(?:@.*)?$");

  public static EtcdContainer of(List<Container> containers) {
    int index =
        IntStream.range(0, containers.size())
            .filter(i -> NAME.equals(containers.get(i).getName()))
            .findFirst()
            .orElse(0);
    return new EtcdContainer(index, containers.get(index));
  }

  public static EtcdContainer of(Pod pod) {
    return of(pod.getSpec().getContainers());
  }

  public static EtcdContainer of(StatefulSet set) {
    return of(set.getSpec().getTemplate().getSpec().getContainers());
  }

  /** Whether etcd is started with {@link #FORCE}, in any spelling. */
  public boolean isForced() {
    return args().stream().anyMatch(ANY_FORCE.asMatchPredicate());
  }

  /** By the URLs that its etcd is given. */
  public Serving serving() {
    if (option(ADVERTISED).startsWith("https:")) {
      return Serving.TLS;
    }
    return option("listen-client-urls").contains("https:") ? Serving.BOTH : Serving.PLAIN_TEXT;
  }

  /** False if the scheme is out of sight: in a file, a ConfigMap or a variable. */
  public boolean showsScheme() {
    return option(ADVERTISED).matches("https?:.*");
  }

  /**
   * The value of an option in the command line, which may be a shell script, or else in the
   * environment. Empty text if it is in neither.
   */
  public String option(String name) {
    String line = String.join(" ", Iterables.concat(container.getCommand(), args()));
    String variable = variable(name);
    Pattern option = Pattern.compile("(?:^|[\\s\"'])--?" + name + "(?:=|\\s+)[\"']?([^\\s\"']*)");
    var variables = container.getEnv().stream().filter(one -> variable.equals(one.getName()));
    return Streams.findLast(option.matcher(line).results())
        .map(found -> found.group(1))
        .orElseGet(() -> Streams.findLast(variables).map(EnvVar::getValue).orElse(""));
  }

  /** The variable of the environment that stands for an option. */
  static String variable(String option) {
    return "ETCD_" + option.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** The DNS domain in the member's name; empty if its peer URL has none. */
  public Optional<String> domain() {
    Matcher url = PEER_DOMAIN.matcher(option("initial-advertise-peer-urls"));
    return url.matches() ? Optional.of(url.group(2)) : Optional.empty();
  }

  /** The tag of its image; empty where that has none, or a digest alone. */
  public Optional<String> imageTag() {
    Matcher tag = IMAGE_TAG.matcher(String.valueOf(container.getImage()));
    return tag.find() ? Optional.of(tag.group(1)) : Optional.empty();
  }

  /** Adds {@link #FORCE} to the pod template, or removes it in all spellings. */
  public void setForced(boolean forced, JsonPatch patch) {
    List<String> args = new ArrayList<>(args());
    args.removeIf(ANY_FORCE.asMatchPredicate());
    if (forced) {
      args.add(FORCE);
    }
    if (forced != isForced()) {
      patch.set("/spec/template/spec/containers/" + index + "/args", args);
    }
  }

  private List<String> args() {
    return container.getArgs() == null ? List.of() : container.getArgs();
  }
}
