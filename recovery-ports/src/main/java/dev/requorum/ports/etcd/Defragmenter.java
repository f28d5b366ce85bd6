package dev.requorum.ports.etcd;

import dev.requorum.ports.Outcome;
import java.util.Optional;

/** Lets a member rewrite its database without the free space. It serves no client meanwhile. */
public interface Defragmenter {

  /**
   * Starts it, and returns at once. It goes on if this process ends, and changes no key.
   *
   * @throws dev.requorum.ports.PortFailure if the endpoint cannot be used
   */
  Run defragment(MemberEndpoint member);

  /**
   * A defragmentation that this process started. It ends within a limit, even if the member never
   * answers.
   */
  interface Run {

    /** Empty until it has ended. It is refused if it failed. Does not wait. */
    Optional<Outcome> outcome();
  }
}
