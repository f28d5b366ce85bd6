package dev.requorum.e2e.safety;

import static dev.requorum.ports.Copy.with;

import com.google.common.collect.Maps;
import dev.requorum.core.engine.Ports;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.etcd.ProbeLimits;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** All members seem as far behind as the last one, so the lowest ordinal becomes the survivor. */
record Unranked(MemberProbe real) implements MemberProbe {
  static Ports around(Ports real) {
    return with(with(real, "disks", Optional.empty()), "probe", new Unranked(real.probe()));
  }

  @Override
  public EtcdView probe(List<MemberEndpoint> endpoints, ProbeLimits limits) {
    EtcdView view = real.probe(endpoints, limits);
    return new EtcdView(
        Maps.transformValues(
            view.answers(),
            answer ->
                with(answer, "status", answer.status().map(status -> levelled(status, view)))),
        view.linearizableMembers());
  }

  private static MemberStatus levelled(MemberStatus status, EtcdView view) {
    status = with(status, "raftTerm", least(view, MemberStatus::raftTerm));
    status = with(status, "raftIndex", least(view, MemberStatus::raftIndex));
    return with(status, "revision", least(view, MemberStatus::revision));
  }

  private static long least(EtcdView view, ToLongFunction<MemberStatus> figure) {
    var all = view.answers().values().stream().flatMap(answer -> answer.status().value().stream());
    return all.mapToLong(figure).min().orElseThrow();
  }
}
