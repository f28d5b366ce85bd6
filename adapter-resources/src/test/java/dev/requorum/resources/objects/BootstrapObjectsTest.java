package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.request;
import static dev.requorum.resources.world.OperatorWorld.patchStatus;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.ports.bootstrap.FirstDataContract;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;

@DisplayName("The objects of a bootstrap")
class BootstrapObjectsTest extends ObjectsFixture {

  private static final String FROM_FILE =
      "bootstrap: {snapshot: {file: %s, destination: {provider: volume, volume: {claimName: b}}}}";

  @BeforeEach
  void nameAFile() {
    ask(FROM_FILE.formatted("first.db"));
  }

  @Nested
  @DisplayName("keep the contract of their port on a real API server")
  class Contract extends FirstDataContract {

    @Override
    protected FirstData port() {
      ClusterApi api = new ClusterApi(new ApiServer(operator), cluster);
      return new BootstrapObjects(api, request(cluster), IMAGE, api.claims(), Instant.now());
    }

    @Override
    protected void endPod(boolean succeeded) {
      String ended = "containerStatuses: [{name: restore, state: {terminated: {exitCode: %d}}}]";
      patchStatus(
          admin.pods().inNamespace(namespace).withName("demo-bootstrap"),
          ended.formatted(succeeded ? 0 : 1));
    }

    @Override
    protected void changeManifest() {
      ask(FROM_FILE.formatted("second.db"));
    }

    @Override
    protected void leaveData() {
      leaveClaim("etcd-data-demo-0", Map.of());
    }
  }
}
