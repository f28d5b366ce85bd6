package dev.requorum.programs.save;

import com.google.common.base.Suppliers;
import dev.requorum.ports.task.BackupReport;
import dev.requorum.ports.task.BackupReport.Work;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.pod.ReportServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Says how far a container of a backup's pod is. Safe for use by many threads. */
final class BackupProgress implements AutoCloseable {
  /**
   * The operator writes each new answer into a status. An answer without bytes is not kept, since
   * it would hide a short upload.
   */
  private static final Duration SAME_ANSWER = Duration.ofSeconds(5);

  private volatile BackupReport report;
  private final Optional<ReportServer> server;

  BackupProgress(Work first, PodFiles place) {
    report = new BackupReport(first, 0, 0);
    server = place.reports().flatMap(this::serve);
  }

  /** If a sidecar has the port, the backup goes on without reports. */
  private Optional<ReportServer> serve(InetSocketAddress address) {
    Supplier<BackupReport> steady = Suppliers.memoizeWithExpiration(() -> report, SAME_ANSWER);
    try {
      return Optional.of(
          new ReportServer(address, () -> report.bytes() == 0 ? report : steady.get()));
    } catch (IOException taken) {
      return Optional.empty();
    }
  }

  void at(Work work, long bytes, long total) {
    report = new BackupReport(work, bytes, total);
  }

  @Override
  public void close() {
    server.ifPresent(ReportServer::close);
  }
}
