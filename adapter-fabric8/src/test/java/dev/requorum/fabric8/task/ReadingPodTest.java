package dev.requorum.fabric8.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.disk.DiskReading;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The pod that reads a disk")
@Tag("unit")
class ReadingPodTest {

  @Test
  @DisplayName("says when the reading was ordered")
  void started() {
    String pod =
        """
        metadata:
          name: %s
          creationTimestamp: "2026-01-31T12:00:00Z"
          annotations: {operator.etcd.io/reads-member: demo-1, operator.etcd.io/reading: a1}
        spec: {containers: [{name: read}]}
        status: {phase: Pending}
        """
            .formatted(ReadingPod.name("demo-1", "a1"));

    assertThat(
            ReadingPod.reading(Serialization.unmarshal(pod, Pod.class))
                .flatMap(DiskReading::started))
        .contains(Instant.parse("2026-01-31T12:00:00Z"));
  }
}
