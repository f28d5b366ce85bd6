package dev.requorum.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The API of the libraries")
class LibraryBorderTest {

  @Test
  @DisplayName("has no internal type in a signature")
  void closed() {
    var importer = new ClassFileImporter(Set.of(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS));
    assertThat(importer.importPackages("dev.requorum.core", "dev.requorum.fabric8"))
        .filteredOn(type -> !isInternal(type) && type.getModifiers().contains(JavaModifier.PUBLIC))
        .flatMap(JavaClass::getMembers)
        .filteredOn(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
        .isNotEmpty()
        .noneMatch(member -> member.getAllInvolvedRawTypes().stream().anyMatch(this::isInternal));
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
  @DisplayName("has a default for each method that an interface got after the first release")
  void defaults(String type, String released) throws ClassNotFoundException {
    assertThat(Class.forName("dev.requorum." + type).getMethods())
        .filteredOn(method -> Modifier.isAbstract(method.getModifiers()))
        .extracting(Method::getName)
        .containsExactlyInAnyOrder(released.split(" "));
  }

  private boolean isInternal(JavaClass type) {
    return type.getPackageName().contains(".internal");
  }
}
