# Prometheus for the monitoring profile of docker-compose.yml. See docs/guides/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [prometheus-rules.yaml]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["alertmanager:9093"]

scrape_configs:
  - job_name: holdfast
    metrics_path: /actuator/prometheus
    scheme: https
    tls_config:
      ca_file: /etc/holdfast/secrets/ca.crt
    authorization:
      credentials_file: /etc/holdfast/secrets/metrics-token
    static_configs:
      - targets: ["gateway:9000"]
        labels: {job: holdfast-gateway, installation: holdfast}
      - targets: ["region:9101"]
        labels: {job: holdfast-region, installation: holdfast}
      - targets: ["health:9201"]
        labels: {job: holdfast-health, installation: holdfast}
      - targets: ["failover:9301"]
        labels: {job: holdfast-failover, installation: holdfast}
      - targets: ["db-1:9401", "db-2:9401", "db-3:9401"]
        labels: {job: holdfast-agent, installation: holdfast}
