# Scrape each cluster as its own job, with "hedgerow" in the name.
groups:
  - name: hedgerow
    rules:
      - alert: HedgerowServerDown
        expr: up{job=~".*hedgerow.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Prometheus cannot reach the server. Start it, or replace it."}
      - alert: HedgerowServerMostlyDown
        expr: avg_over_time(up{job=~".*hedgerow.*"}[10m]) < 0.5
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The server was down for most of the last ten minutes. Its output says why it exits."}
      - alert: HedgerowWritesRefused
        expr: hedgerow_writes_refused > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The server cannot commit. /readyz says why."}
      - alert: HedgerowNoLeader
        expr: max by (job) (hedgerow_cluster_lease) == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No member holds the leader lease, so reads and writes fail. Start a majority of the members."}
      - alert: HedgerowMemberSilent
        expr: hedgerow_cluster_silent > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A member does not answer the leader. See `hedgerow cluster status`."}
      - alert: HedgerowMemberBehind
        expr: hedgerow_cluster_read_lag_seconds > 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Reads on this member are delayed. Check its disk and its network."}
      - alert: HedgerowFrequentElections
        expr: max by (job) (delta(hedgerow_cluster_term[15m])) > 10
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Frequent leader elections are pausing requests. Check CPUs, disks and the network."}
      - alert: HedgerowUpgradeUnfinished
        expr: hedgerow_cluster_format_supported > hedgerow_cluster_format
        for: 1d
        labels: {severity: info}
        annotations: {summary: "The cluster upgrade is incomplete. Upgrade all members, then run `hedgerow cluster upgrade`."}
      - alert: HedgerowKeyNotRotated
        expr: hedgerow_cluster_key_age_seconds > 35 * 86400
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "This member's key is overdue for rotation. `hedgerow cluster rotate` shows the reason."}
      - alert: HedgerowCertificateExpires
        expr: hedgerow_tls_certificate_left_seconds < 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "The TLS certificate expires soon. Replace the tls-certificate and tls-key files."}
      - alert: HedgerowDiskLow
        expr: hedgerow_disk_free_bytes < 1e9
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The disk is almost full, and writes will be rejected. Free space, or grow the volume."}
      - alert: HedgerowDiskFills
        expr: predict_linear(hedgerow_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "At this rate the disk will be full within a day."}
      - alert: HedgerowClockWrong
        expr: abs(hedgerow_clock_offset_seconds) > 10
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "This machine's clock is skewed. Synchronize it."}
      - alert: HedgerowRequestsFail
        expr: sum by (job) (rate(hedgerow_http_requests_seconds_count{status=~"5.."}[5m])) / sum by (job) (rate(hedgerow_http_requests_seconds_count[5m])) > 0.05
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "More than 5% of requests are failing. Run `hedgerow doctor`."}
      - alert: HedgerowQueriesWait
        expr: hedgerow_queries_waiting > 10
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Queries need more CPUs than the server has."}
      - alert: HedgerowOperationFailed
        expr: max by (job) (delta(hedgerow_operations{state="failed"}[30m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Operations are failing. `hedgerow operation list` shows the reason."}
      - alert: HedgerowErasureWaits
        expr: max by (job) (hedgerow_erasures_open) > 0
        for: 6h
        labels: {severity: warning}
        annotations: {summary: "An erasure is still waiting. `hedgerow operation show` says for which member or load."}
      - alert: HedgerowSourceBehind
        expr: hedgerow_source_lag_seconds > 900
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A graph is behind its source, whose database retains its log until the graph catches up."}
      - alert: HedgerowBackupOld
        expr: hedgerow_backup_age_seconds > 3 * hedgerow_backup_interval_seconds or hedgerow_graph_backups_overdue > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "No scheduled backup has succeeded for three intervals. `hedgerow operation list` shows why."}
      - alert: HedgerowBackupCheckFails
        expr: hedgerow_backup_checks_failing > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "An archived backup cannot be read. `hedgerow doctor` shows why. Create a backup, and check it."}
      - alert: HedgerowWebhookFails
        expr: rate(hedgerow_webhook_failures_total[15m]) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "Webhook deliveries are failing. `hedgerow webhook list` shows the last deliveries."}
      - alert: HedgerowControlCellUnreachable
        expr: hedgerow_registry_contact_age_seconds > 120 and hedgerow_cells > 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The control cell is unreachable. Start it: this server rejects all tokens after token-cache-grace."}
      - alert: HedgerowCellSilent
        expr: hedgerow_cells_silent > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "A cell sends no heartbeat. See `hedgerow fleet cell list`; start or replace its instance."}
      - alert: HedgerowFleetDiffers
        expr: hedgerow_fleet_findings > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The registry and the cells disagree. `hedgerow fleet reconcile --dry-run` shows the differences."}
