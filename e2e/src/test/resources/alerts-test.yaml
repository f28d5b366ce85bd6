# For promtool test rules. In each test all is well for 20 minutes, and then no longer.
rule_files: [rules.yaml]
evaluation_interval: 30s
tests:
  - interval: 1m
    input_series:
      - {series: 'requorum_quorum{namespace="etcd", name="demo", pod="a"}', values: 1+0x20 0+0x20}
    promql_expr_test:
      - {expr: &QuorumLost 'count by (namespace, name) (ALERTS{alertname="RequorumQuorumLost", alertstate="firing"})', eval_time: 21m}
      - {expr: *QuorumLost, eval_time: 22m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_recovery_blocked{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
    promql_expr_test:
      - {expr: &RecoveryBlocked 'count by (namespace, name) (ALERTS{alertname="RequorumRecoveryBlocked", alertstate="firing"})', eval_time: 21m}
      - {expr: *RecoveryBlocked, eval_time: 22m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_corruption_found{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
    promql_expr_test:
      - {expr: &MemberCorrupt 'count by (namespace, name) (ALERTS{alertname="RequorumMemberCorrupt", alertstate="firing"})', eval_time: 21m}
      - {expr: *MemberCorrupt, eval_time: 22m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_data_loss_unacknowledged{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 2+0x20}
    promql_expr_test:
      - {expr: &DataLossNotAcknowledged 'count by (namespace, name) (ALERTS{alertname="RequorumDataLossNotAcknowledged", alertstate="firing"})', eval_time: 21m}
      - {expr: *DataLossNotAcknowledged, eval_time: 22m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_certificate_overdue{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
    promql_expr_test:
      - {expr: &CertificateOverdue 'count by (namespace, name) (ALERTS{alertname="RequorumCertificateOverdue", alertstate="firing"})', eval_time: 21m}
      - {expr: *CertificateOverdue, eval_time: 26m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_backup_overdue{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
    promql_expr_test:
      - {expr: &BackupOverdue 'count by (namespace, name) (ALERTS{alertname="RequorumBackupOverdue", alertstate="firing"})', eval_time: 21m}
      - {expr: *BackupOverdue, eval_time: 36m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_manifest_refused{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
      - {series: 'requorum_manifest_refused{namespace="etcd", name="corrected", pod="a"}', values: 0+0x20 1+0x9 0+0x10}
    promql_expr_test:
      - {expr: &ManifestRefused 'count by (namespace, name) (ALERTS{alertname="RequorumManifestRefused", alertstate="firing"})', eval_time: 30m}
      - {expr: *ManifestRefused, eval_time: 36m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_database_filling{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
    promql_expr_test:
      - {expr: &DatabaseNearlyFull 'count by (namespace, name) (ALERTS{alertname="RequorumDatabaseNearlyFull", alertstate="firing"})', eval_time: 21m}
      - {expr: *DatabaseNearlyFull, eval_time: 36m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_disk_slow{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x20}
    promql_expr_test:
      - {expr: &DiskSlow 'count by (namespace, name) (ALERTS{alertname="RequorumDiskSlow", alertstate="firing"})', eval_time: 25m}
      - {expr: *DiskSlow, eval_time: 31m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_database_size_bytes{namespace="etcd", name="demo", pod="a"}', values: 90+0x20 99+0x20}
      - {series: 'requorum_database_quota_bytes{namespace="etcd", name="demo", pod="a"}', values: 100+0x20 100+0x20}
    promql_expr_test:
      - {expr: &DatabaseFull 'count by (namespace, name) (ALERTS{alertname="RequorumDatabaseFull", alertstate="firing"})', eval_time: 21m}
      - {expr: *DatabaseFull, eval_time: 23m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_members_answering{namespace="etcd", name="demo", pod="a"}', values: 3+0x20 2+0x20}
      - {series: 'requorum_members_desired{namespace="etcd", name="demo", pod="a"}', values: 3+0x20 3+0x20}
    promql_expr_test:
      - {expr: &MemberMissing 'count by (namespace, name) (ALERTS{alertname="RequorumMemberMissing", alertstate="firing"})', eval_time: 21m}
      - {expr: *MemberMissing, eval_time: 31m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: requorum_probe_seconds_count, values: 0+1x20 stale}
    promql_expr_test:
      - {expr: &OperatorAbsent 'count by (namespace, name) (ALERTS{alertname="RequorumOperatorAbsent", alertstate="firing"})', eval_time: 21m}
      - {expr: *OperatorAbsent, eval_time: 26m, exp_samples: [{labels: '{}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_log_overdue_seconds{namespace="etcd", name="demo", pod="a"}', values: 30+0x20 90+60x10}
    promql_expr_test:
      - {expr: &LogBehind 'count by (namespace, name) (ALERTS{alertname="RequorumLogBehind", alertstate="firing"})', eval_time: 25m}
      - {expr: *LogBehind, eval_time: 26m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_log_proof_failing{namespace="etcd", name="demo", pod="a"}', values: 0+0x20 1+0x5}
    promql_expr_test:
      - {expr: &LogNotProven 'count by (namespace, name) (ALERTS{alertname="RequorumLogNotProven", alertstate="firing"})', eval_time: 21m}
      - {expr: *LogNotProven, eval_time: 22m, exp_samples: [{labels: '{namespace="etcd", name="demo"}', value: 1}]}
  - interval: 1m
    input_series:
      - {series: 'requorum_cpu_wait_seconds_total{pod="starved"}', values: 0+1x20 80+60x15}
      - {series: 'process_cpu_seconds_total{pod="starved"}', values: 0+3x36}
      - {series: 'requorum_cpu_wait_seconds_total{pod="busy"}', values: 0+60x36}
      - {series: 'process_cpu_seconds_total{pod="busy"}', values: 0+30x36}
    promql_expr_test:
      - {expr: &OperatorLacksCpu 'count by (pod) (ALERTS{alertname="RequorumOperatorLacksCpu", alertstate="firing"})', eval_time: 21m}
      - {expr: *OperatorLacksCpu, eval_time: 31m, exp_samples: [{labels: '{pod="starved"}', value: 1}]}
