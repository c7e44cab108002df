apiVersion: v1
kind: Service
metadata:
  name: quorate-controller
spec:
  clusterIP: None
  # Pods have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: controller}
  ports:
    - {name: http, port: 8000}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate-controller
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: controller}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-controller
spec:
  serviceName: quorate-controller
  replicas: 3
  # The first pod cannot become ready without the others.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: controller}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: controller}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: controller}
      containers:
        - name: quorate
          image: quorate
          args: [controller]
          env:
            - {name: ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: DOMAIN, value: quorate-controller.$(NAMESPACE).svc}
            - name: CONTROLLERS
              value: quorate-controller-0@quorate-controller-0.$(DOMAIN):8000:9000,quorate-controller-1@quorate-controller-1.$(DOMAIN):8000:9000,quorate-controller-2@quorate-controller-2.$(DOMAIN):8000:9000
            # A worker that returns within this time keeps its replicas.
            - {name: HEARTBEAT_TIMEOUT, value: 20s}
            - name: ALLOWED_HOSTS
              value: quorate-controller,quorate-controller.$(NAMESPACE),quorate-controller.$(NAMESPACE).svc,quorate-controller.$(NAMESPACE).svc.cluster.local
          ports:
            - {name: http, containerPort: 8000}
            - {name: peer, containerPort: 9000}
          startupProbe: {httpGet: {path: /livez, port: http}, periodSeconds: 2, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /livez, port: http}, timeoutSeconds: 5, failureThreshold: 6}
          # A rolling update continues when the pod has caught up and its old address has left the DNS caches. The delay is
          # here because Kubernetes before 1.34 ignores minReadySeconds under Parallel.
          readinessProbe: {httpGet: {path: /rolloutz, port: http}, initialDelaySeconds: 30, periodSeconds: 2, timeoutSeconds: 2}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /app/data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
