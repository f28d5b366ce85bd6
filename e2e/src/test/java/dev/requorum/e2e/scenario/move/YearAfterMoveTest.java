package dev.requorum.e2e.scenario.move;

import dev.requorum.e2e.move.OldStatefulSet;
import dev.requorum.e2e.year.Change;
import dev.requorum.e2e.year.WholeYear;
import dev.requorum.e2e.year.Year;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WholeYear
@DisplayName("A cluster that has moved in from a chart with a password")
class YearAfterMoveTest extends MoveScenario {

  @Test
  @DisplayName("goes through each change")
  void year(@TempDir Path home) throws Exception {
    terminal.type(
        "openssl genrsa -out secret/jwt-token.pem 2048; printf not-a-secret >secret/etcd-root-password");
    OldStatefulSet old =
        new OldStatefulSet(
            cluster, "http", Map.of("ETCDCTL_USER", "root", "ETCDCTL_PASSWORD", "not-a-secret"));
    old.start(
        Map.of("ETCD_AUTH_TOKEN", "jwt,priv-key=/secret/jwt-token.pem,sign-method=RS256,ttl=10m"),
        secret);
    Stream.of("user add root:not-a-secret", "auth enable").forEach(old::etcdctl);
    Year year = new Year(cluster, host(), home);
    afterTest(year);
    join(old, year.fields("bootstrap: {join: {secretRef: {name: old}}}")).followUntil(END);

    year.play(Change.chosen(Change.UPGRADE_OF_OPERATOR));
  }
}
