{{- define "quorate.podSecurity" -}}
enableServiceLinks: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
securityContext:
  runAsNonRoot: true
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "quorate.container" -}}
name: quorate
image: {{ .Values.image | quote }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "quorate.domain" -}}
- {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
- {name: DOMAIN, value: {{ .Release.Name }}-controller.$(NAMESPACE).svc}
{{- end }}

{{/* A worker with a certificate uses TLS for these URLs too, but can still reach a controller that has none yet. */}}
{{- define "quorate.controllers" -}}
{{- range $i := until (int .Values.controller.replicas) }}{{ if $i }},{{ end }}http://{{ $.Release.Name }}-controller-{{ $i }}.$(DOMAIN):8000{{ end }}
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
