# What HelmSmallIT adds to values-small.yaml: access for its clients, two clusters, and backups.
gateway:
  service: {type: NodePort}
  controlService: {type: NodePort}
  postgresService: {type: NodePort}
kubernetes:
  region: default
store:
  backup: {claim: snapshots}
clusters:
  web:
    routes: [{pathPrefix: /}]
    check: {type: HTTP, path: /health}
postgresClusters:
  db:
    # The test's writers use the superuser.
    superuserAccess: true
    backupClaim: backups
    applications: {gitea: {}}
    postgresql:
      listeners: {readWrite: 5432}
      backup: {repository: {directory: /backups}}
