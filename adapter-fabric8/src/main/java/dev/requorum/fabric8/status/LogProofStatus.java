package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.google.common.base.CaseFormat;
import dev.requorum.ports.backup.LogProof;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code logProof} of a stored backup. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class LogProofStatus {
  @JsonPropertyDescription("Proven, NotProven or Broken.")
  public String result;

  @JsonPropertyDescription("The revision of the former backup.")
  public Long after;

  @JsonPropertyDescription("Nothing that was written later is in the new backup.")
  public String at;

  @JsonPropertyDescription("Why the log is not proven, or what is broken.")
  public String why;

  static LogProofStatus of(LogProof proof) {
    LogProofStatus status = new LogProofStatus();
    status.result = word(proof.result());
    status.after = proof.after();
    status.at = proof.at().toString();
    status.why = proof.why().orElse(null);
    return status;
  }

  /** Empty if a field is missing or unreadable. */
  Optional<LogProof> toProof() {
    return Stream.of(LogProof.Result.values())
        .filter(known -> word(known).equals(result) && after != null)
        .findAny()
        .flatMap(
            known ->
                BackupStatusMapper.instant(at)
                    .map(time -> new LogProof(known, after, time, Optional.ofNullable(why))));
  }

  private static String word(LogProof.Result result) {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, result.name());
  }
}
