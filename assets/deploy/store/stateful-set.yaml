apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lightcone
  labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
spec:
  # "replicas" is left to "kubectl scale". A number here would shrink a grown cluster at the next "kubectl apply".
  serviceName: lightcone
  # A node is ready when a majority has answered it, so the first pod cannot wait to be ready alone.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  # A volume may hold the only copies of keys until its node is decommissioned.
  persistentVolumeClaimRetentionPolicy: { whenScaled: Retain, whenDeleted: Retain }
  selector:
    matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
  template:
    metadata:
      labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
    spec:
      # A service's variables, such as LIGHTCONE_PORT=tcp://…, would be read as flags.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
      containers:
        - name: node
          image: lightcone:0.10.10
          args: [node]
          env:
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: LIGHTCONE_NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: LIGHTCONE_ADVERTISE
              value: $(LIGHTCONE_NODE_ID).lightcone.$(NAMESPACE).svc:8081
            - name: LIGHTCONE_AUTO_CLEANUP
              value: "true"
            - name: LIGHTCONE_SEED_NODE
              value: "lightcone-0.lightcone.$(NAMESPACE).svc:8081,\
                lightcone-1.lightcone.$(NAMESPACE).svc:8081,\
                lightcone-2.lightcone.$(NAMESPACE).svc:8081"
            # A flush to a network volume can outlast the default election timeout. A request should outlast an election.
            - { name: LIGHTCONE_REPLICATION, value: '{"raft": {"electionTimeout": "1s"}}' }
            - { name: LIGHTCONE_REQUEST_TIMEOUT, value: 5s }
            - { name: LIGHTCONE_LOG_FORMAT, value: json }
            - { name: LIGHTCONE_SECRET_FILE, value: /secrets/secret }
            - { name: LIGHTCONE_TOKENS_FILE, value: /secrets/tokens }
          ports:
            - { name: api, containerPort: 8081 }
          # /livez answers during the replay of the log, but not in the last step of a start.
          startupProbe:
            httpGet: { path: /livez, port: api }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /livez, port: api }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 12
          # After SIGTERM a node serves on for its --shutdown-delay, until the service sends it no more clients.
          readinessProbe:
            httpGet: { path: /readyz, port: api }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          # The heap follows the memory limit. A limit on the processor would delay heartbeats.
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: secrets, mountPath: /secrets, readOnly: true }
            # For backups on their way in and out.
            - { name: scratch, mountPath: /scratch }
      volumes:
        - name: secrets
          secret: { secretName: lightcone, defaultMode: 288 } # 0440
        - name: scratch
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
