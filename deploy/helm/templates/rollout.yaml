{{- $name := printf "%s-rollout" .Release.Name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: [{{ .Release.Name }}-controller, {{ .Release.Name }}-worker]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}}
---
# Replaces an outdated pod only while all others are ready.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
spec:
  # One at a time. With an image that does not start, no other pod is replaced.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: {{ quote .Release.Name }}, app.kubernetes.io/component: rollout}
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ quote .Release.Name }}, app.kubernetes.io/component: rollout}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "quorate.podSecurity" . | nindent 6 }}
      containers:
        - {{ include "quorate.container" . | indent 10 | trim }}
          args: [rollout, {{ .Release.Name }}-controller, {{ .Release.Name }}-worker]
          env:
            - {name: QUORATE_JAVA_OPTS, value: "-Xmx64m -XX:TieredStopAtLevel=1 -XX:-UsePerfData"}
          resources:
            requests: {cpu: 20m, memory: 256Mi}
            limits: {memory: 256Mi}
