package dev.requorum.operator.status;

import com.google.common.base.CaseFormat;
import dev.requorum.ports.Reason;

/** What one condition of an EtcdCluster says. {@code docs/reference.md} explains each. */
public record Finding(Type type, Truth truth, Reason reason, String message) {

  /** The conditions, in the order in which the status lists them. Their names are API. */
  public enum Type {
    AVAILABLE,
    PROGRESSING,
    DEGRADED,
    RECOVERING,
    RECOVERY_BLOCKED,
    DATA_LOSS_POSSIBLE,
    CERTIFICATES_VALID,
    BACKED_UP,
    SPACE_LEFT;

    String word() {
      return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
    }

    public Finding is(Truth truth, Reason reason, String message) {
      return new Finding(this, truth, reason, message);
    }

    public Finding is(boolean holds, Reason reason, String message) {
      return is(holds ? Truth.TRUE : Truth.FALSE, reason, message);
    }
  }

  /** A condition's status. */
  public enum Truth {
    TRUE,
    FALSE,
    UNKNOWN;

    String word() {
      return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
    }
  }
}
