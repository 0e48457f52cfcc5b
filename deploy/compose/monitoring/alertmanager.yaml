# Alertmanager for the monitoring profile of docker-compose.yml. It shows alerts and notifies nobody until you add an
# integration, such as slack_configs, to the receiver.
route:
  receiver: default
  group_by: [installation, alertname, cluster, region]

receivers:
  - name: default
