# Description of every property, by schema. A nested record is named after its outer type followed by its own name.
# State the unit and, for request fields, the default. See docs/reference/api.md.

ActiveFailover:
  kind: Kind of role change.
  formerPrimary: Primary at the start.
  startedAt: Start time.
  cause: Human-readable cause.
  target: Candidate requested by the operator, if any.
  allowDataLoss: Operator's reason for allowing data loss. Absent unless allowed.
  lastFailedCandidate: Last candidate whose promotion timed out.
  catchingUp: Candidate that is fetching missing WAL before promotion, if any.
  awaitingPoolers: True while a switchover has yet to pause the declared poolers. Otherwise absent.

ActiveFailoverCatchingUp:
  node: Node ID of the candidate.
  source: Standby that supplies the WAL. Absent once the candidate must detach.
  end: LSN that covers every acknowledged write.

AdminStateRequest:
  adminState: >-
    Administrative state. `ENABLED` may receive traffic, `DRAINING` only finishes in-flight requests, and `MAINTENANCE`
    is out of service.
  reason: Reason, recorded in the journal.

AgentReport:
  instance: ID of the agent process, which changes on each start.
  sequence: Sequence number of the report within this process.
  uptime: Agent uptime, including time spent suspended.
  cluster: Cluster ID.
  node: Node ID.
  acceptedToken: Highest fencing token persisted. Commands with lower tokens are rejected.
  lastCommand: Result of the last command, if any.
  state: >-
    PostgreSQL state. `ABSENT` has no data directory, `CLOSED` runs but rejects clients, and `FENCED` stays stopped
    until a command starts it.
  stateDetail: Human-readable explanation of the state.
  role: Replication role, if known.
  promotable: Readiness for promotion. `PREPARED` still streams WAL; `DETACHED` has durably stopped streaming.
  stoppedCleanly: Whether PostgreSQL is stopped and wrote a shutdown checkpoint.
  position: Timeline and flush LSN, if known.
  forkedAt: LSN at which the current timeline began.
  upstream: Node from which this standby streams, if any.
  sender: Synchronous replication state. Primary only.
  clonedBy: Token of the command that cloned the data directory. Absent if it is not a clone.
  replayed: Replay LSN of a standby.
  standbys: Standbys that stream from this server.
  systemIdentifier: PostgreSQL system identifier, equal on all nodes of a cluster.
  serverVersion: PostgreSQL version number, such as 180001.
  lastPause: Last process pause or clock jump detected.
  retainedDirectories: Replaced data directories that are still retained.
  lastRestartId: ID of the last completed restart command.
  parameters: State of the declared PostgreSQL parameters.
  slots: Replication slots that Holdfast created on this server.
  exposure: Remaining lease and WAL that other nodes may lack.

AgentReportProcessPause:
  at: Detection time.
  duration: Duration of the pause.
  clockMovedBy: Additional change of the wall clock. Negative if it was set back.

AgentReportSender:
  effective: Synchronous quorum applied by every WAL sender.
  since: LSN at which that quorum took effect.
  flushed: Flush LSN of each connected standby, by node ID.

ApplicationScale:
  nodes: Number of instances, or their minimum if the region is autoscaled.

ApplicationSettings:
  regions: Settings for each region in which the application runs, by region ID.
  rollout: Default rollout plan for deployments.
  stopTimeout: Time allowed for an instance to shut down before it is killed. Defaults to `30s`.

ApplicationSettingsRegionSettings:
  nodes: Number of instances, or the initial number with `scaling`.
  environment: Environment variables, which override those of the release. Values are shown as `***`. Defaults to none.
  scaling: Autoscaling settings. Requires at least one of `nodeRate`, `latency` and `cpu`. Disabled by default.
  resources: Resources per instance, which override those of the release.

ApplicationView:
  id: Application ID, which is also the ID of its cluster.
  declaration: Declared settings.
  paused: Why Holdfast leaves the instances and pods as they are. Absent unless the application is paused.
  deployment: ID of the latest deployment. Absent before the first.
  instances: Running and pending instances on hosts.
  pods: Running and pending pod sets in Kubernetes.
  version: Revision of the last change to this resource.

Artifact:
  url: HTTP or HTTPS download URL.
  sha256: SHA-256 digest in lowercase hexadecimal. A file that does not match is never run.

AzureContainer:
  account: Name of the storage account.
  container: Name of an existing container.
  endpoint: HTTPS URL of the service, without the account. Defaults to `https://blob.core.windows.net`.
  path: Prefix of all blobs. Defaults to `/holdfast`.
  pathStyle: Whether the account is part of the path instead of the host name. Defaults to `false`.
  accountKey: Access key of the account. Masked in responses. Set either this or `sasToken`.
  sasToken: Shared access signature that allows reading, writing, listing and deleting. Masked in responses.
  caCertificate: PEM certificates that replace the system's trust store. Defaults to none.

Backup:
  label: Name in the repository.
  type: Backup type.
  startedAt: Start time.
  completedAt: End time, which may be rounded down to a second.
  timeline: Timeline on which it was taken.
  startLsn: LSN at which replay starts.
  stopLsn: LSN from which a restored copy is consistent.
  databaseBytes: Size of the restored data, in bytes.
  repositoryBytes: Space that it adds to the repository, in bytes.
  dependsOn: Labels of the backups that hold its unchanged files.
  snapshot: Name under which it is exempt from retention, if any.
  verifiedAt: Time of its last successful restore verification, if any.
  job: ID of the agent job that took it. Absent if Holdfast did not take it.
  integrity: >-
    `CLEAN` if all page checksums were valid and all files are present, `CORRUPT` if pages or files are damaged or
    missing, and `NOT_CHECKED` if no damage is known but the pages were not checked. A restore uses a corrupt backup
    only if `target.backup` names it.
  defect: Why the backup does not count for retention. Absent if no defect is known.

BackupDefect:
  kind: Type of the defect. Every type but `FAILED_VERIFICATION` makes the backup corrupt.
  detail: Description of the defect.

BackupRepository:
  directory: Absolute path at which every node sees the same storage. Set exactly one of this, `s3`, `azure` and `gcs`.
  s3: S3-compatible bucket. Requires pgBackRest.
  azure: Container in Azure Blob Storage. Requires pgBackRest.
  gcs: Bucket in Google Cloud Storage. Requires pgBackRest.
  encryptionKey: >-
    Passphrase of at least 16 characters for AES-256 encryption. Masked in responses. It cannot be changed, and no
    restore is possible without it. Requires pgBackRest. Defaults to no encryption.

BackupRequest:
  type: Backup type. With the built-in engine, every backup is full. Defaults to `FULL`.
  repository: Repository that receives the backup. Defaults to `FIRST`.

BackupRetention:
  window: >-
    How far back the cluster stays restorable to any point in time, such as `30d`. Set at most one of this and
    `fullBackups`. Without either, the window is 14 days, and backups that Holdfast did not take are never deleted.
  fullBackups: >-
    Number of restorable full backups that are kept with all later backups and WAL. Manual backups count too.

BackupSchedule:
  full: Cron expression for full backups, such as `0 1 * * 0`. Defaults to none.
  differential: Cron expression for backups of the changes since the last full backup. Defaults to none.
  incremental: Cron expression for backups of the changes since the last backup. Defaults to none.
  verification: Cron expression for restore verifications. Defaults to none.
  timeZone: IANA time zone of the expressions. Defaults to `UTC`.

BackupSettings:
  engine: >-
    Program that writes the repositories. `BUILT_IN` needs no pgBackRest, but takes only full, uncompressed backups to
    an unencrypted directory. Defaults to `PGBACKREST`.
  repository: Location of the backups and the archived WAL.
  secondRepository: Another location that receives all WAL, and has backups of its own. Defaults to none.
  pgbackrest: Options of pgBackRest, for both repositories. Defaults to the default of each option.
  schedule: Defaults to a full backup on Sundays and a differential backup on other days, at 01:00 UTC.
  retention: Which backups are kept. Snapshots and the last verified backup are kept in addition.
  parallelism: Number of pgBackRest processes. Defaults to one per CPU core, up to 4.

BackupStatus:
  cluster: Cluster ID.
  repository: Path or URL of the first repository, which the fields up to `lastVerification` describe.
  archiving: Whether the primary archives WAL, its last attempt succeeded, and no file has waited for a minute.
  pendingSegments: Completed WAL files that the primary has not archived yet. Absent if that is unknown.
  listedAt: >-
    Start of the listing that `backups` and `windows` show, which can be minutes ago for a large archive. Absent if the
    repository cannot be read or is still being listed; they are then unknown, although empty.
  backups: Backups in the repository, oldest first.
  windows: Periods to which the cluster can be restored.
  archivedUntil: >-
    Time up to which a restore can recover every commit. It is current while the primary confirms that it has no commit
    outside the archive. Absent if no backup can be restored, or if the timeline is ambiguous.
  lastVerification: Report of the last restore verification, if any.
  running: Backup, verification or deletion in progress, if any.
  secondRepository: State of the second repository, if one is declared.
  problems: Conditions that need attention in either repository. Empty if there are none.

BackupStatusRepositoryStatus:
  repository: Path or URL of the repository.
  archiving: Whether the primary archives WAL to it, its last attempt succeeded, and no file has waited for a minute.
  pendingSegments: Completed WAL files that it has not received yet. Absent if that is unknown.
  listedAt: Start of the listing that `backups` and `windows` show. Absent if they are unknown.
  backups: Backups in the repository, oldest first.
  windows: Periods to which the cluster can be restored from it.
  archivedUntil: Time up to which a restore from it can recover every commit. Absent if no backup can be restored.
  lastVerification: Report of the last restore verification in it, if any.
  problems: Conditions that need attention in it. Empty if there are none.

BackupStatusRunningBackup:
  operation: Operation ID, with which it can be canceled.
  type: Operation type.
  progress: Progress of the running job. Absent if its agent reports none.

BackupVerificationRequest:
  target: Point to which the scratch instance is restored. Defaults to the end of the archive.

Balancing:
  policy: Load balancing algorithm. Defaults to `WEIGHTED_ROUND_ROBIN`.
  hashKey: Request attribute hashed by `CONSISTENT_HASH`. Defaults to the client address.
  panicThreshold: >-
    Percentage of available nodes below which traffic goes to all serving nodes, regardless of health. 0 disables it.
    Defaults to `50`.
  preferZone: Whether gateways prefer nodes in their own zone, as capacity allows. Defaults to `false`.
  slowStart: Time over which a new node ramps from a tenth to its full traffic share. Defaults to `0s`.
  stickyCookie: Cookie-based session affinity. Disabled by default.
  regions: Preference among regions. Defaults to none.

