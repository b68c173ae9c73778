# All shards share this volume, so that a shard can go on on another machine.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hunts
spec:
  # Name a storageClassName if the default class cannot do this, as most block storage cannot.
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 5Gi }
