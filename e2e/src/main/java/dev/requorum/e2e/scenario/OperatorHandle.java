package dev.requorum.e2e.scenario;

/** The operator that serves a namespace, whichever process that is at the time. */
public interface OperatorHandle extends AutoCloseable {
  /** Ends it at once. None follows before {@link #start}. */
  void kill();

  /** Starts one unless one runs. */
  void start();

  /** Lets it end in order, and another one follow, as when its pod is deleted. */
  void replace();

  /** What it and its predecessors have logged. */
  String log();

  /** The namespace needs it no longer. */
  @Override
  void close();
}
