package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.Optional;

/** The keys of backups that are encrypted with age. */
public class EncryptionSpec implements SparseJson {
  public static final String NO_SECRET =
      "encryption.secretRef must name a Secret, such as {name: backup-key}";

  @JsonPropertyDescription(
      "A Secret with files of age-keygen. The one in key.txt encrypts, and all of them decrypt.")
  @Required
  @ValidationRule(
      value = ValidationRules.UNCHANGED + "has(self.name) && self.name != ''",
      optionalOldSelf = true,
      message = NO_SECRET)
  public LocalObjectReference secretRef;

  /** Empty if none is named. */
  public Optional<String> secret() {
    return Optional.ofNullable(secretRef)
        .map(LocalObjectReference::getName)
        .filter(name -> !name.isEmpty());
  }
}
