# The defaults run two gateways, one replica of each control service, and a bundled store.
# values-small.yaml adds redundancy over three nodes, and values-production.yaml over three zones.

image:
  # Required. Where deploy/build-images pushed the images, such as registry.example.com/holdfast.
  registry: ""
  # Defaults to the chart's appVersion. Each image has its own digest, so set those in the `image` of each component.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of image pull Secrets.
  pullSecrets: []

# Prefix of all resource names. Defaults to RELEASE-holdfast, or RELEASE if that contains "holdfast".
fullnameOverride: ""

# Labels for every object and pod.
commonLabels: {}

auth:
  # A Secret with the files that deploy/generate-secrets writes. If empty, the chart generates one and keeps it.
  existingSecret: ""
  # Increase this to rotate the generated tokens, without restarting a pod. The replaced tokens stay valid until the
  # next increase. See docs/guides/tokens.md.
  revision: 1
  # More API tokens, each as {name, sha256, scopes}, and with clusterLabels for a team. See docs/guides/teams.md.
  tokens: []
  # OpenID Connect: issuer, audience, clientId, loginScopes, nameClaim, rolesClaim, readRoles, operateRoles,
  # adminRoles and grants. See docs/guides/oidc.md.
  oidc: {}

# Existing Secrets whose keys declarations can refer to as secret-file:KEY. See docs/guides/secrets.md.
secretFiles:
  # For the control services, with all keys.
  services: ""
  # For the gateways, with the keys that routes use.
  gateway: ""

# TLS between the services, to the agents, on the control Service and in PostgreSQL. See docs/guides/tls.md.
tls:
  enabled: true
  # Whether control services and agents require a client certificate in addition to a token.
  requireClientCertificates: false
  # Who creates the Secrets with the certificates: helm, cert-manager, or external (you). Tools that only render the
  # chart, such as Argo CD, cannot keep what helm generated, and need one of the other two.
  issuer: helm
  # With cert-manager: an issuer that provides ca.crt, such as {name: internal-ca, kind: Issuer}.
  issuerRef: {}
  # With helm: increase this by 1 to replace the certificates and their authority, without restarting a pod.
  # Certificates are valid for five years.
  revision: 1
  # With helm: an existing Secret with the tls.crt and tls.key of the authority. If empty, the chart generates one.
  authoritySecret: ""
  # With helm: more certificate authorities to trust, in PEM format, such as that of agents on virtual machines.
  extraAuthorities: ""
  # With cert-manager or external: the issuer's certificate authorities in PEM format, for the Secrets of applications.
  issuerAuthorities: ""
  # More host names and IP addresses under which clients reach the control Service.
  controlHosts: []
  # The same for the Service of the PostgreSQL listeners, for clients that use sslmode=verify-full.
  postgresHosts: []

# The releases of an installation that spans Kubernetes clusters, by the ID of their region. All releases have the same
# name and values, except for `site`. See values-sites.yaml and docs/guides/several-kubernetes-clusters.md.
#   west:
#     namespace: holdfast          # Required. The namespace of its release.
#     domain: west.example.com     # All sites reach its Service NAME as NAME.DOMAIN. Default: NAMESPACE.svc.
#     service: {type: ClusterIP}   # Of those Services. Also takes annotations and loadBalancerSourceRanges.
#     witness: false               # A witness is not a region, and runs only observers and its part of the store.
#     observers: 1                 # Default: health.replicas.
#     keepNodeIds: false           # For the release that existed before the other sites.
sites: {}
# The key of `sites` that this release is.
site: ""

# Regions by ID, each as the body of PUT /api/v1/regions/{id}. Set `default: null` to omit this one.
regions:
  default:
    zones: [default]

# Clusters by ID, each as the body of PUT /api/v1/clusters/{id}.
clusters: {}

# PostgreSQL clusters that the chart runs, by ID. Each entry is merged over postgresDefaults and must have a listener:
#   orders:
#     postgresql:
#       listeners: {readWrite: 5432, readOnly: 5433}
#     applications:
#       shop: {namespaces: [shop]}
postgresClusters: {}

# IDs of the clusters that may lose all serving nodes, all routes, a listener, published names or backup settings, and
# of the DR plans that may lose steps, and of either that may be deleted while in use. A running database also needs
# its ID here to be hibernated. holdfast-store lets the store be replaced. Use --set for one upgrade, so that later
# mistakes are still rejected. A rollback confirms nothing.
confirmRemovals: []

# DR plans by ID, each as the body of PUT /api/v1/dr-plans/{id}.
drPlans: {}

