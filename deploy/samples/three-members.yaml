# Three members, each with a volume of the default storage class.
apiVersion: operator.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: demo
spec:
  size: 3
  version: v3.6.16
  # Without this, a lost quorum cannot be recovered.
  storageSpec:
    # Room for the default quota of 2 GiB and the WAL, and for a copy of both in a rebuild.
    volumeSizeRequest: 5Gi
  # Without this, etcd keeps every former value until its database is full.
  compaction:
    keep: 1h
  # Without this, every pod that reaches the members may use all keys.
  tls:
    provider: auto
