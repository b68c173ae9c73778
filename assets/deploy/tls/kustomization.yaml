# Adds TLS to ../store, with the files tls.crt, tls.key and ca.crt of the Secret "lightcone-tls" (docs/containers.md).
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: stateful-set.yaml
    target: { kind: StatefulSet, name: lightcone }