CacheSettings:
  staleIfError: >-
    Time after expiry for which a cached response may be served when the nodes fail. `0s` disables it. Defaults to `1h`.

CertificateCheck:
  degradedBefore: Remaining certificate lifetime below which the check is degraded. Disabled by default.
  failedBefore: Remaining certificate lifetime below which the check fails. Disabled by default.

ClusterDeclaration:
  id: Cluster ID. Optional; must match the path.
  redundancy: >-
    Redundancy model. Defaults to `N_PLUS_ONE` with `spares`, `ACTIVE_PASSIVE` with `postgresql` or `webhook`, otherwise
    `ACTIVE_ACTIVE`.
  routes: HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests.
  protocol: Protocol from the gateways to the nodes. gRPC requires `H2C` or `H2`. Defaults to `HTTP1`.
  check: Health check. Defaults to a `POSTGRESQL` check for PostgreSQL clusters, otherwise an `HTTP` check.
  balancing: Load balancing settings.
  retries: Retry, hedging and timeout settings.
  ejection: Outlier detection settings.
  limits: Concurrency and size limits, applied by each gateway separately.
  drainTimeout: Time that a drain waits for in-flight requests. Defaults to `30s`.
  synchronization: Endpoint that must return 200 before a joining node receives traffic. Defaults to none.
  restart: >-
    Hook that restarts a node in a rolling restart. Defaults to none, so an operator restarts and confirms each node.
  postgresql: Makes this a managed PostgreSQL cluster.
  publish: Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default.
  webhook: Webhooks that fence and promote the nodes of a service other than PostgreSQL.
  spares: Makes this an N+1 cluster with spare nodes.
  cache: Enables response caching in the gateways. Disabled by default.
  mirror: Mirrors requests to another cluster. Disabled by default.
  tls: Verification of node certificates when `protocol` is `HTTPS`.
  nodes: All declared nodes. Declared nodes that are omitted are removed. Defaults to none.

ClusterPrimaryPause:
  by: User who paused failover.
  reason: Reason given for the pause.
  since: Start time of the pause.

ClusterSparesActivation:
  spare: Node ID of the spare.
  since: Activation time.
  replacedNode: Node that the spare replaces, if any.

ClusterView:
  id: Cluster ID.
  declaration: Declaration, in the form that PUT accepts.
  nodes: Current state of each node.
  primary: Primary state. Absent unless the cluster has a primary.
  version: Revision of the last change to this resource.

CommandResponse:
  fencingToken: Fencing token of the command.
  outcome: Command status.
  detail: Human-readable result or error.
  retainedDirectory: Location of the data directory that a rewind or clone replaced.
  report: Node state after the command. Absent when nested in a report.

ConfirmRequest:
  node: >-
    Node that was restarted. Required if several are waiting; recommended so that a retry cannot confirm the next node.
  step: ID of the waiting step, such as an approval of a DR plan. An alternative to `node`.

ConsistencyCheck:
  name: Name, unique within the cluster.
  database: Database in which the query runs.
  sql: >-
    One SELECT, without a semicolon, that returns one row. Runs read-only with the privileges of `pg_read_all_data`.

ConsistencyCheckResult:
  name: Name of the consistency check.
  outcome: Comparison result. `UNDECIDED` means that concurrent writes changed the result or no standby was streaming.
  standby: Standby compared with the primary.
  onPrimary: Last query result on the primary.
  onStandby: Last query result on the standby.
  detail: Reason that the check failed or was undecided.

Container:
  image: Image reference with a tag or digest.
  port: Port on which the container listens.
  cpu: CPU request per instance, as a Kubernetes quantity such as `500m`. Defaults to none.
  memory: Memory request and limit per instance, as a Kubernetes quantity such as `512Mi`. Defaults to no limit.

CorsPolicy:
  allowedOrigins: Origins such as `https://shop.example` or `https://*.shop.example`, or `*` for any.
  allowedMethods: Methods, or `*` for any. Defaults to GET, HEAD and POST.
  allowedHeaders: Request headers that scripts may set. Defaults to `*`.
  exposedHeaders: Additional response headers that scripts may read. Defaults to none.
  allowCredentials: Whether requests may carry cookies. Defaults to false.
  maxAge: How long browsers may cache a preflight response. Defaults to 30m.

DataLossExposure:
  leaseRemaining: Remaining lease time. Absent if the node needs no lease.
  lastKnownLsn: Last end of the cluster's WAL known to this node.
  divergedWal: Recent ranges of diverged WAL, oldest first.
  drift: Recent changes to the node that Holdfast did not make, oldest first.
  conditions: Conditions that affect failover and that health checks do not see.

DegradeRequest:
  reason: Reason, recorded in the journal.

DeploymentActionRequest:
  reason: Reason, recorded in the journal.

DeploymentRequest:
  application: Application ID.
  release: Release to deploy. Set either this or `redeploy`.
  redeploy: ID of an earlier deployment whose release is deployed again.
  rollout: Rollout plan for this deployment only. Defaults to the application's plan.

DeploymentView:
  id: Deployment ID.
  application: Application ID.
  release: Release being deployed.
  rollout: Rollout plan in effect.
  state: Overall state. `HALTED` waits for an operator after a region failed; `ROLLING_BACK` is a rollback in progress.
  regions: Progress by region ID.
  startedBy: User or service that started it.
  startedAt: Start time.
  endedAt: End time. Absent until it has ended.
  outcome: Explanation of the state. Absent while the deployment runs normally.
  version: Revision of the last change to this resource.

DivergedWal:
  epoch: Epoch in which the diverged WAL was replaced.
  extent: Range of the diverged WAL, if known.
  retainedDirectory: Directory on the node that holds the old data while the agent retains it.
  rejoinMethod: Whether the node was rewound or cloned, and why.

DivergedWalExtent:
  from: LSN at which the histories diverged.
  end: End LSN of the last complete record.
  transactions: Number of commits in the range, acknowledged or not.

DnsCheck:
  name: Fully qualified name to query.
  recordType: Record type that the response must contain. Defaults to `A`.

DrPlanDeclaration:
  description: What the plan recovers from.
  objectives: Targets that drills are measured against.
  steps: Steps of the recovery.
  drills: Limits and schedules of drills.

DrPlanDeclarationObjectives:
  rto: Recovery time objective, which is how long the plan may take.
  rpo: Recovery point objective, which is the period of acknowledged writes that may be lost.
  backupAge: Age of the newest backup above which a restore step is at risk. Defaults to `48h`.

DrPlanReadiness:
  status: Worst status of the checks. `UNKNOWN` means that a query failed.
  assessedAt: Time of the assessment.
  checks: Checks of the steps. Waits, approvals and HTTP calls have none.

DrPlanReadinessCheck:
  step: Step ID.
  type: What was checked.
  status: Result of the check.
  detail: Evidence for the result.

DrPlanView:
  id: DR plan ID.
  declaration: Declared plan, with masked secrets.
  readiness: Status at the last periodic assessment. Absent until this version has been assessed.
  version: Revision of the last change to this resource.

DrStep:
  id: Step ID, unique within the plan. Set exactly one of the fields from `switchover` to `approval` with it.
  dependsOn: IDs of the steps that must succeed first. Defaults to the preceding step.
  timeout: Limit for one attempt. The default depends on the kind of step.
  retries: How often a failed attempt is repeated. Defaults to 0.
  switchover: Moves a healthy primary without data loss.
  failover: Replaces a primary regardless of its health.
  evacuation: Evacuates a region, or waits for its evacuation in progress.
  routingControl: Sets a routing control.
  scale: Scales an application in one region, and waits until that many nodes are healthy.
  restore: Restores a cluster from a backup. Drills restore into a scratch instance instead.
  http: Sends a POST request at least once, always with the same `Idempotency-Key`, and expects a 2xx status.
  wait: Waits for this duration, at most `24h`.
  approval: Waits until an operator confirms the step.

DrStepApproval:
  message: What the operator should check or decide.

DrStepEvacuation:
  region: Region to evacuate.
  stages: Cumulative percentage of traffic moved after each stage, ending at 100. Defaults to 10, 25, 50, 100.
  hold: How long each stage must be healthy. Defaults to `1m`.
  movePrimaries: Whether primaries are switched over to other regions. Defaults to `true`.

DrStepHttpCall:
  url: HTTP or HTTPS URL without user, password or query.
  body: JSON object to send. Defaults to one with the fields `plan`, `step`, `operation` and `drill`.
  authorization: Value of the `Authorization` header. Shown as `***`; send `***` to retain it.
  skipInDrills: Whether live drills omit the call. Defaults to `false`.

DrStepPromotion:
  cluster: Active-passive cluster whose primary is replaced.
  target: Node to promote. The step does nothing if it is already the primary. Defaults to the best standby.
  region: Region in which the primary must be. An alternative to `target`.
  allowDataLoss: Whether a failover may lose acknowledged writes. Ignored in drills. Defaults to `false`.

DrStepRestore:
  cluster: Cluster that receives the data.
  source: Declared cluster whose backups are read. Defaults to `cluster`.
  target: Point to restore to. Defaults to the end of the archive.
  node: Node that restores the data and becomes the primary.
  confirm: Must repeat `cluster` if existing data is replaced.

DrStepRouting:
  control: Routing control of a region, or of a cluster in a region.
  state: State to set.
  share: Percentage of its normal traffic that a region receives while it is on. Defaults to 100.

DrStepScale:
  application: Application ID.
  region: Region in which the application is declared.
  nodes: Number of instances, or their minimum if the region is autoscaled.

Drift:
  detectedAt: Time of the first detection, by the agent's clock.
  description: What was found, and what the agent did about it.
  weakensDurability: Whether the primary could acknowledge commits that the synchronous quorum did not have.
  ongoing: Whether it was seen within the last 10 seconds.

DrillReport:
  id: Drill ID, which is also the ID of its operation.
  plan: DR plan ID.
  planVersion: Version of the plan that was drilled.
  mode: How much of the plan was carried out.
  state: How the drill ended, regardless of the objectives. `ABORTED` means that a safety check stopped a live drill.
  startedBy: User or schedule that started it.
  reason: Reason that was given.
  startedAt: Start time.
  endedAt: End time. Absent until it has ended.
  outcome: Human-readable result.
  rto: Recovery time objective and its measurement.
  rpo: Recovery point objective and its measurement.
  steps: Steps of the plan, and the safety checks and rollback of a live drill.
  notes: What a live drill has left changed.
  version: Revision of the last change to this resource.

DrillReportMeasurement:
  objective: Declared limit.
  measured: Measured value; a lower bound if only a part was measured. Absent if nothing was.
  verdict: Comparison with the objective. `MET` requires that every relevant step was measured.
  detail: What was and was not measured.

