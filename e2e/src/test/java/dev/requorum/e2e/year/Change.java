package dev.requorum.e2e.year;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import dev.requorum.e2e.fixture.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Each change that the manual describes. A cluster goes through each of them once. */
public enum Change {
  MOVE_TO_TLS(Kind.PLANNED, Owner::moveToTls, "tls"),
  NEW_CA(Kind.PLANNED, Owner::replaceCa),
  CLIENT_CERTIFICATES_OFF_AND_ON(Kind.PLANNED, Owner::turnClientCertificatesOffAndOn, "auth"),
  USERS(Kind.PLANNED, Owner::changeUsers, "auth"),
  ROTATION(Kind.PLANNED, Owner::rotateSecrets),
  GROW(Kind.PLANNED, owner -> owner.change("size: 4"), "size"),
  SHRINK(Kind.PLANNED, owner -> owner.change("size: 3"), "size"),
  OTHER_VOLUMES(Kind.PLANNED, Owner::replaceVolumes, "storageSpec"),
  UPGRADE(Kind.PLANNED, owner -> owner.runVersion(Owner.NEWER), "version"),
  DOWNGRADE(Kind.PLANNED, owner -> owner.runVersion(Owner.OLDER), "version"),
  OPTIONS(Kind.PLANNED, Owner::changeOptions, "etcdOptions", "compaction", "imageRegistry"),
  RESTART(Kind.PLANNED, Owner::restart, "podTemplate"),
  SETTINGS(
      Kind.PLANNED,
      Owner::changeSettings,
      "taskPods",
      "clientService",
      "networkPolicy",
      "upkeep",
      "recovery"),
  ANOTHER_BUCKET(Kind.PLANNED, Owner::useAnotherBucket, "backup"),
  ANOTHER_KEY(Kind.PLANNED, Owner::useAnotherKey, "backup"),
  PAUSE(Kind.PLANNED, Owner::pause, "paused"),
  KEYS_BACK(Kind.PLANNED, Owner::getKeysBack),
  UPGRADE_OF_OPERATOR(Kind.PLANNED, Owner::upgradeOperator),
  CREATE_AGAIN(Kind.STOPS_MEMBERS, Owner::createAgain, "bootstrap"),
  GO_BACK(Kind.STOPS_MEMBERS, Owner::goBack),
  CLAIMS_DELETED(Kind.ACCIDENT, Owner::deleteClaims),
  LOST_MEMBER(Kind.ACCIDENT, Owner::loseMember),
  LOST_QUORUM(Kind.ACCIDENT, Owner::loseQuorum),
  ALL_DISKS_LOST(Kind.ACCIDENT, Owner::loseAllDisks);

  /** What the operator may say meanwhile. */
  enum Kind {
    /** Nothing that sounds like a failure, and no advice that destroys anything. */
    PLANNED,
    /** That there is no quorum, but no such advice. */
    STOPS_MEMBERS,
    /** Anything. */
    ACCIDENT
  }

  final Kind kind;
  final Consumer<Owner> how;

  /** The fields of the spec that it changes. */
  final Set<String> fields;

  Change(Kind kind, Consumer<Owner> how, String... fields) {
    this.kind = kind;
    this.how = how;
    this.fields = Set.of(fields);
  }

  /** Those that {@code $CHANGES} lists, or else all but these in the order of {@code $SEED}. */
  public static List<Change> chosen(Change... without) {
    long seed = Site.setting("SEED").map(Long::parseLong).orElseGet(System::currentTimeMillis);
    List<Change> order =
        Site.setting("CHANGES")
            .map(list -> Splitter.on(',').splitToStream(list).map(Change::valueOf).toList())
            .orElseGet(() -> shuffled(seed, without));
    System.out.printf("YEAR SEED=%d CHANGES=%s%n", seed, Joiner.on(',').join(order));
    return order;
  }

  /** All changes but these, in an order that the seed chooses and that makes each possible. */
  static List<Change> shuffled(long seed, Change... without) {
    List<Change> left = new ArrayList<>(List.of(values()));
    left.removeAll(List.of(without));
    Collections.shuffle(left, new Random(seed));
    List<Change> order = new ArrayList<>();
    while (!left.isEmpty()) {
      Change next = left.stream().filter(one -> !one.waitsForOneOf(left)).findFirst().orElseThrow();
      left.remove(next);
      order.add(next);
    }
    return order;
  }

  /** The earlier operator has faults that the other changes would meet. */
  private boolean waitsForOneOf(List<Change> left) {
    return (this != UPGRADE_OF_OPERATOR && left.contains(UPGRADE_OF_OPERATOR))
        || switch (this) {
          case NEW_CA, CLIENT_CERTIFICATES_OFF_AND_ON -> left.contains(MOVE_TO_TLS);
          case SHRINK -> left.contains(GROW);
          case DOWNGRADE -> left.contains(UPGRADE);
          default -> false;
        };
  }
}
