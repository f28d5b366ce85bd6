# One member, for development. If its volume is lost, so is its data.
apiVersion: operator.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: dev
spec:
  size: 1
  version: v3.6.16
  storageSpec:
    volumeSizeRequest: 1Gi
    volumeRetention: Delete
  compaction:
    keep: 5m
  etcdOptions:
    # 100 MB, so that the database fits on the volume with its WAL and a copy.
    - --quota-backend-bytes=100000000