DrillReportStep:
  id: Step ID.
  kind: Action, such as `switchover`, or `check` if the step was not carried out.
  state: State of the step.
  startedAt: Start of its last attempt.
  endedAt: End of its last attempt.
  detail: Human-readable progress or result.

DrillRequest:
  plan: DR plan ID.
  mode: >-
    `DRY_RUN` only checks the steps, `SCRATCH` also restores into scratch instances, and `LIVE` also carries out the
    other steps on the real system.
  reason: Reason, recorded in the report and the journal.

DrillSettings:
  maxErrorPercent: Percentage of errors in a cluster's responses above which a live drill aborts. Defaults to 5.
  hold: How long a live drill watches the recovered system before it undoes its changes. Defaults to `30s`.
  schedules: When drills start; at most one schedule per mode.

DrillSettingsSchedule:
  mode: Mode of the drills.
  cron: Cron expression, such as `0 6 * * *`.
  timeZone: IANA time zone of the expression. Defaults to `UTC`.

Ejection:
  consecutiveFailures: >-
    Consecutive failures that eject a node: connection failures, timeouts of an unresponsive node, and 502, 503 or 504
    responses to requests that another node then served. 0 disables ejection.
    Defaults to `5`.
  failurePercent: >-
    Failure percentage over 10 seconds and at least 20 requests that ejects a node, if the other nodes fail at less than
    half that rate. 0 disables it. Defaults to `50`.
  slowAfter: Time to response headers above which a request counts toward `failurePercent`. Disabled by default.
  baseEjectionTime: Duration of the first ejection, added again for each consecutive one. Defaults to `10s`.
  maxEjectionTime: Maximum duration of an ejection. Defaults to `5m`.
  maxEjectionPercent: Maximum percentage of serving nodes ejected at once. Defaults to `50`.

EvacuationImpact:
  nodes: Number of nodes expected to serve in the region.
  requestsPerSecond: Requests per second that would move to other regions.
  share: The region's percentage of total traffic, if known.
  utilization: Highest cluster utilization without the region, in percent. Requires `limits.nodeRate`.
  overloaded: Clusters that would exceed their capacity.
  withoutRedundancy: Clusters that would have at most one serving node.
  primaries: Clusters whose primary is in the region.

EvacuationPlan:
  stages: Cumulative percentage of traffic moved at each stage, increasing to 100. Defaults to `[10, 25, 50, 100]`.
  hold: Time that each stage must stay healthy. Defaults to `1m`.
  maxUtilization: >-
    Maximum utilization of the other regions, in percent. A stage that would exceed it waits. Defaults to `85`.
  movePrimaries: Whether database primaries switch over to other regions. Defaults to `true`.
  primaries: Clusters whose primaries move first, in sequence. Defaults to all, sorted by ID.
  stabilizationWindow: Time that a failed region must stay healthy before automatic failback. Defaults to `10m`.

EvacuationRequest:
  plan: Evacuation plan. Omitted fields take their defaults.
  reason: Reason, recorded in the journal.

EvacuationView:
  remainingPrimaries: Clusters whose primaries should have left the region, but have not.
  id: Evacuation ID.
  region: Region ID.
  cause: >-
    `MANUAL` if an operator started it, or `FAILURE` if the region failed. Only the latter fails back automatically.
  phase: Current phase. `DRAINING` moves traffic out, `EVACUATED` has moved all of it, and `FAILING_BACK` restores it.
  moved: Percentage of the region's traffic that is routed elsewhere.
  paused: Whether an operator has paused the evacuation.
  status: Human-readable progress or result.
  since: Start time of the current phase or stage.
  healthySince: Time since which the evacuated region, or the current stage, has been healthy.
  impact: Impact estimated at the start.
  plan: Plan in effect.
  startedBy: User or service that started it.
  reason: Reason, recorded in the journal.
  startedAt: Start time.
  endedAt: End time. Absent until it has ended.
  version: Revision of the last change to this resource.

ExecutionRequest:
  reason: Reason, recorded in the journal. Required if the plan has a restore step or allows data loss.

ExplanationView:
  primary: Stored primary state. Absent before bootstrap.
  phaseDescription: Guarantee that holds in the current phase.
  verdict: Observers' verdict on the primary.
  next: Transitions that would happen now, with reasons.
  commands: Commands that would be sent now.
  blockedReason: Reason that the primary is not being replaced despite a fault.
  automaticFailoverBlockedReason: >-
    Reason that automatic failover would not start if the primary failed now. Absent if it would.
  unreachable: Error for each unreachable agent, by node ID.
  nodes: Report of each agent, by node ID.

FailoverHook:
  name: Name, unique within the cluster.
  url: HTTP or HTTPS URL that receives a POST. Must not contain credentials or a query.
  when: When the hook is called. A switchover waits for `BEFORE` hooks; a failover does not.
  timeout: Total time allowed, including retries. Defaults to `2s` for `BEFORE`, `10s` for `AFTER`.
  onFailure: >-
    `CONTINUE` records the failure. `ABORT` aborts a switchover, but never a failover. Defaults to `CONTINUE`.
  authorization: >-
    Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to
    none.

FailoverPolicy:
  durability: >-
    `QUORUM` uses synchronous replication. `ASYNC` can lose acknowledged writes. `FENCE` is for webhook clusters only.
    Defaults to `QUORUM`.
  synchronousStandbys: Number of standbys that must flush each commit in `QUORUM` durability. Defaults to `1`.
  onCrash: >-
    Action when the primary's server exits. `FAIL_OVER` falls back to a restart if too few standbys are ready. Defaults
    to `FAIL_OVER`.
  maximumLagOnFailover: >-
    Maximum WAL lag for an automatic failover in `ASYNC` durability, in bytes. Defaults to `1048576`.
  timing: Timeouts of the failover phases.
  flapping: Limit on repeated automatic failovers.
  hooks: HTTP hooks called before or after a failover or switchover. Defaults to none.
  verification: Consistency checks run after promotion. Defaults to none.
  onStandbyLoss: >-
    What a `QUORUM` primary does without any standby. `WAIT` blocks commits. `DEGRADE` acknowledges them alone until a
    standby has caught up. Defaults to `WAIT`.
  failureDomain: >-
    Largest unit whose loss the cluster must survive. With `ZONE` or `REGION`, which require `QUORUM` durability,
    synchronous standbys are chosen outside that of the primary while one is connected. Defaults to `NODE`.

FailoverPolicyFlapping:
  limit: Number of automatic failovers within `window` beyond which an operator must acknowledge. Defaults to `3`.
  window: Period over which failovers are counted. Defaults to `1h`.

FailoverPolicyTiming:
  freshness: Maximum age of a usable agent report. Defaults to `1s`.
  fence: Time allowed to detach the standbys, or to stop the primary in a switchover. Defaults to `10s`.
  promote: Time allowed for the candidate to accept writes. Defaults to `10s`.
  verify: Time allowed to write and read back a test row. Defaults to `10s`.
  recover: Time that the failover waits for the remaining nodes to rejoin. Defaults to `5m`.
  lease: Time that an `ASYNC` primary may accept writes without contact with a controller. Defaults to `10s`.
  leaseMargin: Extra wait after the lease expires, to allow for clock drift. Defaults to `1s`.
  start: Time allowed for a crashed primary to restart before another node is promoted. Defaults to `30s`.

FailoverPolicyVerification:
  checks: Queries that must return the same result on the new primary and a standby. Defaults to none.
  timeout: Time allowed for each query, and for the standby to catch up before it. Defaults to `5s`.

FailoverReadiness:
  status: >-
    `READY` if an automatic failover would restore writes, `AT_RISK` if it would but there are warnings, otherwise
    `NOT_READY`.
  dataLoss: Acknowledged writes that the loss of the primary would cost. `POSSIBLE` applies to `ASYNC` durability.
  candidate: Standby that would most likely be promoted. Absent if there is none.
  summary: Human-readable result.
  conditions: Blocking conditions, followed by warnings.
  failureDomains: Effect of losing each region and zone that has a node of the cluster, an observer or a store node.

FailoverReadinessCondition:
  type: Kind of condition.
  blocking: Whether the condition makes the status `NOT_READY`.
  node: Affected node. Absent if the condition concerns the whole cluster.
  reason: Human-readable observation.
  remedy: What an operator can do about it.

FailoverReport:
  id: Failover ID, formed from the cluster ID and the starting epoch, such as `db-failover-2`.
  cluster: Cluster ID.
  state: Current state. `CONSISTENCY_CHECK_FAILED` means that the failover completed, but a check differed or failed.
  kind: One of `AUTOMATIC_FAILOVER`, `MANUAL_FAILOVER`, `SWITCHOVER` and `SPARE_ACTIVATION`.
  operation: Human-readable kind and cause.
  startedBy: User or service that started it.
  allowDataLoss: Operator's reason for allowing data loss. Absent unless allowed.
  formerPrimary: Previous primary, or the node that a spare replaces.
  primary: New primary or activated spare, once there is one.
  attempts: Number of candidate selections. More than 1 if a promotion failed.
  suspectedAt: Time at which the failure was detected. Absent for manual requests.
  startedAt: Start time.
  endedAt: End time. Absent until it has ended.
  dataLossSummary: Human-readable data loss, or its upper bound until the former primary rejoins.
  dataLoss: Measured data loss for each former primary.
  rejoined: Replaced nodes that have rejoined, oldest first.
  verification: Results of the checks after promotion.
  phases: Phases in chronological order.
  outage: >-
    Time from when the primary was last known to accept writes, or from the operator's request, to the first verified
    write on the new primary.
  revisions: Revisions of the related journal events.

FailoverReportDataLoss:
  node: Former primary.
  bytes: WAL missing from the new primary, in bytes. Absent if unknown.
  transactions: Number of commits in that WAL, acknowledged or not. Absent if unknown.
  retainedDirectory: Directory on the node that holds the old data while the agent retains it.
  foundAt: Time of the measurement.
  message: Human-readable summary.
  revision: Revision of the journal event.

FailoverReportPhase:
  name: One of `detect`, `fence`, `promote`, `route`, `verify` and `recover`.
  startedAt: Start time.
  duration: Duration. Absent while the phase is in progress.

FailoverReportRejoinedNode:
  node: Node ID.
  rejoinMethod: Whether the node resumed streaming, was rewound or was cloned.
  bytes: Diverged WAL, in bytes. Absent if unknown.
  transactions: Number of commits in the diverged WAL. These were not necessarily acknowledged.
  retainedDirectory: Directory on the node that holds the old data while the agent retains it.
  at: Time at which the node rejoined.

FailoverReportVerification:
  write: Result of the test write through the new primary.
  checkedAt: Time of the cluster-wide check. Absent until it has run.
  members: State of each node at that time.
  checks: Results of the declared consistency checks.

