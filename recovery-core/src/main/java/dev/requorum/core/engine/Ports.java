package dev.requorum.core.engine;

import dev.requorum.ports.Announcer;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.RecoveryRecords;
import java.time.InstantSource;

/** All ports that the engine uses. */
public record Ports(
    Workload workload,
    MemberProbe probe,
    Membership membership,
    Restoration restoration,
    RecoveryRecords records,
    Announcer announcer,
    InstantSource clock) {}
