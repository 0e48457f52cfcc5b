# Three PostgreSQL servers with quorum durability and backups. Replace the addresses with those of your machines, each of
# which runs node-agent. See docs/guides/packages.md.
kind: Cluster
id: orders
spec:
  type: POSTGRESQL
  listeners: {readWrite: 6442, readOnly: 6443}
  parameters:
    max_connections: "200"
  backup:
    # All nodes need pgBackRest, and must mount this directory. See docs/guides/backups.md for object stores.
    repository: {directory: /var/lib/holdfast-backups}
    retention: {window: 28d}
  nodes:
    - {id: orders-1, region: local, zone: a, address: "127.0.1.1:15432", agent: "127.0.1.1:15401"}
    - {id: orders-2, region: local, zone: b, address: "127.0.1.2:15432", agent: "127.0.1.2:15401"}
    - {id: orders-3, region: local, zone: b, address: "127.0.1.3:15432", agent: "127.0.1.3:15401"}
