package com.example.store;

import dev.requorum.core.engine.Ports;
import dev.requorum.fabric8.Fabric8Announcer;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.JetcdMemberProbe;
import dev.requorum.jetcd.JetcdMembership;
import dev.requorum.ports.record.UptimeClock;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.UUID;

/** Connects the engine to Kubernetes and etcd. */
final class StorePorts {
  private StorePorts() {}

  static Ports of(KubernetesClient client, EtcdChannels etcd) {
    return new Ports(
            new Fabric8Workload(client),
            new JetcdMemberProbe(etcd),
            new JetcdMembership(etcd),
            new Fabric8Restoration(client, "requorum/operator:0.1.0-SNAPSHOT"),
            new ConfigMapRecords(client),
            Fabric8Announcer.onStatefulSets(client, "store-operator"),
            InstantSource.system())
        .timedBy(UptimeClock.start(UUID.randomUUID(), System::nanoTime));
  }
}
