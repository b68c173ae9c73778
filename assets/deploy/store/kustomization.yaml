# A cluster of the store. docs/containers.md has the procedures, and makes the Secret "lightcone".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: lightcone
resources:
  - namespace.yaml
  - services.yaml
  - stateful-set.yaml
  - disruption-budget.yaml
  - network-policy.yaml
