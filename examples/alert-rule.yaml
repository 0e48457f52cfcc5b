# Tunes a built-in alert rule. `spec: {}` restores the rule's defaults.
kind: AlertRule
id: REPLICATION_LAG
spec:
  threshold: 268435456 # 256 MiB
  pendingPeriod: 5m
