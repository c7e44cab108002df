{{/*
With --reuse-values, the values are those of an earlier version of the chart, so templates allow newer ones to be missing.
*/}}

{{/* Values without the key are those of a chart that had only the layout separate. */}}
{{- define "quorate.layout" -}}
{{ ternary (default "serve" .Values.layout) "separate" (hasKey .Values "layout") }}
{{- end }}

{{/* Not empty for the layout serve. */}}
{{- define "quorate.serves" -}}
{{ if eq (include "quorate.layout" .) "serve" }}yes{{ end }}
{{- end }}

{{/*
Not empty if the layout is the default, and the chart cannot see whether a release has the other one, as under helm template.
An API server answers the lookup with a list, even if that has no items.
*/}}
{{- define "quorate.guessesLayout" -}}
{{ if and (include "quorate.serves" .) (not .Values.layout) (not (lookup "apps/v1" "StatefulSet" .Release.Namespace "")) }}yes{{ end }}
{{- end }}

{{/* Not empty if the values of the layout separate ask for clients without a password. */}}
{{- define "quorate.isOpen" -}}
{{- $isOptional := and .Values.auth.secret (has (lower (toString .Values.auth.security)) (list "optional" "off")) }}
{{- if or $isOptional (has (lower (toString .Values.protectedMode)) (list "false" "no")) }}yes{{ end }}
{{- end }}

