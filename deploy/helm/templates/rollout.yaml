{{- $release := include "quorate.name" . }}
{{- $name := printf "%s-rollout" $release }}
{{- $metadata := include "quorate.metadata" (dict "root" $ "name" $name) }}
{{- $sets := list (include "quorate.controllerSet" .) (printf "%s-%s" $release (include "quorate.dataRole" .)) | uniq | join ", " }}
{{- /*
Rendered manifests must not silently replace a release of the layout separate. Such a release has a binding of $name to $name,
and the role of a binding cannot be changed. So a guessed layout binds $name to another role, whose name the API server
prints when it refuses that. Argo CD applies both first, and Flux tries everything first, so that they change nothing else.
A known layout serve has another binding, and can therefore follow a guessed one.
*/}}
{{- $guesses := include "quorate.guessesLayout" . }}
{{- $role := ternary $name (printf "%s-releases-with-workers-must-set-layout=separate" $release) (empty $guesses) }}
{{- $binding := ternary $name (printf "%s-nodes" $name) (or (not (empty $guesses)) (empty (include "quorate.serves" .))) }}
{{- $first := ternary dict (dict "argocd.argoproj.io/sync-wave" "-1") (empty $guesses) }}
apiVersion: v1
kind: ServiceAccount
{{ $metadata }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "quorate.metadata" (dict "root" $ "name" $role "annotations" $first) }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: [{{ $sets }}]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "quorate.metadata" (dict "root" $ "name" $binding "annotations" $first) }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}}
---
# Replaces an outdated pod only while all others are ready. It is itself ready when all are ready and up to date, which
# makes Helm wait: Helm ignores a StatefulSet with the strategy OnDelete.
apiVersion: apps/v1
kind: Deployment
{{ $metadata }}
spec:
  # One at a time. With an image that does not start, no other pod is replaced.
  strategy: {type: Recreate}
  progressDeadlineSeconds: 86400
  selector:
    matchLabels: {{ include "quorate.selector" (list $ "rollout") }}
  template:
    {{- include "quorate.pod" (dict "root" $ "component" "rollout" "spec" (dict "serviceAccountName" $name)) | nindent 4 }}
          args: [rollout, --ready-file=/tmp/ready, --revision={{ include "quorate.revision" . }}, {{ $sets }}]
          readinessProbe: {exec: {command: [test, -e, /tmp/ready]}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 1}
          env:
            - {name: QUORATE_JAVA_OPTS, value: "-Xmx64m -XX:TieredStopAtLevel=1 -XX:-UsePerfData"}
          resources:
            requests: {cpu: 20m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
