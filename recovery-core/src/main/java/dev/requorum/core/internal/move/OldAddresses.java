package dev.requorum.core.internal.move;

import dev.requorum.core.move.MoveGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.move.OldMember;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the URLs of old members where they can be asked, and in which pods they run. */
public final class OldAddresses {
  private static final Pattern HOST_OF_POD =
      Pattern.compile("([a-z0-9-]+)-([0-9]{1,9})\\.[a-z0-9-]+\\.([a-z0-9-]+)\\.svc(\\..*)?");

  private OldAddresses() {}

  /**
   * The listed members that serve clients with the scheme of the new members. Charts also advertise
   * the Service of all members, so a URL with the host of the peer URL comes first.
   */
  public static List<OldMember> of(Map<Member, List<URI>> listed, MoveGoal goal) {
    List<OldMember> found = new ArrayList<>();
    new TreeMap<>(listed)
        .forEach(
            (member, urls) -> {
              URI peer = member.peerUrls().get(0);
              urls.stream()
                  .filter(url -> goal.cluster().scheme().word().equals(url.getScheme()))
                  .min(Comparator.comparing(url -> !Objects.equals(url.getHost(), peer.getHost())))
                  .ifPresent(
                      url -> found.add(new OldMember(member.id(), member.name(), peer, url)));
            });
    return found;
  }

  /** The endpoints in the manifest that may be asked. */
  public static List<MemberEndpoint> given(MoveGoal goal) {
    return goal.endpoints().stream()
        .filter(url -> goal.hosts().allow(url, goal.ref()))
        .map(
            url -> new MemberEndpoint("the source", url, Optional.empty(), Optional.of(goal.ref())))
        .toList();
  }

  /** The endpoints of these members that may be asked, one for each name. */
  public static List<MemberEndpoint> endpoints(List<OldMember> members, MoveGoal goal) {
    Map<String, MemberEndpoint> byName = new TreeMap<>();
    members.stream()
        .filter(one -> forbidden(List.of(one), goal).isEmpty())
        .forEach(one -> byName.put(one.name(), one.endpoint(goal.ref())));
    return List.copyOf(byName.values());
  }

  static Optional<Obstacle> forbidden(List<OldMember> members, MoveGoal goal) {
    return Stream.concat(
            goal.endpoints().stream(),
            members.stream().flatMap(one -> Stream.of(one.clientUrl(), one.peerUrl())))
        .filter(url -> !goal.hosts().allow(url, goal.ref()))
        .findFirst()
        .map(
            url ->
                Obstacle.of(
                    "The operator may not connect to %s. Ask its owner to add that host to JOIN_HOSTS"
                        .formatted(url)));
  }

  /** The StatefulSet whose pods have the names of all these members. */
  public static Optional<ClusterRef> statefulSet(List<OldMember> members) {
    List<Optional<ClusterRef>> sets =
        members.stream()
            .map(
                one -> pod(one.peerUrl()).map(host -> new ClusterRef(host.group(3), host.group(1))))
            .distinct()
            .toList();
    return sets.size() == 1 ? sets.get(0) : Optional.empty();
  }

  /** Empty if the member is not listed under the name of a pod of this StatefulSet. */
  static Optional<Integer> ordinal(Member member, ClusterRef set) {
    return pod(member.peerUrls().get(0))
        .filter(host -> set.equals(new ClusterRef(host.group(3), host.group(1))))
        .map(host -> Integer.valueOf(host.group(2)));
  }

  private static Optional<Matcher> pod(URI url) {
    return Optional.ofNullable(url.getHost()).map(HOST_OF_POD::matcher).filter(Matcher::matches);
  }
}
