image: quorate:local
imagePullSecrets: []

# Behaves as Redis users expect, and answers Sentinel clients. The cluster stores this, so false does not turn it off again.
redisProfile: false

# Size limits by the clients' database numbers, such as {"1": {size: 200MiB, policy: allkeys-lru}}. The size "none" removes one.
databases: {}

controller:
  # 3 or 5. It cannot be changed later, nor can the storage of either role.
  replicas: 3
  cpu: 100m
  memory: 512Mi
  storage: 1Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  # Any settings, by the names of their environment variables. Kubernetes expands $(NAME) in a value; write $$ for $.
  settings:
    # A worker that returns within this time keeps its replicas.
    HEARTBEAT_TIMEOUT: 20s

worker:
  # Drain the highest pods before you lower this.
  replicas: 4
  cpu: 500m
  memory: 1Gi
  storage: 10Gi
  storageClass: ""
  nodeSelector: {}
  tolerations: []
  settings: {}

# What the scheduler does if it cannot spread the pods of a role evenly: ScheduleAnyway or DoNotSchedule.
spread:
  zones: ScheduleAnyway
  nodes: ScheduleAnyway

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
