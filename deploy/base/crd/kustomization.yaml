# A CustomResourceDefinition has no namespace, even if the operator watches only some.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - crd.yaml
  - etcdbackups.yaml
  - etcdrestores.yaml
  - etcdkeyrestores.yaml
  - etcdusers.yaml
labels:
  - pairs:
      app.kubernetes.io/component: definition
