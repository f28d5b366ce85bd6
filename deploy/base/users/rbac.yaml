# Adds the five resources to the roles view, edit and admin of Kubernetes: docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: requorum-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdclusters", "etcdbackups", "etcdrestores", "etcdkeyrestores", "etcdusers"]
    verbs: ["get", "list", "watch"]
---
# Not for the status: the operator trusts the record of a recovery that it keeps there.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: requorum-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdclusters", "etcdbackups", "etcdrestores", "etcdkeyrestores", "etcdusers"]
    verbs: ["get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"]
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdclusters/scale"]
    verbs: ["get", "update", "patch"]
  # for kubectl requorum backups and history
  - apiGroups: [""]
    resources: ["podtemplates"]
    verbs: ["get"]