alerts:
  # Names this installation in notifications and metrics. Default: the release's name.
  installation: ""
  # The control Service as operators reach it, for links to the console and the runbooks. Default: port 9000 on
  # 127.0.0.1, as with kubectl port-forward.
  externalUrl: ""
  # Receivers by name. Each has a type (alertmanager, webhook or slack), and a url or a urlSecret.
  #   on-call: {type: alertmanager, url: "http://alertmanager-operated.monitoring.svc:9093"}
  #   chat: {type: slack, urlSecret: {name: slack, key: url}, minSeverity: critical, repeatInterval: 4h}
  #   tickets: {type: webhook, url: "https://tickets.example.com/hook", signingSecret: {name: tickets, key: hmac}}
  receivers: {}
  # Changes to the built-in rules, each as the body of PUT /api/v1/alert-rules/{id}. {} restores a rule's defaults.
  #   REPLICATION_LAG: {threshold: 268435456, pendingPeriod: 5m}
  rules: {}

postgresDefaults:
  # 1 for development, without failover. Otherwise, with quorum durability, at least the number of synchronous standbys
  # plus two. To stop all pods and keep their volumes, set postgresql.hibernated.
  # With `sites`, this is the number in each region.
  replicas: 3
  # With `sites`: `replicas`, `zone` and `nodes` for one site, such as {east: {replicas: 1}}.
  sites: {}
  # Where the nodes are declared to be. Scheduling is controlled by `pod`.
  region: default
  # If this and the zones in `nodes` are empty, and the region has several zones, each node reports the zone of its pod.
  # That needs Kubernetes 1.35.
  zone: ""
  # The PostgreSQL major version, which selects the image node-agent:TAG-pgVERSION. 0 follows the default of each
  # Holdfast version, which can change, so set it wherever you keep the data.
  postgresVersion: 0
  # The cluster that is upgraded to this one. Network policies then let the two connect to each other.
  # See docs/guides/major-upgrades.md.
  upgradeFrom: ""
  # A complete image reference, to add extensions or to upgrade this cluster separately. Defaults to the node-agent image.
  image: ""
  # A Secret with the superuser's password under `postgres-password`. If empty, the chart generates one and keeps it.
  # To rotate the password, change it in the Secret. That needs tls.enabled.
  existingSecret: ""
  # Fields of the cluster's declaration: listeners, failover, parameters, roles, databases, initdb, backup, bootstrap
  # and poolers.
  postgresql: {}
  # Applications by name. Each gets a role with that name, a database, and the Secret FULLNAME-app-ID-NAME.
  #   shop:
  #     database: shop          # Default: the name. Applications with the same database share its tables.
  #     extensions: [pg_trgm]
  #     namespaces: [shop]      # Existing namespaces that get a copy of the Secret.
  #     passwordRevision: 1     # Change it to generate a new password.
  #     passwordSecret: {name: shop, key: password}    # An existing password to use instead.
  applications: {}
  # An existing ReadWriteMany claim that user 10001 can write to. Every pod mounts it at
  # postgresql.backup.repository.directory.
  backupClaim: ""
  # The secrets of postgresql.backup.repository, from existing Secrets: any of encryptionKey, accessKeyId,
  # secretAccessKey, accountKey, sasToken and serviceAccountKey, each as {name, key}.
  backupSecrets: {}
  # The same for postgresql.backup.secondRepository.
  secondBackupClaim: ""
  secondBackupSecrets: {}
  # Annotations of the cluster's ServiceAccount, FULLNAME-pg-ID, such as the role of a workload identity.
  serviceAccountAnnotations: {}
  # An existing ServiceAccount to use instead.
  serviceAccountName: ""
  # The passwords of postgresql.poolers, from existing Secrets: {name, key} for each user name.
  poolerSecrets: {}
  # The cluster's health check. Empty for the default check.
  check: {}
  # Overrides by pod ordinal, each with any of zone, priority, nofailover and weight.
  nodes: []
  # pg_hba.conf records for clients. PostgreSQL sees the address of a gateway pod.
  hba:
    - host all all all scram-sha-256
  # Whether clients that do not use TLS are rejected before `hba` applies. Has no effect without tls.enabled.
  requireTls: true
  # Whether the superuser holdfast can log in through the listeners. Without tls.enabled, it always can.
  superuserAccess: false
  # How long a primary whose pod is deleted or evicted waits for its switchover.
  switchoverTimeoutSeconds: 60
  # Allow for a second copy of the data: a clone keeps the previous data directory for a day. A restore or a backup
  # verification needs space for one more. The size can be raised if the storage class allows volume expansion.
  # Another className applies only to new claims.
  storage: {size: 10Gi, className: ""}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 2Gi}
  config: {}
  pod: {}

