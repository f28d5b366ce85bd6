package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RestoreTry;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Takes a running cluster back to exactly the revision that a human has requested. It needs no
 * loss, and {@link RequestedRestore} says when it is called off.
 */
record FromRequest(RebuildContext context) implements Source {

  @Override
  public Optional<Decision> obstacle() {
    AbandonedSurvivor abandoned = new AbandonedSurvivor(context);
    boolean canBeCalledOff = !context.isPastNoReturn() || context.hasFormerQuorum();
    return first(
        new ReturnedDirectory(context)::resume,
        abandoned::ifRecorded,
        canBeCalledOff ? this::callOff : new LostDirectory(context)::giveUp);
  }

  private Optional<Decision> callOff() {
    return new RequestedRestore(context)
        .obstacle()
        .map(why -> Words.around("The restore was called off, and no data was changed: ", why, ""))
        .flatMap(why -> new AbandonedSurvivor(context).abandon(Reason.RESTORE_CALLED_OFF, why));
  }

  @Override
  public boolean volumeIsLost() {
    return backup().volumeIsLost();
  }

  @Override
  public boolean stopsAllAtOnce() {
    return !context.isStarted();
  }

  @Override
  public Optional<Decision> stop() {
    Fence fence = new Fence(context);
    return first(
        () ->
            context.isPastNoReturn()
                ? context.mustStartAgain()
                : new RequestedRestore(context).awaitSilentNodes(),
        fence::mustNotBeRefused,
        () -> fence.stop("Stopping all members"));
  }

  @Override
  public Optional<Decision> beforeOrder() {
    return backup().beforeOrder();
  }

  /** Each try ends at the revision that was asked for, or fails. */
  @Override
  public RestoreTry prepared(RestoreTry tried) {
    return tried;
  }

  @Override
  public RestoreOrder order(RestoreTry tried) {
    return backup().order(tried, OptionalLong.of(context.data.revision()));
  }

  @Override
  public RestoreView.State state(RestoreView pod) {
    return backup().state(pod);
  }

  @Override
  public String whyUnusable() {
    return backup().whyUnusable();
  }

  @Override
  public Optional<Decision> unscheduled(RestoreView pod, RestoreTry tried) {
    return backup().unscheduled(pod, tried);
  }

  @Override
  public Optional<Decision> failed(RestoreView pod, RestoreTry tried) {
    return backup().failed(pod, tried);
  }

  @Override
  public Optional<Decision> check(RestoreView pod, RestoreTry tried) {
    return backup().checkDirectory(pod, tried, List.of());
  }

  @Override
  public RestoreTry result(RestoreView pod, RestoreTry tried) {
    return backup().result(pod, tried);
  }

  @Override
  public KnownMember adopted(KnownMember survivor) {
    return backup().adopted(survivor);
  }

  private FromBackup backup() {
    return new FromBackup(context);
  }
}
