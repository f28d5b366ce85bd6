package dev.requorum.core.engine;

import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.move.MoveRecords;
import dev.requorum.ports.move.SourceEtcd;
import dev.requorum.ports.move.SourceObjects;

/**
 * The ports that a move needs beside {@link Ports}. Those to etcd log in with the credentials of
 * this one source, and must share no connection or token with another cluster.
 */
public record MovePorts(
    MemberProbe probe,
    Membership membership,
    SourceEtcd etcd,
    SourceObjects objects,
    MoveRecords records) {}
