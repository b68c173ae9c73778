# This pod only waits. The shards are merged in it and fetched through it, during the hunt or after it.
apiVersion: v1
kind: Pod
metadata:
  name: results
  labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: hunt-results }
spec:
  enableServiceLinks: false
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: results
      image: lightcone:0.10.10
      command: [sleep, infinity]
      workingDir: /hunts
      resources:
        requests: { cpu: 10m, memory: 64Mi }
        limits: { memory: 1Gi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: hunts, mountPath: /hunts }
  volumes:
    - name: hunts
      persistentVolumeClaim: { claimName: hunts }
