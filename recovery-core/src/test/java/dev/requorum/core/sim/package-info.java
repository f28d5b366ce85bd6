/**
 * A deterministic simulator. Only {@link dev.requorum.core.sim.Sandbox} is API.
 *
 * <p>A {@code World} has a {@code Network}, Kubernetes ({@code ControlPlane}, {@code Kubelets},
 * {@code Disks}) and etcd ({@code EtcdRuntime}, {@code Raft}). Each {@code OperatorProcess} runs
 * the real engine on {@code KubePorts}, {@code EtcdPorts} and {@code AuditedRecords}. The {@code
 * Simulator} plays a {@code Story} of faults in it, which fails if one of the {@code *Checks} does.
 */
package dev.requorum.core.sim;