FailoverRequest:
  target: Node to promote. Defaults to the best standby.
  allowDataLoss: >-
    Promotes even if acknowledged writes may be lost. Requires the `admin` scope and a reason. Defaults to `false`.
  reason: Reason, recorded in the journal.
  epoch: Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch.

FencingToken:
  epoch: Fencing epoch.
  step: Counter that increases with each change of the primary state, across epochs.

FieldError:
  field: Field path such as `nodes[2].address`, or the name of a parameter or header.
  message: Rule that the value violates.

FixedResponse:
  status: HTTP status. Defaults to 503.
  contentType: Media type of the body. Defaults to `text/html;charset=UTF-8`.
  body: Text that is sent in UTF-8. Defaults to none.

FlapDamping:
  limit: Number of transitions to `DOWN` within `window` that triggers damping. Defaults to `3`.
  window: Period over which transitions are counted. Defaults to `10m`.
  recoveryPeriod: Time for which a damped node must pass every check. Defaults to `5m`.

GatewayClusterView:
  cluster: Cluster ID.
  outstanding: Number of in-flight requests.
  limit: Current limit on in-flight requests. Absent if unlimited.
  panic: Whether so few nodes are available that this gateway routes to all of them, regardless of health.

GatewayNodeView:
  node: Node ID.
  tableRevision: Revision of this gateway's routing table.
  inTable: Whether the routing table contains the node.
  takesTraffic: Whether the routing table allows new requests to the node.
  outstanding: Number of in-flight requests.
  connections: Number of open connections through TCP listeners.
  ejectedUntil: End of the node's ejection by this gateway. Absent unless ejected.

GatewayTrafficView:
  global: Whether this gateway routes to regional gateways, which count the same requests again.
  region: Region of this gateway, if configured.
  forwarded: Request counters by cluster and region since the gateway started.
  unforwarded: Requests that reached no node since the gateway started, by cluster. None was available or had capacity.
  distances: Connection measurements by region.
  startedAt: Start time of the gateway. Counters are comparable only between responses with the same value.

GatewayTrafficViewDistance:
  region: Region ID.
  latency: Time to connect. Absent without a recent connection.
  lossPercent: Percentage of connection attempts that failed.

GatewayTrafficViewForwarded:
  cluster: Cluster ID.
  region: Destination region.
  responses: Cumulative number of completed attempts, including those without a response.
  errors: Cumulative number of attempts with a 5xx status or no response.
  totalLatency: Cumulative response time of all attempts.

GcsBucket:
  bucket: Name of an existing bucket.
  path: Prefix of all objects. Defaults to `/holdfast`.
  serviceAccountKey: >-
    Content of a service account's JSON key file. Masked in responses. Defaults to the service account of the instance
    or pod.

GrpcCheck:
  service: Service name to check. Defaults to empty, which checks the whole server.
  tls: Whether to connect with TLS. Defaults to `false`.

HashKey:
  header: Name of the header to hash. Requests without it use the client address.
  cookie: Name of the cookie to hash. Requests without it use the client address.

HealthCheck:
  type: Check protocol. Defaults to `HTTP`.
  path: Request path of HTTP and HTTPS checks. Defaults to `/`.
  expectedStatus: Successful status codes and ranges, such as `200,301-302`. Defaults to `200-299`.
  port: Port to check. Defaults to the node's port.
  tlsVerify: Whether checks over TLS verify the certificate. Defaults to `true`.
  interval: Time between checks of a healthy node, at least `50ms`. Defaults to `1s`.
  fastInterval: >-
    Time between checks after a failure, at most `interval`. Defaults to `interval`, or `250ms` for `POSTGRESQL` where
    `interval` and `timeout` allow.
  timeout: Timeout of one check, at most `fastInterval`. Defaults to `500ms`, or `200ms` for `POSTGRESQL` without SQL.
  rise: Number of fast intervals in which every check must pass for an opinion to become `UP`. Defaults to `2`.
  fall: Number of consecutive failures for an opinion to become `DOWN`. Defaults to `3`.
  jitter: Fraction of the interval by which a check may run early. Defaults to `0.1`.
  degradedAfter: Response time above which a successful check is degraded. Disabled by default.
  authorization: >-
    `Authorization` header of HTTP and HTTPS checks, or the Redis or PostgreSQL password. Responses mask it as `***`.
    Defaults to none.
  http: Options for `HTTP` and `HTTPS` checks.
  tcp: Options for `TCP` and `TLS` checks.
  certificate: Certificate expiry thresholds for checks over TLS.
  grpc: Options for `GRPC` checks.
  redis: Options for `REDIS` checks.
  dns: Query of `DNS` checks. Required for that type.
  heartbeat: Options for `HEARTBEAT` checks.
  flapDamping: Delays the recovery of a node that fails repeatedly. Disabled by default.
  dependsOn: >-
    Clusters that the nodes depend on. While one is down, only refused connections count as failed checks. Defaults to
    none.
  serverName: >-
    Name used for SNI, certificate verification and the `Host` header over TLS. Defaults to the node's host, with
    `tls.serverName` for the handshake if set.
  postgresql: SQL options for `POSTGRESQL` checks. Defaults to none, which requires no credentials.
  regions: Overrides by region ID. Defaults to none.

HeartbeatCheck:
  ttl: Time without a heartbeat after which the check fails. Defaults to `30s`.

HookRun:
  failover: Failover ID.
  hook: Hook name.
  when: Whether the hook runs before or after the failover.
  outcome: Failover status reported to the hook.
  kind: Kind of role change.
  epoch: Epoch in which the hook became due.
  phase: Failover phase reported to the hook.
  from: Previous primary, or the node that a spare replaces.
  to: New primary, requested candidate or activated spare.
  reason: Cause of the failover.
  rejectionReason: Reason that the hook rejected the switchover, if it did.

HostDeclaration:
  id: Host ID. Optional; must match the path.
  region: Region ID.
  zone: Zone ID within the region.
  agent: Address of the host's agent, as `host:port`.
  address: Host name or IP address of the instances. Defaults to the agent's host.
  firstPort: First of `capacity` consecutive ports assigned to instances. Defaults to `20000`.
  capacity: Maximum number of instances. 0 prevents new ones. Defaults to `10`.

HostView:
  id: Host ID.
  region: Region ID.
  zone: Zone ID within the region.
  agent: Address of the host's agent, as `host:port`.
  address: Host name or IP address of the instances.
  firstPort: First port assigned to instances.
  capacity: Maximum number of instances.
  instances: Number of running and pending instances.
  version: Revision of the last change to this resource.

HttpCheck:
  method: Request method. Defaults to `GET`.
  headers: Request headers, which may include `Host`. Other values are shown as `***`. Defaults to none.
  expectedHeaders: Required response headers and their values. Defaults to none.
  expectedText: Text required in the first 64 KiB of the body. Defaults to none.
  expectedPattern: RE2 expression that must match in the first 64 KiB of the body. Defaults to none.
  expectedJson: Required values in the body, by JSONPath. Defaults to none.

Instance:
  node: Node ID of the instance.
  application: Application ID.
  release: Number of the deployment that created it.
  region: Region ID.
  host: Host ID.
  port: Port on the host.
  state: Desired state.
  since: Time of the last state change.
  version: Revision of the last change to this resource.

JobProgress:
  node: Node that runs the job.
  phase: Human-readable phase.
  percent: Progress of the phase, from 0 to 100, if known.

JournalEventView:
  revision: Position in the journal. Revisions are consecutive and in commit order.
  at: Time of the event.
  type: Event type. Clients must tolerate types that are not listed.
  actor: User or service that caused the event.
  region: Affected region, if any.
  cluster: Affected cluster, if any.
  node: Affected node, if any.
  message: Human-readable summary.
  evidence: Supporting data. The keys depend on the event type.
  traceId: Trace ID of the request that caused the event.

Limits:
  nodeRequests: Maximum in-flight requests per node. Unlimited by default.
  clusterRequests: Maximum in-flight requests to the cluster. Excess requests receive 503. Unlimited by default.
  bodySize: Maximum request body, in bytes. Larger requests receive 413. Defaults to the gateway's setting.
  streamIdleTimeout: Idle timeout while reading a response body. Defaults to no cluster-specific limit.
  nodeRate: >-
    Capacity of one node in requests per second. Used for evacuations and scaling; not enforced. Unset by default.

MaintenanceTasks:
  clones: Pending reinitializations, by node ID.
  restarts: Latest restart of each node, by node ID.
  rollout: Progress of applying the declared parameters, if any.

MaintenanceTasksClone:
  since: Fencing token of the request. Earlier clones do not satisfy it.
  by: User who requested the clone.
  reason: Reason given.

MaintenanceTasksRestart:
  id: Restart ID. A server restarts at most once per ID.
  by: User or service that requested the restart.
  until: Deadline after which the restart is aborted.
  state: "`REQUESTED` while the restart is pending, then `DONE` or `ABORTED`."
  detail: Reason that the restart was aborted. Otherwise empty.

MaintenanceTasksRollout:
  digest: Digest of the declared parameters.
  names: Parameters being set or removed.
  stage: Progress. `STOPPED` means that a server rejected the parameters.
  detail: Reason that the rollout stopped. Otherwise empty.

MasterSwitchRequest:
  state: New state. The rule's routing controls can change only while it is `ON`.
  reason: Reason, recorded in the journal.

MemberState:
  node: Node ID.
  health: Verdict of the observer quorum.
  postgres: PostgreSQL state. Absent if the agent was unreachable.
  role: Replication role. Absent if the agent was unreachable.
  position: Timeline and flush LSN, if known.
  following: Whether the node streams from the new primary.

MirrorSettings:
  cluster: Cluster that receives the mirrored requests. Its responses are discarded.
  percent: Percentage of requests mirrored. Defaults to `100`.

NodeConditions:
  diskUsedPercent: Usage of the file system of the data or the WAL, whichever is fuller. Absent if unknown.
  writesStalledFor: Time for which storage has completed no write. Absent until the agent's write timeout has passed.
  applyDelay: Value of `recovery_min_apply_delay`.
  replicationSlots: Persistent replication slots of the server. Absent if they could not be read.
  logicalSlots: Logical replication slots that the node has as the primary, or would keep if it were promoted.
  commandFailure: Error of a command that has failed repeatedly. Absent if there is none.
  problems: Problems that the agent currently detects. Each is a readiness condition and fires `NODE_PROBLEM`.
  positionUnknownFor: Time for which the agent has seen no running server with a known WAL position. Zero if it sees one.
  subscriptions: Names of the enabled logical replication subscriptions.
  confirmed: Highest WAL position that the agent has seen the synchronous quorum confirm to this node as the primary.

