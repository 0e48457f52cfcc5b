# Parameters without a @Parameter description. Swagger UI sends examples, so only path parameters have them.

# By the preceding path segment.
path:
  alert-rules: {description: Rule ID., example: REPLICATION_LAG}
  alerts: {description: "Alert ID, from the list of alerts."}
  applications: {description: Application ID., example: shop}
  clusters: {description: Cluster ID., example: sample}
  deployments: {description: "Deployment ID, returned when the deployment starts."}
  dr-plans: {description: DR plan ID., example: move-primary}
  drills: {description: "Drill ID, returned when the drill starts."}
  evacuations: {description: "Evacuation ID, returned when the evacuation starts."}
  failovers: {description: "Failover ID, from the list of failovers."}
  hosts: {description: Host ID., example: host-1}
  incidents: {description: "Incident ID, from the list of incidents."}
  instances: {description: Node ID of the instance.}
  nodes: {description: Node ID., example: node-1}
  receivers: {description: Name of the receiver.}
  operations: {description: "Operation ID, returned when the operation starts."}
  regions: {description: Region ID., example: local}
  restores: {description: "Operation ID, returned when the restore starts."}
  routing-controls: {description: Region ID., example: local}
  safety-rules: {description: Safety rule ID., example: change-window}
  tokens: {description: Token ID., example: shop-ci}
  silences: {description: "Silence ID, returned when the silence is created."}
  snapshots: {description: Cluster ID., example: db}
  "{cluster}": {description: Snapshot name., example: before-upgrade}
  "{region}": {description: Cluster ID., example: sample}

# By name.
query:
  adminState: {description: Filters by administrative state.}
  after: {description: Cursor from `next` of the previous page.}
  application: {description: Filters by application ID.}
  cluster: {description: Filters by cluster ID.}
  health: {description: Filters by health verdict.}
  limit: {description: Maximum number of items per page.}
  lines: {description: Maximum number of lines.}
  node: {description: Filters by node ID.}
  region: {description: Filters by region ID.}
  state: {description: Filters by state.}
  zone: {description: Filters by zone ID.}
header:
  Last-Event-ID: {description: Revision of the last event received. The stream resumes after it.}
