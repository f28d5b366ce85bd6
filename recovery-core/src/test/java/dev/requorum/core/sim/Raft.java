package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Elections, replication and commits among the running members, a second at a time. Followers learn
 * of a commit with the next message. Chance decides who campaigns first.
 */
record Raft(World world, SplittableRandom chance) {

  void second() {
    List<Etcd> awake = awake().toList();
    for (Etcd one : awake) {
      if (!one.leads) {
        one.leader = one.leader.filter(id -> hears(one, id));
      }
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
    return leading.anyMatch(other -> other.store.term == one.store.term && talk(one, other));
  }

  private boolean connected(Etcd one, Etcd other) {
    return one.store.cluster.equals(other.store.cluster)
        && world.net.talk(one.machine.place, other.machine.place);
  }

  boolean talk(Etcd one, Etcd other) {
    boolean shunned =
        one.store.removed.contains(other.store.id) || other.store.removed.contains(one.store.id);
    return one == other || (connected(one, other) && !world.members.expired && !shunned);
  }

  /** Includes itself, if it votes. */
  List<Etcd> votersReachedBy(Etcd one) {
    return awake().filter(other -> one.store.votes(other.store.id) && talk(one, other)).toList();
  }

  /** Whether a majority follows this leader at this instant. */
  boolean isConfirmed(Etcd leader) {
    Predicate<Etcd> follows =
        one -> one.store.term == leader.store.term && one.leader.equals(leader.leader);
    return leader.leads
        && !leader.hangs
        && 2 * votersReachedBy(leader).stream().filter(follows).count() > leader.store.voters();
  }

  /**
   * Replicates the leader's log, and says whether it was all committed. It may have to step down.
   */
  boolean commits(Etcd leader) {
    int size = leader.store.log.size();
    if (!replicate(leader)) {
      leader.followNobody();
    }
    return leader.leads && leader.store.commit >= size;
  }

  private boolean replicate(Etcd leader) {
    Store led = leader.store;
    List<Integer> logsOfVoters = new ArrayList<>();
    for (Etcd other : world.members.running) {
      if (other.hangs || led.listed(other.store.id).isEmpty() || !talk(leader, other)) {
        continue;
      }
      if (other.store.term > led.term) {
        led.term = other.store.term;
        return false;
      }
      int size = other == leader ? led.log.size() : follow(other, leader);
      if (led.votes(other.store.id)) {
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
    Store store = one.store;
    boolean rivals = one.leads && store.term == leader.store.term;
    world.forbid(rivals, "%s and %s lead in one term", leader.name, one.name);
    if (!store.follow(leader.store, one.machine.pace)) {
      world.report.wrong("%s was told by %s to undo what it had committed", one.name, leader.name);
      store.crashes = true;
      world.members.stop(one.pod, false);
      return 0;
    }
    one.leads = false;
    one.leader = Optional.of(leader.store.id);
    store.commitTo(Math.min(leader.store.commit, store.log.size()));
    return store.log.size();
  }

  private static void learnName(Store led, Etcd one) {
    MemberId id = one.store.id;
    if (led.listed(id).orElseThrow().name().isEmpty() && !led.changesMembership()) {
      led.propose(led.edited(id, was -> new Member(id, one.name, was.peerUrls(), was.learner())));
    }
  }

  /** With pre-vote: a campaign that fails changes no term. */
  private void campaign(Etcd candidate) {
    Store own = candidate.store;
    if (candidate.leader.isPresent()
        || !own.canCampaign()
        || !world.members.running.contains(candidate)) {
      return;
    }
    List<Etcd> electorate = votersReachedBy(candidate);
    List<Etcd> votes =
        electorate.stream()
            .filter(one -> one.leader.isEmpty() && own.isUpToDateFor(one.store))
            .toList();
    if (2 * votes.size() > own.voters()) {
      long term = 1 + electorate.stream().mapToLong(one -> one.store.term).max().orElseThrow();
      votes.forEach(one -> one.store.term = term);
      candidate.leads = true;
      candidate.leader = Optional.of(own.id);
      own.write(Store.NO_WRITE);
      world.ledger.elected(candidate);
      commits(candidate);
    }
  }

  /** Lets a voter that has the whole log campaign at once, and says whether it was elected. */
  boolean moveLeader(Etcd leader, MemberId successor) {
    Optional<MemberId> former = leader.leader;
    for (Etcd next : votersReachedBy(leader)) {
      if (next.store.id.equals(successor) && next.store.log.size() == leader.store.log.size()) {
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
    MemberId id = one.store.id;
    if (awake().anyMatch(other -> other.store.removed.contains(id) && connected(one, other))) {
      one.store.removed.add(id);
      world.members.stop(one.pod, false);
    }
  }
}
