# The objects of a Store, in the order in which they are created. STORE stands for its name.
apiVersion: v1
kind: ConfigMap
metadata: {name: "STORE-recovery"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: "STORE-state"}
---
apiVersion: v1
kind: Service
metadata: {name: "STORE"}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {store: "STORE"}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: "STORE"}
spec:
  serviceName: "STORE"
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete} # so that a new Store never starts on former data
  selector: {matchLabels: {store: "STORE"}}
  template:
    metadata: {labels: {store: "STORE"}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532}
      containers:
        - name: etcd
          image: gcr.io/etcd-development/etcd:v3.6.16
          command: [/usr/local/bin/etcd]
          args:
            - --name=$(POD_NAME)
            - --listen-peer-urls=http://0.0.0.0:2380
            - --listen-client-urls=http://0.0.0.0:2379
            - --initial-advertise-peer-urls=http://$(POD_NAME).STORE.$(NAMESPACE).svc.cluster.local:2380
            - --advertise-client-urls=http://$(POD_NAME).STORE.$(NAMESPACE).svc.cluster.local:2379
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          envFrom: [{configMapRef: {name: "STORE-state"}}]
          readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 2}
          volumeMounts: [{name: etcd-data, mountPath: /var/lib/etcd}]
  volumeClaimTemplates:
    - metadata: {name: etcd-data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
