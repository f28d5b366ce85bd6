package dev.requorum.core.sim;

import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import java.util.Set;
import java.util.function.Predicate;

record RecordBeforeAct(World world) implements Invariant {
  static final String PROMISE =
      "The record comes first: it has each rebuild and each replacement of a member before the operator acts on it or announces it";

  void mustBeRecorded(String act, String survivor, Predicate<Incident> allowsIt) {
    boolean recorded =
        world.isSurvivor(survivor) && world.rebuilding().filter(allowsIt).isPresent();
    forbid(!recorded, "%s although no record says so", act);
  }

  void setsAside(String member) {
    forbid(
        world.record().replacements().stream().noneMatch(one -> one.name().equals(member)),
        "set the volume of %s aside although no record says so",
        member);
  }

  void announces(Announcement one, Set<String> incidents) {
    String key = one.key();
    boolean recorded =
        key.startsWith("member-")
            || one.reason() == Reason.CLAIM_DELETED
            || incidents.stream().anyMatch(id -> key.startsWith(id + "-"));
    forbid(!recorded, "announced something of an incident that no record has: %s", key);
  }
}
