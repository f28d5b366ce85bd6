# The rights on what has no namespace. Nodes tell whether a missing member is down or cut off. The operator keeps a volume that no node
# can mount, by patching its reclaim policy, and restores no backup while a volume with later data exists. It looks whether a ClusterIssuer of cert-manager has a CA.
# The Lease of a node shows that its kubelet has heard of a stop.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: requorum-nodes
  labels:
    app.kubernetes.io/component: operator
rules:
  - apiGroups: [""]
    resources: ["nodes"]
    verbs: ["list"]
  - apiGroups: [""]
    resources: ["persistentvolumes"]
    verbs: ["get", "list", "patch"]
  - apiGroups: ["coordination.k8s.io"]
    resources: ["leases"]
    verbs: ["get"]
  - apiGroups: ["cert-manager.io"]
    resources: ["clusterissuers"]
    verbs: ["get"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: requorum-nodes
  labels:
    app.kubernetes.io/component: operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: requorum-nodes
subjects:
  - kind: ServiceAccount
    name: requorum
    namespace: requorum
