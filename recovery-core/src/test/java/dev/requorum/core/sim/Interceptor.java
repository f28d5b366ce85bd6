package dev.requorum.core.sim;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.RecoveryRecords;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;

/** Stands between an engine and its ports: it sees each call, and can delay, fail or answer it. */
public interface Interceptor {

  /** One call of a port, which takes effect in {@link #proceed}. */
  record Call(Class<?> port, Object target, Method method, Object[] arguments) {

    public String name() {
      return method.getName();
    }

    public boolean returns(Class<?> type) {
      return method.getReturnType() == type;
    }

    /** Readings, and a reminder to Kubernetes, change nothing of the cluster. */
    public boolean isAct() {
      return returns(Outcome.class) && port != DiskReader.class && !name().equals("retryPods");
    }

    /** An act as a word or two. */
    String inWords() {
      return switch (name()) {
        case "resize" -> "Resize " + arguments[2];
        case "arm" -> "Arm " + arguments[2];
        case "writeInitialCluster" -> "Write " + inWords((InitialCluster) arguments[2]);
        case "restartPod", "evictPod" -> "Restart " + arguments[1];
        case "discardVolume" -> "Discard " + arguments[1];
        case "replaceVolume" -> "Replace volume of " + arguments[1];
        case "setAside" -> "Set aside " + ((PodView) arguments[1]).name();
        case "restore" -> "Restore " + ((RestoreOrder) arguments[2]).survivor();
        case "discard" -> "DiscardRestore";
        case "addLearner" -> "AddLearner " + ((URI) arguments[1]).getHost().split("\\.", 2)[0];
        default -> Character.toUpperCase(name().charAt(0)) + name().substring(1);
      };
    }

    private static String inWords(InitialCluster content) {
      return content.isSealed() ? "seal" : content.state().toString();
    }

    public Object proceed() throws Throwable {
      try {
        return method.invoke(target, arguments);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }
  }

  Object intercept(Call call) throws Throwable;

  /** Intercepts all ports but the clocks. */
  static Ports around(Ports ports, Interceptor interceptor) {
    return new Ports(
        interceptor.wrap(Workload.class, ports.workload()),
        interceptor.wrap(MemberProbe.class, ports.probe()),
        interceptor.wrap(Membership.class, ports.membership()),
        interceptor.wrap(Restoration.class, ports.restoration()),
        interceptor.wrap(RecoveryRecords.class, ports.records()),
        interceptor.wrap(Announcer.class, ports.announcer()),
        ports.clock(),
        ports.disks().map(disks -> interceptor.wrap(DiskReader.class, disks)),
        ports.additions());
  }

  /** Intercepts one port. */
  default <T> T wrap(Class<T> port, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> intercept(new Call(port, target, method, arguments));
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }
}
