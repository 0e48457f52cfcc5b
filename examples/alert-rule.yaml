# Tunes a built-in alert rule. A manifest with only `kind` and `id` restores the rule's defaults.
kind: AlertRule
id: REPLICATION_LAG
threshold: 268435456 # 256 MiB
pendingPeriod: 5m