NodeDeclaration:
  id: Node ID. Required inside a cluster declaration; otherwise optional and must match the path.
  cluster: Cluster ID. Required when the node is declared on its own.
  region: Region ID.
  zone: Zone ID within the region.
  address: Address of the node, as `host:port`.
  weight: Traffic share relative to the other nodes. 0 receives no traffic. Defaults to `1`.
  labels: Key-value labels that routes can select. Defaults to none.
  adminState: Administrative state. Defaults to the current state, or `ENABLED` for a new node.
  agent: Address of the node's agent, as `host:port`. Required for PostgreSQL nodes only.
  priority: Promotion priority. Higher values are preferred. Defaults to `100`.
  nofailover: Excludes the node from promotion. Defaults to `false`.
  spare: Makes the node a spare of an N+1 cluster. Defaults to `false`.
  tier: >-
    Traffic tier. A higher tier receives traffic only when lower tiers have too few available nodes. Defaults to `0`.

NodeHealthView:
  node: Node ID.
  cluster: Cluster ID.
  status: Current verdict. `UNKNOWN` without a quorum.
  decided: Last verdict of a quorum, which routing uses while `status` is `UNKNOWN`.
  degraded: Whether the observers consider the node degraded, which reduces it to a tenth of its traffic share.
  incarnation: Incarnation number. The node must synchronize in its current incarnation before it receives traffic.
  since: Time of the last verdict change.
  rule: Human-readable decision rule.
  reason: Human-readable result of applying the rule.
  quorum: Number of observers that must agree.
  nextDeadline: Latest time at which the verdict changes if every further check contradicts it.
  dampedUntil: Time until which a flapping node must pass every check.
  lostDependency: >-
    Cluster in `check.dependsOn` that is down. While present, only refused connections count as failed checks.
  observers: Opinion and evidence of each observer.

NodeHealthViewObserverEvidence:
  observer: Observer ID.
  location: Location from which the observer runs its checks.
  live: Whether the observer has sent a recent heartbeat.
  isolated: Whether the observer considers itself cut off from the network.
  votes: Whether the observer's opinions count, which requires that it is live and not isolated.
  opinion: This observer's opinion of the node, if it has one.
  since: Time of the last opinion change.
  evidence: Check that changed the opinion.
  lastProbe: Latest check. Present only for the observer that served this request.

NodeOperationRequest:
  reason: Reason, recorded in the journal. Required with `force`.
  timeout: >-
    Time to wait for in-flight requests or, when enabling, for the node to receive traffic. Defaults to the cluster's
    `drainTimeout`, or `holdfast.operations.healthy-timeout` (`2m`) when enabling.

NodeParameters:
  digest: Digest of the configured parameters. Empty during a change.
  rejected: Latest rejected parameter set, if any.
  pendingRestart: Parameters that take effect only after a restart.
  hotStandbyLimits: >-
    Current values of the parameters that must not be lower on a standby than on the primary, such as `max_connections`.
  overridden: >-
    Declared parameters that another setting, such as `ALTER SYSTEM`, overrides for all sessions, each with its source.
  overriddenInSessions: Declared parameters that some roles or databases override. They do not hold up a rollout.

NodeParametersRejectedParameters:
  digest: Digest of the rejected parameter set.
  reason: Error reported by PostgreSQL.

NodeProblem:
  type: Kind of problem.
  description: What the agent found, as a phrase that follows the node ID.

NodeTls:
  clientBundle: Spring SSL bundle with the client certificate for nodes. Not for poolers. Defaults to none.
  serverName: Name used for SNI and certificate verification. Defaults to the host of the address.
  verify: Whether to verify the certificate chain and name. Defaults to `true`.
  ca: Trusted CA certificates in PEM format. Defaults to the JVM's trust store.

NodeTrafficView:
  node: Node ID.
  takesTraffic: Whether the routing table allows new requests to the node.
  inFlight: Number of in-flight requests and open connections.
  responses: Cumulative number of completed attempts, including those without a response.
  errors: Cumulative number of attempts with a 5xx status or no response.
  totalLatency: Cumulative response time of all attempts.

NodeView:
  id: Node ID.
  cluster: Cluster ID.
  region: Region ID.
  zone: Zone ID within the region.
  address: Address of the node, as `host:port`.
  weight: Traffic share relative to the other nodes. 0 receives no traffic.
  tier: Traffic tier. Tier 0 is used first.
  role: Current role in the cluster.
  labels: Free-form key-value labels.
  adminState: >-
    Administrative state. `ENABLED` may receive traffic, `DRAINING` only finishes in-flight requests, and `MAINTENANCE`
    is out of service.
  phase: "`SYNCHRONIZING` while the node joins, then `SERVING`."
  health: Verdict of the observer quorum.
  degraded: Whether the observers consider the node degraded, which reduces it to a tenth of its traffic share.
  takesTraffic: Whether the node is eligible for traffic. A gateway may still have ejected it.
  healthSince: Time of the last verdict change.
  agent: Address of the agent, as `host:port`. PostgreSQL nodes only.
  priority: Promotion priority. Active-passive clusters only.
  nofailover: Whether the node is excluded from promotion. Active-passive clusters only.
  spare: Whether the node is declared as a spare, even if it is active now. N+1 clusters only.
  version: Revision of the last change to this resource.

ObserverView:
  id: Observer ID.
  location: Location from which the observer runs its checks.
  live: Whether the observer has sent a recent heartbeat.
  isolated: Whether the observer considers itself cut off from the network.
  votes: Whether the observer's opinions count, which requires that it is live and not isolated.
  declaredObservers: Total number of observers in this observer's configuration.
  heartbeatAt: Time of the last heartbeat.

OperationPlanView:
  type: Operation type.
  cluster: Cluster ID.
  node: Target node. Absent for an operation on a cluster.
  parameters: Options that the operation would use.
  steps: Planned steps in execution order.

OperationPlanViewPlannedStep:
  kind: Action, such as `drain`.
  node: Target node, if any.

OperationView:
  id: Operation ID.
  subject: Kind and name of the resource that it acts on, such as `cluster/shop` or `dr-plan/lose-eu`.
  type: Operation type, such as `DRAIN`, `MAINTENANCE`, `ENABLE`, `ROLLING_RESTART`, `BACKUP` or `RESTORE`.
  cluster: Cluster ID. Absent if the operation does not act on a cluster.
  node: Target node. Absent for an operation on a cluster.
  state: Current state. `WAITING_FOR_OPERATOR` requires a confirmation.
  progressPercent: Percentage of steps completed.
  cancellable: Whether the operation can be canceled now.
  parameters: Options with which the operation was started.
  steps: Steps in execution order.
  startedBy: User or service that started it.
  startedAt: Start time.
  endedAt: End time. Absent until it has ended.
  outcome: Human-readable result.
  version: Revision of the last change to this resource.

OperationViewStep:
  id: Step ID, unique within the operation.
  awaitingApproval: Whether the step waits for a confirmation.
  kind: Action, such as `drain`.
  node: Target node, if any.
  state: Current state of the step.
  startedAt: Start time. Absent until the step starts.
  endedAt: End time. Absent until it has ended.
  detail: Human-readable progress.

Page:
  items: Items on this page.
  next: Cursor to send as `after` for the next page. Absent on the last page.

ParametersView:
  cluster: Cluster ID.
  declared: Declared PostgreSQL parameters, by name.
  rollout: Progress of applying the parameters, if any were declared.
  nodes: Parameter state of each node.

ParametersViewNodeParameterStatus:
  node: Node ID.
  current: Whether exactly the declared parameters are configured and in effect.
  parameters: State reported by the agent. Absent if it is unreachable.
  error: Error from contacting the node's agent. Absent if it responded.

PauseRequest:
  reason: Reason for the pause, shown to other operators.

PauseView:
  paused: Global pause, if any. Clusters can also be paused individually.

PendingDataLossCheck:
  formerPrimary: Former primary.
  epoch: Epoch in which the new primary was designated.
  provenLossless: Whether the new primary is proven to hold every acknowledged write.

PendingSpareWorkTakeover:
  epoch: Epoch in which the activation started.
  spare: Node ID of the spare.
  replacedNode: Node that the spare replaces, if any.
  cause: Human-readable cause.
  step: Current step.
  since: Start time of the step.
  blocked: Reason that the step is overdue, if it is.

PgBackRestOptions:
  stanza: Name under which the repositories store the cluster. Defaults to the cluster's ID.
  archiveAsync: Whether waiting WAL segments are uploaded in parallel. WAL is never dropped. Defaults to `false`.
  compressType: Compression of new backups and WAL. Defaults to `ZST`.
  compressLevel: Compression level. Defaults to `1`.

PodSet:
  application: Application ID.
  region: Region ID.
  release: Number of the deployment that created it.
  replicas: Desired number of pods.
  draining: Draining nodes, which are removed first.
  version: Revision of the last change to this resource.

Pooler:
  address: Host and port of PgBouncer. A host name stands for all addresses that it resolves to.
  user: One of PgBouncer's `admin_users`.
  password: Password of the user. Returned as `***`, which keeps the password stored for the same address.
  databases: Names of the PgBouncer databases that lead to the cluster's read-write listener.
  tls: Requires TLS. By default, TLS is used without verification if PgBouncer offers it.

PostgresCheck:
  user: Login role. Its password is `check.authorization`.
  database: Database to connect to. Defaults to `postgres`.
  tls: Whether TLS is required. Defaults to `false`.
  role: Required replication role. Defaults to `ANY`.
  maximumLag: Maximum WAL lag of a standby, in bytes. Requires `pg_monitor`. Unlimited by default.
  query: One SELECT that must succeed. Defaults to none.
  expected: Required first value of the result, as text. Defaults to any.

PostgresSettings:
  failover: Failover policy.
  listeners: TCP ports that the gateways open for this cluster. Defaults to none.
  parameters: PostgreSQL parameters for all servers, by name. Defaults to none.
  backup: Backups and WAL archiving. Disabled by default.
  poolers: PgBouncer instances that are paused during a switchover. Defaults to none.
  bootstrap: >-
    What happens if no node has a database. `INITDB` creates an empty one, and `RESTORE` waits for a restore. Defaults
    to `INITDB`.

PostgresSettingsListeners:
  readWrite: Port that routes to the primary. Defaults to none.
  readOnly: Port that routes to healthy standbys within `maximumLag`. Defaults to none.
  holdTimeout: Time that a new connection waits for a primary. Defaults to `30s`.
  connectTimeout: Timeout of one connection attempt to a node. Defaults to `1s`.
  idleTimeout: Time after which an idle connection is closed. `0s` disables it. Defaults to `0s`.
  maxConnections: Maximum connections per gateway, including waiting ones. Defaults to `1000`.
  maximumLag: Maximum WAL lag of a standby for read-only connections, in bytes. Defaults to `16777216`.
  proxyProtocol: PROXY protocol version sent to the nodes. Disabled by default.

