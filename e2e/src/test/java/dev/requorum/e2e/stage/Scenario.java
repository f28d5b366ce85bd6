package dev.requorum.e2e.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ObjectArrays;
import com.google.common.io.Closer;
import com.google.common.util.concurrent.AtomicLongMap;
import dev.requorum.e2e.application.Applications;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.FailureBundle;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.world.World;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;
import org.opentest4j.TestAbortedException;

/**
 * Gives each test a namespace and an operator, or all tests of a class if it is {@link InOrder}.
 * Clusters are lived in, and a test fails if an application meets what it would not expect. A
 * failure leaves a {@link FailureBundle}.
 */
@ExtendWith(Scenario.Lifecycle.class)
public abstract class Scenario {
  /** The tag of scenarios that {@code make test} leaves out. */
  public static final String ASSURANCE = "assurance";

  /** The tag of a test that such a scenario needs, in a class that is {@link InOrder}. */
  public static final String PREREQUISITE = "prerequisite";

  protected static final Duration LIMIT = TestCluster.LIMIT;

  /** Twice the longer grace period: a rebuild would have begun by then. */
  protected static final Duration LONG_ENOUGH = Duration.ofSeconds(16);

  protected static final String TLS = "tls: {provider: auto}";
  protected static final String PLAIN_TEXT = "tls: null";
  protected static final String NO_COMPACTION = "etcdOptions: null";
  protected static final String FORCED = "recovery: {strategy: ForceNewCluster}";
  protected static final String PATIENT = "recovery: {gracePeriod: 10m, downGracePeriod: 10m}";

  /** In the local world: volumes that belong to one node, and have no more room than this. */
  protected static final String LOCAL_VOLUMES =
      "storageSpec: {storageClassName: local, volumeSizeRequest: 320Mi}";

  protected Site site;
  protected String namespace;

  /** Has all rights, and uses the namespace by default. */
  protected KubernetesClient client;

  /** The cluster {@code demo}, which {@link #start} creates. */
  protected TestCluster cluster;

  protected final Applications applications = new Applications();

  private Closer afterTest = Closer.create();
  private OperatorHandle operator;
  private boolean failed;

  /**
   * Starts the operator, the cluster and an application in it. The cluster uses TLS and compacts by
   * itself, unless the fields say otherwise.
   */
  protected void start(String... fields) {
    operator();
    applications.start(cluster, ObjectArrays.concat(TLS, fields));
  }

  /** The same without an application and without compactions. Say why. */
  protected void startUnused(String... fields) {
    operator();
    cluster.start(ObjectArrays.concat(TLS, fields));
  }

  protected TestCluster another(String name) {
    return new TestCluster(site, namespace, name);
  }

  /** Another cluster, which is deleted after this test, and its application with it. */
  protected TestCluster forThisTest(String name) {
    afterTest(() -> applications.delete(another(name)));
    return another(name);
  }

  protected TestMember member(int ordinal) {
    return cluster.member(ordinal);
  }

  /** The fields that give each member of a cluster a node of its own. */
  protected static String apart(String name) {
    return """
      podTemplate: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
        {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: %1$s, controller: %1$s}}}]}}}}"""
        .formatted(name);
  }

  /**
   * Where pods reach servers that a test starts. Skips the scenario on a cluster that is not ours.
   */
  protected String host() {
    if (Site.isCluster()) {
      OwnCluster.require();
      return OwnCluster.HOST;
    }
    return site.world().address();
  }

  protected void apply(String manifest, Object... arguments) {
    site.apply(namespace, manifest.formatted(arguments));
  }

  /** The first call starts the operator as it is shipped, unless another one is used. */
  protected OperatorHandle operator() {
    if (operator == null) {
      operator = site.operator(namespace);
    }
    return operator;
  }

  /** Starts an operator with these settings. On a cluster it runs beside the nodes. */
  protected void useOperator(Map<String, String> settings) {
    operator =
        Site.isCluster()
            ? new HostOperator(site, namespace, SafetyOperator.class, settings)
            : new LocalOperator(site, namespace, SafetyOperator.class, settings);
  }

  /** Cuts members off from others. The operator reaches both sides. */
  protected Partition cut(List<Integer> here, List<Integer> there) {
    return cut(here, there, Partition.Operator.ON_BOTH_SIDES);
  }

