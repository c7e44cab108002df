# One job is one cluster. Only its active controller counts workers and partitions, hence the sums.
groups:
  - name: quorate
    rules:
      - alert: QuorateNoActiveController
        # Controllers that are down report nothing, so a cluster is known by its workers, or by the controllers that its
        # job had within the last day.
        expr: >
          group by (job) (quorate_disk_low or (last_over_time(quorate_controller_active[1d]) and on (job) up))
          unless on (job) quorate_controller_active > 0
          or on () absent(quorate_controller_active)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No controller is active, so nothing heals."}
      - alert: QuoratePartitionsLeaderless
        expr: sum by (job) (quorate_partitions_leaderless) > 0
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "Some keys cannot be read or written. quorate status says why."}
      - alert: QuorateSalvageAwaited
        expr: sum by (job) (quorate_salvage_awaited) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A recovery is half done. Run quorate salvage."}
      - alert: QuorateWorkerDown
        expr: sum by (job) (quorate_workers_up) < sum by (job) (quorate_workers_registered)
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A worker is down. Start it, or quorate forget it."}
      - alert: QuorateControllerDown
        expr: sum by (job) (quorate_controllers_up) < sum by (job) (quorate_controllers)
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A controller is down."}
      - alert: QuorateUnderReplicated
        expr: sum by (job) (quorate_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Replicas are missing. There may be too few workers."}
      - alert: QuorateDiskLow
        expr: quorate_disk_low > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A disk is nearly full, and its worker refuses new values."}
      - alert: QuorateReplicaDamaged
        expr: quorate_partitions_damaged > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Data does not read back. If that happens again, replace the disk."}
      - alert: QuorateRequestsFail
        expr: sum by (job) (rate(quorate_http_requests_seconds_count{route=~"/kv.*",status=~"5.."}[5m])) / sum by (job) (rate(quorate_http_requests_seconds_count{route=~"/kv.*"}[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "More than one request in a hundred fails."}
      - alert: QuorateBackupBehind
        expr: sum by (job) (quorate_backup_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The backup is behind. quorate backup status says why."}
      - alert: QuorateMirrorBehind
        expr: quorate_mirror_lag_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A mirror is behind."}
      - alert: QuorateCertificateEnds
        expr: quorate_tls_certificate_end_time_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A certificate ends within two weeks."}
      - alert: QuorateOpen
        expr: sum by (job) (quorate_open) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Whoever reaches the cluster may do everything."}
