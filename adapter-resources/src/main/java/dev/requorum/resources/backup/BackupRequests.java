package dev.requorum.resources.backup;

import com.google.common.base.CaseFormat;
import com.google.common.collect.Maps;
import dev.requorum.core.backup.BackupRequest;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.status.BackupStatusMapper;
import dev.requorum.resources.api.EtcdBackup;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Watches the EtcdBackups, and writes the answers to them. */
final class BackupRequests implements Reconciler<EtcdBackup> {
  final OpenRequests<EtcdBackup> open;

  BackupRequests(ApiServer api, InstantSource clock) {
    this.open = new OpenRequests<>(EtcdBackup.class, api, clock, one -> view(one).running());
  }

  @Override
  public UpdateControl<EtcdBackup> reconcile(EtcdBackup seen, Context<EtcdBackup> context) {
    return open.notice(seen, ManifestBackups::obstacle);
  }

  static BackupRequest view(EtcdBackup request) {
    return new BackupRequest(
        request.getMetadata().getUid(), isIn(EtcdBackup.Status.RUNNING, request));
  }

  private static boolean isIn(String phase, EtcdBackup request) {
    return request.phase().equals(Optional.of(phase));
  }

  /** Writes each answer into the status of its EtcdBackup. */
  void answer(List<EtcdBackup> requests, List<BackupRequest.Answer> answers) {
    var byUid = Maps.uniqueIndex(answers, BackupRequest.Answer::id);
    for (EtcdBackup request : requests) {
      Optional.ofNullable(byUid.get(request.getMetadata().getUid()))
          .ifPresent(answer -> write(request, answer));
    }
  }

  private void write(EtcdBackup request, BackupRequest.Answer answer) {
    String phase = CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, answer.phase().name());
    if (!isIn(phase, request) || !answer.message().equals(request.getStatus().message)) {
      open.write(
          request,
          phase,
          answer.message(),
          answer
              .backup()
              .map(stored -> Map.<String, Object>of("stored", BackupStatusMapper.toStatus(stored)))
              .orElse(Map.of()));
    }
  }
}