{{/*
The prefix of all names. Kubernetes labels a pod with its StatefulSet's name and 11 more characters, within 63, which leaves
41 before "-controller". A release that already has pods under its plain name keeps it, and with it its volumes.
*/}}
{{- define "quorate.name" -}}
{{- $name := ternary (printf "%s-%s" .Release.Name (lower .Chart.Name)) .Release.Name (contains "/charts/" .Template.BasePath) }}
{{- if gt (len $name) 41 }}{{ $name = printf "%s-%s" (trunc 32 $name | trimSuffix "-") (sha256sum $name | trunc 8) }}{{ end }}
{{- if ne $name .Release.Name }}
  {{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-controller" .Release.Name) }}
  {{- $isOurs := eq (first (dig "spec" "template" "spec" "containers" (list dict) $set) | dig "name" "") "quorate" }}
  {{- if and $isOurs (or (le (len .Release.Name) 41) (dig "status" "replicas" 0 $set)) }}{{ $name = .Release.Name }}{{ end }}
{{- end }}
{{- default $name .Values.fullnameOverride }}
{{- end }}

{{/* Changes with any value. */}}
{{- define "quorate.revision" -}}
{{ toJson (list .Values .Chart.Version) | sha256sum | trunc 8 }}
{{- end }}

{{/* The labels that select the pods of a component. Takes (list $ component). */}}
{{- define "quorate.selector" -}}
{{ toJson (dict "app.kubernetes.io/name" (include "quorate.name" (first .)) "app.kubernetes.io/component" (last .)) }}
{{- end }}

{{/* Merges a list of maps into one of strings. Earlier maps win. */}}
{{- define "quorate.strings" -}}
{{- $all := dict }}
{{- range reverse . }}{{ range $key, $value := . }}{{ $_ := set $all $key (include "quorate.text" $value) }}{{ end }}{{ end }}
{{- toJson $all }}
{{- end }}

{{/* Takes (dict "root" $ "name" ...), with optional "labels" and "annotations". */}}
{{- define "quorate.metadata" -}}
metadata:
  {{- with .name }}
  name: {{ quote . }}
  {{- end }}
  {{- with include "quorate.strings" (list .labels .root.Values.commonLabels) | fromJson }}
  labels: {{ toJson . }}
  {{- end }}
  {{- with include "quorate.strings" (list .annotations .root.Values.commonAnnotations) | fromJson }}
  annotations: {{ toJson . }}
  {{- end }}
{{- end }}

{{/* A security context. Takes (list defaults overrides...); null removes a field. */}}
{{- define "quorate.context" -}}
{{- $all := dict }}
{{- range . }}{{ range $key, $value := . }}
  {{- if kindIs "invalid" $value }}{{ $_ := unset $all $key }}{{ else }}{{ $_ := set $all $key $value }}{{ end }}
{{- end }}{{ end }}
{{- toJson $all }}
{{- end }}

{{/*
What all pods have in common. It ends within the first container, whose further fields are indented by six spaces.
Takes (dict "root" $ "component" ...), with optional "affinity" and "spec", further fields of the pod.
*/}}
{{- define "quorate.pod" -}}
{{- $all := .root.Values }}
{{- $own := default dict (get $all (ternary .component "tools" (has .component (list "node" "controller" "worker")))) }}
{{- $labels := include "quorate.strings" (list (include "quorate.selector" (list .root .component) | fromJson) $own.podLabels $all.podLabels) | fromJson }}
{{- $annotations := include "quorate.strings" (list $own.podAnnotations $all.podAnnotations) | fromJson }}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- /* OpenShift assigns the user and the group, and rejects any other. */}}
{{- if not (.root.Capabilities.APIVersions.Has "security.openshift.io/v1") }}{{ $_ := set $context "fsGroup" 10001 }}{{ end }}
{{- $container := dict "readOnlyRootFilesystem" true "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) }}
{{- include "quorate.metadata" (dict "root" .root "labels" $labels "annotations" $annotations) }}
spec:
  {{- range $key, $value := .spec }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  enableServiceLinks: false
  securityContext: {{ include "quorate.context" (list $context $all.podSecurityContext $own.podSecurityContext) }}
  {{- with $all.imagePullSecrets }}
  imagePullSecrets: {{ toJson . }}
  {{- end }}
  {{- with default $all.priorityClassName $own.priorityClassName }}
  priorityClassName: {{ include "quorate.string" . }}
  {{- end }}
  {{- with include "quorate.strings" (list $own.nodeSelector $all.nodeSelector) | fromJson }}
  nodeSelector: {{ toJson . }}
  {{- end }}
  {{- with concat (default list $all.tolerations) (default list $own.tolerations) }}
  tolerations: {{ toJson . }}
  {{- end }}
  {{- with mergeOverwrite (default dict .affinity) (deepCopy (default dict $all.affinity)) (deepCopy (default dict $own.affinity)) }}
  affinity: {{ toJson . }}
  {{- end }}
  containers:
    - name: quorate
      image: {{ quote $all.image }}
      {{- with $all.imagePullPolicy }}
      imagePullPolicy: {{ . }}
      {{- end }}
      securityContext: {{ include "quorate.context" (list $container $all.securityContext $own.securityContext) }}
{{- end }}

{{/* The StatefulSet that has the controllers, and the component that has the data. */}}
{{- define "quorate.controllerSet" -}}
{{ include "quorate.name" . }}-{{ if include "quorate.serves" . }}node{{ else }}controller{{ end }}
{{- end }}
{{- define "quorate.dataRole" -}}
{{ if include "quorate.serves" . }}node{{ else }}worker{{ end }}
{{- end }}

{{- define "quorate.domain" -}}
- {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
- {name: DOMAIN, value: {{ include "quorate.controllerSet" . }}.$(NAMESPACE).svc}
{{- end }}

{{/* A worker with a certificate uses TLS for these URLs too, but can still reach a controller that has none yet. */}}
{{- define "quorate.controllers" -}}
{{- $set := include "quorate.controllerSet" . }}
{{- range $i := until (ternary 3 (int .Values.controller.replicas) (hasSuffix "-node" $set)) }}{{ if $i }},{{ end }}http://{{ $set }}-{{ $i }}.$(DOMAIN):8000{{ end }}
{{- end }}

{{/* The secret of the layout serve. */}}
{{- define "quorate.secret" -}}
{{ default (printf "%s-auth" (include "quorate.name" .)) .Values.node.existingSecret }}
{{- end }}

{{/* In the layout separate, the start of a job's script, which makes its commands those of an administrator. */}}
{{- define "quorate.login" -}}
{{- if .Values.auth.secret -}}
umask 077
login() { printf 'user=admin\npassword-file=%s\n' "$1" >"$CREDENTIALS"; }
login /secrets/admin-password
{{- end }}
{{- end }}

{{/* The rest of a job's pod, after its command. Takes (dict "root" $ "secrets" (list projections...) "optional" bool). */}}
{{- define "quorate.client" -}}
{{- $values := .root.Values }}
{{- $serves := include "quorate.serves" .root }}
{{- $secrets := default list .secrets }}
{{- if $values.tls.enabled }}{{ $secrets = append $secrets (dict "name" (printf "%s-0" (include "quorate.controllerSet" .root)) "items" (list (dict "key" "ca.crt" "path" "ca.crt"))) }}{{ end }}
{{- if $serves }}{{ $secrets = append $secrets (dict "name" (include "quorate.secret" .root) "items" (list (dict "key" "password" "path" "admin-password"))) }}{{ end }}
{{- with $values.auth.secret }}{{ $secrets = append $secrets (dict "name" (include "quorate.text" .) "items" (list (dict "key" "admin-password" "path" "admin-password"))) }}{{ end }}
      terminationMessagePolicy: FallbackToLogsOnError
      env:
        {{- include "quorate.domain" .root | nindent 8 }}
        - {name: CONTROLLER, value: {{ include "quorate.controllers" .root | quote }}}
        {{- if $values.tls.enabled }}
        - {name: CA_FILE, value: /secrets/ca.crt}
        {{- end }}
        {{- if $serves }}
        - {name: PASSWORD_FILE, value: /secrets/admin-password}
        {{- else if $values.auth.secret }}
        - {name: CREDENTIALS, value: /tmp/credentials}
        {{- end }}
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: secrets, mountPath: /secrets, readOnly: true}
  volumes:
    - {name: tmp, emptyDir: {}}
    - name: secrets
      projected:
        defaultMode: 288 # 0440
        sources:
          {{- range $secrets }}
          - secret: {{ toJson (set . "optional" $.optional) }}
          {{- end }}
{{- end }}

{{/* A value as one word of a container's shell command. Kubernetes expands $(NAME) there, and turns $$ into $. */}}
{{- define "quorate.word" -}}
'{{ include "quorate.text" . | replace "'" "'\\''" | replace "$" "$$" | trim }}'
{{- end }}

{{/* A string as it is, and a number without an exponent. */}}
{{- define "quorate.text" -}}
{{ ternary . (toJson .) (kindIs "string" .) }}
{{- end }}

{{/* A value as a YAML string, even if it looks like a number or a boolean. */}}
{{- define "quorate.string" -}}
{{ include "quorate.text" . | toJson }}
{{- end }}
