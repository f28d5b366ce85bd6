package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A person who changes the member list by hand, while all members are well, and not in a rebuild.
 */
record Etcdctl(World world) {

  /**
   * For the next pod, or for a machine elsewhere. That one may have started, but it never answers.
   */
  void addVoter(boolean elsewhere, boolean started) {
    URI url =
        elsewhere ? URI.create("http://machine.example:2380") : world.goal().peerUrl(world.size);
    if (world.leaders().stream().anyMatch(leader -> leader.data.peerUrls().contains(url))) {
      return; // etcd refuses a peer URL that a member has.
    }
    Member added =
        new Member(world.etcd.nextId(), elsewhere && started ? "machine" : "", List.of(url), false);
    change(led -> Stream.concat(led.members.stream(), Stream.of(added)).toList());
  }

  void remove(Replica member) {
    member
        .process()
        .filter(one -> !one.leads)
        .ifPresent(
            follower ->
                change(
                    follower.data.members.size(),
                    led ->
                        led.members.stream()
                            .filter(one -> !one.id().equals(follower.data.id))
                            .toList()));
  }

  void mistypeUrl(Replica member) {
    List<URI> wrong = List.of(URI.create("http://mistyped.example:2380"));
    member
        .data()
        .ifPresent(
            data ->
                change(
                    led ->
                        led.edited(
                            data.id, was -> new Member(was.id(), was.name(), wrong, false))));
  }

  private void change(Function<DataDir, List<Member>> next) {
    change(world.size, next);
  }

  private void change(int voters, Function<DataDir, List<Member>> next) {
    if (world.isWholeWith(voters)
        && world.rebuilding().isEmpty()
        && !world.leaders().get(0).data.changesMembership()) {
      Etcd leader = world.leaders().get(0);
      leader.data.propose(next.apply(leader.data));
      world.raft.commits(leader);
    }
  }
}
