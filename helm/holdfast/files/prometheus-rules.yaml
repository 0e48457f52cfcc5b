# Alerting rules for the conditions that only metrics show, or that Holdfast cannot report about itself. Holdfast sends
# its own alerts for nodes, regions, failovers and backups. See docs/guides/monitoring.md.
#
# The chart and docker-compose.yml both use this file. Every selector needs braces, into which the chart inserts the
# installation. It also replaces the address in runbook_url with alerts.externalUrl.
#
# The tests are in testing/end-to-end/src/test/resources/prometheus/rules-test.yaml.
groups:
  - name: holdfast-processes
    rules:
      - alert: HoldfastServiceDown
        expr: |
          max by (installation, job) (up{job=~"holdfast-(gateway|region|health|failover)"}) == 0
          or absent(up{job="holdfast-gateway"})
          or absent(up{job="holdfast-region"})
          or absent(up{job="holdfast-health"})
          or absent(up{job="holdfast-failover"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No replica of a Holdfast service is up
          description: Prometheus cannot scrape any replica of {{ $labels.job }}.
          runbook_url: http://127.0.0.1:9000/runbooks/process-down.md

      - alert: HoldfastProcessDown
        expr: |
          up{job=~"holdfast-.+"} == 0
          unless on (installation, job)
          max by (installation, job) (up{job=~"holdfast-(gateway|region|health|failover)"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A Holdfast process is down
          description: Prometheus cannot scrape {{ $labels.instance }} of {{ $labels.job }}.
          runbook_url: http://127.0.0.1:9000/runbooks/process-down.md

      - alert: HoldfastProcessRestarting
        expr: |
          changes(process_start_time_seconds{job=~"holdfast-.+"}[30m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: A Holdfast process restarts repeatedly
          description: "{{ $labels.instance }} of {{ $labels.job }} restarted {{ $value }} times in 30 minutes."
          runbook_url: http://127.0.0.1:9000/runbooks/process-down.md

      - alert: HoldfastFileDescriptorsLow
        # An observer uses up to three quarters of its limit by design.
        expr: |
          process_files_open_files{job=~"holdfast-.+"} / process_files_max_files{job=~"holdfast-.+"} > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A Holdfast process is running out of file descriptors
          description: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its open file limit."
          runbook_url: http://127.0.0.1:9000/runbooks/process-overloaded.md

      - alert: HoldfastGarbageCollectionHigh
        expr: |
          sum by (installation, job, instance) (rate(jvm_gc_pause_seconds_sum{job=~"holdfast-.+"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A Holdfast process spends too much time in garbage collection
          description: "{{ $labels.instance }} is paused for {{ $value | humanizePercentage }} of the time."
          runbook_url: http://127.0.0.1:9000/runbooks/process-overloaded.md

  - name: holdfast-gateway
    rules:
      # The traffic alerts ignore clusters with fewer than 30 requests in 5 minutes, where one request decides a ratio.
      - alert: HoldfastErrorRatioHigh
        expr: |
          sum by (installation, cluster) (
            rate(holdfast_gateway_requests_seconds_count{job="holdfast-gateway", outcome=~"5xx|broken|no-response"}[5m])
          )
          / (
            sum by (installation, cluster) (
              rate(holdfast_gateway_requests_seconds_count{job="holdfast-gateway", outcome!="rejected"}[5m])
            ) >= 0.1
          ) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Requests to a cluster are failing
          description: "{{ $value | humanizePercentage }} of the requests to {{ $labels.cluster }} fail after retries."
          runbook_url: http://127.0.0.1:9000/runbooks/requests-failing.md

      - alert: HoldfastLatencyHigh
        expr: |
          histogram_quantile(0.99, sum by (installation, cluster, le) (
            rate(holdfast_gateway_latency_seconds_bucket{job="holdfast-gateway"}[5m])
          )) > 2.5
          and sum by (installation, cluster) (
            rate(holdfast_gateway_latency_seconds_count{job="holdfast-gateway"}[5m])
          ) >= 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A cluster responds slowly
          description: The 99th percentile latency of {{ $labels.cluster }} is {{ $value | humanizeDuration }}.
          runbook_url: http://127.0.0.1:9000/runbooks/requests-failing.md

      - alert: HoldfastClusterOverloaded
        # A rate limit rejects the excess of one client, which says nothing about the cluster.
        expr: |
          sum by (installation, cluster) (
            rate(holdfast_gateway_rejections_total{job="holdfast-gateway", reason!="rate"}[5m])
          )
          / (
            sum by (installation, cluster) (
              rate(holdfast_gateway_requests_seconds_count{job="holdfast-gateway"}[5m])
            ) >= 0.1
          ) > 0.01
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Gateways reject requests to an overloaded cluster
          description: "{{ $value | humanizePercentage }} of the requests to {{ $labels.cluster }} are rejected."
          runbook_url: http://127.0.0.1:9000/runbooks/cluster-overloaded.md

      - alert: HoldfastConnectionsRefused
        expr: |
          sum by (installation, cluster, listener, cause) (
            rate(holdfast_gateway_tcp_refused_total{job="holdfast-gateway", cause=~"limit|hold-timeout"}[2m])
          ) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Gateways refuse database connections
          description: Clients of {{ $labels.cluster }} ({{ $labels.listener }}) are refused with {{ $labels.cause }}.
          runbook_url: http://127.0.0.1:9000/runbooks/connections-refused.md

      - alert: HoldfastListenerNotOpen
        expr: |
          holdfast_gateway_tcp_unserved{job="holdfast-gateway"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A gateway cannot open a database listener
          description: "{{ $labels.instance }} has not opened {{ $value }} of its declared listeners."
          runbook_url: http://127.0.0.1:9000/runbooks/connections-refused.md

      - alert: HoldfastRoutingFeedDisconnected
        expr: |
          holdfast_gateway_feed_connected{job="holdfast-gateway"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A gateway receives no routing updates
          description: "{{ $labels.instance }} cannot read the routing feed, and would miss a failover."
          runbook_url: http://127.0.0.1:9000/runbooks/routing-stale.md

      - alert: HoldfastRoutingTableStale
        # Comparing with an earlier revision tolerates different scrape times while the state keeps changing.
        expr: |
          holdfast_gateway_table_revision{job="holdfast-gateway"}
          < on (installation) group_left ()
          max by (installation) (min_over_time(holdfast_gateway_table_revision{job="holdfast-gateway"}[2m]))
          and holdfast_gateway_feed_connected{job="holdfast-gateway"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A gateway has an older routing table than the others
          description: "{{ $labels.instance }} is connected to the routing feed, but has not applied recent changes."
          runbook_url: http://127.0.0.1:9000/runbooks/routing-stale.md

      - alert: HoldfastSnapshotWriteFailing
        expr: |
          rate(holdfast_gateway_snapshot_failures_total{job="holdfast-gateway"}[2m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A gateway cannot write its snapshot
          description: "{{ $labels.instance }} would have old routes or none if it restarted during a store outage."
          runbook_url: http://127.0.0.1:9000/runbooks/routing-stale.md

  - name: holdfast-control-plane
    rules:
      - alert: HoldfastReconcilerStuck
        expr: |
          holdfast_controller_keys_stuck{job=~"holdfast-.+"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A reconciliation does not finish
          description: The {{ $labels.controller }} controller of {{ $labels.instance }} is stuck.
          runbook_url: http://127.0.0.1:9000/runbooks/reconciler-failing.md

      - alert: HoldfastReconcilerFailing
        # A failing key moves between replicas, so they are summed.
        expr: |
          sum by (installation, job, controller) (
            rate(holdfast_controller_reconciliations_seconds_count{job=~"holdfast-.+", outcome="error"}[5m])
          ) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A controller fails repeatedly
          description: The {{ $labels.controller }} controller of {{ $labels.job }} keeps failing with errors.
          runbook_url: http://127.0.0.1:9000/runbooks/reconciler-failing.md

      - alert: HoldfastStoreSlow
        expr: |
          sum by (installation) (rate(holdfast_store_lock_wait_seconds_sum{job=~"holdfast-.+"}[5m]))
          / sum by (installation) (rate(holdfast_store_lock_wait_seconds_count{job=~"holdfast-.+"}[5m]))
          > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The state store is slow
          description: Changes wait {{ $value | humanizeDuration }} on average for the revision lock.
          runbook_url: http://127.0.0.1:9000/runbooks/store-slow.md

      - alert: HoldfastHealthChecksLate
        expr: |
          1 - rate(holdfast_health_probe_scheduling_delay_seconds_bucket{job="holdfast-health", le="0.1"}[5m])
          / ignoring (le) rate(holdfast_health_probe_scheduling_delay_seconds_count{job="holdfast-health"}[5m])
          > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: An observer starts its health checks late
          description: "{{ $labels.instance }} starts {{ $value | humanizePercentage }} of its checks over 0.1 s late."
          runbook_url: http://127.0.0.1:9000/runbooks/process-overloaded.md

      - alert: HoldfastPublicationBehind
        expr: |
          max by (installation, cluster, provider) (holdfast_publication_behind_seconds{job="holdfast-failover"}) > 10
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Published endpoints are out of date
          description: The {{ $labels.provider }} endpoints of {{ $labels.cluster }} may point to the wrong nodes.
          runbook_url: http://127.0.0.1:9000/runbooks/publication-behind.md

      - alert: HoldfastAlertDeliveryFailing
        expr: |
          sum by (installation, receiver) (
            rate(holdfast_alerts_deliveries_total{job="holdfast-health", result="failed"}[5m])
          ) > 0
          unless sum by (installation, receiver) (
            rate(holdfast_alerts_deliveries_total{job="holdfast-health", result="delivered"}[5m])
          ) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Holdfast cannot deliver its own alerts
          description: Every delivery to the receiver {{ $labels.receiver }} fails.
          runbook_url: http://127.0.0.1:9000/runbooks/delivery-failing.md

      - alert: HoldfastNotificationsFailing
        expr: |
          sum by (installation, webhook) (
            rate(holdfast_notifications_total{job="holdfast-health", result=~"failed|aborted"}[5m])
          ) > 0
          unless sum by (installation, webhook) (
            rate(holdfast_notifications_total{job="holdfast-health", result="delivered"}[5m])
          ) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Events are not delivered to a webhook
          description: Every delivery to {{ $labels.webhook }} fails.
          runbook_url: http://127.0.0.1:9000/runbooks/delivery-failing.md

  # These counters appear with their first event, which increase() cannot see. So a series also counts as an event if
  # it was missing from a successful scrape an hour ago, or if its process has started since.
  - name: holdfast-failover
    rules:
      - alert: HoldfastTransactionsLost
        expr: |
          sum by (installation, cluster) (
            increase(holdfast_failover_lost_transactions_total{job="holdfast-failover"}[1h]) > 0
            or holdfast_failover_lost_transactions_total{job="holdfast-failover"} > 0
              unless holdfast_failover_lost_transactions_total{job="holdfast-failover"} offset 1h
              and on (installation, instance) up{job="holdfast-failover"} offset 1h == 1
            or holdfast_failover_lost_transactions_total{job="holdfast-failover"} > 0
              and on (installation, instance) process_uptime_seconds{job="holdfast-failover"} < 3600
          )
        labels: {severity: critical}
        annotations:
          summary: A failover lost committed transactions
          description: A former primary of {{ $labels.cluster }} had transactions that the new primary lacks.
          runbook_url: http://127.0.0.1:9000/runbooks/transactions-lost.md

      - alert: HoldfastConsistencyCheckFailed
        expr: |
          sum by (installation, cluster, check, outcome) (
            increase(holdfast_failover_checks_total{job="holdfast-failover", outcome=~"different|failed"}[1h]) > 0
            or holdfast_failover_checks_total{job="holdfast-failover", outcome=~"different|failed"} > 0
              unless holdfast_failover_checks_total{job="holdfast-failover"} offset 1h
              and on (installation, instance) up{job="holdfast-failover"} offset 1h == 1
            or holdfast_failover_checks_total{job="holdfast-failover", outcome=~"different|failed"} > 0
              and on (installation, instance) process_uptime_seconds{job="holdfast-failover"} < 3600
          )
        labels: {severity: critical}
        annotations:
          summary: A consistency check failed after a failover
          description: The check {{ $labels.check }} of {{ $labels.cluster }} had the outcome {{ $labels.outcome }}.
          runbook_url: http://127.0.0.1:9000/runbooks/consistency-check-failed.md
