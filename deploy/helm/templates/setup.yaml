{{- $auth := .Values.auth }}
{{- if or (and $auth.secret $auth.security) .Values.monitoring.secret .Values.backup.target .Values.databases }}
# Applies the values that the cluster stores. A job cannot be changed, so other values make another.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-setup-{{ toJson (list .Values .Chart.Version) | sha256sum | trunc 8 }}
spec:
  activeDeadlineSeconds: 86400
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      {{- include "quorate.podSecurity" . | nindent 6 }}
      containers:
        - {{ include "quorate.container" . | indent 10 | trim }}
          command:
            - sh
            - -ec
            - |
              retry() { until "$@"; do sleep 5; done; }
              {{- if $auth.secret }}
              umask 077
              printf 'user=admin\npassword=%s\n' "$ADMIN_PASSWORD" >"$CREDENTIALS"
              {{- end }}
              {{- if and $auth.secret $auth.security }}
              retry quorate config set security {{ squote $auth.security }}
              {{- end }}
              # Wait for the workers: they bring the profile, which decides what a database number means.
              retry quorate upgrade --check
              {{- if .Values.redisProfile }}
              retry quorate config set redis-profile yes
              {{- end }}
              {{- if .Values.monitoring.secret }}
              retry quorate role set monitoring monitor
              retry quorate user set "$MONITORING_USER" --role monitoring --password-file /secrets/password
              {{- end }}
              {{- range $number, $limit := .Values.databases }}
              retry quorate database limit {{ squote $number }} {{ toJson $limit.size }} --policy {{ squote (default "noeviction" $limit.policy) }}
              {{- end }}
              {{- with .Values.backup.target }}
              retry quorate backup start {{ squote . }} --every {{ squote $.Values.backup.every }}
              {{- end }}
          env:
            {{- include "quorate.domain" . | nindent 12 }}
            - {name: CONTROLLER, value: {{ include "quorate.controllers" . | quote }}}
            {{- if .Values.tls.enabled }}
            - {name: CA_FILE, value: /secrets/ca.crt}
            {{- end }}
            {{- with $auth.secret }}
            - {name: CREDENTIALS, value: /tmp/credentials}
            - {name: ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: {{ . }}, key: admin-password}}}
            {{- end }}
            {{- with .Values.monitoring.secret }}
            - {name: MONITORING_USER, valueFrom: {secretKeyRef: {name: {{ . }}, key: username}}}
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
              {{- if .Values.tls.enabled }}
              - secret: {name: {{ .Release.Name }}-controller-0, items: [{key: ca.crt, path: ca.crt}]}
              {{- end }}
              {{- with .Values.monitoring.secret }}
              - secret: {name: {{ . }}}
              {{- end }}
{{- end }}
