# The parts of docs/openapi.yaml that belong to no single service. Swagger UI shows the tags in this sequence.
openapi: 3.1.0
info:
  title: Holdfast
  version: v1
  description: |
    Control API for highly available HTTP services and PostgreSQL clusters.

    Select **Authorize** and enter a token. The examples use the resources of `./quickstart`, which prints one.

    - Set `dryRun=true` to preview a change.
    - Durations are strings with a unit, such as `500ms`, `30s` or `5m`. Timestamps follow RFC 3339.
    - Errors are RFC 9457 problem details with a stable `code`.
servers:
  - url: /
security:
  - bearer: []
tags:
  - {name: Status, description: See the whole system at a glance.}
  - {name: Regions, description: Declare the regions and zones in which nodes run.}
  - {name: Clusters, description: Declare HTTP and PostgreSQL clusters with their routes and health checks.}
  - {name: Nodes, description: "Add, change and remove individual nodes."}
  - {name: Health, description: Find out why a node is healthy or unhealthy.}
  - {name: Availability, description: "Compare availability with its objective, and review outages."}
  - {name: Alerts, description: "See what needs attention, silence alerts and tune their rules."}
  - {name: Operations, description: "Drain, enable and restart nodes, and track progress."}
  - {name: Failover, description: "Inspect or replace a primary, and read failover reports."}
  - {name: PostgreSQL, description: Manage server configuration and reinitialize standbys.}
  - {name: Backups, description: "Take and verify backups, and see which times are recoverable."}
  - {name: Upgrades, description: "Blue-green major upgrades of PostgreSQL."}
  - {name: Restores, description: "Restore to a point in time, in place or as a new cluster."}
  - {name: Spares, description: Manage the spare nodes of N+1 clusters.}
  - {name: Routing controls, description: Turn traffic to a region on or off.}
  - {name: Tokens, description: Create and revoke API tokens.}
  - {name: Safety rules, description: Restrict changes to routing controls.}
  - {name: Evacuations, description: "Move traffic and primaries out of a region, and fail back."}
  - {name: DR plans, description: "Declare, assess and execute disaster recovery plans."}
  - {name: Drills, description: Test DR plans and compare the results with their objectives.}
  - {name: Hosts, description: Register the machines that run application instances.}
  - {name: Applications, description: Declare where an application runs and how it scales.}
  - {name: Deployments, description: Roll releases out and back.}
  - {name: Snapshots, description: "Keep named database snapshots, and export or import the state of the control plane."}
  - {name: Store, description: Inspect and operate the highly available state store.}
  - {name: Journal, description: Audit and follow state changes.}
  - {name: Gateway, description: Inspect the routing state and counters of one gateway.}
paths: {}
components:
  headers:
    ETag:
      description: >-
        The version of the resource. Send it as `If-Match` to change only this version. Absent for silences, drills and
        most operations that have just started.
      schema: {type: string}
    Location:
      description: The path of the new resource, or of the resource that reports the progress.
      schema: {type: string}
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: A token with the `read`, `operate` or `admin` scope.
