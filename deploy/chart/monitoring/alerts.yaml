apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: requorum
  namespace: requorum
  labels:
    app.kubernetes.io/component: operator
spec:
  groups:
    - name: requorum
      rules:
        - alert: RequorumQuorumLost
          expr: max by (namespace, name) (requorum_quorum) == 0
          for: 30s
          labels: {severity: critical}
          annotations:
            summary: etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has no quorum, or the operator sees none.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#first
        - alert: RequorumRecoveryBlocked
          expr: max by (namespace, name) (requorum_recovery_blocked) == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: The recovery of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} waits for a human.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#when-a-recovery-is-blocked
        - alert: RequorumMemberCorrupt
          expr: max by (namespace, name) (requorum_corruption_found) == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: Members of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} have different data, so it refuses writes or may return wrong values.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-member-is-corrupt
        - alert: RequorumDataLossNotAcknowledged
          expr: max by (namespace, name) (requorum_data_loss_unacknowledged) > 0
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: etcd cluster {{ $labels.namespace }}/{{ $labels.name }} was rebuilt, and may have lost writes.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#acknowledge-a-data-loss
        - alert: RequorumCertificateOverdue
          expr: max by (namespace, name) (requorum_certificate_overdue) == 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A certificate of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} was not renewed in time.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#certificateexpired
        - alert: RequorumBackupOverdue
          expr: max by (namespace, name) (requorum_backup_overdue) == 1
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has no recent backup.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-backup-is-overdue
        - alert: RequorumLogBehind
          expr: max by (namespace, name) (requorum_log_overdue_seconds) > 300
          for: 30s
          labels: {severity: warning}
          annotations:
            summary: The continuous log of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} lacks the latest writes.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#the-log-is-behind
        - alert: RequorumLogNotProven
          expr: max by (namespace, name) (requorum_log_proof_failing) == 1
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: A backup of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} found its continuous log broken, or could not prove it.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#the-log-is-not-proven
        - alert: RequorumManifestRefused
          expr: max by (namespace, name) (requorum_manifest_refused) == 1
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The operator does not follow the manifest of etcd cluster {{ $labels.namespace }}/{{ $labels.name }}.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-manifest-is-refused
        - alert: RequorumDatabaseNearlyFull
          expr: max by (namespace, name) (requorum_database_filling) == 1
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The database of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} is nearly full, or will be full within a week.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-database-fills-up
        - alert: RequorumDiskSlow
          expr: max by (namespace, name) (requorum_disk_slow) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: A member of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has a slow disk, which delays writes and can cause elections.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-disk-is-slow
        - alert: RequorumDatabaseFull
          expr: max by (namespace, name) (requorum_database_size_bytes) / max by (namespace, name) (requorum_database_quota_bytes) > 0.95
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: The database of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} is at its quota, where etcd refuses writes.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-database-fills-up
        - alert: RequorumMemberMissing
          expr: max by (namespace, name) (requorum_members_answering) < max by (namespace, name) (requorum_members_desired)
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: A member of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} is missing.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#a-member-is-missing
        - alert: RequorumOperatorLacksCpu
          expr: rate(requorum_cpu_wait_seconds_total[5m]) > 0.5 and rate(requorum_cpu_wait_seconds_total[5m]) > 4 * rate(process_cpu_seconds_total[5m])
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The operator in pod {{ $labels.pod }} mostly waits for a CPU, so it notices and repairs losses late.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#the-operator-lacks-cpu
        - alert: RequorumOperatorAbsent
          expr: absent(requorum_probe_seconds_count)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: No operator answers, so no etcd cluster is repaired or backed up.
            runbook_url: https://github.com/requorum/requorum/blob/main/docs/quorum-lost.md#no-operator-runs
