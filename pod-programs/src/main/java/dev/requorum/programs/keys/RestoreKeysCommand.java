package dev.requorum.programs.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.pod.ReportServer;
import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * {@code restore-keys}: runs a {@link KeyRestore}, which writes once a request has had the word
 * from the pod's Secret.
 */
public record RestoreKeysCommand(KeyOrder.WithSource order) {

  public void run(PodFiles place) throws IOException {
    byte[] word = Files.readAllBytes(place.certificates().resolve(TaskPaths.PERMIT));
    CountDownLatch permitted = new CountDownLatch(1);
    AtomicReference<List<KeyReport>> last = new AtomicReference<>(List.of());
    var server =
        new ReportServer(
            place.reports().orElseThrow(),
            last::get,
            said -> {
              if (MessageDigest.isEqual(word, said.getBytes(UTF_8))) {
                permitted.countDown();
              }
            });
    try (server) {
      KeyReport result =
          new KeyRestore(order, place)
              .run(
                  report -> {
                    last.set(List.of(report));
                    return permitted.await(1, TimeUnit.SECONDS);
                  });
      place.say(Json.write(result));
    } catch (InterruptedException e) {
      throw new BackupFailure(TaskCommands.INTERRUPTED, "it was stopped");
    }
  }
}
