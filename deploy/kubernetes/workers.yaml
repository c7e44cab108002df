apiVersion: v1
kind: Service
metadata:
  name: quorate-worker
spec:
  clusterIP: None
  # Pods have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
  ports:
    - {name: http, port: 8001}
    - {name: redis, port: 7001}
    - {name: redis-cluster, port: 7002}
    - {name: sentinel, port: 26379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate-worker
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-worker
spec:
  serviceName: quorate-worker
  replicas: 4
  # The first pod cannot become ready without the others.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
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
            matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
      containers:
        - name: quorate
          image: quorate
          args: [worker]
          env:
            - {name: ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: DOMAIN, value: quorate-controller.$(NAMESPACE).svc}
            - name: CONTROLLER
              value: http://quorate-controller-0.$(DOMAIN):8000,http://quorate-controller-1.$(DOMAIN):8000,http://quorate-controller-2.$(DOMAIN):8000
            - {name: ADDRESS, value: "http://$(ID).quorate-worker.$(NAMESPACE).svc:8001"}
            # Replication does not wait for the DNS. With IPv6, put the address in brackets.
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: ADVERTISE_PEER, value: "$(POD_IP):9001"}
            # Kubernetes 1.35 and later copy this label from the node; before that it is empty.
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            - name: ALLOWED_HOSTS
              value: quorate,quorate.$(NAMESPACE),quorate.$(NAMESPACE).svc,quorate.$(NAMESPACE).svc.cluster.local
          ports:
            - {name: http, containerPort: 8001}
            - {name: redis, containerPort: 7001}
            - {name: redis-cluster, containerPort: 7002}
            - {name: sentinel, containerPort: 26379}
            - {name: peer, containerPort: 9001}
          startupProbe: {httpGet: {path: /livez, port: http}, periodSeconds: 2, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /livez, port: http}, timeoutSeconds: 5, failureThreshold: 6}
          # A rolling update continues when the pod has caught up and its old address has left the DNS caches. The delay is
          # here because Kubernetes before 1.34 ignores minReadySeconds under Parallel.
          readinessProbe: {httpGet: {path: /rolloutz, port: http}, initialDelaySeconds: 30, periodSeconds: 2, timeoutSeconds: 2}
          # The service stops routing clients to the pod; then SIGTERM makes the worker transfer its leaderships.
          lifecycle:
            preStop: {exec: {command: [sleep, "3"]}}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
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
          requests: {storage: 10Gi}
---
# For clients: any worker that is ready.
apiVersion: v1
kind: Service
metadata:
  name: quorate
spec:
  selector: {app.kubernetes.io/name: quorate, app.kubernetes.io/component: worker}
  ports:
    - {name: http, port: 8001, targetPort: http}
    - {name: redis, port: 6379, targetPort: redis}
    - {name: redis-cluster, port: 7002, targetPort: redis-cluster}
    - {name: sentinel, port: 26379, targetPort: sentinel}
