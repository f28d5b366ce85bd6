package dev.requorum.operator;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.requorum.fabric8.objects.ApiFailure;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A controller that starts as soon as that is possible. While only the operator is upgraded, the
 * definition of its kind and the rights may be missing.
 */
final class LateController {

  private static final Logger LOG = LoggerFactory.getLogger(LateController.class);
  private static final long AGAIN_SECONDS = 10;

  private final Controllers controllers;
  private final Class<? extends HasMetadata> kind;
  private final Supplier<Operator> controller;
  private final String meanwhile;
  private final ScheduledExecutorService starter;
  private volatile Optional<Operator> running = Optional.empty();
  private Runnable then = () -> {};
  private boolean warned;

  /**
   * @param meanwhile what the operator does without it, for the log
   */
  <R extends HasMetadata> LateController(
      Controllers controllers,
      Class<R> kind,
      Reconciler<R> reconciler,
      Consumer<ControllerConfigurationOverrider<R>> events,
      String meanwhile) {
    this.controllers = controllers;
    this.kind = kind;
    this.controller =
        () ->
            controllers.of(
                reconciler, it -> events.accept(it.withName(HasMetadata.getSingular(kind))));
    this.meanwhile = meanwhile;
    this.starter =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder()
                .setNameFormat(HasMetadata.getPlural(kind))
                .setDaemon(true)
                .build());
  }

  LateController whenSynchronized(Runnable action) {
    then = action;
    return this;
  }

  String plural() {
    return HasMetadata.getPlural(kind);
  }

  /** Returns at once. */
  void start() {
    var unused =
        starter.scheduleWithFixedDelay(this::tryToStart, 0, AGAIN_SECONDS, TimeUnit.SECONDS);
  }

  /** Lists first, because a controller that cannot start fills the log. */
  private void tryToStart() {
    try {
      var all = controllers.client().resources(kind);
      var one = new ListOptionsBuilder().withLimit(1L).build();
      if (controllers.namespaces().isEmpty()) {
        all.inAnyNamespace().list(one);
      }
      controllers.namespaces().forEach(namespace -> all.inNamespace(namespace).list(one));
      Operator operator = controller.get();
      operator.start();
      running = Optional.of(operator);
      then.run();
      starter.shutdown();
    } catch (KubernetesClientException | OperatorException e) {
      if (!warned) {
        LOG.warn(
            "The operator cannot watch {}: {}. Until it can, {}. Apply the other objects of this release, too: kubectl apply -f deploy/install.yaml, or a namespace's: see deploy/namespaced",
            plural(),
            e instanceof KubernetesClientException why ? ApiFailure.inWords(why) : e.getMessage(),
            meanwhile);
      }
      warned = true;
    }
  }

  void stop() {
    starter.shutdownNow();
    running.ifPresent(Operator::stop);
  }
}
