package dev.requorum.resources.database;

import dev.requorum.core.database.Quota;
import dev.requorum.core.database.UpkeepGoal;
import dev.requorum.ports.keys.TxnLimits;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.UpkeepSpec;
import java.time.LocalTime;
import java.util.Objects;
import java.util.Optional;

/** Reads from a manifest what limits the databases of a cluster and their upkeep. */
public final class UpkeepAsked {

  private UpkeepAsked() {}

  static UpkeepGoal by(EtcdCluster cluster) {
    UpkeepSpec asked = Objects.requireNonNullElseGet(cluster.getSpec().upkeep, UpkeepSpec::new);
    return new UpkeepGoal(
        !Boolean.FALSE.equals(asked.enabled),
        Optional.ofNullable(asked.window).map(UpkeepAsked::window),
        quota(cluster),
        EtcdOptions.of(cluster).walFiles());
  }

  /** As the options in the manifest set it. etcd has no limit if it is negative. */
  public static Quota quota(EtcdCluster cluster) {
    return EtcdOptions.of(cluster)
        .number("quota-backend-bytes")
        .filter(given -> given != 0)
        .map(given -> new Quota(given < 0 ? Long.MAX_VALUE : given))
        .orElse(Quota.DEFAULT);
  }

  /** The definition has checked its form, such as {@code 22:00-04:00}. */
  private static UpkeepGoal.Window window(String text) {
    return new UpkeepGoal.Window(
        LocalTime.parse(text.substring(0, 5)), LocalTime.parse(text.substring(6)));
  }

  public static TxnLimits txnLimits(EtcdCluster cluster) {
    EtcdOptions options = EtcdOptions.of(cluster);
    return new TxnLimits(
        options.number("max-txn-ops").orElse(TxnLimits.DEFAULT.operations()),
        options.number("max-request-bytes").orElse(TxnLimits.DEFAULT.bytes()));
  }
}
