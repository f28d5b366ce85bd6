package dev.requorum.fabric8.objects;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Whether a node can mount a volume")
@Tag("unit")
class VolumeReachTest {

  private static final String TAINTED =
      "spec: {taints: [{key: node.kubernetes.io/out-of-service}]}";
  private static final Node NODE = node("node-1", "zone: a, disks: '4'", "");
  private static final Node OFF = node("off", "kubernetes.io/hostname: off-host", TAINTED);
  private static final PersistentVolume ANYWHERE = parse(PersistentVolume.class, "spec: {}");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MOUNTABLE | zone In a b, zone NotIn b, rack NotIn a, zone Exists, rack DoesNotExist
          NO_NODE   | zone In b, rack In a, zone NotIn a, rack Exists, zone DoesNotExist
          MOUNTABLE | disks Gt 3, disks Lt 5
          NO_NODE   | disks Gt 4, disks Lt 4, rack Gt 3, zone Gt 3, disks Lt many
          MOUNTABLE | rack Exists or zone In a, zone In a and metadata.name In node-1
          NO_NODE   | zone In a and rack Exists, zone In a and metadata.name In off
          NO_NODE   | ''
          # It is gone only if it names nodes, and none of them exists.
          GONE      | HOST In old, HOST In old older, HOST In old or HOST In older
          GONE      | HOST In old and zone In b, metadata.name In old
          # One of them exists, by its name or by its host name, and takes no pods now.
          NO_NODE   | HOST In old off, HOST In old or HOST In off, HOST In off-host, metadata.name In off
          # Another node may come that can mount it.
          NO_NODE   | topology.kubernetes.io/zone In b, topology.gke.io/zone In b, HOST In old or zone In b
          # Nothing proves that such a key means one node.
          NO_NODE   | topology.topolvm.io/node In old, topology.lvm.csi/node In old
          """)
  @DisplayName("follows from its node affinity")
  void affinity(Reach reach, String affinities) {
    assertThat(affinities.split(", ")).allMatch(one -> reach(volume(one), NODE, OFF) == reach);
  }

  @Test
  @DisplayName("is unknown if the operator of an expression is")
  void unknownOperator() {
    assertThatThrownBy(() -> reach(volume("zone Resembles a"), NODE))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining("Resembles");
  }

  @Test
  @DisplayName("depends on whether the volume exists, and the node is in service and takes pods")
  void nodes() {
    Node cordoned = node("a", "", "spec: {unschedulable: true}");
    Node reports =
        node("a", "", TAINTED + ", status: {conditions: [{type: Ready, status: 'True'}]}");

    assertThat(reach(null, NODE)).isEqualTo(Reach.GONE);
    assertThat(reach(ANYWHERE, OFF)).isEqualTo(Reach.NO_NODE);
    assertThat(reach(ANYWHERE, reports)).isEqualTo(Reach.CORDONED);
    assertThat(reach(ANYWHERE, cordoned)).isEqualTo(Reach.CORDONED);
    assertThat(reach(ANYWHERE, OFF, cordoned, NODE)).isEqualTo(Reach.MOUNTABLE);
  }

  @Test
  @DisplayName("does not say which node has it: that one names the CSI driver and its handle")
  void attachedTo() {
    var csi = parse(PersistentVolume.class, "spec: {csi: {driver: ebs, volumeHandle: vol-1}}");
    Node has = node("has", "", "status: {volumesAttached: [{name: kubernetes.io/csi/ebs^vol-1}]}");

    assertThat(VolumeReach.attachedTo(csi, List.of(NODE, has))).contains("has");
    assertThat(VolumeReach.attachedTo(csi, List.of(NODE))).isEmpty();
    assertThat(VolumeReach.attachedTo(ANYWHERE, List.of(has))).isEmpty();
  }

  private static Reach reach(PersistentVolume volume, Node... nodes) {
    return VolumeReach.of(Optional.ofNullable(volume), List.of(nodes));
  }

  private static PersistentVolume volume(String affinity) {
    var volume = parse(PersistentVolume.class, "spec: {nodeAffinity: {required: {}}}");
    for (String alternative : affinity.replace("HOST", "kubernetes.io/hostname").split(" or ")) {
      NodeSelectorTerm term = new NodeSelectorTerm();
      for (String expression : Splitter.on(" and ").omitEmptyStrings().split(alternative)) {
        List<String> words = List.of(expression.split(" "));
        List<String> values = words.subList(2, words.size());
        (expression.startsWith("metadata.") ? term.getMatchFields() : term.getMatchExpressions())
            .add(new NodeSelectorRequirement(words.get(0), words.get(1), values));
      }
      volume.getSpec().getNodeAffinity().getRequired().getNodeSelectorTerms().add(term);
    }
    return volume;
  }

  private static Node node(String name, String labels, String fields) {
    return parse(Node.class, "metadata: {name: '%s', labels: {%s}}, %s", name, labels, fields);
  }
}
