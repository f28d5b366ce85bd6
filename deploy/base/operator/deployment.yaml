apiVersion: apps/v1
kind: Deployment
metadata:
  name: requorum
  namespace: requorum
  labels:
    app.kubernetes.io/component: operator
spec:
  # One works, the other one takes over. A majority is often lost together with the node of the operator.
  replicas: 2
  # If a new pod does not fit on a node or into a quota, the old pods keep running.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: requorum
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: requorum
        app.kubernetes.io/component: operator
    spec:
      serviceAccountName: requorum
      priorityClassName: requorum
      # On different nodes, if there are two. Dead nodes and pods of another version do not count.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: ["pod-template-hash"]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: requorum
              app.kubernetes.io/component: operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 15
      # The user is that of the image, 65532, unless the platform assigns one.
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      # If a node dies, replace its pod after 30 s instead of five minutes.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
      containers:
        - name: operator
          image: requorum/operator:0.1.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: http
              containerPort: 8080
          # On a full node the operator is slow, and a restart makes it slower. It gets five minutes to start, and two to answer.
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            # On a full node the operator gets little more CPU than it requests. A start takes 6 CPU seconds.
            requests:
              cpu: 250m
              memory: 192Mi
            # No CPU limit: it would slow down recoveries.
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # On the disk of the node. In memory it would count towards the limit of the container.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
