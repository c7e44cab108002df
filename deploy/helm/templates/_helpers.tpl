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