# The PostgreSQL database that holds Holdfast's own state.
store:
  external:
    # A JDBC URL. If set, the bundled store is not installed.
    url: ""
    username: holdfast
    # A Secret with that user's password. Required with `url`.
    existingSecret: ""
    passwordKey: password
  # Scheduled control-plane snapshots, from which docs/runbooks/store-lost.md restores the store.
  backup:
    # An existing PersistentVolumeClaim for the files. Empty disables the backups.
    claim: ""
    # A cron expression, in UTC.
    schedule: "0 * * * *"
    retentionDays: 14
  # The remaining keys configure the bundled store.
  # Whether it has three nodes with automatic failover instead of one server. Changing this does not move the data.
  # See docs/guides/highly-available-store.md.
  highlyAvailable: false
  # With highlyAvailable: the {region, zone} of each of the three pods, for readiness reports. Empty if unknown.
  # With `sites`, each region is the site that runs the node.
  nodes: []
  # With highlyAvailable and `sites`: the etcd members next to the nodes, which hold the store's primary record.
  etcd:
    image: quay.io/coreos/etcd:v3.5.21
    resources:
      requests: {cpu: 100m, memory: 64Mi}
      limits: {memory: 256Mi}
    pod: {}
  # With highlyAvailable: the application.yaml of the agents.
  config: {}
  # As in postgresDefaults.
  postgresVersion: 0
  # A complete image reference. Defaults to the node-agent image.
  image: ""
  storage: {size: 5Gi, className: ""}
  resources:
    requests: {cpu: 100m, memory: 448Mi}
    limits: {memory: 1Gi}
  pod: {}

# Each service takes `config`, which becomes its application.yaml (see docs/reference/configuration.md), `pod`, which
# is merged over the top-level `pod`, and `image`, a complete reference such as NAME@sha256:DIGEST.

# gateway-service: HTTP and PostgreSQL traffic, the API, Swagger UI and the console.
gateway:
  # All traffic passes through the gateways, so one must remain while the Kubernetes node of another is drained.
  replicas: 2
  image: ""
  resources:
    requests: {cpu: 200m, memory: 512Mi}
    limits: {memory: 1Gi}
  config: {}
  pod: {}
  # HTTP traffic. All three Services also accept labels, nodePort, clusterIP, externalIPs, externalTrafficPolicy,
  # internalTrafficPolicy, ipFamilies, ipFamilyPolicy, loadBalancerClass, loadBalancerIP, loadBalancerSourceRanges,
  # sessionAffinity and trafficDistribution.
  service: {type: ClusterIP, port: 80, annotations: {}}
  # With `tlsSecret`, a Secret of type kubernetes.io/tls, that Service also serves HTTPS. Its HTTP port then redirects
  # to HTTPS, except for routes that set allowHttp. A renewed certificate is used without a restart.
  # A certificate in `additionalTlsSecrets` is used for the host names that it covers, including wildcards.
  https: {tlsSecret: "", additionalTlsSecrets: [], port: 443}
  # The API, Swagger UI and the console. Keep it private.
  controlService: {type: ClusterIP, port: 9000, annotations: {}}
  # The listeners of all PostgreSQL clusters. `extraPorts` adds those of clusters that you declare through the API.
  # In place of nodePort, it takes nodePorts, such as {"5432": 30432}.
  postgresService: {type: ClusterIP, extraPorts: [], annotations: {}}
  # How long a terminating gateway keeps serving while load balancers remove it and HTTP clients reconnect.
  shutdownDelaySeconds: 10
  # Writes one line of JSON for each HTTP request to standard output.
  accessLog: {enabled: false}
  # Compresses text responses for clients that accept gzip. Tune it with `server.compression` in `config`.
  compression: {enabled: false}
  # Needs the metrics API. Replaces `replicas`.
  autoscaling:
    enabled: false
    minReplicas: 2
    maxReplicas: 10
    targetCPUUtilizationPercentage: 70

# Separate gateways for the PostgreSQL listeners. They are not autoscaled and receive no HTTP traffic, so scaling the
# other gateways closes no database session. `resources`, `config` and `pod` are merged over those of `gateway`.
sqlGateway:
  enabled: false
  replicas: 2
  resources: {}
  config: {}
  pod: {}

