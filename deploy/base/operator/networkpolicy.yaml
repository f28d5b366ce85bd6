# The connections that the operator needs. A NetworkPolicy cannot select the API server or a DNS server on the node, so their ports are
# open to any address. If your API server listens on another port than 443 or 6443, add it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: requorum
  namespace: requorum
  labels:
    app.kubernetes.io/component: operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: requorum
      app.kubernetes.io/component: operator
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - ports:
        - protocol: TCP
          port: 8080
  egress:
    # DNS
    - ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    # the API server
    - ports:
        - protocol: TCP
          port: 443
        - protocol: TCP
          port: 6443
    # the members, in all namespaces
    - to:
        - namespaceSelector: {}
      ports:
        - protocol: TCP
          port: 2379
        - protocol: TCP
          port: 2380
        - protocol: TCP
          port: 2381
