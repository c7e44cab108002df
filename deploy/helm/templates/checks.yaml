{{- /* Rejects values that contradict each other, or the release. */}}
{{- $serves := include "quorate.serves" . }}
{{- if not (has (default "separate" .Values.layout) (list "serve" "separate")) }}{{ fail "layout must be serve or separate" }}{{ end }}
{{- if gt (len (default "" .Values.fullnameOverride)) 41 }}{{ fail "fullnameOverride must have at most 41 characters" }}{{ end }}
{{- $other := printf "%s-%s" (include "quorate.name" .) (ternary "node" "worker" (empty $serves)) }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" (lookup "apps/v1" "StatefulSet" .Release.Namespace $other)) .Release.Name }}
  {{- fail (printf "this would delete the StatefulSet %s and start an empty cluster: keep layout=%s, or install another release" $other (ternary "serve" "separate" (empty $serves))) }}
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
      {{- fail "these pods would have no password, so nothing was changed. For a new release, set layout=serve, which generates one. For layout=separate, set tls.enabled and auth.secret, with auth.security=required; an existing release also needs protectedMode=false until its pods are replaced. To serve anyone who can reach the pods without a password, set protectedMode=false instead" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $backup := .Values.backup }}
{{- if and $backup.s3 $backup.s3Secret }}{{ fail "set only one of backup.s3 and backup.s3Secret" }}{{ end }}
{{- if and $backup.target (not (or $backup.s3 $backup.s3Secret)) }}{{ fail "backup.target requires backup.s3 or backup.s3Secret" }}{{ end }}
