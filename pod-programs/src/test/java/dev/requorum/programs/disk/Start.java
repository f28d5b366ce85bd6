package dev.requorum.programs.disk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What becomes of a real etcd on a data directory. It has all data if it has the same keys,
 * history, leases, users, roles and members as on the undamaged one, and accepts a write. Its log
 * must be as long, too: the other members count on each entry that it has confirmed.
 */
enum Start {
  FAILS,
  OTHER_DATA,
  ALL_DATA;

  private static final Pattern LAST_INDEX = Pattern.compile("newRaft .*lastindex: (\\d+)");

  /** Changes the directory. */
  static List<String> data(String version, Path directory) throws IOException {
    try (EtcdProcess etcd = new EtcdProcess(version, directory).serving()) {
      return data(etcd);
    }
  }

  /** Changes the directory. An etcd that ends, or does not serve within the limit, fails. */
  static Start on(String version, Path directory, List<String> all, Duration limit)
      throws IOException {
    try (EtcdProcess etcd = new EtcdProcess(version, directory, "--backend-batch-limit=1")) {
      if (!etcd.serves(limit)) {
        return FAILS;
      }
      try {
        boolean same = data(etcd).equals(all) && !etcd.ask("kv/put", "{'key':'bmV3'}").has("code");
        return !etcd.runs() ? FAILS : same ? ALL_DATA : OTHER_DATA;
      } catch (IOException noAnswer) {
        return etcd.endsWithin(Duration.ofSeconds(1)) ? FAILS : OTHER_DATA;
      }
    }
  }

  private static List<String> data(EtcdProcess etcd) throws IOException {
    etcd.logIn();
    List<String> data = new ArrayList<>(List.of(etcd.logged(LAST_INDEX).orElseThrow()));
    data.add(answer(etcd, "kv/range", "{'key':'AA==','range_end':'AA==','keys_only':true}"));
    data.add(answer(etcd, "maintenance/hashkv", "{}"));
    data.add(answer(etcd, "maintenance/alarm", "{}"));
    data.add(answer(etcd, "cluster/member/list", "{}"));
    data.add(answer(etcd, "auth/status", "{}"));
    for (JsonNode lease : etcd.ask("lease/leases", "{}").path("leases")) {
      String id = "{'ID':'%s'}".formatted(lease.path("ID").asText());
      data.add(id + etcd.ask("lease/timetolive", id).path("grantedTTL"));
    }
    data.add(answer(etcd, "auth/user/list", "{}") + answer(etcd, "auth/role/list", "{}"));
    for (String name : List.of("root", "app")) {
      data.add(answer(etcd, "auth/user/get", "{'name':'%s'}".formatted(name)));
      data.add(answer(etcd, "auth/role/get", "{'role':'%s'}".formatted(name)));
    }
    return data.stream().sorted().toList();
  }

  private static String answer(EtcdProcess etcd, String path, String request) throws IOException {
    ObjectNode answer = (ObjectNode) etcd.ask(path, request);
    return path + answer.at("/header/revision") + answer.without("header");
  }
}
