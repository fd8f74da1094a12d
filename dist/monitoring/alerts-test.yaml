# promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]
tests:
  - name: a failover is quiet, and a cluster without a majority is not hidden by another one
    interval: 1m
    input_series:
      - {series: 'hedgerow_cluster_lease{job="hedgerow-a", instance="1"}', values: 1 1 0 0x20}
      - {series: 'hedgerow_cluster_lease{job="hedgerow-a", instance="2"}', values: 0 0 0 1 1 0x20}
      - {series: 'hedgerow_cluster_lease{job="hedgerow-b", instance="3"}', values: 1x20}
      - {series: 'hedgerow_http_requests_seconds_count{job="hedgerow-a", status="200"}', values: 0+90x20}
      - {series: 'hedgerow_http_requests_seconds_count{job="hedgerow-a", status="503"}', values: 0+10x20}
      - {series: 'hedgerow_http_requests_seconds_count{job="hedgerow-b", status="404"}', values: 0+10x20}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="HedgerowNoLeader", job="hedgerow-a"}', value: 1}
          - {labels: '{alertname="HedgerowRequestsFail", job="hedgerow-a"}', value: 1}
  - name: a backup is old after three of its intervals
    interval: 1m
    input_series:
      - {series: 'hedgerow_backup_age_seconds{job="minutely"}', values: 0+60x20}
      - {series: 'hedgerow_backup_interval_seconds{job="minutely"}', values: 60x20}
      - {series: 'hedgerow_backup_age_seconds{job="weekly"}', values: 500000+60x20}
      - {series: 'hedgerow_backup_interval_seconds{job="weekly"}', values: 604800x20}
      - {series: 'hedgerow_backup_age_seconds{job="never"}', values: 0x20}
      - {series: 'hedgerow_backup_interval_seconds{job="never"}', values: 0x20}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="HedgerowBackupOld"}', eval_time: 3m, exp_samples: []}
      - expr: count by (job) (ALERTS{alertname="HedgerowBackupOld", alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{job="minutely"}', value: 1}
  - name: a crash loop is an alert although the server is never down for long
    interval: 1m
    input_series:
      - {series: 'up{job="hedgerow-loop"}', values: 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1}
      - {series: 'up{job="hedgerow-restart"}', values: 1x10 0 1x5}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="HedgerowServerMostlyDown", job="hedgerow-loop"}', value: 1}
