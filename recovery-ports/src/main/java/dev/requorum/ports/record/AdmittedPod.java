package dev.requorum.ports.record;

import java.time.Instant;
import java.util.Optional;

/**
 * A pod of a learner that has not answered yet. Its kubelet may have a ticket for it.
 *
 * @param goneSince empty while the pod is on that node. Else the node's last heartbeat when the pod
 *     was first missed there, or the time of that look if the heartbeat was unknown
 */
public record AdmittedPod(String name, String node, Optional<Instant> goneSince) {}
