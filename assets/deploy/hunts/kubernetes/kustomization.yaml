# A hunt as an Indexed Job. docs/hunts.md says how to start it, and how to merge and fetch its result.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: lightcone-hunts
resources:
  - namespace.yaml
  - volume.yaml
  - job.yaml
  - results.yaml
images:
  # Put in your registry.
  - name: lightcone
    newName: registry.example.com/lightcone
configMapGenerator:
  - name: scenario
    files: [scenario.yaml]
# A pod is told its index, but not the number of shards. This copies the Job's completions into --shard=auto/N.
replacements:
  - source: { kind: Job, fieldPath: spec.completions }
    targets:
      - select: { kind: Job }
        fieldPaths: [spec.template.spec.containers.0.args.1]
        options: { delimiter: /, index: 1 }
