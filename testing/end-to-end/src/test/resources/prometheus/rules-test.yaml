# Unit tests of the alerting rules, for `promtool test rules`. Each series has one sample per minute. Most checks compare
# all firing alerts, so the series that are not listed in the result must not cause one.
rule_files:
  - ../../../../../../helm/holdfast/files/prometheus-rules.yaml

tests:
  - name: a service is down or absent
    interval: 1m
    input_series:
      - series: up{installation="a", job="holdfast-gateway", instance="g1"}
        values: 1x20
      - series: up{installation="a", job="holdfast-gateway", instance="g2"}
        values: 0x20
      - series: up{installation="a", job="holdfast-region", instance="r1"}
        values: 1x4 0x9 1x5
      - series: up{installation="a", job="holdfast-health", instance="h1"}
        values: 1x20
      - series: up{installation="a", job="holdfast-agent", instance="db-1"}
        values: 0x20
      # Another installation does not hide the outage.
      - series: up{installation="b", job="holdfast-region", instance="r1"}
        values: 1x20
    promql_expr_test:
      - eval_time: 6m
        expr: count by (alertname, installation, job) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="HoldfastServiceDown", job="holdfast-failover"}', value: 1}
          - {labels: '{alertname="HoldfastProcessDown", installation="a", job="holdfast-gateway"}', value: 1}
          - {labels: '{alertname="HoldfastProcessDown", installation="a", job="holdfast-agent"}', value: 1}
      - eval_time: 12m
        expr: count by (alertname, installation, job) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="HoldfastServiceDown", job="holdfast-failover"}', value: 1}
          - {labels: '{alertname="HoldfastServiceDown", installation="a", job="holdfast-region"}', value: 1}
          - {labels: '{alertname="HoldfastProcessDown", installation="a", job="holdfast-gateway"}', value: 1}
          - {labels: '{alertname="HoldfastProcessDown", installation="a", job="holdfast-agent"}', value: 1}

  - name: a process restarts or lacks resources
    interval: 1m
    input_series:
      - series: process_start_time_seconds{installation="a", job="holdfast-region", instance="crashing"}
        values: 0+60x20
      - series: process_start_time_seconds{installation="a", job="holdfast-region", instance="upgraded"}
        values: 0x5 360x14
      - series: process_files_open_files{installation="a", job="holdfast-health", instance="full"}
        values: 950x20
      - series: process_files_max_files{installation="a", job="holdfast-health", instance="full"}
        values: 1000x20
      - series: process_files_open_files{installation="a", job="holdfast-health", instance="busy"}
        values: 780x20
      - series: process_files_max_files{installation="a", job="holdfast-health", instance="busy"}
        values: 1000x20
      - series: jvm_gc_pause_seconds_sum{installation="a", job="holdfast-gateway", instance="paused", gc="Copy"}
        values: 0+4x20
      - series: jvm_gc_pause_seconds_sum{installation="a", job="holdfast-gateway", instance="paused", gc="MarkSweepCompact"}
        values: 0+4x20
      - series: jvm_gc_pause_seconds_sum{installation="a", job="holdfast-gateway", instance="normal", gc="Copy"}
        values: 0+4x20
    promql_expr_test:
      - eval_time: 2m
        expr: &firing |
          count by (alertname, installation, instance, cluster) (
            ALERTS{alertstate="firing", alertname!="HoldfastServiceDown"}
          )
        exp_samples: []
      - eval_time: 20m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastProcessRestarting", installation="a", instance="crashing"}', value: 1}
          - {labels: '{alertname="HoldfastFileDescriptorsLow", installation="a", instance="full"}', value: 1}
          - {labels: '{alertname="HoldfastGarbageCollectionHigh", installation="a", instance="paused"}', value: 1}

  - name: requests fail
    interval: 1m
    input_series:
      # Only the sum of the three outcomes exceeds 5%. The errors end after 15 minutes.
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="shop", outcome="2xx"}
        values: 0+940x30
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="shop", outcome="5xx"}
        values: 0+20x15 300x14
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="shop", outcome="broken"}
        values: 0+20x15 300x14
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g2", cluster="shop", outcome="no-response"}
        values: 0+20x15 300x14
      # All requests fail on one gateway, but only 1% in total.
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="bank", outcome="2xx"}
        values: 0+990x30
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g2", cluster="bank", outcome="5xx"}
        values: 0+10x30
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="bank", outcome="4xx"}
        values: 0+500x30
      # Too little traffic.
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="idle", outcome="5xx"}
        values: 0+2x30
    promql_expr_test:
      - eval_time: 4m
        expr: *firing
        exp_samples: []
      - eval_time: 22m
        expr: *firing
        exp_samples: []
    alert_rule_test:
      - eval_time: 12m
        alertname: HoldfastErrorRatioHigh
        exp_alerts:
          - exp_labels: {severity: critical, installation: a, cluster: shop}
            exp_annotations:
              summary: Requests to a cluster are failing
              description: 6% of the requests to shop fail after retries.
              runbook_url: http://127.0.0.1:9000/runbooks/requests-failing.md

  - name: responses are slow
    interval: 1m
    input_series:
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="shop", le="2.5"}
        values: 0+980x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="shop", le="5.0"}
        values: 0+1000x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="shop", le="+Inf"}
        values: 0+1000x25
      - series: holdfast_gateway_latency_seconds_count{installation="a", job="holdfast-gateway", cluster="shop"}
        values: 0+1000x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="bank", le="2.5"}
        values: 0+995x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="bank", le="5.0"}
        values: 0+1000x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="bank", le="+Inf"}
        values: 0+1000x25
      - series: holdfast_gateway_latency_seconds_count{installation="a", job="holdfast-gateway", cluster="bank"}
        values: 0+1000x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="idle", le="2.5"}
        values: 0+0x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="idle", le="5.0"}
        values: 0+2x25
      - series: holdfast_gateway_latency_seconds_bucket{installation="a", job="holdfast-gateway", cluster="idle", le="+Inf"}
        values: 0+2x25
      - series: holdfast_gateway_latency_seconds_count{installation="a", job="holdfast-gateway", cluster="idle"}
        values: 0+2x25
    promql_expr_test:
      - eval_time: 14m
        expr: *firing
        exp_samples: []
      - eval_time: 20m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastLatencyHigh", installation="a", cluster="shop"}', value: 1}

  - name: requests are rejected
    interval: 1m
    input_series:
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="shop", outcome="2xx"}
        values: 0+900x20
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="shop", outcome="rejected"}
        values: 0+100x20
      - series: holdfast_gateway_rejections_total{installation="a", job="holdfast-gateway", instance="g1", cluster="shop", reason="cluster-limit"}
        values: 0+100x20
      - series: holdfast_gateway_requests_seconds_count{installation="a", job="holdfast-gateway", instance="g1", cluster="bank", outcome="rejected"}
        values: 0+100x20
      - series: holdfast_gateway_rejections_total{installation="a", job="holdfast-gateway", instance="g1", cluster="bank", reason="rate"}
        values: 0+100x20
    promql_expr_test:
      - eval_time: 9m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastClusterOverloaded", installation="a", cluster="shop"}', value: 1}

  - name: database connections are refused
    interval: 1m
    input_series:
      - series: holdfast_gateway_tcp_refused_total{installation="a", job="holdfast-gateway", cluster="orders", cause="hold-timeout"}
        values: 0+5x20
      - series: holdfast_gateway_tcp_refused_total{installation="a", job="holdfast-gateway", cluster="probed", cause="client-closed"}
        values: 0+5x20
      # One burst.
      - series: holdfast_gateway_tcp_refused_total{installation="a", job="holdfast-gateway", cluster="burst", cause="limit"}
        values: 0x5 90x14
      - series: holdfast_gateway_tcp_unserved{installation="a", job="holdfast-gateway", instance="g1"}
        values: 1x20
      - series: holdfast_gateway_tcp_unserved{installation="a", job="holdfast-gateway", instance="g2"}
        values: 0x20
    promql_expr_test:
      - eval_time: 1m
        expr: *firing
        exp_samples: []
      - eval_time: 11m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastConnectionsRefused", installation="a", cluster="orders"}', value: 1}
          - {labels: '{alertname="HoldfastListenerNotOpen", installation="a", instance="g1"}', value: 1}

  - name: routing is stale
    interval: 1m
    input_series:
      - series: holdfast_gateway_table_revision{installation="a", job="holdfast-gateway", instance="current"}
        values: 100+10x20
      - series: holdfast_gateway_feed_connected{installation="a", job="holdfast-gateway", instance="current"}
        values: 1x20
      # Always a few revisions behind, because it is scraped earlier.
      - series: holdfast_gateway_table_revision{installation="a", job="holdfast-gateway", instance="early"}
        values: 97+10x20
      - series: holdfast_gateway_feed_connected{installation="a", job="holdfast-gateway", instance="early"}
        values: 1x20
      - series: holdfast_gateway_table_revision{installation="a", job="holdfast-gateway", instance="frozen"}
        values: 100x20
      - series: holdfast_gateway_feed_connected{installation="a", job="holdfast-gateway", instance="frozen"}
        values: 1x20
      - series: holdfast_gateway_table_revision{installation="a", job="holdfast-gateway", instance="isolated"}
        values: 100x20
      - series: holdfast_gateway_feed_connected{installation="a", job="holdfast-gateway", instance="isolated"}
        values: 0x20
      - series: holdfast_gateway_table_revision{installation="b", job="holdfast-gateway", instance="other"}
        values: 5x20
      - series: holdfast_gateway_feed_connected{installation="b", job="holdfast-gateway", instance="other"}
        values: 1x20
      - series: holdfast_gateway_snapshot_failures_total{installation="a", job="holdfast-gateway", instance="current"}
        values: 0+12x20
      - series: holdfast_gateway_snapshot_failures_total{installation="a", job="holdfast-gateway", instance="early"}
        values: 3x20
    promql_expr_test:
      - eval_time: 1m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastRoutingTableStale", installation="a", instance="frozen"}', value: 1}
          - {labels: '{alertname="HoldfastRoutingFeedDisconnected", installation="a", instance="isolated"}', value: 1}
          - {labels: '{alertname="HoldfastSnapshotWriteFailing", installation="a", instance="current"}', value: 1}

  - name: reconcilers are stuck or failing
    interval: 1m
    input_series:
      - series: holdfast_controller_keys_stuck{installation="a", job="holdfast-failover", instance="f1"}
        values: 1x25
      - series: holdfast_controller_keys_stuck{installation="a", job="holdfast-failover", instance="f2"}
        values: 0x17 1x2 0x4
      # The failing key moves to another replica.
      - series: holdfast_controller_reconciliations_seconds_count{installation="a", job="holdfast-failover", instance="f1", outcome="error"}
        values: 0+1x7 7x17
      - series: holdfast_controller_reconciliations_seconds_count{installation="a", job="holdfast-failover", instance="f2", outcome="error"}
        values: 0x7 1+1x17
      - series: holdfast_controller_reconciliations_seconds_count{installation="a", job="holdfast-region", instance="r1", outcome="error"}
        values: 0x12 1x12
      - series: holdfast_controller_reconciliations_seconds_count{installation="a", job="holdfast-region", instance="r1", outcome="conflict"}
        values: 0+9x25
    promql_expr_test:
      - eval_time: 4m
        expr: *firing
        exp_samples: []
      - eval_time: 20m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastReconcilerStuck", installation="a", instance="f1"}', value: 1}
          - {labels: '{alertname="HoldfastReconcilerFailing", installation="a"}', value: 1}

  - name: the store or an observer is slow
    interval: 1m
    input_series:
      - series: holdfast_store_lock_wait_seconds_sum{installation="a", job="holdfast-region"}
        values: 0+30x20
      - series: holdfast_store_lock_wait_seconds_count{installation="a", job="holdfast-region"}
        values: 0+60x20
      - series: holdfast_store_lock_wait_seconds_sum{installation="b", job="holdfast-region"}
        values: 0+30x20
      - series: holdfast_store_lock_wait_seconds_count{installation="b", job="holdfast-region"}
        values: 0+6000x20
      - series: holdfast_health_probe_scheduling_delay_seconds_bucket{installation="a", job="holdfast-health", instance="h1", le="0.1"}
        values: 0+80x20
      - series: holdfast_health_probe_scheduling_delay_seconds_count{installation="a", job="holdfast-health", instance="h1"}
        values: 0+100x20
      - series: holdfast_health_probe_scheduling_delay_seconds_bucket{installation="a", job="holdfast-health", instance="h2", le="0.1"}
        values: 0+95x20
      - series: holdfast_health_probe_scheduling_delay_seconds_count{installation="a", job="holdfast-health", instance="h2"}
        values: 0+100x20
    promql_expr_test:
      - eval_time: 9m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastStoreSlow", installation="a"}', value: 1}
          - {labels: '{alertname="HoldfastHealthChecksLate", installation="a", instance="h1"}', value: 1}

  - name: endpoints are not published
    interval: 1m
    input_series:
      # Another replica takes over.
      - series: holdfast_publication_behind_seconds{installation="a", job="holdfast-failover", instance="f1", cluster="orders"}
        values: 0+60x5 stale
      - series: holdfast_publication_behind_seconds{installation="a", job="holdfast-failover", instance="f2", cluster="orders"}
        values: _x5 20+60x5
      - series: holdfast_publication_behind_seconds{installation="a", job="holdfast-failover", instance="f1", cluster="brief"}
        values: 0x4 30 0x5
    promql_expr_test:
      - eval_time: 1m
        expr: *firing
        exp_samples: []
      - eval_time: 5m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastPublicationBehind", installation="a", cluster="orders"}', value: 1}
      - eval_time: 6m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastPublicationBehind", installation="a", cluster="orders"}', value: 1}

  - name: deliveries fail
    interval: 1m
    input_series:
      - series: holdfast_notifications_total{installation="a", job="holdfast-health", webhook="down", result="failed"}
        values: 0+1x20
      - series: holdfast_notifications_total{installation="a", job="holdfast-health", webhook="down", result="delivered"}
        values: 7x20
      - series: holdfast_notifications_total{installation="a", job="holdfast-health", webhook="flaky", result="failed"}
        values: 0+1x20
      - series: holdfast_notifications_total{installation="a", job="holdfast-health", webhook="flaky", result="delivered"}
        values: 0+1x20
      - series: holdfast_alerts_deliveries_total{installation="a", job="holdfast-health", receiver="down", result="failed"}
        values: 0+1x20
      - series: holdfast_alerts_deliveries_total{installation="a", job="holdfast-health", receiver="down", result="delivered"}
        values: 7x20
      - series: holdfast_alerts_deliveries_total{installation="a", job="holdfast-health", receiver="flaky", result="failed"}
        values: 0+1x20
      - series: holdfast_alerts_deliveries_total{installation="a", job="holdfast-health", receiver="flaky", result="delivered"}
        values: 0+1x20
      - series: holdfast_alerts_deliveries_total{installation="a", job="holdfast-health", receiver="recovered", result="failed"}
        values: 0+1x4 4x15
    promql_expr_test:
      - eval_time: 9m
        expr: *firing
        exp_samples: []
      - eval_time: 15m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastNotificationsFailing", installation="a"}', value: 1}
          - {labels: '{alertname="HoldfastAlertDeliveryFailing", installation="a"}', value: 1}

  - name: a failover loses transactions or fails a check
    interval: 1m
    input_series:
      - series: up{installation="a", job="holdfast-failover", instance="f1"}
        values: 1x140
      - series: process_uptime_seconds{installation="a", job="holdfast-failover", instance="f1"}
        values: 9000+60x140
      - series: holdfast_failover_lost_transactions_total{installation="a", job="holdfast-failover", instance="f1", cluster="first"}
        values: _x70 3x70
      - series: holdfast_failover_lost_transactions_total{installation="a", job="holdfast-failover", instance="f1", cluster="second"}
        values: 3x69 4x70
      - series: holdfast_failover_lost_transactions_total{installation="a", job="holdfast-failover", instance="f1", cluster="lossless"}
        values: _x70 0x70
      - series: holdfast_failover_checks_total{installation="a", job="holdfast-failover", instance="f1", cluster="first", outcome="different"}
        values: _x70 1x70
      - series: holdfast_failover_checks_total{installation="a", job="holdfast-failover", instance="f1", cluster="second", outcome="failed"}
        values: 1x69 2x70
      - series: holdfast_failover_checks_total{installation="a", job="holdfast-failover", instance="f1", cluster="lossless", outcome="same"}
        values: _x70 1x70
      # This replica restarts between two events, so its counter has the same value as before.
      - series: process_uptime_seconds{installation="a", job="holdfast-failover", instance="f2"}
        values: 9000+60x67 0+60x72
      - series: holdfast_failover_lost_transactions_total{installation="a", job="holdfast-failover", instance="f2", cluster="restarted"}
        values: 1x67 stale _ 1x70
    promql_expr_test:
      - eval_time: 30m
        expr: *firing
        exp_samples: []
      - eval_time: 71m
        expr: *firing
        exp_samples:
          - {labels: '{alertname="HoldfastTransactionsLost", installation="a", cluster="first"}', value: 1}
          - {labels: '{alertname="HoldfastTransactionsLost", installation="a", cluster="second"}', value: 1}
          - {labels: '{alertname="HoldfastTransactionsLost", installation="a", cluster="restarted"}', value: 1}
          - {labels: '{alertname="HoldfastConsistencyCheckFailed", installation="a", cluster="first"}', value: 1}
          - {labels: '{alertname="HoldfastConsistencyCheckFailed", installation="a", cluster="second"}', value: 1}
      - eval_time: 135m
        expr: *firing
        exp_samples: []
