# A cluster of three as etcd-operator (77c7f10) left it in a Kubernetes 1.34 API server, defaults included: all that is not metadata of the API
# server's own. The namespace is "etcd"; who loads it puts another name in its place.
apiVersion: operator.etcd.io/v1alpha1
kind: EtcdCluster
metadata:
  name: demo
  namespace: etcd
spec:
  etcdOptions:
    - --auto-compaction-retention=1h
  size: 3
  storageSpec:
    accessModes: ReadWriteOnce
    volumeSizeLimit: 64Mi
    volumeSizeRequest: 64Mi
  version: v3.6.16
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: demo
    controller: demo
  name: demo
  namespace: etcd
spec:
  clusterIP: None
  internalTrafficPolicy: Cluster
  ipFamilies:
    - IPv4
  ipFamilyPolicy: SingleStack
  selector:
    app: demo
    controller: demo
  sessionAffinity: None
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: demo-state
  namespace: etcd
data:
  ETCD_DATA_DIR: /var/lib/etcd
  ETCD_INITIAL_CLUSTER: demo-0=http://demo-0.demo.etcd.svc.cluster.local:2380,demo-1=http://demo-1.demo.etcd.svc.cluster.local:2380,demo-2=http://demo-2.demo.etcd.svc.cluster.local:2380
  ETCD_INITIAL_CLUSTER_STATE: existing
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: demo
  namespace: etcd
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: demo
      controller: demo
  serviceName: demo
  template:
    metadata:
      labels:
        app: demo
        controller: demo
    spec:
      containers:
        - args:
            - --name=$(POD_NAME)
            - --listen-peer-urls=http://0.0.0.0:2380
            - --listen-client-urls=http://0.0.0.0:2379
            - --initial-advertise-peer-urls=http://$(POD_NAME).demo.$(POD_NAMESPACE).svc.cluster.local:2380
            - --advertise-client-urls=http://$(POD_NAME).demo.$(POD_NAMESPACE).svc.cluster.local:2379
            - --auto-compaction-retention=1h
          command:
            - /usr/local/bin/etcd
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
          envFrom:
            - configMapRef:
                name: demo-state
          image: gcr.io/etcd-development/etcd:v3.6.16
          imagePullPolicy: IfNotPresent
          name: etcd
          ports:
            - containerPort: 2379
              name: client
              protocol: TCP
            - containerPort: 2380
              name: peer
              protocol: TCP
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
            - mountPath: /var/lib/etcd
              name: etcd-data
              subPathExpr: $(POD_NAME)
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: etcd-data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          limits:
            storage: 64Mi
          requests:
            storage: 64Mi
        volumeMode: Filesystem
