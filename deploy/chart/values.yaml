image:
  repository: requorum/operator
  # If empty, the version of the chart. It may end in a digest: 1.2.3@sha256:...
  tag: ""
  pullPolicy: IfNotPresent

# Secrets in the namespace of the operator, such as [{name: registry}].
imagePullSecrets: []

# One operator works, the others wait to take over. A single one gets no PodDisruptionBudget, which would block each drain.
replicas: 2

# On a full node the operator gets little more CPU than it requests. A CPU limit below 250m also lowers this default request.
resources:
  requests:
    cpu: 250m
    memory: 192Mi
  limits:
    memory: 512Mi

# Changes the times of a probe, such as {failureThreshold: 120}. By default the operator gets five minutes to start, and two to answer.
startupProbe: {}
livenessProbe: {}
readinessProbe: {}

# If empty, all namespaces. Otherwise the operator gets a Role in each of these, which must exist. It keeps its rights on nodes and volumes.
watchNamespaces: []

# Environment variables, such as {LOG_LEVEL: DEBUG}:
# https://github.com/requorum/requorum/blob/main/docs/reference.md#settings-of-the-operator
settings: {}

flowSchema:
  # Gives requests for the operator's Lease a priority of their own. Set it to false if you may not create FlowSchemas.
  enabled: true

userRoles:
  # Adds the ClusterRoles requorum-view and requorum-edit to the roles view, edit and admin of Kubernetes.
  aggregate: true

# Limits what an EtcdCluster may name. In the lists, * stands for any text:
# https://github.com/requorum/requorum/blob/main/docs/security.md#limit-what-a-manifest-may-name
admissionPolicy:
  enabled: false
  # Where it applies, such as {matchLabels: {tenant: "true"}}. If empty, in all namespaces.
  namespaceSelector: {}
  # With their tags. The operator's default image of etcd is always allowed.
  images: []
  serviceAccounts: []
  secrets: []
  claims: []
  # Of cert-manager, such as [Issuer/*, ClusterIssuer/etcd].
  issuers: []

monitoring:
  # Adds a ServiceMonitor, a PrometheusRule and the ConfigMap of a Grafana dashboard. Needs Prometheus Operator.
  enabled: false
  # Adds a ServiceMonitor for etcd's own metrics, of the members of all clusters. Needs Prometheus Operator.
  etcd: false
  # The alert RequorumLogBehind fires if a continuous log is late by more than this. At least 60.
  logBehindSeconds: 300
  # Labels by which your Prometheus and Grafana select all these, such as {release: kube-prometheus-stack}.
  labels: {}
