package dev.requorum.fabric8.objects;

import static dev.requorum.ports.kubernetes.VolumeMarks.UNREADABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Marks as annotations of a claim")
@Tag("unit")
class ClaimAnnotationsTest {

  private static final VolumeMarks MARKS =
      new VolumeMarks(
          Optional.of("i-2-1"),
          Optional.of(new MemberId(-1)),
          List.of(
              new KeptDirectory("i-1", Optional.empty()),
              new KeptDirectory("i-2", Optional.of("i-1-1"))));

  private static final Map<String, String> WRITTEN =
      Map.of(
          "operator.etcd.io/data-directory", "i-2-1",
          "operator.etcd.io/member", "ffffffffffffffff",
          "operator.etcd.io/kept-directories", "i-1=.,i-2=i-1-1");

  @Test
  @DisplayName("They are words that kubectl describe shows, and leave other annotations alone")
  void roundTrip() {
    Map<String, String> others = Map.of("example.org/note", "keep me");
    Map<String, String> marked = ClaimAnnotations.with(others, MARKS);

    assertThat(marked).hasSize(4).containsAllEntriesOf(others).containsAllEntriesOf(WRITTEN);
    assertThat(read(marked)).isEqualTo(MARKS).matches(VolumeMarks::isReadable);
    assertThat(ClaimAnnotations.with(marked, VolumeMarks.none())).isEqualTo(others);
    assertThat(read(others)).isEqualTo(VolumeMarks.none()).isEqualTo(read(null));
  }

  @Test
  @DisplayName("The cluster that the data belongs to stays until another one is named")
  void cluster() {
    VolumeMarks marks =
        new VolumeMarks(Optional.empty(), Optional.empty(), List.of(), Optional.of("uid-1"));
    Map<String, String> written = ClaimAnnotations.with(Map.of(), marks);

    assertThat(written).isEqualTo(Map.of("operator.etcd.io/cluster-uid", "uid-1"));
    assertThat(read(written)).isEqualTo(marks);
    assertThat(ClaimAnnotations.with(written, MARKS)).containsAllEntriesOf(written);
  }

  @Test
  @DisplayName("An invalid one lets no member start, and keeps the claim from being deleted")
  void garbled() {
    assertGarbled("data-directory", "", "../i-2-1", "i-2/member", "-rf", "UPPER");
    assertGarbled("member", "", "nobody", "0", "10000000000000000");
    assertGarbled("kept-directories", "", " ", "a", "=.", "a=", "a=..", "a=/", "a=.,", "a=.;b=c");
  }

  private static void assertGarbled(String key, String... values) {
    for (String value : values) {
      Map<String, String> annotations = new HashMap<>(WRITTEN);
      annotations.put("operator.etcd.io/" + key, value);
      VolumeMarks marks = read(annotations);

      assertThat(marks.isReadable()).as("%s=%s", key, value).isFalse();
      assertThat(marks.directory()).isEmpty();
      assertThat(marks.member()).contains(new MemberId(0));
      assertThat(marks.kept()).contains(new KeptDirectory(UNREADABLE, Optional.of(UNREADABLE)));
    }
  }

  @Test
  @DisplayName("What can be understood beside garbage is not forgotten, nor that there was garbage")
  void rewritten() {
    VolumeMarks garbled = read(Map.of("operator.etcd.io/kept-directories", "i-1=.,oops"));
    assertThat(garbled.kept()).contains(new KeptDirectory("i-1", Optional.empty()));
    VolumeMarks next = new VolumeMarks(MARKS.directory(), MARKS.member(), garbled.kept());

    VolumeMarks again = read(ClaimAnnotations.with(Map.of(), next));

    assertThat(again).isEqualTo(next);
    assertThat(again.isReadable()).isFalse();
  }

  private static VolumeMarks read(Map<String, String> annotations) {
    var metadata = new PersistentVolumeClaimBuilder().withNewMetadata();
    return ClaimAnnotations.of(metadata.withAnnotations(annotations).endMetadata().build());
  }
}
