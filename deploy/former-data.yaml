# Starts an etcd on a copy of former data, so that you can read it. The original is only read.
# Change demo-1 (three times) to the name of the member, and demo-auth to that of its cluster with -auth.
apiVersion: v1
kind: Pod
metadata:
  name: former-data
spec:
  # On the node of the member, if it runs: only one node at a time can mount most volumes.
  affinity:
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                statefulset.kubernetes.io/pod-name: demo-1
  securityContext:
    # With runAsPlatformUser, remove the next three lines.
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  initContainers:
    - name: copy
      image: gcr.io/etcd-development/etcd:v3.6.16
      # If the former data is in a directory of its own: /former/<directory>/member/snap/db
      command: [/usr/local/bin/etcdutl, snapshot, restore, /former/member/snap/db]
      args: [--skip-hash-check, --data-dir=/copy/data]
      securityContext: &least {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts:
        - name: former
          mountPath: /former
          subPath: demo-1
          readOnly: true
        - name: copy
          mountPath: /copy
  containers:
    - name: etcd
      image: gcr.io/etcd-development/etcd:v3.6.16
      command: [/usr/local/bin/etcd, --data-dir=/copy/data]
      # If the cluster has spec.auth, etcdctl logs in as its administrator.
      env:
        - name: ETCDCTL_USER
          valueFrom: {secretKeyRef: {name: &auth demo-auth, key: username, optional: true}}
        - name: ETCDCTL_PASSWORD
          valueFrom: {secretKeyRef: {name: *auth, key: password, optional: true}}
      securityContext: *least
      volumeMounts:
        - name: copy
          mountPath: /copy
  volumes:
    - name: former
      persistentVolumeClaim:
        claimName: etcd-data-demo-1
    - name: copy
      emptyDir: {}
