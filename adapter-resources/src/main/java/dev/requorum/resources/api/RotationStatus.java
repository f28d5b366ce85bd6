package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.core.access.SecretRotation;
import dev.requorum.ports.Worded;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code status.rotation} of an EtcdCluster: the record of a {@link SecretRotation}. */
public class RotationStatus implements SparseJson {
  @JsonPropertyDescription("The time in the annotation operator.etcd.io/rotate-secrets.")
  public String askedAt;

  @JsonPropertyDescription("HandingOut, Overlapping, Revoking, Restarting or Done.")
  public String step;

  @JsonPropertyDescription(
      "When that step began. With Done, the former secrets had stopped working by then.")
  public String since;

  @JsonPropertyDescription("Hashes of the public keys of the former CAs.")
  public List<String> formerCas;

  @JsonPropertyDescription(
      "When the former logins were removed. A restore of an older backup removes them again.")
  public String revokedAt;

  public static RotationStatus of(SecretRotation rotation) {
    RotationStatus status = new RotationStatus();
    status.askedAt = rotation.askedAt().toString();
    status.step = rotation.step().word();
    status.since = rotation.since().toString();
    status.formerCas =
        rotation.formerCas().isEmpty() ? null : rotation.formerCas().stream().sorted().toList();
    status.revokedAt = rotation.revokedAt().map(Instant::toString).orElse(null);
    return status;
  }

  /** Empty if it cannot be read. The rotation then begins again, which is safe. */
  Optional<SecretRotation> read() {
    try {
      return Optional.of(
          new SecretRotation(
              Instant.parse(String.valueOf(askedAt)),
              Worded.of(SecretRotation.Step.class, String.valueOf(step)),
              Instant.parse(String.valueOf(since)),
              formerCas == null ? Set.of() : Set.copyOf(formerCas),
              Optional.ofNullable(revokedAt).map(Instant::parse)));
    } catch (DateTimeParseException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
