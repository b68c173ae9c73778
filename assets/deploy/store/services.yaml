# Gives each node its name, such as lightcone-0.lightcone.lightcone.svc.
apiVersion: v1
kind: Service
metadata:
  name: lightcone
  labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
spec:
  clusterIP: None
  # A node is not ready before the others reach it, and they need its name for that.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
  ports:
    - { name: api, port: 8081, targetPort: api }
---
# Leads clients to the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: lightcone-clients
  labels: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
spec:
  selector: { app.kubernetes.io/name: lightcone, app.kubernetes.io/component: node }
  ports:
    - { name: api, port: 8081, targetPort: api }