  private Partition cut(List<Integer> here, List<Integer> there, Partition.Operator side) {
    Partition cut =
        Site.isCluster()
            ? new ClusterPartition(cluster, here, there, side, operator)
            : Partition.inWorld(cluster, here, there, side);
    afterTest(cut::heal);
    return cut;
  }

  /** Cuts members, and the operator with them, off from others. */
  protected Partition cutWithOperator(List<Integer> here, List<Integer> there) {
    return cut(here, there, Partition.Operator.HERE);
  }

  /** Deletes the pods and claims of members until a rebuild begins, or the test ends. */
  protected DiskLoss keepDeleting(List<Integer> ordinals) {
    DiskLoss held = DiskLoss.of(cluster, ordinals);
    afterTest(held::close);
    return held;
  }

  /** Asserts for that long that no rebuild begins. */
  protected void assertNoRebuildFor(Duration time) {
    int attempts = cluster.attempts();
    Instant end = Instant.now().plus(time);
    Await.until(time + " are over", time.plus(LIMIT), () -> Instant.now().isAfter(end), () -> end);
    assertThat(cluster.attempts()).as(cluster::describe).isEqualTo(attempts);
  }

  /** In the local world: a terminal whose kubectl has all rights in the namespace. */
  protected Terminal kubectl(Path home) throws IOException {
    return Terminal.with(home, "kubectl").using(site.kubeconfigOfOwner(namespace));
  }

  /** The block of a page that has these words, for this namespace. */
  protected String shown(String page, String words) throws IOException {
    return Terminal.shown(page, words).replace("-n etcd", "-n " + namespace);
  }

  protected void afterTest(Closeable cleanUp) {
    afterTest.register(cleanUp);
  }

  @BeforeEach
  protected final void skipAfterFailure() {
    assumeTrue(!failed, "an earlier test with this cluster has failed");
  }

  @AfterEach
  protected final void cleanUp() throws IOException {
    Closer due = afterTest;
    afterTest = Closer.create();
    try (due) {
      applications.resume();
      applications.assertAsExpected();
    }
  }

  static final class Lifecycle
      implements TestInstancePostProcessor,
          TestExecutionExceptionHandler,
          LifecycleMethodExecutionExceptionHandler,
          TestInstancePreDestroyCallback {
    private static final AtomicLongMap<String> USES = AtomicLongMap.create();

    @Override
    public void postProcessTestInstance(Object instance, ExtensionContext context) {
      Scenario test = (Scenario) instance;
      String name =
          CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, test.getClass().getSimpleName());
      // JUnit closes the site after the last test, and remembers if it could not be opened.
      var store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
      test.site =
          store.getOrComputeIfAbsent(Site.class, key -> Site.open(World::shared), Site.class);
      test.namespace =
          test.site.createNamespace(name.replace("-test", "-" + USES.incrementAndGet(name)));
      test.client = test.site.client(test.namespace);
      test.cluster = test.another("demo");
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      handleTestExecutionException(context, failure);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      if (failure instanceof TestAbortedException) {
        throw failure;
      }
      Scenario test = (Scenario) context.getRequiredTestInstance();
      test.failed = true;
      String name = test.namespace + "." + context.getRequiredTestMethod().getName();
      Path directory = Path.of("target", "bundle", Site.choice(), name).toAbsolutePath();
      System.out.printf("%s failed: %s%nIts bundle is in %s%n", name, failure, directory);
      try {
        FailureBundle bundle = new FailureBundle(directory);
        bundle.write("operator.log", () -> test.operator == null ? "" : test.operator.log());
        bundle.collect(test.site, test.namespace);
      } catch (RuntimeException noBundle) {
        failure.addSuppressed(noBundle);
      }
      throw failure;
    }

    @Override
    public void preDestroyTestInstance(ExtensionContext context) {
      Scenario test = (Scenario) context.getRequiredTestInstance();
      try {
        test.applications.close();
      } finally {
        if (test.operator != null) {
          test.operator.close();
        }
        if (test.namespace != null) {
          test.site.deleteNamespace(test.namespace);
        }
      }
    }
  }
}
