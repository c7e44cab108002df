# One job is one cluster. Only its active controller reports workers and partitions, hence the sums.
# Where the remedy depends on the cluster, it comes from quorate_finding, so it is the one that 'quorate status' prints.
groups:
  - name: quorate
    rules:
      - alert: QuorateNoActiveController
        # Controllers that are down report nothing, so a cluster is detected by its workers, or by the controllers that
        # its job scraped within the last day.
        expr: >
          group by (job) (quorate_disk_low or (last_over_time(quorate_controller_active[1d]) and on (job) up))
          unless on (job) quorate_controller_active > 0
          or on () absent(quorate_controller_active)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No controller is active: failover and re-replication are suspended."}
      - alert: QuoratePartitionsLeaderless
        expr: sum by (job) (quorate_partitions_leaderless) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: >-
            Some partitions have no leader, so their keys are unavailable.
            {{ range printf `quorate_finding{job='%s',kind=~'down|partitions'}` $labels.job | query }}{{ .Labels.action }} {{ end }}
      - alert: QuorateSalvageAwaited
        expr: sum by (job) (quorate_salvage_awaited) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Recovery is incomplete. Run 'quorate salvage' to finish it."}
      - alert: QuorateWorkerDown
        expr: sum by (job) (quorate_workers_up) < sum by (job) (quorate_workers_registered)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            A worker is down.
            {{ range printf `quorate_finding{job='%s',kind=~'down'}` $labels.job | query }}{{ .Labels.action }} {{ end }}
      - alert: QuorateControllerDown
        expr: sum by (job) (quorate_controllers_up) < sum by (job) (quorate_controllers)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: >-
            A controller is down.
            {{ range printf `quorate_finding{job='%s',kind=~'down|controller'}` $labels.job | query }}{{ .Labels.action }} {{ end }}
      - alert: QuorateUnderReplicated
        expr: sum by (job) (quorate_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            Some partitions are under-replicated.
            {{ range printf `quorate_finding{job='%s',kind=~'down|partitions'}` $labels.job | query }}{{ .Labels.action }} {{ end }}
      - alert: QuorateWorkerDegraded
        expr: quorate_worker_degraded > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Worker {{ $labels.worker }} has a faulty {{ $labels.cause }}. 'quorate status' has the details; repair it, or drain the worker."}
      - alert: QuorateDiskLow
        expr: quorate_disk_low > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A disk is nearly full, and its worker rejects new values."}
      # A database that evicts is meant to be full. It exceeds its limit for long only if no key with a TTL is left.
      - alert: QuorateDatabaseFull
        expr: >-
          quorate_redis_database_bytes / ignoring (policy) quorate_redis_database_limit_bytes{policy="noeviction"} > 0.9
          or quorate_redis_database_bytes / ignoring (policy) quorate_redis_database_limit_bytes{policy=~"volatile-.*"} > 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Redis database {{ $labels.database }} is near its size limit, and has no keys that it may evict."}
      - alert: QuorateStoreBehind
        expr: avg_over_time(quorate_store_backlog_ratio[5m]) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "A worker cannot flush and compact as fast as clients write, so writes are throttled."}
      - alert: QuorateSnapshotsAborted
        expr: increase(quorate_snapshots_aborted_total[30m]) > 2.5
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Writes keep outrunning a snapshot, so a repair or drain does not finish."}
      - alert: QuorateReplicaDamaged
        expr: quorate_partitions_damaged > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A replica is corrupt. If this recurs, replace the disk."}
      - alert: QuorateIndexBehind
        expr: quorate_search_indexes_failed > 0 or quorate_search_lag_seconds > 30
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A search index has failed or lags by more than 30 seconds, so searches fail or wait."}
      - alert: QuorateRequestsFail
        expr: sum by (job) (rate(quorate_http_requests_seconds_count{route=~"/kv.*",status=~"5.."}[5m])) / sum by (job) (rate(quorate_http_requests_seconds_count{route=~"/kv.*"}[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "More than 1% of HTTP key requests fail."}
      - alert: QuorateCommandsRefused
        expr: sum by (job, reason) (increase(quorate_redis_refusals_total[15m])) > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Commands that Redis would run are refused ({{ $labels.reason }}). 'quorate top' shows them with their clients."}
      - alert: QuorateBackupBehind
        expr: sum by (job) (quorate_backup_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The backup lags by more than a minute. Run 'quorate backup status' for the reason."}
      - alert: QuorateMirrorBehind
        expr: quorate_mirror_lag_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A mirror lags by more than a minute."}
      - alert: QuorateCertificateEnds
        expr: quorate_tls_certificate_end_time_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A TLS certificate expires within two weeks."}
      - alert: QuorateOpen
        expr: sum by (job) (quorate_open) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Authentication is not required: any client that can reach the cluster has full access."}
