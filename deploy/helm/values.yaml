image: quorate:local
imagePullPolicy: ""
imagePullSecrets: []

# serve, the default: nodes that are both controller and worker, with a generated password.
# separate: controllers and workers, which need tls and auth, or else protectedMode: false.
# It cannot be changed later. If it is empty, the chart makes sure that it does not replace a release of the layout separate.
layout: ""

# The name of the service, and the prefix of all other names; at most 41 characters. It cannot be changed later.
# Default: the name of the release, followed in a subchart by that of the chart.
fullnameOverride: ""

# Size limits by the clients' database numbers, such as {"1": {size: 200MiB, policy: allkeys-lru}}. The size "none" removes one.
databases: {}

# The layout serve.
node:
  # At least 3. When you lower this, a job first drains the highest pods.
  replicas: 3
  cpu: 500m
  # Three times the data that is read regularly, and at least 512Mi more than that data. The cache takes what is unused.
  memory: 1Gi
  storage: 10Gi
  storageClass: ""
  # A secret with the keys password and secret. Default: the chart generates one, and keeps it.
  existingSecret: ""
  # A secret with the keys tls.crt and tls.key, with which the same ports also offer TLS to clients.
  tlsSecret: ""
  # Any settings, by the names of their environment variables. Kubernetes expands $(NAME) in a value; write $$ for $.
  settings:
    # A node that returns within this time keeps its replicas.
    HEARTBEAT_TIMEOUT: 20s

# The layout separate has the values from here to auth.
controller:
  # 3 or 5. It cannot be changed later, nor can the storage of either role.
  replicas: 3
  cpu: 100m
  memory: 512Mi
  storage: 1Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  settings:
    # A worker that returns within this time keeps its replicas.
    HEARTBEAT_TIMEOUT: 20s

worker:
  # When you lower this, a job first drains the highest pods.
  replicas: 4
  cpu: 500m
  memory: 1Gi
  storage: 10Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  settings: {}

# Behaves as Redis users expect, and answers Sentinel clients. The cluster stores this, so false does not turn it off again.
redisProfile: false

# false gives anyone who can reach the pods full access without a password.
protectedMode: true

tls:
  # Each pod needs a secret with its own name, and the keys ca.crt, tls.crt and tls.key.
  enabled: false

auth:
  # A secret whose key admin-password has the password of the user admin. Requires TLS.
  secret: ""
  # To change the password, name a new secret above, and the former one here. Both are valid until you remove this.
  previousSecret: ""
  # With a secret: required, so that no pod ever serves an anonymous client; optional; or "" to leave the setting alone.
  security: required

# The deployment that replaces outdated pods, and the jobs.
tools: {}

# For every pod. The same keys under node, controller, worker or tools add to these, or override them.
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# These override single fields of the chart's contexts, which satisfy the Pod Security level restricted and OpenShift's
# restricted-v2.
podSecurityContext: {}
securityContext: {}

# For every resource, and its pods.
commonAnnotations: {}
commonLabels: {}

# That of the nodes, controllers and workers.
serviceAccount:
  annotations: {}

service:
  type: ClusterIP
  annotations: {}
  loadBalancerSourceRanges: []

networkPolicy:
  # Only the release's own pods then reach the ports between nodes.
  enabled: false
  # Who may reach the other ports, as in the field "from" of a policy. Include Prometheus. Default: this namespace.
  clients: []

# What the scheduler does if it cannot spread the pods of a role evenly: ScheduleAnyway or DoNotSchedule.
spread:
  zones: ScheduleAnyway
  nodes: ScheduleAnyway

backup:
  # s3://bucket/path. Removing it does not stop a running backup.
  target: ""
  every: 6h
  # The lines of BACKUP_S3_FILE, such as {region: eu-west-1}. With role_arn, the pods use their web identity tokens.
  s3: {}
  audience: sts.amazonaws.com
  # Or a secret whose key s3 has that whole file, for static keys.
  s3Secret: ""
  # A secret whose key backup-key has the encryption key.
  keySecret: ""

monitoring:
  # A ServiceMonitor and the alerts, for the Prometheus Operator.
  enabled: false
  labels: {}
  # With authentication: a secret with the keys username and password. That user is created, with the grant monitor.
  secret: ""
