package dev.requorum.e2e.surroundings;

import com.google.common.collect.Iterables;
import com.google.common.reflect.Reflection;
import dev.requorum.core.engine.Ports;
import dev.requorum.e2e.surroundings.CallLog.Entry;
import dev.requorum.e2e.surroundings.CrashPoint.When;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import java.lang.reflect.InvocationTargetException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ports of an operator that serves one cluster. They do what the real ones do, write down each
 * call during an incident once, and end the process at the points that the log is armed with.
 */
final class WatchedPorts {

  private final CallLog log;

  private final List<Entry> entries;
  private Optional<Incident> incident = Optional.empty();

  WatchedPorts(CallLog log) {
    this.log = log;
    this.entries = new ArrayList<>(log.entries());
  }

  Ports around(Ports real, InstantSource clock) {
    return new Ports(
        port(Workload.class, "workload", real.workload()),
        port(MemberProbe.class, "probe", real.probe()),
        port(Membership.class, "membership", real.membership()),
        port(Restoration.class, "restoration", real.restoration()),
        port(RecoveryRecords.class, "records", real.records()),
        port(Announcer.class, "announcer", real.announcer()),
        clock);
  }

  private <T> T port(Class<T> type, String name, T real) {
    return Reflection.newProxy(
        type,
        (proxy, method, arguments) -> {
          List<Object> given = arguments == null ? List.of() : List.of(arguments);
          Optional<Entry> call = begin(name + "." + method.getName(), given);
          try {
            Object result = method.invoke(real, arguments);
            end(call, given, result);
            return result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        });
  }

  private synchronized Optional<Entry> begin(String call, List<Object> arguments) {
    Optional<Entry> entry = incident(arguments).flatMap(now -> entry(now, call, arguments));
    entry.ifPresent(this::reach);
    return entry;
  }

  private synchronized void end(Optional<Entry> call, List<Object> arguments, Object result) {
    if (result instanceof RecoveryRecords.Versioned loaded) {
      incident = loaded.record().incident();
    }
    boolean done =
        result instanceof Optional<?> stored
            ? stored.isPresent()
            : !(result instanceof Outcome outcome) || outcome.isDone();
    if (done) {
      incident = incident(arguments);
      call.ifPresent(e -> reach(new Entry(e.process(), e.point().at(When.AFTER), e.what())));
    }
  }

  /** That of the record that is stored, or else of the last one that was read or stored. */
  private Optional<Incident> incident(List<Object> arguments) {
    return arguments.stream()
        .filter(RecoveryRecord.class::isInstance)
        .map(record -> ((RecoveryRecord) record).incident())
        .findFirst()
        .orElse(incident);
  }

  private Optional<Entry> entry(Incident incident, String call, List<Object> arguments) {
    String place = incident.phase().word() + incident.step().map(s -> "/" + s.word()).orElse("");
    Object last = Iterables.getLast(arguments, "");
    if (last instanceof Announcement announcement) {
      String named = "%s(%s)".formatted(call, announcement.reason().word());
      boolean ofIncident = announcement.key().startsWith(incident.id());
      return ofIncident ? Optional.of(entry(place, named, "")) : Optional.empty();
    }
    return Optional.of(entry(place, call, last));
  }

  /**
   * Numbers the call among those that ask for something else, whichever process made them. What an
   * act asks for is its last argument, but to disarm takes no more than what was seen.
   */
  private Entry entry(String place, String call, Object last) {
    boolean asks = new CrashPoint(When.BEFORE, place, call, 1).acts() && !call.endsWith(".disarm");
    int what = asks ? last.toString().hashCode() : 0;
    List<Integer> asked =
        entries.stream()
            .filter(e -> e.point().place().equals(place) && e.point().call().equals(call))
            .map(Entry::what)
            .distinct()
            .toList();
    int number = asked.contains(what) ? asked.indexOf(what) + 1 : asked.size() + 1;
    return new Entry(
        ProcessHandle.current().pid(), new CrashPoint(When.BEFORE, place, call, number), what);
  }

  private void reach(Entry entry) {
    if (!entries.contains(entry)) {
      boolean isNew = entries.stream().noneMatch(e -> e.point().equals(entry.point()));
      entries.add(entry);
      log.add(entry);
      if (isNew && log.isArmed(entry.point())) {
        Runtime.getRuntime().halt(137);
      }
    }
  }
}
