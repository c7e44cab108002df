{{- if not (has (int .Values.controller.replicas) (list 3 5)) }}{{ fail "controller.replicas must be 3 or 5" }}{{ end }}
{{- if and .Values.auth.secret (not .Values.tls.enabled) }}{{ fail "auth.secret requires tls.enabled" }}{{ end }}
{{- $security := lower (toString (default "" .Values.auth.security)) }}
{{- if not (has $security (list "required" "optional" "off" "")) }}{{ fail "auth.security must be required, optional or an empty string" }}{{ end }}
{{- if and .Values.auth.previousSecret (not (and .Values.auth.secret .Values.auth.security)) }}{{ fail "auth.previousSecret requires auth.secret and auth.security" }}{{ end }}
{{- $backup := .Values.backup }}
{{- if and $backup.s3 $backup.s3Secret }}{{ fail "set only one of backup.s3 and backup.s3Secret" }}{{ end }}
{{- if and $backup.target (not (or $backup.s3 $backup.s3Secret)) }}{{ fail "backup.target requires backup.s3 or backup.s3Secret" }}{{ end }}
{{- $hasSecrets := or .Values.tls.enabled $backup.s3 $backup.s3Secret $backup.keySecret }}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.tls.enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote .Release.Name }}
{{- with $backup.s3 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-s3
data:
  s3: |
    web_identity_token_file = token
    {{- range $key, $value := . }}
    {{- $text := include "quorate.text" $value | trim }}
    {{- if or (contains "\n" $text) (and (contains "'" $text) (contains "\"" $text)) }}{{ fail (printf "backup.s3.%s must be one line, without both kinds of quotes" $key) }}{{ end }}
    {{ $key }} = {{ printf (ternary "'%s'" "\"%s\"" (contains "\"" $text)) $text }}
    {{- end }}
{{- end }}
---
# For clients: any worker that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ quote .Release.Name }}
spec:
  selector: {app.kubernetes.io/name: {{ quote .Release.Name }}, app.kubernetes.io/component: worker}
  ports:
    - {name: http, port: 8001, targetPort: http}
    - {name: redis, port: 6379, targetPort: redis}
    - {name: redis-cluster, port: 7002, targetPort: redis-cluster}
    - {name: sentinel, port: 26379, targetPort: sentinel}
{{- range $role := list "controller" "worker" }}
{{- $own := get $.Values $role }}
{{- $isWorker := eq $role "worker" }}
{{- $name := printf "%s-%s" $.Release.Name $role }}
{{- $service := ternary $.Release.Name $name $isWorker }}
{{- $labels := printf "{app.kubernetes.io/name: %q, app.kubernetes.io/component: %s}" $.Release.Name $role }}
{{- $ports := ternary (dict "http" 8001 "redis" 7001 "redis-cluster" 7002 "sentinel" 26379) (dict "http" 8000) $isWorker }}
{{- $env := dict "ALLOWED_HOSTS" (replace "@" $service "@,@.$(NAMESPACE),@.$(NAMESPACE).svc,@.$(NAMESPACE).svc.cluster.local") }}
{{- if $isWorker }}
  {{- $_ := set $env "CONTROLLER" (include "quorate.controllers" $) }}
  {{- $_ = set $env "ADDRESS" (printf "http://$(ID).%s.$(NAMESPACE).svc:8001" $name) }}
  {{- /* Replication does not wait for the DNS. */}}
  {{- $_ = set $env "ADVERTISE_PEER" "$(POD_IP):9001" }}
  {{- if $.Values.redisProfile }}{{ $_ = merge $env (dict "REDIS_PROFILE" "yes" "REDIS_PORT" 7001 "SENTINEL_PORT" 26379) }}{{ end }}
{{- else }}
  {{- $members := list }}
  {{- range until (int $own.replicas) }}{{ $members = append $members (printf "%s-%d@%s-%d.$(DOMAIN):8000:9000" $name . $name .) }}{{ end }}
  {{- $_ := merge $env (dict "CONTROLLERS" (join "," $members) "JOIN" "auto") }}
  {{- if $.Values.auth.secret }}{{ $_ = set $env "ADMIN_PASSWORD_FILE" "/secrets/admin-password" }}{{ end }}
{{- end }}
{{- if and $.Values.auth.secret (eq $security "required") }}{{ $_ := set $env "REQUIRE_AUTH" "yes" }}{{ end }}
{{- if $.Values.tls.enabled }}{{ $_ := set $env "TLS_DIR" "/secrets" }}{{ end }}
{{- if or $backup.s3 $backup.s3Secret }}{{ $_ := set $env "BACKUP_S3_FILE" "/secrets/s3" }}{{ end }}
{{- if $backup.keySecret }}{{ $_ := set $env "BACKUP_KEY_FILE" "/secrets/backup-key" }}{{ end }}
{{- range $key, $value := $own.settings }}{{ $_ := set $env $key $value }}{{ end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  clusterIP: None
  # Pods have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports:
    {{- range $key, $port := $ports }}
    - {name: {{ $key }}, port: {{ $port }}}
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}
  replicas: {{ $own.replicas }}
  # The first pod cannot become ready without the others.
  podManagementPolicy: Parallel
  # {{ $.Release.Name }}-rollout replaces the pods. The null removes the default of an earlier strategy.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      serviceAccountName: {{ quote $.Release.Name }}
      automountServiceAccountToken: false
      {{- include "quorate.podSecurity" $ | nindent 6 }}
      {{- with $own.nodeSelector }}
      nodeSelector: {{ toJson . }}
      {{- end }}
      {{- with $own.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key, $rule := dict "topology.kubernetes.io/zone" $.Values.spread.zones "kubernetes.io/hostname" $.Values.spread.nodes }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ $rule }}
          labelSelector:
            matchLabels: {{ $labels }}
        {{- end }}
      containers:
        - {{ include "quorate.container" $ | indent 10 | trim }}
          args: [{{ $role }}]
          env:
            - {name: ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- include "quorate.domain" $ | nindent 12 }}
            {{- if $isWorker }}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            # Kubernetes 1.35 and later copy this label from the node; before that it is empty.
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            {{- end }}
            {{- range $key, $value := $env }}
            - {name: {{ $key }}, value: {{ include "quorate.string" $value }}}
            {{- end }}
          ports:
            {{- range $key, $port := $ports }}
            - {name: {{ $key }}, containerPort: {{ $port }}}
            {{- end }}
            - {name: peer, containerPort: {{ add $ports.http 1000 }}}
          startupProbe: {httpGet: {path: /livez, port: http, scheme: {{ $scheme }}}, periodSeconds: 2, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /livez, port: http, scheme: {{ $scheme }}}, timeoutSeconds: 5, failureThreshold: 6}
          # A rollout continues when the pod has caught up and its old address has left the DNS caches.
          readinessProbe: {httpGet: {path: {{ ternary "/trafficz" "/rolloutz" $isWorker }}, port: http, scheme: {{ $scheme }}}, initialDelaySeconds: 30, periodSeconds: 2, timeoutSeconds: 2}
          {{- if $isWorker }}
          # The service stops routing clients to the pod; then SIGTERM makes the worker transfer its leaderships.
          lifecycle:
            preStop: {exec: {command: [sleep, "3"]}}
          {{- end }}
          resources:
            requests: {cpu: {{ $own.cpu }}, memory: {{ $own.memory }}}
            limits: {memory: {{ $own.memory }}}
          volumeMounts:
            - {name: data, mountPath: /app/data}
            - {name: tmp, mountPath: /tmp}
            {{- if $hasSecrets }}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $hasSecrets }}
        - name: secrets
          projected:
            defaultMode: 288 # 0440
            sources:
              {{- range compact (list (ternary "" $.Values.auth.secret $isWorker) $backup.s3Secret $backup.keySecret) | uniq }}
              - secret: {name: {{ include "quorate.string" . }}}
              {{- end }}
              {{- if $backup.s3 }}
              - configMap: {name: {{ $.Release.Name }}-s3}
              - serviceAccountToken: {path: token, audience: {{ quote $backup.audience }}}
              {{- end }}
              {{- range $i := until (ternary (int $own.replicas) 0 $.Values.tls.enabled) }}
              - secret:
                  name: {{ $name }}-{{ $i }}
                  items:
                    {{- range list "ca.crt" "tls.crt" "tls.key" }}
                    - {key: {{ . }}, path: {{ $name }}-{{ $i }}/{{ . }}}
                    {{- end }}
              {{- end }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $own.storageClass }}
        storageClassName: {{ include "quorate.string" . }}
        {{- end }}
        resources:
          requests: {storage: {{ $own.storage }}}
{{- end }}
