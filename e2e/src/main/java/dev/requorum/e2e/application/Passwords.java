package dev.requorum.e2e.application;

import dev.requorum.e2e.fixture.TestCluster;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.Permission;
import java.util.List;

/** The users of a cluster with passwords. That of the application may only use its own keys. */
final class Passwords {
  static final String USER = "application";

  private Passwords() {}

  /** Adds the application's user, {@code root}, and more users with the role root. */
  static void require(Connection to, List<String> administrators) {
    var auth = AuthGrpc.newBlockingStub(to.channel()).withDeadlineAfter(TestCluster.LIMIT);
    var itsKeys =
        Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setKey(Keys.ALL.start())
            .setRangeEnd(Keys.ALL.end());
    auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(USER).build());
    auth.roleGrantPermission(
        AuthRoleGrantPermissionRequest.newBuilder().setName(USER).setPerm(itsKeys).build());
    add(auth, USER, USER);
    add(auth, "root", "root");
    administrators.forEach(user -> add(auth, user, "root"));
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
  }

  private static void add(AuthGrpc.AuthBlockingStub auth, String user, String role) {
    auth.userAdd(
        AuthUserAddRequest.newBuilder().setName(user).setPassword(Application.PASSWORD).build());
    auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
  }
}