PrimaryStatus:
  phase: Failover phase. `STEADY` is normal operation.
  since: Start time of the phase.
  phaseDescription: Guarantee that holds in the current phase.
  epoch: Fencing epoch.
  primary: Node ID of the primary.
  guaranteed: Synchronous quorum guaranteed to hold every acknowledged write. Absent for webhook clusters.
  blocked: Reason that failover is blocked, if it is.
  paused: Pause of automatic failover for this cluster. Absent unless paused.
  scheduled: Scheduled switchover, if any.
  pendingDataLossChecks: Former primaries that must rejoin before data loss can be measured.
  durabilityRisks: Reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none.

PrimaryStatusBlocked:
  code: Machine-readable reason.
  reason: Human-readable reason.
  remedy: Suggested operator action.

PrimaryView:
  cluster: Cluster ID.
  epoch: Fencing epoch, which increases whenever the primary may change.
  phase: Failover phase. `STEADY` is normal operation.
  since: Start time of the phase.
  primary: The only node allowed to be primary in this epoch.
  confirmed: Whether the node has been observed as primary since its designation.
  guaranteed: Synchronous quorum guaranteed to hold every acknowledged write.
  desired: Synchronous quorum that PostgreSQL is configured to wait for.
  durability: Durability currently in effect.
  durabilityRisks: Reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none.
  lease: Time that the primary may run without contact with a controller. Absent if it needs no lease.
  pendingDataLossChecks: Former primaries that must rejoin before data loss can be measured.
  activeFailover: Failover or switchover in progress, if any.
  blocked: Reason that failover is blocked, if it is.
  pendingReinit: Nodes that must be reinitialized before they count as standbys.
  maintenanceTasks: Clones, restarts and parameter changes.
  paused: Pause of automatic failover for this cluster. Absent unless paused.
  globalPause: Pause of automatic failover for all clusters. Absent unless paused.
  scheduled: Scheduled switchover, if any.
  hooks: Pending hook calls, and hooks that rejected the switchover.
  warnings: Side effects of the request, such as logical replication slots that are lost. Empty in `GET` responses.
  version: Revision of the last change to this resource.

ProbeResult:
  outcome: Check result. `REFUSED` is a refused connection; `OVERDUE` is a missed heartbeat.
  at: Completion time, by the observer's clock.
  latency: Duration of the check, rounded up to milliseconds.
  detail: Human-readable observation, up to 300 characters.

Problem:
  type: Problem type URI, which is `urn:holdfast:problem:` followed by the code.
  title: Summary of the problem type.
  status: HTTP status code.
  detail: Human-readable cause and remedy.
  code: Stable, machine-readable error code. Clients must tolerate codes that are not listed.
  errors: Invalid fields. Empty if the error concerns no particular field.
  rejection: Rejection code. Present when `code` is `failover-rejected`.
  traceId: Trace ID that identifies the request in logs.

Publication:
  dns: Publishes A and AAAA records by dynamic DNS update. Disabled by default.
  kubernetes: Publishes Kubernetes Services without selectors. Disabled by default.

PublicationDns:
  zone: DNS zone to update.
  primary: Name that resolves to the primary.
  standbys: Name that resolves to the serving standbys.
  nodes: Name that resolves to all serving nodes of a cluster without a primary.
  ttl: TTL of the records, a duration in whole seconds. Defaults to `5s`.

PublicationKubernetes:
  namespace: Namespace of the Services.
  primary: Name of the Service for the primary.
  standbys: Name of the Service for the serving standbys.
  port: Port of the Services. Defaults to `5432`.

PublicationView:
  epoch: Current epoch. Absent while the primary is uncertain.
  primary: Address to publish for the primary.
  standbys: Addresses to publish for read-only clients.
  providers: State of each DNS or Kubernetes provider.

PublicationViewProvider:
  name: Name of the provider.
  state: >-
    `IN_EFFECT` is up to date, `BEHIND` awaits an update, and `RETAINED` is unchanged while the primary is uncertain.
  epoch: Published epoch. Absent if nothing is published.
  published: Published addresses, by name.
  desired: Desired addresses, by name. Absent while the primary is uncertain.
  error: Error from contacting the provider.

RateLimit:
  requests: Requests allowed per client and gateway in each period. Excess requests receive 429.
  per: Length of the period. Defaults to `1s`.
  burst: Requests allowed at once after an idle period. Defaults to the value of `requests`.
  client: How clients are identified. Defaults to the client address.

RateLimitClient:
  header: Trusted header that identifies the client. Requests without it use the client address.

RecoveryTarget:
  time: >-
    Restores the transactions that committed up to and including this time. Set at most one of `time`, `lsn`,
    `restorePoint` and `snapshot`; without any, all archived WAL is replayed.
  lsn: Replays WAL up to and including the record at this LSN.
  restorePoint: Name that was passed to `pg_create_restore_point`.
  snapshot: Restores the state at the end of this snapshot.
  backup: Label of the backup to start from. Defaults to the best one for the target.
  timeline: >-
    Timeline to follow. Defaults to the one that the cluster was on at `time`, or else that of its primary. Required if
    that is ambiguous.
  repository: >-
    Repository to read. A restore defaults to the readable one whose WAL extends furthest, and a verification to
    `FIRST`.

RecoveryWindow:
  timeline: Timeline ID.
  from: Earliest target time.
  until: Latest target time, which is that of the last archived commit.
  fromLsn: Earliest target LSN.
  untilLsn: End of the archived WAL.
  missingSegment: WAL segment whose absence ends the window. Absent if it extends to the end of the archive.

RedisCheck:
  role: Required replication role. Defaults to any.

RegionDeclaration:
  id: Region ID. Optional; must match the path.
  displayName: Human-readable name. Defaults to the ID.
  zones: Failure domains within the region.
  labels: Free-form key-value labels. Defaults to none.

RegionHealthView:
  region: Region ID.
  state: State of the region's routing control.
  share: Percentage of its normal traffic that the region receives while it is on.
  nodes: Number of nodes expected to serve.
  down: Number of those nodes that observers report down.
  failure: Reason that the region is considered failed. Absent while healthy.
  impact: Estimated impact of losing the region now.
  evacuation: ID of the evacuation in progress, if any.

RegionMatrixView:
  links: Connectivity between regions, measured by regional gateways.
  reachability: Reachability of each region from each observer.
  replication: Replication state of databases that span regions.

RegionMatrixViewLink:
  from: Source region.
  to: Destination region.
  latency: Lowest time to connect among the source region's gateways. Absent if none can connect.
  lossPercent: Highest percentage of failed connection attempts among those gateways.

RegionMatrixViewReachability:
  observer: Observer ID.
  location: Location from which the observer runs its checks.
  votes: Whether the observer's opinions count, which requires that it is live and not isolated.
  region: Observed region.
  nodes: Number of nodes in the region that the observer may check.
  down: Number of those nodes that it considers down.

RegionPreference:
  policy: >-
    Selects the preferred region by node weights (`WEIGHTED`), declared sequence (`PRIORITY`), connect time (`LATENCY`),
    client subnet (`GEOGRAPHIC`) or gateway location (`LOCAL`). Defaults to `WEIGHTED`.
  order: Regions by preference for `PRIORITY`, and fallbacks for `GEOGRAPHIC` and `LOCAL`. Unlisted regions come last.
  clients: Preferred region by client CIDR for `GEOGRAPHIC`. The longest prefix wins.

RegionView:
  id: Region ID.
  displayName: Human-readable name.
  zones: Failure domains within the region.
  labels: Free-form key-value labels.
  nodes: Number of nodes.
  version: Revision of the last change to this resource.

RegionalCheck:
  port: Overrides `check.port` in this region.
  interval: Overrides `check.interval` in this region.
  fastInterval: Overrides `check.fastInterval` in this region.
  timeout: Overrides `check.timeout` in this region.
  rise: Overrides `check.rise` in this region.
  fall: Overrides `check.fall` in this region.
  degradedAfter: Overrides `check.degradedAfter` in this region.

ReinitializeRequest:
  reason: Reason, recorded in the journal.
  epoch: Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch.

Rejection:
  code: Machine-readable reason.
  reason: Human-readable reason.

Release:
  version: Free-form version label.
  artifact: File to run on hosts.
  command: >-
    Program and arguments. On hosts, `{artifact}`, `{port}`, `{node}` and `{region}` are substituted. Optional for
    containers.
  environment: Environment variables. `PORT` is set automatically. Values are shown as `***`. Defaults to none.
  container: Container to run in Kubernetes.

ReloadResponse:
  pendingRestart: Parameters that take effect only after a restart.
  errors: Rejected settings, each with file, line, name and reason. The previous values stay in effect.
  failure: Reason that the files were not reloaded. Absent on success.

ReloadView:
  cluster: Cluster ID.
  nodes: Result for each node.

ReloadViewNodeReloadResult:
  node: Node ID.
  result: Reload result. Absent in a dry run or if the agent is unreachable.
  error: Error from contacting the node's agent. Absent if it responded.

ReplicationSlot:
  name: Name of the slot.
  kind: "`STANDBY` for a physical slot that Holdfast created, otherwise `PHYSICAL` or `LOGICAL`."
  failover: Whether the slot is meant to be synchronized to standbys.
  synced: Whether the slot was synchronized from a primary.
  active: Whether a client uses the slot.
  invalidated: Whether the slot is unusable, because WAL or rows that it needs were removed.
  retainedBytes: Bytes of WAL that the slot retains.
  xminAge: Age in transactions of the oldest row version that the slot protects from vacuum. Absent if there is none.

ReplicationView:
  cluster: Cluster ID.
  primary: Node ID of the primary.
  region: Region of the primary.
  standbys: Replication state of each standby.

ReplicationViewStandby:
  node: Node ID.
  region: Region ID.
  lagBytes: WAL not yet flushed by the standby, in bytes. Absent if unknown.
  streaming: Whether the standby is streaming WAL.

Resources:
  cpu: CPU request per instance, as a Kubernetes quantity such as `500m`. Defaults to none.
  memory: Memory request and limit per instance, as a Kubernetes quantity such as `512Mi`. Defaults to no limit.

RestartHook:
  url: >-
    URL that receives a POST, with `{node}` substituted. 200 or 204 means that the old process has exited; after 202 the
    call is repeated.
  timeout: Timeout of one call. Defaults to `60s`.
  authorization: >-
    Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to
    none.

RestoreApprovalRequest:
  confirm: Must name the restore's cluster if existing data is replaced. Not required in a dry run.

