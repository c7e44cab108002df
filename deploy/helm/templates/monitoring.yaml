{{- if .Values.monitoring.enabled }}
{{- if and .Values.auth.secret (not .Values.monitoring.secret) }}{{ fail "with auth.secret, monitoring requires monitoring.secret" }}{{ end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  # The alerts expect all nodes of a cluster in one job.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {app.kubernetes.io/name: {{ .Release.Name }}}
  endpoints:
    - port: http
      {{- if .Values.tls.enabled }}
      scheme: https
      tlsConfig:
        serverName: {{ .Release.Name }}
        ca: {secret: {name: {{ .Release.Name }}-controller-0, key: ca.crt}}
      {{- end }}
      {{- with .Values.monitoring.secret }}
      basicAuth:
        username: {name: {{ . }}, key: username}
        password: {name: {{ . }}, key: password}
      {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "alerts.yml" | nindent 2 }}
{{- end }}
