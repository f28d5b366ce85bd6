package dev.requorum.operator;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.AndFullName.Predicates.fullNameMatching;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The arrows between the modules, and the API of the libraries")
@Tag("unit")
class DependencyRulesTest {

  private static final String CLOCK_OR_DICE =
      "(java.time..*.now|.*InstantSource.system|.*Math.random|.*UUID.randomUUID"
          + "|java.lang.System.(currentTimeMillis|nanoTime|getenv))\\(.*";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("tests.jar"))
          .withImportOption(location -> !location.contains("package-info"))
          .importPackages("dev.requorum");

  @ParameterizedTest(name = "{0} knows only {1}")
  @CsvSource({
    "ports, ports",
    "core, core|ports",
    "jetcd, jetcd|ports",
    "fabric8, fabric8|ports",
    "resources, resources|core|fabric8|jetcd|ports",
    "programs, programs|core.(access|backup|bootstrap|keys|quorum|volumes)|jetcd|ports"
  })
  @DisplayName(
      "The adapters of the libraries see neither the core nor each other, and no module sees the shell")
  void modules(String module, String known) {
    forbid("dev.requorum.%s..*".formatted(module), "dev.requorum.(?!%s).*".formatted(known));
  }

  @ParameterizedTest
  @CsvSource({
    "core, access clients restore keys backup downgrade database trust upkeep engine move recovery rebuild plan incident growth fence disk bootstrap quorum volumes release account",
    "operator, round lease telemetry config",
    "resources, move users backup volumes database certificates objects status validation api",
    "programs, keys save fetch topup ship log compare packing bucket volumes disk bolt pod"
  })
  @DisplayName("Each package knows only those after it")
  void downwards(String module, String packages) {
    String in = "dev.requorum." + module + "(.internal)?[.](%s)[.].*";
    List<String> floors = List.of(packages.split(" "));
    for (int i = 1; i < floors.size(); i++) {
      forbid(in.formatted(floors.get(i)), in.formatted(String.join("|", floors.subList(0, i))));
    }
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "operator.lease, LeaderElection",
    "resources.backup, ClusterBackups|ClusterRestores|ClusterKeyRestores|BootstrapFetch|ListingPodCommand",
    "resources.volumes, VolumeUpkeep",
    "resources.move, ClusterMoves",
    "resources.users, ClusterAccess|AuthSecrets",
    "resources.database, Databases|DiskHealth|UpkeepAsked",
    "resources.certificates, ClusterCertificates|CertificateState",
    "resources.objects, ClusterObjects|ClientServices|NetworkPolicies|OperatorImage|Ensured|MemberDomains|Ownership"
  })
  @DisplayName("The shell of the operator uses each subject only through its door")
  void doors(String subject, String door) {
    forbid(
        "dev.requorum.operator.([A-Z]|round|telemetry).*",
        "dev.requorum.%s.(?!(%s)\\b).*".formatted(subject, door));
  }

  @Test
  @DisplayName(
      "The root package is the bottom of the core, and the top of the operator and of the programs")
  void roots() {
    forbid("dev.requorum.core(.internal)?[.][A-Z].*", "dev.requorum.core(.internal)?+[.][a-z].*");
    forbid("dev.requorum.operator.[a-z].*", "dev.requorum.operator.[A-Z].*");
    forbid("dev.requorum.programs.[a-z].*", "dev.requorum.programs.[A-Z].*");
  }

  @Test
  @DisplayName(
      "The operator and the programs of pods use the libraries as any other operator does: without their internal packages")
  void noInternals() {
    forbid("dev.requorum.(operator|resources|programs).*", "dev.requorum.*[.]internal[.].*");
  }

  @Test
  @DisplayName("The operator starts the programs of pods, and uses nothing else of them")
  void programs() {
    forbid("dev.requorum.operator.*", "dev.requorum.programs.(?!PodPrograms$).*");
  }

  @ParameterizedTest(name = "{0} does not know {1}")
  @CsvSource({
    "core.quorum, core.internal.quorum",
    "fabric8.(objects|task), fabric8.(internal|backup|Fabric8)",
    "fabric8.objects, fabric8.task"
  })
  @DisplayName("Packages that know each other do so in one direction")
  void noCircles(String lower, String higher) {
    forbid("dev.requorum.%s[.].*".formatted(lower), "dev.requorum.%s.*".formatted(higher));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "make no decision and no verdict, core.(Action.*|Decision|quorum.(Assessment|Voter|WhyMissing)).(<init>|none|of)",
    "make no record of a recovery, ports.record.(RecoveryRecord|Incident|RecoveryPlan|LastKnown|DataLoss).(<init>|with(?!LastKnown).*)",
    "change no member, ports.etcd.Membership..*",
    "stop and start no member, ports.kubernetes.Workload.(arm|disarm|callOff|resize|restartPod|evictPod|writeInitialCluster)",
    "delete and restore no volume, ports.kubernetes.(Workload|Restoration).(discard.*|replaceVolume|setAside|restore)"
  })
  @DisplayName(
      "The shell and the adapter for the custom resources leave the decisions to the core. They")
  void noDecisions(String what, String members) {
    var decisive =
        JavaAccess.Predicates.target(fullNameMatching("dev.requorum.%s\\(.*".formatted(members)));

    assertThat(CLASSES.stream().flatMap(type -> type.getAccessesFromSelf().stream()))
        .anyMatch(decisive);
    noClasses()
        .that(nameMatching("dev.requorum.(operator|resources).*"))
        .should()
        .accessTargetWhere(decisive)
        .as("they " + what)
        .check(CLASSES);
  }

  @Test
  @DisplayName("The shell builds no object that Kubernetes stores, except for its Lease")
  void thinShell() {
    forbid(
        "dev.requorum.operator.(?!lease[.]).*",
        "io.fabric8.kubernetes.api.model.(?!ListOptions|authorization).*(Builder|Fluent.*)");
  }

  @Test
  @DisplayName("The explanation does not look into messages")
  void noWords() {
    noClasses()
        .that(nameMatching("dev.requorum.resources.status.Explanation"))
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.target(
                fullNameMatching(
                    "java.lang.String.(contains|matches|startsWith|endsWith|indexOf)\\(.*")))
        .check(CLASSES);
  }

  /** WhyMissing is a witness of a loss, and the pod of the log is no etcd. */
  @Test
  @DisplayName("Only the fence concludes from heartbeats and silent nodes that an etcd may run")
  void fence() {
    noClasses()
        .that(
            nameMatching(
                "dev.requorum.(?!core.(internal.fence.|quorum.WhyMissing|backup.LogPodRules)).*"))
        .should()
        .accessTargetWhere(
            JavaAccess.Predicates.target(
                fullNameMatching(".*(WorkloadView.heartbeat|NodeView.isSilent)\\(.*")))
        .check(CLASSES);
  }

  @Test
  @DisplayName("jetcd and gRPC stay in their adapter, and only it speaks to etcd")
  void etcdLibraries() {
    forbid("dev.requorum.(?!jetcd).*", "(io.etcd|io.grpc|io.vertx|com.google.protobuf).*");
  }

  @Test
  @DisplayName("Core and ports use only java.*: no clock, logger, thread, I/O or randomness")
  void pure() {
    String pure = "dev.requorum.(core|ports).*";
    forbid(pure, "(?!java[.]|dev.requorum|org.jspecify)[a-z]+[.].*");
    forbid(pure, "java.(time.Clock|lang.Thread|util.(Random|Timer|logging.*|concurrent.*))");
    forbid(pure, "java.io.(?!OutputStream$).*|java.net.(?!URI$).*");
    // a digest of the same text is the same, always and everywhere
    forbid(pure, "java.security.(?!MessageDigest$|NoSuchAlgorithmException$).*");
    forbid(pure, "java.nio.(?!charset.(StandardCharsets|Charset)$).*");
    noClasses()
        .that(nameMatching(pure))
        .should()
        .callMethodWhere(target(fullNameMatching(CLOCK_OR_DICE)))
        .orShould()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .check(CLASSES);
  }

  @Test
  @DisplayName("The API has no internal type in a signature")
  void closed() {
    var internal = nameMatching("dev.requorum.*[.]internal[.].*");
    assertThat(CLASSES.that(nameMatching("dev.requorum.(core|fabric8).*").and(not(internal))))
        .filteredOn(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
        .flatMap(JavaClass::getMembers)
        .filteredOn(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
        .isNotEmpty()
        .allSatisfy(member -> assertThat(member.getAllInvolvedRawTypes()).noneMatch(internal));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "ports.Announcer, announce",
    "ports.etcd.MemberProbe, probe",
    "ports.etcd.Membership, addLearner clearAlarm moveLeader promote remove updatePeerUrl",
    "ports.kubernetes.Restoration, discard find mark restore",
    "ports.kubernetes.Workload, arm callOff disarm discardVolume observe replaceVolume resize restartPod writeInitialCluster",
    "ports.record.RecoveryRecords, load store",
    "core.rebuild.SurvivorHealth, complaint",
  })
  @DisplayName("Each method that an interface got after the first release has a default")
  void defaults(String type, String released) throws ClassNotFoundException {
    assertThat(Class.forName("dev.requorum." + type).getMethods())
        .filteredOn(method -> Modifier.isAbstract(method.getModifiers()))
        .extracting(Method::getName)
        .containsExactlyInAnyOrder(released.split(" "));
  }

  /** Takes patterns of class names. It also fails if the first one matches no class. */
  private static void forbid(String users, String used) {
    noClasses()
        .that(nameMatching(users))
        .should()
        .dependOnClassesThat(nameMatching(used))
        .check(CLASSES);
  }
}