RestoreRequest:
  cluster: Cluster that receives the data.
  source: >-
    Cluster whose backups are read. If it declares no backups or no longer exists, they are read from the repository of
    `cluster`. Defaults to `cluster`.
  target: Point to restore. Defaults to the end of the archive.
  node: Node that restores the data and becomes the primary. Defaults to a standby in the primary's region.
  confirm: Must repeat `cluster` if existing data is replaced. Not required in a dry run or a paused restore.
  pauseBeforeCutover: >-
    Whether the recovered copy is served read-only until the restore is approved or canceled, for at most 24 hours.
    Defaults to `false`.

RestoreView:
  operation: Operation that carries out the restore.
  plan: >-
    Backup and WAL that it needs. Only in the response that starts it, including a dry run. Absent if the repository has
    not been listed in time; the restore then makes its own plan.
  progress: Progress of the running job. Absent if its agent reports none.
  awaitingApproval: Whether the restore has paused before its cutover.
  approvalDeadline: Time at which the restore fails and its copy is deleted. Absent unless it awaits approval.
  preview: >-
    Read-only server on the recovered copy. Absent unless the restore awaits approval, and while the server is
    restarting or its agent is unreachable.

RestoreViewPreview:
  node: Node that has the copy.
  host: Host of the node's address.
  port: Port of the server. It can change when the server restarts.
  uri: >-
    Connection URI for the database `postgres`. The node's `pg_hba.conf` and TLS settings apply. Roles and passwords are
    those of the restored data, except for the agent's superuser.

RestoreViewRestorePlan:
  repository: Path or URL of the repository.
  backup: Backup from which recovery starts.
  timeline: Timeline of the last WAL segment.
  firstWalSegment: First WAL segment to replay.
  lastWalSegment: Last archived WAL segment. Replay stops earlier if it reaches the target.
  walBytes: Uncompressed size of these segments, in bytes.

Retries:
  maxAttempts: Maximum attempts, each on a different node. 1 disables retries. Defaults to `3`.
  perTryTimeout: >-
    Time after which an idempotent request without response headers is abandoned and sent to another node, which
    executes it again. Disabled by default.
  hedge: Whether a safe request is also sent to another node when its node fails an immediate probe. Defaults to `true`.
  requestTimeout: >-
    Time allowed until response headers over all attempts, after which the client receives 504. Defaults to `30s`.
  budgetPercent: Retry budget, as a percentage of the requests in the last 10 seconds. Defaults to `20`.
  budgetMinimumPerSecond: Retries per second allowed regardless of traffic. Defaults to `3`.

RollingRestartRequest:
  maxUnavailable: Maximum number of nodes out of service at once. Defaults to `1`.
  reason: Reason, recorded in the journal. Required with `force`.
  nodes: Nodes to restart, in any administrative state. Defaults to all enabled nodes.
  restartTimeout: >-
    Time allowed for each node to restart, and again to pass its checks. Defaults to
    `holdfast.operations.restart-timeout` (`5m`).
  healthyTimeout: >-
    Time then allowed for each node to receive traffic or replicate. Defaults to `holdfast.operations.healthy-timeout`
    (`2m`).
  primary: Whether a PostgreSQL primary switches over first or restarts in place. Defaults to `SWITCHOVER`.

Rollout:
  phase: >-
    Phase in this region. `AWAITING_SCALE_DOWN` retains the old instances for a fast rollback.
  previousRelease: Number of the region's previous deployment, if any.
  step: Current strategy step, starting at 0.
  share: Percentage of the region's traffic routed to the new release.
  since: Start time of the phase or step.
  holdingSince: Time since which the step's instances have been ready.
  ready: Highest number of instances of the target release that were ready at once.
  progressedAt: Time of the last progress.
  promoted: Whether an operator has ended the current hold.
  failure: Failure that caused the rollback, if any.

RolloutPlan:
  strategy: Strategy within each region.
  waves: Groups of regions, deployed in sequence. Unlisted regions go last. Defaults to all regions at once.
  bakeTime: Time that a wave must stay healthy before the next starts. Defaults to `1m`.
  progressDeadline: Time without progress after which a region fails. Defaults to `10m`.
  onFailure: Action in the other regions when one fails. The failed region always rolls back. Defaults to `HALT`.

Route:
  host: Host name, `*.domain`, or `*` for any host. The most specific match wins. Defaults to `*`.
  pathPrefix: Prefix of whole path segments. The longest match wins. Defaults to `/`.
  nodes: Labels that a node must have to receive these requests. Defaults to none.
  priority: Load shedding priority. `LOW` is rejected first. Defaults to `NORMAL`.
  rateLimit: Rate limit per client. Defaults to none.
  id: Name of the route in the access log. Defaults to the host followed by the path prefix.
  predicates: Spring Cloud Gateway predicates that must all match, such as `Method=GET`. Defaults to none.
  order: Rank among the routes with the same host and path prefix, lowest first. Defaults to 0.
  filters: Spring Cloud Gateway filters, such as `StripPrefix=1`. Defaults to none.
  retries: Overrides of the cluster's retry policy and timeouts. Defaults to none.
  streamIdleTimeout: How long a node may send no data during a response. Defaults to the cluster's limit.
  cors: CORS policy that the gateway applies. By default, the nodes handle cross-origin requests.
  allowHttp: Whether the route is also served on the port that redirects to HTTPS. Defaults to false.
  response: Response that is sent instead of forwarding the request. Defaults to none.
  fallback: Response that is sent if no node responds. Defaults to a problem document.

RouteRetries:
  maxAttempts: Total number of attempts. Defaults to the cluster's value.
  perTryTimeout: Time after which an idempotent request is sent to another node. Defaults to the cluster's value.
  hedge: Whether safe requests to an unresponsive node are hedged. Defaults to the cluster's value.
  requestTimeout: Time until response headers, across all attempts. Defaults to the cluster's value.

RoutingControlRequest:
  state: New state. `OFF` stops new requests.
  share: Percentage of its normal traffic that the region receives. Defaults to `100`.
  reason: Reason, recorded in the journal. Required with `force` or `override`.

RoutingControlView:
  id: Control ID, as `region` or `region/cluster`.
  region: Region ID.
  cluster: Cluster ID. Absent for the control of a whole region.
  state: State of this control. A region that is `OFF` overrides its cluster controls.
  share: Percentage of its normal traffic that the region receives while it is on.
  changedAt: Time of the last change, if any.
  changedBy: User or service that made the last change.
  reason: Reason given for the last change.
  version: Revision of the last change, or 0 if never changed.

RoutingControlsRequest:
  controls: Changes to apply atomically.
  reason: Reason, recorded in the journal. Required with `force` or `override`.

RoutingControlsRequestControlUpdate:
  id: Control ID, as `region` or `region/cluster`.
  state: New state. `OFF` stops new requests.
  share: Percentage of its normal traffic that the region receives. Defaults to `100`.

S3Bucket:
  endpoint: HTTPS URL of the service, such as `https://s3.eu-west-1.amazonaws.com`.
  bucket: Name of an existing bucket.
  region: Region of the bucket. Defaults to `us-east-1`.
  path: Prefix of all objects. Defaults to `/holdfast`.
  pathStyle: Whether the bucket is part of the path instead of the host name. Defaults to `false`.
  accessKeyId: Access key ID. Defaults to `webIdentity`, or else the credentials of the instance's IAM role.
  secretAccessKey: Secret access key. Masked in responses.
  webIdentity: IAM role that is assumed with an OpenID Connect token, instead of an access key. Defaults to none.
  caCertificate: PEM certificates that replace the system's trust store. Defaults to none.

S3BucketWebIdentity:
  roleArn: ARN of the IAM role.
  tokenFile: Path of the token on every node. Defaults to `/var/run/secrets/eks.amazonaws.com/serviceaccount/token`.

SafetyRuleDeclaration:
  id: Rule ID. Optional; must match the path.
  controls: IDs of the routing controls covered.
  atLeast: >-
    Minimum number of controls that must stay on. Set at least one of `atLeast`, `masterSwitch` and `waitPeriod`.
  masterSwitch: Switch that must be `ON` for the controls to change. Defaults to none.
  waitPeriod: Minimum time between changes to the controls. Defaults to `0s`.

SafetyRuleView:
  id: Rule ID.
  controls: IDs of the routing controls covered.
  atLeast: Minimum number of controls that must stay on.
  masterSwitch: Switch that must be `ON` for the controls to change.
  waitPeriod: Minimum time between changes to the controls.
  builtIn: Whether this is a built-in rule, which cannot be changed or overridden.
  version: Revision of the last change to this resource.

Scaling:
  min: Minimum number of instances. Defaults to `1`.
  max: Maximum number of instances.
  nodeRate: Target requests per second per instance. Defaults to none.
  latency: Target mean response time. Defaults to none.
  cpu: Target CPU usage per instance, in percent of one core. Defaults to none.
  stabilizationWindow: Time that load must stay low before scaling down. Defaults to `5m`.

ScheduledSwitchover:
  at: Scheduled start time.
  from: Primary to replace. The schedule is void if the primary changes first.
  target: Node to promote. If absent, the best standby is chosen.
  by: User who scheduled the switchover.
  force: Whether it proceeds even if failover slots are lost. Absent means `false`.
  reason: Reason given. May be empty.

ServerRestartRequest:
  reason: Reason, recorded in the journal. Required with `force`.
  primary: Whether a primary switches over first or restarts in place. Defaults to `SWITCHOVER`.
  restartTimeout: Time allowed for the restart. Defaults to `5m`, or `1m` for a primary restarted in place.
  healthyTimeout: >-
    Time then allowed for replication to resume. Defaults to `holdfast.operations.healthy-timeout` (`2m`).

SiteLoss:
  region: Region ID.
  zone: Zone ID. Absent for the whole region.
  nodes: Nodes of the cluster that would be lost.
  writes: >-
    Whether writes would `CONTINUE`, `RESUME` automatically or be `BLOCKED`. `UNKNOWN` while there is no running primary.
    Assumes that the observers and the store remain available unless they are `LOST`.
  dataLoss: Whether acknowledged writes could be missing from the remaining nodes.
  observers: Whether a majority of the observers would remain. `UNKNOWN` if their locations are not precise enough.
  store: Whether two store nodes would remain. `UNKNOWN` for an external store or a single server.
  summary: Human-readable effect on writes, with its reason or assumptions.

SnapshotImportView:
  snapshotRevision: Revision at which the snapshot was exported.
  exportedAt: Time of the export.
  revision: Revision of the store after the import.
  imported: Number of imported objects, by kind.
  kept: Objects of the snapshot that the store already had. They are unchanged.
  blockedClusters: Clusters that receive no commands or writes until their primary is acknowledged.
  warnings: Imported state to review, such as pauses and routing controls that are off.

SnapshotRequest:
  cluster: Cluster ID.
  name: Snapshot name, unique in its repository.
  repository: Repository that receives the snapshot. Defaults to `FIRST`.

