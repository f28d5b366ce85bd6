package dev.requorum.core.sim;

import dev.requorum.ports.record.Incident;

record SessionsEnd(World world) implements Invariant {
  static final String PROMISE =
      "A rebuild that loses writes ends the sessions of clients, unless the owner has turned that off, or Kubernetes refuses the pod that would do so";

  void rebuilt(Incident incident, Epoch epoch) {
    boolean sessionsLive =
        world.longestSession.isPresent()
            && !world.quota.prevented(incident, RestoreQuota.SESSIONS)
            && incident.newDirectory().filter(world.lives.withoutSessions::contains).isEmpty();
    forbid(epoch.lostWrites > 0 && sessionsLive, "%s lost writes, and kept the sessions", epoch);
  }
}
