# The definition of Stores, and the rights that the operator needs in the namespace stores.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: stores.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Store, plural: stores}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              properties:
                size: {type: integer, minimum: 1, maximum: 9, default: 3}
                graceSeconds: {type: integer, minimum: 1, maximum: 600, default: 60}
                mode: {type: string, enum: [Automatic, Approve, Never], default: Automatic}
                approve: {type: string}
                acknowledge: {type: string}
---
apiVersion: v1
kind: Namespace
metadata: {name: stores}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: store-operator, namespace: stores}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: store-operator, namespace: stores}
rules:
  - {apiGroups: [example.com], resources: [stores], verbs: [list, watch]} # watch is for java-operator-sdk
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get, create, patch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get, create, patch]}
  - {apiGroups: [""], resources: [services], verbs: [get, create]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, create, delete]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, create, patch, delete]}
  - {apiGroups: [""], resources: [events], verbs: [list, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: store-operator}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [list]}
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, patch]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: store-operator, namespace: stores}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: store-operator}
subjects: [{kind: ServiceAccount, name: store-operator, namespace: stores}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: store-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: store-operator}
subjects: [{kind: ServiceAccount, name: store-operator, namespace: stores}]
