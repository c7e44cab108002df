{{- $auth := .Values.auth }}
{{- if or (and $auth.secret $auth.security) .Values.monitoring.secret .Values.backup.target .Values.databases }}
# Applies the values that the cluster stores. A job cannot be changed, so other values make another.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-setup-{{ toJson (list .Values .Chart.Version) | sha256sum | trunc 8 }}
  labels: {app.kubernetes.io/name: {{ quote .Release.Name }}, app.kubernetes.io/component: setup}
spec:
  activeDeadlineSeconds: 86400
  # The script retries by itself; this is for a pod that is evicted.
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- include "quorate.podSecurity" . | nindent 6 }}
      containers:
        - {{ include "quorate.container" . | indent 10 | trim }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - sh
            - -ec
            - |
              # retry ATTEMPTS COMMAND...: exit code 9, a rejected password, uses up a sixth of the attempts.
              retry() {
                attempts=$1 used=0
                shift
                until "$@"; do
                  code=$?
                  used=$((used + (code == 9 ? attempts / 6 : 1)))
                  if [ $used -ge $attempts ]; then
                    echo "Giving up on: $*" >&2
                    [ $code != 9 ] || echo "The password of admin must be in auth.secret or auth.previousSecret." >&2
                    exit $code
                  fi
                  sleep 5
                done
              }
              # Enough attempts for all pods to start, or to be replaced in turn.
              rollout={{ add 360 (mul 24 (add .Values.controller.replicas .Values.worker.replicas)) }}
              {{- if $auth.secret }}
              umask 077
              login() { printf 'user=admin\npassword-file=%s\n' "$1" >"$CREDENTIALS"; }
              login /secrets/admin-password
              {{- end }}
              {{- if and $auth.secret $auth.security }}
              secure() {
                quorate config set security {{ include "quorate.word" $auth.security }} &&
                  quorate user set admin --password-file /secrets/admin-password{{ if $auth.previousSecret }} --retain-current-password{{ end }}
              }
              {{- if $auth.previousSecret }}
              rotate() {
                login /secrets/previous-password
                secure || { login /secrets/admin-password; secure; }
              }
              retry $rollout rotate
              login /secrets/admin-password
              {{- else }}
              retry $rollout secure
              {{- end }}
              {{- end }}
              # Wait for the workers: they bring the profile, which decides what a database number means.
              replicated() { report=$(quorate status) && echo "$report" && echo "$report" | grep -Eq 'all (healthy|replicated)'; }
              retry $rollout replicated
              {{- if .Values.redisProfile }}
              retry $rollout quorate config set redis-profile yes
              {{- end }}
              {{- if .Values.monitoring.secret }}
              retry 24 quorate role set monitoring monitor
              retry 24 quorate user set --role monitoring --password-file /secrets/password -- "$(cat /secrets/username)"
              {{- end }}
              {{- range $number, $limit := .Values.databases }}
              retry 24 quorate database limit --policy={{ include "quorate.word" (default "noeviction" $limit.policy) }} -- {{ include "quorate.word" $number }} {{ include "quorate.word" $limit.size }}
              {{- end }}
              {{- with .Values.backup.target }}
              retry 24 quorate backup start --every={{ include "quorate.word" $.Values.backup.every }} -- {{ include "quorate.word" . }}
              {{- end }}
          env:
            {{- include "quorate.domain" . | nindent 12 }}
            - {name: CONTROLLER, value: {{ include "quorate.controllers" . | quote }}}
            {{- if .Values.tls.enabled }}
            - {name: CA_FILE, value: /secrets/ca.crt}
            {{- end }}
            {{- if $auth.secret }}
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
              {{- if .Values.tls.enabled }}
              - secret: {name: {{ .Release.Name }}-controller-0, items: [{key: ca.crt, path: ca.crt}]}
              {{- end }}
              {{- with .Values.monitoring.secret }}
              - secret: {name: {{ include "quorate.string" . }}, items: [{key: username, path: username}, {key: password, path: password}]}
              {{- end }}
              {{- with $auth.secret }}
              - secret: {name: {{ include "quorate.string" . }}, items: [{key: admin-password, path: admin-password}]}
              {{- end }}
              {{- with $auth.previousSecret }}
              - secret: {name: {{ include "quorate.string" . }}, items: [{key: admin-password, path: previous-password}]}
              {{- end }}
{{- end }}
