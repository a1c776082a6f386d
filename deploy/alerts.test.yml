# Tests of alerts.yml with its real durations: `promtool test rules alerts.test.yml`.
# Each check lists all alerts that fire at that time. `0+10x3` means the values 0, 10, 20 and 30.
rule_files:
  - alerts.yml
evaluation_interval: 1m

tests:
  - name: a healthy node just inside every threshold, with one short outage, causes no alert
    interval: 1m
    input_series:
      - series: 'up{cluster="main", instance="a", job="throng"}'
        values: '1x9 0 1x20'
      - series: 'throng_router_up{cluster="main", instance="a", job="throng"}'
        values: '1x9 0 1x20'
      - series: 'throng_shards_leaderless{cluster="main", instance="a", job="throng"}'
        values: '0x9 64 0x20'
      - series: 'throng_busy{cluster="main", instance="a", job="throng"}'
        values: '0x9 1 0x20'
      - series: 'throng_objective_seconds{cluster="main", instance="a", job="throng"}'
        values: '0.05x30'
      - series: 'throng_objective_ratio{cluster="main", instance="a", job="throng"}'
        values: '0.999x30'
      - series: 'throng_messages_total{cluster="main", instance="a", job="throng"}'
        values: '0+1000x30'
      - series: 'throng_messages_late_total{cluster="main", instance="a", job="throng"}'
        values: '0+5x30'
      - series: 'throng_refusals_total{cluster="main", instance="a", job="throng", reason="busy"}'
        values: '0+900x30'
      - series: 'throng_messages_refused_total{cluster="main", instance="a", job="throng"}'
        values: '0+9x30'
      - series: 'throng_refusals_total{cluster="main", instance="a", job="throng", reason="rate_limited"}'
        values: '0+500x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="0.05"}'
        values: '0+991x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="0.1"}'
        values: '0+1000x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="+Inf"}'
        values: '0+1000x30'
      - series: 'throng_loop_delay_seconds_bucket{cluster="main", instance="a", job="throng", loop="router", le="0.05"}'
        values: '0+991x30'
      - series: 'throng_loop_delay_seconds_bucket{cluster="main", instance="a", job="throng", loop="router", le="0.1"}'
        values: '0+1000x30'
      - series: 'throng_loop_delay_seconds_bucket{cluster="main", instance="a", job="throng", loop="router", le="+Inf"}'
        values: '0+1000x30'
      - series: 'throng_disk_free_bytes{cluster="main", instance="a", job="throng"}'
        values: '21x30'
      - series: 'throng_disk_size_bytes{cluster="main", instance="a", job="throng"}'
        values: '100x30'
      - series: 'throng_memory_bytes{cluster="main", instance="a", job="throng"}'
        values: '59x30'
      - series: 'throng_memory_limit_bytes{cluster="main", instance="a", job="throng"}'
        values: '100x30'
      - series: 'throng_peer_certificate_expiry_seconds{cluster="main", instance="a", job="throng"}'
        values: '605000x30'
    promql_expr_test:
      - { eval_time: 10m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - { eval_time: 11m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - { eval_time: 30m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }

  - name: an idle node causes no alert
    interval: 1m
    input_series:
      - series: 'throng_objective_seconds{cluster="main", instance="a", job="throng"}'
        values: '0.05x30'
      - series: 'throng_objective_ratio{cluster="main", instance="a", job="throng"}'
        values: '0.999x30'
      - series: 'throng_messages_total{cluster="main", instance="a", job="throng"}'
        values: '0x30'
      - series: 'throng_messages_late_total{cluster="main", instance="a", job="throng"}'
        values: '0x30'
      - series: 'throng_refusals_total{cluster="main", instance="a", job="throng", reason="busy"}'
        values: '0x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="0.05"}'
        values: '0x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="0.1"}'
        values: '7x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="+Inf"}'
        values: '7x30'
    promql_expr_test:
      - { eval_time: 30m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }

  - name: outages fire after a minute and end with their cause
    interval: 1m
    input_series:
      - series: 'up{cluster="main", instance="a", job="throng"}'
        values: '1x9 0x4 1'
      - series: 'throng_router_up{cluster="main", instance="a", job="throng"}'
        values: '1x9 0x4 1'
      - series: 'throng_shards_leaderless{cluster="main", instance="a", job="throng"}'
        values: '0x9 3x4 0'
      - series: 'throng_busy{cluster="main", instance="a", job="throng"}'
        values: '0x9 1x4 0'
      - series: 'throng_database_up{cluster="main", instance="a", job="throng"}'
        values: '1x9 0x4 1'
    promql_expr_test:
      - { eval_time: 10m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 11m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongNodeDown"}', value: 1 }
          - { labels: '{alertname="ThrongRouterStalled"}', value: 1 }
          - { labels: '{alertname="ThrongShardsWithoutLeader"}', value: 1 }
          - { labels: '{alertname="ThrongNodeBusy"}', value: 1 }
          - { labels: '{alertname="ThrongDatabaseDown"}', value: 1 }
      - { eval_time: 15m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }

  - name: limits fire after five minutes
    interval: 1m
    input_series:
      - series: 'throng_disk_free_bytes{cluster="main", instance="a", job="throng"}'
        values: '50x9 19x10'
      - series: 'throng_disk_size_bytes{cluster="main", instance="a", job="throng"}'
        values: '100x20'
      - series: 'throng_memory_bytes{cluster="main", instance="a", job="throng"}'
        values: '10x9 61x10'
      - series: 'throng_memory_limit_bytes{cluster="main", instance="a", job="throng"}'
        values: '100x20'
      - series: 'throng_machine_memory_bytes{cluster="main", instance="a", job="throng"}'
        values: '1000x20'
      - series: 'throng_peer_certificate_expiry_seconds{cluster="main", instance="a", job="throng"}'
        values: '700000x9 604000x10'
    promql_expr_test:
      - { eval_time: 14m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 15m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongDiskAlmostFull"}', value: 1 }
          - { labels: '{alertname="ThrongMemoryHigh"}', value: 1 }
          - { labels: '{alertname="ThrongCertificateExpiring"}', value: 1 }

  - name: a public certificate fires if it is missing or its renewal is overdue
    interval: 1m
    input_series:
      - { series: 'throng_public_certificate_expiry_seconds{name="missing"}', values: '0x10' }
      - { series: 'throng_public_certificate_life_seconds{name="missing"}', values: '0x10' }
      - { series: 'throng_public_certificate_expiry_seconds{name="overdue"}', values: '1123200x10' }
      - { series: 'throng_public_certificate_life_seconds{name="overdue"}', values: '7776000x10' }
      - { series: 'throng_public_certificate_expiry_seconds{name="short"}', values: '172800x10' }
      - { series: 'throng_public_certificate_life_seconds{name="short"}', values: '518400x10' }
      - { series: 'throng_public_certificate_expiry_seconds{name="long"}', values: '1296000x10' }
      - { series: 'throng_public_certificate_life_seconds{name="long"}', values: '31536000x10' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (name) (ALERTS{alertname="ThrongPublicCertificateExpiring", alertstate="firing"})
        exp_samples:
          - { labels: '{name="missing"}', value: 1 }
          - { labels: '{name="overdue"}', value: 1 }

  - name: probes fire only if all probers of a node agree
    interval: 1m
    input_series:
      - { series: 'throng_probes_total{cluster="main", instance="a", node="3", outcome="late"}', values: '0+12x10' }
      - { series: 'throng_probes_total{cluster="main", instance="a", node="3", outcome="in_time"}', values: '0+36x10' }
      - { series: 'throng_probes_total{cluster="main", instance="b", node="3", outcome="lost"}', values: '0+48x10' }
      - { series: 'throng_probes_total{cluster="main", instance="a", node="2", outcome="lost"}', values: '0+48x10' }
      - { series: 'throng_probes_total{cluster="main", instance="c", node="2", outcome="lost"}', values: '0x10' }
      - { series: 'throng_probes_total{cluster="main", instance="c", node="2", outcome="in_time"}', values: '0+48x10' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongProbesFail", node="3"}', value: 1 }

  - name: probes blame no running node while a shard has no leader
    interval: 1m
    input_series:
      - { series: 'throng_probes_total{cluster="main", instance="a", node="3", outcome="lost"}', values: '0+48x10' }
      - { series: 'throng_probes_total{cluster="main", instance="a", node="2", outcome="lost"}', values: '0+48x10' }
      - { series: 'throng_node_info{cluster="main", instance="c", node="3"}', values: '1x10' }
      - { series: 'throng_shards_leaderless{cluster="main", instance="a"}', values: '1x10' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (node) (ALERTS{alertname="ThrongProbesFail", alertstate="firing"})
        exp_samples:
          - { labels: '{node="2"}', value: 1 }

  - name: without a limit, the memory of the machine counts
    interval: 1m
    input_series:
      - series: 'throng_memory_bytes{cluster="main", instance="a", job="throng"}'
        values: '610x10'
      - series: 'throng_machine_memory_bytes{cluster="main", instance="a", job="throng"}'
        values: '1000x10'
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongMemoryHigh"}', value: 1 }

  - name: 2 % of slow syncs, late timers and refusals fire after five minutes
    interval: 1m
    input_series:
      - series: 'throng_objective_seconds{cluster="main", instance="a", job="throng"}'
        values: '0.05x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="0.05"}'
        values: '0+980x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="0.1"}'
        values: '0+1000x30'
      - series: 'throng_log_sync_seconds_bucket{cluster="main", instance="a", job="throng", le="+Inf"}'
        values: '0+1000x30'
      - series: 'throng_loop_delay_seconds_bucket{cluster="main", instance="a", job="throng", loop="router", le="0.05"}'
        values: '0+980x30'
      - series: 'throng_loop_delay_seconds_bucket{cluster="main", instance="a", job="throng", loop="router", le="0.1"}'
        values: '0+1000x30'
      - series: 'throng_loop_delay_seconds_bucket{cluster="main", instance="a", job="throng", loop="router", le="+Inf"}'
        values: '0+1000x30'
      - series: 'throng_messages_total{cluster="main", instance="a", job="throng"}'
        values: '0+980x30'
      - series: 'throng_messages_refused_total{cluster="main", instance="a", job="throng"}'
        values: '0+20x30'
    promql_expr_test:
      - { eval_time: 5m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 6m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongLogSyncSlow"}', value: 1 }
          - { labels: '{alertname="ThrongLoopLate"}', value: 1 }
          - { labels: '{alertname="ThrongSendsRefused"}', value: 1 }

  - name: refused retries fire if no message is stored
    interval: 1m
    input_series:
      - series: 'throng_messages_total{cluster="main", instance="a", job="throng"}'
        values: '500x30'
      - series: 'throng_messages_refused_total{cluster="main", instance="a", job="throng"}'
        values: '3x30'
      - series: 'throng_refusals_total{cluster="main", instance="a", job="throng", reason="busy"}'
        values: '0+20x30'
    promql_expr_test:
      - eval_time: 6m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongSendsRefused"}', value: 1 }

  - name: after six good hours, 10 % of late messages fire within a quarter of an hour
    interval: 1m
    input_series:
      - series: 'throng_objective_ratio{cluster="main", instance="a", job="throng"}'
        values: '0.999x420'
      - series: 'throng_messages_total{cluster="main", instance="a", job="throng"}'
        values: '0+1000x420'
      - series: 'throng_messages_late_total{cluster="main", instance="a", job="throng"}'
        values: '0x360 100+100x14 1500x44'
    promql_expr_test:
      - { eval_time: 6h10m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 6h11m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongErrorBudgetBurn"}', value: 1 }
      - { eval_time: 6h21m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }

  - name: after six good hours, 1 % of late messages fire within four hours
    interval: 1m
    input_series:
      - series: 'throng_objective_ratio{cluster="main", instance="a", job="throng"}'
        values: '0.999x600'
      - series: 'throng_messages_total{cluster="main", instance="a", job="throng"}'
        values: '0+1000x600'
      - series: 'throng_messages_late_total{cluster="main", instance="a", job="throng"}'
        values: '0x360 10+10x239'
    promql_expr_test:
      - { eval_time: 9h30m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 9h45m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongErrorBudgetBurn"}', value: 1 }

  - name: a minute of guessed passwords fires, but the mistakes of many users or of few do not
    interval: 1m
    input_series:
      - series: 'throng_logins_total{cluster="main", instance="attacked", job="throng", outcome="accepted"}'
        values: '0+10x20'
      - series: 'throng_logins_total{cluster="main", instance="attacked", job="throng", outcome="busy"}'
        values: '0x9 1000x10'
      - series: 'throng_logins_total{cluster="main", instance="large", job="throng", outcome="accepted"}'
        values: '0+600x20'
      - series: 'throng_logins_total{cluster="main", instance="large", job="throng", outcome="wrong"}'
        values: '0+200x20'
      - series: 'throng_logins_total{cluster="main", instance="small", job="throng", outcome="accepted"}'
        values: '0x20'
      - series: 'throng_logins_total{cluster="main", instance="small", job="throng", outcome="wrong"}'
        values: '0+50x20'
    promql_expr_test:
      - { eval_time: 9m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 10m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongLoginsFailing", instance="attacked"}', value: 1 }
      - { eval_time: 16m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }

  - name: gateways that fill up fire, whatever a single process believes
    interval: 1m
    input_series:
      - series: 'throng_gateways_free_ratio{cluster="main", instance="a", job="throng"}'
        values: '0.2x9 0.1x9 0x9'
      - series: 'throng_gateways_free_ratio{cluster="main", instance="b", job="throng"}'
        values: '0.2x9 0.1x9 0x9'
      - series: 'throng_gateways_free_ratio{cluster="main", instance="stale", job="throng"}'
        values: '0x9 1x19'
    promql_expr_test:
      - { eval_time: 14m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 20m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongGatewaysAlmostFull"}', value: 1 }
      - eval_time: 21m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongGatewaysAlmostFull"}', value: 1 }
          - { labels: '{alertname="ThrongNoGatewayOpen"}', value: 1 }

  - name: a process that fails its HTTP requests fires, but a small share or a small number does not
    interval: 1m
    input_series:
      - series: 'throng_http_requests_total{cluster="main", instance="broken", job="throng", status="2xx"}'
        values: '0x20'
      - series: 'throng_http_requests_total{cluster="main", instance="broken", job="throng", status="5xx"}'
        values: '0x9 100+100x10'
      - series: 'throng_http_requests_total{cluster="main", instance="large", job="throng", status="2xx"}'
        values: '0+960x20'
      - series: 'throng_http_requests_total{cluster="main", instance="large", job="throng", status="5xx"}'
        values: '0+40x20'
      - series: 'throng_http_requests_total{cluster="main", instance="idle", job="throng", status="2xx"}'
        values: '0x20'
      - series: 'throng_http_requests_total{cluster="main", instance="idle", job="throng", status="5xx"}'
        values: '0+5x20'
    promql_expr_test:
      - { eval_time: 11m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 12m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongRequestsFail", instance="broken"}', value: 1 }

  - name: a search index that stays behind fires, but a short rebuild does not
    interval: 1m
    input_series:
      - series: 'throng_search_lag_seconds{cluster="main", instance="stuck", job="throng"}'
        values: '0+60x20'
      - series: 'throng_search_lag_seconds{cluster="main", instance="rebuilt", job="throng"}'
        values: '0+60x10 0x10'
    promql_expr_test:
      - { eval_time: 15m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 16m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongSearchBehind", instance="stuck"}', value: 1 }

  - name: jobs fire only if they keep failing
    interval: 1m
    input_series:
      - { series: 'throng_job_failures_total{cluster="stuck", instance="a"}', values: '0+5x30' }
      - { series: 'throng_job_failures_total{cluster="once", instance="b"}', values: '0 1x29' }
    promql_expr_test:
      - { eval_time: 15m, expr: 'ALERTS{alertstate="firing"}', exp_samples: [] }
      - eval_time: 16m
        expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongJobsFail", cluster="stuck"}', value: 1 }

  - name: refused settings and an old backup fire
    interval: 1m
    input_series:
      - { series: 'throng_settings_reload_failed{instance="wrong"}', values: '1x10' }
      - { series: 'throng_settings_reload_failed{instance="corrected"}', values: '1x3 0x6' }
      - { series: 'throng_backup_timestamp_seconds{instance="old"}', values: '-180000x10' }
      - { series: 'throng_backup_timestamp_seconds{instance="yesterday"}', values: '-90000x10' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongReloadFailed", instance="wrong"}', value: 1 }
          - { labels: '{alertname="ThrongBackupOld", instance="old"}', value: 1 }

  - name: a cluster without a recent backup fires, but not a node that has missed one
    interval: 1m
    input_series:
      - { series: 'throng_backup_age_seconds{cluster="forgotten", instance="a"}', values: '180000x10' }
      - { series: 'throng_backup_age_seconds{cluster="daily", instance="b"}', values: '90000x10' }
      - { series: 'throng_backup_age_seconds{cluster="daily", instance="c"}', values: '180000x10' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongNoRecentBackup", cluster="forgotten"}', value: 1 }

  - name: a degraded cluster fires, whichever node reports it
    interval: 1m
    input_series:
      - { series: 'throng_cluster_degraded{cluster="lasting", instance="a"}', values: '1x2 0x3' }
      - { series: 'throng_cluster_degraded{cluster="lasting", instance="b"}', values: '0x2 1x3' }
      - { series: 'throng_cluster_degraded{cluster="brief", instance="c"}', values: '1x3 0x2' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongClusterDegraded", cluster="lasting"}', value: 1 }

  - name: replicas that cannot vote fire, even if the reason changes, but a copy that is arriving does not
    interval: 1m
    input_series:
      - { series: 'throng_replicas_missing{cluster="lasting", instance="a", reason="suspect"}', values: '8x2 0x3' }
      - { series: 'throng_replicas_missing{cluster="lasting", instance="a", reason="behind"}', values: '0x2 8x3' }
      - { series: 'throng_replicas_missing{cluster="lasting", instance="b", reason="suspect"}', values: '0x6' }
      - { series: 'throng_replicas_missing{cluster="restarted", instance="c", reason="silent"}', values: '65x3 0x2' }
      - { series: 'throng_replicas_missing{cluster="growing", instance="d", reason="arriving"}', values: '128x6' }
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="ThrongReplicasMissing", cluster="lasting"}', value: 1 }