# Whether the pods of `health` also run failover-service and region-service, in one process. The `config` of those two
# still applies, and their `replicas` can be 0. See "Change the layout" in docs/getting-started/kubernetes.md.
compactControlPlane: false

# health-service: health checks and verdicts.
health:
  # An odd number: a verdict requires a majority of the observers.
  replicas: 1
  image: ""
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 768Mi}
  config: {}
  pod: {}

# failover-service: failovers, switchovers and other operations.
failover:
  replicas: 1
  image: ""
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 768Mi}
  config: {}
  pod: {}

# region-service: topology, deployments and the journal.
region:
  replicas: 1
  image: ""
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 768Mi}
  config: {}
  pod: {}

# kubernetes-controller: applies the declarations, and creates, replaces and removes the pods of the databases and the
# store. Traffic and failover do not depend on it.
controller:
  image: ""
  # Lets Helm fail at once, with the reason, if a revision cannot take effect. This needs two permissions that the role
  # `admin` of a namespace cannot grant. With false, Helm waits until its timeout, and only the log has the reason.
  writeStatus: true
  resources:
    requests: {cpu: 50m, memory: 160Mi}
    limits: {memory: 384Mi}
  pod: {}

# Settings for every pod. Also accepts dnsPolicy, dnsConfig, hostAliases, runtimeClassName and schedulerName.
pod:
  annotations: {}
  labels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  # For each topology key, whether spreading a component's pods is preferred (ScheduleAnyway) or required
  # (DoNotSchedule).
  topologySpread:
    topology.kubernetes.io/zone: ScheduleAnyway
    kubernetes.io/hostname: ScheduleAnyway
  # With DoNotSchedule for zones: while fewer zones than this have nodes, no zone gets a second pod of a component.
  minZones: 1
  # The same for Kubernetes nodes.
  minNodes: 1
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  # More environment variables, such as JAVA_OPTS, and more volumes, such as certificates. The gateway gets these
  # too, so put store credentials in the `pod` of health, failover and region.
  env: []
  volumes: []
  volumeMounts: []
  # More containers. A sidecar runs for as long as the main container, and its readiness counts for the pod.
  sidecars: []
  initContainers: []

# Allows one voluntary disruption at a time in each service and each PostgreSQL cluster.
podDisruptionBudget:
  enabled: true

ingress:
  # HTTP traffic.
  traffic: {enabled: false, className: "", annotations: {}, hosts: [], tlsSecret: ""}
  # The API and the console. Use TLS: every request carries a token.
  control: {enabled: false, className: "", annotations: {}, hosts: [], tlsSecret: ""}

# Restricts incoming connections. Each list holds NetworkPolicy peers, and an empty list allows none. The HTTP traffic
# port is open to all. Outgoing connections, such as those to S3, are not restricted.
networkPolicy:
  enabled: false
  controlFrom: [{podSelector: {}}]
  postgresFrom: [{podSelector: {}}]
  metricsFrom: []
  # With `sites`: where the pods of all sites connect from, also through this site's own advertised addresses.
  sitesFrom: []

# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}

# Alerting rules for Prometheus; see docs/guides/monitoring.md. Needs serviceMonitor.
prometheusRule:
  enabled: false
  # Labels of the PrometheusRule, to match the ruleSelector of your Prometheus.
  labels: {}
  # Labels to add to every alert, such as {team: platform}.
  alertLabels: {}
  # The names of alerts to omit, such as HoldfastLatencyHigh.
  disabledAlerts: []

# A ConfigMap with the dashboards, for Grafana's sidecar. They show every release, so enable this in only one.
grafanaDashboards:
  enabled: false
  # A namespace that the sidecar watches. Defaults to the release's namespace.
  namespace: ""
  # The label that the sidecar looks for.
  labels: {grafana_dashboard: "1"}
  # Such as the sidecar's folder annotation.
  annotations: {}

# Optional uses of the Kubernetes API by the services. Each adds only the permissions that it needs.
kubernetes:
  # The name of a ConfigMap that the services read through the API at startup. With it, they cannot start while the
  # API server is down.
  configMapImport: ""
  # The namespace of your applications, for the three features below. Defaults to the release's namespace.
  namespace: ""
  # The ID of a region. Pods behind a Service labeled holdfast.dev/nodes-of=CLUSTER become nodes in that region.
  region: ""
  # Lets region-service deploy applications. Needs `region`.
  deployments: false
  # Lets failover-service publish the primaries and standbys of `clusters` as Services. Not for postgresClusters.
  publication: false
