package dev.requorum.e2e.instrumented;

import com.google.common.collect.Iterables;
import com.google.common.reflect.Reflection;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.instrumented.CrashPoint.When;
import dev.requorum.e2e.instrumented.SharedFiles.Call;
import dev.requorum.operator.OperatorMain;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operator as it is shipped, for one cluster, with a clock that can be moved. It writes down
 * each call of a port during an incident once, and dies at the points that are armed.
 */
public final class WatchedOperator {
  private static final String DIRECTORY = "SHARED_FILES";

  private final SharedFiles files = new SharedFiles(Path.of(System.getenv(DIRECTORY)));
  private final List<Call> calls = new ArrayList<>(files.calls());
  private Optional<Incident> incident = Optional.empty();

  private WatchedOperator() {}

  public static LocalOperator start(Site site, String namespace, ApiProxy via, SharedFiles files) {
    var settings =
        Map.of("KUBERNETES_MASTER", via.address, DIRECTORY, files.directory().toString());
    return new LocalOperator(site, namespace, WatchedOperator.class, settings);
  }

  public static void main(String[] arguments) throws InterruptedException {
    OperatorMain.run(TurnListener.none(), new WatchedOperator()::around);
  }

  private Ports around(Ports real) {
    return new Ports(
        port(Workload.class, "workload", real.workload()),
        port(MemberProbe.class, "probe", real.probe()),
        port(Membership.class, "membership", real.membership()),
        port(Restoration.class, "restoration", real.restoration()),
        port(RecoveryRecords.class, "records", real.records()),
        port(Announcer.class, "announcer", real.announcer()),
        files::now,
        real.disks().map(disks -> port(DiskReader.class, "disks", disks)),
        real.additions());
  }

  private <T> T port(Class<T> type, String name, T real) {
    return Reflection.newProxy(
        type,
        (proxy, method, arguments) -> {
          List<Object> given = arguments == null ? List.of() : List.of(arguments);
          Optional<Call> call = begin(name + "." + method.getName(), given);
          try {
            Object result = method.invoke(real, arguments);
            end(call, given, result);
            return result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        });
  }

  private synchronized Optional<Call> begin(String name, List<Object> arguments) {
    Object last = Iterables.getLast(arguments, "");
    Optional<Call> call = incident(arguments).flatMap(now -> call(now, name, last));
    call.ifPresent(this::reach);
    return call;
  }

  private synchronized void end(Optional<Call> call, List<Object> arguments, Object result) {
    if (result instanceof RecoveryRecords.Versioned loaded) {
      incident = loaded.record().incident();
    }
    boolean done =
        result instanceof Optional<?> stored
            ? stored.isPresent()
            : !(result instanceof Outcome outcome) || outcome.isDone();
    if (done) {
      incident = incident(arguments);
      call.ifPresent(c -> reach(new Call(c.process(), c.point().at(When.AFTER), c.what())));
    }
  }

  /** That of the record that is stored, or else of the last one that was read or stored. */
  private Optional<Incident> incident(List<Object> arguments) {
    var stored = Iterables.getFirst(Iterables.filter(arguments, RecoveryRecord.class), null);
    return stored == null ? incident : stored.incident();
  }

  private Optional<Call> call(Incident incident, String name, Object last) {
    String place = incident.phase().word() + incident.step().map(s -> "/" + s.word()).orElse("");
    if (last instanceof Announcement announcement) {
      String named = "%s(%s)".formatted(name, announcement.reason().word());
      boolean ofIncident = announcement.key().startsWith(incident.id());
      return ofIncident ? Optional.of(numbered(place, named, "")) : Optional.empty();
    }
    return Optional.of(numbered(place, name, subject(last)));
  }

  /**
   * Each disk is read at least once. How often, and whose readings are discarded meanwhile, depends
   * on how fast the members restart and call elections.
   */
  private static Object subject(Object argument) {
    if (argument instanceof ReadOrder order) {
      return order.member();
    }
    return argument instanceof DiskReading ? "" : argument;
  }

  /**
   * Numbers the call among those that ask for something else, whichever process made them. What an
   * act asks for is its last argument, but to disarm takes no more than what was seen.
   */
  private Call numbered(String place, String name, Object last) {
    boolean asks = new CrashPoint(When.BEFORE, place, name, 1).acts() && !name.endsWith(".disarm");
    int what = asks ? last.toString().hashCode() : 0;
    List<Integer> asked =
        calls.stream()
            .filter(c -> c.point().place().equals(place) && c.point().call().equals(name))
            .map(Call::what)
            .distinct()
            .toList();
    int number = asked.contains(what) ? asked.indexOf(what) + 1 : asked.size() + 1;
    long process = ProcessHandle.current().pid();
    return new Call(process, new CrashPoint(When.BEFORE, place, name, number), what);
  }

  private void reach(Call call) {
    if (!calls.contains(call)) {
      boolean isNew = calls.stream().noneMatch(c -> c.point().equals(call.point()));
      calls.add(call);
      files.add(call);
      if (isNew && files.isArmed(call.point())) {
        Runtime.getRuntime().halt(137);
      }
    }
  }
}
