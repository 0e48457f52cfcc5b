# An installation with the default timeouts that two cores can run. The services that a switchover needs have one replica
# each, on a Kubernetes node that is never drained.
gateway:
  replicas: 1
  controlService: {type: NodePort}
  pod: &pinned
    nodeSelector: {holdfast.dev/test-services: "true"}
health: {replicas: 1, pod: *pinned}
failover: {replicas: 1, pod: *pinned}
store: {highlyAvailable: true}
postgresDefaults:
  # As in production, a database outweighs the services that a drain starts on its Kubernetes node.
  resources: {requests: {cpu: 400m}}
  # The writers use the superuser.
  superuserAccess: true
  postgresql:
    listeners: {readWrite: 5432}
  applications:
    shop: {}
