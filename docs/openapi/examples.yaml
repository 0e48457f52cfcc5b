# Examples for the default quickstart. OpenApiExamplesIT sends every one that has a body.

# Requests that create what the quickstart lacks. They are shown with the examples that need them.
setup:
  region: 'PUT /api/v1/regions/backup {"zones": ["a"]}'
  evacuation: 'POST /api/v1/regions/backup/evacuations {"plan": {"hold": "10m"}}'
  evacuated: 'POST /api/v1/regions/backup/evacuations {"plan": {"stages": [100], "hold": "0s"}}'
  rule: 'PUT /api/v1/safety-rules/change-window {"controls": ["local/sample"], "masterSwitch": "ON"}'
  host: 'PUT /api/v1/hosts/host-1 {"region": "local", "zone": "a", "agent": "127.0.0.1:9411"}'
  cluster: 'PUT /api/v1/clusters/shop {}'
  application: 'PUT /api/v1/applications/shop {"regions": {"local": {"nodes": 1}}}'
  deployment: >-
    POST /api/v1/deployments {"application": "shop", "release": {"version": "1.0", "command": ["{artifact}"],
    "artifact": {"url": "https://files.example.com/shop",
    "sha256": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}}}
  pause: 'POST /api/v1/deployments/{id}/pause {}'
  pool: >-
    PUT /api/v1/clusters/pool {"spares": {}, "nodes": [
    {"id": "pool-1", "region": "local", "zone": "a", "address": "127.0.0.1:8081"},
    {"id": "pool-2", "region": "local", "zone": "b", "address": "127.0.0.1:8082", "spare": true}]}
  restart: 'POST /api/v1/clusters/pool/rolling-restart?force=true {"nodes": ["pool-1"], "reason": "Kernel update"}'
  restore: 'POST /api/v1/restores {"cluster": "db", "pauseBeforeCutover": true}'
  plan: >-
    PUT /api/v1/dr-plans/move-primary {"objectives": {"rto": "1m", "rpo": "0s"},
    "steps": [{"id": "promote", "switchover": {"cluster": "db"}}]}

