package dev.requorum.core.access;

import dev.requorum.ports.kubernetes.Serving;
import java.util.List;

/**
 * The options of a member, or of the pod template, that decide who gets in without a user.
 *
 * @param gateway whether it serves etcd's HTTP gateway
 * @param checksPeerName whether its port for peers admits only one common name
 */
public record MemberOptions(Serving serving, boolean gateway, boolean checksPeerName) {

  /**
   * Whether a member that demands certificates in a cluster with authentication serves the gateway.
   * The gateway calls its member with the member's certificate, so it ends as soon as there is one.
   */
  public static boolean servesGateway(Serving serving) {
    return serving == Serving.PLAIN_TEXT;
  }

  /**
   * Whether the user of the shared certificate may exist. It has the name of the members, so a
   * stranger who reaches a gateway in plain text would have its rights.
   *
   * @param all the pods, and the template of the next ones
   */
  public static boolean allowSharedUser(List<MemberOptions> all) {
    return !all.isEmpty()
        && all.stream()
            .allMatch(
                one -> one.serving == Serving.TLS || (one.serving == Serving.BOTH && !one.gateway));
  }

  /**
   * Whether all members have the options that keep foreign certificates out.
   *
   * @param demandCertificates whether clients need a certificate and a user
   * @param sharedIssuer whether others may get certificates of the members' CA
   */
  public static boolean areGuarded(
      List<MemberOptions> members, boolean demandCertificates, boolean sharedIssuer) {
    return members.stream()
        .noneMatch(
            one -> (demandCertificates && one.gateway) || (sharedIssuer && !one.checksPeerName));
  }
}
