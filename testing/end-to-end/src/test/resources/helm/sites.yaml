# Adapts values-sites.yaml to namespaces on one small machine. HelmSitesIT sets the namespaces.
sites:
  west: {domain: "", service: &internal {type: ClusterIP, loadBalancerSourceRanges: []}}
  east: {domain: "", service: *internal}
  witness: {domain: "", service: *internal}
regions:
  west: {zones: [us-west-2a]}
  east: {zones: [us-east-2a]}
clusters:
  web:
    routes: [{pathPrefix: /}]
    check: {type: HTTP, path: /health}
    balancing: {regions: {policy: PRIORITY, order: [west, east]}}
store:
  postgresVersion: 0
  resources: &small {requests: {cpu: 20m}}
  etcd: {resources: *small}
gateway:
  replicas: 1
  resources: *small
  service: {type: NodePort}
  controlService: {type: NodePort}
health: {resources: *small}
failover: {resources: *small}
region: {resources: *small}
postgresClusters:
  db:
    postgresVersion: 0
    resources: *small
    sites:
      west: {nodes: [{priority: 2}]}
