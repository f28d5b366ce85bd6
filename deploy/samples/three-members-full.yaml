# A cluster that uses most fields.
apiVersion: operator.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: demo
spec:
  size: 3
  version: v3.6.16
  # The image without its tag, if you have your own registry.
  imageRegistry: gcr.io/etcd-development/etcd
  # Immutable, except for the size and the retention of the volumes.
  storageSpec:
    accessModes: ReadWriteOnce
    storageClassName: standard
    # It can grow, if the storage class allows that.
    volumeSizeRequest: 20Gi
    # With Delete, the claims are deleted with the EtcdCluster. The default is Retain.
    volumeRetention: Retain
  # Certificates for clients and members. Leave it out for plain text. You can add it later, but not remove it.
  tls:
    provider: auto
    providerCfg:
      autoCfg:
        validityDuration: 365d
        # More names of the members than those in Kubernetes.
        altNames:
          dnsNames:
            - etcd.example.com
  etcdOptions:
    # The largest size of the database. The volume needs twice that and 1 GiB, for the WAL and a rebuild.
    - --quota-backend-bytes=8589934592
  # How much history etcd keeps. Or a number, such as revisions: 10000.
  compaction:
    keep: 1h
  # The Service demo-client.
  clientService:
    type: ClusterIP
    labels:
      team: storage
    annotations:
      service.kubernetes.io/topology-mode: Auto
  # Who can connect to the members, besides the operator and the pods that back them up.
  networkPolicy:
    clients:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: databases
    metrics:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: monitoring
  # Clients have to log in. You can add it later, and turn it off, but not remove it.
  auth:
    enabled: true
    # With false, clients use TLS without a certificate, and log in with a password.
    clientCertificates: true
    # Who may have EtcdUsers, besides the namespace of the cluster.
    namespaces:
      - name: databases
        prefixes:
          - /service/
  podTemplate:
    metadata:
      labels:
        team: storage
    spec:
      # Never two members on one node. With fewer than three nodes a member stays Pending.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: demo
                  controller: demo
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: demo
              controller: demo
      # Request the memory that etcd uses. Do not limit the CPU: a slow etcd loses elections.
      resources:
        requests:
          cpu: 500m
          memory: 2Gi
        limits:
          memory: 4Gi
      # Pods with a lower priority are evicted first.
      priorityClassName: system-cluster-critical
      # For a registry that requires a login.
      imagePullSecrets:
        - name: registry-login
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - key: dedicated
          operator: Equal
          value: etcd
          effect: NoSchedule
      # The owner of the data. Fields that you leave out keep their safe defaults.
      securityContext:
        runAsUser: 65532
        fsGroup: 65532
  # A backup each hour, proven by restoring it. The Secret has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  backup:
    every: 1h
    # All of the last day, then one of each day.
    retention: 30d
    compression: zstd
    destination:
      provider: s3
      prefix: prod
      secretRef:
        name: s3
      s3:
        bucket: etcd-backups
        region: eu-central-1
  # The pods that back up and restore: no sidecar of a service mesh, and a claim for the snapshot.
  taskPods:
    metadata:
      labels:
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
    scratch:
      storageClassName: standard
      size: 20Gi
    resources:
      requests:
        cpu: 200m
      limits:
        memory: 512Mi
  # When free space in the databases may be given back, in UTC.
  upkeep:
    enabled: true
    window: 22:00-04:00
  # true: neither change nor recover the cluster.
  paused: false
  # What a new cluster starts with. It counts only while no member has data.
  bootstrap:
    backup:
      cluster: old
  recovery:
    # Automatic: the operator decides. Approve: a human approves each rebuild. Never: a loss is only reported.
    mode: Automatic
    # Restore, the default: a new cluster with a raised revision. ForceNewCluster: the same cluster id and revisions.
    strategy: Restore
    # How long to wait before a rebuild, which loses the writes that only the missing members have:
    # if all their volumes are gone, and if one of them may come back with its volume.
    gracePeriod: 60s
    downGracePeriod: 10m
    # If the quorum is lost more often than this, a human has to look at it.
    maxAttempts: 3
    attemptWindow: 1h
    coolDown: 1m
    # How old a backup may be if all volumes are lost, so that nobody has to approve it.
    maxBackupAge: 2h
    # A rebuild that may lose writes revokes the leases with a TTL up to this, so that no lock has two holders.
    endLeasesUpTo: 10m
    # More than the cluster writes while a member is out of date.
    revisionBump: 1000000000
