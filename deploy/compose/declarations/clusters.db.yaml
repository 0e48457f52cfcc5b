kind: Cluster
id: db
spec:
  type: POSTGRESQL
  listeners: {readWrite: 6432, readOnly: 6433}
  roles:
    app: {password: "secret-file:app-password"}
  databases:
    app: {owner: app}
  # Without a schedule: a full backup on Sundays and a differential backup on other days.
  backup:
    repository: {directory: /var/lib/holdfast-backups}
  nodes:
    - {id: db-1, region: local, zone: a, address: "db-1:5432", agent: "db-1:9401"}
    - {id: db-2, region: local, zone: b, address: "db-2:5432", agent: "db-2:9401"}
    - {id: db-3, region: local, zone: c, address: "db-3:5432", agent: "db-3:9401"}
