package dev.requorum.jetcd;

import com.google.common.collect.ImmutableBiMap;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.requorum.ports.Fact;
import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.access.Permission;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@link Accounts} through one member. Each call may take 5 s. */
public record JetcdAccounts(EtcdChannels channels, MemberEndpoint member) implements Accounts {

  private static final Duration BOUND = Duration.ofSeconds(5);

  /**
   * jetcd 0.8.7 lacks this method. Its request is empty too, and its answer has {@code bool enabled
   * = 2} beside the header.
   */
  private static final MethodDescriptor<AuthEnableRequest, AuthEnableResponse> STATUS =
      AuthGrpc.getAuthEnableMethod().toBuilder()
          .setFullMethodName(AuthGrpc.SERVICE_NAME + "/AuthStatus")
          .build();

  private static final int ENABLED = 2;

  /** How etcd says that a user cannot log in with a password. */
  private static final Pattern NO_LOGIN =
      Pattern.compile("authentication failed|authentication is not enabled");

  private static final ImmutableBiMap<Permission.Kind, io.etcd.jetcd.api.Permission.Type> TYPES =
      ImmutableBiMap.of(
          Permission.Kind.READ,
          io.etcd.jetcd.api.Permission.Type.READ,
          Permission.Kind.WRITE,
          io.etcd.jetcd.api.Permission.Type.WRITE,
          Permission.Kind.READ_WRITE,
          io.etcd.jetcd.api.Permission.Type.READWRITE);

  private static final HexFormat HEX = HexFormat.of();

  @Override
  public Overview overview() {
    var status = ask(STATUS, AuthEnableRequest.getDefaultInstance());
    return new Overview(
        status.getUnknownFields().getField(ENABLED).getVarintList().contains(1L),
        Set.copyOf(
            ask(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                .getUsersList()),
        Set.copyOf(
            ask(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
                .getRolesList()));
  }

  @Override
  public Set<String> rolesOf(String user) {
    return Set.copyOf(
        ask(AuthGrpc.getUserGetMethod(), AuthUserGetRequest.newBuilder().setName(user).build())
            .getRolesList());
  }

  @Override
  public Set<Permission> permissionsOf(String role) {
    return ask(AuthGrpc.getRoleGetMethod(), AuthRoleGetRequest.newBuilder().setRole(role).build())
        .getPermList()
        .stream()
        .map(
            one ->
                new Permission(
                    HEX.formatHex(one.getKey().toByteArray()),
                    HEX.formatHex(one.getRangeEnd().toByteArray()),
                    Objects.requireNonNull(TYPES.inverse().get(one.getPermType()))))
        .collect(Collectors.toSet());
  }

  @Override
  public boolean hasPassword(String user, Password password) {
    var request =
        AuthenticateRequest.newBuilder().setName(user).setPassword(password.text()).build();
    Fact<AuthenticateResponse> answer =
        channels.ask(member, AuthGrpc.getAuthenticateMethod(), request, BOUND);
    boolean refused = answer.why().filter(NO_LOGIN.asPredicate()).isPresent();
    return !refused && !EtcdErrors.orFail("log in as " + user, answer).getToken().isEmpty();
  }

  @Override
  public void apply(AccountChange change) {
    if (change instanceof AccountChange.AddUser add) {
      var user = AuthUserAddRequest.newBuilder().setName(add.user());
      add.password()
          .ifPresentOrElse(
              password -> user.setPassword(password.text()),
              () -> user.setUnknownFields(withoutPassword()));
      ask(AuthGrpc.getUserAddMethod(), user.build());
    } else if (change instanceof AccountChange.SetPassword set) {
      ask(
          AuthGrpc.getUserChangePasswordMethod(),
          AuthUserChangePasswordRequest.newBuilder()
              .setName(set.user())
              .setPassword(set.password().text())
              .build());
    } else if (change instanceof AccountChange.DeleteUser delete) {
      ask(
          AuthGrpc.getUserDeleteMethod(),
          AuthUserDeleteRequest.newBuilder().setName(delete.user()).build());
    } else if (change instanceof AccountChange.GrantRole grant) {
      ask(
          AuthGrpc.getUserGrantRoleMethod(),
          AuthUserGrantRoleRequest.newBuilder()
              .setUser(grant.user())
              .setRole(grant.role())
              .build());
    } else if (change instanceof AccountChange.RevokeRole revoke) {
      ask(
          AuthGrpc.getUserRevokeRoleMethod(),
          AuthUserRevokeRoleRequest.newBuilder()
              .setName(revoke.user())
              .setRole(revoke.role())
              .build());
    } else if (change instanceof AccountChange.TurnAuthentication turn) {
      turn(turn.on());
    } else {
      applyToRole(change);
    }
  }

  private void turn(boolean on) {
    if (on) {
      ask(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    } else {
      ask(AuthGrpc.getAuthDisableMethod(), AuthDisableRequest.getDefaultInstance());
    }
  }

  private void applyToRole(AccountChange change) {
    if (change instanceof AccountChange.AddRole add) {
      ask(AuthGrpc.getRoleAddMethod(), AuthRoleAddRequest.newBuilder().setName(add.role()).build());
    } else if (change instanceof AccountChange.DeleteRole delete) {
      ask(
          AuthGrpc.getRoleDeleteMethod(),
          AuthRoleDeleteRequest.newBuilder().setRole(delete.role()).build());
    } else if (change instanceof AccountChange.Permit permit) {
      var request = AuthRoleGrantPermissionRequest.newBuilder().setName(permit.role());
      Permission it = permit.permission();
      request
          .getPermBuilder()
          .setKey(bytes(it.start()))
          .setRangeEnd(bytes(it.end()))
          .setPermType(TYPES.get(it.kind()));
      ask(AuthGrpc.getRoleGrantPermissionMethod(), request.build());
    } else {
      AccountChange.Forbid forbid = (AccountChange.Forbid) change;
      Permission it = forbid.permission();
      ask(
          AuthGrpc.getRoleRevokePermissionMethod(),
          AuthRoleRevokePermissionRequest.newBuilder()
              .setRole(forbid.role())
              .setKey(bytes(it.start()))
              .setRangeEnd(bytes(it.end()))
              .build());
    }
  }

  /** {@code options = 3} with {@code no_password = 1}, which jetcd 0.8.7 lacks. */
  private static UnknownFieldSet withoutPassword() {
    var options =
        UnknownFieldSet.newBuilder()
            .addField(1, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();
    return UnknownFieldSet.newBuilder()
        .addField(
            3,
            UnknownFieldSet.Field.newBuilder().addLengthDelimited(options.toByteString()).build())
        .build();
  }

  private static ByteString bytes(String hex) {
    return ByteString.copyFrom(HEX.parseHex(hex));
  }

  private <Q, R> R ask(MethodDescriptor<Q, R> method, Q request) {
    return EtcdErrors.orFail(
        "call " + method.getBareMethodName(), channels.ask(member, method, request, BOUND));
  }
}
