# Recording rules and alerts for Throng. Each alert has an entry in runbook.md and a test in alerts.test.yml.
# `./x prometheus` causes each of them in real nodes.
groups:
  # Rules of a group run in order, so each alert sees the values that were just recorded.
  - name: throng
    rules:
      # How fast late messages use the error budget. At 1, exactly the share that the objective allows is late.
      - record: cluster:throng_error_budget_burn:rate5m
        expr: |
          sum by (cluster) (rate(throng_messages_late_total[5m]))
            / sum by (cluster) (rate(throng_messages_total[5m]) * (1 - throng_objective_ratio))
      - record: cluster:throng_error_budget_burn:rate30m
        expr: |
          sum by (cluster) (rate(throng_messages_late_total[30m]))
            / sum by (cluster) (rate(throng_messages_total[30m]) * (1 - throng_objective_ratio))
      - record: cluster:throng_error_budget_burn:rate1h
        expr: |
          sum by (cluster) (rate(throng_messages_late_total[1h]))
            / sum by (cluster) (rate(throng_messages_total[1h]) * (1 - throng_objective_ratio))
      - record: cluster:throng_error_budget_burn:rate6h
        expr: |
          sum by (cluster) (rate(throng_messages_late_total[6h]))
            / sum by (cluster) (rate(throng_messages_total[6h]) * (1 - throng_objective_ratio))

      # The share of messages that are refused for reasons on the server's side. Their retries do not count.
      - record: cluster:throng_sends_refused:rate5m
        expr: sum by (cluster) (rate(throng_messages_refused_total[5m]))
      - record: cluster:throng_sends_refused:ratio_rate5m
        expr: |
          cluster:throng_sends_refused:rate5m
            / (cluster:throng_sends_refused:rate5m + sum by (cluster) (rate(throng_messages_total[5m])))

      # Percentiles come from native histograms if Prometheus has them, and from classic ones otherwise.
      - record: instance:throng_log_sync_seconds:p99_5m
        expr: |
          histogram_quantile(0.99, sum by (cluster, instance) (rate(throng_log_sync_seconds[5m])))
            or histogram_quantile(0.99, sum by (cluster, instance, le) (rate(throng_log_sync_seconds_bucket[5m])))
      - record: instance_loop:throng_loop_delay_seconds:p99_5m
        expr: |
          histogram_quantile(0.99, sum by (cluster, instance, loop) (rate(throng_loop_delay_seconds[5m])))
            or histogram_quantile(0.99,
              sum by (cluster, instance, loop, le) (rate(throng_loop_delay_seconds_bucket[5m])))

      # Critical: clients are affected, or one more failure stops the cluster.
      - alert: ThrongNodeDown
        expr: up{job="throng"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          runbook: "runbook.md#throngnodedown"

      - alert: ThrongRouterStalled
        expr: throng_router_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The router loop of {{ $labels.instance }} does not answer."
          runbook: "runbook.md#throngrouterstalled"

      - alert: ThrongShardsWithoutLeader
        expr: throng_shards_leaderless > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} knows no leader for {{ $value }} shards."
          runbook: "runbook.md#throngshardswithoutleader"

      # A copy that is arriving follows one of the other reasons, or an operator's command.
      - alert: ThrongReplicasMissing
        expr: max by (cluster) (sum by (cluster, instance) (throng_replicas_missing{reason!="arriving"})) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} replicas in cluster {{ $labels.cluster }} cannot vote."
          runbook: "runbook.md#throngreplicasmissing"

      # 2 % of the budget of 30 days in an hour, or 5 % in six hours (Google's SRE Workbook, "Alerting on SLOs").
      - alert: ThrongErrorBudgetBurn
        expr: |
          (cluster:throng_error_budget_burn:rate1h > 14.4 and cluster:throng_error_budget_burn:rate5m > 14.4)
            or (cluster:throng_error_budget_burn:rate6h > 6 and cluster:throng_error_budget_burn:rate30m > 6)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Too many messages in cluster {{ $labels.cluster }} miss the latency objective."
          runbook: "runbook.md#throngerrorbudgetburn"

      - alert: ThrongDatabaseDown
        expr: throng_database_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot use the database of accounts, so no one can log in there."
          runbook: "runbook.md#throngdatabasedown"

      # If nothing is stored, clients may send only retries. The share is then 1.
      - alert: ThrongSendsRefused
        expr: |
          cluster:throng_sends_refused:ratio_rate5m > 0.01
            or (group by (cluster) (rate(throng_refusals_total{reason=~"unavailable|busy|overloaded|internal"}[5m]) > 0)
              unless sum by (cluster) (rate(throng_messages_total[5m])) > 0)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.cluster }} refuses {{ $value | humanizePercentage }} of all messages."
          runbook: "runbook.md#throngsendsrefused"

      # The median, because a process that has just started or is cut off may have a wrong list.
      - alert: ThrongNoGatewayOpen
        expr: quantile by (cluster) (0.5, throng_gateways_free_ratio) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No gateway of cluster {{ $labels.cluster }} accepts new clients."
          runbook: "runbook.md#throngnogatewayopen"

      # Nodes count no probes of a node that drains. While a shard has no leader, probes fail through healthy nodes too.
      - alert: ThrongProbesFail
        expr: |
          min by (cluster, node) (
            sum by (cluster, instance, node) (rate(throng_probes_total{outcome!="in_time"}[5m]))
              / (sum by (cluster, instance, node) (rate(throng_probes_total[5m])) > 0)) > 0.1
            unless on (cluster, node) (throng_node_info and on (cluster) avg_over_time(throng_shards_leaderless[5m]) > 0.1)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the probes of node {{ $labels.node }} are late or lost."
          runbook: "runbook.md#throngprobesfail"

      # Warnings: causes, and limits that are near.
      - alert: ThrongNodeBusy
        expr: throng_busy > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} accepts no writes: its disk is full or too slow."
          runbook: "runbook.md#throngnodebusy"

      - alert: ThrongLogSyncSlow
        expr: instance:throng_log_sync_seconds:p99_5m > on (cluster, instance) throng_objective_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Syncs of the log on {{ $labels.instance }} take {{ $value | humanizeDuration }} (p99)."
          runbook: "runbook.md#thronglogsyncslow"

      - alert: ThrongLoopLate
        expr: |
          instance_loop:throng_loop_delay_seconds:p99_5m
            > on (cluster, instance) group_left throng_objective_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the {{ $labels.loop }} loop is {{ $value | humanizeDuration }} late."
          runbook: "runbook.md#thronglooplate"

      - alert: ThrongDiskAlmostFull
        expr: 1 - throng_disk_free_bytes / throng_disk_size_bytes > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is {{ $value | humanizePercentage }} full."
          runbook: "runbook.md#throngdiskalmostfull"

      - alert: ThrongMemoryHigh
        expr: throng_memory_bytes / (throng_memory_limit_bytes or throng_machine_memory_bytes) > 0.6
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory."
          runbook: "runbook.md#throngmemoryhigh"

      - alert: ThrongGatewaysAlmostFull
        expr: quantile by (cluster) (0.5, throng_gateways_free_ratio) < 0.2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The gateways of cluster {{ $labels.cluster }} have {{ $value | humanizePercentage }} of their room left."
          runbook: "runbook.md#thronggatewaysalmostfull"

      # At least 30 failures in 5 minutes. Requests that are the client's fault do not count on either side.
      - alert: ThrongRequestsFail
        expr: |
          (sum by (cluster, instance) (rate(throng_http_requests_total{status="5xx"}[5m])) > 0.1)
            / sum by (cluster, instance) (rate(throng_http_requests_total{status=~"2xx|5xx"}[5m])) > 0.05
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the HTTP requests to {{ $labels.instance }} fail."
          runbook: "runbook.md#throngrequestsfail"

      - alert: ThrongCertificateExpiring
        expr: throng_peer_certificate_expiry_seconds < 7 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The peer certificate of {{ $labels.instance }} expires within a week."
          runbook: "runbook.md#throngcertificateexpiring"

      # ACME renews with a third of the life left. Without a certificate, both sides are 0.
      - alert: ThrongPublicCertificateExpiring
        expr: throng_public_certificate_expiry_seconds <= clamp_max(throng_public_certificate_life_seconds / 5, 14 * 86400)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The certificate {{ $labels.name }} of {{ $labels.instance }} is missing or expires soon."
          runbook: "runbook.md#throngpubliccertificateexpiring"

      # More than one failure per second, and more failures than successes. The window replaces a waiting time.
      - alert: ThrongLoginsFailing
        expr: |
          sum by (cluster, instance) (rate(throng_logins_total{outcome!="accepted"}[5m]))
            > clamp_min(sum by (cluster, instance) (rate(throng_logins_total{outcome="accepted"}[5m])), 1)
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} logins per second fail on {{ $labels.instance }}."
          runbook: "runbook.md#throngloginsfailing"

      # From 5 s on, searches say that hits may be missing.
      - alert: ThrongSearchBehind
        expr: throng_search_lag_seconds > 5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The search index of {{ $labels.instance }} is {{ $value | humanizeDuration }} behind."
          runbook: "runbook.md#throngsearchbehind"

      # A single failure leaves the window before the waiting time ends. Any process may take the next turn of a job.
      - alert: ThrongJobsFail
        expr: sum by (cluster) (rate(throng_job_failures_total[10m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Erasures, exports or rules of retention keep failing in cluster {{ $labels.cluster }}."
          runbook: "runbook.md#throngjobsfail"

      - alert: ThrongReloadFailed
        expr: throng_settings_reload_failed > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has refused its new settings, and would not start with them."
          runbook: "runbook.md#throngreloadfailed"

      - alert: ThrongComponentFails
        expr: throng_component_healthy == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The component {{ $labels.component }} fails or is slow on {{ $labels.instance }}."
          runbook: "runbook.md#throngcomponentfails"

      - alert: ThrongBackupFailed
        expr: throng_backup_failed == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The last backup on {{ $labels.instance }} has failed or is incomplete."
          runbook: "runbook.md#throngbackupfailed"

      - alert: ThrongClusterDegraded
        expr: max by (cluster) (throng_cluster_degraded) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The operations page of {{ $labels.cluster }} reports a fault."
          runbook: "runbook.md#throngclusterdegraded"

      # A node that was down during a backup does not know of it. Two days suit daily backups.
      - alert: ThrongNoRecentBackup
        expr: min by (cluster) (throng_backup_age_seconds) > 2 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has had no complete backup for {{ $value | humanizeDuration }}."
          runbook: "runbook.md#throngnorecentbackup"

      # The node exporter reads this from the file of `throng backup --metrics-file`. Two days suit daily backups.
      - alert: ThrongBackupOld
        expr: time() - throng_backup_timestamp_seconds > 2 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No backup on {{ $labels.instance }} has succeeded within two days."
          runbook: "runbook.md#throngbackupold"
