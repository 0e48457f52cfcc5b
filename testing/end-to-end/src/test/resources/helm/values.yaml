# The installation that HelmInstallIT tests. The sample pods become nodes of "web" through their Service's label.
gateway:
  replicas: 1
  service: {type: NodePort}
  controlService: {type: NodePort}
  postgresService: {type: NodePort}
tls:
  requireClientCertificates: true
kubernetes:
  region: default
clusters:
  web:
    routes: [{pathPrefix: /}]
    check: {type: HTTP, path: /health}
postgresClusters:
  db:
    # The test's writers use the superuser.
    superuserAccess: true
    postgresql:
      listeners: {readWrite: 5432, readOnly: 5433}
