package dev.requorum.fabric8;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.InitialCluster.State;
import dev.requorum.ports.task.DirectoryNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The data of the ConfigMap {@code <name>-state}, which etcd reads as its environment. */
public final class InitialClusterData {

  private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";
  private static final String MEMBERS = "ETCD_INITIAL_CLUSTER";
  private static final String DATA_DIR = "ETCD_DATA_DIR";
  private static final Map<String, State> STATES =
      Map.of("new", State.NEW, "existing", State.EXISTING);

  /** Where a member has its volume. */
  public static final String MOUNT = "/var/lib/etcd";

  private InitialClusterData() {}

  public static String configMapName(ClusterRef cluster) {
    return cluster.name() + "-state";
  }

  /** Returns the data of a ConfigMap with this content. */
  public static Map<String, String> render(InitialCluster content) {
    return Map.of(
        STATE, content.state() == State.NEW ? "new" : "existing",
        MEMBERS, Joiner.on(',').withKeyValueSeparator('=').join(content.members()),
        DATA_DIR, content.directory().map(leaf -> MOUNT + "/" + leaf).orElse(MOUNT));
  }

  /**
   * Returns the content of the ConfigMap. If it has an invalid value or an additional variable, the
   * content has no members, so that the engine writes it again.
   */
  public static InitialCluster parse(ConfigMap configMap) {
    Map<String, String> data = configMap.getData() == null ? Map.of() : configMap.getData();
    State state = STATES.get(String.valueOf(data.get(STATE)));
    SortedMap<String, URI> members = members(data.getOrDefault(MEMBERS, ""));
    String path = String.valueOf(data.get(DATA_DIR));
    String below = path.startsWith(MOUNT + "/") ? path.substring(MOUNT.length() + 1) : "";
    Optional<String> directory = Optional.of(below).filter(DirectoryNames::isLeaf);
    boolean validPath = path.equals(MOUNT) || directory.isPresent();
    return data.size() == 3 && state != null && !members.isEmpty() && validPath
        ? new InitialCluster(state, members, directory)
        : new InitialCluster(State.EXISTING, Map.of());
  }

  /** None if any entry is invalid, or a name is there twice. */
  private static SortedMap<String, URI> members(String list) {
    SortedMap<String, URI> members = new TreeMap<>();
    try {
      Splitter.on(',')
          .withKeyValueSeparator(Splitter.on('=').limit(2))
          .split(list)
          .forEach((name, url) -> members.put(name, URI.create(url)));
      members.forEach((name, url) -> checkArgument(!name.isBlank() && url.getHost() != null));
    } catch (IllegalArgumentException invalid) {
      members.clear();
    }
    return members;
  }
}
