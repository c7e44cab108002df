{{- if .Values.monitoring.enabled }}
{{- if and .Values.auth.secret (not .Values.monitoring.secret) }}{{ fail "with auth.secret, monitoring requires monitoring.secret" }}{{ end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  # The alerts expect all nodes of a cluster in one job.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {app.kubernetes.io/name: {{ quote .Release.Name }}}
  endpoints:
    - port: http
      {{- if .Values.tls.enabled }}
      scheme: https
      tlsConfig:
        serverName: {{ quote .Release.Name }}
        ca: {secret: {name: {{ .Release.Name }}-controller-0, key: ca.crt}}
      {{- end }}
      {{- with .Values.monitoring.secret }}
      basicAuth:
        username: {name: {{ include "quorate.string" . }}, key: username}
        password: {name: {{ include "quorate.string" . }}, key: password}
      {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "alerts.yml" | nindent 2 }}
{{- end }}
