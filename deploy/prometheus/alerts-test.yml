# promtool test rules alerts-test.yml: the cluster is healthy for 20 minutes, then every alert fires.
rule_files: [../helm/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'quorate_controller_active{job="q"}', values: 1+0x20 0+0x20}
      - {series: 'quorate_partitions_leaderless{job="q"}', values: 0+0x20 3+0x20}
      - {series: 'quorate_salvage_awaited{job="q"}', values: 0+0x20 1+0x20}
      - {series: 'quorate_workers_up{job="q"}', values: 4+0x20 3+0x20}
      - {series: 'quorate_workers_registered{job="q"}', values: 4+0x20 4+0x20}
      - {series: 'quorate_controllers_up{job="q"}', values: 3+0x20 2+0x20}
      - {series: 'quorate_controllers{job="q"}', values: 3+0x20 3+0x20}
      - {series: 'quorate_partitions_under_replicated{job="q"}', values: 0+0x20 9+0x20}
      - {series: 'quorate_disk_low{job="q"}', values: 0+0x20 1+0x20}
      - {series: 'quorate_worker_degraded{job="q",worker="w1",cause="disk"}', values: _x21 1+0x20}
      - {series: 'quorate_store_backlog_ratio{job="q"}', values: 0+0x17 0.9 0 0 0.6+0x20}
      - {series: 'quorate_snapshots_aborted_total{job="q"}', values: 0+0x10 2+0x9 3+1x20}
      - {series: 'quorate_partitions_damaged{job="q"}', values: 0+0x20 1+0x20}
      - {series: 'quorate_search_indexes_failed{job="q",instance="w1"}', values: 0+0x20 1+0x20}
      - {series: 'quorate_search_lag_seconds{job="q",instance="w2"}', values: 5+0x20 40+0x20}
      - {series: 'quorate_backup_lag_seconds{job="q"}', values: 2+0x20 90+0x20}
      - {series: 'quorate_mirror_lag_seconds{job="q"}', values: 0+0x20 90+0x20}
      - {series: 'quorate_tls_certificate_end_time_seconds{job="q"}', values: 9000000+0x20 90000+0x20}
      - {series: 'quorate_open{job="q"}', values: 0+0x20 1+0x20}
      - {series: 'quorate_redis_refusals_total{job="q",reason="unsupported"}', values: 0+0x20 1+1x20}
      - {series: 'quorate_finding{job="q",kind="down",action="Start it again."}', values: _x21 1+0x20}
      - {series: 'quorate_http_requests_seconds_count{job="q",route="/kv",status="200"}', values: 0+1000x41}
      - {series: 'quorate_http_requests_seconds_count{job="q",route="/kv",status="503"}', values: 0+1x20 100+100x20}
    promql_expr_test:
      - {eval_time: 20m, expr: ALERTS, exp_samples: []}
      - {eval_time: 21m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - {eval_time: 40m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [{value: 19}]}
    alert_rule_test:
      - eval_time: 40m
        alertname: QuorateWorkerDown
        exp_alerts:
          - exp_labels: {job: q, severity: warning}
            exp_annotations: {summary: "A worker is down. Start it again. "}
  - name: only a database that cannot evict is too full
    interval: 1m
    input_series:
      - {series: 'quorate_redis_database_bytes{database="0"}', values: 500+0x20}
      - {series: 'quorate_redis_database_bytes{database="1"}', values: 80+0x10 95+0x10}
      - {series: 'quorate_redis_database_limit_bytes{database="1",policy="noeviction"}', values: 100+0x20}
      - {series: 'quorate_redis_database_bytes{database="2"}', values: 102+0x20}
      - {series: 'quorate_redis_database_limit_bytes{database="2",policy="allkeys-lru"}', values: 100+0x20}
      - {series: 'quorate_redis_database_bytes{database="3"}', values: 98+0x10 102+0x10}
      - {series: 'quorate_redis_database_limit_bytes{database="3",policy="volatile-ttl"}', values: 100+0x20}
    promql_expr_test:
      - {eval_time: 10m, expr: 'ALERTS{alertname="QuorateDatabaseFull"}', exp_samples: []}
      - eval_time: 20m
        expr: count by (database) (ALERTS{alertname="QuorateDatabaseFull",alertstate="firing"})
        exp_samples: [{labels: '{database="1"}', value: 1}, {labels: '{database="3"}', value: 1}]
  - name: one of several clusters loses all controllers
    interval: 1m
    input_series:
      - {series: 'quorate_controller_active{job="healthy",instance="c1"}', values: 1+0x40}
      - {series: 'quorate_controller_active{job="healthy",instance="c2"}', values: 0+0x40}
      - {series: 'up{job="healthy"}', values: 1+0x40}
      - {series: 'quorate_controller_active{job="all-down"}', values: 1+0x20 stale}
      - {series: 'up{job="all-down"}', values: 1+0x20 0+0x20}
      - {series: 'quorate_disk_low{job="workers-only"}', values: 0+0x40}
      - {series: 'quorate_controller_active{job="retired"}', values: 1+0x20 stale}
      - {series: 'up{job="retired"}', values: 1+0x20 stale}
      - {series: 'up{job="another-program"}', values: 0+0x40}
    promql_expr_test:
      - eval_time: 40m
        expr: count by (job) (ALERTS{alertname="QuorateNoActiveController",alertstate="firing"})
        exp_samples: [{labels: '{job="all-down"}', value: 1}, {labels: '{job="workers-only"}', value: 1}]
