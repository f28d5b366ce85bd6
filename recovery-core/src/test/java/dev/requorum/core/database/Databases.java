package dev.requorum.core.database;

import dev.requorum.core.model.Look;
import java.util.Optional;

/** Looks at a cluster whose first member leads, with a quota of 100 MiB. It is noon. */
final class Databases {

  static final long MIB = 1 << 20;
  static final UpkeepGoal GOAL = new UpkeepGoal(true, Optional.empty(), new Quota(100 * MIB), 5);

  /** The size of a member's database and how much of it is in use, in MiB. */
  record Size(long file, long inUse) {}

  static final Size FRAGMENTED = new Size(60, 20);
  static final Size COMPACT = new Size(20, 20);
  static final Size FULL = new Size(99, 99);

  private Databases() {}

  static Look of(Size... members) {
    return of("after 0 s", members);
  }

  /** Takes more of what is seen, in the words of {@link Look}. */
  static Look of(String more, Size... members) {
    Look look = Look.of((members.length == 1 ? "1 voter; " : members.length + " voters; ") + more);
    for (int ordinal = 0; ordinal < members.length; ordinal++) {
      look.answer(ordinal, "dbSize", members[ordinal].file() * MIB)
          .answer(ordinal, "dbSizeInUse", members[ordinal].inUse() * MIB);
    }
    return look;
  }

  static Look withAlarm(Size... members) {
    return of("0 has no space", members);
  }

  static Look allOf(Size size) {
    return of(size, size, size);
  }
}
