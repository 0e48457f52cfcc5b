# All that HelmDatabaseIT declares, apart from the image's location, the application's namespace and its own access.
gateway: {replicas: 1}
postgresClusters:
  db:
    postgresql:
      listeners: {readWrite: 5432}
    applications:
      shop: {extensions: [citext]}
store:
  highlyAvailable: true
