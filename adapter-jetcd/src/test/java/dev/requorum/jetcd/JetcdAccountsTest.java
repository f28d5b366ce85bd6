package dev.requorum.jetcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.hash.Hashing;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.AccountsContract;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The users and roles of a real etcd process")
class JetcdAccountsTest extends AccountsContract {

  private static final String KEY = "not-a-secret";

  @TempDir private static Path directory;

  private LocalCluster cluster;
  private EtcdChannels channels;
  private MemberEndpoint member;
  private String token = signedWith(KEY);

  @Override
  protected Accounts ofNewCluster() {
    Path key = assertDoesNotThrow(() -> Files.writeString(directory.resolve("key"), KEY));
    cluster =
        new LocalCluster(
            1, "--auth-token=jwt,sign-method=HS256,priv-key=" + key, "--bcrypt-cost=4");
    channels = new EtcdChannels(TlsIdentities.none(), any -> Optional.of(token));
    member =
        new MemberEndpoint(
            "m0",
            cluster.endpoint("m0").clientUrl(),
            Optional.empty(),
            Optional.of(new ClusterRef("test", "demo")));
    return new JetcdAccounts(channels, member);
  }

  @AfterEach
  void close() {
    channels.close();
    cluster.close();
  }

  @Test
  @DisplayName("A member that takes no token of ours serves, and the failure names the token")
  void wrongKey() {
    cluster.authenticate();
    token = signedWith("another key");
    MemberContent content = new MemberContent(channels);

    content.requireServing(member);

    assertThatThrownBy(() -> content.revision(member)).hasMessageEndingWith("invalid auth token");
    cluster.kill("m0");
    assertThatThrownBy(() -> content.requireServing(member)).isInstanceOf(PortFailure.class);
  }

  @Test
  @DisplayName("Turning authentication on or off raises the revision of the users")
  void switched() {
    Accounts accounts = new JetcdAccounts(channels, member);
    MemberRevisions revisions = new MemberRevisions(channels, member);
    cluster.authenticate();

    for (boolean on : List.of(false, true, false)) {
      long before = revisions.revisionOfUsers();
      accounts.apply(new AccountChange.TurnAuthentication(on));
      assertThat(revisions.revisionOfUsers()).as("on: %s", on).isGreaterThan(before);
    }
  }

  private static String signedWith(String key) {
    String signed =
        encode("{\"alg\":\"HS256\"}".getBytes(UTF_8))
            + "."
            + encode("{\"username\":\"root\",\"revision\":1}".getBytes(UTF_8));
    return signed
        + "."
        + encode(Hashing.hmacSha256(key.getBytes(UTF_8)).hashString(signed, UTF_8).asBytes());
  }

  private static String encode(byte[] part) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(part);
  }
}
