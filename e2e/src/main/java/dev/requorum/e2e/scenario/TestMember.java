package dev.requorum.e2e.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import dev.requorum.e2e.world.WorldPod;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A member of a cluster, whether it runs or not: its pod, its claim, and what etcdctl says. */
public record TestMember(TestCluster cluster, int ordinal) {

  /** What a member says of itself. The ids are hexadecimal. */
  public record Status(String clusterId, String memberId, String leaderId, long revision) {
    public boolean leads() {
      return memberId.equals(leaderId);
    }
  }

  public String name() {
    return cluster.name() + "-" + ordinal;
  }

  public String host() {
    return "%s.%s.%s.svc.cluster.local".formatted(name(), cluster.name(), cluster.namespace());
  }

  public Resource<Pod> pod() {
    return cluster.client().pods().withName(name());
  }

  public String podUid() {
    return pod().require().getMetadata().getUid();
  }

  public String node() {
    return pod().require().getSpec().getNodeName();
  }

  public Container container() {
    return pod().require().getSpec().getContainers().get(0);
  }

  /** Whether its pod gives this reason for not running, such as {@code CrashLoopBackOff}. */
  public boolean isStuck(String reason) {
    Pod pod = pod().get();
    return pod != null
        && json(Serialization.asJson(pod.getStatus())).findValuesAsText("reason").contains(reason);
  }

  public Resource<PersistentVolumeClaim> claim() {
    return cluster.client().persistentVolumeClaims().withName("etcd-data-" + name());
  }

  public String claimUid() {
    return claim().require().getMetadata().getUid();
  }

  /** Empty if the claim does not have it. */
  public String claimAnnotation(String name) {
    return claim().require().getMetadata().getAnnotations().getOrDefault(name, "");
  }

  public Resource<PersistentVolume> volume() {
    return cluster
        .client()
        .persistentVolumes()
        .withName(claim().require().getSpec().getVolumeName());
  }

  /** The directory of its volume in the local world. */
  public Path disk() {
    return cluster.site().world().volumeDirectory(cluster.namespace(), "etcd-data-" + name());
  }

  /** Its pod as the local world runs it. */
  public WorldPod local() {
    return cluster.site().world().pod(cluster.namespace(), name());
  }

  public String etcdctl(String... arguments) {
    return cluster.site().etcdctl(cluster.namespace(), name(), arguments);
  }

  public void put(String key, String value) {
    etcdctl("put", key, value);
  }

  /** Whether a write is acknowledged within a second. */
  public boolean tryPut(String key, String value) {
    try {
      etcdctl("--command-timeout=1s", "put", key, value);
      return true;
    } catch (RuntimeException refused) {
      return false;
    }
  }

  public Map<String, String> writeSixKeys() {
    Map<String, String> keys = new TreeMap<>();
    IntStream.rangeClosed(1, 6).forEach(i -> keys.put("six/key-" + i, "value-" + i));
    keys.forEach(this::put);
    return keys;
  }

  /** The keys with this prefix and their values, from the member's own store. */
  public Map<String, String> read(String prefix) {
    List<String> lines = etcdctl("get", "--consistency=s", "--prefix", prefix).lines().toList();
    Map<String, String> found = new TreeMap<>();
    Lists.partition(lines, 2).forEach(pair -> found.put(pair.get(0), pair.get(1)));
    return found;
  }

  /** Whether its own store has all these keys, with these values. */
  public boolean has(Map<String, String> keys) {
    String prefix = keys.keySet().stream().reduce(Strings::commonPrefix).orElseThrow();
    return read(prefix).entrySet().containsAll(keys.entrySet());
  }

  public Status status() {
    JsonNode status = json(etcdctl("endpoint", "status", "-w", "json"));
    UnaryOperator<String> id = field -> status.findPath(field).bigIntegerValue().toString(16);
    long revision = status.findPath("revision").asLong();
    return new Status(id.apply("cluster_id"), id.apply("member_id"), id.apply("leader"), revision);
  }

  /** The names of the voters that have started, confirmed by a quorum. */
  public List<String> voters() {
    JsonNode list = json(etcdctl("--command-timeout=2s", "member", "list", "-w", "json"));
    return list.findParents("name").stream()
        .filter(member -> !member.path("isLearner").asBoolean())
        .map(member -> member.get("name").asText())
        .toList();
  }

  /** The newest revision in a data directory of its container. */
  public long revisionIn(String directory) {
    String[] command = {
      "/usr/local/bin/etcdutl", "snapshot", "status", directory + "/member/snap/db", "-w", "json"
    };
    return json(cluster.site().exec(cluster.namespace(), name(), command))
        .path("revision")
        .asLong();
  }

  public void awaitWrites() {
    cluster.await(name() + " accepts writes", () -> tryPut("probe", "1"));
  }

  /** Waits until the operator has recorded the revision that it has now, and returns that. */
  public long awaitSeen() {
    long revision = status().revision();
    cluster.await(
        "the operator has seen %s at revision %d".formatted(name(), revision),
        () ->
            cluster.recovery().lastKnown.members.stream()
                .anyMatch(seen -> seen.name.equals(name()) && seen.revision >= revision));
    return revision;
  }

  /** Waits until it votes under another id, and the cluster is healthy. */
  public void awaitReplaced(String formerId) {
    cluster.await(
        name() + " is replaced",
        () -> !status().memberId().equals(formerId) && voters().size() == cluster.members().size());
    cluster.awaitHealthy();
  }

  private static JsonNode json(String text) {
    return Serialization.unmarshal(text, JsonNode.class);
  }

  @Override
  public String toString() {
    return name();
  }
}
