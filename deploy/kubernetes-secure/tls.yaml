# One secret per pod, mounted in a directory named after the pod. Add one before you add a worker.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-controller
spec:
  template:
    spec:
      containers:
        - name: quorate
          env:
            - {name: TLS_DIR, value: /secrets}
            - {name: ADMIN_PASSWORD_FILE, value: /secrets/admin-password}
          startupProbe: {httpGet: {scheme: HTTPS}}
          livenessProbe: {httpGet: {scheme: HTTPS}}
          readinessProbe: {httpGet: {scheme: HTTPS}}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret: {name: quorate-admin}
              - secret:
                  name: quorate-controller-0
                  items:
                    - {key: ca.crt, path: quorate-controller-0/ca.crt}
                    - {key: tls.crt, path: quorate-controller-0/tls.crt}
                    - {key: tls.key, path: quorate-controller-0/tls.key}
              - secret:
                  name: quorate-controller-1
                  items:
                    - {key: ca.crt, path: quorate-controller-1/ca.crt}
                    - {key: tls.crt, path: quorate-controller-1/tls.crt}
                    - {key: tls.key, path: quorate-controller-1/tls.key}
              - secret:
                  name: quorate-controller-2
                  items:
                    - {key: ca.crt, path: quorate-controller-2/ca.crt}
                    - {key: tls.crt, path: quorate-controller-2/tls.crt}
                    - {key: tls.key, path: quorate-controller-2/tls.key}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-worker
spec:
  template:
    spec:
      containers:
        - name: quorate
          env:
            - {name: TLS_DIR, value: /secrets}
          startupProbe: {httpGet: {scheme: HTTPS}}
          livenessProbe: {httpGet: {scheme: HTTPS}}
          readinessProbe: {httpGet: {scheme: HTTPS}}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret:
                  name: quorate-worker-0
                  items:
                    - {key: ca.crt, path: quorate-worker-0/ca.crt}
                    - {key: tls.crt, path: quorate-worker-0/tls.crt}
                    - {key: tls.key, path: quorate-worker-0/tls.key}
              - secret:
                  name: quorate-worker-1
                  items:
                    - {key: ca.crt, path: quorate-worker-1/ca.crt}
                    - {key: tls.crt, path: quorate-worker-1/tls.crt}
                    - {key: tls.key, path: quorate-worker-1/tls.key}
              - secret:
                  name: quorate-worker-2
                  items:
                    - {key: ca.crt, path: quorate-worker-2/ca.crt}
                    - {key: tls.crt, path: quorate-worker-2/tls.crt}
                    - {key: tls.key, path: quorate-worker-2/tls.key}
              - secret:
                  name: quorate-worker-3
                  items:
                    - {key: ca.crt, path: quorate-worker-3/ca.crt}
                    - {key: tls.crt, path: quorate-worker-3/tls.crt}
                    - {key: tls.key, path: quorate-worker-3/tls.key}
