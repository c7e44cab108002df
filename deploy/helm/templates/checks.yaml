{{- /* Rejects values that contradict each other, or the release. */}}
{{- $serves := include "quorate.serves" . }}
{{- if not (has (include "quorate.layout" .) (list "serve" "separate")) }}{{ fail "layout must be serve or separate" }}{{ end }}
{{- if gt (len (default "" .Values.fullnameOverride)) 41 }}{{ fail "fullnameOverride must have at most 41 characters" }}{{ end }}
{{- $name := include "quorate.name" . }}
{{- $other := printf "%s-%s" $name (ternary "node" "worker" (empty $serves)) }}
{{- $keep := ternary "set layout=serve" "set layout=separate (and protectedMode=false if it has no password)" (empty $serves) }}
{{- if eq (dig "spec" "selector" "matchLabels" "app.kubernetes.io/name" "" (lookup "apps/v1" "StatefulSet" .Release.Namespace $other)) $name }}
  {{- fail (printf "this would replace the StatefulSet %s by an empty cluster, so nothing was changed. To keep the data, %s. For another layout, install another release" $other $keep) }}
{{- end }}
{{- if and .Release.IsInstall (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $other)) }}
  {{- fail (printf "this would start an empty cluster beside the volume claims data-%s-* of a former release, so nothing was changed. To use their data, %s. Otherwise delete them, or choose another name" $other $keep) }}
{{- end }}
{{- if and $serves (not .Values.layout) }}
  {{- $worker := .Values.worker }}
  {{- if or .Values.tls.enabled .Values.redisProfile (include "quorate.isOpen" .) (ne (int $worker.replicas) 4) $worker.settings $worker.storageClass }}
    {{- fail (printf "tls, auth, redisProfile, protectedMode and worker are values for separate controllers and workers, but the default layout is serve. For a release that has those, %s. Otherwise remove these values" $keep) }}
  {{- end }}
  {{- if and .Release.IsUpgrade (include "quorate.guessesLayout" .) }}
    {{- fail "the chart cannot look up the release that it upgrades: set layout=separate if it has controllers and workers, and otherwise layout=serve" }}
  {{- end }}
{{- end }}
{{- if $serves }}
  {{- if lt (int .Values.node.replicas) 3 }}{{ fail "node.replicas must be at least 3" }}{{ end }}
  {{- if or .Values.tls.enabled .Values.auth.secret }}{{ fail "tls and auth are for layout=separate; layout=serve always has a password, and mTLS between its nodes (see node.existingSecret and node.tlsSecret)" }}{{ end }}
{{- end }}
{{- if not (has (int .Values.controller.replicas) (list 3 5)) }}{{ fail "controller.replicas must be 3 or 5" }}{{ end }}
{{- if and .Values.auth.secret (not .Values.tls.enabled) }}{{ fail "auth.secret requires tls.enabled" }}{{ end }}
{{- $security := lower (toString (default "" .Values.auth.security)) }}
{{- if not (has $security (list "required" "optional" "off" "")) }}{{ fail "auth.security must be required, optional or an empty string" }}{{ end }}
{{- if and .Values.auth.previousSecret (not (and .Values.auth.secret .Values.auth.security)) }}{{ fail "auth.previousSecret requires auth.secret and auth.security" }}{{ end }}
{{- if not (or $serves (include "quorate.isOpen" .) (and .Values.auth.secret (eq $security "required"))) }}
  {{- range list .Values.controller .Values.worker }}
    {{- $settings := default dict .settings }}
    {{- if not (or (hasKey $settings "PROTECTED_MODE") (hasKey $settings "REQUIRE_AUTH")) }}
      {{- fail "these pods would have no password, so nothing was changed. For a new release, use layout=serve, which generates one. For layout=separate, set tls.enabled and auth.secret, with auth.security=required; an existing release also needs protectedMode=false until its pods are replaced. To serve anyone who can reach the pods without a password, set protectedMode=false instead" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $backup := .Values.backup }}
{{- if and $backup.s3 $backup.s3Secret }}{{ fail "set only one of backup.s3 and backup.s3Secret" }}{{ end }}
{{- if and $backup.target (not (or $backup.s3 $backup.s3Secret)) }}{{ fail "backup.target requires backup.s3 or backup.s3Secret" }}{{ end }}
