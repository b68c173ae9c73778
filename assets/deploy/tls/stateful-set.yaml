apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lightcone
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - { name: LIGHTCONE_TLS_CERT, value: /tls/tls.crt }
            - { name: LIGHTCONE_TLS_KEY, value: /tls/tls.key }
            - { name: LIGHTCONE_TLS_CA, value: /tls/ca.crt }
          startupProbe: { httpGet: { scheme: HTTPS } }
          livenessProbe: { httpGet: { scheme: HTTPS } }
          readinessProbe: { httpGet: { scheme: HTTPS } }
          # With a subPath, a renewed Secret would never reach the pod.
          volumeMounts:
            - { name: tls, mountPath: /tls, readOnly: true }
      volumes:
        - name: tls
          secret: { secretName: lightcone-tls, defaultMode: 288 } # 0440