# By operation ID. `path` overrides the examples in parameters.yaml.
operations:
  putRegion:
    path: {id: backup}
    body: {displayName: Backup site, zones: [a, b]}
  updateRegion:
    body: {labels: {provider: on-premises}}
  deleteRegion: {path: {id: backup}}

  putCluster:
    path: {id: web}
    body:
      routes: [{host: web.example.com, pathPrefix: /}]
      check: {path: /health, interval: 1s, timeout: 500ms}
      synchronization: {path: /health}
      nodes:
        - {id: web-1, region: local, zone: a, address: "127.0.0.1:8081"}
        - {id: web-2, region: local, zone: b, address: "127.0.0.1:8082", weight: 2}
  updateCluster:
    body: {balancing: {policy: LEAST_REQUEST}}
  deleteCluster: {path: {id: web}}

  putNode:
    path: {id: node-5}
    body: {cluster: sample, region: local, zone: a, address: "127.0.0.1:8085"}
  updateNode:
    body: {weight: 5}
  setNodeAdminState:
    body: {adminState: DRAINING, reason: Disk replacement}
  reportNodeZone:
    path: {id: db, node: db-1}
    body: {zone: a}
  deleteNode: {path: {id: node-5}}

  acknowledgeAlert:
    body: {comment: Replacing the disk}
  putAlertRule:
    body: {threshold: 268435456, pendingPeriod: 5m}
  reportFailingRequests:
    body: {failures: 3, lastFailure: unreachable}
  createSilence:
    body: {labels: {node: node-1}, duration: 2h, reason: Disk replacement}

  drainNode:
    body: {timeout: 30s, reason: Disk replacement}
  startNodeMaintenance:
    body: {reason: Disk replacement}
  enableNode:
    body: {reason: Disk replaced}
  restartDatabaseNode:
    path: {id: db-3}
    body: {primary: SWITCHOVER, reason: Apply shared_buffers}
  startRollingRestart:
    body: {maxUnavailable: 1, reason: Kernel update}
  confirmOperationStep:
    setup: [pool, restart]
    body: {node: pool-1}

  startFailover:
    path: {id: db}
    body: {reason: Failover drill}
  startSwitchover:
    path: {id: db}
    body: {reason: Planned maintenance}
  degradeDurability:
    path: {id: db}
    body: {reason: Both standbys are lost}
  startStoreSwitchover:
    body: {reason: Planned maintenance}
  startStoreFailover:
    body: {reason: Failover drill}
  degradeStore:
    body: {reason: Both standbys are lost}
  pauseAutomaticFailover:
    path: {id: db}
    body: {reason: Network maintenance}
  pauseFailoverGlobally:
    body: {reason: Network maintenance}
  reinitializeStandby:
    path: {id: db, node: db-3}
    body: {reason: Checksum failure}
  acknowledgeFailovers: {path: {id: db}}
  cancelFailover: {path: {id: db}}
  cancelScheduledSwitchover: {path: {id: db}}
  explainFailoverDecision: {path: {id: db}}
  getFailoverReadiness: {path: {id: db}}
  getParameterStatus: {path: {id: db}}
  getPrimaryState: {path: {id: db}}
  getPublishedEndpoints: {path: {id: db}}
  getReplicationLag: {path: {id: db}}
  getServerLog: {path: {id: db-1}}
  reloadConfigurationFiles: {path: {id: db}}
  resumeAutomaticFailover: {path: {id: db}}

  getBackups: {path: {id: db}}
  takeBackup:
    path: {id: db}
    body: {type: FULL}
  verifyBackup:
    path: {id: db}
    body: {target: {}}
  listSnapshots: {query: {cluster: db}}
  takeSnapshot:
    body: {cluster: db, name: before-upgrade}
  # Without confirm, the example is accepted only as a dry run.
  startRestore:
    body: {cluster: db, target: {}}
  startUpgrade:
    body: {toCluster: db18}
  cutOverUpgrade:
    body: {timeLimit: 10s}
  rollBackUpgrade:
    body: {timeLimit: 10s, skipComparison: true}
  approveRestore:
    setup: [restore]
    body: {confirm: db}

  pauseSpareActivation:
    setup: [pool]
    path: {id: pool}
    body: {reason: Network maintenance}
  getSpareStatus: {path: {id: pool}}
  resumeSpareActivation: {path: {id: pool}}

  setRegionRoutingControl:
    body: {state: "ON", reason: Maintenance completed}
  setClusterRoutingControl:
    body: {state: "ON", reason: Maintenance completed}
  setSeveralRoutingControls:
    body:
      controls: [{id: local, state: "ON"}, {id: local/sample, state: "ON"}]
      reason: Maintenance completed
  createToken:
    body: {id: shop-ci, scopes: [ADMIN], clusterLabels: {team: shop}, allow: {ports: [6000-6099]}, expiresIn: 30d}
  putSafetyRule:
    body: {controls: [local/sample], masterSwitch: "ON"}
  setMasterSwitch:
    setup: [rule]
    body: {state: "OFF", reason: Change freeze}

  evacuateRegion:
    setup: [region]
    path: {region: backup}
    body: {plan: {stages: [10, 50, 100], hold: 2m}, reason: Cooling repair}
  pauseEvacuation:
    setup: [region, evacuation]
    body: {reason: Investigating latency}
  resumeEvacuation:
    setup: [region, evacuation]
    body: {reason: Latency is normal}
  failBackToRegion:
    setup: [region, evacuated]
    body: {reason: Repair completed}
  abortEvacuation:
    setup: [region, evacuation]
    body: {reason: Repair postponed}

  putHost:
    body: {region: local, zone: a, agent: "127.0.0.1:9411", capacity: 10}
  putApplication:
    setup: [host, cluster]
    body: {regions: {local: {nodes: 2}}, rollout: {strategy: {type: CANARY}}}
  startDeployment:
    setup: [host, cluster, application]
    body:
      application: shop
      release:
        version: 1.4.2
        artifact:
          url: https://files.example.com/shop-1.4.2.jar
          sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
        command: [java, -jar, "{artifact}", "--server.port={port}"]
  pauseDeployment:
    setup: [host, cluster, application, deployment]
    body: {reason: Investigating errors}
  resumeDeployment:
    setup: [host, cluster, application, deployment, pause]
    body: {reason: Errors were unrelated}
  promoteDeployment:
    setup: [host, cluster, application, deployment]
    body: {reason: Smoke tests passed}
  abortDeployment:
    setup: [host, cluster, application, deployment]
    body: {reason: Smoke tests failed}

  scaleApplication:
    setup: [cluster, application]
    body: {nodes: 3}

  putDrPlan:
    body:
      description: Move the primary of db to a standby.
      objectives: {rto: 5m, rpo: 0s}
      steps:
        - {id: approve, approval: {message: Writes will pause briefly.}}
        - {id: promote, switchover: {cluster: db}, retries: 1}
        - {id: settle, wait: 10s}
        - {id: notify, http: {url: "https://status.example.com/hooks/dr", skipInDrills: true}}
      drills: {schedules: [{mode: DRY_RUN, cron: "0 6 * * *"}]}
  executeDrPlan:
    setup: [plan]
    body: {reason: Storage of the primary is failing}
  startDrill:
    setup: [plan]
    body: {plan: move-primary, mode: DRY_RUN, reason: Quarterly review}
