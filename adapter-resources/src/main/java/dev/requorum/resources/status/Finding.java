package dev.requorum.resources.status;

import com.google.common.base.CaseFormat;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import java.util.stream.Stream;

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
    LOG_CURRENT,
    SPACE_LEFT,
    BOOTSTRAPPED,
    DISKS_FAST,
    AUTHENTICATION_ON,
    ACCESS_ENFORCED,
    SECRETS_ROTATED,
    READY;

    String word() {
      return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
    }

    /** The reason that the cluster's status has stored for this condition. */
    public Optional<Reason> reasonIn(EtcdCluster cluster) {
      String stored = cluster.condition(word()).map(Condition::getReason).orElse("");
      return Stream.of(Reason.values()).filter(one -> one.word().equals(stored)).findFirst();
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
