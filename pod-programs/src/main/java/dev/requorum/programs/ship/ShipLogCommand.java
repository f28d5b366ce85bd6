package dev.requorum.programs.ship;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.ports.task.LogReportWithGap;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.pod.ReportServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * {@code ship-log}: runs a {@link LogShipper}, and tells everybody who asks how far it is. That has
 * no keys and no values.
 */
public record ShipLogCommand(ShipOrder order, List<TimelineStart> starts) {
  /**
   * @throws BackupFailure when the log has ended
   */
  public void run(PodFiles place) throws IOException {

    CountDownLatch ended = new CountDownLatch(1);
    Thread main = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  main.interrupt();
                  Uninterruptibles.awaitUninterruptibly(ended);
                }));
    try (EtcdChannels channels = place.channels()) {
      LogShipper shipper = new LogShipper(order, channels, LogShipper.Patience.USUAL);

      StartShipper first = new StartShipper(order, channels);
      var server =
          new ReportServer(
              new InetSocketAddress(TaskPaths.LOG_PORT),
              () ->
                  first
                      .progress()
                      .map(held -> new LogReportWithGap(Instant.now(), held, Optional.empty()))
                      .orElseGet(shipper::report));

      try (server) {
        for (TimelineStart start : starts) {
          first.store(start);
        }
        throw new BackupFailure(TaskCommands.LOG_ENDED, shipper.run());
      }
    } catch (InterruptedException e) {
      throw new BackupFailure("its pod was stopped", e);
    } finally {

      ended.countDown();
    }
  }
}
