apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lightcone
  labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
        # Clients and Prometheus, in any namespace.
        - namespaceSelector: {}
          podSelector:
            matchLabels: { lightcone-client: "true" }
      ports:
        - { port: 8081 }
  egress:
    - to:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
      ports:
        - { port: 8081 }
    # DNS, which some clusters serve from each machine and not from a pod.
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
