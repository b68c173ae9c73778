apiVersion: v1
kind: Namespace
metadata:
  name: lightcone-hunts
  labels:
    pod-security.kubernetes.io/enforce: restricted
    # "enforce" only refuses pods. With "warn", kubectl also names a Job whose pods would be refused.
    pod-security.kubernetes.io/warn: restricted
