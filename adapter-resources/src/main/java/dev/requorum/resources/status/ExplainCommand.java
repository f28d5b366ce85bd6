package dev.requorum.resources.status;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.resources.api.EtcdCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Optional;

/**
 * {@code explain}: prints the {@link Explanation} of a cluster. Earlier releases of {@code
 * deploy/kubectl-requorum} run this in a pod of the operator.
 */
public final class ExplainCommand {

  private ExplainCommand() {}

  /** Reads an EtcdCluster as JSON, and returns the exit code: 1 if the input is something else. */
  public static int run(InputStream in, PrintStream out, PrintStream err) {
    ObjectMapper json =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    try {
      EtcdCluster cluster = json.readValue(in, EtcdCluster.class);
      if (cluster != null) {
        out.print(stored(cluster).orElseGet(() -> Explanation.of(cluster, Explanation.Facts.NONE)));
        return 0;
      }
    } catch (IOException notACluster) {
      // the same advice as for the JSON value null
    }
    err.println(
        "explain: the input must be the JSON of an EtcdCluster, such as from kubectl get"
            + " etcdcluster demo -o json");
    return 1;
  }

  private static Optional<String> stored(EtcdCluster cluster) {
    return Optional.ofNullable(cluster.getStatus())
        .map(status -> status.explanation)
        .filter(stored -> ExplanationBasis.of(cluster.getStatus()).equals(stored.basis))
        .map(stored -> stored.text);
  }
}
