package dev.requorum.ports.task;

/** Where the containers of a pod that makes or restores a backup find each other. */
public final class TaskPaths {

  /** The scratch space that they share. */
  public static final String SCRATCH = "/backup";

  /** The name of the snapshot in the scratch space. */
  public static final String SNAPSHOT_FILE = "snapshot.db";

  public static final String SNAPSHOT = SCRATCH + "/" + SNAPSHOT_FILE;

  /** The directory with {@code tls.crt}, {@code tls.key} and {@code ca.crt} for the members. */
  public static final String CERTIFICATES = "/client";

  /** The port of the etcd that serves the restored snapshot. */
  public static final int RESTORED_PORT = 2379;

  /**
   * The value of {@code HTTP_PROXY} with which a command reaches a bucket that has a CA of its own.
   */
  public static final String TLS_PROXY = "http://127.0.0.1:2378";

  /**
   * Beside the certificates, if the members take a token. Further lines have tokens of former keys.
   */
  public static final String TOKEN_FILE = "token";

  /**
   * Where the pod of a log or a backup says how far it is. The operator's NetworkPolicy allows this
   * port.
   */
  public static final int LOG_PORT = 2381;

  /**
   * The file beside the certificates with the word that lets a pod write keys, and the header in
   * which the operator sends that word.
   */
  public static final String PERMIT = "permit";

  private TaskPaths() {}
}
