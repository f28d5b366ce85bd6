package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Elections, replication and commits among the running members, a second at a time. Followers learn
 * of a commit with the next message. Chance decides who campaigns first.
 */
record Raft(World world, Chance chance) {

  void second() {
    List<Etcd> awake = awake().toList();
    for (Etcd one : awake) {
      one.leader = one.leader.filter(id -> one.leads || hears(one, id));
    }
    for (Etcd one : awake) {
      if (one.leads) {
        commits(one);
      }
    }
    List<Etcd> order = new ArrayList<>(awake);
    while (!order.isEmpty()) {
      campaign(order.remove(chance.nextInt(order.size())));
    }
    for (Etcd one : awake) {
      exitIfRemoved(one);
      one.serves |= one.leader.isPresent();
    }
  }

  private Stream<Etcd> awake() {
    return world.running().filter(one -> !one.hangs);
  }

  private boolean hears(Etcd one, MemberId leader) {
    Stream<Etcd> leading = world.running(leader).filter(other -> other.leads && !other.hangs);
    return leading.anyMatch(other -> other.data.term == one.data.term && talk(one, other));
  }

  private boolean connected(Etcd one, Etcd other) {
    return one.data.cluster.equals(other.data.cluster)
        && world.net.talk(one.machine.place, other.machine.place);
  }

  boolean talk(Etcd one, Etcd other) {
    boolean shunned =
        one.data.removed.contains(other.data.id) || other.data.removed.contains(one.data.id);
    return one == other
        || (connected(one, other)
            && !world.etcd.expired
            && world.certificates.connects(one, other)
            && !shunned);
  }

  /** Includes itself, if it votes. */
  List<Etcd> votersReachedBy(Etcd one) {
    return awake().filter(other -> one.data.votes(other.data.id) && talk(one, other)).toList();
  }

  /** Whether a majority follows this leader at this instant. */
  boolean isConfirmed(Etcd leader) {
    Predicate<Etcd> follows =
        one -> one.data.term == leader.data.term && one.leader.equals(leader.leader);
    return leader.leads
        && !leader.hangs
        && 2 * votersReachedBy(leader).stream().filter(follows).count() > leader.data.voters();
  }

  /**
   * Replicates the leader's log, and says whether it was all committed. It may have to step down.
   */
  boolean commits(Etcd leader) {
    int size = leader.data.log.size();
    if (!replicate(leader)) {
      leader.followNobody();
    }
    return leader.leads && leader.data.commit >= size;
  }

  private boolean replicate(Etcd leader) {
    DataDir led = leader.data;
    List<Integer> logsOfVoters = new ArrayList<>();
    for (Etcd other : world.etcd.running) {
      if (other.hangs || led.listed(other.data.id).isEmpty() || !talk(leader, other)) {
        continue;
      }
      if (other.data.term > led.term) {
        led.term = other.data.term;
        return false;
      }
      int size = other == leader ? led.log.size() : follow(other, leader);
      if (led.votes(other.data.id)) {
        logsOfVoters.add(size);
      }
      if (other != leader) {
        learnName(led, other);
      }
    }
    int majority = led.voters() / 2 + 1;
    if (logsOfVoters.size() < majority) {
      return false;
    }
    logsOfVoters.sort(Comparator.reverseOrder());
    int common = logsOfVoters.get(majority - 1);
    if (common > led.commit && led.log.get(common - 1).term() == led.term) {
      led.commitTo(common);
      led.epoch.committed = Math.max(led.epoch.committed, led.foreign ? 0 : led.revision);
    }
    return led.isVoter();
  }

  /** Returns how much of the leader's log the member has afterwards. */
  private int follow(Etcd one, Etcd leader) {
    DataDir data = one.data;
    world.checks.noFork.follows(one, leader);
    if (!data.follow(leader.data, one.machine.pace)) {
      world.checks.noFork.undoesCommitted(one, leader);
      data.crashes = true;
      world.etcd.kill(one);
      return 0;
    }
    one.leads = false;
    one.leader = Optional.of(leader.data.id);
    data.commitTo(Math.min(leader.data.commit, data.log.size()));
    return data.log.size();
  }

  private static void learnName(DataDir led, Etcd one) {
    MemberId id = one.data.id;
    if (led.listed(id).orElseThrow().name().isEmpty() && !led.changesMembership()) {
      led.propose(led.edited(id, was -> new Member(id, one.name, was.peerUrls(), was.learner())));
    }
  }

  /** With pre-vote: a campaign that fails changes no term. */
  private void campaign(Etcd candidate) {
    DataDir own = candidate.data;
    if (candidate.leader.isPresent()
        || !own.canCampaign()
        || !world.etcd.running.contains(candidate)) {
      return;
    }
    List<Etcd> electorate = votersReachedBy(candidate);
    List<Etcd> votes =
        electorate.stream()
            .filter(one -> one.leader.isEmpty() && own.isUpToDateFor(one.data))
            .toList();
    if (2 * votes.size() > own.voters()) {
      long term = 1 + electorate.stream().mapToLong(one -> one.data.term).max().orElseThrow();
      votes.forEach(one -> one.data.term = term);
      candidate.leads = true;
      candidate.leader = Optional.of(own.id);
      own.write(DataDir.NO_WRITE);
      world.lives.elected(candidate);
      commits(candidate);
    }
  }

  /** Lets a voter that has the whole log campaign at once, and says whether it was elected. */
  boolean moveLeader(Etcd leader, MemberId successor) {
    Optional<MemberId> former = leader.leader;
    for (Etcd next : votersReachedBy(leader)) {
      if (next.data.id.equals(successor) && next.data.log.size() == leader.data.log.size()) {
        awake()
            .filter(one -> talk(next, one) && one.leader.equals(former))
            .forEach(Etcd::followNobody);
        campaign(next);
        return next.leads;
      }
    }
    return false;
  }

  private void exitIfRemoved(Etcd one) {
    MemberId id = one.data.id;
    if (awake().anyMatch(other -> other.data.removed.contains(id) && connected(one, other))) {
      one.data.removed.add(id);
      world.etcd.kill(one);
    }
  }
}
