# Limits evictions, as in a drain. It does not limit rollouts, scaling, or "kubectl delete pod".
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lightcone
  labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
spec:
  maxUnavailable: 1
  # Otherwise a broken pod can block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
