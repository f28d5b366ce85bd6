package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RestoreTry;
import java.util.Optional;

/**
 * Decides the parts of a rebuild that depend on where its data comes from. The steps ask in the
 * order of these methods. After the point of no return, the data is on the survivor's volume,
 * whatever its origin.
 */
sealed interface Source permits FromDisk, FromBackup, FromRequest {

  /** Gives the rebuild up, or goes on undoing it. Empty if the rebuild continues. */
  Optional<Decision> obstacle();

  /** Whether the data is certainly gone with the survivor's volume. */
  boolean volumeIsLost();

  /** Whether the fence skips the step in which only the survivor runs. */
  boolean stopsAllAtOnce();

  /** Stops the last members, or says why they must go on running. Never empty. */
  Optional<Decision> stop();

  /** Provides or waits for what the restore pod needs. Also called while that pod exists. */
  Optional<Decision> beforeOrder();

  /** The try as it is recorded before its pod is ordered. */
  RestoreTry prepared(RestoreTry tried);

  /** Orders all that this try should do. */
  RestoreOrder order(RestoreTry tried);

  /** The state of the try, which can fail before its pod does. */
  RestoreView.State state(RestoreView pod);

  /** Says why the pod of an unusable try is deleted although it has not failed. */
  String whyUnusable();

  /** Decides what follows if no node can run the pod. Never empty. */
  Optional<Decision> unscheduled(RestoreView pod, RestoreTry tried);

  /** Decides what follows a try that failed. Never empty. */
  Optional<Decision> failed(RestoreView pod, RestoreTry tried);

  /** Checks a try that has succeeded. Empty if its directory can be used. */
  Optional<Decision> check(RestoreView pod, RestoreTry tried);

  /** The try as it is recorded with the point of no return. */
  RestoreTry result(RestoreView pod, RestoreTry tried);

  /** The survivor as it is recorded with the point of no return. */
  KnownMember adopted(KnownMember survivor);
}
