package dev.requorum.ports.etcd;

import java.net.URI;
import java.util.List;
import java.util.Objects;

/**
 * One entry of a member list.
 *
 * @param name empty until the member has started for the first time (etcd learns it from the member
 *     itself)
 * @param learner true for a member that does not vote
 */
public record Member(MemberId id, String name, List<URI> peerUrls, boolean learner)
    implements Comparable<Member> {

  public Member {
    peerUrls = List.copyOf(peerUrls);
  }

  /**
   * Returns the name of this member's pod, even before its first start: the member's name, or else
   * the first label of its peer URL's host, or else an empty string.
   */
  public String podName() {
    return name.isEmpty() ? firstLabel() : name;
  }

  /** Whether the host of its peer URL begins with the name of its pod. */
  public boolean hasUrlOfItsPod() {
    return firstLabel().equals(podName());
  }

  private String firstLabel() {
    return peerUrls.stream()
        .map(URI::getHost)
        .filter(Objects::nonNull)
        .map(host -> host.split("\\.", 2)[0])
        .findFirst()
        .orElse("");
  }

  @Override
  public int compareTo(Member other) {
    return id.compareTo(other.id);
  }
}
