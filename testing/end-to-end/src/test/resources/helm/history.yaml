# An installation that survives the drain of any of three Kubernetes nodes, with the default timeouts.
gateway:
  replicas: 2
  controlService: {type: NodePort}
health: {replicas: 3}
failover: {replicas: 2}
store: {highlyAvailable: true}
postgresDefaults:
  # The writers use the superuser.
  superuserAccess: true
  postgresql:
    listeners: {readWrite: 5432}
  applications:
    shop: {}
