package dev.requorum.resources.objects;

import com.google.common.collect.Iterables;
import dev.requorum.core.access.SecretRotation;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * The annotations of the StatefulSet that name what members read only when they start. When one
 * changes, the pods that exist are listed for a restart.
 */
record RestartMarks(ClusterRequest request, Serving serving) {
  private static final String TOKEN_KEY = "operator.etcd.io/token-key";

  Map<String, String> wanted() {
    Map<String, String> marks = new TreeMap<>();
    if (serving != Serving.PLAIN_TEXT) {
      request.secrets().trust().ifPresent(trust -> marks.put(EtcdStatefulSet.TRUST, trust));
    }
    if (new EtcdPod(request, false, serving).hasTokenKey()) {
      request.secrets().tokenKeys().stream()
          .findFirst()
          .ifPresent(key -> marks.put(TOKEN_KEY, key));
    }
    request
        .cluster()
        .rotation()
        .flatMap(SecretRotation::revokedAt)
        .ifPresent(at -> marks.put(StatefulSets.REVOKED_AT, at.toString()));
    return marks;
  }

  /** An earlier release did not name the key. Its members have the oldest one that is known. */
  boolean differFrom(StatefulSet live) {
    Map<String, String> has = new TreeMap<>(live.getMetadata().getAnnotations());
    has.putIfAbsent(TOKEN_KEY, Iterables.getLast(request.secrets().tokenKeys(), ""));
    return !has.entrySet().containsAll(wanted().entrySet());
  }
}
