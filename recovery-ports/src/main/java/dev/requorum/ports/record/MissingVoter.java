package dev.requorum.ports.record;

import dev.requorum.ports.etcd.MemberId;

/**
 * One voter that did not answer when the loss was assessed.
 *
 * @param detail what Kubernetes reports about it
 */
public record MissingVoter(MemberId id, String name, Missing missing, String detail) {}