SpareSettings:
  required: Number of nodes that must receive traffic. Defaults to the number of nodes that are not spares.
  stabilization: Time that a recovered node must stay healthy before its spare is released. Defaults to `1m`.

SparesStatus:
  epoch: Counter that increases with each activation or release.
  shortfall: Number of missing nodes for which no spare is left.
  active: Spares that receive traffic.
  activating: Spares whose activation through webhooks is in progress.
  paused: Pause of automatic failover for this cluster. Absent unless paused.

SparesView:
  cluster: Cluster ID.
  epoch: Counter that increases with each activation or release.
  required: Number of nodes that must receive traffic.
  serving: Number of nodes that receive traffic, including active spares.
  shortfall: Number of missing nodes for which no spare is left.
  active: Spares that receive traffic.
  activating: Spares whose activation through webhooks is in progress.
  rejoining: Released spares and fenced nodes that have yet to rejoin.
  ready: Spares available for activation.
  paused: Pause of automatic failover for this cluster. Absent unless paused.
  globalPause: Pause of automatic failover for all clusters. Absent unless paused.
  next: Human-readable decisions that would be made now.

StandbyView:
  name: Application name of the standby, which is its node ID.
  state: WAL sender state, such as `streaming` or `catchup`.
  syncState: One of `async`, `potential`, `sync` and `quorum`.
  sent: Last LSN sent to the standby.
  written: Last LSN written by the standby.
  flushed: Last LSN flushed by the standby.
  replayed: Last LSN replayed by the standby.
  millisSinceLastReply: Time since the standby's last reply, in milliseconds.

StatusView:
  tableRevision: Revision of this gateway's routing table.
  storeReachable: Whether the store is reachable. If not, this is the last known state.
  observersSilentSince: >-
    The last heartbeat of any observer, if that is more than 30 s ago. The health of all nodes is then `UNKNOWN`, and
    routing uses the last verdicts.
  globalPause: Pause of automatic failover for all clusters. Absent unless paused.
  regions: Status of each region.
  clusters: Status of each cluster.

StatusViewClusterStatus:
  id: Cluster ID.
  nodes: Number of nodes.
  healthy: Number of healthy nodes.
  takingTraffic: Number of nodes to which this gateway routes, directly or through regional gateways.
  down: Whether the cluster has routes, but no node that is eligible for traffic.
  panic: Whether so few nodes are available that this gateway routes to all of them, regardless of health.
  primary: Primary state of an active-passive cluster.
  spares: Spare state of an N+1 cluster.
  lostDependency: >-
    Cluster in `check.dependsOn` that is down. While present, only refused connections count as failed checks.
  members: Nodes, sorted by ID.

StatusViewNodeStatus:
  id: Node ID.
  region: Region ID.
  zone: Zone ID within the region.
  address: Address of the node, as `host:port`.
  weight: Traffic share relative to the other nodes. 0 receives no traffic.
  role: Current role in the cluster.
  adminState: >-
    Administrative state. `ENABLED` may receive traffic, `DRAINING` only finishes in-flight requests, and `MAINTENANCE`
    is out of service.
  phase: "`SYNCHRONIZING` while the node joins, then `SERVING`."
  health: Verdict of the observer quorum.
  degraded: Whether the observers consider the node degraded, which reduces it to a tenth of its traffic share.
  since: Time of the last verdict change.
  reason: Human-readable reason for the verdict.
  takesTraffic: Whether this gateway sends new requests to the node. Behind regional gateways, whether it is eligible.
  outstanding: Number of in-flight requests from this gateway.
  ejectedUntil: End of the node's ejection by this gateway. Absent unless ejected.

StatusViewRegionStatus:
  id: Region ID.
  displayName: Human-readable name.
  zones: Failure domains within the region.
  "off": Whether the region's routing control is off.
  share: Percentage of its normal traffic that the region receives while it is on.
  nodes: Number of nodes in all clusters.
  takingTraffic: Number of nodes to which this gateway routes.

StickyCookie:
  name: Cookie name.
  maxAge: Cookie lifetime, up to `400d`. By default, it expires when the browser closes.
  scope: Whether clients stay on a node or in a region. Defaults to `NODE`.

Strategy:
  type: Deployment strategy. Defaults to `ROLLING`.
  maxSurge: Maximum number of instances above the desired count. Defaults to `1`.
  maxUnavailable: Maximum number of serving instances below the desired count. Defaults to `0`.
  steps: >-
    Traffic steps. Defaults to 10, 25, 50 and 100 percent for `1m` each (`CANARY`), or 0 percent for `10s` and then 100
    (`BLUE_GREEN`).
  scaleDownDelay: Time that old instances are retained for a fast rollback. Defaults to `10m`.
  analysis: Thresholds for comparing the new release with the previous one.

StrategyAnalysis:
  maxErrorPercent: >-
    Allowed increase of the error rate, in percentage points. Applies from five errors. Defaults to `5`.
  maxSlowdown: Allowed ratio of mean response times. Increases of up to 50 ms always pass. Defaults to `2`.
  minRequests: Number of requests required before the release is evaluated. Defaults to `20`.

StrategyStep:
  share: Percentage of the region's traffic routed to the new release.
  hold: Time that the step must stay healthy. Defaults to `1m`.
  approval: Whether an operator must also promote the step. Defaults to `false`.

SwitchoverRequest:
  target: Node to promote. Defaults to the best standby.
  at: Start time, at most 30 days ahead. Defaults to now.
  reason: Reason, recorded in the journal.
  epoch: Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch.

SyncQuorum:
  required: Number of standbys that must flush a commit before it is acknowledged. 0 gives no guarantee.
  standbys: Standbys that count toward the quorum.

SynchronizationHook:
  path: Path on the node that is polled with GET until it returns 200.
  interval: Time between requests. Defaults to `1s`.
  timeout: Timeout of one request. Defaults to `2s`.

TcpCheck:
  send: Text sent after connecting. Defaults to none.
  expect: Text required in the response. Defaults to none, so connecting is sufficient.

VerificationReport:
  startedAt: Start time.
  backup: Label of the restored backup. Absent if none could be selected.
  restoreDuration: Time until the restored database was open. Absent if it never was.
  duration: Total time, including the checks.
  reachedLsn: LSN at which recovery ended. Absent if it failed.
  archivedUntil: Time up to which the available WAL had every commit.
  checks: Checks that passed.
  problems: Checks that failed. Empty if the verification passed.
  skipped: What could not be checked, and why. It does not fail the verification.

WalPosition:
  timeline: PostgreSQL timeline ID.
  flushed: Last LSN flushed to disk.

WebhookSettings:
  fence: >-
    URL that stops a node from serving. Required except in N+1 clusters. `{node}` and `{address}` are substituted in all
    URLs.
  promote: URL that makes a node active. 200 or 204 confirms it.
  verify: URL that verifies the new active node. Defaults to none, so the health check decides.
  rejoin: URL that returns a node to the cluster as a standby or spare. Defaults to none.
  primary: Node that is active when the cluster is declared. Defaults to the node with the highest priority.
  timeout: Timeout of one call. Defaults to `5s`.
  authorization: >-
    Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to
    none.
  timing: Timeouts of the failover phases.
  flapping: Limit on repeated automatic failovers.
  hooks: HTTP hooks called before or after a failover or switchover. Defaults to none.

AlertView:
  id: ID of this occurrence. A condition that returns gets a new ID.
  rule: Rule that fired.
  state: Whether the condition still holds.
  severity: Severity of the rule when the alert fired.
  labels: "Affected resource, by `region`, `cluster`, `node`, `plan` or `component`."
  summary: Description of the condition when the alert fired.
  runbookUrl: Link to the rule's runbook.
  startedAt: When the condition began.
  resolvedAt: When the alert resolved. Absent while it fires.
  acknowledgement: Who is working on the alert, if anyone.
  silencedBy: IDs of the active silences that match a firing alert.

AlertAcknowledgement:
  by: Name of the caller.
  at: Time of the acknowledgement.
  comment: Comment for other operators.

AlertsControllerAcknowledgeRequest:
  comment: Comment for other operators. None by default.

AlertRulesControllerAlertRuleDeclaration:
  enabled: Whether the rule fires. Default `true`.
  severity: Severity of new alerts. The default depends on the rule.
  pendingPeriod: How long the condition must hold before the alert fires, up to `7d`. The default depends on the rule.
  threshold: Threshold in the rule's unit, only for a rule that has a unit. The default depends on the rule.

AlertRulesControllerAlertRuleView:
  id: Rule ID.
  description: Condition that the rule detects.
  enabled: Whether the rule fires.
  severity: Severity of new alerts.
  pendingPeriod: How long the condition must hold before the alert fires.
  threshold: Threshold in `unit`. Absent if the rule has none.
  unit: Unit of the threshold. `DAYS_LEFT` fires below the threshold, and the others at or above it.
  runbookUrl: Link to the rule's runbook.

SilencesControllerSilenceRequest:
  rule: Rule to silence. All rules by default.
  labels: "Labels that an alert must have: `region`, `cluster`, `node`, `plan` or `component`. Required without a rule."
  duration: How long the silence lasts, up to `365d`.
  reason: Reason, shown to other operators.

Silence:
  id: Silence ID.
  rule: Rule that is silenced. Absent if all rules are.
  labels: Labels that an alert must have.
  reason: Reason.
  createdBy: Name of the caller who created the silence.
  startsAt: Start time.
  endsAt: End time.
  version: Revision of the last change.

StoreView:
  managed: Whether Holdfast runs the store as a cluster. If not, the other fields are absent or empty.
  recordLocation: etcd key or ConfigMap that holds the primary record.
  primary: The only node that may be primary in this epoch. Absent before bootstrap.
  epoch: Increases whenever the primary may change.
  phase: Phase of the failover state machine.
  guaranteed: Synchronous quorum that is guaranteed to have every acknowledged change.
  blocked: Reason that no action is taken despite a fault.
  readiness: Whether the store could fail over now, which also requires etcd or the Kubernetes API.
  problems: Reasons that the store is not fully redundant. Empty if it would survive the loss of any node.
  nodes: The three nodes, as the responding replica sees them.
  events: Up to 50 recent decisions, oldest first.

StoreViewStoreNodeView:
  id: Node ID.
  region: Configured region.
  zone: Configured zone.
  state: State of the server, such as `RUNNING`, or `UNREACHABLE` if its agent does not respond.
  role: Role of a running server.
  upstream: Node from which a standby streams.
  position: Timeline and flush LSN of a running server.

StoreEvent:
  at: Time of the decision.
  type: Event type, as in the journal of other clusters.
  actor: Token or service that caused the event.
  message: Human-readable description.
