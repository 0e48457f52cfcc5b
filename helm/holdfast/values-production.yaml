# A redundant installation across three zones, including the store. Copy this file and replace the example values.
# Create the three Secrets first, as docs/getting-started/kubernetes.md describes.
image:
  registry: registry.example.com/holdfast

auth:
  existingSecret: holdfast-tokens

tls:
  issuer: cert-manager
  issuerRef: {name: internal-ca, kind: Issuer}
  requireClientCertificates: true

# For a managed PostgreSQL instead, replace these keys with `external`.
store:
  highlyAvailable: true
  storage: {size: 20Gi}
  pod: {minZones: 3}
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 2Gi}

gateway:
  autoscaling: {enabled: true, minReplicas: 3}
  service: {type: LoadBalancer, externalTrafficPolicy: Local}
  resources:
    requests: {cpu: "1", memory: 1Gi}
health:
  replicas: 3
failover:
  replicas: 2
region:
  replicas: 2

postgresClusters:
  orders:
    existingSecret: orders-superuser
    postgresql:
      listeners: {readWrite: 5432, readOnly: 5433}
      parameters: {shared_buffers: 2GB}
      backup:
        repository:
          s3: {endpoint: "https://s3.eu-west-1.amazonaws.com", region: eu-west-1, bucket: example-backups}
        schedule: {full: "0 1 * * 0", differential: "0 1 * * 1-6", verification: "0 4 * * 0"}
        retention: {window: 28d}
    backupSecrets:
      encryptionKey: {name: orders-backup, key: encryption-key}
      accessKeyId: {name: orders-backup, key: access-key-id}
      secretAccessKey: {name: orders-backup, key: secret-access-key}
    storage: {size: 100Gi}
    # Volumes stay in their zone, so wait for a third zone rather than put two of them in one.
    pod: {minZones: 3}
    resources:
      requests: {cpu: "2", memory: 8Gi}
      limits: {memory: 8Gi}

pod:
  topologySpread:
    topology.kubernetes.io/zone: DoNotSchedule

ingress:
  control:
    enabled: true
    hosts: [holdfast.example.com]
    tlsSecret: holdfast-tls

networkPolicy:
  enabled: true
  controlFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}
  postgresFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
  metricsFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}

serviceMonitor:
  enabled: true
prometheusRule:
  enabled: true
grafanaDashboards:
  enabled: true
