{{- $release := include "quorate.name" . }}
{{- $serves := include "quorate.serves" . }}
{{- $backup := .Values.backup }}
{{- $access := default dict .Values.service }}
{{- $hasPolicy := (default dict .Values.networkPolicy).enabled }}
{{- $hasSecrets := or $serves .Values.tls.enabled $backup.s3 $backup.s3Secret $backup.keySecret }}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.tls.enabled }}
apiVersion: v1
kind: ServiceAccount
{{ include "quorate.metadata" (dict "root" $ "name" $release "annotations" (default dict .Values.serviceAccount).annotations) }}
{{- with $backup.s3 }}
---
apiVersion: v1
kind: ConfigMap
{{ include "quorate.metadata" (dict "root" $ "name" (printf "%s-s3" $release)) }}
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
# For clients: any pod with data that is ready.
apiVersion: v1
kind: Service
{{ include "quorate.metadata" (dict "root" $ "name" $release "annotations" $access.annotations) }}
spec:
  type: {{ default "ClusterIP" $access.type }}
  {{- with $access.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {{ include "quorate.selector" (list $ (include "quorate.dataRole" $)) }}
  ports:
    {{- if $serves }}
    - {name: controller, port: 8000, targetPort: controller}
    {{- end }}
    - {name: http, port: 8001, targetPort: http}
    - {name: redis, port: 6379, targetPort: redis}
    - {name: redis-cluster, port: 7002, targetPort: redis-cluster}
    - {name: sentinel, port: 26379, targetPort: sentinel}
{{- range $role := ternary (list "controller" "worker") (list "node") (empty $serves) }}
{{- $own := get $.Values $role }}
{{- $hasData := ne $role "controller" }}
{{- $name := printf "%s-%s" $release $role }}
{{- $labels := include "quorate.selector" (list $ $role) }}
{{- $ports := ternary (dict "http" 8001 "redis" 7001 "redis-cluster" 7002 "sentinel" 26379) (dict "http" 8000) $hasData }}
{{- $env := dict "ALLOWED_HOSTS" (replace "@" (ternary $release $name $hasData) "@,@.$(NAMESPACE),@.$(NAMESPACE).svc,@.$(NAMESPACE).svc.cluster.local") }}
{{- $fields := dict "MACHINE" "spec.nodeName" }}
{{- if $hasData }}
  {{- /* Kubernetes 1.35 and later copy this label from the node; before that it is empty. */}}
  {{- $_ := merge $fields (dict "POD_IP" "status.podIP" "ZONE" "metadata.labels['topology.kubernetes.io/zone']") }}
  {{- /* Replication does not wait for the DNS. */}}
  {{- $_ = set $env "ADVERTISE_PEER" "$(POD_IP):9001" }}
  {{- /* A network policy cannot allow the default, any free port. */}}
  {{- if $hasPolicy }}{{ $_ = set $env "REPLICA_PORT" 7003 }}{{ end }}
{{- end }}
{{- if $serves }}
  {{- $ports = merge (dict "controller" 8000 "redis" 6379) $ports }}
  {{- $_ := merge $env (dict "JOIN" (include "quorate.controllers" $) "ADDRESS" "http://$(ID).$(DOMAIN):8000") }}
  {{- /* Longer than the longest back-off between restarts, so that waiting pods meet. */}}
  {{- $_ = merge $env (dict "START_TIMEOUT" "10m") }}
  {{- $_ = merge $env (dict "PASSWORD_FILE" "/secrets/password" "SECRET_FILE" "/secrets/secret") }}
  {{- if $own.tlsSecret }}{{ $_ = merge $env (dict "TLS_CERT_FILE" "/secrets/tls.crt" "TLS_KEY_FILE" "/secrets/tls.key") }}{{ end }}
{{- else if $hasData }}
  {{- $_ := set $env "CONTROLLER" (include "quorate.controllers" $) }}
  {{- $_ = set $env "ADDRESS" (printf "http://$(ID).%s.$(NAMESPACE).svc:8001" $name) }}
  {{- if $.Values.redisProfile }}{{ $_ = merge $env (dict "REDIS_PROFILE" "yes" "REDIS_PORT" 7001 "SENTINEL_PORT" 26379) }}{{ end }}
{{- else }}
  {{- $members := list }}
  {{- range until (int $own.replicas) }}{{ $members = append $members (printf "%s-%d@%s-%d.$(DOMAIN):8000:9000" $name . $name .) }}{{ end }}
  {{- $_ := merge $env (dict "CONTROLLERS" (join "," $members) "JOIN" "auto") }}
  {{- if $.Values.auth.secret }}{{ $_ = set $env "ADMIN_PASSWORD_FILE" "/secrets/admin-password" }}{{ end }}
{{- end }}
{{- if and $.Values.auth.secret (eq (lower (toString $.Values.auth.security)) "required") }}{{ $_ := set $env "REQUIRE_AUTH" "yes" }}{{ end }}
{{- if and (not $serves) (include "quorate.isOpen" $) }}{{ $_ := set $env "PROTECTED_MODE" "no" }}{{ end }}
{{- /* The image binds every IPv4 address. */}}
{{- if hasPrefix "[" (toString (dig "settings" "ADVERTISE_PEER" "" (get $.Values (include "quorate.dataRole" $)))) }}{{ $_ := set $env "HOST" "::" }}{{ end }}
{{- if $.Values.tls.enabled }}{{ $_ := set $env "TLS_DIR" "/secrets" }}{{ end }}
{{- if or $backup.s3 $backup.s3Secret }}{{ $_ := set $env "BACKUP_S3_FILE" "/secrets/s3" }}{{ end }}
{{- if $backup.keySecret }}{{ $_ := set $env "BACKUP_KEY_FILE" "/secrets/backup-key" }}{{ end }}
{{- range $key, $value := $own.settings }}{{ $_ := set $env $key $value }}{{ $_ = unset $fields $key }}{{ end }}
---
apiVersion: v1
kind: Service
{{ include "quorate.metadata" (dict "root" $ "name" $name "labels" (fromJson $labels)) }}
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
{{ include "quorate.metadata" (dict "root" $ "name" $name) }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "quorate.metadata" (dict "root" $ "name" $name "annotations" (dict "quorate.io/revision" (include "quorate.revision" $))) }}
spec:
  serviceName: {{ $name }}
  replicas: {{ $own.replicas }}
  # The first pod cannot become ready without the others.
  podManagementPolicy: Parallel
  # {{ $release }}-rollout replaces the pods. The null removes the default of an earlier strategy.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {{ $labels }}
  template:
    {{- /* A node without a zone label is ignored by both spread constraints, so an anti-affinity spreads the pods too. */}}
    {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (fromJson $labels)) }}
    {{- $affinity := dict "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $term))) }}
    {{- $spec := dict "serviceAccountName" $release "automountServiceAccountToken" false }}
    {{- include "quorate.pod" (dict "root" $ "component" $role "affinity" $affinity "spec" $spec) | nindent 4 }}
          args: [{{ if $serves }}serve{{ else }}{{ $role }}{{ end }}]
          env:
            - {name: ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- include "quorate.domain" $ | nindent 12 }}
            {{- range $key, $path := $fields }}
            - {name: {{ $key }}, valueFrom: {fieldRef: {fieldPath: {{ quote $path }}}}}
            {{- end }}
            {{- range $key, $value := $env }}
            - {name: {{ $key }}, value: {{ include "quorate.string" $value }}}
            {{- end }}
          ports:
            {{- range $key, $port := $ports }}
            - {name: {{ $key }}, containerPort: {{ $port }}}
            {{- end }}
            - {name: peer, containerPort: {{ add $ports.http 1000 }}}
            {{- if $serves }}
            - {name: controller-peer, containerPort: 9000}
            {{- end }}
          startupProbe: {httpGet: {path: /livez, port: http, scheme: {{ $scheme }}}, periodSeconds: 2, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /livez, port: http, scheme: {{ $scheme }}}, timeoutSeconds: 5, failureThreshold: 6}
          # A rollout continues when the pod has caught up and its old address has left the DNS caches.
          readinessProbe: {httpGet: {path: {{ ternary "/trafficz" "/rolloutz" $hasData }}, port: http, scheme: {{ $scheme }}}, initialDelaySeconds: 30, periodSeconds: 2, timeoutSeconds: 2}
          {{- if $hasData }}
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
      topologySpreadConstraints:
        {{- range $key, $rule := dict "topology.kubernetes.io/zone" $.Values.spread.zones "kubernetes.io/hostname" $.Values.spread.nodes }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ $rule }}
          labelSelector:
            matchLabels: {{ $labels }}
        {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $hasSecrets }}
        - name: secrets
          projected:
            defaultMode: 288 # 0440
            sources:
              {{- if $serves }}
              - secret: {name: {{ include "quorate.secret" $ | quote }}, items: [{key: password, path: password}, {key: secret, path: secret}]}
              {{- with $own.tlsSecret }}
              - secret: {name: {{ include "quorate.string" . }}, items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}]}
              {{- end }}
              {{- end }}
              {{- range compact (list (ternary "" $.Values.auth.secret $hasData) $backup.s3Secret $backup.keySecret) | uniq }}
              - secret: {name: {{ include "quorate.string" . }}}
              {{- end }}
              {{- if $backup.s3 }}
              - configMap: {name: {{ $release }}-s3}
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
