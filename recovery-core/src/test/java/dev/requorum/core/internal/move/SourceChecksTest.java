package dev.requorum.core.internal.move;

import static dev.requorum.core.model.Expected.assertSays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M01")
@DisplayName("The checks of a source")
class SourceChecksTest {
  @Table(
      """
      allowed: *.old.etcd.svc                | The operator may not connect to http://old.etcd.svc:2379. ...
      spec.tls                               | Members with spec.tls cannot join a source in plain text...
      endpoints: https://old.etcd.svc:2379   | The source serves clients over TLS. Set spec.tls...
      endpoints fail: no route               | The source does not answer: no route
      no quorum                              | No quorum of the source answers at the URLs that its members advertise: timed out
      users fail: timed out                  | The users of the source cannot be read: timed out
      users fail: etcdserver: permission denied | The source refuses the operator: permission denied. Name a Secret with the password of root...
      endpoints fail: user name not found; certificate of: op | ...names the user op. Give that user the role root | etcdctl user add op --no-password && etcdctl user grant-role op root
      on machines                            | The source is outside of this namespace... Write the key /requorum/move-to/etcd/demo | etcdctl put /requorum/move-to/etcd/demo yes
      in another namespace                   | The source is outside of this namespace...  | etcdctl put ...
      """)
  @DisplayName("say nothing else of it until the owner has shown access")
  void access(String scene, String message, String commands) {
    assertOnlyObstacle("old-0 has no space; " + scene, message, commands);
  }

  @Table(
      """
      size: 2                        | A move needs a spec.size of 3 or more...
      spec.networkPolicy             | spec.networkPolicy would keep the old members from reaching the new ones...
      goes back                      | spec.bootstrap.join.goBack is set, and no move has begun. Remove it
      version: 3.7.0                 | The source runs etcd 3.6.16, and spec.version is 3.7.0. Take the same version or a later patch...
      old-1 runs etcd: 3.6.17        | The source runs etcd 3.6.17, and spec.version is 3.6.16. Take the same version...
      old-1 runs etcd: 3.5.0         | The source runs etcd 3.5.0, ... Take the same version...
      old-1 runs etcd: 3.4.37        | The source runs etcd 3.4.37, ... Upgrade the source to 3.5 first
      old-1 quota: 2147483649        | ... Add --quota-backend-bytes=2147483649 to spec.etcdOptions
      old-1 quota: none              | ... Add --quota-backend-bytes=-1 to spec.etcdOptions
      old-1 database: 1073741825     | The database of the source has 1024 MiB. Raise spec.storageSpec.volumeSizeRequest
      spec.auth                      | The source has authentication off, so spec.auth would lock its clients out...
      authentication on              | ... Add auth: {} to the spec...
      authentication on; certificate of: op | ...names the user op. Give that user the role root | etcdctl user add op ... && ...
      """)
  @DisplayName("refuse a manifest that does not fit it")
  void manifest(String scene, String message, String commands) {
    assertOnlyObstacle(scene, message, commands);
  }

  @Table(
      """
      old-1 named: demo-1                 | The old members have the names that the new ones would get...
      old-1 named: old-0                  | Several old members have the name old-0...
      old-1 a learner; old-1 silent       | old-1 is a learner, and etcd allows only one. Promote or remove it
      old-1 silent; old-0 not connected to: old-1 | old-1 does not answer at a client URL of its own...
      old-1 answers as another member     | old-1 does not answer at a client URL of its own...
      old-1 peer URLs: http://a:2380 http://b:2380 | old-1 must have exactly one peer URL, which pods can reach...
      old-1 peer URLs: http://localhost:2380 | old-1 must have exactly one peer URL...
      old-1 peer URLs: http://127.0.0.1:2380 | old-1 must have exactly one peer URL...
      old-1 peer URLs: http://0.0.0.0:2380   | old-1 must have exactly one peer URL...
      old-1 peer URLs: http://[::1]:2380     | old-1 must have exactly one peer URL...
      all over TLS; old-1 peer URLs: http://a:2380 | old-1 speaks to its peers in plain text...
      old-1 closed to peers               | old-1 does not answer a new peer: connection refused. Open that port to the operator and the new members
      old-1 closed to peers; peers over TLS | old-1 does not answer a new peer: connection refused. If its peers have a CA...
      old-1 metrics unknown               | The metrics of old-1 cannot be read at its client URL: timed out...--listen-client-http-urls...
      old-1 not connected to: old-2       | old-1 is not connected to old-2. Find out what separates them
      old-1 old-2 has no space            | etcd has raised the alarm NOSPACE. Correct its cause, and end it
      """)
  @DisplayName("name the first obstacle of a member")
  void members(String scene, String message) {
    assertOnlyObstacle("key written; " + scene, message, null);
  }

  @Table(
      """
      old StatefulSet fails | The old StatefulSet cannot be read: timed out
      Services fail         | The Services cannot be read: timed out
      v2 API fails          | The v2 API cannot be read: timed out
      """)
  @DisplayName("take what is unknown for an obstacle")
  void unknown(String scene, String message) {
    assertOnlyObstacle(scene, message, null);
  }

  @Table(
      """
      old-1 runs etcd: 3.6.0
      old-1 quota: 1
      old-1 database: 1073741824
      all over TLS
      peers over TLS
      on machines; key written
      on machines; authentication on; spec.auth
      authentication on; certificate of: op; operator is root
      certificate of: op
      """)
  @DisplayName("find nothing in the way of a manifest that fits")
  void fits(String scene) {
    MovePlan plan = Scene.of("3+0").but(scene).plan();
    assertThat(plan.reason()).as(plan.message()).isEqualTo(Reason.MOVE_PLANNED);
  }

  @Test
  @DisplayName("list all obstacles at once, with their commands")
  void several() {
    MovePlan plan = Scene.of("3+0; size: 1; trait: OPERATED; trait: DELETES_CLAIMS").plan();

    assertSays(plan.message(), "A move needs a spec.size of 3...");
    assertSays(String.join("|", plan.lines()), "Scaling StatefulSet...|EtcdCluster etcd/old...");
    Scene.assertCommands(plan.commands(), "...Retain... && ...paused=true...");
  }

  private static void assertOnlyObstacle(String scene, String message, String commands) {
    MovePlan plan = Scene.of("3+0").but(scene).plan();

    assertThat(plan.reason()).isEqualTo(Reason.MOVE_REFUSED);
    assertSays(plan.message(), message);
    assertThat(plan.lines()).isEmpty();
    Scene.assertCommands(plan.commands(), commands);
  }
}
