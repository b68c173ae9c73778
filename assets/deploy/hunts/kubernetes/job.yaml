apiVersion: batch/v1
kind: Job
metadata:
  name: hunt
spec:
  completionMode: Indexed
  # The number of shards, and how many of them run at a time.
  completions: 8
  parallelism: 8
  # For exit code 3 (not finished), and for a pod that was killed.
  backoffLimitPerIndex: 6
  podFailurePolicy:
    # The first rule that fits counts.
    rules:
      # An eviction is not a failure of the shard: a new pod goes on.
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget }]
      # The shard is finished, with violations (1) or with runs that could not be judged (4).
      - action: FailIndex
        onExitCodes: { operator: In, values: [1, 4] }
      # A flag or the scenario is wrong.
      - action: FailJob
        onExitCodes: { operator: In, values: [2] }
  template:
    metadata:
      labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: hunt }
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: hunt
          image: lightcone:0.10.10
          args:
            - hunt
            # Keep this second: kustomization.yaml sets its number.
            - --shard=auto/8
            - /scenario/scenario.yaml
            - --seeds=1..10000
            - --collect
            - --resume-or-begin
            - --out=/hunts/hunt
          # The hunt runs one job for each whole core of the limit.
          resources:
            requests: { cpu: "1", memory: 1Gi }
            limits: { cpu: "1", memory: 1Gi }
          # kubectl describe then shows why a pod has failed.
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: scenario, mountPath: /scenario, readOnly: true }
            - { name: hunts, mountPath: /hunts }
      volumes:
        - name: scenario
          configMap: { name: scenario }
        - name: hunts
          persistentVolumeClaim: { claimName: hunts }
