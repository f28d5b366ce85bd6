# The rights of the operator in the namespaces that it watches.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: requorum-clusters
  labels:
    app.kubernetes.io/component: operator
rules:
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdclusters"]
    verbs: ["get", "list", "watch"]
  # to write conditions and the record of the recovery
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdclusters/status"]
    verbs: ["patch"]
  # to own objects. Some API servers check this
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdclusters/finalizers"]
    verbs: ["update"]
  # to make backups and restores when they are asked for, and to say what became of them
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdbackups", "etcdrestores", "etcdkeyrestores"]
    verbs: ["get", "list", "watch"]
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdbackups/status", "etcdrestores/status", "etcdkeyrestores/status"]
    verbs: ["patch"]
  # to keep the users of applications, to own their Secrets, and to give the pod that restores keys a user
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdusers"]
    verbs: ["get", "list", "watch", "create", "delete"]
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdusers/status"]
    verbs: ["patch"]
  - apiGroups: ["operator.etcd.io"]
    resources: ["etcdusers/finalizers"]
    verbs: ["update"]
  - apiGroups: ["apps"]
    resources: ["statefulsets"]
    verbs: ["get", "list", "watch", "create", "patch", "delete"]
  - apiGroups: [""]
    resources: ["services"]
    verbs: ["get", "list", "watch", "create", "patch"]
  # the ConfigMap <name>-state
  - apiGroups: [""]
    resources: ["configmaps"]
    verbs: ["get", "list", "watch", "create", "patch"]
  # certificates, keys and the logins of users, each Secret by its name
  - apiGroups: [""]
    resources: ["secrets"]
    verbs: ["get", "create", "patch"]
  # the same with provider cert-manager. The issuer is one that signs itself, or the cluster's own
  - apiGroups: ["cert-manager.io"]
    resources: ["certificates"]
    verbs: ["get", "create", "patch", "delete"]
  - apiGroups: ["cert-manager.io"]
    resources: ["issuers"]
    verbs: ["get", "create"]
  # to see which members run, to restart them, and to copy or restore data
  - apiGroups: [""]
    resources: ["pods"]
    verbs: ["get", "list", "watch", "create", "delete"]
  # to restart them only if their PodDisruptionBudget allows it
  - apiGroups: [""]
    resources: ["pods/eviction"]
    verbs: ["create"]
  # the PodTemplate <name>-backups, for kubectl requorum backups
  - apiGroups: [""]
    resources: ["podtemplates"]
    verbs: ["get", "create", "patch"]
  # to see which data is left, to grow volumes, to replace lost ones, and to try whether new ones are refused
  - apiGroups: [""]
    resources: ["persistentvolumeclaims"]
    verbs: ["get", "list", "watch", "create", "patch", "delete"]
  # to protect the members from evictions
  - apiGroups: ["policy"]
    resources: ["poddisruptionbudgets"]
    verbs: ["get", "list", "watch", "create", "patch"]
  # for clusters with spec.networkPolicy
  - apiGroups: ["networking.k8s.io"]
    resources: ["networkpolicies"]
    verbs: ["get", "create", "patch", "delete"]
  # to remove former data after a loss was acknowledged
  - apiGroups: ["batch"]
    resources: ["jobs"]
    verbs: ["get", "create", "delete"]
  # to report, and to find out why a pod is not created or does not start
  - apiGroups: [""]
    resources: ["events"]
    verbs: ["list", "create"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: requorum-clusters
  labels:
    app.kubernetes.io/component: operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: requorum-clusters
subjects:
  - kind: ServiceAccount
    name: requorum
    namespace: requorum
