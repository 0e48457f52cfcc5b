# Two regions and a witness, each in its own Kubernetes cluster. Copy this file and replace the example values. Install
# it in each cluster with --set site=ID, after creating the Secrets. See docs/guides/several-kubernetes-clusters.md.
image:
  registry: registry.example.com/holdfast

sites:
  west:
    namespace: holdfast
    domain: west.holdfast.example.com
    # Internal load balancers, whose names ExternalDNS publishes. The annotation depends on the platform.
    service: &internal
      type: LoadBalancer
      annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: internal}
      loadBalancerSourceRanges: [10.0.0.0/8]
  east:
    namespace: holdfast
    domain: east.holdfast.example.com
    service: *internal
  witness:
    namespace: holdfast
    domain: witness.holdfast.example.com
    service: *internal
    witness: true

# Before Kubernetes 1.35, also list the zone of each database pod in postgresClusters.ID.sites.SITE.nodes.
regions:
  default: null
  west: {zones: [us-west-2a, us-west-2b]}
  east: {zones: [us-east-2a, us-east-2b]}

auth:
  existingSecret: holdfast-credentials
tls:
  authoritySecret: holdfast-authority
  requireClientCertificates: true

store:
  highlyAvailable: true
  postgresVersion: 18
  nodes:
    - {region: west, zone: us-west-2a}
    - {region: east, zone: us-east-2a}
    - {region: witness, zone: us-west-1a}

postgresClusters:
  db:
    existingSecret: holdfast-credentials
    postgresVersion: 18
    # In each region, so that a primary and a standby remain when the other is lost.
    replicas: 2
    postgresql:
      listeners: {readWrite: 5432, readOnly: 5433}
      failover: {failureDomain: REGION}
    applications:
      shop:
        namespaces: [shop]
        passwordSecret: {name: holdfast-credentials, key: shop-password}
