# Generated; see reference/api.md.
openapi: "3.1.0"
info:
  title: "Holdfast"
  version: "v1"
  description: "Control API for highly available HTTP services and PostgreSQL clusters.\n\nSelect **Authorize** and enter a token. The examples use the resources of `./quickstart`, which prints one.\n\n- Set `dryRun=true` to preview a change.\n- Durations are strings with a unit, such as `500ms`, `30s` or `5m`. Timestamps follow RFC 3339.\n- Errors are RFC 9457 problem details with a stable `code`.\n"
servers:
- url: "/"
security:
- bearer: []
tags:
- name: "Status"
  description: "See the whole system at a glance."
- name: "Regions"
  description: "Declare the regions and zones in which nodes run."
- name: "Clusters"
  description: "Declare HTTP and PostgreSQL clusters with their routes and health checks."
- name: "Nodes"
  description: "Add, change and remove individual nodes."
- name: "Health"
  description: "Find out why a node is healthy or unhealthy."
- name: "Availability"
  description: "Compare availability with its objective, and review outages."
- name: "Alerts"
  description: "See what needs attention, silence alerts and tune their rules."
- name: "Operations"
  description: "Drain, enable and restart nodes, and track progress."
- name: "Failover"
  description: "Inspect or replace a primary, and read failover reports."
- name: "PostgreSQL"
  description: "Manage server configuration and reinitialize standbys."
- name: "Backups"
  description: "Take and verify backups, and see which times are recoverable."
- name: "Upgrades"
  description: "Blue-green major upgrades of PostgreSQL."
- name: "Restores"
  description: "Restore to a point in time, in place or as a new cluster."
- name: "Spares"
  description: "Manage the spare nodes of N+1 clusters."
- name: "Routing controls"
  description: "Turn traffic to a region on or off."
- name: "Tokens"
  description: "Create and revoke API tokens."
- name: "Safety rules"
  description: "Restrict changes to routing controls."
- name: "Evacuations"
  description: "Move traffic and primaries out of a region, and fail back."
- name: "DR plans"
  description: "Declare, assess and execute disaster recovery plans."
- name: "Drills"
  description: "Test DR plans and compare the results with their objectives."
- name: "Hosts"
  description: "Register the machines that run application instances."
- name: "Applications"
  description: "Declare where an application runs and how it scales."
- name: "Deployments"
  description: "Roll releases out and back."
- name: "Snapshots"
  description: "Keep named database snapshots, and export or import the state of the control plane."
- name: "Store"
  description: "Inspect and operate the highly available state store."
- name: "Journal"
  description: "Audit and follow state changes."
- name: "Gateway"
  description: "Inspect the routing state and counters of one gateway."
paths:
  /api/v1/alert-rules:
    get:
      tags:
      - "Alerts"
      summary: "List alert rules"
      description: "Returns all rules on one page."
      operationId: "listAlertRules"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageAlertRuleView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/alert-rules/{id}:
    get:
      tags:
      - "Alerts"
      summary: "Get an alert rule"
      operationId: "getAlertRule"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
        description: "Rule ID."
        example: "REPLICATION_LAG"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AlertRuleView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Alerts"
      summary: "Change an alert rule"
      description: "An absent field has its default, so `{}` resets the rule. A new severity applies to new alerts."
      operationId: "putAlertRule"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
        description: "Rule ID."
        example: "REPLICATION_LAG"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AlertRuleSpec"
            example:
              threshold: 268435456
              pendingPeriod: "5m"
        required: true
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AlertRuleView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/alerts:
    get:
      tags:
      - "Alerts"
      summary: "List alerts"
      description: "Lists the firing alerts, or those that resolved in the last 30 days, newest first."
      operationId: "listAlerts"
      parameters:
      - name: "state"
        in: "query"
        description: "Selects firing or resolved alerts."
        required: false
        schema:
          type: "string"
          default: "FIRING"
          enum:
          - "FIRING"
          - "RESOLVED"
      - name: "severity"
        in: "query"
        description: "Filters by severity."
        required: false
        schema:
          type: "string"
          enum:
          - "WARNING"
          - "CRITICAL"
      - name: "rule"
        in: "query"
        description: "Filters by rule."
        required: false
        schema:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int64"
          minimum: 0
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageAlertView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/alerts/{id}:
    get:
      tags:
      - "Alerts"
      summary: "Get an alert"
      operationId: "getAlert"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "integer"
          format: "int64"
          minimum: 1
        description: "Alert ID, from the list of alerts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AlertView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/alerts/{id}/acknowledge:
    post:
      tags:
      - "Alerts"
      summary: "Acknowledge an alert"
      description: "Shows others that the caller is working on the alert. It keeps firing; create a silence to stop notifications."
      operationId: "acknowledgeAlert"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "integer"
          format: "int64"
          minimum: 1
        description: "Alert ID, from the list of alerts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AcknowledgeRequest"
            example:
              comment: "Replacing the disk"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AlertView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/applications:
    get:
      tags:
      - "Applications"
      summary: "List applications"
      description: "Sorted by ID."
      operationId: "listApplications"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageApplicationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/applications/{id}:
    get:
      tags:
      - "Applications"
      summary: "Get an application"
      operationId: "getApplication"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Applications"
      summary: "Create or replace an application"
      description: "Requires a cluster with the same ID, which defines routes and health checks. Instance counts apply immediately; other changes apply with the next deployment."
      operationId: "putApplication"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      - name: "confirm"
        in: "query"
        description: "The application ID. Required to stop all instances in a region."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ApplicationSpec"
            example:
              regions:
                local:
                  nodes: 2
              rollout:
                strategy:
                  type: "CANARY"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\n```"
      responses:
        "200":
          description: "The updated application"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new application"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Applications"
      summary: "Delete an application"
      description: "Stops its instances. The cluster is not deleted."
      operationId: "deleteApplication"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      - name: "confirm"
        in: "query"
        description: "The application ID. Required if it has instances."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/applications/{id}/instances/{instance}/output:
    get:
      tags:
      - "Applications"
      summary: "Get instance output"
      description: "Returns the last lines of output, oldest first."
      operationId: "getInstanceOutput"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      - name: "instance"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID of the instance."
      - name: "lines"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of lines."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                type: "array"
                items:
                  type: "string"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/applications/{id}/regions/{region}/scale:
    get:
      tags:
      - "Applications"
      summary: "Get the instance count in a region"
      operationId: "getApplicationScale"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationScale"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Applications"
      summary: "Set the instance count in a region"
      description: "Changes `nodes` in the declaration of the application, or `scaling.min` if the region is autoscaled."
      operationId: "scaleApplication"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      - name: "confirm"
        in: "query"
        description: "The application ID. Required to stop all instances in the region."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ApplicationScale"
            example:
              nodes: 3
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\n```"
      responses:
        "200":
          description: "The new count"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationScale"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/applications/{id}/resume:
    post:
      tags:
      - "Applications"
      summary: "Resume an application"
      description: "Ends the pause that follows the import of a control-plane snapshot. The application returns to the release and the instance counts in the snapshot. Starting a deployment also ends the pause."
      operationId: "resumeApplication"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Application ID."
        example: "shop"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "The application"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/availability:
    get:
      tags:
      - "Availability"
      summary: "List the availability of clusters"
      description: "Sorted by ID."
      operationId: "listAvailability"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageAvailabilityView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/caller:
    get:
      tags:
      - "Status"
      summary: "Get the caller"
      description: "Returns the name and the permissions of the token."
      operationId: "getCaller"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TokenHolder"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/clusters:
    get:
      tags:
      - "Clusters"
      summary: "List clusters"
      description: "Sorted by ID."
      operationId: "listClusters"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageClusterView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/clusters/{id}:
    get:
      tags:
      - "Clusters"
      summary: "Get a cluster"
      description: "Returns the declaration and the state of each node. The ETag is the version of the declaration."
      operationId: "getCluster"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Clusters"
      summary: "Create or replace a cluster"
      description: "Omitted fields take their defaults, except that nodes retain their `adminState`. Omitted nodes are removed without interrupting in-flight requests. A new or moved node receives traffic after it passes its health check and synchronization hook."
      operationId: "putCluster"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "web"
      - name: "force"
        in: "query"
        description: "Proceeds even if a cluster in service loses all serving nodes, all routes, a listener or its published names. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "reason"
        in: "query"
        description: "Reason, required with `force`."
        required: false
        schema:
          type: "string"
      - name: "confirm"
        in: "query"
        description: "The cluster ID. Required to remove or replace the backup repository of a database, or to change its retention so that it can keep less."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - name: "owner"
        in: "query"
        description: "Names the set of manifests that declares the resource, and may prune it. Rejected with `owned-by-other` if it has another owner. Without this parameter, the owner stays the same."
        required: false
        schema:
          type: "string"
      - name: "takeOwnership"
        in: "query"
        description: "Lets `owner` replace another owner."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClusterSpec"
            example:
              type: "HTTP"
              routes:
              - host: "web.example.com"
                pathPrefix: "/"
              check:
                path: "/health"
                interval: "1s"
                timeout: "500ms"
              synchronization:
                path: "/health"
              nodes:
              - id: "web-1"
                region: "local"
                zone: "a"
                address: "127.0.0.1:8081"
              - id: "web-2"
                region: "local"
                zone: "b"
                address: "127.0.0.1:8082"
                weight: 2
          application/yaml:
            schema:
              $ref: "#/components/schemas/ClusterSpec"
            example:
              type: "HTTP"
              routes:
              - host: "web.example.com"
                pathPrefix: "/"
              check:
                path: "/health"
                interval: "1s"
                timeout: "500ms"
              synchronization:
                path: "/health"
              nodes:
              - id: "web-1"
                region: "local"
                zone: "a"
                address: "127.0.0.1:8081"
              - id: "web-2"
                region: "local"
                zone: "b"
                address: "127.0.0.1:8082"
                weight: 2
        required: true
      responses:
        "200":
          description: "The updated cluster"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new cluster"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Clusters"
      summary: "Delete a cluster"
      description: "Also deletes its nodes and its application. Data directories and backups are kept."
      operationId: "deleteCluster"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "web"
      - name: "confirm"
        in: "query"
        description: "The cluster ID. Required if it has a primary, instances or nodes that have joined."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    patch:
      tags:
      - "Clusters"
      summary: "Update a cluster"
      description: "Applies a JSON merge patch (RFC 7396) to the declaration. Arrays are replaced, not merged."
      operationId: "updateCluster"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - name: "force"
        in: "query"
        description: "Proceeds even if a cluster in service loses all serving nodes, all routes, a listener or its published names. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "reason"
        in: "query"
        description: "Reason, required with `force`."
        required: false
        schema:
          type: "string"
      - name: "confirm"
        in: "query"
        description: "The cluster ID. Required to remove or replace the backup repository of a database, or to change its retention so that it can keep less."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/merge-patch+json:
            schema:
              $ref: "#/components/schemas/ClusterPatch"
            example:
              type: "HTTP"
              balancing:
                policy: "LEAST_REQUEST"
        required: true
      responses:
        "200":
          description: "The updated cluster"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/clusters/{id}/availability:
    get:
      tags:
      - "Availability"
      summary: "Get the availability of a cluster"
      description: "Returns the availability achieved, the error budget that is left, and the time that was not observed."
      operationId: "getAvailability"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AvailabilityView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/clusters/{id}/backups:
    get:
      tags:
      - "Backups"
      summary: "Get backups and recovery windows"
      description: "Lists the repository, and includes the state of WAL archiving and the progress of a running backup."
      operationId: "getBackups"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackupStatus"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Backups"
      summary: "Take a backup"
      description: "Backs up the primary and then applies retention. Cancel it like any other operation."
      operationId: "takeBackup"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BackupRequest"
            example:
              type: "FULL"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/backups/verifications:
    post:
      tags:
      - "Backups"
      summary: "Verify a backup"
      description: "Restores into an isolated scratch instance on a standby, and checks WAL continuity, file checksums, the LSN reached, amcheck and the cluster's consistency queries."
      operationId: "verifyBackup"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BackupVerificationRequest"
            example:
              target: {}
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/backups/{label}:
    delete:
      tags:
      - "Backups"
      summary: "Delete a backup"
      description: "Fails with `backup-still-needed` if the backup is a snapshot, if other backups depend on it, or if no other backup restores the latest data. Its WAL is left to retention."
      operationId: "deleteBackup"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - name: "label"
        in: "path"
        description: "Label of the backup."
        required: true
        schema:
          type: "string"
      - name: "cascade"
        in: "query"
        description: "Whether to also delete the backups that depend on it."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "repository"
        in: "query"
        description: "Repository of the cluster."
        required: false
        schema:
          type: "string"
          default: "FIRST"
          enum:
          - "FIRST"
          - "SECOND"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/cache/purge:
    post:
      tags:
      - "Clusters"
      summary: "Purge the response cache"
      description: "Gateways usually purge within a second. Stale responses for `staleIfError` are removed too."
      operationId: "purgeResponseCache"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Purge requested"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/clusters/{id}/explain:
    get:
      tags:
      - "Failover"
      summary: "Explain the failover decision"
      description: "Queries every agent and shows what Holdfast would do now and why."
      operationId: "explainFailoverDecision"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ExplanationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/failover:
    post:
      tags:
      - "Failover"
      summary: "Start a failover"
      description: "Fences and replaces the primary regardless of its health. In quorum durability, promotion requires proof that no acknowledged write is lost, unless `allowDataLoss` is set."
      operationId: "startFailover"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FailoverRequest"
            example:
              reason: "Failover drill"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/failover/acknowledge:
    post:
      tags:
      - "Failover"
      summary: "Acknowledge failovers"
      description: "Enables automatic failover again after flapping or a restore of the store. After a restore, this adopts the current primary; first make sure that no other control plane manages the cluster. Also acknowledges the loss of failover slots."
      operationId: "acknowledgeFailovers"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - name: "primary"
        in: "query"
        description: "The current primary, after a restore. Required for a webhook cluster."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/failover/cancel:
    post:
      tags:
      - "Failover"
      summary: "Cancel a failover"
      description: "Cancels a running failover or switchover before promotion. The primary continues in a new epoch."
      operationId: "cancelFailover"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/failover/degrade:
    post:
      tags:
      - "Failover"
      summary: "Restore writes without a standby"
      description: "Lets a primary whose commits wait for a missing standby acknowledge them alone. Quorum durability and automatic failover resume when a standby has caught up. Requires the scope `admin`."
      operationId: "degradeDurability"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DegradeRequest"
            example:
              reason: "Both standbys are lost"
        required: true
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/failover/pause:
    post:
      tags:
      - "Failover"
      summary: "Pause automatic failover"
      description: "Running and manual failovers are not affected."
      operationId: "pauseAutomaticFailover"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PauseRequest"
            example:
              reason: "Network maintenance"
        required: true
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/failover/resume:
    post:
      tags:
      - "Failover"
      summary: "Resume automatic failover"
      operationId: "resumeAutomaticFailover"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/nodes/{node}/reinitialize:
    post:
      tags:
      - "PostgreSQL"
      summary: "Reinitialize a standby"
      description: "Replaces its data with a clone of the primary and retains the old data temporarily. Follow progress in `pendingReinit` of the primary state."
      operationId: "reinitializeStandby"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - name: "node"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "db-3"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReinitializeRequest"
            example:
              reason: "Checksum failure"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/nodes/{node}/zone:
    put:
      tags:
      - "Nodes"
      summary: "Report the zone of a node"
      description: "Called by PostgreSQL agents. Moves the node to the zone if its cluster sets `discoverZones`. Otherwise, a zone that differs from the declared one is rejected."
      operationId: "reportNodeZone"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - name: "node"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "db-1"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NodeZoneRequest"
            example:
              zone: "a"
        required: true
      responses:
        "204":
          description: "The node is in this zone"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/clusters/{id}/parameters:
    get:
      tags:
      - "PostgreSQL"
      summary: "Get parameter status"
      description: "Compares the declared PostgreSQL parameters with those on each server."
      operationId: "getParameterStatus"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ParametersView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/primary:
    get:
      tags:
      - "Failover"
      summary: "Get primary state"
      operationId: "getPrimaryState"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/publication:
    get:
      tags:
      - "Failover"
      summary: "Get published endpoints"
      description: "Queries each DNS or Kubernetes target and compares it with the desired endpoints."
      operationId: "getPublishedEndpoints"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/readiness:
    get:
      tags:
      - "Failover"
      summary: "Get failover readiness"
      description: "Queries every agent and reports whether a failover would succeed now, what could be lost, and what the loss of each region and zone would do."
      operationId: "getFailoverReadiness"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FailoverReadiness"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/reload:
    post:
      tags:
      - "PostgreSQL"
      summary: "Reload configuration files"
      description: "Reloads PostgreSQL on every node and reports rejected settings and those that require a restart."
      operationId: "reloadConfigurationFiles"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReloadView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/replication:
    get:
      tags:
      - "Failover"
      summary: "Get replication lag"
      description: "Queries every agent of a PostgreSQL cluster."
      operationId: "getReplicationLag"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReplicationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/rolling-restart:
    post:
      tags:
      - "Operations"
      summary: "Start a rolling restart"
      description: "Drains, restarts, checks and enables the nodes in turn, and stops at the first that does not recover. Without a restart hook, an operator restarts and confirms each node. PostgreSQL clusters restart standbys first and the primary last."
      operationId: "startRollingRestart"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - name: "force"
        in: "query"
        description: "Proceeds with too few serving nodes. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RollingRestartRequest"
            example:
              maxUnavailable: 1
              reason: "Kernel update"
      responses:
        "200":
          description: "Dry run: the planned steps"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationPlanView"
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-in-progress, last-healthy-node, node-is-primary, cluster-not-ready or wrong-kind-of-cluster"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/spares:
    get:
      tags:
      - "Spares"
      summary: "Get spare status"
      description: "Past activations are listed at `/api/v1/failovers`."
      operationId: "getSpareStatus"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "pool"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SparesView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/spares/pause:
    post:
      tags:
      - "Spares"
      summary: "Pause spare activation"
      description: "Stops activating and releasing spares. Active spares and activations in progress continue."
      operationId: "pauseSpareActivation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "pool"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PauseRequest"
            example:
              reason: "Network maintenance"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/clusters/pool {\"spares\": {}, \"nodes\": [ {\"id\": \"pool-1\", \"region\": \"local\", \"zone\": \"a\", \"address\": \"127.0.0.1:8081\"}, {\"id\": \"pool-2\", \"region\": \"local\", \"zone\": \"b\", \"address\": \"127.0.0.1:8082\", \"spare\": true}]}\n```"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SparesView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/spares/resume:
    post:
      tags:
      - "Spares"
      summary: "Resume spare activation"
      operationId: "resumeSpareActivation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "pool"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SparesView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/switchover:
    post:
      tags:
      - "Failover"
      summary: "Start a switchover"
      description: "Shuts the primary down cleanly and promotes a standby that has all of its WAL. With `at`, starts at that time if it can within a minute and failover is not paused. Without `at`, the ID of its report is `CLUSTER-failover-EPOCH`, with the `epoch` of the response."
      operationId: "startSwitchover"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - name: "force"
        in: "query"
        description: "Proceeds despite holds, and even if failover slots are lost. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SwitchoverRequest"
            example:
              reason: "Planned maintenance"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/switchover/cancel:
    post:
      tags:
      - "Failover"
      summary: "Cancel a scheduled switchover"
      description: "Use `/failover/cancel` for a switchover that has started."
      operationId: "cancelScheduledSwitchover"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "Dry run: the resulting primary state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "Rejected with `failover-rejected`; see `rejection` and `detail`"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/upgrades:
    get:
      tags:
      - "Upgrades"
      summary: "List the major upgrades of a cluster"
      description: "Returns the most recently changed first."
      operationId: "listUpgrades"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        description: "Cursor from `next` of the previous page."
        required: false
        schema:
          type: "string"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOperationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Upgrades"
      summary: "Start a major upgrade"
      description: "Copies the cluster to another one by logical replication, and then awaits the cutover. DDL is rejected until the upgrade ends. A dry run is the preflight check: it changes nothing, and lists each obstacle with its remedy in `errors`. Cancel an upgrade like any other operation. Requires the `admin` scope for both clusters."
      operationId: "startUpgrade"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpgradeRequest"
            example:
              toCluster: "db18"
        required: true
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpgradeView"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpgradeView"
          headers:
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "preflight-failed, cluster-not-ready, wrong-kind-of-cluster or operation-in-progress"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/upgrades/cutover:
    post:
      tags:
      - "Upgrades"
      summary: "Move the listeners to the new cluster"
      description: "Compares the declarations and the data, pauses poolers, fences this cluster, catches up and moves its listeners. The upgrade then waits again. If the step `cutover-N` is `SKIPPED`, this cluster is still serving. Requires the `admin` scope."
      operationId: "cutOverUpgrade"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CutoverRequest"
            example:
              timeLimit: "10s"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-not-waiting, cluster-not-ready or preflight-failed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/upgrades/finish:
    post:
      tags:
      - "Upgrades"
      summary: "Finish a major upgrade"
      description: "Ends the reverse replication, after which no rollback is possible, and allows DDL on the new cluster. This cluster keeps its data and its backups, and rejects writes. Requires the `admin` scope."
      operationId: "finishUpgrade"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-not-waiting"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/clusters/{id}/upgrades/rollback:
    post:
      tags:
      - "Upgrades"
      summary: "Move the listeners back to this cluster"
      description: "A cutover in the other direction, which keeps the writes that were made on the new cluster. The upgrade then waits for another cutover, or its cancellation. Requires the `admin` scope."
      operationId: "rollBackUpgrade"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CutoverRequest"
            example:
              timeLimit: "10s"
              skipComparison: true
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-not-waiting, cluster-not-ready or preflight-failed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/deployments:
    get:
      tags:
      - "Deployments"
      summary: "List deployments"
      description: "With `application`, returns its deployments, newest first. Otherwise returns the latest deployment of each application."
      operationId: "listDeployments"
      parameters:
      - name: "application"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by application ID."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageDeploymentView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Deployments"
      summary: "Start a deployment"
      description: "Deploys a release to all regions of the application. Supersedes an unfinished deployment. A region that is off is skipped, and catches up before it receives traffic again."
      operationId: "startDeployment"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentRequest"
            example:
              application: "shop"
              release:
                version: "1.4.2"
                artifact:
                  url: "https://files.example.com/shop-1.4.2.jar"
                  sha256: "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
                command:
                - "java"
                - "-jar"
                - "{artifact}"
                - "--server.port={port}"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Started"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/deployments/{id}:
    get:
      tags:
      - "Deployments"
      summary: "Get a deployment"
      operationId: "getDeployment"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Deployment ID, returned when the deployment starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/deployments/{id}/abort:
    post:
      tags:
      - "Deployments"
      summary: "Abort a deployment"
      description: "Rolls back every region, immediately where the old instances are still running."
      operationId: "abortDeployment"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Deployment ID, returned when the deployment starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Smoke tests failed"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\nPOST /api/v1/deployments {\"application\": \"shop\", \"release\": {\"version\": \"1.0\", \"command\": [\"{artifact}\"], \"artifact\": {\"url\": \"https://files.example.com/shop\", \"sha256\": \"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08\"}}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/deployments/{id}/pause:
    post:
      tags:
      - "Deployments"
      summary: "Pause a deployment"
      operationId: "pauseDeployment"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Deployment ID, returned when the deployment starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Investigating errors"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\nPOST /api/v1/deployments {\"application\": \"shop\", \"release\": {\"version\": \"1.0\", \"command\": [\"{artifact}\"], \"artifact\": {\"url\": \"https://files.example.com/shop\", \"sha256\": \"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08\"}}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Paused"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/deployments/{id}/promote:
    post:
      tags:
      - "Deployments"
      summary: "Promote a deployment"
      description: "Ends the current hold, bake or scale-down delay, grants a pending approval, and overrides an inconclusive analysis. The analysis can still fail the release."
      operationId: "promoteDeployment"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Deployment ID, returned when the deployment starts."
      - name: "full"
        in: "query"
        description: "Also skips all later holds, approvals, bakes and delays."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Smoke tests passed"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\nPOST /api/v1/deployments {\"application\": \"shop\", \"release\": {\"version\": \"1.0\", \"command\": [\"{artifact}\"], \"artifact\": {\"url\": \"https://files.example.com/shop\", \"sha256\": \"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08\"}}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Promoted; the next step starts when its instances are ready"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/deployments/{id}/resume:
    post:
      tags:
      - "Deployments"
      summary: "Resume a deployment"
      description: "Continues a paused or halted deployment. A failed region stays on its previous release."
      operationId: "resumeDeployment"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Deployment ID, returned when the deployment starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Errors were unrelated"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\nPOST /api/v1/deployments {\"application\": \"shop\", \"release\": {\"version\": \"1.0\", \"command\": [\"{artifact}\"], \"artifact\": {\"url\": \"https://files.example.com/shop\", \"sha256\": \"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08\"}}}\nPOST /api/v1/deployments/{id}/pause {}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Resumed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/diagnosis:
    get:
      tags:
      - "Status"
      summary: "List all risks with their remedies"
      description: "Returns what `holdfast doctor` and the console show. It asks every PostgreSQL agent, which can take 15 s. What cannot be checked is a finding too, so it also works while the store or a control service is down."
      operationId: "getDiagnosis"
      parameters:
      - name: "cluster"
        in: "query"
        description: "Check only this cluster and the control plane."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Diagnosis"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/dr-plans:
    get:
      tags:
      - "DR plans"
      summary: "List DR plans"
      description: "Sorted by ID."
      operationId: "listDrPlans"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageDrPlanView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/dr-plans/{id}:
    get:
      tags:
      - "DR plans"
      summary: "Get a DR plan"
      operationId: "getDrPlan"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "DR plan ID."
        example: "move-primary"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrPlanView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "DR plans"
      summary: "Create or replace a DR plan"
      description: "A secret that is sent as `***` is retained. Rejected while the plan is executed or drilled live."
      operationId: "putDrPlan"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "DR plan ID."
        example: "move-primary"
      - name: "confirm"
        in: "query"
        description: "The plan ID. Required to remove or rename a step."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - name: "owner"
        in: "query"
        description: "Names the set of manifests that declares the resource, and may prune it. Rejected with `owned-by-other` if it has another owner. Without this parameter, the owner stays the same."
        required: false
        schema:
          type: "string"
      - name: "takeOwnership"
        in: "query"
        description: "Lets `owner` replace another owner."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DrPlanSpec"
            example:
              description: "Move the primary of db to a standby."
              objectives:
                rto: "5m"
                rpo: "0s"
              steps:
              - id: "approve"
                approval:
                  message: "Writes will pause briefly."
              - id: "promote"
                switchover:
                  cluster: "db"
                retries: 1
              - id: "settle"
                wait: "10s"
              - id: "notify"
                http:
                  url: "https://status.example.com/hooks/dr"
                  skipInDrills: true
              drills:
                schedules:
                - mode: "DRY_RUN"
                  cron: "0 6 * * *"
        required: true
      responses:
        "200":
          description: "The updated plan"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrPlanView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new plan"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrPlanView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "DR plans"
      summary: "Delete a DR plan"
      description: "Its drill reports are kept."
      operationId: "deleteDrPlan"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "DR plan ID."
        example: "move-primary"
      - name: "confirm"
        in: "query"
        description: "The plan ID. Required."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/dr-plans/{id}/executions:
    post:
      tags:
      - "DR plans"
      summary: "Execute a DR plan"
      description: "Runs the plan on the real system, whatever its readiness, and undoes nothing. A plan that allows data loss or has a restore step requires the scope `admin` and a reason."
      operationId: "executeDrPlan"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "DR plan ID."
        example: "move-primary"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExecutionRequest"
            example:
              reason: "Storage of the primary is failing"
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/dr-plans/move-primary {\"objectives\": {\"rto\": \"1m\", \"rpo\": \"0s\"}, \"steps\": [{\"id\": \"promote\", \"switchover\": {\"cluster\": \"db\"}}]}\n```"
      responses:
        "200":
          description: "Dry run: the operation that would start"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/dr-plans/{id}/readiness:
    get:
      tags:
      - "DR plans"
      summary: "Assess the readiness of a DR plan"
      description: "Checks capacity, replication lag, backup age and failover readiness now."
      operationId: "getDrPlanReadiness"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "DR plan ID."
        example: "move-primary"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrPlanReadiness"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/dr-plans/{id}/runbook:
    get:
      tags:
      - "DR plans"
      summary: "Get a DR plan as a Markdown runbook"
      operationId: "getDrPlanRunbook"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "DR plan ID."
        example: "move-primary"
      responses:
        "200":
          description: "OK"
          content:
            text/markdown:
              schema:
                type: "string"
                format: "binary"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/drills:
    get:
      tags:
      - "Drills"
      summary: "List drills"
      description: "Returns the newest first. The last 50 reports of each plan and mode are kept."
      operationId: "listDrills"
      parameters:
      - name: "plan"
        in: "query"
        description: "Filters by DR plan ID."
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          format: "uuid"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageDrillReport"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Drills"
      summary: "Start a drill"
      description: "A live drill changes the real system, and is rejected with `incident-in-progress` during an incident. `If-Match` applies to the plan."
      operationId: "startDrill"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DrillRequest"
            example:
              plan: "move-primary"
              mode: "DRY_RUN"
              reason: "Quarterly review"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/dr-plans/move-primary {\"objectives\": {\"rto\": \"1m\", \"rpo\": \"0s\"}, \"steps\": [{\"id\": \"promote\", \"switchover\": {\"cluster\": \"db\"}}]}\n```"
      responses:
        "200":
          description: "Dry run: the drill that would start"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrillReport"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Started; poll the URL in Location for the report"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrillReport"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/drills/{id}:
    get:
      tags:
      - "Drills"
      summary: "Get a drill report"
      description: "Compares the measured RTO and RPO with the objectives. To cancel a drill or approve a step, use `/api/v1/operations` with the same ID."
      operationId: "getDrill"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          format: "uuid"
        description: "Drill ID, returned when the drill starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrillReport"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/evacuations:
    get:
      tags:
      - "Evacuations"
      summary: "List evacuations"
      description: "Sorted by ID."
      operationId: "listEvacuations"
      parameters:
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by region ID."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageEvacuationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/evacuations/{id}:
    get:
      tags:
      - "Evacuations"
      summary: "Get an evacuation"
      operationId: "getEvacuation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Evacuation ID, returned when the evacuation starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/evacuations/{id}/abort:
    post:
      tags:
      - "Evacuations"
      summary: "Abort an evacuation"
      description: "Restores all traffic at once. For a fully evacuated region, fail back instead."
      operationId: "abortEvacuation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Evacuation ID, returned when the evacuation starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Repair postponed"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/regions/backup {\"zones\": [\"a\"]}\nPOST /api/v1/regions/backup/evacuations {\"plan\": {\"hold\": \"10m\"}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Aborted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/evacuations/{id}/failback:
    post:
      tags:
      - "Evacuations"
      summary: "Fail back to a region"
      description: "Restores traffic in stages while the region is healthy. Primaries do not move back."
      operationId: "failBackToRegion"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Evacuation ID, returned when the evacuation starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Repair completed"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/regions/backup {\"zones\": [\"a\"]}\nPOST /api/v1/regions/backup/evacuations {\"plan\": {\"stages\": [100], \"hold\": \"0s\"}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/evacuations/{id}/pause:
    post:
      tags:
      - "Evacuations"
      summary: "Pause an evacuation"
      description: "Also suspends the automatic failback of a failed region."
      operationId: "pauseEvacuation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Evacuation ID, returned when the evacuation starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Investigating latency"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/regions/backup {\"zones\": [\"a\"]}\nPOST /api/v1/regions/backup/evacuations {\"plan\": {\"hold\": \"10m\"}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Paused"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/evacuations/{id}/resume:
    post:
      tags:
      - "Evacuations"
      summary: "Resume an evacuation"
      operationId: "resumeEvacuation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Evacuation ID, returned when the evacuation starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeploymentActionRequest"
            example:
              reason: "Latency is normal"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/regions/backup {\"zones\": [\"a\"]}\nPOST /api/v1/regions/backup/evacuations {\"plan\": {\"hold\": \"10m\"}}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Resumed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/failovers:
    get:
      tags:
      - "Failover"
      summary: "List failovers"
      description: "Returns up to a few hundred failovers, switchovers and spare activations from the journal, newest first."
      operationId: "listFailovers"
      parameters:
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        description: "Cursor from `next` of the previous page."
        required: false
        schema:
          type: "string"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageFailoverReport"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/failovers/pause:
    get:
      tags:
      - "Failover"
      summary: "Get the global pause"
      operationId: "getGlobalPause"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PauseView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Failover"
      summary: "Pause failover globally"
      description: "Disables automatic failover in all clusters, including future ones. Running and manual failovers are not affected."
      operationId: "pauseFailoverGlobally"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PauseRequest"
            example:
              reason: "Network maintenance"
        required: true
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PauseView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/failovers/resume:
    post:
      tags:
      - "Failover"
      summary: "Resume failover globally"
      description: "Clusters that were paused individually stay paused."
      operationId: "resumeFailoverGlobally"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PauseView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/failovers/{id}:
    get:
      tags:
      - "Failover"
      summary: "Get a failover report"
      description: "Includes phase durations, the write outage, data loss, consistency checks and how former primaries rejoined."
      operationId: "getFailoverReport"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
        description: "Failover ID, from the list of failovers."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FailoverReport"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/gateway/clusters/{id}:
    get:
      tags:
      - "Gateway"
      summary: "Get cluster concurrency"
      operationId: "getClusterConcurrency"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GatewayClusterView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/gateway/clusters/{id}/nodes:
    get:
      tags:
      - "Gateway"
      summary: "Get traffic by node"
      operationId: "getTrafficByNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                type: "array"
                items:
                  $ref: "#/components/schemas/NodeTrafficView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/gateway/nodes:
    get:
      tags:
      - "Gateway"
      summary: "List node routing states"
      description: "Sorted by ID."
      operationId: "listNodeRoutingStates"
      parameters:
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
        description: "Maximum number of items per page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageGatewayNodeView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/gateway/nodes/{id}:
    get:
      tags:
      - "Gateway"
      summary: "Get node routing state"
      operationId: "getNodeRoutingState"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GatewayNodeView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/gateway/outcomes:
    get:
      tags:
      - "Gateway"
      summary: "Get request outcomes"
      description: "Returns the good and bad client requests in each recent second, and the nodes that fail them."
      operationId: "getRequestOutcomes"
      parameters:
      - name: "seconds"
        in: "query"
        description: "Number of seconds. A gateway keeps at least 300."
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 60
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestOutcomesView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/gateway/traffic:
    get:
      tags:
      - "Gateway"
      summary: "Get traffic by region"
      operationId: "getTrafficByRegion"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GatewayTrafficView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/hosts:
    get:
      tags:
      - "Hosts"
      summary: "List hosts"
      description: "Sorted by ID."
      operationId: "listHosts"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageHostView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/hosts/{id}:
    get:
      tags:
      - "Hosts"
      summary: "Get a host"
      operationId: "getHost"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Host ID."
        example: "host-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HostView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Hosts"
      summary: "Create or replace a host"
      description: "To empty a host, set its capacity to 0 and deploy its applications again."
      operationId: "putHost"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Host ID."
        example: "host-1"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HostSpec"
            example:
              region: "local"
              zone: "a"
              agent: "127.0.0.1:9411"
              capacity: 10
        required: true
      responses:
        "200":
          description: "The updated host"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HostView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new host"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HostView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Hosts"
      summary: "Delete a host"
      description: "Rejected until the host reports that its instances have stopped. Use `force` for a host that is permanently lost."
      operationId: "deleteHost"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Host ID."
        example: "host-1"
      - name: "force"
        in: "query"
        description: "Deletes without waiting for the host. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "reason"
        in: "query"
        description: "Reason, required with `force`."
        required: false
        schema:
          type: "string"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/incidents:
    get:
      tags:
      - "Availability"
      summary: "List incidents"
      description: "Returns the outages of the last 400 days, with or without a failover, newest first."
      operationId: "listIncidents"
      parameters:
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        description: "Cursor from `next` of the previous page."
        required: false
        schema:
          type: "string"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageIncidentView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/incidents/{id}:
    get:
      tags:
      - "Availability"
      summary: "Get an incident"
      description: "Includes the actions from the journal."
      operationId: "getIncident"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
        description: "Incident ID, from the list of incidents."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IncidentView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/incidents/{id}/postmortem:
    get:
      tags:
      - "Availability"
      summary: "Export an incident as Markdown"
      description: "Returns a draft of a postmortem."
      operationId: "getPostmortem"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
        description: "Incident ID, from the list of incidents."
      responses:
        "200":
          description: "OK"
          content:
            text/markdown:
              schema:
                type: "string"
                format: "binary"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/journal:
    get:
      tags:
      - "Journal"
      summary: "List events"
      description: "Returns the newest events first."
      operationId: "listEvents"
      parameters:
      - name: "type"
        in: "query"
        description: "Filters by event type. Repeatable."
        required: false
        schema:
          type: "array"
          items:
            type: "string"
            x-extensible-enum:
            - "REGION_DECLARED"
            - "REGION_DELETED"
            - "CLUSTER_DECLARED"
            - "CLUSTER_DELETED"
            - "NODE_DECLARED"
            - "NODE_DELETED"
            - "NODE_ADMIN_STATE_CHANGED"
            - "NODE_SYNCHRONIZED"
            - "NODE_BECAME_HEALTHY"
            - "NODE_BECAME_DEGRADED"
            - "NODE_BECAME_UNHEALTHY"
            - "NODE_HEALTH_BECAME_UNKNOWN"
            - "OBSERVER_BECAME_ISOLATED"
            - "OBSERVER_REJOINED"
            - "OBSERVER_LOST"
            - "OPERATION_STARTED"
            - "OPERATION_STEP_STARTED"
            - "OPERATION_STEP_COMPLETED"
            - "OPERATION_STEP_FAILED"
            - "OPERATION_WAITING_FOR_OPERATOR"
            - "OPERATION_CANCEL_REQUESTED"
            - "OPERATION_SUCCEEDED"
            - "OPERATION_FAILED"
            - "OPERATION_CANCELLED"
            - "CLUSTER_BOOTSTRAPPED"
            - "PRIMARY_SUSPECTED"
            - "PRIMARY_SUSPICION_CLEARED"
            - "PRIMARY_STOPPED"
            - "PRIMARY_RESTARTED"
            - "FAILOVER_STARTED"
            - "FAILOVER_PROMOTING"
            - "PRIMARY_CHANGED"
            - "FAILOVER_VERIFYING"
            - "FAILOVER_RECOVERING"
            - "FAILOVER_COMPLETED"
            - "FAILOVER_CANCELLED"
            - "FAILOVER_ABORTED"
            - "FAILOVER_BLOCKED"
            - "FAILOVER_REJECTED"
            - "FAILOVERS_ACKNOWLEDGED"
            - "FAILOVER_PAUSED"
            - "FAILOVER_RESUMED"
            - "SWITCHOVER_SCHEDULED"
            - "SWITCHOVER_UNSCHEDULED"
            - "REPLICATION_CHANGED"
            - "HOLDS_CHANGED"
            - "NODE_CLONED"
            - "ENDPOINTS_PUBLISHED"
            - "ENDPOINTS_WITHDRAWN"
            - "PUBLICATION_FAILED"
            - "PUBLICATION_RECOVERED"
            - "NODE_CLONE_REQUESTED"
            - "NODE_RESTART_REQUESTED"
            - "NODE_RESTARTED"
            - "NODE_RESTART_ABORTED"
            - "PARAMETERS_ROLLOUT_STARTED"
            - "PARAMETERS_ROLLOUT_WAITING"
            - "PARAMETERS_ROLLED_OUT"
            - "PARAMETERS_REJECTED"
            - "CONFIGURATION_RELOADED"
            - "DRIFT_DETECTED"
            - "REPLICATION_SLOT_LOST"
            - "DURABILITY_RESTORED"
            - "DURABILITY_DEGRADED"
            - "READINESS_CHANGED"
            - "DATA_LOSS_MEASURED"
            - "FORMER_PRIMARY_REJOINED"
            - "CONSISTENCY_CHECKED"
            - "CONSISTENCY_CHECK_FAILED"
            - "HOOK_CALLED"
            - "HOOK_FAILED"
            - "SPARE_ACTIVATED"
            - "SPARE_RELEASED"
            - "NODE_REJOINED"
            - "SPARES_EXHAUSTED"
            - "SPARES_SUFFICIENT"
            - "NODE_REQUESTS_FAILING"
            - "NODE_REQUESTS_CLEARED"
            - "CACHE_PURGED"
            - "ROUTING_CONTROL_CHANGED"
            - "SAFETY_RULE_DECLARED"
            - "SAFETY_RULE_DELETED"
            - "STANDBY_CATCHING_UP"
            - "HOST_DECLARED"
            - "HOST_DELETED"
            - "APPLICATION_DECLARED"
            - "APPLICATION_RESUMED"
            - "APPLICATION_DELETED"
            - "DEPLOYMENT_STARTED"
            - "DEPLOYMENT_CHANGED"
            - "DEPLOYMENT_SUCCEEDED"
            - "DEPLOYMENT_FAILED"
            - "DEPLOYMENT_ABORTED"
            - "DEPLOYMENT_SUPERSEDED"
            - "INSTANCES_CHANGED"
            - "REGION_FAILED"
            - "CLUSTER_FAILED_IN_REGION"
            - "REGION_FAILOVER_SKIPPED"
            - "EVACUATION_STARTED"
            - "EVACUATION_CHANGED"
            - "EVACUATION_ENDED"
            - "NODES_DISCOVERED"
            - "POOLERS_PAUSED"
            - "POOLER_PAUSE_FAILED"
            - "RESTORE_CUTOVER_STARTED"
            - "RESTORE_CUTOVER_CANCELED"
            - "CLUSTER_RESTORED"
          uniqueItems: true
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by region ID."
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "node"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by node ID."
      - name: "actor"
        in: "query"
        description: "Filters by the user or service that caused the event."
        required: false
        schema:
          type: "string"
      - name: "from"
        in: "query"
        description: "Earliest event time, inclusive (RFC 3339)."
        required: false
        schema:
          type: "string"
          format: "date-time"
      - name: "to"
        in: "query"
        description: "Latest event time, exclusive (RFC 3339)."
        required: false
        schema:
          type: "string"
          format: "date-time"
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        description: "Returns events older than this revision. Use `next` of the previous page."
        required: false
        schema:
          type: "integer"
          format: "int64"
          minimum: 0
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageJournalEventView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/journal/stream:
    get:
      tags:
      - "Journal"
      summary: "Stream events"
      description: "Sends server-sent events named `journal`, with the revision as ID. Resume with `Last-Event-ID` or `after`; otherwise the stream starts now. A `gap` event reports pruned events. The server closes the stream periodically. Use `curl -N`, because Swagger UI cannot display streams."
      operationId: "streamEvents"
      parameters:
      - name: "type"
        in: "query"
        description: "Filters by event type. Repeatable."
        required: false
        schema:
          type: "array"
          items:
            type: "string"
            x-extensible-enum:
            - "REGION_DECLARED"
            - "REGION_DELETED"
            - "CLUSTER_DECLARED"
            - "CLUSTER_DELETED"
            - "NODE_DECLARED"
            - "NODE_DELETED"
            - "NODE_ADMIN_STATE_CHANGED"
            - "NODE_SYNCHRONIZED"
            - "NODE_BECAME_HEALTHY"
            - "NODE_BECAME_DEGRADED"
            - "NODE_BECAME_UNHEALTHY"
            - "NODE_HEALTH_BECAME_UNKNOWN"
            - "OBSERVER_BECAME_ISOLATED"
            - "OBSERVER_REJOINED"
            - "OBSERVER_LOST"
            - "OPERATION_STARTED"
            - "OPERATION_STEP_STARTED"
            - "OPERATION_STEP_COMPLETED"
            - "OPERATION_STEP_FAILED"
            - "OPERATION_WAITING_FOR_OPERATOR"
            - "OPERATION_CANCEL_REQUESTED"
            - "OPERATION_SUCCEEDED"
            - "OPERATION_FAILED"
            - "OPERATION_CANCELLED"
            - "CLUSTER_BOOTSTRAPPED"
            - "PRIMARY_SUSPECTED"
            - "PRIMARY_SUSPICION_CLEARED"
            - "PRIMARY_STOPPED"
            - "PRIMARY_RESTARTED"
            - "FAILOVER_STARTED"
            - "FAILOVER_PROMOTING"
            - "PRIMARY_CHANGED"
            - "FAILOVER_VERIFYING"
            - "FAILOVER_RECOVERING"
            - "FAILOVER_COMPLETED"
            - "FAILOVER_CANCELLED"
            - "FAILOVER_ABORTED"
            - "FAILOVER_BLOCKED"
            - "FAILOVER_REJECTED"
            - "FAILOVERS_ACKNOWLEDGED"
            - "FAILOVER_PAUSED"
            - "FAILOVER_RESUMED"
            - "SWITCHOVER_SCHEDULED"
            - "SWITCHOVER_UNSCHEDULED"
            - "REPLICATION_CHANGED"
            - "HOLDS_CHANGED"
            - "NODE_CLONED"
            - "ENDPOINTS_PUBLISHED"
            - "ENDPOINTS_WITHDRAWN"
            - "PUBLICATION_FAILED"
            - "PUBLICATION_RECOVERED"
            - "NODE_CLONE_REQUESTED"
            - "NODE_RESTART_REQUESTED"
            - "NODE_RESTARTED"
            - "NODE_RESTART_ABORTED"
            - "PARAMETERS_ROLLOUT_STARTED"
            - "PARAMETERS_ROLLOUT_WAITING"
            - "PARAMETERS_ROLLED_OUT"
            - "PARAMETERS_REJECTED"
            - "CONFIGURATION_RELOADED"
            - "DRIFT_DETECTED"
            - "REPLICATION_SLOT_LOST"
            - "DURABILITY_RESTORED"
            - "DURABILITY_DEGRADED"
            - "READINESS_CHANGED"
            - "DATA_LOSS_MEASURED"
            - "FORMER_PRIMARY_REJOINED"
            - "CONSISTENCY_CHECKED"
            - "CONSISTENCY_CHECK_FAILED"
            - "HOOK_CALLED"
            - "HOOK_FAILED"
            - "SPARE_ACTIVATED"
            - "SPARE_RELEASED"
            - "NODE_REJOINED"
            - "SPARES_EXHAUSTED"
            - "SPARES_SUFFICIENT"
            - "NODE_REQUESTS_FAILING"
            - "NODE_REQUESTS_CLEARED"
            - "CACHE_PURGED"
            - "ROUTING_CONTROL_CHANGED"
            - "SAFETY_RULE_DECLARED"
            - "SAFETY_RULE_DELETED"
            - "STANDBY_CATCHING_UP"
            - "HOST_DECLARED"
            - "HOST_DELETED"
            - "APPLICATION_DECLARED"
            - "APPLICATION_RESUMED"
            - "APPLICATION_DELETED"
            - "DEPLOYMENT_STARTED"
            - "DEPLOYMENT_CHANGED"
            - "DEPLOYMENT_SUCCEEDED"
            - "DEPLOYMENT_FAILED"
            - "DEPLOYMENT_ABORTED"
            - "DEPLOYMENT_SUPERSEDED"
            - "INSTANCES_CHANGED"
            - "REGION_FAILED"
            - "CLUSTER_FAILED_IN_REGION"
            - "REGION_FAILOVER_SKIPPED"
            - "EVACUATION_STARTED"
            - "EVACUATION_CHANGED"
            - "EVACUATION_ENDED"
            - "NODES_DISCOVERED"
            - "POOLERS_PAUSED"
            - "POOLER_PAUSE_FAILED"
            - "RESTORE_CUTOVER_STARTED"
            - "RESTORE_CUTOVER_CANCELED"
            - "CLUSTER_RESTORED"
          uniqueItems: true
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by region ID."
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "node"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by node ID."
      - name: "actor"
        in: "query"
        description: "Filters by the user or service that caused the event."
        required: false
        schema:
          type: "string"
      - name: "from"
        in: "query"
        description: "Earliest event time, inclusive (RFC 3339)."
        required: false
        schema:
          type: "string"
          format: "date-time"
      - name: "to"
        in: "query"
        description: "Latest event time, exclusive (RFC 3339)."
        required: false
        schema:
          type: "string"
          format: "date-time"
      - name: "Last-Event-ID"
        in: "header"
        required: false
        schema:
          type: "integer"
          format: "int64"
          minimum: 0
        description: "Revision of the last event received. The stream resumes after it."
      - name: "after"
        in: "query"
        description: "Starts after this revision."
        required: false
        schema:
          type: "integer"
          format: "int64"
          minimum: 0
      responses:
        "200":
          description: "OK"
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/JournalEventView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/nodes:
    get:
      tags:
      - "Nodes"
      summary: "List nodes"
      description: "Sorted by ID."
      operationId: "listNodes"
      parameters:
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by region ID."
      - name: "zone"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by zone ID."
      - name: "adminState"
        in: "query"
        required: false
        schema:
          type: "string"
          enum:
          - "ENABLED"
          - "DRAINING"
          - "MAINTENANCE"
        description: "Filters by administrative state."
      - name: "health"
        in: "query"
        required: false
        schema:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
        description: "Filters by health verdict."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageNodeView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/nodes/{id}:
    get:
      tags:
      - "Nodes"
      summary: "Get a node"
      operationId: "getNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Nodes"
      summary: "Create or replace a node"
      description: "A new or moved node receives traffic after it passes its health check and synchronization hook. Taking the last serving node out of service requires `force`."
      operationId: "putNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-5"
      - name: "force"
        in: "query"
        description: "Proceeds even for the last serving node. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "reason"
        in: "query"
        description: "Reason, required with `force`."
        required: false
        schema:
          type: "string"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NodeSpec"
            example:
              cluster: "sample"
              region: "local"
              zone: "a"
              address: "127.0.0.1:8085"
          application/yaml:
            schema:
              $ref: "#/components/schemas/NodeSpec"
            example:
              cluster: "sample"
              region: "local"
              zone: "a"
              address: "127.0.0.1:8085"
        required: true
      responses:
        "200":
          description: "The updated node"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new node"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Nodes"
      summary: "Delete a node"
      description: "In-flight requests continue; drain the node first to wait for them. Deleting the last serving node requires `force`."
      operationId: "deleteNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-5"
      - name: "force"
        in: "query"
        description: "Proceeds even for the last serving node. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "reason"
        in: "query"
        description: "Reason, required with `force`."
        required: false
        schema:
          type: "string"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    patch:
      tags:
      - "Nodes"
      summary: "Update a node"
      description: "Applies a JSON merge patch (RFC 7396) to the declaration."
      operationId: "updateNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      - name: "force"
        in: "query"
        description: "Proceeds even for the last serving node. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "reason"
        in: "query"
        description: "Reason, required with `force`."
        required: false
        schema:
          type: "string"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/merge-patch+json:
            schema:
              $ref: "#/components/schemas/NodePatch"
            example:
              weight: 5
        required: true
      responses:
        "200":
          description: "The updated node"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/nodes/{id}/admin-state:
    put:
      tags:
      - "Nodes"
      summary: "Set node admin state"
      description: "Takes effect immediately. Use the drain, maintenance and enable operations to track completion. A node that leaves `MAINTENANCE` synchronizes again. Taking the last serving node out of service requires `force`."
      operationId: "setNodeAdminState"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      - name: "force"
        in: "query"
        description: "Proceeds even for the last serving node. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AdminStateRequest"
            example:
              adminState: "DRAINING"
              reason: "Disk replacement"
        required: true
      responses:
        "200":
          description: "The updated node"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/nodes/{id}/drain:
    post:
      tags:
      - "Operations"
      summary: "Drain a node"
      description: "Stops new requests and waits for in-flight requests. On timeout, completes and reports how many remained."
      operationId: "drainNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      - name: "force"
        in: "query"
        description: "Proceeds even for the last serving node. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NodeOperationRequest"
            example:
              timeout: "30s"
              reason: "Disk replacement"
      responses:
        "200":
          description: "Dry run: the planned steps"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationPlanView"
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-in-progress, last-healthy-node, node-is-primary, cluster-not-ready or wrong-kind-of-cluster"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/nodes/{id}/enable:
    post:
      tags:
      - "Operations"
      summary: "Enable a node"
      description: "The operation completes when the node receives traffic."
      operationId: "enableNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NodeOperationRequest"
            example:
              reason: "Disk replaced"
      responses:
        "200":
          description: "Dry run: the planned steps"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationPlanView"
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-in-progress, last-healthy-node, node-is-primary, cluster-not-ready or wrong-kind-of-cluster"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/nodes/{id}/health:
    get:
      tags:
      - "Health"
      summary: "Get node health"
      description: "Returns the verdict, the decision rule and the evidence of each observer."
      operationId: "getNodeHealth"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeHealthView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/nodes/{id}/heartbeat:
    put:
      tags:
      - "Health"
      summary: "Send a node heartbeat"
      description: "For clusters whose `check.type` is `HEARTBEAT`. Retry on 503."
      operationId: "sendNodeHeartbeat"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      responses:
        "204":
          description: "No Content"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/nodes/{id}/hints:
    post:
      tags:
      - "Health"
      summary: "Report failing requests"
      description: "The observer that receives the hint checks the node immediately, at most once per second. A hint alone never changes a verdict, but one that reports no response lets failed checks count even if the observer suspects its own network."
      operationId: "reportFailingRequests"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NodeFailureHint"
            example:
              failures: 3
              lastFailure: "unreachable"
      responses:
        "202":
          description: "Accepted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/nodes/{id}/log:
    get:
      tags:
      - "PostgreSQL"
      summary: "Get the server log"
      description: "Returns the last lines of a PostgreSQL node's log, even if its server is stopped. Requires the scope `admin`, because the log contains SQL statements and data."
      operationId: "getServerLog"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "db-1"
      - name: "lines"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of lines."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ServerLogView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/nodes/{id}/maintenance:
    post:
      tags:
      - "Operations"
      summary: "Start node maintenance"
      description: "Drains the node and takes it out of service."
      operationId: "startNodeMaintenance"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      - name: "force"
        in: "query"
        description: "Proceeds even for the last serving node. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NodeOperationRequest"
            example:
              reason: "Disk replacement"
      responses:
        "200":
          description: "Dry run: the planned steps"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationPlanView"
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-in-progress, last-healthy-node, node-is-primary, cluster-not-ready or wrong-kind-of-cluster"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/nodes/{id}/probe:
    post:
      tags:
      - "Health"
      summary: "Probe a node"
      description: "Runs the health check now. The result counts as a regular check if the observer is assigned to the node."
      operationId: "probeNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "node-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProbeResult"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/nodes/{id}/restart:
    post:
      tags:
      - "Operations"
      summary: "Restart a database node"
      description: "Waits until the cluster can tolerate it, restarts PostgreSQL and waits for replication. By default, a primary switches over first."
      operationId: "restartDatabaseNode"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Node ID."
        example: "db-3"
      - name: "force"
        in: "query"
        description: "Proceeds even if writes will block. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ServerRestartRequest"
            example:
              primary: "SWITCHOVER"
              reason: "Apply shared_buffers"
      responses:
        "200":
          description: "Dry run: the planned steps"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationPlanView"
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-in-progress, last-healthy-node, node-is-primary, cluster-not-ready or wrong-kind-of-cluster"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/observers:
    get:
      tags:
      - "Health"
      summary: "List observers"
      operationId: "listObservers"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                type: "array"
                items:
                  $ref: "#/components/schemas/ObserverView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/operations:
    get:
      tags:
      - "Operations"
      summary: "List operations"
      description: "Returns the most recently changed first."
      operationId: "listOperations"
      parameters:
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "state"
        in: "query"
        required: false
        schema:
          type: "string"
          enum:
          - "RUNNING"
          - "WAITING_FOR_OPERATOR"
          - "CANCELLING"
          - "SUCCEEDED"
          - "FAILED"
          - "CANCELLED"
        description: "Filters by state."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        description: "Cursor from `next` of the previous page."
        required: false
        schema:
          type: "string"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOperationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/operations/{id}:
    get:
      tags:
      - "Operations"
      summary: "Get an operation"
      operationId: "getOperation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          format: "uuid"
        description: "Operation ID, returned when the operation starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/operations/{id}/cancel:
    post:
      tags:
      - "Operations"
      summary: "Cancel an operation"
      description: "A draining node is enabled again, and a restarting node is returned to service first. No further nodes are changed. A DR plan starts no further steps, and a live drill undoes its changes."
      operationId: "cancelOperation"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          format: "uuid"
        description: "Operation ID, returned when the operation starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/operations/{id}/confirm:
    post:
      tags:
      - "Operations"
      summary: "Confirm a waiting step"
      description: "Approves a step of a DR plan, or confirms a restart that an operator performs."
      operationId: "confirmOperationStep"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          format: "uuid"
        description: "Operation ID, returned when the operation starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ConfirmRequest"
            example:
              node: "pool-1"
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/clusters/pool {\"spares\": {}, \"nodes\": [ {\"id\": \"pool-1\", \"region\": \"local\", \"zone\": \"a\", \"address\": \"127.0.0.1:8081\"}, {\"id\": \"pool-2\", \"region\": \"local\", \"zone\": \"b\", \"address\": \"127.0.0.1:8082\", \"spare\": true}]}\nPOST /api/v1/clusters/pool/rolling-restart?force=true {\"nodes\": [\"pool-1\"], \"reason\": \"Kernel update\"}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/ownerships:
    get:
      tags:
      - "Clusters"
      summary: "List owned resources"
      description: "Returns the regions, clusters and DR plans that were declared with `owner`, on one page."
      operationId: "listOwnerships"
      parameters:
      - name: "owner"
        in: "query"
        description: "Only the resources of this owner."
        required: false
        schema:
          type: "string"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOwnershipView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/processes:
    get:
      tags:
      - "Status"
      summary: "List processes and their versions"
      description: "Lists the control services, gateways and agents. A process that has stopped can be shown as running for up to 40 seconds."
      operationId: "listProcesses"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProcessesView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/receivers:
    get:
      tags:
      - "Alerts"
      summary: "List receivers"
      description: "Returns all receivers on one page."
      operationId: "listReceivers"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageReceiverView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/receivers/{id}:
    get:
      tags:
      - "Alerts"
      summary: "Get a receiver"
      operationId: "getReceiver"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
        description: "Name of the receiver."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReceiverView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/receivers/{id}/test:
    post:
      tags:
      - "Alerts"
      summary: "Send a test notification"
      description: "Sends a warning that fires and resolves at once, and returns the result of that delivery."
      operationId: "testReceiver"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
        description: "Name of the receiver."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReceiverView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/region-matrix:
    get:
      tags:
      - "Regions"
      summary: "Get the region matrix"
      description: "Shows latency, reachability and replication lag between regions."
      operationId: "getRegionMatrix"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionMatrixView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/regions:
    get:
      tags:
      - "Regions"
      summary: "List regions"
      description: "Sorted by ID."
      operationId: "listRegions"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageRegionView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/regions/{id}:
    get:
      tags:
      - "Regions"
      summary: "Get a region"
      operationId: "getRegion"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Regions"
      summary: "Create or replace a region"
      operationId: "putRegion"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "backup"
      - name: "owner"
        in: "query"
        description: "Names the set of manifests that declares the resource, and may prune it. Rejected with `owned-by-other` if it has another owner. Without this parameter, the owner stays the same."
        required: false
        schema:
          type: "string"
      - name: "takeOwnership"
        in: "query"
        description: "Lets `owner` replace another owner."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RegionSpec"
            example:
              displayName: "Backup site"
              zones:
              - "a"
              - "b"
          application/yaml:
            schema:
              $ref: "#/components/schemas/RegionSpec"
            example:
              displayName: "Backup site"
              zones:
              - "a"
              - "b"
        required: true
      responses:
        "200":
          description: "The updated region"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new region"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Regions"
      summary: "Delete a region"
      description: "Rejected if the region has nodes or hosts, a safety rule covers it, or all other regions are off."
      operationId: "deleteRegion"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "backup"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    patch:
      tags:
      - "Regions"
      summary: "Update a region"
      description: "Applies a JSON merge patch (RFC 7396) to the declaration."
      operationId: "updateRegion"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/merge-patch+json:
            schema:
              $ref: "#/components/schemas/RegionPatch"
            example:
              labels:
                provider: "on-premises"
        required: true
      responses:
        "200":
          description: "The updated region"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/regions/{region}/evacuations:
    post:
      tags:
      - "Evacuations"
      summary: "Evacuate a region"
      description: "Moves traffic to the other regions in stages, while they are healthy and have capacity, and switches database primaries over. A dry run shows the impact."
      operationId: "evacuateRegion"
      parameters:
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "backup"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EvacuationRequest"
            example:
              plan:
                stages:
                - 10
                - 50
                - 100
                hold: "2m"
              reason: "Cooling repair"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/regions/backup {\"zones\": [\"a\"]}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Started"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/regions/{region}/health:
    get:
      tags:
      - "Evacuations"
      summary: "Get region health"
      description: "Includes the estimated impact of losing the region."
      operationId: "getRegionHealth"
      parameters:
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionHealthView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/restores:
    get:
      tags:
      - "Restores"
      summary: "List restores"
      description: "Returns the most recently changed first."
      operationId: "listRestores"
      parameters:
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        description: "Cursor from `next` of the previous page."
        required: false
        schema:
          type: "string"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOperationView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Restores"
      summary: "Restore a cluster"
      description: "Restores to the end of the archive, a time, an LSN, a restore point or a snapshot. A cluster that has data keeps serving until recovery has reached the target, and requires `confirm` except in a dry run or with `pauseBeforeCutover`. Requires the `admin` scope."
      operationId: "startRestore"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreRequest"
            example:
              cluster: "db"
              target: {}
        required: true
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreView"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreView"
          headers:
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "confirmation-required, target-not-recoverable, repository-unavailable, backups-not-configured, listing-in-progress (only in a dry run), cluster-not-ready, no-primary or operation-in-progress"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/restores/{id}:
    get:
      tags:
      - "Restores"
      summary: "Get a restore"
      description: "Includes the progress of recovery, and the address of the read-only copy while it awaits approval. Cancel a restore like any other operation, which also discards the copy."
      operationId: "getRestore"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          format: "uuid"
        description: "Operation ID, returned when the restore starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/restores/{id}/approve:
    post:
      tags:
      - "Restores"
      summary: "Approve a paused restore"
      description: "Stops the read-only server and installs its copy. A restore in place requires `confirm` except in a dry run. A rejected request leaves the restore waiting. Requires the `admin` scope."
      operationId: "approveRestore"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          format: "uuid"
        description: "Operation ID, returned when the restore starts."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreApprovalRequest"
            example:
              confirm: "db"
        description: "On the quickstart, send these requests once first:\n\n```\nPOST /api/v1/restores {\"cluster\": \"db\", \"pauseBeforeCutover\": true}\n```"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreView"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoreView"
          headers:
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          description: "operation-not-waiting, confirmation-required, operation-in-progress or cluster-not-ready"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/risks:
    get:
      tags:
      - "Alerts"
      summary: "List current risks"
      description: "Returns every condition of an enabled alert rule that holds now on one page, the most severe first. Includes those that are pending, silenced or suppressed, and firing alerts whose value cannot be measured."
      operationId: "listRisks"
      parameters:
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageRiskView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/routing-controls:
    get:
      tags:
      - "Routing controls"
      summary: "List routing controls"
      description: "Each region has a control, as does each cluster in each region where it has nodes. The ETag covers all controls."
      operationId: "listRoutingControls"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageRoutingControlView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    patch:
      tags:
      - "Routing controls"
      summary: "Set several routing controls"
      description: "Applies all changes atomically. Gateways send no new requests to nodes whose control is off. In-flight requests and PostgreSQL writes continue. Rejected if it violates a safety rule or leaves a cluster without a serving node."
      operationId: "setSeveralRoutingControls"
      parameters:
      - name: "force"
        in: "query"
        description: "Proceeds even if a cluster loses all serving nodes. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "override"
        in: "query"
        description: "IDs of safety rules to bypass. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "array"
          default: []
          items:
            type: "string"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          uniqueItems: true
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RoutingControlsRequest"
            example:
              controls:
              - id: "local"
                state: "ON"
              - id: "local/sample"
                state: "ON"
              reason: "Maintenance completed"
        required: true
      responses:
        "200":
          description: "The updated controls"
          content:
            application/json:
              schema:
                type: "object"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/routing-controls/{region}:
    get:
      tags:
      - "Routing controls"
      summary: "Get a region routing control"
      operationId: "getRegionRoutingControl"
      parameters:
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoutingControlView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Routing controls"
      summary: "Set a region routing control"
      description: "Gateways send no new requests to nodes whose control is off. In-flight requests and PostgreSQL writes continue. Rejected if it violates a safety rule or leaves a cluster without a serving node."
      operationId: "setRegionRoutingControl"
      parameters:
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      - name: "force"
        in: "query"
        description: "Proceeds even if a cluster loses all serving nodes. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "override"
        in: "query"
        description: "IDs of safety rules to bypass. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "array"
          default: []
          items:
            type: "string"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          uniqueItems: true
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RoutingControlRequest"
            example:
              state: "ON"
              reason: "Maintenance completed"
        required: true
      responses:
        "200":
          description: "The updated control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoutingControlView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/routing-controls/{region}/{cluster}:
    get:
      tags:
      - "Routing controls"
      summary: "Get a cluster routing control"
      operationId: "getClusterRoutingControl"
      parameters:
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      - name: "cluster"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoutingControlView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Routing controls"
      summary: "Set a cluster routing control"
      description: "Gateways send no new requests to nodes whose control is off. In-flight requests and PostgreSQL writes continue. Rejected if it violates a safety rule or leaves a cluster without a serving node."
      operationId: "setClusterRoutingControl"
      parameters:
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Region ID."
        example: "local"
      - name: "cluster"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "sample"
      - name: "force"
        in: "query"
        description: "Proceeds even if a cluster loses all serving nodes. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "boolean"
          default: false
      - name: "override"
        in: "query"
        description: "IDs of safety rules to bypass. Requires the `admin` scope and a reason."
        required: false
        schema:
          type: "array"
          default: []
          items:
            type: "string"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          uniqueItems: true
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RoutingControlRequest"
            example:
              state: "ON"
              reason: "Maintenance completed"
        required: true
      responses:
        "200":
          description: "The updated control"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoutingControlView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/safety-rules:
    get:
      tags:
      - "Safety rules"
      summary: "List safety rules"
      description: "Includes the built-in rule. Sorted by ID."
      operationId: "listSafetyRules"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSafetyRuleView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/safety-rules/{id}:
    get:
      tags:
      - "Safety rules"
      summary: "Get a safety rule"
      operationId: "getSafetyRule"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Safety rule ID."
        example: "change-window"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Safety rules"
      summary: "Create or replace a safety rule"
      description: "The rule is checked in the same transaction as each change to its routing controls. A rule on a cluster's control also applies to the control of that region."
      operationId: "putSafetyRule"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Safety rule ID."
        example: "change-window"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SafetyRuleSpec"
            example:
              controls:
              - "local/sample"
              masterSwitch: "ON"
          application/yaml:
            schema:
              $ref: "#/components/schemas/SafetyRuleSpec"
            example:
              controls:
              - "local/sample"
              masterSwitch: "ON"
        required: true
      responses:
        "200":
          description: "The updated rule"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "201":
          description: "The new rule"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Safety rules"
      summary: "Delete a safety rule"
      operationId: "deleteSafetyRule"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Safety rule ID."
        example: "change-window"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Deleted"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/safety-rules/{id}/master-switch:
    put:
      tags:
      - "Safety rules"
      summary: "Set a master switch"
      description: "The rule's routing controls can change only while the switch is on."
      operationId: "setMasterSwitch"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Safety rule ID."
        example: "change-window"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MasterSwitchRequest"
            example:
              state: "OFF"
              reason: "Change freeze"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/safety-rules/change-window {\"controls\": [\"local/sample\"], \"masterSwitch\": \"ON\"}\n```"
      responses:
        "200":
          description: "The updated rule"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/silences:
    get:
      tags:
      - "Alerts"
      summary: "List silences"
      description: "Returns all active silences on one page, oldest first."
      operationId: "listSilences"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSilence"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Alerts"
      summary: "Silence alerts"
      description: "Matching alerts still fire and are listed, but are not delivered until the silence ends."
      operationId: "createSilence"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SilenceRequest"
            example:
              labels:
                node: "node-1"
              duration: "2h"
              reason: "Disk replacement"
        required: true
      responses:
        "201":
          description: "The new silence"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Silence"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/silences/{id}:
    get:
      tags:
      - "Alerts"
      summary: "Get a silence"
      operationId: "getSilence"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "integer"
          format: "int64"
          minimum: 1
        description: "Silence ID, returned when the silence is created."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Silence"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Alerts"
      summary: "End a silence"
      description: "The alerts that it withheld are delivered if they still fire."
      operationId: "deleteSilence"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "integer"
          format: "int64"
          minimum: 1
        description: "Silence ID, returned when the silence is created."
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Ended"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "health-service"
  /api/v1/snapshots:
    get:
      tags:
      - "Snapshots"
      summary: "List database snapshots"
      description: "Returns the oldest first."
      operationId: "listSnapshots"
      parameters:
      - name: "cluster"
        in: "query"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Filters by cluster ID."
        example: "db"
      - name: "repository"
        in: "query"
        description: "Repository of the cluster."
        required: false
        schema:
          type: "string"
          default: "FIRST"
          enum:
          - "FIRST"
          - "SECOND"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageBackup"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Snapshots"
      summary: "Take a database snapshot"
      description: "Takes a full backup that retention never deletes. Restore it with `target.snapshot`."
      operationId: "takeSnapshot"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SnapshotRequest"
            example:
              cluster: "db"
              name: "before-upgrade"
        required: true
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/snapshots/control-plane:
    get:
      tags:
      - "Snapshots"
      summary: "Export the control plane's state"
      description: "Returns all declarations and resources at one revision as gzip-compressed JSON. The file contains secrets, so this requires the scope `admin`. It is encrypted with the first key of `holdfast.store.encryption-keys`, if that is set."
      operationId: "exportControlPlane"
      responses:
        "200":
          description: "The snapshot file"
          content:
            application/gzip:
              schema:
                type: "string"
                format: "binary"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    put:
      tags:
      - "Snapshots"
      summary: "Import the control plane's state"
      description: "Adds an exported snapshot to the store in one transaction. Active-passive clusters stay blocked until `POST /api/v1/clusters/{id}/failover/acknowledge` adopts their current primary. Unfinished deployments and evacuations are paused."
      operationId: "importControlPlane"
      parameters:
      - name: "merge"
        in: "query"
        description: "Allows a store that has declarations. They are kept, and the rest is added."
        required: false
        schema:
          type: "boolean"
          default: false
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/gzip:
            schema:
              type: "string"
              format: "binary"
        required: true
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SnapshotImportView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          description: "The file exceeds 32 MiB, or the `max-body` setting of the API proxy"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/snapshots/{cluster}/{name}:
    delete:
      tags:
      - "Snapshots"
      summary: "Delete a database snapshot"
      description: "Removes the name and applies retention, which deletes the backup unless it is still needed."
      operationId: "deleteSnapshot"
      parameters:
      - name: "cluster"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
        description: "Cluster ID."
        example: "db"
      - name: "name"
        in: "path"
        required: true
        schema:
          type: "string"
        description: "Snapshot name."
        example: "before-upgrade"
      - name: "repository"
        in: "query"
        description: "Repository of the cluster."
        required: false
        schema:
          type: "string"
          default: "FIRST"
          enum:
          - "FIRST"
          - "SECOND"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: "The result of a dry run"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/status:
    get:
      tags:
      - "Status"
      summary: "Get system status"
      description: "Returns regions, clusters and nodes as this gateway sees them."
      operationId: "getSystemStatus"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StatusView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/status/stream:
    get:
      tags:
      - "Status"
      summary: "Stream system status"
      description: "Sends the full status as a server-sent event on connection and after changes, at most five times per second. Use `curl -N`, because Swagger UI cannot display streams."
      operationId: "streamSystemStatus"
      responses:
        "200":
          description: "OK"
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/StatusView"
        "401":
          $ref: "#/components/responses/Problem401"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "gateway-service"
  /api/v1/store:
    get:
      tags:
      - "Store"
      summary: "Get the store cluster"
      description: "Works while the store is down. The events are copied to the journal as `STORE_CHANGED`."
      operationId: "getStore"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/store/degrade:
    post:
      tags:
      - "Store"
      summary: "Run the store without a standby"
      description: "Lets the store's primary acknowledge commits alone until a standby has caught up. Requires the scope `admin`."
      operationId: "degradeStore"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DegradeRequest"
            example:
              reason: "Both standbys are lost"
        required: true
      responses:
        "200":
          description: "Dry run: the resulting state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/store/failover:
    post:
      tags:
      - "Store"
      summary: "Start a failover of the store"
      description: "Replaces the store's primary regardless of its health. With `allowDataLoss`, this recovers from the permanent loss of two nodes."
      operationId: "startStoreFailover"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FailoverRequest"
            example:
              reason: "Failover drill"
      responses:
        "200":
          description: "Dry run: the resulting state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/store/switchover:
    post:
      tags:
      - "Store"
      summary: "Start a switchover of the store"
      description: "Moves the store's primary without data loss. It cannot be scheduled. Like the other requests to the store cluster, it fails with `store-not-managed` if the store is external or a single server."
      operationId: "startStoreSwitchover"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SwitchoverRequest"
            example:
              reason: "Planned maintenance"
      responses:
        "200":
          description: "Dry run: the resulting state"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "failover-service"
  /api/v1/tokens:
    get:
      tags:
      - "Tokens"
      summary: "List tokens"
      description: "Includes expired tokens, but not those in the configuration. Sorted by ID."
      operationId: "listTokens"
      parameters:
      - name: "limit"
        in: "query"
        required: false
        schema:
          type: "integer"
          format: "int32"
          default: 100
          maximum: 1000
          minimum: 1
        description: "Maximum number of items per page."
      - name: "after"
        in: "query"
        required: false
        schema:
          type: "string"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageTokenView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    post:
      tags:
      - "Tokens"
      summary: "Create a token"
      description: "Only this response contains the token's value, so it is never replayed for an `Idempotency-Key`. If it is lost, revoke the token and create it again."
      operationId: "createToken"
      parameters:
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TokenRequest"
            example:
              id: "shop-ci"
              scopes:
              - "ADMIN"
              clusterLabels:
                team: "shop"
              allow:
                ports:
                - "6000-6099"
              expiresIn: "30d"
        required: true
      responses:
        "201":
          description: "The new token"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TokenView"
          headers:
            Location:
              $ref: "#/components/headers/Location"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
  /api/v1/tokens/{id}:
    get:
      tags:
      - "Tokens"
      summary: "Get a token"
      operationId: "getToken"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9][a-z0-9-]{0,62}$"
        description: "Token ID."
        example: "shop-ci"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TokenView"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    delete:
      tags:
      - "Tokens"
      summary: "Revoke a token"
      description: "Every gateway and service rejects it within 2 s."
      operationId: "revokeToken"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "^[a-z0-9][a-z0-9-]{0,62}$"
        description: "Token ID."
        example: "shop-ci"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Revoked"
        "400":
          $ref: "#/components/responses/Problem400"
        "401":
          $ref: "#/components/responses/Problem401"
        "403":
          $ref: "#/components/responses/Problem403"
        "404":
          $ref: "#/components/responses/Problem404"
        "409":
          $ref: "#/components/responses/Problem409"
        "412":
          $ref: "#/components/responses/Problem412"
        "413":
          $ref: "#/components/responses/Problem413"
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
        default:
          $ref: "#/components/responses/Problem"
    x-service: "region-service"
components:
  headers:
    ETag:
      description: "The version of the resource. Send it as `If-Match` to change only this version. Absent for silences, drills and most operations that have just started."
      schema:
        type: "string"
    Location:
      description: "The path of the new resource, or of the resource that reports the progress."
      schema:
        type: "string"
  securitySchemes:
    bearer:
      type: "http"
      scheme: "bearer"
      description: "A token with the `read`, `operate` or `admin` scope."
  parameters:
    Idempotency-Key:
      name: "Idempotency-Key"
      in: "header"
      description: "Unique key. Repeating a request with the same key has no further effect."
      schema:
        type: "string"
        maxLength: 255
        minLength: 1
    If-Match:
      name: "If-Match"
      in: "header"
      description: "Applies the change only if this ETag, including its quotes, is current."
      schema:
        type: "string"
    If-None-Match:
      name: "If-None-Match"
      in: "header"
      description: "Set to `*` to fail if the resource already exists."
      schema:
        type: "string"
    dryRun:
      name: "dryRun"
      in: "query"
      description: "Validates and previews the change without applying it. Defaults to `false`."
      schema:
        type: "boolean"
  responses:
    Problem:
      description: "Any other error"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem400:
      description: "Malformed request; `errors` identifies the parameter, header or field"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem401:
      description: "No valid bearer token"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem403:
      description: "The token lacks the required scope"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem404:
      description: "Resource not found"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem409:
      description: "Conflict with the current state"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem412:
      description: "The If-Match or If-None-Match precondition failed"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem413:
      description: "The request body exceeds 1 MiB"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem415:
      description: "Unsupported media type"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem422:
      description: "Validation failed (see `errors`), or the Idempotency-Key was used for another request"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem503:
      description: "The store or a required service is unavailable"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
  schemas:
    AcknowledgeRequest:
      type: "object"
      properties:
        comment:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Comment for other operators. None by default."
      description: "The acknowledgment of an alert."
    AdminStateRequest:
      type: "object"
      properties:
        adminState:
          type: "string"
          enum:
          - "ENABLED"
          - "DRAINING"
          - "MAINTENANCE"
          description: "Administrative state. `ENABLED` may receive traffic, `DRAINING` only finishes in-flight requests, and `MAINTENANCE` is out of service."
        reason:
          type: "string"
          maxLength: 500
          description: "Reason, recorded in the journal."
      required:
      - "adminState"
      description: "A request to set the admin state of a node."
    AgentReport:
      type: "object"
      properties:
        instance:
          type: "string"
          description: "ID of the agent process, which changes on each start."
        sequence:
          type: "integer"
          format: "int64"
          description: "Sequence number of the report within this process."
        uptime:
          type: "string"
          example: "500ms"
          description: "Agent uptime, including time spent suspended."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        acceptedToken:
          $ref: "#/components/schemas/FencingToken"
          description: "Highest fencing token persisted. Commands with lower tokens are rejected."
        lastCommand:
          $ref: "#/components/schemas/CommandResponse"
          description: "Result of the last command, without a nested report. Absent before the first command."
        state:
          type: "string"
          enum:
          - "ABSENT"
          - "STOPPED"
          - "STARTING"
          - "RUNNING"
          - "CLOSED"
          - "FENCED"
          - "CRASHED"
          description: "PostgreSQL state. `ABSENT` has no data directory, `CLOSED` runs but rejects clients, and `FENCED` stays stopped until a command starts it."
        stateDetail:
          type: "string"
          description: "Human-readable explanation of the state."
        role:
          type: "string"
          enum:
          - "PRIMARY"
          - "STANDBY"
          description: "Replication role. Absent while PostgreSQL is not running and no command has assigned one."
        promotable:
          type: "string"
          enum:
          - "NO"
          - "PREPARED"
          - "DETACHED"
          description: "Readiness for promotion. `PREPARED` still streams WAL; `DETACHED` has durably stopped streaming."
        stoppedCleanly:
          type: "boolean"
          description: "Whether PostgreSQL is stopped and wrote a shutdown checkpoint."
        position:
          $ref: "#/components/schemas/WalPosition"
          description: "Timeline and flush LSN. Known for a stopped server only after a clean shutdown, and for a standby only once it is consistent."
        forkedAt:
          type: "string"
          example: "16/B374D848"
          description: "LSN at which the current timeline began."
        upstream:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node from which this standby streams, if any."
        sender:
          $ref: "#/components/schemas/AgentReportSender"
          description: "Synchronous replication state. Primary only."
        clonedBy:
          $ref: "#/components/schemas/FencingToken"
          description: "Token of the command that cloned the data directory. Absent if it is not a clone."
        replayed:
          type: "string"
          example: "16/B374D848"
          description: "Replay LSN of a standby."
        standbys:
          type: "array"
          items:
            $ref: "#/components/schemas/StandbyView"
          description: "Standbys that stream from this server."
        systemIdentifier:
          type: "string"
          description: "PostgreSQL system identifier, equal on all nodes of a cluster."
        serverVersion:
          type: "integer"
          format: "int32"
          description: "PostgreSQL version number, such as 180001."
        lastPause:
          $ref: "#/components/schemas/AgentReportProcessPause"
          description: "Last process pause or clock jump detected."
        retainedDirectories:
          type: "array"
          items:
            type: "string"
          description: "Replaced data directories that are still retained."
        lastRestartId:
          type: "string"
          description: "ID of the last restart command, once a server that started after it is running."
        parameters:
          $ref: "#/components/schemas/NodeParameters"
          description: "State of the declared PostgreSQL parameters."
        slots:
          type: "array"
          items:
            type: "string"
          description: "Replication slots that Holdfast created on this server."
        exposure:
          $ref: "#/components/schemas/DataLossExposure"
          description: "Remaining lease and WAL that other nodes may lack."
      description: "The state of a node as reported by its agent."
    AgentReportProcessPause:
      type: "object"
      properties:
        at:
          type: "string"
          format: "date-time"
          description: "Detection time."
        duration:
          type: "string"
          example: "500ms"
          description: "Duration of the pause."
        clockMovedBy:
          type: "string"
          example: "500ms"
          description: "Additional change of the wall clock. Negative if it was set back."
      description: "A pause of the agent process, or a jump of its clock."
    AgentReportSender:
      type: "object"
      properties:
        effective:
          $ref: "#/components/schemas/SyncQuorum"
          description: "Synchronous quorum applied by every WAL sender."
        since:
          type: "string"
          example: "16/B374D848"
          description: "LSN at which that quorum took effect."
        flushed:
          type: "object"
          additionalProperties:
            type: "string"
            example: "16/B374D848"
          description: "Flush LSN of each connected standby, by node ID."
      description: "The synchronous replication status of a primary."
    AlertAcknowledgement:
      type: "object"
      properties:
        by:
          type: "string"
          description: "Name of the caller."
        at:
          type: "string"
          format: "date-time"
          description: "Time of the acknowledgement."
        comment:
          type: "string"
          description: "Comment for other operators."
      description: "Records that someone is working on an alert."
    AlertRuleSpec:
      type: "object"
      properties:
        enabled:
          type: "boolean"
          description: "Whether the rule fires. Defaults to `true`."
        severity:
          type: "string"
          enum:
          - "WARNING"
          - "CRITICAL"
          description: "Severity of new alerts. The default depends on the rule."
        pendingPeriod:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "7d"
          description: "How long the condition must hold before the alert fires. The default depends on the rule."
        threshold:
          type: "integer"
          format: "int64"
          minimum: 1
          description: "Threshold in the rule's unit, only for a rule that has a unit. The default depends on the rule."
      description: "The settings of a built-in alert rule."
    AlertRuleStatus:
      type: "object"
      properties:
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`FIRING`: whether an alert of this rule is firing, even if it is silenced."
        description:
          type: "string"
          description: "What the rule detects."
        unit:
          type: "string"
          enum:
          - "NONE"
          - "PERCENT"
          - "BYTES"
          - "HOURS"
          - "DAYS_LEFT"
          description: "The unit of the threshold; absent if the rule has none. `DAYS_LEFT` fires below the threshold, and the others at or above it."
        runbookUrl:
          type: "string"
          description: "The runbook for alerts of this rule."
      description: "The state of an alert rule."
    AlertRuleView:
      type: "object"
      properties:
        id:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "The ID of the alert rule."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`; 0 if it was never changed."
        spec:
          $ref: "#/components/schemas/AlertRuleSpec"
          description: "The effective settings, which `PUT` accepts unchanged."
        status:
          $ref: "#/components/schemas/AlertRuleStatus"
          description: "The observed state."
      description: "A built-in alert rule and its state."
    AlertView:
      type: "object"
      properties:
        id:
          type: "integer"
          format: "int64"
          description: "ID of this occurrence. A condition that returns gets a new ID."
        rule:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Rule that fired."
        state:
          type: "string"
          enum:
          - "FIRING"
          - "RESOLVED"
          description: "Whether the condition still holds."
        severity:
          type: "string"
          enum:
          - "WARNING"
          - "CRITICAL"
          description: "Severity of the rule when the alert fired."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Affected resource, by `region`, `cluster`, `node`, `plan` or `component`."
        summary:
          type: "string"
          description: "Description of the condition when the alert fired. In a notification of a resolved alert, a statement that it has resolved."
        clusterLabels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Labels that the affected cluster had when the alert fired, such as its team."
        nextCommand:
          type: "string"
          description: "Command to run first. It changes nothing."
        consoleUrl:
          type: "string"
          description: "Link to the affected resource in the console."
        runbookUrl:
          type: "string"
          description: "Link to the rule's runbook."
        startedAt:
          type: "string"
          format: "date-time"
          description: "When the condition began."
        resolvedAt:
          type: "string"
          format: "date-time"
          description: "When the alert resolved. Absent while it fires."
        acknowledgement:
          $ref: "#/components/schemas/AlertAcknowledgement"
          description: "Who is working on the alert, if anyone."
        silencedBy:
          type: "array"
          items:
            type: "integer"
            format: "int64"
          description: "IDs of the active silences that match a firing alert."
      description: "An alert as the API and webhooks present it."
    Allowances:
      type: "object"
      properties:
        networks:
          type:
          - "array"
          - "null"
          items:
            type: "string"
          description: "CIDR ranges, host names and patterns such as `*.shop.example.com`, to which Holdfast may connect for the team. Defaults to any address that is not Holdfast's own."
        ports:
          type:
          - "array"
          - "null"
          items:
            type: "string"
          description: "Ports and ranges such as `6000-6099`, for listeners. Defaults to any from 1024 on that is not Holdfast's own."
        directories:
          type:
          - "array"
          - "null"
          items:
            type: "string"
          description: "Directories in or below which backup repositories may be. Defaults to none."
        clientBundles:
          type:
          - "array"
          - "null"
          items:
            type: "string"
          description: "SSL bundles whose certificates Holdfast may present for the team. Defaults to none."
      description: "The shared resources that a team's administrator may name in declarations."
    AnalysisReport:
      type: "object"
      properties:
        result:
          type: "string"
          enum:
          - "PASSED"
          - "FAILED"
          - "INCONCLUSIVE"
          description: "Whether the release may proceed."
        message:
          type: "string"
          description: "The reason for the result. If it is `INCONCLUSIVE`, what is missing."
        evaluatedAt:
          type: "string"
          format: "date-time"
          description: "Time of the evaluation. The release is evaluated continuously, but an unchanged result is recorded less often as the phase goes on."
        current:
          $ref: "#/components/schemas/AnalysisReportSignals"
          description: "Signals of the new release."
        previous:
          $ref: "#/components/schemas/AnalysisReportSignals"
          description: "Signals of the previous release. Absent if there is none."
      description: "The result of comparing a new release with the previous one in a region."
    AnalysisReportSignals:
      type: "object"
      properties:
        requests:
          type: "integer"
          format: "int64"
          description: "Number of requests that gateways sent to it."
        errors:
          type: "integer"
          format: "int64"
          description: "Number of those requests with a server error or without a response."
        clientErrors:
          type: "integer"
          format: "int64"
          description: "Number of those requests with a 4xx status. Absent in reports of version 0.1."
        medianLatency:
          type: "string"
          example: "500ms"
          description: "Median response time, excluding errors. Absent if there were no such responses."
        p95Latency:
          type: "string"
          example: "500ms"
          description: "95th percentile of the response time, excluding errors. Absent if there were no such responses."
        restarts:
          type: "integer"
          format: "int32"
          description: "Number of times that its instances exited or hung."
      description: "The observations of one release since the deployment started."
    ApplicationScale:
      type: "object"
      properties:
        nodes:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Number of instances, or their minimum if the region is autoscaled."
      required:
      - "nodes"
      description: "The declared size of an application in one region."
    ApplicationSpec:
      type: "object"
      properties:
        regions:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/ApplicationSpecRegionSettings"
          minProperties: 1
          maxProperties: 100
          description: "Settings for each region in which the application runs, by region ID."
        rollout:
          $ref: "#/components/schemas/RolloutPlan"
          description: "Default rollout plan for deployments."
        stopTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1h"
          description: "Time allowed for an instance to shut down before it is killed. Defaults to `30s`."
        unhealthyTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1d"
          description: "Time after which an unhealthy instance is restarted, one instance per region at a time. `0s` disables these restarts. Defaults to `2m`."
      required:
      - "regions"
      description: "The placement and rollout settings of an application."
    ApplicationSpecRegionSettings:
      type: "object"
      properties:
        nodes:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Number of instances, or the initial number with `scaling`."
        environment:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
          maxProperties: 100
          description: "Environment variables, which override those of the release. A change takes effect with the next deployment. Values are shown as `***`. Defaults to none."
        scaling:
          $ref: "#/components/schemas/Scaling"
          description: "Autoscaling settings. Requires at least one of `nodeRate`, `latency` and `cpu`. Disabled by default."
        resources:
          $ref: "#/components/schemas/Resources"
          description: "Resources per instance, which override those of the release. A change takes effect with the next deployment."
      required:
      - "nodes"
      description: "The settings of an application in one region."
    ApplicationStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version from which this status was computed; changes other than instance counts take effect only with the next deployment."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`READY`: whether each region has its desired number of healthy instances. `DEPLOYED`: whether the latest deployment has succeeded."
        paused:
          type: "string"
          description: "Why its instances and pods are left as they are; absent unless it is paused."
        deployment:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The latest deployment; absent before the first one."
        instances:
          type: "array"
          items:
            $ref: "#/components/schemas/ApplicationStatusInstanceView"
          description: "The instances that run, or are about to run, on hosts."
        pods:
          type: "array"
          items:
            $ref: "#/components/schemas/ApplicationStatusPodSetView"
          description: "The pod sets that run, or are about to run, on Kubernetes; each pod is a node of the cluster."
      description: "The observed state of an application."
    ApplicationStatusInstanceView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The node that the instance is in the application's cluster."
        release:
          type: "integer"
          format: "int64"
          description: "The number of its deployment."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The region of the host."
        host:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The host that runs it."
        port:
          type: "integer"
          format: "int32"
          description: "The port on which it listens."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "DRAINING"
          - "STOPPING"
          description: "The desired state."
        since:
          type: "string"
          format: "date-time"
          description: "When the desired state last changed."
      description: "An instance on a host."
    ApplicationStatusPodSetView:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The region of the Kubernetes cluster."
        release:
          type: "integer"
          format: "int64"
          description: "The number of their deployment."
        replicas:
          type: "integer"
          format: "int32"
          description: "The desired number of pods."
      description: "The pods of one release in a region."
    ApplicationView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the application."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`."
        spec:
          $ref: "#/components/schemas/ApplicationSpec"
          description: "The declaration, which `PUT` accepts unchanged; secrets are masked."
        status:
          $ref: "#/components/schemas/ApplicationStatus"
          description: "The observed state."
      description: "An application and the state of its instances."
    Artifact:
      type: "object"
      properties:
        url:
          type: "string"
          example: "https://files.example.com/shop.jar"
          description: "HTTP or HTTPS download URL. Its user information and query are shown as `***`."
        sha256:
          type: "string"
          pattern: "^[0-9a-f]{64}$"
          description: "SHA-256 digest in lowercase hexadecimal. A file that does not match is never run."
      required:
      - "sha256"
      - "url"
      description: "The file of a release."
    AvailabilityObjective:
      type: "object"
      properties:
        target:
          type: "number"
          format: "double"
          maximum: 99.9999
          minimum: 90
          description: "Target in percent, such as `99.9`."
        windowDays:
          type: "integer"
          format: "int32"
          maximum: 90
          minimum: 7
          description: "Number of calendar days (UTC), including today, over which the target applies. Defaults to `30`."
        maintenanceWindows:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/AvailabilityObjectiveMaintenanceWindow"
          maxItems: 100
          description: "Planned downtime, which counts as neither good nor bad and starts no incident. A window applies only to the time after it is declared. Defaults to none."
      required:
      - "target"
      description: "The availability that a cluster should achieve: the share of good requests for HTTP, and of writable time for PostgreSQL."
    AvailabilityObjectiveMaintenanceWindow:
      type: "object"
      properties:
        start:
          type: "string"
          format: "date-time"
          description: "Start time (RFC 3339)."
        duration:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "7d"
          description: "Length of the period, up to `7d`."
      required:
      - "duration"
      - "start"
      description: "A period in which the cluster is not meant to be available."
    AvailabilityObjectivePatch:
      type: "object"
      properties:
        target:
          type:
          - "number"
          - "null"
          format: "double"
          maximum: 99.9999
          minimum: 90
          description: "Target in percent, such as `99.9`."
        windowDays:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 90
          minimum: 7
          description: "Number of calendar days (UTC), including today, over which the target applies. Defaults to `30`."
        maintenanceWindows:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/AvailabilityObjectiveMaintenanceWindow"
          maxItems: 100
          description: "Planned downtime, which counts as neither good nor bad and starts no incident. A window applies only to the time after it is declared. Defaults to none."
      description: "A merge patch of `AvailabilityObjective`. `null` resets a field."
    AvailabilityView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        indicator:
          type: "string"
          enum:
          - "REQUESTS"
          - "WRITABLE_TIME"
          description: "`REQUESTS` counts client requests on all gateways, and `WRITABLE_TIME` counts the milliseconds in which a database acknowledged commits."
        target:
          type: "number"
          format: "double"
          description: "Declared target in percent. Absent without an objective."
        windowDays:
          type: "integer"
          format: "int32"
          description: "Length of the window in days."
        from:
          type: "string"
          format: "date-time"
          description: "Start of the window, or of the measurements if that is later."
        to:
          type: "string"
          format: "date-time"
          description: "End of the latest measurement, or the current time if that is not recent."
        availability:
          type: "number"
          format: "double"
          description: "Percentage of the observed requests or time that was good. Absent if nothing was counted."
        good:
          type: "integer"
          format: "int64"
          description: "Number of good requests or milliseconds."
        bad:
          type: "integer"
          format: "int64"
          description: "Number of bad requests or milliseconds."
        errorBudgetRemaining:
          type: "number"
          format: "double"
          description: "Percentage of the error budget that is left, negative if it is exceeded. The budget is a share of what was observed so far. Absent without an objective or measurements."
        unobserved:
          type: "string"
          example: "500ms"
          description: "Time for which evidence is missing or incomplete, or that was in a maintenance window. It counts as neither good nor bad."
        days:
          type: "array"
          items:
            $ref: "#/components/schemas/AvailabilityViewAvailabilityPeriod"
          description: "The days with measurements, oldest first."
        minutes:
          type: "array"
          items:
            $ref: "#/components/schemas/AvailabilityViewAvailabilityPeriod"
          description: "The minutes of the last six hours with measurements, oldest first. Empty in lists."
      description: "The availability of a cluster in the window of its objective, or in the last 30 days."
    AvailabilityViewAvailabilityPeriod:
      type: "object"
      properties:
        start:
          type: "string"
          format: "date-time"
          description: "Start time."
        availability:
          type: "number"
          format: "double"
          description: "Percentage that was good. Absent if nothing was counted."
        good:
          type: "integer"
          format: "int64"
          description: "Number of good requests or milliseconds."
        bad:
          type: "integer"
          format: "int64"
          description: "Number of bad requests or milliseconds."
        observed:
          type: "string"
          example: "500ms"
          description: "Time for which the evidence is complete."
      description: "The availability in one day or minute."
    AzureContainer:
      type: "object"
      properties:
        account:
          type: "string"
          pattern: "^[a-z0-9]{3,24}$"
          description: "Name of the storage account."
        container:
          type: "string"
          pattern: "^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$"
          description: "Name of an existing container."
        endpoint:
          type: "string"
          pattern: "^https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?$"
          description: "HTTPS URL of the service, without the account. Defaults to `https://blob.core.windows.net`."
        path:
          type: "string"
          pattern: "^(?:/|(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 500
          description: "Prefix of all blobs. Defaults to `/holdfast`."
        pathStyle:
          type: "boolean"
          description: "Whether the account is part of the path instead of the host name. Defaults to `false`."
        accountKey:
          type: "string"
          description: "Access key of the account. Masked in responses. Set either this or `sasToken`."
        sasToken:
          type: "string"
          description: "Shared access signature that allows reading, writing, listing and deleting. Masked in responses."
        caCertificate:
          type: "string"
          minLength: 1
          maxLength: 32768
          description: "PEM certificates that replace the system's trust store. Defaults to none."
      required:
      - "account"
      - "container"
      description: "A container in Azure Blob Storage."
    AzureContainerPatch:
      type: "object"
      properties:
        account:
          type:
          - "string"
          - "null"
          pattern: "^[a-z0-9]{3,24}$"
          description: "Name of the storage account."
        container:
          type:
          - "string"
          - "null"
          pattern: "^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$"
          description: "Name of an existing container."
        endpoint:
          type:
          - "string"
          - "null"
          pattern: "^https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?$"
          description: "HTTPS URL of the service, without the account. Defaults to `https://blob.core.windows.net`."
        path:
          type:
          - "string"
          - "null"
          pattern: "^(?:/|(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 500
          description: "Prefix of all blobs. Defaults to `/holdfast`."
        pathStyle:
          type:
          - "boolean"
          - "null"
          description: "Whether the account is part of the path instead of the host name. Defaults to `false`."
        accountKey:
          type:
          - "string"
          - "null"
          description: "Access key of the account. Masked in responses. Set either this or `sasToken`."
        sasToken:
          type:
          - "string"
          - "null"
          description: "Shared access signature that allows reading, writing, listing and deleting. Masked in responses."
        caCertificate:
          type:
          - "string"
          - "null"
          minLength: 1
          maxLength: 32768
          description: "PEM certificates that replace the system's trust store. Defaults to none."
      description: "A merge patch of `AzureContainer`. `null` resets a field."
    Backup:
      type: "object"
      properties:
        label:
          type: "string"
          description: "Name in the repository."
        type:
          type: "string"
          enum:
          - "FULL"
          - "DIFFERENTIAL"
          - "INCREMENTAL"
          description: "Backup type."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        completedAt:
          type: "string"
          format: "date-time"
          description: "End time, which may be rounded down to a second."
        timeline:
          type: "integer"
          format: "int32"
          description: "Timeline on which it was taken."
        startLsn:
          type: "string"
          example: "16/B374D848"
          description: "LSN at which replay starts."
        stopLsn:
          type: "string"
          example: "16/B374D848"
          description: "LSN from which a restored copy is consistent."
        databaseBytes:
          type: "integer"
          format: "int64"
          description: "Size of the restored data, in bytes."
        repositoryBytes:
          type: "integer"
          format: "int64"
          description: "Space that it adds to the repository, in bytes."
        dependsOn:
          type: "array"
          items:
            type: "string"
          description: "Labels of the backups that hold its unchanged files."
        snapshot:
          type: "string"
          description: "Name under which it is exempt from retention, if any."
        verifiedAt:
          type: "string"
          format: "date-time"
          description: "Time of its last successful restore verification, if any."
        job:
          type: "string"
          description: "ID of the agent job that took it. Absent if Holdfast did not take it."
        integrity:
          type: "string"
          enum:
          - "CLEAN"
          - "CORRUPT"
          - "NOT_CHECKED"
          description: "`CLEAN` if all page checksums were valid and all files are present, `CORRUPT` if pages or files are damaged or missing, and `NOT_CHECKED` if no damage is known but the pages were not checked. A restore uses a corrupt backup only if `target.backup` names it."
        defect:
          $ref: "#/components/schemas/BackupDefect"
          description: "Why the backup does not count for retention. Absent if no defect is known."
      description: "A completed backup."
    BackupDefect:
      type: "object"
      properties:
        kind:
          type: "string"
          enum:
          - "INVALID_PAGES"
          - "DAMAGED_FILES"
          - "UNREADABLE_METADATA"
          - "FAILED_VERIFICATION"
          description: "Type of the defect. Every type but `FAILED_VERIFICATION` makes the backup corrupt."
        detail:
          type: "string"
          description: "Description of the defect."
      description: "Why a backup does not count for retention."
    BackupRepository:
      type: "object"
      properties:
        directory:
          type: "string"
          maxLength: 1000
          pattern: "^(?:(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          description: "Absolute path at which every node sees the same storage. Set exactly one of this, `s3`, `azure` and `gcs`."
        s3:
          $ref: "#/components/schemas/S3Bucket"
          description: "S3-compatible bucket. Requires pgBackRest."
        azure:
          $ref: "#/components/schemas/AzureContainer"
          description: "Container in Azure Blob Storage. Requires pgBackRest."
        gcs:
          $ref: "#/components/schemas/GcsBucket"
          description: "Bucket in Google Cloud Storage. Requires pgBackRest."
        encryptionKey:
          type: "string"
          description: "Passphrase of at least 16 characters for AES-256 encryption. Masked in responses. It cannot be changed, and no restore is possible without it. Requires pgBackRest. Defaults to no encryption."
      description: "The location of backups and archived WAL: exactly one of a directory and three kinds of object store."
    BackupRepositoryPatch:
      type: "object"
      properties:
        directory:
          type:
          - "string"
          - "null"
          maxLength: 1000
          pattern: "^(?:(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          description: "Absolute path at which every node sees the same storage. Set exactly one of this, `s3`, `azure` and `gcs`."
        s3:
          description: "S3-compatible bucket. Requires pgBackRest."
          oneOf:
          - $ref: "#/components/schemas/S3BucketPatch"
          - type: "null"
        azure:
          description: "Container in Azure Blob Storage. Requires pgBackRest."
          oneOf:
          - $ref: "#/components/schemas/AzureContainerPatch"
          - type: "null"
        gcs:
          description: "Bucket in Google Cloud Storage. Requires pgBackRest."
          oneOf:
          - $ref: "#/components/schemas/GcsBucketPatch"
          - type: "null"
        encryptionKey:
          type:
          - "string"
          - "null"
          description: "Passphrase of at least 16 characters for AES-256 encryption. Masked in responses. It cannot be changed, and no restore is possible without it. Requires pgBackRest. Defaults to no encryption."
      description: "A merge patch of `BackupRepository`. `null` resets a field."
    BackupRequest:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "FULL"
          - "DIFFERENTIAL"
          - "INCREMENTAL"
          description: "Backup type. With the built-in engine, every backup is full. Defaults to `FULL`."
        repository:
          type: "string"
          enum:
          - "FIRST"
          - "SECOND"
          description: "Repository that receives the backup. Defaults to `FIRST`."
      description: "A request for a backup."
    BackupRetention:
      type: "object"
      properties:
        window:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "36500d"
          description: "How far back the cluster stays restorable to any point in time, such as `30d`. Set at most one of this and `fullBackups`. Without either, the window is 14 days, and backups that Holdfast did not take are never deleted."
        fullBackups:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 10000
          description: "Number of restorable full backups that are kept with all later backups and WAL. Manual backups count too."
      description: "Which backups are kept."
    BackupRetentionPatch:
      type: "object"
      properties:
        window:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "36500d"
          description: "How far back the cluster stays restorable to any point in time, such as `30d`. Set at most one of this and `fullBackups`. Without either, the window is 14 days, and backups that Holdfast did not take are never deleted."
        fullBackups:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 10000
          description: "Number of restorable full backups that are kept with all later backups and WAL. Manual backups count too."
      description: "A merge patch of `BackupRetention`. `null` resets a field."
    BackupSchedule:
      type: "object"
      properties:
        full:
          type: "string"
          maxLength: 100
          description: "Cron expression for full backups, such as `0 1 * * 0`. Defaults to none."
        differential:
          type: "string"
          maxLength: 100
          description: "Cron expression for backups of the changes since the last full backup. Defaults to none."
        incremental:
          type: "string"
          maxLength: 100
          description: "Cron expression for backups of the changes since the last backup. Defaults to none."
        verification:
          type: "string"
          maxLength: 100
          description: "Cron expression for restore verifications. Defaults to none."
        timeZone:
          type: "string"
          maxLength: 100
          description: "IANA time zone of the expressions. Defaults to `UTC`."
      description: "Cron expressions for backups and their verification."
    BackupSchedulePatch:
      type: "object"
      properties:
        full:
          type:
          - "string"
          - "null"
          maxLength: 100
          description: "Cron expression for full backups, such as `0 1 * * 0`. Defaults to none."
        differential:
          type:
          - "string"
          - "null"
          maxLength: 100
          description: "Cron expression for backups of the changes since the last full backup. Defaults to none."
        incremental:
          type:
          - "string"
          - "null"
          maxLength: 100
          description: "Cron expression for backups of the changes since the last backup. Defaults to none."
        verification:
          type:
          - "string"
          - "null"
          maxLength: 100
          description: "Cron expression for restore verifications. Defaults to none."
        timeZone:
          type:
          - "string"
          - "null"
          maxLength: 100
          description: "IANA time zone of the expressions. Defaults to `UTC`."
      description: "A merge patch of `BackupSchedule`. `null` resets a field."
    BackupSettings:
      type: "object"
      properties:
        engine:
          type: "string"
          enum:
          - "PGBACKREST"
          - "BUILT_IN"
          description: "Program that writes the repositories. `BUILT_IN` needs no pgBackRest, but takes only full, uncompressed backups to an unencrypted directory. Defaults to `PGBACKREST`."
        repository:
          $ref: "#/components/schemas/BackupRepository"
          description: "Location of the backups and the archived WAL."
        secondRepository:
          $ref: "#/components/schemas/BackupRepository"
          description: "Another location that receives all WAL, and has backups of its own. Defaults to none."
        schedule:
          $ref: "#/components/schemas/BackupSchedule"
          description: "Defaults to a full backup on Sundays and a differential backup on other days, at 01:00 UTC."
        retention:
          $ref: "#/components/schemas/BackupRetention"
          description: "Which backups are kept. Snapshots and the last verified backup are kept in addition."
        parallelism:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 64
          description: "Number of pgBackRest processes. Defaults to one per CPU core, up to 4."
        pgbackrest:
          $ref: "#/components/schemas/PgBackRestOptions"
          description: "Options of pgBackRest, for both repositories. Defaults to the default of each option."
      required:
      - "repository"
      description: "Backups and WAL archiving of a PostgreSQL cluster."
    BackupSettingsPatch:
      type: "object"
      properties:
        engine:
          type:
          - "string"
          - "null"
          enum:
          - "PGBACKREST"
          - "BUILT_IN"
          - null
          description: "Program that writes the repositories. `BUILT_IN` needs no pgBackRest, but takes only full, uncompressed backups to an unencrypted directory. Defaults to `PGBACKREST`."
        repository:
          description: "Location of the backups and the archived WAL."
          oneOf:
          - $ref: "#/components/schemas/BackupRepositoryPatch"
          - type: "null"
        secondRepository:
          description: "Another location that receives all WAL, and has backups of its own. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/BackupRepositoryPatch"
          - type: "null"
        schedule:
          description: "Defaults to a full backup on Sundays and a differential backup on other days, at 01:00 UTC."
          oneOf:
          - $ref: "#/components/schemas/BackupSchedulePatch"
          - type: "null"
        retention:
          description: "Which backups are kept. Snapshots and the last verified backup are kept in addition."
          oneOf:
          - $ref: "#/components/schemas/BackupRetentionPatch"
          - type: "null"
        parallelism:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 64
          description: "Number of pgBackRest processes. Defaults to one per CPU core, up to 4."
        pgbackrest:
          description: "Options of pgBackRest, for both repositories. Defaults to the default of each option."
          oneOf:
          - $ref: "#/components/schemas/PgBackRestOptionsPatch"
          - type: "null"
      description: "A merge patch of `BackupSettings`. `null` resets a field."
    BackupStatus:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        repository:
          type: "string"
          description: "Path or URL of the first repository, which the fields up to `lastVerification` describe."
        archiving:
          type: "boolean"
          description: "Whether the primary archives WAL, its last attempt succeeded, and no file has waited for a minute."
        pendingSegments:
          type: "integer"
          format: "int32"
          description: "Completed WAL files that the primary has not archived yet. Absent if that is unknown."
        listedAt:
          type: "string"
          format: "date-time"
          description: "Start of the listing that `backups` and `windows` show, which can be minutes ago for a large archive. Absent if the repository cannot be read or is still being listed; they are then unknown, although empty."
        backups:
          type: "array"
          items:
            $ref: "#/components/schemas/Backup"
          description: "Backups in the repository, oldest first."
        windows:
          type: "array"
          items:
            $ref: "#/components/schemas/RecoveryWindow"
          description: "Periods to which the cluster can be restored."
        archivedUntil:
          type: "string"
          format: "date-time"
          description: "Time up to which a restore can recover every commit. It is current while the primary confirms that it has no commit outside the archive. Absent if no backup can be restored, or if the timeline is ambiguous."
        lastVerification:
          $ref: "#/components/schemas/VerificationReport"
          description: "Report of the last restore verification, if any."
        secondRepository:
          $ref: "#/components/schemas/BackupStatusRepositoryStatus"
          description: "State of the second repository, if one is declared."
        running:
          $ref: "#/components/schemas/BackupStatusRunningBackup"
          description: "Backup, verification or deletion in progress, if any."
        problems:
          type: "array"
          items:
            type: "string"
          description: "Conditions that need attention in either repository. Empty if there are none."
        clockSkews:
          type: "array"
          items:
            $ref: "#/components/schemas/ClockSkewPeriod"
          description: "Periods in which the primary's clock was wrong, oldest first. A restore to a time in one of them can be refused, even inside a window."
      description: "The backups of a cluster and the periods to which it can be restored."
    BackupStatusRepositoryStatus:
      type: "object"
      properties:
        repository:
          type: "string"
          description: "Path or URL of the repository."
        archiving:
          type: "boolean"
          description: "Whether the primary archives WAL to it, its last attempt succeeded, and no file has waited for a minute."
        pendingSegments:
          type: "integer"
          format: "int32"
          description: "Completed WAL files that it has not received yet. Absent if that is unknown."
        listedAt:
          type: "string"
          format: "date-time"
          description: "Start of the listing that `backups` and `windows` show. Absent if they are unknown."
        backups:
          type: "array"
          items:
            $ref: "#/components/schemas/Backup"
          description: "Backups in the repository, oldest first."
        windows:
          type: "array"
          items:
            $ref: "#/components/schemas/RecoveryWindow"
          description: "Periods to which the cluster can be restored from it."
        archivedUntil:
          type: "string"
          format: "date-time"
          description: "Time up to which a restore from it can recover every commit. Absent if no backup can be restored."
        lastVerification:
          $ref: "#/components/schemas/VerificationReport"
          description: "Report of the last restore verification in it, if any."
        problems:
          type: "array"
          items:
            type: "string"
          description: "Conditions that need attention in it. Empty if there are none."
      description: "The state of one repository, with the same fields as in `BackupStatus`."
    BackupStatusRunningBackup:
      type: "object"
      properties:
        operation:
          type: "string"
          format: "uuid"
          description: "Operation ID, with which it can be canceled."
        type:
          type: "string"
          description: "Operation type."
        progress:
          $ref: "#/components/schemas/JobProgress"
          description: "Progress of the running job. Absent if its agent reports none."
      description: "An unfinished operation on the repository."
    BackupVerificationRequest:
      type: "object"
      properties:
        target:
          $ref: "#/components/schemas/RecoveryTarget"
          description: "Point to which the scratch instance is restored. Defaults to the end of the archive."
      description: "A request for a restore verification."
    Balancing:
      type: "object"
      properties:
        policy:
          type: "string"
          enum:
          - "WEIGHTED_ROUND_ROBIN"
          - "LEAST_REQUEST"
          - "CONSISTENT_HASH"
          description: "Load balancing algorithm. Defaults to `WEIGHTED_ROUND_ROBIN`."
        hashKey:
          $ref: "#/components/schemas/HashKey"
          description: "Request attribute hashed by `CONSISTENT_HASH`. Defaults to the client address."
        hashBalanceFactor:
          type: "integer"
          format: "int32"
          minimum: 100
          maximum: 10000
          description: "Percentage of its share of the in-flight requests above which `CONSISTENT_HASH` skips a node, such as 150. Skipping breaks session affinity. Defaults to no limit."
        panicThreshold:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Percentage of available nodes below which traffic also goes to unhealthy nodes that are not ejected. 0 disables it. Defaults to `50`."
        preferZone:
          type: "boolean"
          description: "Whether gateways prefer nodes in their own zone, as capacity allows. Defaults to `false`."
        slowStart:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1h"
          description: "Time over which a new node ramps from a tenth to its full traffic share. Defaults to `0s`."
        stickyCookie:
          $ref: "#/components/schemas/StickyCookie"
          description: "Cookie that pins a client to one node or region. Disabled by default."
        regions:
          $ref: "#/components/schemas/RegionPreference"
          description: "Preference among regions. Defaults to none."
      description: "The load balancing settings of a cluster."
    BalancingPatch:
      type: "object"
      properties:
        policy:
          type:
          - "string"
          - "null"
          enum:
          - "WEIGHTED_ROUND_ROBIN"
          - "LEAST_REQUEST"
          - "CONSISTENT_HASH"
          - null
          description: "Load balancing algorithm. Defaults to `WEIGHTED_ROUND_ROBIN`."
        hashKey:
          description: "Request attribute hashed by `CONSISTENT_HASH`. Defaults to the client address."
          oneOf:
          - $ref: "#/components/schemas/HashKeyPatch"
          - type: "null"
        hashBalanceFactor:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 100
          maximum: 10000
          description: "Percentage of its share of the in-flight requests above which `CONSISTENT_HASH` skips a node, such as 150. Skipping breaks session affinity. Defaults to no limit."
        panicThreshold:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Percentage of available nodes below which traffic also goes to unhealthy nodes that are not ejected. 0 disables it. Defaults to `50`."
        preferZone:
          type:
          - "boolean"
          - "null"
          description: "Whether gateways prefer nodes in their own zone, as capacity allows. Defaults to `false`."
        slowStart:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1h"
          description: "Time over which a new node ramps from a tenth to its full traffic share. Defaults to `0s`."
        stickyCookie:
          description: "Cookie that pins a client to one node or region. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/StickyCookiePatch"
          - type: "null"
        regions:
          description: "Preference among regions. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/RegionPreferencePatch"
          - type: "null"
      description: "A merge patch of `Balancing`. `null` resets a field."
    CacheSettings:
      type: "object"
      properties:
        staleIfError:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "168h"
          description: "Time after expiry for which a cached response may be served when the nodes fail. `0s` disables it. Defaults to `1h`."
      description: "The response cache settings, which apply unless a response specifies otherwise."
    CacheSettingsPatch:
      type: "object"
      properties:
        staleIfError:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "168h"
          description: "Time after expiry for which a cached response may be served when the nodes fail. `0s` disables it. Defaults to `1h`."
      description: "A merge patch of `CacheSettings`. `null` resets a field."
    CertificateCheck:
      type: "object"
      properties:
        degradedBefore:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "3650d"
          description: "Remaining certificate lifetime below which the check is degraded. Disabled by default."
        failedBefore:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "3650d"
          description: "Remaining certificate lifetime below which the check fails. Disabled by default."
      description: "Expiry thresholds for a node's certificate."
    CertificateCheckPatch:
      type: "object"
      properties:
        degradedBefore:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "3650d"
          description: "Remaining certificate lifetime below which the check is degraded. Disabled by default."
        failedBefore:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "3650d"
          description: "Remaining certificate lifetime below which the check fails. Disabled by default."
      description: "A merge patch of `CertificateCheck`. `null` resets a field."
    ClockSkewPeriod:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The primary."
        from:
          type: "string"
          format: "date-time"
          description: "Time of the last measurement without this offset, by the store's clock."
        until:
          type: "string"
          format: "date-time"
          description: "Time of the first measurement without it again. Absent while it lasts."
        offset:
          type: "string"
          example: "500ms"
          description: "How far the primary's clock was ahead. Negative if it was behind."
      description: "A period in which the primary's clock differed from the store's, so that its commits have wrong timestamps."
    ClusterPatch:
      oneOf:
      - $ref: "#/components/schemas/HttpClusterPatch"
      - $ref: "#/components/schemas/WebhookClusterPatch"
      - $ref: "#/components/schemas/PostgresClusterPatch"
      discriminator:
        propertyName: "type"
        mapping:
          HTTP: "#/components/schemas/HttpClusterPatch"
          WEBHOOK: "#/components/schemas/WebhookClusterPatch"
          POSTGRESQL: "#/components/schemas/PostgresClusterPatch"
      x-default-type: "HTTP"
      description: "A merge patch of `ClusterSpec`. `null` resets a field."
    ClusterPrimaryPause:
      type: "object"
      properties:
        by:
          type: "string"
          description: "User who paused failover."
        reason:
          type: "string"
          description: "Reason given for the pause."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the pause."
      description: "Who paused automatic failover, and why."
    ClusterSparesActivation:
      type: "object"
      properties:
        spare:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID of the spare."
        since:
          type: "string"
          format: "date-time"
          description: "Activation time."
        replacedNode:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that the spare replaces, if any."
      description: "The activation of a spare."
    ClusterSparesFailingNode:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        since:
          type: "string"
          format: "date-time"
          description: "When the failures were recognized."
      description: "A node that passes its health check, but whose requests fail."
    ClusterSpec:
      oneOf:
      - $ref: "#/components/schemas/HttpClusterSpec"
      - $ref: "#/components/schemas/WebhookClusterSpec"
      - $ref: "#/components/schemas/PostgresClusterSpec"
      discriminator:
        propertyName: "type"
        mapping:
          HTTP: "#/components/schemas/HttpClusterSpec"
          WEBHOOK: "#/components/schemas/WebhookClusterSpec"
          POSTGRESQL: "#/components/schemas/PostgresClusterSpec"
      x-default-type: "HTTP"
      description: "The desired state of a cluster."
    ClusterStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version from which this status was computed; gateways and agents apply it later."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`READY`: whether a healthy node receives traffic, which in an active-passive cluster must be the primary. `HEALTHY`: whether every enabled node is healthy. `PARAMETERS_APPLIED`: whether the declared PostgreSQL parameters have taken effect on every node. `BACKUPS_APPLIED`: whether each declared repository receives WAL and has a backup. `ROUTES_APPLIED`: whether a node serves the routes, or none is about to."
        redundancy:
          type: "string"
          enum:
          - "ACTIVE_ACTIVE"
          - "ACTIVE_PASSIVE"
          - "N_PLUS_ONE"
          description: "How the cluster survives the loss of a node, which follows from its type and its spares."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeView"
          description: "All nodes, including those that an application or Kubernetes discovery manages."
        primary:
          $ref: "#/components/schemas/PrimaryView"
          description: "The primary of an active-passive cluster, once it is known."
      description: "The observed state of a cluster."
    ClusterView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the cluster."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`."
        spec:
          $ref: "#/components/schemas/ClusterSpec"
          description: "The declaration, which `PUT` accepts unchanged; secrets are masked."
        status:
          $ref: "#/components/schemas/ClusterStatus"
          description: "The observed state."
      description: "A cluster and the state of its nodes and its primary."
    ClusterWarning:
      type: "object"
      properties:
        summary:
          type: "string"
          description: "What is wrong, as a phrase about the cluster."
        remedy:
          type: "string"
          description: "Suggested operator action. May be empty."
        rule:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Alert rule that reports the same risk, if any."
        critical:
          type: "boolean"
          description: "Whether clients are affected."
      description: "A risk of a cluster that a gateway knows even while the control services are down."
    CommandResponse:
      type: "object"
      properties:
        fencingToken:
          $ref: "#/components/schemas/FencingToken"
          description: "Fencing token of the command."
        outcome:
          type: "string"
          enum:
          - "IN_PROGRESS"
          - "DONE"
          - "FAILED"
          - "SUPERSEDED"
          description: "Command status."
        detail:
          type: "string"
          description: "Human-readable result or error."
        retainedDirectory:
          type: "string"
          description: "Location of the data directory that a rewind or clone replaced."
        report:
          $ref: "#/components/schemas/AgentReport"
          description: "Node state after the command. Absent when nested in a report."
      description: "An agent's response to a command."
    Condition:
      type: "object"
      properties:
        type:
          type: "string"
          description: "The aspect, such as `READY`; unique among the conditions of a resource."
        status:
          type: "string"
          enum:
          - "TRUE"
          - "FALSE"
          - "UNKNOWN"
          description: "Whether the aspect holds; `UNKNOWN` if the evidence is missing or stale."
        reason:
          type: "string"
          description: "The cause of the status as a constant for programs, such as `NODES_UNHEALTHY`."
        message:
          type: "string"
          description: "The cause of the status for people."
      description: "One aspect of the state of a resource, in the style of the Kubernetes API conventions."
    ConfirmRequest:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that was restarted. Required if several are waiting; recommended so that a retry cannot confirm the next node."
        step:
          type: "string"
          minLength: 1
          maxLength: 200
          description: "ID of the waiting step, such as an approval of a DR plan. An alternative to `node`."
      description: "Confirms a manual restart or an approval step."
    ConsistencyCheck:
      type: "object"
      properties:
        name:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$"
          maxLength: 63
          description: "Name, unique within the cluster."
        database:
          type: "string"
          maxLength: 63
          description: "Database in which the query runs."
        sql:
          type: "string"
          pattern: "^(?:\\s*([Ss][Ee][Ll][Ee][Cc][Tt]|[Ww][Ii][Tt][Hh])\\b[^;]*)$"
          maxLength: 2000
          description: "One SELECT, without a semicolon, that returns one row. Runs read-only with the privileges of `pg_read_all_data`."
      required:
      - "database"
      - "name"
      - "sql"
      description: "A query that must return the same result on the primary and its standbys."
    ConsistencyCheckResult:
      type: "object"
      properties:
        name:
          type: "string"
          description: "Name of the consistency check."
        outcome:
          type: "string"
          enum:
          - "SAME"
          - "DIFFERENT"
          - "UNDECIDED"
          - "FAILED"
          description: "Comparison result. `UNDECIDED` means that concurrent writes changed the result or no standby was streaming."
        standby:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Standby compared with the primary."
        onPrimary:
          type: "string"
          description: "Last query result on the primary."
        onStandby:
          type: "string"
          description: "Last query result on the standby."
        detail:
          type: "string"
          description: "Reason that the check failed or was undecided."
      description: "The result of one consistency check."
    Container:
      type: "object"
      properties:
        image:
          type: "string"
          pattern: "^\\S*$"
          maxLength: 500
          description: "Image reference with a tag or digest."
        args:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            maxLength: 4096
          maxItems: 100
          description: "Arguments for the image's entry point, or for the release's `command`. Defaults to those of the image."
        port:
          type: "integer"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "Port on which the container listens."
        cpu:
          type: "string"
          pattern: "^(?:[0-9]{1,12}(\\.[0-9]{1,3})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?)$"
          description: "CPU request per instance, as a Kubernetes quantity such as `500m`. Defaults to none."
        memory:
          type: "string"
          pattern: "^(?:[0-9]{1,12}(\\.[0-9]{1,3})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?)$"
          description: "Memory request and limit per instance, as a Kubernetes quantity such as `512Mi`. Defaults to no limit."
        runAsUser:
          type: "integer"
          format: "int32"
          minimum: 1
          description: "ID of the non-root user that runs the container. With it, pods comply with the `restricted` Pod Security Standard. Defaults to the image's user, without restrictions."
      required:
      - "image"
      - "port"
      description: "A release packaged as a container for Kubernetes."
    CorsPolicy:
      type: "object"
      properties:
        allowedOrigins:
          type: "array"
          items:
            type: "string"
            pattern: "^(?:\\*|[a-z][a-z0-9+.-]{0,31}://((\\*\\.)?[a-z0-9._-]{1,253}|\\[[0-9a-f:]{2,39}\\])(:[0-9]{1,5})?)$"
          minItems: 1
          maxItems: 64
          description: "Origins such as `https://shop.example` or `https://*.shop.example`, or `*` for any."
        allowedMethods:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^(?:\\*|[A-Z-]{1,32})$"
          minItems: 1
          maxItems: 64
          description: "Methods, or `*` for any. Defaults to GET, HEAD and POST."
        allowedHeaders:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^(?:\\*|[A-Za-z0-9._-]{1,128})$"
          maxItems: 64
          description: "Request headers that scripts may set. Defaults to `*`."
        exposedHeaders:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^(?:\\*|[A-Za-z0-9._-]{1,128})$"
          maxItems: 64
          description: "Additional response headers that scripts may read. Defaults to none."
        allowCredentials:
          type: "boolean"
          description: "Whether requests may carry cookies. Defaults to false."
        maxAge:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "How long browsers may cache a preflight response. Defaults to 30m."
      required:
      - "allowedOrigins"
      description: "The cross-origin requests that a route allows (Fetch Standard, \"CORS protocol\")."
    CutoverRequest:
      type: "object"
      properties:
        timeLimit:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "How long writes may pause. If the other cluster is not ready by then, the serving one resumes. Defaults to `10s`."
        skipComparison:
          type: "boolean"
          description: "Whether the last data comparison is enough. It is not if the primary of either cluster has changed since. Defaults to `false`."
      description: "A request to move the listeners of an upgrade, in either direction."
    DataLossExposure:
      type: "object"
      properties:
        leaseRemaining:
          type: "string"
          example: "500ms"
          description: "Remaining lease time. Absent if the node needs no lease."
        lastKnownLsn:
          type: "string"
          example: "16/B374D848"
          description: "Last known end of the cluster's WAL: the node's own if it was the primary, otherwise as last reported by its upstream. Absent if unknown."
        divergedWal:
          type: "array"
          items:
            $ref: "#/components/schemas/DivergedWal"
          description: "Recent ranges of diverged WAL, oldest first."
        drift:
          type: "array"
          items:
            $ref: "#/components/schemas/Drift"
          description: "Recent changes to the node that Holdfast did not make, oldest first. Covers only the time since the agent started."
        conditions:
          $ref: "#/components/schemas/NodeConditions"
          description: "Conditions that affect failover and that health checks do not see."
      description: "A node's report on writes that other nodes may lack, and on how long it may continue to accept writes."
    DatabasePatch:
      type: "object"
      properties:
        owner:
          type:
          - "string"
          - "null"
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}$"
          description: "Role that owns the database. If absent, a new database belongs to the superuser, and an existing one keeps its owner."
        extensions:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}$"
          maxItems: 50
          description: "Extensions to create, with those that they require. They are never updated or dropped. Defaults to none."
      description: "A merge patch of `DatabaseSpec`. `null` resets a field."
    DatabaseSpec:
      type: "object"
      properties:
        owner:
          type: "string"
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}$"
          description: "Role that owns the database. If absent, a new database belongs to the superuser, and an existing one keeps its owner."
        extensions:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}$"
          maxItems: 50
          description: "Extensions to create, with those that they require. They are never updated or dropped. Defaults to none."
      description: "A database that Holdfast creates if it is missing."
    DegradeRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          maxLength: 1000
          description: "Reason, recorded in the journal."
      required:
      - "reason"
      description: "A request to acknowledge commits without a standby."
    DeploymentActionRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          minLength: 1
          maxLength: 1000
          description: "Reason, recorded in the journal."
      description: "The request body of an action on a deployment."
    DeploymentRequest:
      type: "object"
      properties:
        application:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Application ID."
        release:
          $ref: "#/components/schemas/Release"
          description: "Release to deploy, with the current environment and resources of the application."
        redeploy:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "ID of an earlier deployment whose release is deployed with the current environment and resources of the application."
        revertTo:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "ID of an earlier deployment whose release is deployed with the environment and resources that it had."
        rollout:
          $ref: "#/components/schemas/RolloutPlan"
          description: "Rollout plan for this deployment only. Defaults to the application's plan."
      required:
      - "application"
      description: "A request to start a deployment."
    DeploymentView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Deployment ID."
        application:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Application ID."
        release:
          $ref: "#/components/schemas/Release"
          description: "Release being deployed."
        rollout:
          $ref: "#/components/schemas/RolloutPlan"
          description: "Rollout plan in effect."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "PAUSED"
          - "HALTED"
          - "ROLLING_BACK"
          - "SUCCEEDED"
          - "FAILED"
          - "ABORTED"
          - "SUPERSEDED"
          description: "Overall state. `HALTED` waits for an operator after a region failed; `ROLLING_BACK` is a rollback in progress."
        regions:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/DeploymentViewRegionProgress"
          description: "Progress by region ID."
        startedBy:
          type: "string"
          description: "User or service that started it."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End time. Absent until it has ended."
        outcome:
          type: "string"
          description: "Explanation of the state. Absent while the deployment runs normally."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
      description: "The API representation of a deployment."
    DeploymentViewRegionProgress:
      type: "object"
      properties:
        phase:
          type: "string"
          enum:
          - "WAITING"
          - "DEPLOYING"
          - "BAKING"
          - "AWAITING_SCALE_DOWN"
          - "DONE"
          - "ROLLING_BACK"
          - "ROLLED_BACK"
          description: "The phase of the region."
        previousRelease:
          type: "integer"
          format: "int64"
          description: "The number of the deployment that the region ran before; absent if there was none."
        step:
          type: "integer"
          format: "int32"
          description: "The current traffic step, or the current batch of a rolling deployment, starting at 0."
        share:
          type: "integer"
          format: "int32"
          description: "The percentage of the region's traffic that the new release receives. It differs from the step's share while instances are not ready."
        since:
          type: "string"
          format: "date-time"
          description: "When the phase or step started. `AWAITING_SCALE_DOWN` keeps the start of the bake."
        ready:
          type: "integer"
          format: "int32"
          description: "The highest number of simultaneously ready instances of the new release, or of the previous release during a rollback."
        catchingUp:
          type: "boolean"
          description: "Whether the region was off during the deployment and does not yet run the same release as the others. Its outdated instances receive no traffic, and the deployment can end without it."
        waitingFor:
          type: "string"
          enum:
          - "ANALYSIS"
          - "APPROVAL"
          - "INSTANCES"
          description: "What the region lacks now that its hold has elapsed; absent while it proceeds."
        waitingSince:
          type: "string"
          format: "date-time"
          description: "Since when it has lacked that; absent while it proceeds."
        analysis:
          $ref: "#/components/schemas/AnalysisReport"
          description: "The last recorded comparison of the releases; absent until the region starts."
        failure:
          type: "string"
          description: "The reason for a rollback; absent if nothing failed, including when an operator requested it."
      description: "The progress of a deployment in one region."
    Diagnosis:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/Finding"
          description: "Findings, the worst first. Within a severity, faults of single components precede their effects."
      description: "All current risks, with one finding for each cause."
    DivergedWal:
      type: "object"
      properties:
        epoch:
          type: "integer"
          format: "int64"
          description: "Epoch in which the diverged WAL was replaced."
        extent:
          $ref: "#/components/schemas/DivergedWalExtent"
          description: "Range of the diverged WAL, if known."
        retainedDirectory:
          type: "string"
          description: "Directory on the node that holds the old data while the agent retains it."
        rejoinMethod:
          type: "string"
          description: "Whether the node was rewound or cloned, and why. Absent until the WAL has been replaced."
      description: "The WAL that a server had beyond the point at which the new timeline forked."
    DivergedWalExtent:
      type: "object"
      properties:
        from:
          type: "string"
          example: "16/B374D848"
          description: "LSN at which the histories diverged."
        end:
          type: "string"
          example: "16/B374D848"
          description: "End LSN of the last complete record."
        transactions:
          type: "integer"
          format: "int64"
          description: "Number of commits and prepares in the range, acknowledged or not."
      description: "A range of WAL."
    DnsCheck:
      type: "object"
      properties:
        name:
          type: "string"
          pattern: "^[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?$"
          maxLength: 253
          description: "Fully qualified name to query."
        recordType:
          type: "string"
          enum:
          - "A"
          - "AAAA"
          - "CNAME"
          - "MX"
          - "NS"
          - "PTR"
          - "SOA"
          - "SRV"
          - "TXT"
          description: "Record type that the response must contain. Defaults to `A`."
      required:
      - "name"
      description: "The query of a DNS check."
    DnsCheckPatch:
      type: "object"
      properties:
        name:
          type:
          - "string"
          - "null"
          pattern: "^[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?$"
          maxLength: 253
          description: "Fully qualified name to query."
        recordType:
          type:
          - "string"
          - "null"
          enum:
          - "A"
          - "AAAA"
          - "CNAME"
          - "MX"
          - "NS"
          - "PTR"
          - "SOA"
          - "SRV"
          - "TXT"
          - null
          description: "Record type that the response must contain. Defaults to `A`."
      description: "A merge patch of `DnsCheck`. `null` resets a field."
    DrPlanReadiness:
      type: "object"
      properties:
        status:
          type: "string"
          enum:
          - "READY"
          - "AT_RISK"
          - "UNKNOWN"
          - "NOT_READY"
          description: "Worst status of the checks. `UNKNOWN` means that a query failed."
        assessedAt:
          type: "string"
          format: "date-time"
          description: "Time of the assessment."
        checks:
          type: "array"
          items:
            $ref: "#/components/schemas/DrPlanReadinessCheck"
          description: "Checks of the steps. Waits, approvals and HTTP calls have none."
      description: "Whether a plan could be expected to succeed now."
    DrPlanReadinessCheck:
      type: "object"
      properties:
        step:
          type: "string"
          description: "Step ID."
        type:
          type: "string"
          enum:
          - "REFERENCES"
          - "CAPACITY"
          - "LAG"
          - "BACKUP_AGE"
          - "FAILOVER"
          description: "What was checked."
        status:
          type: "string"
          enum:
          - "READY"
          - "AT_RISK"
          - "UNKNOWN"
          - "NOT_READY"
          description: "Result of the check."
        detail:
          type: "string"
          description: "Evidence for the result."
      description: "The result of one check of one step."
    DrPlanSpec:
      type: "object"
      properties:
        description:
          type: "string"
          maxLength: 1000
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "What the plan recovers from."
        objectives:
          $ref: "#/components/schemas/DrPlanSpecObjectives"
          description: "Targets that drills are measured against."
        steps:
          type: "array"
          items:
            $ref: "#/components/schemas/DrStep"
          minItems: 1
          maxItems: 100
          description: "Steps of the recovery."
        drills:
          $ref: "#/components/schemas/DrillSettings"
          description: "Limits and schedules of drills."
      required:
      - "objectives"
      - "steps"
      description: "The steps that recover from a disaster, and the objectives that they must meet."
    DrPlanSpecObjectives:
      type: "object"
      properties:
        rto:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "30d"
          description: "Recovery time objective, which is how long the plan may take."
        rpo:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "30d"
          description: "Recovery point objective, which is the period of acknowledged writes that may be lost."
        backupAge:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "366d"
          description: "Age of the newest backup above which a restore step is at risk. Defaults to `48h`."
      required:
      - "rpo"
      - "rto"
      description: "The targets of a recovery."
    DrPlanStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version that has been assessed; absent until the current version has been."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`READY`: whether the plan can be expected to meet its objectives. The reason is the worst status of its checks, or `NOT_ASSESSED`."
      description: "The result of the periodic assessment of a DR plan."
    DrPlanView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "lose-eu"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the DR plan."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`."
        spec:
          $ref: "#/components/schemas/DrPlanSpec"
          description: "The declaration, which `PUT` accepts unchanged; secrets are masked."
        status:
          $ref: "#/components/schemas/DrPlanStatus"
          description: "The observed state."
      description: "A DR plan and its readiness."
    DrStep:
      type: "object"
      properties:
        id:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Step ID, unique within the plan. Set exactly one of the fields from `switchover` to `approval` with it."
        dependsOn:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            maxLength: 100
            minLength: 0
          maxItems: 100
          description: "IDs of the steps that must succeed first. Defaults to the preceding step."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "7d"
          description: "Limit for one attempt. The default depends on the kind of step."
        retries:
          type: "integer"
          format: "int32"
          maximum: 10
          minimum: 0
          description: "How often a failed attempt is repeated. Defaults to 0."
        switchover:
          $ref: "#/components/schemas/DrStepPromotion"
          description: "Moves a healthy primary without data loss."
        failover:
          $ref: "#/components/schemas/DrStepPromotion"
          description: "Replaces a primary regardless of its health."
        evacuation:
          $ref: "#/components/schemas/DrStepEvacuation"
          description: "Evacuates a region, or waits for its evacuation in progress."
        routingControl:
          $ref: "#/components/schemas/DrStepRouting"
          description: "Sets a routing control."
        scale:
          $ref: "#/components/schemas/DrStepScale"
          description: "Scales an application in one region, and waits until that many nodes are healthy."
        restore:
          $ref: "#/components/schemas/DrStepRestore"
          description: "Restores a cluster from a backup. Drills restore into a scratch instance instead."
        http:
          $ref: "#/components/schemas/DrStepHttpCall"
          description: "Sends a POST request at least once, always with the same `Idempotency-Key`, and expects a 2xx status."
        wait:
          type: "string"
          example: "500ms"
          description: "Waits for this duration, at most `24h`."
        approval:
          $ref: "#/components/schemas/DrStepApproval"
          description: "Waits until an operator confirms the step."
      required:
      - "id"
      description: "One step of a DR plan."
    DrStepApproval:
      type: "object"
      properties:
        message:
          type: "string"
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          maxLength: 1000
          description: "What the operator should check or decide."
      required:
      - "message"
      description: "Waits until an operator confirms the step."
    DrStepEvacuation:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region to evacuate."
        stages:
          type:
          - "array"
          - "null"
          items:
            type: "integer"
            format: "int32"
            maximum: 100
            minimum: 1
          minItems: 1
          maxItems: 20
          description: "Cumulative percentage of traffic moved after each stage, ending at 100. Defaults to 10, 25, 50, 100."
        hold:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1d"
          description: "How long each stage must be healthy. Defaults to `1m`."
        movePrimaries:
          type: "boolean"
          description: "Whether primaries are switched over to other regions. Defaults to `true`."
      required:
      - "region"
      description: "Evacuates a region."
    DrStepHttpCall:
      type: "object"
      properties:
        url:
          type: "string"
          pattern: "^https?://[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "HTTP or HTTPS URL without user, password or query."
        body:
          type:
          - "object"
          - "null"
          additionalProperties: {}
          maxProperties: 100
          description: "JSON object to send. Defaults to one with the fields `plan`, `step`, `operation` and `drill`."
        authorization:
          type: "string"
          description: "Value of the `Authorization` header. Shown as `***`; send `***` to retain it."
        skipInDrills:
          type: "boolean"
          description: "Whether live drills omit the call. Defaults to `false`."
      required:
      - "url"
      description: "Sends a POST request."
    DrStepPromotion:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Active-passive cluster whose primary is replaced."
        target:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node to promote. The step does nothing if it is already the primary. Defaults to the best standby."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region in which the primary must be. An alternative to `target`."
        allowDataLoss:
          type: "boolean"
          description: "Whether a failover may lose acknowledged writes. Ignored in drills. Defaults to `false`."
      required:
      - "cluster"
      description: "Replaces a primary."
    DrStepRestore:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster that receives the data."
        source:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Declared cluster whose backups are read. Defaults to `cluster`."
        target:
          $ref: "#/components/schemas/RecoveryTarget"
          description: "Point to restore to. Defaults to the end of the archive."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that restores the data and becomes the primary."
        confirm:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Must repeat `cluster` if existing data is replaced."
      required:
      - "cluster"
      description: "Restores a cluster from a backup."
    DrStepRouting:
      type: "object"
      properties:
        control:
          type: "string"
          example: "eu/shop"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?$"
          description: "Routing control of a region, or of a cluster in a region."
        state:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "State to set."
        share:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Percentage of its normal traffic that a region receives while it is on. Defaults to 100."
      required:
      - "control"
      - "state"
      description: "Sets a routing control."
    DrStepScale:
      type: "object"
      properties:
        application:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Application ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region in which the application is declared."
        nodes:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Number of instances, or their minimum if the region is autoscaled."
      required:
      - "application"
      - "nodes"
      - "region"
      description: "Sets the instance count of an application in a region, and waits until that many nodes are healthy."
    Drift:
      type: "object"
      properties:
        detectedAt:
          type: "string"
          format: "date-time"
          description: "Time of the first detection, by the agent's clock. Unique within one run of the agent."
        description:
          type: "string"
          description: "What was found, and what the agent did about it. Contains no secret."
        weakensDurability:
          type: "boolean"
          description: "Whether the primary could acknowledge commits that the synchronous quorum did not have."
        ongoing:
          type: "boolean"
          description: "Whether it was seen within the last 10 seconds."
      description: "A change to a PostgreSQL node that Holdfast did not make and that affects failover, as detected by the node's agent."
    DrillReport:
      type: "object"
      properties:
        id:
          type: "string"
          format: "uuid"
          description: "Drill ID, which is also the ID of its operation."
        plan:
          type: "string"
          example: "lose-eu"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "DR plan ID."
        planVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "Version of the plan that was drilled."
        mode:
          type: "string"
          enum:
          - "DRY_RUN"
          - "SCRATCH"
          - "LIVE"
          description: "How much of the plan was carried out."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "SUCCEEDED"
          - "FAILED"
          - "ABORTED"
          - "CANCELLED"
          description: "How the drill ended, regardless of the objectives. `ABORTED` means that a safety check stopped a live drill."
        startedBy:
          type: "string"
          description: "User or schedule that started it."
        reason:
          type: "string"
          description: "Reason that was given."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End time. Absent until it has ended."
        outcome:
          type: "string"
          description: "Human-readable result."
        rto:
          $ref: "#/components/schemas/DrillReportMeasurement"
          description: "Recovery time objective and its measurement."
        rpo:
          $ref: "#/components/schemas/DrillReportMeasurement"
          description: "Recovery point objective and its measurement."
        steps:
          type: "array"
          items:
            $ref: "#/components/schemas/DrillReportStep"
          description: "Steps of the plan, and the safety checks and rollback of a live drill."
        notes:
          type: "array"
          items:
            type: "string"
          description: "What a live drill has left changed."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
      description: "The progress or result of a drill."
    DrillReportMeasurement:
      type: "object"
      properties:
        objective:
          type: "string"
          example: "500ms"
          description: "Declared limit."
        measured:
          type: "string"
          example: "500ms"
          description: "Measured value; a lower bound if only a part was measured. Absent if nothing was."
        verdict:
          type: "string"
          enum:
          - "MET"
          - "MISSED"
          - "INCONCLUSIVE"
          description: "Comparison with the objective. `MET` requires that every relevant step was measured."
        detail:
          type: "string"
          description: "What was and was not measured."
      description: "An objective and its measurement."
    DrillReportStep:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Step ID."
        kind:
          type: "string"
          description: "Action, such as `switchover`, or `check` if the step was not carried out."
        state:
          type: "string"
          enum:
          - "PENDING"
          - "RUNNING"
          - "SUCCEEDED"
          - "FAILED"
          - "SKIPPED"
          description: "State of the step."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start of its last attempt."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End of its last attempt."
        detail:
          type: "string"
          description: "Human-readable progress or result."
      description: "One step of a drill."
    DrillRequest:
      type: "object"
      properties:
        plan:
          type: "string"
          example: "lose-eu"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "DR plan ID."
        mode:
          type: "string"
          enum:
          - "DRY_RUN"
          - "SCRATCH"
          - "LIVE"
          description: "`DRY_RUN` only checks the steps, `SCRATCH` also restores into scratch instances, and `LIVE` also carries out the other steps on the real system."
        reason:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the report and the journal."
      required:
      - "mode"
      - "plan"
      description: "A request to start a drill."
    DrillSettings:
      type: "object"
      properties:
        maxErrorPercent:
          type: "integer"
          format: "int32"
          maximum: 99
          minimum: 0
          description: "Percentage of errors in a cluster's responses above which a live drill aborts. Defaults to 5."
        hold:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "How long a live drill watches the recovered system before it undoes its changes. Defaults to `30s`."
        schedules:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/DrillSettingsSchedule"
          maxItems: 3
          description: "When drills start; at most one schedule per mode."
      description: "How a plan is drilled."
    DrillSettingsSchedule:
      type: "object"
      properties:
        mode:
          type: "string"
          enum:
          - "DRY_RUN"
          - "SCRATCH"
          - "LIVE"
          description: "Mode of the drills."
        cron:
          type: "string"
          maxLength: 200
          description: "Cron expression, such as `0 6 * * *`."
        timeZone:
          type: "string"
          maxLength: 64
          description: "IANA time zone of the expression. Defaults to `UTC`."
      required:
      - "cron"
      - "mode"
      description: "When drills of one mode start."
    Ejection:
      type: "object"
      properties:
        consecutiveFailures:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Consecutive failures that eject a node: timeouts of an unresponsive node, and resets or 502, 503 or 504 responses to requests that another node then served. 0 disables ejection, except of nodes that accept no connection. Defaults to `5`."
        failurePercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Failure percentage over 10 seconds and at least 20 requests that ejects a node, if another node fails hardly any, or the others less than half that rate. 0 disables it. Defaults to `50`."
        slowAfter:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1h"
          description: "Time to response headers above which a request counts toward `failurePercent`. Disabled by default."
        baseEjectionTime:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1h"
          description: "Duration of the first ejection, added again for each consecutive one. Defaults to `10s`."
        maxEjectionTime:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "24h"
          description: "Maximum duration of an ejection. Defaults to `5m`."
        maxEjectionPercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Maximum percentage of serving nodes ejected at once, unless a remaining node serves its requests. 0 disables ejection. Defaults to `50`."
      description: "The outlier detection settings, with which a gateway ejects a node independently of health checks."
    EjectionPatch:
      type: "object"
      properties:
        consecutiveFailures:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Consecutive failures that eject a node: timeouts of an unresponsive node, and resets or 502, 503 or 504 responses to requests that another node then served. 0 disables ejection, except of nodes that accept no connection. Defaults to `5`."
        failurePercent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Failure percentage over 10 seconds and at least 20 requests that ejects a node, if another node fails hardly any, or the others less than half that rate. 0 disables it. Defaults to `50`."
        slowAfter:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1h"
          description: "Time to response headers above which a request counts toward `failurePercent`. Disabled by default."
        baseEjectionTime:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1h"
          description: "Duration of the first ejection, added again for each consecutive one. Defaults to `10s`."
        maxEjectionTime:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "24h"
          description: "Maximum duration of an ejection. Defaults to `5m`."
        maxEjectionPercent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Maximum percentage of serving nodes ejected at once, unless a remaining node serves its requests. 0 disables ejection. Defaults to `50`."
      description: "A merge patch of `Ejection`. `null` resets a field."
    EvacuationImpact:
      type: "object"
      properties:
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes expected to serve in the region."
        requestsPerSecond:
          type: "number"
          format: "double"
          description: "Requests per second that would move to other regions."
        share:
          type: "integer"
          format: "int32"
          description: "The region's percentage of total traffic, if known."
        utilization:
          type: "integer"
          format: "int32"
          description: "Highest cluster utilization without the region, in percent. Requires `limits.nodeRate`."
        overloaded:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Clusters that would exceed their capacity. Gateways reject the requests with the lowest priority first."
        withoutRedundancy:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Clusters that would have at most one serving node."
        primaries:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Clusters whose primary is in the region."
      description: "The estimated effect of losing a region on the other regions."
    EvacuationPlan:
      type: "object"
      properties:
        stages:
          type:
          - "array"
          - "null"
          items:
            type: "integer"
            format: "int32"
            maximum: 100
            minimum: 1
          minItems: 1
          maxItems: 20
          description: "Cumulative percentage of traffic moved at each stage, increasing to 100. Defaults to `[10, 25, 50, 100]`."
        hold:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1d"
          description: "Time that each stage must stay healthy. Defaults to `1m`."
        maxUtilization:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 1
          description: "Maximum utilization of the other regions, in percent. A stage that would exceed it waits. Defaults to `85`."
        movePrimaries:
          type: "boolean"
          description: "Whether database primaries switch over to other regions. Defaults to `true`."
        primaries:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 1000
          description: "Clusters whose primaries move first, in sequence. Defaults to all, sorted by ID."
        stabilizationWindow:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "7d"
          description: "Time that a failed region must stay healthy before automatic failback. Defaults to `10m`."
      description: "Defines how a region is drained and failed back."
    EvacuationRequest:
      type: "object"
      properties:
        plan:
          $ref: "#/components/schemas/EvacuationPlan"
          description: "Evacuation plan. Omitted fields take their defaults."
        reason:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal."
      description: "A request to evacuate a region."
    EvacuationView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Evacuation ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        cause:
          type: "string"
          enum:
          - "MANUAL"
          - "FAILURE"
          description: "`MANUAL` if an operator started it, or `FAILURE` if the region failed. Only the latter fails back automatically."
        phase:
          type: "string"
          enum:
          - "DRAINING"
          - "MOVING_PRIMARIES"
          - "EVACUATED"
          - "FAILING_BACK"
          - "ENDED"
          description: "Current phase. `DRAINING` moves traffic out, `EVACUATED` has moved all of it, and `FAILING_BACK` restores it."
        moved:
          type: "integer"
          format: "int32"
          description: "Percentage of the region's traffic that is routed elsewhere."
        paused:
          type: "boolean"
          description: "Whether an operator has paused the evacuation."
        status:
          type: "string"
          description: "Human-readable progress or result."
        remainingPrimaries:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Clusters whose primaries should have left the region, but have not."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the current phase or stage."
        healthySince:
          type: "string"
          format: "date-time"
          description: "Time since which the evacuated region, or the current stage, has been healthy."
        impact:
          $ref: "#/components/schemas/EvacuationImpact"
          description: "Impact estimated at the start."
        plan:
          $ref: "#/components/schemas/EvacuationPlan"
          description: "Plan in effect."
        startedBy:
          type: "string"
          description: "User or service that started it."
        reason:
          type: "string"
          description: "Reason, recorded in the journal."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End time. Absent until it has ended."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
      description: "The API representation of an evacuation."
    ExecutionRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal. Required if the plan has a restore step or allows data loss."
      description: "A request to execute a DR plan."
    ExplanationView:
      type: "object"
      properties:
        primary:
          $ref: "#/components/schemas/PrimaryView"
          description: "Stored primary state. Absent before bootstrap."
        phaseDescription:
          type: "string"
          description: "Guarantee that holds in the current phase."
        verdict:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
          description: "Observers' verdict on the primary."
        next:
          type: "array"
          items:
            type: "string"
          description: "Transitions that would happen now, with reasons."
        commands:
          type: "array"
          items:
            type: "string"
          description: "Commands that would be sent now."
        blockedReason:
          $ref: "#/components/schemas/Rejection"
          description: "Reason that the primary is not being replaced despite a fault."
        automaticFailoverBlockedReason:
          $ref: "#/components/schemas/Rejection"
          description: "Reason that automatic failover would not start if the primary failed now. Absent if it would."
        unreachable:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Error for each unreachable agent, by node ID."
        nodes:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/AgentReport"
          description: "Report of each agent, by node ID."
      description: "What Holdfast would do about a cluster's primary now, and why."
    FailoverHook:
      type: "object"
      properties:
        name:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$"
          maxLength: 63
          description: "Name, unique within the cluster."
        url:
          type: "string"
          pattern: "^https?://[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "HTTP or HTTPS URL that receives a POST. Must not contain credentials or a query."
        when:
          type: "string"
          enum:
          - "BEFORE"
          - "AFTER"
          description: "When the hook is called. A switchover waits for `BEFORE` hooks; a failover does not."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Total time allowed, including retries. Defaults to `2s` for `BEFORE`, `10s` for `AFTER`."
        onFailure:
          type: "string"
          enum:
          - "CONTINUE"
          - "ABORT"
          description: "`CONTINUE` records the failure. `ABORT` aborts a switchover, but never a failover. Defaults to `CONTINUE`."
        authorization:
          type: "string"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
      required:
      - "name"
      - "url"
      - "when"
      description: "A webhook that is called with POST when a primary is replaced."
    FailoverPolicy:
      type: "object"
      properties:
        durability:
          type: "string"
          enum:
          - "QUORUM"
          - "ASYNC"
          - "FENCE"
          description: "`QUORUM` uses synchronous replication. `ASYNC` can lose acknowledged writes. `FENCE` is for webhook clusters only. Defaults to `QUORUM`."
        synchronousStandbys:
          type: "integer"
          format: "int32"
          maximum: 50
          minimum: 1
          description: "Number of standbys that must flush each commit in `QUORUM` durability. The cluster needs at least one more node than this, unless it has a single node and `onStandbyLoss` is `DEGRADE`. Defaults to `1`."
        onCrash:
          type: "string"
          enum:
          - "RESTART"
          - "FAIL_OVER"
          description: "Action when the primary's server exits. `FAIL_OVER` falls back to a restart if too few standbys are ready. Defaults to `FAIL_OVER`."
        maximumLagOnFailover:
          type: "integer"
          format: "int64"
          minimum: 0
          description: "Maximum WAL lag for an automatic failover in `ASYNC` durability, in bytes. Defaults to `1048576`."
        timing:
          $ref: "#/components/schemas/FailoverPolicyTiming"
          description: "Timeouts of the failover phases."
        flapping:
          $ref: "#/components/schemas/FailoverPolicyFlapping"
          description: "Limit on repeated automatic failovers."
        hooks:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/FailoverHook"
          maxItems: 10
          description: "HTTP hooks called before or after a failover or switchover. Defaults to none."
        verification:
          $ref: "#/components/schemas/FailoverPolicyVerification"
          description: "Consistency checks run after promotion. Defaults to none."
        onStandbyLoss:
          type: "string"
          enum:
          - "WAIT"
          - "DEGRADE"
          description: "What a `QUORUM` primary does without any standby. `WAIT` blocks commits. `DEGRADE` acknowledges them alone until a standby has caught up. Defaults to `WAIT`."
        failureDomain:
          type: "string"
          enum:
          - "NODE"
          - "ZONE"
          - "REGION"
          description: "Largest unit whose loss the cluster must survive. With `ZONE` or `REGION`, which require `QUORUM` durability, synchronous standbys are chosen outside that of the primary while one is connected. Defaults to `NODE`."
      description: "The failover settings of a cluster."
    FailoverPolicyFlapping:
      type: "object"
      properties:
        limit:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 1
          description: "Number of automatic failovers within `window` beyond which an operator must acknowledge. Defaults to `3`."
        window:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "168h"
          description: "Period over which failovers are counted. Defaults to `1h`."
      description: "Flap protection: more than `limit` automatic failovers within `window` require an operator's acknowledgment."
    FailoverPolicyFlappingPatch:
      type: "object"
      properties:
        limit:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 1000
          minimum: 1
          description: "Number of automatic failovers within `window` beyond which an operator must acknowledge. Defaults to `3`."
        window:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "168h"
          description: "Period over which failovers are counted. Defaults to `1h`."
      description: "A merge patch of `FailoverPolicyFlapping`. `null` resets a field."
    FailoverPolicyPatch:
      type: "object"
      properties:
        durability:
          type:
          - "string"
          - "null"
          enum:
          - "QUORUM"
          - "ASYNC"
          - "FENCE"
          - null
          description: "`QUORUM` uses synchronous replication. `ASYNC` can lose acknowledged writes. `FENCE` is for webhook clusters only. Defaults to `QUORUM`."
        synchronousStandbys:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 50
          minimum: 1
          description: "Number of standbys that must flush each commit in `QUORUM` durability. The cluster needs at least one more node than this, unless it has a single node and `onStandbyLoss` is `DEGRADE`. Defaults to `1`."
        onCrash:
          type:
          - "string"
          - "null"
          enum:
          - "RESTART"
          - "FAIL_OVER"
          - null
          description: "Action when the primary's server exits. `FAIL_OVER` falls back to a restart if too few standbys are ready. Defaults to `FAIL_OVER`."
        maximumLagOnFailover:
          type:
          - "integer"
          - "null"
          format: "int64"
          minimum: 0
          description: "Maximum WAL lag for an automatic failover in `ASYNC` durability, in bytes. Defaults to `1048576`."
        timing:
          description: "Timeouts of the failover phases."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyTimingPatch"
          - type: "null"
        flapping:
          description: "Limit on repeated automatic failovers."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyFlappingPatch"
          - type: "null"
        hooks:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/FailoverHook"
          maxItems: 10
          description: "HTTP hooks called before or after a failover or switchover. Defaults to none."
        verification:
          description: "Consistency checks run after promotion. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyVerificationPatch"
          - type: "null"
        onStandbyLoss:
          type:
          - "string"
          - "null"
          enum:
          - "WAIT"
          - "DEGRADE"
          - null
          description: "What a `QUORUM` primary does without any standby. `WAIT` blocks commits. `DEGRADE` acknowledges them alone until a standby has caught up. Defaults to `WAIT`."
        failureDomain:
          type:
          - "string"
          - "null"
          enum:
          - "NODE"
          - "ZONE"
          - "REGION"
          - null
          description: "Largest unit whose loss the cluster must survive. With `ZONE` or `REGION`, which require `QUORUM` durability, synchronous standbys are chosen outside that of the primary while one is connected. Defaults to `NODE`."
      description: "A merge patch of `FailoverPolicy`. `null` resets a field."
    FailoverPolicyTiming:
      type: "object"
      properties:
        freshness:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Maximum age of a usable agent report. Defaults to `1s`."
        fence:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Time allowed to detach the standbys, or to stop the primary in a switchover. Defaults to `10s`."
        promote:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Time allowed for the candidate to accept writes. Defaults to `10s`."
        verify:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Time allowed to write and read back a test row. Defaults to `10s`."
        recover:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "24h"
          description: "Time that the failover waits for the remaining nodes to rejoin. Defaults to `5m`."
        lease:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "10m"
          description: "Time that an `ASYNC` primary may accept writes without contact with a controller. Defaults to `10s`."
        leaseMargin:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Extra wait after the lease expires, to allow for clock drift. Must be shorter than `lease`. Defaults to `1s`."
        start:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "24h"
          description: "Time allowed for a crashed primary to restart before another node is promoted. Defaults to `30s`."
      description: "The timeouts of a failover."
    FailoverPolicyTimingPatch:
      type: "object"
      properties:
        freshness:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Maximum age of a usable agent report. Defaults to `1s`."
        fence:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Time allowed to detach the standbys, or to stop the primary in a switchover. Defaults to `10s`."
        promote:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Time allowed for the candidate to accept writes. Defaults to `10s`."
        verify:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Time allowed to write and read back a test row. Defaults to `10s`."
        recover:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "24h"
          description: "Time that the failover waits for the remaining nodes to rejoin. Defaults to `5m`."
        lease:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "10m"
          description: "Time that an `ASYNC` primary may accept writes without contact with a controller. Defaults to `10s`."
        leaseMargin:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Extra wait after the lease expires, to allow for clock drift. Must be shorter than `lease`. Defaults to `1s`."
        start:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "24h"
          description: "Time allowed for a crashed primary to restart before another node is promoted. Defaults to `30s`."
      description: "A merge patch of `FailoverPolicyTiming`. `null` resets a field."
    FailoverPolicyVerification:
      type: "object"
      properties:
        checks:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/ConsistencyCheck"
          maxItems: 20
          description: "Queries that must return the same result on the new primary and a standby. Defaults to none."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Time allowed for each query, and for the standby to catch up before it. Defaults to `5s`."
      description: "The consistency checks that compare the new primary with a standby once writes are acknowledged again."
    FailoverPolicyVerificationPatch:
      type: "object"
      properties:
        checks:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/ConsistencyCheck"
          maxItems: 20
          description: "Queries that must return the same result on the new primary and a standby. Defaults to none."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1m"
          description: "Time allowed for each query, and for the standby to catch up before it. Defaults to `5s`."
      description: "A merge patch of `FailoverPolicyVerification`. `null` resets a field."
    FailoverReadiness:
      type: "object"
      properties:
        status:
          type: "string"
          enum:
          - "READY"
          - "AT_RISK"
          - "NOT_READY"
          description: "`READY` if an automatic failover would restore writes, `AT_RISK` if it would but there are warnings, otherwise `NOT_READY`."
        dataLoss:
          type: "string"
          enum:
          - "NONE"
          - "POSSIBLE"
          - "UNKNOWN"
          description: "Acknowledged writes that the loss of the primary would cost. `POSSIBLE` applies to `ASYNC` durability."
        candidate:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Standby that would most likely be promoted. Absent if there is none."
        summary:
          type: "string"
          description: "Human-readable result."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverReadinessCondition"
          description: "Blocking conditions, followed by warnings."
        failureDomains:
          type: "array"
          items:
            $ref: "#/components/schemas/SiteLoss"
          description: "Effect of losing each region and zone that has a node of the cluster, an observer or a store node."
      description: "Whether an automatic failover would succeed if the primary failed now, and what could be lost."
    FailoverReadinessCondition:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "STALE_RECORD"
          - "RESTORE_IN_PROGRESS"
          - "FAILOVER_IN_PROGRESS"
          - "PAUSED"
          - "NO_OBSERVER_QUORUM"
          - "BACKOFF"
          - "FLAPPING"
          - "TOO_FEW_STANDBYS"
          - "NO_CANDIDATE"
          - "LAG_ABOVE_MAXIMUM"
          - "NO_STANDBY_AFTER_FAILOVER"
          - "STANDBY_MISCONFIGURED"
          - "PRIMARY_MISCONFIGURED"
          - "CONNECTIONS_EXHAUSTED"
          - "AUDIT_FAILED"
          - "AHEAD_OF_PRIMARY"
          - "SUBSCRIPTIONS_AT_RISK"
          - "PRIMARY_UNAVAILABLE"
          - "PARAMETERS_REJECTED"
          - "DRIFT"
          - "COMMAND_FAILING"
          - "TASK_FAILING"
          - "CLOCK_SKEW"
          - "UNKNOWN_PROBLEM"
          - "DURABILITY_WEAKENED"
          - "FAILURE_DOMAIN_DEGRADED"
          - "FAILURE_DOMAIN_AT_RISK"
          - "STORAGE_STALLED"
          - "STANDBY_UNAVAILABLE"
          - "REJOIN_FAILING"
          - "STANDBY_DELAYED"
          - "REPLAY_BACKLOG"
          - "DATA_MISSING"
          - "REPLICATION_SLOT"
          - "FAILOVER_SLOTS_MISSING"
          - "PHYSICAL_SLOTS_LOST"
          - "LOGICAL_SLOTS_LOST"
          description: "Kind of condition."
        blocking:
          type: "boolean"
          description: "Whether the condition makes the status `NOT_READY`."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Affected node. Absent if the condition concerns the whole cluster."
        reason:
          type: "string"
          description: "Human-readable observation."
        remedy:
          type: "string"
          description: "What an operator can do about it."
      description: "An obstacle or a warning."
    FailoverReport:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Failover ID, formed from the cluster ID and the starting epoch, such as `db-failover-2`."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "BLOCKED"
          - "COMPLETED"
          - "CONSISTENCY_CHECK_FAILED"
          - "INTERRUPTED"
          - "CANCELLED"
          - "ABORTED"
          description: "Current state. `CONSISTENCY_CHECK_FAILED` means that the failover completed, but a check differed or failed."
        kind:
          type: "string"
          description: "One of `AUTOMATIC_FAILOVER`, `MANUAL_FAILOVER`, `SWITCHOVER` and `SPARE_ACTIVATION`."
        operation:
          type: "string"
          description: "Human-readable kind and cause."
        startedBy:
          type: "string"
          description: "User or service that started it."
        allowDataLoss:
          type: "string"
          description: "Operator's reason for allowing data loss, whether or not any occurred. Absent unless allowed."
        formerPrimary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Previous primary, or the node that a spare replaces."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "New primary or activated spare, once there is one."
        attempts:
          type: "integer"
          format: "int32"
          description: "Number of candidate selections. More than 1 if a promotion failed."
        suspectedAt:
          type: "string"
          format: "date-time"
          description: "Time at which the failure was detected. Absent for manual requests."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End time. Absent until it has ended."
        dataLossSummary:
          type: "string"
          description: "Human-readable data loss, or its upper bound until the former primary rejoins. `None` if no acknowledged write was lost."
        dataLoss:
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverReportDataLoss"
          description: "Measured data loss for each former primary. Empty if no loss was possible."
        rejoined:
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverReportRejoinedNode"
          description: "Replaced nodes that have rejoined, oldest first."
        verification:
          $ref: "#/components/schemas/FailoverReportVerification"
          description: "Results of the checks after promotion."
        phases:
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverReportPhase"
          description: "Phases in chronological order."
        outage:
          type: "string"
          example: "500ms"
          description: "Time for which no commit was acknowledged. Absent until the first verified write on the new primary, and for a spare activation. Without an `incident`, it is an upper bound: the time from when the primary was last known to accept writes, or from the operator's request."
        outageUncertainty:
          type: "string"
          example: "500ms"
          description: "The most by which `outage` can differ from the true time. Absent without an `incident`."
        preparation:
          type: "string"
          example: "500ms"
          description: "Time from the operator's request until writes stopped. Absent for an automatic failover."
        incident:
          type: "string"
          description: "ID of the incident in which the outage was measured."
        outcome:
          type: "string"
          description: "Why the failover was aborted or canceled. Absent otherwise."
        revisions:
          type: "array"
          items:
            type: "integer"
            format: "int64"
          description: "Revisions of the related journal events."
      description: "The report of one failover, switchover or spare activation, derived from the journal."
    FailoverReportDataLoss:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Former primary."
        bytes:
          type: "integer"
          format: "int64"
          description: "WAL missing from the new primary, in bytes. Absent if unknown."
        transactions:
          type: "integer"
          format: "int64"
          description: "Number of commits and prepares in that WAL, acknowledged or not. Absent if unknown."
        retainedDirectory:
          type: "string"
          description: "Directory on the node that holds the old data while the agent retains it."
        foundAt:
          type: "string"
          format: "date-time"
          description: "Time of the measurement."
        message:
          type: "string"
          description: "Human-readable summary."
        revision:
          type: "integer"
          format: "int64"
          description: "Revision of the journal event."
      description: "The WAL of a former primary that the new primary lacks, measured when the former primary returned."
    FailoverReportPhase:
      type: "object"
      properties:
        name:
          type: "string"
          description: "One of `detect`, `fence`, `promote`, `route`, `verify` and `recover`."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        duration:
          type: "string"
          example: "500ms"
          description: "Time from the first event of this phase to that of the next. Absent while the phase is in progress."
      description: "One phase of a failover."
    FailoverReportRejoinedNode:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        rejoinMethod:
          type: "string"
          description: "Whether the node resumed streaming, was rewound or was cloned."
        bytes:
          type: "integer"
          format: "int64"
          description: "WAL that the new primary lacks, in bytes. Absent if it could not be read."
        transactions:
          type: "integer"
          format: "int64"
          description: "Number of commits and prepares in the diverged WAL. In a lossless failover, none of them was acknowledged."
        retainedDirectory:
          type: "string"
          description: "Directory on the node that holds the old data while the agent retains it."
        at:
          type: "string"
          format: "date-time"
          description: "Time at which the node rejoined."
      description: "A former primary that now follows the new primary."
    FailoverReportVerification:
      type: "object"
      properties:
        write:
          type: "string"
          enum:
          - "VERIFIED"
          - "FAILED"
          description: "Result of the test write through the new primary."
        checkedAt:
          type: "string"
          format: "date-time"
          description: "Time of the cluster-wide check, which runs once every reachable node follows the new primary or a check has failed. Absent until then."
        members:
          type: "array"
          items:
            $ref: "#/components/schemas/MemberState"
          description: "State of each node at that time."
        checks:
          type: "array"
          items:
            $ref: "#/components/schemas/ConsistencyCheckResult"
          description: "Results of the declared consistency checks."
      description: "The results of the checks after the promotion."
    FailoverRequest:
      type: "object"
      properties:
        target:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node to promote. Defaults to the best standby."
        allowDataLoss:
          type: "boolean"
          description: "Promotes even if acknowledged writes may be lost. Requires the `admin` scope and a reason. Defaults to `false`."
        reason:
          type: "string"
          maxLength: 1000
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal."
        epoch:
          type: "integer"
          format: "int64"
          minimum: 1
          description: "Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch."
      description: "The options of a manual failover."
    FencingToken:
      type: "object"
      properties:
        epoch:
          type: "integer"
          format: "int64"
          description: "Counter that increases whenever the primary may change."
        step:
          type: "integer"
          format: "int64"
          description: "Counter that increases with each change of the primary state, across epochs."
      description: "The fencing token of a command."
    FieldError:
      type: "object"
      properties:
        field:
          type: "string"
          description: "Field path such as `nodes[2].address`, or the name of a parameter or header."
        message:
          type: "string"
          description: "Rule that the value violates."
      description: "A validation error for one field."
    Finding:
      type: "object"
      properties:
        severity:
          type: "string"
          enum:
          - "CRITICAL"
          - "UNKNOWN"
          - "WARNING"
          - "NOTE"
          description: "`CRITICAL` needs action now, `UNKNOWN` could not be checked, `WARNING` reduces the redundancy or may become critical, and `NOTE` is a risk only under conditions that Holdfast cannot check."
        subject:
          type: "string"
          description: "Component at fault, such as `node db-1` or `cluster db`."
        summary:
          type: "string"
          description: "What is wrong."
        next:
          type: "string"
          description: "Safest next step. May be empty."
        runbookUrl:
          type: "string"
          description: "Link to the runbook. Absent if there is none."
      description: "One risk."
    FixedResponse:
      type: "object"
      properties:
        status:
          type: "integer"
          format: "int32"
          maximum: 599
          minimum: 200
          description: "HTTP status. Defaults to 503."
        contentType:
          type: "string"
          maxLength: 255
          description: "Media type of the body. Defaults to `text/html;charset=UTF-8`."
        body:
          type: "string"
          maxLength: 65536
          description: "Text that is sent in UTF-8. Defaults to none."
      description: "A response that the gateway sends without a node."
    FlapDamping:
      type: "object"
      properties:
        limit:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 2
          description: "Number of transitions to `DOWN` within `window` that triggers damping. Defaults to `3`."
        window:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "24h"
          description: "Period over which transitions are counted. Defaults to `10m`."
        recoveryPeriod:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "24h"
          description: "Time for which a damped node must pass every check. Defaults to `5m`."
      description: "Requires a longer recovery period from a node that fails repeatedly."
    FlapDampingPatch:
      type: "object"
      properties:
        limit:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 2
          description: "Number of transitions to `DOWN` within `window` that triggers damping. Defaults to `3`."
        window:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "24h"
          description: "Period over which transitions are counted. Defaults to `10m`."
        recoveryPeriod:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "24h"
          description: "Time for which a damped node must pass every check. Defaults to `5m`."
      description: "A merge patch of `FlapDamping`. `null` resets a field."
    GatewayClusterView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        outstanding:
          type: "integer"
          format: "int32"
          description: "Number of in-flight requests, including those whose response body is being sent."
        limit:
          type: "integer"
          format: "int32"
          description: "Current limit on in-flight requests. Absent if unlimited."
        panic:
          type: "boolean"
          description: "Whether so few nodes are available that this gateway routes to them regardless of health."
      description: "The load state of one cluster on one gateway."
    GatewayNodeView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        tableRevision:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of this gateway's routing table."
        inTable:
          type: "boolean"
          description: "Whether the routing table contains the node."
        takesTraffic:
          type: "boolean"
          description: "Whether the routing table allows new requests to the node."
        outstanding:
          type: "integer"
          format: "int32"
          description: "Number of in-flight requests, including those whose response body is being sent."
        connections:
          type: "integer"
          format: "int32"
          description: "Number of open connections through TCP listeners."
        ejectedUntil:
          type: "string"
          format: "date-time"
          description: "End of the node's ejection by this gateway, or the next test of a node that accepts no connection. Absent unless ejected."
      description: "The state of one node on one gateway."
    GatewayTrafficView:
      type: "object"
      properties:
        global:
          type: "boolean"
          description: "Whether this gateway routes to regional gateways, which count the same requests again."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region of this gateway, if configured."
        forwarded:
          type: "array"
          items:
            $ref: "#/components/schemas/GatewayTrafficViewForwarded"
          description: "Request counters by cluster and region since the gateway started."
        unforwarded:
          type: "object"
          additionalProperties:
            type: "integer"
            format: "int64"
          description: "Requests that reached no node since the gateway started, by cluster. None was available or had capacity."
        distances:
          type: "array"
          items:
            $ref: "#/components/schemas/GatewayTrafficViewDistance"
          description: "Connection measurements by region."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time of the gateway. Counters are comparable only between responses with the same value."
      description: "The traffic that one gateway has forwarded to each cluster and region, and its network latency to the regions."
    GatewayTrafficViewDistance:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        latency:
          type: "string"
          example: "500ms"
          description: "Time to connect. Absent without a recent connection."
        lossPercent:
          type: "number"
          format: "double"
          description: "Percentage of connection attempts that failed."
      description: "Connection latency and loss from the gateway to one region."
    GatewayTrafficViewForwarded:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Destination region."
        responses:
          type: "integer"
          format: "int64"
          description: "Cumulative number of completed attempts, including those without a response."
        errors:
          type: "integer"
          format: "int64"
          description: "Cumulative number of attempts with a 5xx status, a gRPC server fault, no response or a broken body."
        totalLatency:
          type: "string"
          example: "500ms"
          description: "Cumulative response time of all attempts."
      description: "Request counters for one cluster in one region."
    GcsBucket:
      type: "object"
      properties:
        bucket:
          type: "string"
          pattern: "^[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]$"
          description: "Name of an existing bucket."
        path:
          type: "string"
          pattern: "^(?:/|(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 500
          description: "Prefix of all objects. Defaults to `/holdfast`."
        serviceAccountKey:
          type: "string"
          description: "Content of a service account's JSON key file. Masked in responses. Defaults to the service account of the instance or pod."
      required:
      - "bucket"
      description: "A bucket in Google Cloud Storage."
    GcsBucketPatch:
      type: "object"
      properties:
        bucket:
          type:
          - "string"
          - "null"
          pattern: "^[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]$"
          description: "Name of an existing bucket."
        path:
          type:
          - "string"
          - "null"
          pattern: "^(?:/|(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 500
          description: "Prefix of all objects. Defaults to `/holdfast`."
        serviceAccountKey:
          type:
          - "string"
          - "null"
          description: "Content of a service account's JSON key file. Masked in responses. Defaults to the service account of the instance or pod."
      description: "A merge patch of `GcsBucket`. `null` resets a field."
    Grant:
      type: "object"
      properties:
        scope:
          type: "string"
          enum:
          - "READ"
          - "OPERATE"
          - "ADMIN"
          - "HEARTBEAT"
          - "METRICS"
          - "SERVICE"
          - "GATEWAY"
          - "AGENT"
          - "GATEWAY_STATS"
          - "NODE_CONTROL"
          - "HOST_CONTROL"
          description: "One of `READ`, `OPERATE`, `ADMIN` and `HEARTBEAT`."
        clusterLabels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Labels that a cluster must all have; at least one."
        allow:
          $ref: "#/components/schemas/Allowances"
          description: "What the holder may name in the declarations of those clusters."
      description: "A scope that applies only to some clusters."
    GrpcCheck:
      type: "object"
      properties:
        service:
          type: "string"
          pattern: "^[\\x21-\\x7e]*$"
          maxLength: 500
          description: "Service name to check. Defaults to empty, which checks the whole server."
        tls:
          type: "boolean"
          description: "Whether to connect with TLS. Defaults to `false`."
      description: "The settings of a gRPC check."
    GrpcCheckPatch:
      type: "object"
      properties:
        service:
          type:
          - "string"
          - "null"
          pattern: "^[\\x21-\\x7e]*$"
          maxLength: 500
          description: "Service name to check. Defaults to empty, which checks the whole server."
        tls:
          type:
          - "boolean"
          - "null"
          description: "Whether to connect with TLS. Defaults to `false`."
      description: "A merge patch of `GrpcCheck`. `null` resets a field."
    HashKey:
      type: "object"
      properties:
        header:
          type: "string"
          maxLength: 100
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          description: "Name of the header to hash. Requests without it use the client address."
        cookie:
          type: "string"
          maxLength: 100
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          description: "Name of the cookie to hash. Requests without it use the client address."
      description: "The request attribute for consistent hashing."
    HashKeyPatch:
      type: "object"
      properties:
        header:
          type:
          - "string"
          - "null"
          maxLength: 100
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          description: "Name of the header to hash. Requests without it use the client address."
        cookie:
          type:
          - "string"
          - "null"
          maxLength: 100
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          description: "Name of the cookie to hash. Requests without it use the client address."
      description: "A merge patch of `HashKey`. `null` resets a field."
    HealthCheck:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "HTTP"
          - "HTTPS"
          - "TCP"
          - "TLS"
          - "POSTGRESQL"
          - "GRPC"
          - "REDIS"
          - "DNS"
          - "HEARTBEAT"
          description: "Check protocol. Defaults to `HTTP`, or `POSTGRESQL` in a PostgreSQL cluster that omits the whole check."
        path:
          type: "string"
          maxLength: 2048
          pattern: "^/[\\x21-\\x7e]*$"
          description: "Request path of HTTP and HTTPS checks. Defaults to `/`."
        expectedStatus:
          type: "string"
          maxLength: 200
          pattern: "^[1-5]\\d\\d(-[1-5]\\d\\d)?(, ?[1-5]\\d\\d(-[1-5]\\d\\d)?)*$"
          description: "Successful status codes and ranges, such as `200,301-302`. Defaults to `200-299`."
        port:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Port to check. Defaults to the node's port."
        tlsVerify:
          type: "boolean"
          description: "Whether checks over TLS verify the certificate. Defaults to `true`."
        interval:
          type: "string"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Time between checks of a healthy node, at least `50ms`. Defaults to `1s`."
        fastInterval:
          type: "string"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Time between checks after a failure, at most `interval`. Defaults to `interval`, or `250ms` for `POSTGRESQL` where `interval` and `timeout` allow."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1m"
          description: "Timeout of one check, at most `fastInterval`. Defaults to `500ms`, or `200ms` for `POSTGRESQL` without SQL. An observer extends the timeout of that check to twice the node's recent response time, up to `2s`."
        rise:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Number of fast intervals in which every check must pass for an opinion to become `UP`. At startup, one success is sufficient. Defaults to `2`."
        fall:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Number of consecutive failures for an opinion to become `DOWN`. Defaults to `3`."
        jitter:
          type: "number"
          format: "double"
          maximum: 0.5
          minimum: 0.0
          description: "Fraction of the interval by which a check may run early. Defaults to `0.1`."
        degradedAfter:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1m"
          description: "Response time above which a successful check is degraded. Disabled by default."
        authorization:
          type: "string"
          description: "`Authorization` header of HTTP and HTTPS checks, or the Redis or PostgreSQL password. Responses mask it as `***`. Defaults to none."
        http:
          $ref: "#/components/schemas/HttpCheck"
          description: "Options for `HTTP` and `HTTPS` checks."
        tcp:
          $ref: "#/components/schemas/TcpCheck"
          description: "Options for `TCP` and `TLS` checks."
        certificate:
          $ref: "#/components/schemas/CertificateCheck"
          description: "Certificate expiry thresholds for checks over TLS."
        grpc:
          $ref: "#/components/schemas/GrpcCheck"
          description: "Options for `GRPC` checks."
        redis:
          $ref: "#/components/schemas/RedisCheck"
          description: "Options for `REDIS` checks."
        dns:
          $ref: "#/components/schemas/DnsCheck"
          description: "Query of `DNS` checks. Required for that type."
        heartbeat:
          $ref: "#/components/schemas/HeartbeatCheck"
          description: "Options for `HEARTBEAT` checks."
        flapDamping:
          $ref: "#/components/schemas/FlapDamping"
          description: "Delays the recovery of a node that fails repeatedly. Disabled by default."
        dependsOn:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 20
          description: "Clusters that the nodes depend on. While one is down, only refused connections count as failed checks. Defaults to none."
        serverName:
          type: "string"
          maxLength: 253
          pattern: "^([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\\.)*[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$"
          description: "Name used for SNI, certificate verification and the `Host` header over TLS. Defaults to the node's host, with `tls.serverName` for the handshake if set."
        postgresql:
          $ref: "#/components/schemas/PostgresCheck"
          description: "SQL options for `POSTGRESQL` checks. Defaults to none, which requires no credentials."
        regions:
          type:
          - "object"
          - "null"
          additionalProperties:
            $ref: "#/components/schemas/RegionalCheck"
          maxProperties: 100
          description: "Overrides by region ID. Defaults to none."
      description: "Defines how the observers check each node of a cluster."
    HealthCheckPatch:
      type: "object"
      properties:
        type:
          type:
          - "string"
          - "null"
          enum:
          - "HTTP"
          - "HTTPS"
          - "TCP"
          - "TLS"
          - "POSTGRESQL"
          - "GRPC"
          - "REDIS"
          - "DNS"
          - "HEARTBEAT"
          - null
          description: "Check protocol. Defaults to `HTTP`, or `POSTGRESQL` in a PostgreSQL cluster that omits the whole check."
        path:
          type:
          - "string"
          - "null"
          maxLength: 2048
          pattern: "^/[\\x21-\\x7e]*$"
          description: "Request path of HTTP and HTTPS checks. Defaults to `/`."
        expectedStatus:
          type:
          - "string"
          - "null"
          maxLength: 200
          pattern: "^[1-5]\\d\\d(-[1-5]\\d\\d)?(, ?[1-5]\\d\\d(-[1-5]\\d\\d)?)*$"
          description: "Successful status codes and ranges, such as `200,301-302`. Defaults to `200-299`."
        port:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Port to check. Defaults to the node's port."
        tlsVerify:
          type:
          - "boolean"
          - "null"
          description: "Whether checks over TLS verify the certificate. Defaults to `true`."
        interval:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Time between checks of a healthy node, at least `50ms`. Defaults to `1s`."
        fastInterval:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Time between checks after a failure, at most `interval`. Defaults to `interval`, or `250ms` for `POSTGRESQL` where `interval` and `timeout` allow."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1m"
          description: "Timeout of one check, at most `fastInterval`. Defaults to `500ms`, or `200ms` for `POSTGRESQL` without SQL. An observer extends the timeout of that check to twice the node's recent response time, up to `2s`."
        rise:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Number of fast intervals in which every check must pass for an opinion to become `UP`. At startup, one success is sufficient. Defaults to `2`."
        fall:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Number of consecutive failures for an opinion to become `DOWN`. Defaults to `3`."
        jitter:
          type:
          - "number"
          - "null"
          format: "double"
          maximum: 0.5
          minimum: 0.0
          description: "Fraction of the interval by which a check may run early. Defaults to `0.1`."
        degradedAfter:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1m"
          description: "Response time above which a successful check is degraded. Disabled by default."
        authorization:
          type:
          - "string"
          - "null"
          description: "`Authorization` header of HTTP and HTTPS checks, or the Redis or PostgreSQL password. Responses mask it as `***`. Defaults to none."
        http:
          description: "Options for `HTTP` and `HTTPS` checks."
          oneOf:
          - $ref: "#/components/schemas/HttpCheckPatch"
          - type: "null"
        tcp:
          description: "Options for `TCP` and `TLS` checks."
          oneOf:
          - $ref: "#/components/schemas/TcpCheckPatch"
          - type: "null"
        certificate:
          description: "Certificate expiry thresholds for checks over TLS."
          oneOf:
          - $ref: "#/components/schemas/CertificateCheckPatch"
          - type: "null"
        grpc:
          description: "Options for `GRPC` checks."
          oneOf:
          - $ref: "#/components/schemas/GrpcCheckPatch"
          - type: "null"
        redis:
          description: "Options for `REDIS` checks."
          oneOf:
          - $ref: "#/components/schemas/RedisCheckPatch"
          - type: "null"
        dns:
          description: "Query of `DNS` checks. Required for that type."
          oneOf:
          - $ref: "#/components/schemas/DnsCheckPatch"
          - type: "null"
        heartbeat:
          description: "Options for `HEARTBEAT` checks."
          oneOf:
          - $ref: "#/components/schemas/HeartbeatCheckPatch"
          - type: "null"
        flapDamping:
          description: "Delays the recovery of a node that fails repeatedly. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/FlapDampingPatch"
          - type: "null"
        dependsOn:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 20
          description: "Clusters that the nodes depend on. While one is down, only refused connections count as failed checks. Defaults to none."
        serverName:
          type:
          - "string"
          - "null"
          maxLength: 253
          pattern: "^([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\\.)*[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$"
          description: "Name used for SNI, certificate verification and the `Host` header over TLS. Defaults to the node's host, with `tls.serverName` for the handshake if set."
        postgresql:
          description: "SQL options for `POSTGRESQL` checks. Defaults to none, which requires no credentials."
          oneOf:
          - $ref: "#/components/schemas/PostgresCheckPatch"
          - type: "null"
        regions:
          type:
          - "object"
          - "null"
          additionalProperties:
            oneOf:
            - $ref: "#/components/schemas/RegionalCheckPatch"
            - type: "null"
          maxProperties: 100
          description: "Overrides by region ID. Defaults to none."
      description: "A merge patch of `HealthCheck`. `null` resets a field."
    HeartbeatCheck:
      type: "object"
      properties:
        ttl:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "24h"
          description: "Time without a heartbeat after which the check fails. Defaults to `30s`."
      description: "The settings of a heartbeat check."
    HeartbeatCheckPatch:
      type: "object"
      properties:
        ttl:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "24h"
          description: "Time without a heartbeat after which the check fails. Defaults to `30s`."
      description: "A merge patch of `HeartbeatCheck`. `null` resets a field."
    Hold:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "KEEP_PRIMARY"
          - "KEEP_RUNNING"
          - "EXTERNAL_RESTART"
          - "WRITES_PAUSED"
          - "WRITES_FENCED"
          - "SYNCHRONIZE_SLOTS"
          - "UNKNOWN"
          description: "What is needed or done."
        operation:
          type: "string"
          description: "ID of the operation, whose end releases the hold."
        reason:
          type: "string"
          description: "Human-readable reason."
      description: "What a long operation needs from a cluster, or does to it."
    HostSpec:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Host ID. Optional; must match the path."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Zone ID within the region."
        agent:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the host's agent, as `host:port`."
        address:
          type: "string"
          minLength: 1
          maxLength: 253
          description: "Host name or IP address of the instances. Defaults to the agent's host."
        firstPort:
          type: "integer"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "First of `capacity` consecutive ports assigned to instances. Defaults to `20000`."
        capacity:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Maximum number of instances. 0 prevents new ones. Defaults to `10`."
      required:
      - "agent"
      - "region"
      - "zone"
      description: "The desired state of a machine that runs application instances."
    HostStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version from which this status was computed."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`HEALTHY`: whether every enabled instance on the host is healthy. It does not show whether the agent is reachable."
        instances:
          type: "integer"
          format: "int32"
          description: "The number of instances that run, or are about to run, on the host."
      description: "The observed state of a host."
    HostView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the host."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`."
        spec:
          $ref: "#/components/schemas/HostSpec"
          description: "The declaration, which `PUT` accepts unchanged."
        status:
          $ref: "#/components/schemas/HostStatus"
          description: "The observed state."
      description: "A host and the state of its instances."
    HttpCheck:
      type: "object"
      properties:
        method:
          type: "string"
          enum:
          - "GET"
          - "HEAD"
          description: "Request method. Defaults to `GET`."
        headers:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
          maxProperties: 20
          description: "Request headers, which may include `Host`. The values are shown as `***`. Defaults to none."
        expectedHeaders:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 4096
          maxProperties: 20
          description: "Required response headers and their values. Defaults to none."
        expectedText:
          type: "string"
          minLength: 1
          maxLength: 4096
          description: "Text required in the first 64 KiB of the body, after gzip or deflate is decoded. Defaults to none."
        expectedPattern:
          type: "string"
          minLength: 1
          maxLength: 500
          description: "RE2 expression that must match in the first 64 KiB of the body. Defaults to none."
        expectedJson:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 4096
          maxProperties: 20
          description: "Required values in the body, by the JSONPath of a single value. Numbers and booleans are compared as text. Defaults to none."
      description: "Additional request settings and response assertions for an HTTP or HTTPS check."
    HttpCheckPatch:
      type: "object"
      properties:
        method:
          type:
          - "string"
          - "null"
          enum:
          - "GET"
          - "HEAD"
          - null
          description: "Request method. Defaults to `GET`."
        headers:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
          maxProperties: 20
          description: "Request headers, which may include `Host`. The values are shown as `***`. Defaults to none."
        expectedHeaders:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            maxLength: 4096
          maxProperties: 20
          description: "Required response headers and their values. Defaults to none."
        expectedText:
          type:
          - "string"
          - "null"
          minLength: 1
          maxLength: 4096
          description: "Text required in the first 64 KiB of the body, after gzip or deflate is decoded. Defaults to none."
        expectedPattern:
          type:
          - "string"
          - "null"
          minLength: 1
          maxLength: 500
          description: "RE2 expression that must match in the first 64 KiB of the body. Defaults to none."
        expectedJson:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            maxLength: 4096
          maxProperties: 20
          description: "Required values in the body, by the JSONPath of a single value. Numbers and booleans are compared as text. Defaults to none."
      description: "A merge patch of `HttpCheck`. `null` resets a field."
    HttpClusterPatch:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "HTTP"
          default: "HTTP"
          description: "Selects this type."
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Optional; must match the path."
        routes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Route"
          maxItems: 250
          description: "HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests."
        protocol:
          type:
          - "string"
          - "null"
          enum:
          - "HTTP1"
          - "HTTPS"
          - "H2C"
          - "H2"
          - null
          description: "Protocol from the gateways to the nodes. gRPC requires `H2C` or `H2`. Defaults to `HTTP1`."
        tls:
          description: "Verification of node certificates when `protocol` is `HTTPS` or `H2`."
          oneOf:
          - $ref: "#/components/schemas/NodeTlsPatch"
          - type: "null"
        check:
          description: "Health check. Defaults to an `HTTP` check."
          oneOf:
          - $ref: "#/components/schemas/HealthCheckPatch"
          - type: "null"
        balancing:
          description: "Load balancing settings."
          oneOf:
          - $ref: "#/components/schemas/BalancingPatch"
          - type: "null"
        retries:
          description: "Retry, hedging and timeout settings."
          oneOf:
          - $ref: "#/components/schemas/RetriesPatch"
          - type: "null"
        ejection:
          description: "Outlier detection settings."
          oneOf:
          - $ref: "#/components/schemas/EjectionPatch"
          - type: "null"
        limits:
          description: "Concurrency and size limits, applied by each gateway separately."
          oneOf:
          - $ref: "#/components/schemas/LimitsPatch"
          - type: "null"
        cache:
          description: "Enables response caching in the gateways. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/CacheSettingsPatch"
          - type: "null"
        mirror:
          description: "Mirrors requests to another cluster. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/MirrorSettingsPatch"
          - type: "null"
        drainTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a drain waits for in-flight requests. Defaults to `30s`."
        synchronization:
          description: "Endpoint that must return 200 before a joining node receives traffic. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/SynchronizationHookPatch"
          - type: "null"
        restart:
          description: "Hook that restarts a node in a rolling restart. Defaults to none, so an operator restarts and confirms each node."
          oneOf:
          - $ref: "#/components/schemas/RestartHookPatch"
          - type: "null"
        spares:
          description: "Makes this an N+1 cluster with spare nodes. Defaults to none, so all nodes serve."
          oneOf:
          - $ref: "#/components/schemas/SpareSettingsPatch"
          - type: "null"
        publish:
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/PublicationPatch"
          - type: "null"
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            pattern: "^[A-Za-z0-9._-]{1,63}$"
          maxProperties: 16
          description: "Labels that grants select, and that notifications carry, such as `team: shop`. Defaults to none."
        availability:
          description: "Availability objective, which enables the error budget and its alerts. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/AvailabilityObjectivePatch"
          - type: "null"
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeSpec"
          maxItems: 5000
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
      description: "A merge patch of `HttpClusterSpec`. `null` resets a field."
      required:
      - "type"
    HttpClusterSpec:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "HTTP"
          default: "HTTP"
          description: "Selects this type."
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Optional; must match the path."
        routes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Route"
          maxItems: 250
          description: "HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests."
        protocol:
          type: "string"
          enum:
          - "HTTP1"
          - "HTTPS"
          - "H2C"
          - "H2"
          description: "Protocol from the gateways to the nodes. gRPC requires `H2C` or `H2`. Defaults to `HTTP1`."
        tls:
          $ref: "#/components/schemas/NodeTls"
          description: "Verification of node certificates when `protocol` is `HTTPS` or `H2`."
        check:
          $ref: "#/components/schemas/HealthCheck"
          description: "Health check. Defaults to an `HTTP` check."
        balancing:
          $ref: "#/components/schemas/Balancing"
          description: "Load balancing settings."
        retries:
          $ref: "#/components/schemas/Retries"
          description: "Retry, hedging and timeout settings."
        ejection:
          $ref: "#/components/schemas/Ejection"
          description: "Outlier detection settings."
        limits:
          $ref: "#/components/schemas/Limits"
          description: "Concurrency and size limits, applied by each gateway separately."
        cache:
          $ref: "#/components/schemas/CacheSettings"
          description: "Enables response caching in the gateways. Disabled by default."
        mirror:
          $ref: "#/components/schemas/MirrorSettings"
          description: "Mirrors requests to another cluster. Disabled by default."
        drainTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a drain waits for in-flight requests. Defaults to `30s`."
        synchronization:
          $ref: "#/components/schemas/SynchronizationHook"
          description: "Endpoint that must return 200 before a joining node receives traffic. Defaults to none."
        restart:
          $ref: "#/components/schemas/RestartHook"
          description: "Hook that restarts a node in a rolling restart. Defaults to none, so an operator restarts and confirms each node."
        spares:
          $ref: "#/components/schemas/SpareSettings"
          description: "Makes this an N+1 cluster with spare nodes. Defaults to none, so all nodes serve."
        publish:
          $ref: "#/components/schemas/Publication"
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            pattern: "^[A-Za-z0-9._-]{1,63}$"
          maxProperties: 16
          description: "Labels that grants select, and that notifications carry, such as `team: shop`. Defaults to none."
        availability:
          $ref: "#/components/schemas/AvailabilityObjective"
          description: "Availability objective, which enables the error budget and its alerts. Defaults to none."
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeSpec"
          maxItems: 5000
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
      required:
      - "type"
      description: "A cluster of interchangeable HTTP servers, all of which serve unless they are spares."
    IncidentView:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Incident ID, formed from the cluster ID and the start in UTC, such as `db-20260301-120000`."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        state:
          type: "string"
          enum:
          - "ONGOING"
          - "RESOLVED"
          description: "`ONGOING` until the cluster is seen to be available again."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Estimated start of the outage."
        endedAt:
          type: "string"
          format: "date-time"
          description: "Estimated end. Absent while it is ongoing."
        outage:
          type: "string"
          example: "500ms"
          description: "Time for which writes or most requests failed, up to the last observation. Excludes `preparation`."
        uncertainty:
          type: "string"
          example: "500ms"
          description: "The most by which `outage` can differ from the true time."
        preparation:
          type: "string"
          example: "500ms"
          description: "Time from the request for a switchover or manual failover until writes stopped. Absent otherwise."
        cause:
          type: "string"
          description: "The component at fault, and what was seen of it."
        impact:
          type: "string"
          description: "Human-readable effect on clients."
        failedRequests:
          type: "integer"
          format: "int64"
          description: "Number of requests that failed. 0 for PostgreSQL."
        failovers:
          type: "array"
          items:
            type: "string"
          description: "IDs of the failovers and switchovers during the outage."
        actions:
          type: "array"
          items:
            $ref: "#/components/schemas/JournalEventView"
          description: "What Holdfast and operators did and saw around the outage, oldest first, as far as the journal still has it. At most 200 events. Empty in lists."
      description: "An outage of a cluster, with or without a failover."
    InitdbOptions:
      type: "object"
      properties:
        locale:
          type: "string"
          pattern: "^[A-Za-z][A-Za-z0-9_.@=;-]{0,99}$"
          description: "Name of the locale, such as `en_US.UTF-8` for `LIBC`, `de-DE` for `ICU`, or `C.UTF-8` for `BUILTIN`. It must be available on every node."
        localeProvider:
          type: "string"
          enum:
          - "LIBC"
          - "ICU"
          - "BUILTIN"
          description: "Library that sorts and classifies text. `ICU` requires PostgreSQL 15, and `BUILTIN` PostgreSQL 17. Defaults to `LIBC`."
      required:
      - "locale"
      description: "The locale with which a cluster is initialized, and which its databases inherit."
    InitdbOptionsPatch:
      type: "object"
      properties:
        locale:
          type:
          - "string"
          - "null"
          pattern: "^[A-Za-z][A-Za-z0-9_.@=;-]{0,99}$"
          description: "Name of the locale, such as `en_US.UTF-8` for `LIBC`, `de-DE` for `ICU`, or `C.UTF-8` for `BUILTIN`. It must be available on every node."
        localeProvider:
          type:
          - "string"
          - "null"
          enum:
          - "LIBC"
          - "ICU"
          - "BUILTIN"
          - null
          description: "Library that sorts and classifies text. `ICU` requires PostgreSQL 15, and `BUILTIN` PostgreSQL 17. Defaults to `LIBC`."
      description: "A merge patch of `InitdbOptions`. `null` resets a field."
    JobProgress:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that runs the job."
        phase:
          type: "string"
          description: "Human-readable phase."
        percent:
          type: "integer"
          format: "int32"
          description: "Progress of the phase, from 0 to 100, if known."
      description: "A job that is running."
    JournalEventView:
      type: "object"
      properties:
        revision:
          type: "integer"
          format: "int64"
          example: 42
          description: "Position in the journal. Revisions are consecutive and in commit order."
        at:
          type: "string"
          format: "date-time"
          description: "Time of the event."
        type:
          type: "string"
          description: "Event type. Clients must tolerate types that are not listed."
          x-extensible-enum:
          - "REGION_DECLARED"
          - "REGION_DELETED"
          - "CLUSTER_DECLARED"
          - "CLUSTER_DELETED"
          - "NODE_DECLARED"
          - "NODE_DELETED"
          - "NODE_ADMIN_STATE_CHANGED"
          - "NODE_SYNCHRONIZED"
          - "NODE_BECAME_HEALTHY"
          - "NODE_BECAME_DEGRADED"
          - "NODE_BECAME_UNHEALTHY"
          - "NODE_HEALTH_BECAME_UNKNOWN"
          - "OBSERVER_BECAME_ISOLATED"
          - "OBSERVER_REJOINED"
          - "OBSERVER_LOST"
          - "OPERATION_STARTED"
          - "OPERATION_STEP_STARTED"
          - "OPERATION_STEP_COMPLETED"
          - "OPERATION_STEP_FAILED"
          - "OPERATION_WAITING_FOR_OPERATOR"
          - "OPERATION_CANCEL_REQUESTED"
          - "OPERATION_SUCCEEDED"
          - "OPERATION_FAILED"
          - "OPERATION_CANCELLED"
          - "CLUSTER_BOOTSTRAPPED"
          - "PRIMARY_SUSPECTED"
          - "PRIMARY_SUSPICION_CLEARED"
          - "PRIMARY_STOPPED"
          - "PRIMARY_RESTARTED"
          - "FAILOVER_STARTED"
          - "FAILOVER_PROMOTING"
          - "PRIMARY_CHANGED"
          - "FAILOVER_VERIFYING"
          - "FAILOVER_RECOVERING"
          - "FAILOVER_COMPLETED"
          - "FAILOVER_CANCELLED"
          - "FAILOVER_ABORTED"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_REJECTED"
          - "FAILOVERS_ACKNOWLEDGED"
          - "FAILOVER_PAUSED"
          - "FAILOVER_RESUMED"
          - "SWITCHOVER_SCHEDULED"
          - "SWITCHOVER_UNSCHEDULED"
          - "REPLICATION_CHANGED"
          - "HOLDS_CHANGED"
          - "NODE_CLONED"
          - "ENDPOINTS_PUBLISHED"
          - "ENDPOINTS_WITHDRAWN"
          - "PUBLICATION_FAILED"
          - "PUBLICATION_RECOVERED"
          - "NODE_CLONE_REQUESTED"
          - "NODE_RESTART_REQUESTED"
          - "NODE_RESTARTED"
          - "NODE_RESTART_ABORTED"
          - "PARAMETERS_ROLLOUT_STARTED"
          - "PARAMETERS_ROLLOUT_WAITING"
          - "PARAMETERS_ROLLED_OUT"
          - "PARAMETERS_REJECTED"
          - "CONFIGURATION_RELOADED"
          - "DRIFT_DETECTED"
          - "REPLICATION_SLOT_LOST"
          - "DURABILITY_RESTORED"
          - "DURABILITY_DEGRADED"
          - "READINESS_CHANGED"
          - "DATA_LOSS_MEASURED"
          - "FORMER_PRIMARY_REJOINED"
          - "CONSISTENCY_CHECKED"
          - "CONSISTENCY_CHECK_FAILED"
          - "HOOK_CALLED"
          - "HOOK_FAILED"
          - "SPARE_ACTIVATED"
          - "SPARE_RELEASED"
          - "NODE_REJOINED"
          - "SPARES_EXHAUSTED"
          - "SPARES_SUFFICIENT"
          - "NODE_REQUESTS_FAILING"
          - "NODE_REQUESTS_CLEARED"
          - "CACHE_PURGED"
          - "ROUTING_CONTROL_CHANGED"
          - "SAFETY_RULE_DECLARED"
          - "SAFETY_RULE_DELETED"
          - "STANDBY_CATCHING_UP"
          - "HOST_DECLARED"
          - "HOST_DELETED"
          - "APPLICATION_DECLARED"
          - "APPLICATION_RESUMED"
          - "APPLICATION_DELETED"
          - "DEPLOYMENT_STARTED"
          - "DEPLOYMENT_CHANGED"
          - "DEPLOYMENT_SUCCEEDED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_ABORTED"
          - "DEPLOYMENT_SUPERSEDED"
          - "INSTANCES_CHANGED"
          - "REGION_FAILED"
          - "CLUSTER_FAILED_IN_REGION"
          - "REGION_FAILOVER_SKIPPED"
          - "EVACUATION_STARTED"
          - "EVACUATION_CHANGED"
          - "EVACUATION_ENDED"
          - "NODES_DISCOVERED"
          - "POOLERS_PAUSED"
          - "POOLER_PAUSE_FAILED"
          - "RESTORE_CUTOVER_STARTED"
          - "RESTORE_CUTOVER_CANCELED"
          - "CLUSTER_RESTORED"
        actor:
          type: "string"
          description: "User or service that caused the event."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Affected region, if any."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Affected cluster, if any."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Affected node, if any."
        message:
          type: "string"
          description: "Human-readable summary."
        evidence:
          type: "object"
          additionalProperties: {}
          description: "Supporting data. The keys depend on the event type."
        traceId:
          type: "string"
          description: "Trace ID of the request that caused the event."
      description: "The representation of a journal event in the API and in webhooks."
    LatencyHistogram:
      type: "object"
      properties:
        counts:
          type: "array"
          items:
            type: "integer"
            format: "int64"
          description: "Number of responses in each bucket. Bucket `i` ends at 2^(i/4) ms. Empty buckets at the end are omitted."
      description: "The distribution of response times."
    Limits:
      type: "object"
      properties:
        nodeRequests:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Maximum in-flight requests per node. A node at its limit is skipped. Unlimited by default."
        clusterRequests:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Maximum in-flight requests to the cluster. Excess requests receive 503. Unlimited by default."
        bodySize:
          type: "integer"
          format: "int64"
          minimum: 1
          description: "Maximum request body, in bytes. Larger requests receive 413. Defaults to the gateway's setting."
        streamIdleTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "24h"
          description: "Time for which a node may send no data during a response before the response is aborted. By default, only `holdfast.gateway.limits.stream-idle-timeout` applies."
        nodeRate:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Capacity of one node in requests per second. Used for evacuations and scaling; not enforced. Unset by default."
      description: "Per-gateway limits on request size and on in-flight requests, including response bodies and WebSockets."
    LimitsPatch:
      type: "object"
      properties:
        nodeRequests:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Maximum in-flight requests per node. A node at its limit is skipped. Unlimited by default."
        clusterRequests:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Maximum in-flight requests to the cluster. Excess requests receive 503. Unlimited by default."
        bodySize:
          type:
          - "integer"
          - "null"
          format: "int64"
          minimum: 1
          description: "Maximum request body, in bytes. Larger requests receive 413. Defaults to the gateway's setting."
        streamIdleTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "24h"
          description: "Time for which a node may send no data during a response before the response is aborted. By default, only `holdfast.gateway.limits.stream-idle-timeout` applies."
        nodeRate:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Capacity of one node in requests per second. Used for evacuations and scaling; not enforced. Unset by default."
      description: "A merge patch of `Limits`. `null` resets a field."
    Listeners:
      type: "object"
      properties:
        readWrite:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Port that routes to the primary. Defaults to none."
        readOnly:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Port that routes to healthy standbys within `maximumLag`. Defaults to none."
        holdTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "10m"
          description: "Time that a new connection waits for a primary. Defaults to `30s`."
        connectTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1m"
          description: "Timeout of one connection attempt to a node. Defaults to `1s`."
        idleTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "168h"
          description: "Time after which an idle connection is closed. `0s` disables it. Defaults to `0s`."
        maxConnections:
          type: "integer"
          format: "int32"
          maximum: 100000
          minimum: 1
          description: "Maximum connections per gateway, including waiting ones. Defaults to `1000`."
        maximumLag:
          type: "integer"
          format: "int64"
          minimum: 0
          description: "Maximum WAL lag of a standby for read-only connections, in bytes. Defaults to `16777216`."
        proxyProtocol:
          type: "string"
          enum:
          - "V1"
          - "V2"
          description: "PROXY protocol version sent to the nodes. Disabled by default."
      description: "The TCP ports on every gateway that route to a PostgreSQL cluster."
    ListenersPatch:
      type: "object"
      properties:
        readWrite:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Port that routes to the primary. Defaults to none."
        readOnly:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Port that routes to healthy standbys within `maximumLag`. Defaults to none."
        holdTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "10m"
          description: "Time that a new connection waits for a primary. Defaults to `30s`."
        connectTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1m"
          description: "Timeout of one connection attempt to a node. Defaults to `1s`."
        idleTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "168h"
          description: "Time after which an idle connection is closed. `0s` disables it. Defaults to `0s`."
        maxConnections:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100000
          minimum: 1
          description: "Maximum connections per gateway, including waiting ones. Defaults to `1000`."
        maximumLag:
          type:
          - "integer"
          - "null"
          format: "int64"
          minimum: 0
          description: "Maximum WAL lag of a standby for read-only connections, in bytes. Defaults to `16777216`."
        proxyProtocol:
          type:
          - "string"
          - "null"
          enum:
          - "V1"
          - "V2"
          - null
          description: "PROXY protocol version sent to the nodes. Disabled by default."
      description: "A merge patch of `Listeners`. `null` resets a field."
    MasterSwitchRequest:
      type: "object"
      properties:
        state:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "New state. The rule's routing controls can change only while it is `ON`."
        reason:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal."
      required:
      - "state"
      description: "A request to set the master switch of a safety rule."
    MemberState:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        health:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
          description: "Verdict of the observer quorum."
        postgres:
          type: "string"
          enum:
          - "ABSENT"
          - "STOPPED"
          - "STARTING"
          - "UP"
          - "RUNNING"
          - "FENCED"
          - "CRASHED"
          description: "PostgreSQL state. Absent if the agent was unreachable."
        role:
          type: "string"
          enum:
          - "PRIMARY"
          - "STANDBY"
          description: "Replication role. Absent if the agent was unreachable."
        position:
          $ref: "#/components/schemas/WalPosition"
          description: "Timeline and flush LSN, if known."
        following:
          type: "boolean"
          description: "Whether the node streams from the new primary."
      description: "The state of a node after a failover."
    MirrorSettings:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster that receives the mirrored requests. Its responses are discarded."
        percent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Percentage of requests mirrored. Defaults to `100`."
      required:
      - "cluster"
      description: "The request mirroring settings of a cluster."
    MirrorSettingsPatch:
      type: "object"
      properties:
        cluster:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster that receives the mirrored requests. Its responses are discarded."
        percent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Percentage of requests mirrored. Defaults to `100`."
      description: "A merge patch of `MirrorSettings`. `null` resets a field."
    NodeConditions:
      type: "object"
      properties:
        writesStalledFor:
          type: "string"
          example: "500ms"
          description: "Time for which storage has completed no write. Absent until the agent's write timeout has passed."
        applyDelay:
          type: "string"
          example: "500ms"
          description: "Value of `recovery_min_apply_delay`."
        logicalSlots:
          type: "array"
          items:
            type: "string"
          description: "Logical replication slots that the node has as the primary, or would keep if it were promoted."
        commandFailure:
          type: "string"
          description: "Error of a command that has failed repeatedly. Absent if there is none."
        problems:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeProblem"
          description: "Problems that the agent currently detects. Each is a readiness condition and fires `NODE_PROBLEM`."
        confirmed:
          $ref: "#/components/schemas/WalPosition"
          description: "Highest WAL position that the agent has seen the synchronous quorum confirm to this node as the primary."
        diskUsedPercent:
          type: "integer"
          format: "int32"
          description: "Usage of the file system of the data or the WAL, whichever is fuller. Absent if unknown."
        positionUnknownFor:
          type: "string"
          example: "500ms"
          description: "Time for which the agent has seen no running server with a known WAL position. Zero if it sees one."
        subscriptions:
          type: "array"
          items:
            type: "string"
          description: "Names of the enabled logical replication subscriptions."
        replicationSlots:
          type: "array"
          items:
            $ref: "#/components/schemas/ReplicationSlot"
          description: "Persistent replication slots of the server, sorted by name. Absent, rather than empty, if they could not be read."
        writeEvidence:
          $ref: "#/components/schemas/WriteEvidence"
          description: "What the agent has seen of the ability to commit."
      description: "Conditions on a node that health checks do not see, and that affect failover."
    NodeFailureHint:
      type: "object"
      properties:
        failures:
          type: "integer"
          format: "int32"
          description: "Number of failures since the last hint."
        lastFailure:
          type: "string"
          description: "The kind of the last failure, such as `refused`, `unreachable` or `status-503`."
      description: "What a gateway tells the observers about a node whose requests fail."
    NodeHealthView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        status:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
          description: "Current verdict. `UNKNOWN` without a quorum."
        decided:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
          description: "Last verdict of a quorum, which routing uses while `status` is `UNKNOWN`."
        degraded:
          type: "boolean"
          description: "Whether the observers consider the node degraded, which reduces it to a tenth of its traffic share."
        incarnation:
          type: "integer"
          format: "int64"
          description: "Incarnation number. The node must synchronize in its current incarnation before it receives traffic."
        since:
          type: "string"
          format: "date-time"
          description: "Time of the last verdict change."
        rule:
          type: "string"
          description: "Human-readable decision rule."
        reason:
          type: "string"
          description: "Human-readable result of applying the rule."
        quorum:
          type: "integer"
          format: "int32"
          description: "Number of observers that must agree."
        nextDeadline:
          type: "string"
          format: "date-time"
          description: "Latest time at which the verdict changes if every further check contradicts it."
        dampedUntil:
          type: "string"
          format: "date-time"
          description: "Time until which a flapping node must pass every check. An upper bound if the responding observer does not check the node."
        lostDependency:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster in `check.dependsOn` that is down. While present, only refused connections count as failed checks."
        observers:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeHealthViewObserverEvidence"
          description: "Opinion and evidence of each observer."
      description: "The health verdict on a node and the evidence for it."
    NodeHealthViewObserverEvidence:
      type: "object"
      properties:
        observer:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Observer ID."
        location:
          type: "string"
          description: "Location from which the observer runs its checks."
        live:
          type: "boolean"
          description: "Whether the observer has sent a recent heartbeat."
        isolated:
          type: "boolean"
          description: "Whether the observer considers itself cut off from the network."
        votes:
          type: "boolean"
          description: "Whether the observer's opinions count, which requires that it is live and not isolated."
        opinion:
          type: "string"
          enum:
          - "UP"
          - "DOWN"
          description: "This observer's opinion of the node, if it has one."
        since:
          type: "string"
          format: "date-time"
          description: "Time of the last opinion change."
        evidence:
          $ref: "#/components/schemas/ProbeResult"
          description: "Check that changed the opinion."
        lastProbe:
          $ref: "#/components/schemas/ProbeResult"
          description: "Latest check. Present only for the observer that served this request."
      description: "The opinion and evidence of one observer."
    NodeOperationRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          maxLength: 400
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal. Required with `force`."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1d"
          description: "Time to wait for in-flight requests or, when enabling, for the node to receive traffic. Defaults to the cluster's `drainTimeout`, or `holdfast.operations.healthy-timeout` (`2m`) when enabling."
      description: "Options for an operation on one node."
    NodeParameters:
      type: "object"
      properties:
        digest:
          type: "string"
          description: "Digest of the configured parameters. Empty during a change."
        rejected:
          $ref: "#/components/schemas/NodeParametersRejectedParameters"
          description: "Latest parameters with which the server could not run. Absent once others have been applied."
        pendingRestart:
          type: "array"
          items:
            type: "string"
          description: "Declared parameters that take effect only after a restart."
        hotStandbyLimits:
          type: "object"
          additionalProperties:
            type: "integer"
            format: "int64"
          description: "Current values of the parameters that must not be lower on a standby than on the primary, such as `max_connections`. Empty if the server does not respond."
        overridden:
          type: "array"
          items:
            type: "string"
          description: "Declared parameters that another setting, such as `ALTER SYSTEM`, overrides for all sessions, each with its source. Empty if the server does not respond."
        overriddenInSessions:
          type: "array"
          items:
            type: "string"
          description: "Declared parameters that some roles or databases override, at most 100. They do not hold up a rollout. Empty if the server does not respond."
        undeclaredPendingRestart:
          type: "array"
          items:
            type: "string"
          description: "Other parameters that take effect only after a restart, such as those changed with `ALTER SYSTEM`. Holdfast does not restart the server for them. Absent if there are none."
      description: "The status of the declared parameters on a node's server."
    NodeParametersRejectedParameters:
      type: "object"
      properties:
        digest:
          type: "string"
          description: "Digest of the rejected parameter set."
        reason:
          type: "string"
          description: "Error reported by PostgreSQL."
      description: "Parameters that were rolled back."
    NodePatch:
      type: "object"
      properties:
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID. Required inside a cluster declaration; otherwise optional and must match the path."
        cluster:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Required when the node is declared on its own."
        region:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        zone:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Zone ID within the region."
        address:
          type:
          - "string"
          - "null"
          example: "10.0.0.7:8080"
          description: "Address of the node, as `host:port`."
        weight:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Traffic share relative to the other nodes. 0 receives no traffic. Defaults to `1`."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            maxLength: 253
          maxProperties: 64
          description: "Key-value labels that routes can select. Defaults to none."
        adminState:
          type:
          - "string"
          - "null"
          enum:
          - "ENABLED"
          - "DRAINING"
          - "MAINTENANCE"
          - null
          description: "Administrative state. Defaults to the current state, or `ENABLED` for a new node."
        agent:
          type:
          - "string"
          - "null"
          example: "10.0.0.7:8080"
          description: "Address of the node's agent, as `host:port`. Required for PostgreSQL nodes only."
        priority:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Promotion priority. Higher values are preferred. Defaults to `100`."
        nofailover:
          type:
          - "boolean"
          - "null"
          description: "Excludes the node from promotion. Defaults to `false`."
        spare:
          type:
          - "boolean"
          - "null"
          description: "Makes the node a spare of an N+1 cluster. Defaults to `false`."
        tier:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 9
          minimum: 0
          description: "Traffic tier. A higher tier receives traffic only when lower tiers have too few available nodes. Defaults to `0`."
      description: "A merge patch of `NodeSpec`. `null` resets a field."
    NodeProblem:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "MISCONFIGURED"
          - "CONNECTIONS_EXHAUSTED"
          - "AUDIT_FAILED"
          - "AHEAD_OF_PRIMARY"
          - "DRIFT"
          - "STORAGE_STALLED"
          - "COMMAND_FAILING"
          - "REPLICATION_SLOT"
          - "DATA_MISSING"
          - "TASK_FAILING"
          - "CLOCK_SKEW"
          - "UNKNOWN"
          description: "Kind of problem."
        description:
          type: "string"
          description: "What the agent found, as a phrase that follows the node ID. Contains no secret, and is one line of at most 1,000 characters."
      description: "A current problem that a node's agent has detected."
    NodeSpec:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID. Required inside a cluster declaration; otherwise optional and must match the path."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Required when the node is declared on its own."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Zone ID within the region."
        address:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the node, as `host:port`."
        weight:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Traffic share relative to the other nodes. 0 receives no traffic. Defaults to `1`."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 253
          maxProperties: 64
          description: "Key-value labels that routes can select. Defaults to none."
        adminState:
          type: "string"
          enum:
          - "ENABLED"
          - "DRAINING"
          - "MAINTENANCE"
          description: "Administrative state. Defaults to the current state, or `ENABLED` for a new node."
        agent:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the node's agent, as `host:port`. Required for PostgreSQL nodes only."
        priority:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Promotion priority. Higher values are preferred. Defaults to `100`."
        nofailover:
          type: "boolean"
          description: "Excludes the node from promotion. Defaults to `false`."
        spare:
          type: "boolean"
          description: "Makes the node a spare of an N+1 cluster. Defaults to `false`."
        tier:
          type: "integer"
          format: "int32"
          maximum: 9
          minimum: 0
          description: "Traffic tier. A higher tier receives traffic only when lower tiers have too few available nodes. Defaults to `0`."
      required:
      - "address"
      - "region"
      - "zone"
      description: "The desired state of a node, declared within its cluster or on its own."
    NodeStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version from which this status was computed; gateways apply it later."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`READY`: whether the node is healthy and receives traffic, and otherwise why not."
        role:
          type: "string"
          enum:
          - "ACTIVE"
          - "PRIMARY"
          - "STANDBY"
          - "SPARE"
          description: "The current role in the cluster."
        adminState:
          type: "string"
          enum:
          - "ENABLED"
          - "DRAINING"
          - "MAINTENANCE"
          description: "The state that an operator or an operation last set."
        phase:
          type: "string"
          enum:
          - "SYNCHRONIZING"
          - "SERVING"
          description: "`SYNCHRONIZING` until the node may receive traffic."
        health:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
          description: "The verdict of the observers."
        degraded:
          type: "boolean"
          description: "Whether the observers consider the node degraded; gateways then give it 10% of its share."
        healthSince:
          type: "string"
          format: "date-time"
          description: "When the verdict last changed; absent if there is no verdict."
        takesTraffic:
          type: "boolean"
          description: "Whether traffic is routed to the node, which follows the last decided verdict even while the health is `UNKNOWN`; a gateway may have ejected it."
      description: "The observed state of a node."
    NodeTls:
      type: "object"
      properties:
        serverName:
          type: "string"
          maxLength: 253
          pattern: "^([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\\.)*[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$"
          description: "Name sent as SNI. Certificates must match it or the host of the node's address. Defaults to that host."
        verify:
          type: "boolean"
          description: "Whether to verify the certificate chain and name. Defaults to `true`."
        ca:
          type: "string"
          maxLength: 65536
          description: "Trusted CA certificates in PEM format. Defaults to the JVM's trust store."
        clientBundle:
          type: "string"
          pattern: "^client-[a-z0-9-]{1,56}$"
          description: "Name of the Spring SSL bundle with the client certificate for nodes, which must start with `client-`. Not for poolers. Defaults to none."
      description: "Defines how a server is verified: a node of a cluster whose protocol uses TLS, or a pooler."
    NodeTlsPatch:
      type: "object"
      properties:
        serverName:
          type:
          - "string"
          - "null"
          maxLength: 253
          pattern: "^([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?\\.)*[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$"
          description: "Name sent as SNI. Certificates must match it or the host of the node's address. Defaults to that host."
        verify:
          type:
          - "boolean"
          - "null"
          description: "Whether to verify the certificate chain and name. Defaults to `true`."
        ca:
          type:
          - "string"
          - "null"
          maxLength: 65536
          description: "Trusted CA certificates in PEM format. Defaults to the JVM's trust store."
        clientBundle:
          type:
          - "string"
          - "null"
          pattern: "^client-[a-z0-9-]{1,56}$"
          description: "Name of the Spring SSL bundle with the client certificate for nodes, which must start with `client-`. Not for poolers. Defaults to none."
      description: "A merge patch of `NodeTls`. `null` resets a field."
    NodeTrafficView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        takesTraffic:
          type: "boolean"
          description: "Whether the routing table allows new requests to the node."
        inFlight:
          type: "integer"
          format: "int32"
          description: "Number of in-flight requests and open connections."
        responses:
          type: "integer"
          format: "int64"
          description: "Cumulative number of attempts that received response headers or failed."
        errors:
          type: "integer"
          format: "int64"
          description: "Cumulative number of those attempts with a 5xx status, a gRPC server fault, no response or a broken body. A stream can become an error long after it was counted in `responses`."
        latency:
          $ref: "#/components/schemas/LatencyHistogram"
          description: "Cumulative distribution of the time until a response other than an error ended or its client disconnected, or until the headers of an event stream or upgraded connection. It also includes attempts that were abandoned after an unusually long wait, which are not in `responses`."
        ejected:
          type: "boolean"
          description: "Whether this gateway has ejected the node."
        clientErrors:
          type: "integer"
          format: "int64"
          description: "Cumulative number of responses with a 4xx status."
      description: "The traffic that one gateway has forwarded to one node."
    NodeView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the node."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`."
        spec:
          $ref: "#/components/schemas/NodeSpec"
          description: "The declaration, which `PUT` accepts unchanged; it omits `adminState`, which `PUT` then keeps."
        status:
          $ref: "#/components/schemas/NodeStatus"
          description: "The observed state."
      description: "A node and its state."
    NodeZoneRequest:
      type: "object"
      properties:
        zone:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Zone ID within the node's region."
      required:
      - "zone"
      description: "The zone in which an agent runs."
    ObserverView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Observer ID."
        location:
          type: "string"
          description: "Location from which the observer runs its checks."
        live:
          type: "boolean"
          description: "Whether the observer has sent a recent heartbeat."
        isolated:
          type: "boolean"
          description: "Whether the observer considers itself cut off from the network."
        votes:
          type: "boolean"
          description: "Whether the observer's opinions count, which requires that it is live and not isolated."
        declaredObservers:
          type: "integer"
          format: "int32"
          description: "Total number of observers in this observer's configuration."
        heartbeatAt:
          type: "string"
          format: "date-time"
          description: "Time of the last heartbeat."
      description: "The API representation of an observer."
    OperationPlanView:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "DRAIN"
          - "MAINTENANCE"
          - "ENABLE"
          - "ROLLING_RESTART"
          - "RESTART"
          description: "Operation type."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Target node. Absent for an operation on a cluster."
        parameters:
          type: "object"
          additionalProperties: {}
          description: "Options that the operation would use."
        steps:
          type: "array"
          items:
            $ref: "#/components/schemas/OperationPlanViewPlannedStep"
          description: "Planned steps in execution order."
      description: "The plan of an operation, returned by a dry run."
    OperationPlanViewPlannedStep:
      type: "object"
      properties:
        kind:
          type: "string"
          description: "Action, such as `drain`."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Target node, if any."
      description: "One step of a plan."
    OperationView:
      type: "object"
      properties:
        id:
          type: "string"
          format: "uuid"
          description: "Operation ID."
        type:
          type: "string"
          description: "Operation type, such as `DRAIN`, `MAINTENANCE`, `ENABLE`, `ROLLING_RESTART`, `BACKUP` or `RESTORE`."
        subject:
          type: "string"
          description: "Kind and name of the resource that it acts on, such as `cluster/shop` or `dr-plan/lose-eu`."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Absent if the operation does not act on a cluster."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Target node. Absent for an operation on a cluster."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "WAITING_FOR_OPERATOR"
          - "CANCELLING"
          - "SUCCEEDED"
          - "FAILED"
          - "CANCELLED"
          description: "Current state. `WAITING_FOR_OPERATOR` requires a confirmation."
        progressPercent:
          type: "integer"
          format: "int32"
          description: "Percentage of steps completed."
        cancellable:
          type: "boolean"
          description: "Whether the operation can be canceled now."
        parameters:
          type: "object"
          additionalProperties: {}
          description: "Options with which the operation was started."
        steps:
          type: "array"
          items:
            $ref: "#/components/schemas/OperationViewStep"
          description: "Steps in execution order."
        startedBy:
          type: "string"
          description: "User or service that started it."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End time. Absent until it has ended."
        outcome:
          type: "string"
          description: "Human-readable result."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
      description: "The API representation of an operation."
    OperationViewStep:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Step ID, unique within the operation."
        kind:
          type: "string"
          description: "Action, such as `drain`."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Target node, if any."
        state:
          type: "string"
          enum:
          - "PENDING"
          - "RUNNING"
          - "SUCCEEDED"
          - "FAILED"
          - "SKIPPED"
          description: "Current state of the step."
        awaitingApproval:
          type: "boolean"
          description: "Whether the step waits for a confirmation."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time. Absent until the step starts."
        endedAt:
          type: "string"
          format: "date-time"
          description: "End time. Absent until it has ended."
        detail:
          type: "string"
          description: "Human-readable progress."
      description: "One step of an operation."
    OwnershipView:
      type: "object"
      properties:
        kind:
          type: "string"
          description: "`region`, `cluster` or `dr-plan`."
        id:
          type: "string"
          description: "The ID of the resource."
        owner:
          type: "string"
          description: "The set of manifests that declares the resource, and may prune it."
      description: "A resource that was declared with an owner."
    PageAlertRuleView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/AlertRuleView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageAlertView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/AlertView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageApplicationView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/ApplicationView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageAvailabilityView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/AvailabilityView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageBackup:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/Backup"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageClusterView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/ClusterView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageDeploymentView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/DeploymentView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageDrPlanView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/DrPlanView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageDrillReport:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/DrillReport"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageEvacuationView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/EvacuationView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageFailoverReport:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverReport"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageGatewayNodeView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/GatewayNodeView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageHostView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/HostView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageIncidentView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/IncidentView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageJournalEventView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/JournalEventView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageNodeView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageOperationView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/OperationView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageOwnershipView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/OwnershipView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageReceiverView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/ReceiverView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageRegionView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/RegionView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageRiskView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/RiskView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageRoutingControlView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/RoutingControlView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageSafetyRuleView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/SafetyRuleView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageSilence:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/Silence"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    PageTokenView:
      type: "object"
      properties:
        items:
          type: "array"
          items:
            $ref: "#/components/schemas/TokenView"
          description: "Items on this page."
        next:
          type: "string"
          description: "Cursor to send as `after` for the next page. Absent on the last page."
      description: "One page of a list."
    ParametersView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        declared:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Declared PostgreSQL parameters, by name."
        rollout:
          $ref: "#/components/schemas/ParametersViewParameterRollout"
          description: "Progress of applying the parameters, if any were declared."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/ParametersViewNodeParameterStatus"
          description: "Parameter state of each node."
      description: "The parameter status of the servers in a PostgreSQL cluster."
    ParametersViewNodeParameterStatus:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        current:
          type: "boolean"
          description: "Whether exactly the declared parameters are configured and in effect."
        parameters:
          $ref: "#/components/schemas/NodeParameters"
          description: "State reported by the agent. Absent if it is unreachable."
        error:
          type: "string"
          description: "Error from contacting the node's agent. Absent if it responded."
      description: "The parameter status of one server."
    ParametersViewParameterRollout:
      type: "object"
      properties:
        stage:
          type: "string"
          enum:
          - "RUNNING"
          - "DONE"
          - "STOPPED"
          description: "Its progress."
        detail:
          type: "string"
          description: "Why it was stopped, or the restart or override that it last waited for; otherwise empty."
      description: "The rollout of the declared parameters to the servers."
    PauseRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          maxLength: 1000
          description: "Reason for the pause, shown to other operators."
      required:
      - "reason"
      description: "A request to pause automatic failover."
    PauseStatus:
      type: "object"
      properties:
        by:
          type: "string"
          description: "Caller who paused automatic failover."
        reason:
          type: "string"
          description: "Reason that the caller gave."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the pause."
      description: "A pause of automatic failover."
    PauseView:
      type: "object"
      properties:
        paused:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Global pause, if any. Clusters can also be paused individually."
      description: "The state of the global pause of automatic failover."
    PgBackRestOptions:
      type: "object"
      properties:
        stanza:
          type: "string"
          pattern: "^[A-Za-z0-9][A-Za-z0-9_.-]{0,62}$"
          description: "Name under which the repositories store the cluster. Defaults to the cluster's ID."
        archiveAsync:
          type: "boolean"
          description: "Whether waiting WAL segments are uploaded in parallel. WAL is never dropped. Defaults to `false`."
        compressType:
          type: "string"
          enum:
          - "NONE"
          - "BZ2"
          - "GZ"
          - "LZ4"
          - "ZST"
          description: "Compression of new backups and WAL. Defaults to `ZST`."
        compressLevel:
          type: "integer"
          format: "int32"
          maximum: 9
          minimum: 1
          description: "Compression level. Defaults to `1`."
      description: "The pgBackRest options that a declaration may set."
    PgBackRestOptionsPatch:
      type: "object"
      properties:
        stanza:
          type:
          - "string"
          - "null"
          pattern: "^[A-Za-z0-9][A-Za-z0-9_.-]{0,62}$"
          description: "Name under which the repositories store the cluster. Defaults to the cluster's ID."
        archiveAsync:
          type:
          - "boolean"
          - "null"
          description: "Whether waiting WAL segments are uploaded in parallel. WAL is never dropped. Defaults to `false`."
        compressType:
          type:
          - "string"
          - "null"
          enum:
          - "NONE"
          - "BZ2"
          - "GZ"
          - "LZ4"
          - "ZST"
          - null
          description: "Compression of new backups and WAL. Defaults to `ZST`."
        compressLevel:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 9
          minimum: 1
          description: "Compression level. Defaults to `1`."
      description: "A merge patch of `PgBackRestOptions`. `null` resets a field."
    Pooler:
      type: "object"
      properties:
        address:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Host and port of PgBouncer. A host name stands for all addresses that it resolves to."
        user:
          type: "string"
          pattern: "^[A-Za-z0-9_.-]{1,63}$"
          description: "One of PgBouncer's `admin_users`."
        password:
          type: "string"
          description: "Password of the user. Returned as `***`, which keeps the password stored for the same address."
        databases:
          type: "array"
          items:
            type: "string"
            pattern: "^[A-Za-z0-9_.-]{1,63}$"
          minItems: 1
          maxItems: 20
          description: "Names of the PgBouncer databases that lead to the cluster's read-write listener."
        tls:
          $ref: "#/components/schemas/NodeTls"
          description: "Requires TLS. By default, TLS is used without verification if PgBouncer offers it."
      required:
      - "address"
      - "databases"
      - "user"
      description: "A PgBouncer that connects to the cluster's read-write listener, and is paused during a switchover."
    PostgresCheck:
      type: "object"
      properties:
        user:
          type: "string"
          maxLength: 63
          description: "Login role. Its password is `check.authorization`. With `maximumLag`, it needs the role `pg_monitor`."
        database:
          type: "string"
          pattern: "^.*\\S.*$"
          maxLength: 63
          description: "Database to connect to. Defaults to `postgres`."
        tls:
          type: "boolean"
          description: "Whether TLS is required. Unless `check.tlsVerify` is false, the certificate must be trusted and match the node's address. Defaults to `false`, which leaves the choice to the server."
        role:
          type: "string"
          enum:
          - "PRIMARY"
          - "STANDBY"
          - "ANY"
          description: "Required replication role. Defaults to `ANY`."
        maximumLag:
          type: "integer"
          format: "int64"
          minimum: 0
          description: "Maximum WAL lag of a standby, in bytes. Requires `pg_monitor`. Unlimited by default."
        query:
          type: "string"
          maxLength: 2000
          pattern: "^(?:\\s*([Ss][Ee][Ll][Ee][Cc][Tt]|[Ww][Ii][Tt][Hh])\\b[^;]*)$"
          description: "One SELECT that must succeed. Defaults to none."
        expected:
          type: "string"
          maxLength: 4096
          description: "Required first value of the result, as text. Defaults to any."
      required:
      - "user"
      description: "The SQL part of a POSTGRESQL check, which runs after the server has responded."
    PostgresCheckPatch:
      type: "object"
      properties:
        user:
          type:
          - "string"
          - "null"
          maxLength: 63
          description: "Login role. Its password is `check.authorization`. With `maximumLag`, it needs the role `pg_monitor`."
        database:
          type:
          - "string"
          - "null"
          pattern: "^.*\\S.*$"
          maxLength: 63
          description: "Database to connect to. Defaults to `postgres`."
        tls:
          type:
          - "boolean"
          - "null"
          description: "Whether TLS is required. Unless `check.tlsVerify` is false, the certificate must be trusted and match the node's address. Defaults to `false`, which leaves the choice to the server."
        role:
          type:
          - "string"
          - "null"
          enum:
          - "PRIMARY"
          - "STANDBY"
          - "ANY"
          - null
          description: "Required replication role. Defaults to `ANY`."
        maximumLag:
          type:
          - "integer"
          - "null"
          format: "int64"
          minimum: 0
          description: "Maximum WAL lag of a standby, in bytes. Requires `pg_monitor`. Unlimited by default."
        query:
          type:
          - "string"
          - "null"
          maxLength: 2000
          pattern: "^(?:\\s*([Ss][Ee][Ll][Ee][Cc][Tt]|[Ww][Ii][Tt][Hh])\\b[^;]*)$"
          description: "One SELECT that must succeed. Defaults to none."
        expected:
          type:
          - "string"
          - "null"
          maxLength: 4096
          description: "Required first value of the result, as text. Defaults to any."
      description: "A merge patch of `PostgresCheck`. `null` resets a field."
    PostgresClusterPatch:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "POSTGRESQL"
          default: "POSTGRESQL"
          description: "Selects this type."
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Optional; must match the path."
        listeners:
          description: "TCP ports that the gateways open for this cluster. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/ListenersPatch"
          - type: "null"
        failover:
          description: "Failover policy."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyPatch"
          - type: "null"
        parameters:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            maxLength: 1000
          maxProperties: 200
          description: "PostgreSQL parameters for all servers, by name. Numbers and booleans are stored as strings, booleans as `on` and `off`. Defaults to none."
        primaryUpdateStrategy:
          type:
          - "string"
          - "null"
          enum:
          - "UNSUPERVISED"
          - "SUPERVISED"
          - null
          description: "How parameters that need a restart take effect on the primary. With `UNSUPERVISED`, Holdfast switches over, or restarts the primary if a switchover cannot apply them. With `SUPERVISED`, an operator does. Defaults to `UNSUPERVISED`."
        roles:
          type:
          - "object"
          - "null"
          additionalProperties:
            oneOf:
            - $ref: "#/components/schemas/RolePatch"
            - type: "null"
          maxProperties: 100
          description: "Roles by name. Removing one leaves the role unchanged. Defaults to none."
        databases:
          type:
          - "object"
          - "null"
          additionalProperties:
            oneOf:
            - $ref: "#/components/schemas/DatabasePatch"
            - type: "null"
          maxProperties: 100
          description: "Databases by name. Removing one leaves the database unchanged. Defaults to none."
        hba:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^(?:(local|host[a-z]* +[!-~]+)( +[!-~]+){3,40})$"
            maxLength: 1000
          maxItems: 100
          description: "`pg_hba.conf` records for clients on all servers, in order. They follow the records of Holdfast and of the agent's settings. Defaults to none."
        initdb:
          description: "The locale, which cannot change once the cluster has a primary. If absent, a new cluster has the locale `C`."
          oneOf:
          - $ref: "#/components/schemas/InitdbOptionsPatch"
          - type: "null"
        backup:
          description: "Backups and WAL archiving. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/BackupSettingsPatch"
          - type: "null"
        bootstrap:
          type:
          - "string"
          - "null"
          enum:
          - "INITDB"
          - "RESTORE"
          - null
          description: "What happens if no node has a database. `INITDB` creates an empty one, and `RESTORE` waits for a restore. Defaults to `INITDB`."
        poolers:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Pooler"
          maxItems: 10
          description: "PgBouncer instances that are paused during a switchover. Defaults to none."
        check:
          description: "Health check. Defaults to a `POSTGRESQL` check."
          oneOf:
          - $ref: "#/components/schemas/HealthCheckPatch"
          - type: "null"
        drainTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a drain waits for open connections. Defaults to `30s`."
        publish:
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/PublicationPatch"
          - type: "null"
        hibernated:
          type:
          - "boolean"
          - "null"
          description: "Whether the servers are meant to be stopped. The cluster then raises no alert, runs no scheduled backup, and does not count toward the health of a region. Holdfast does not stop the servers. Defaults to `false`."
        discoverZones:
          type:
          - "boolean"
          - "null"
          description: "Whether agents report the zones of their nodes. The declared `zone` then applies only to a node that is new or moves to another region. Defaults to `false`."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            pattern: "^[A-Za-z0-9._-]{1,63}$"
          maxProperties: 16
          description: "Labels that grants select, and that notifications carry, such as `team: shop`. Defaults to none."
        availability:
          description: "Availability objective, which enables the error budget and its alerts. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/AvailabilityObjectivePatch"
          - type: "null"
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeSpec"
          maxItems: 5000
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
      description: "A merge patch of `PostgresClusterSpec`. `null` resets a field."
      required:
      - "type"
    PostgresClusterSpec:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "POSTGRESQL"
          default: "POSTGRESQL"
          description: "Selects this type."
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Optional; must match the path."
        listeners:
          $ref: "#/components/schemas/Listeners"
          description: "TCP ports that the gateways open for this cluster. Defaults to none."
        failover:
          $ref: "#/components/schemas/FailoverPolicy"
          description: "Failover policy."
        parameters:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 1000
          maxProperties: 200
          description: "PostgreSQL parameters for all servers, by name. Numbers and booleans are stored as strings, booleans as `on` and `off`. Defaults to none."
        primaryUpdateStrategy:
          type: "string"
          enum:
          - "UNSUPERVISED"
          - "SUPERVISED"
          description: "How parameters that need a restart take effect on the primary. With `UNSUPERVISED`, Holdfast switches over, or restarts the primary if a switchover cannot apply them. With `SUPERVISED`, an operator does. Defaults to `UNSUPERVISED`."
        roles:
          type:
          - "object"
          - "null"
          additionalProperties:
            $ref: "#/components/schemas/RoleSpec"
          maxProperties: 100
          description: "Roles by name. Removing one leaves the role unchanged. Defaults to none."
        databases:
          type:
          - "object"
          - "null"
          additionalProperties:
            $ref: "#/components/schemas/DatabaseSpec"
          maxProperties: 100
          description: "Databases by name. Removing one leaves the database unchanged. Defaults to none."
        hba:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            pattern: "^(?:(local|host[a-z]* +[!-~]+)( +[!-~]+){3,40})$"
            maxLength: 1000
          maxItems: 100
          description: "`pg_hba.conf` records for clients on all servers, in order. They follow the records of Holdfast and of the agent's settings. Defaults to none."
        initdb:
          $ref: "#/components/schemas/InitdbOptions"
          description: "The locale, which cannot change once the cluster has a primary. If absent, a new cluster has the locale `C`."
        backup:
          $ref: "#/components/schemas/BackupSettings"
          description: "Backups and WAL archiving. Disabled by default."
        bootstrap:
          type: "string"
          enum:
          - "INITDB"
          - "RESTORE"
          description: "What happens if no node has a database. `INITDB` creates an empty one, and `RESTORE` waits for a restore. Defaults to `INITDB`."
        poolers:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Pooler"
          maxItems: 10
          description: "PgBouncer instances that are paused during a switchover. Defaults to none."
        check:
          $ref: "#/components/schemas/HealthCheck"
          description: "Health check. Defaults to a `POSTGRESQL` check."
        drainTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a drain waits for open connections. Defaults to `30s`."
        publish:
          $ref: "#/components/schemas/Publication"
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
        hibernated:
          type: "boolean"
          description: "Whether the servers are meant to be stopped. The cluster then raises no alert, runs no scheduled backup, and does not count toward the health of a region. Holdfast does not stop the servers. Defaults to `false`."
        discoverZones:
          type: "boolean"
          description: "Whether agents report the zones of their nodes. The declared `zone` then applies only to a node that is new or moves to another region. Defaults to `false`."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            pattern: "^[A-Za-z0-9._-]{1,63}$"
          maxProperties: 16
          description: "Labels that grants select, and that notifications carry, such as `team: shop`. Defaults to none."
        availability:
          $ref: "#/components/schemas/AvailabilityObjective"
          description: "Availability objective, which enables the error budget and its alerts. Defaults to none."
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeSpec"
          maxItems: 5000
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
      required:
      - "type"
      description: "A cluster of PostgreSQL servers, each of which is run by an agent."
    PrimaryStatus:
      type: "object"
      properties:
        phase:
          type: "string"
          enum:
          - "STEADY"
          - "SUSPECTED"
          - "FENCING"
          - "PROMOTING"
          - "REPOINTING"
          - "VERIFYING"
          - "RECOVERING"
          - "BLOCKED"
          description: "Failover phase. `STEADY` is normal operation."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the phase."
        phaseDescription:
          type: "string"
          description: "Guarantee that holds in the current phase."
        epoch:
          type: "integer"
          format: "int64"
          description: "Fencing epoch."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID of the primary."
        guaranteed:
          $ref: "#/components/schemas/SyncQuorum"
          description: "Synchronous quorum guaranteed to hold every acknowledged write. Absent for webhook clusters."
        blocked:
          $ref: "#/components/schemas/PrimaryStatusBlocked"
          description: "Reason that failover is blocked, if it is."
        paused:
          $ref: "#/components/schemas/PauseStatus"
          description: "Pause of automatic failover for this cluster. Absent unless paused."
        scheduled:
          $ref: "#/components/schemas/ScheduledSwitchover"
          description: "Scheduled switchover, if any."
        pendingDataLossChecks:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Former primaries that must rejoin before data loss can be measured."
        durabilityRisks:
          type: "array"
          items:
            type: "string"
          description: "Reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none."
        servedBy:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster to which an upgrade has moved the listeners. Absent if they lead to this cluster."
        holds:
          type: "array"
          items:
            $ref: "#/components/schemas/Hold"
          description: "What unfinished operations need from the cluster. Empty if there are none."
      description: "The primary of a cluster."
    PrimaryStatusBlocked:
      type: "object"
      properties:
        code:
          type: "string"
          enum:
          - "PAUSED"
          - "VERDICT_UNKNOWN"
          - "PRIMARY_STILL_SERVING"
          - "PRIMARY_UNHEALTHY"
          - "TOO_FEW_STANDBYS"
          - "NO_CANDIDATE"
          - "CANDIDATE_BEHIND"
          - "FORKED_TIMELINE"
          - "FLAPPING"
          - "RECENTLY_ABORTED"
          - "LEASE_NOT_EXPIRED"
          - "NOT_FENCED"
          - "LAG_ABOVE_MAXIMUM"
          - "SLOTS_NOT_SYNCHRONIZED"
          - "VERIFICATION_FAILED"
          - "OPERATION_IN_PROGRESS"
          - "STALE_EPOCH"
          - "STALE_RECORD"
          - "RESTORE_IN_PROGRESS"
          - "SCHEDULE_MISSED"
          - "REASON_MISSING"
          - "POINT_OF_NO_RETURN"
          - "NO_FAILOVER_IN_PROGRESS"
          - "NODE_IS_PRIMARY"
          - "AGENT_UNREACHABLE"
          - "UNKNOWN"
          description: "Machine-readable reason."
        reason:
          type: "string"
          description: "Human-readable reason."
        remedy:
          type: "string"
          description: "Suggested operator action."
      description: "The reason why failover is blocked."
    PrimaryView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        epoch:
          type: "integer"
          format: "int64"
          description: "Fencing epoch, which increases whenever the primary may change."
        phase:
          type: "string"
          enum:
          - "STEADY"
          - "SUSPECTED"
          - "FENCING"
          - "PROMOTING"
          - "REPOINTING"
          - "VERIFYING"
          - "RECOVERING"
          - "BLOCKED"
          description: "Failover phase. `STEADY` is normal operation."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the phase."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The only node allowed to be primary in this epoch."
        confirmed:
          type: "boolean"
          description: "Whether the node has been observed as primary since its designation."
        guaranteed:
          $ref: "#/components/schemas/SyncQuorum"
          description: "Synchronous quorum guaranteed to hold every acknowledged write."
        desired:
          $ref: "#/components/schemas/SyncQuorum"
          description: "Synchronous quorum that PostgreSQL is configured to wait for."
        durability:
          type: "string"
          enum:
          - "QUORUM"
          - "ASYNC"
          - "FENCE"
          description: "Durability currently in effect."
        durabilityRisks:
          type: "array"
          items:
            type: "string"
          description: "Reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none."
        lease:
          type: "string"
          example: "500ms"
          description: "Time that the primary may run without contact with a controller. Absent if it needs no lease."
        pendingDataLossChecks:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Former primaries that must rejoin before data loss can be measured."
        activeFailover:
          $ref: "#/components/schemas/PrimaryViewFailoverProgress"
          description: "Failover or switchover in progress, if any."
        blocked:
          $ref: "#/components/schemas/Rejection"
          description: "Reason that failover is blocked, if it is."
        pendingReinit:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          uniqueItems: true
          description: "Nodes that must be reinitialized before they count as standbys."
        restarts:
          type: "array"
          items:
            $ref: "#/components/schemas/PrimaryViewRestartProgress"
          description: "Latest requested restart of each node, sorted by node."
        paused:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Pause of automatic failover for this cluster. Absent unless paused."
        globalPause:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Pause of automatic failover for all clusters. Absent unless paused."
        scheduled:
          $ref: "#/components/schemas/ScheduledSwitchover"
          description: "Scheduled switchover, if any."
        hooks:
          type: "array"
          items:
            $ref: "#/components/schemas/PrimaryViewPendingHook"
          description: "Pending hook calls, and hooks that rejected the switchover."
        holds:
          type: "array"
          items:
            $ref: "#/components/schemas/Hold"
          description: "What unfinished operations need from the cluster. Empty if there are none."
        warnings:
          type: "array"
          items:
            type: "string"
          description: "Side effects of the request, such as logical replication slots that are lost. Empty in `GET` responses."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
      description: "The API representation of a cluster's primary."
    PrimaryViewFailoverProgress:
      type: "object"
      properties:
        kind:
          type: "string"
          enum:
          - "AUTOMATIC_FAILOVER"
          - "MANUAL_FAILOVER"
          - "SWITCHOVER"
          - "SPARE_ACTIVATION"
          description: "How it was started."
        formerPrimary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The primary when it started."
        startedAt:
          type: "string"
          format: "date-time"
          description: "When it started."
        cause:
          type: "string"
          description: "Why it was started."
        target:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The candidate that the operator requested, if any."
        allowDataLoss:
          type: "string"
          description: "The operator's reason for accepting possible data loss, if any."
      description: "A failover or switchover in progress."
    PrimaryViewPendingHook:
      type: "object"
      properties:
        failover:
          type: "string"
          description: "The ID of the failover."
        hook:
          type: "string"
          description: "The name of the hook."
        when:
          type: "string"
          enum:
          - "BEFORE"
          - "AFTER"
          description: "Whether it runs before or after the failover."
        rejectionReason:
          type: "string"
          description: "Why it rejected the switchover; absent while it has not responded."
      description: "A hook that is due, or that has rejected a switchover."
    PrimaryViewRestartProgress:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The node of the server."
        by:
          type: "string"
          description: "Who requested it."
        state:
          type: "string"
          enum:
          - "REQUESTED"
          - "DONE"
          - "ABORTED"
          description: "Its progress."
        detail:
          type: "string"
          description: "Why it was aborted; otherwise empty."
      description: "A requested restart of a PostgreSQL server."
    ProbeResult:
      type: "object"
      properties:
        outcome:
          type: "string"
          enum:
          - "SUCCESS"
          - "DEGRADED"
          - "REFUSED"
          - "UNEXPECTED_RESPONSE"
          - "OVERDUE"
          - "TIMEOUT"
          - "UNREACHABLE"
          description: "Check result. `REFUSED` is a refused connection; `OVERDUE` is a missed heartbeat."
        at:
          type: "string"
          format: "date-time"
          description: "Completion time, by the observer's clock."
        latency:
          type: "string"
          example: "500ms"
          description: "Duration of the check, rounded up to milliseconds."
        detail:
          type: "string"
          description: "Human-readable observation, up to 300 characters."
      description: "The result of one health check of one node."
    Problem:
      type: "object"
      properties:
        type:
          type: "string"
          description: "Problem type URI, which is `urn:holdfast:problem:` followed by the code."
        title:
          type: "string"
          description: "Summary of the problem type."
        status:
          type: "integer"
          format: "int32"
          description: "HTTP status code."
        detail:
          type: "string"
          description: "Human-readable cause and remedy."
        code:
          type: "string"
          description: "Stable, machine-readable error code. Clients must tolerate codes that are not listed."
          x-extensible-enum:
          - "malformed-request"
          - "malformed-document"
          - "unknown-field"
          - "invalid-value"
          - "unauthenticated"
          - "forbidden"
          - "not-found"
          - "region-not-found"
          - "cluster-not-found"
          - "node-not-found"
          - "operation-not-found"
          - "failover-not-found"
          - "safety-rule-not-found"
          - "host-not-found"
          - "application-not-found"
          - "deployment-not-found"
          - "evacuation-not-found"
          - "no-primary"
          - "no-route"
          - "method-not-allowed"
          - "not-acceptable"
          - "request-timeout"
          - "region-in-use"
          - "zone-in-use"
          - "route-taken"
          - "listener-taken"
          - "published-name-taken"
          - "node-in-other-cluster"
          - "operation-in-progress"
          - "operation-not-waiting"
          - "host-in-use"
          - "insufficient-capacity"
          - "invalid-deployment-state"
          - "evacuation-in-progress"
          - "invalid-evacuation-state"
          - "last-region"
          - "safety-rule-violated"
          - "referenced-by-safety-rule"
          - "last-healthy-node"
          - "last-route"
          - "confirmation-required"
          - "cluster-not-ready"
          - "failover-rejected"
          - "stale-command"
          - "node-is-primary"
          - "wrong-kind-of-cluster"
          - "wrong-node"
          - "repository-unavailable"
          - "wrong-host"
          - "command-in-progress"
          - "instance-spec-conflict"
          - "stale-version"
          - "already-exists"
          - "document-too-large"
          - "unsupported-media-type"
          - "validation-failed"
          - "idempotency-key-reused"
          - "too-many-requests"
          - "internal-error"
          - "bad-gateway"
          - "store-unavailable"
          - "service-unavailable"
          - "command-not-persisted"
          - "no-node-available"
          - "cluster-overloaded"
          - "gateway-timeout"
        errors:
          type: "array"
          items:
            $ref: "#/components/schemas/FieldError"
          description: "Invalid fields. Empty if the error concerns no particular field."
        rejection:
          type: "string"
          enum:
          - "PAUSED"
          - "VERDICT_UNKNOWN"
          - "PRIMARY_STILL_SERVING"
          - "PRIMARY_UNHEALTHY"
          - "TOO_FEW_STANDBYS"
          - "NO_CANDIDATE"
          - "CANDIDATE_BEHIND"
          - "FORKED_TIMELINE"
          - "FLAPPING"
          - "RECENTLY_ABORTED"
          - "LEASE_NOT_EXPIRED"
          - "NOT_FENCED"
          - "LAG_ABOVE_MAXIMUM"
          - "SLOTS_NOT_SYNCHRONIZED"
          - "VERIFICATION_FAILED"
          - "OPERATION_IN_PROGRESS"
          - "STALE_EPOCH"
          - "STALE_RECORD"
          - "RESTORE_IN_PROGRESS"
          - "SCHEDULE_MISSED"
          - "REASON_MISSING"
          - "POINT_OF_NO_RETURN"
          - "NO_FAILOVER_IN_PROGRESS"
          - "NODE_IS_PRIMARY"
          - "AGENT_UNREACHABLE"
          - "UNKNOWN"
          description: "Rejection code. Present when `code` is `failover-rejected`."
        traceId:
          type: "string"
          description: "Trace ID that identifies the request in logs."
      description: "A problem details response with media type `application/problem+json` (RFC 9457)."
    ProcessView:
      type: "object"
      properties:
        component:
          type: "string"
          description: "`region-service`, `health-service`, `failover-service`, `gateway-service`, `node-agent` or `host-agent`."
        id:
          type: "string"
          description: "The node or host of an agent, or its address if neither is declared; otherwise the host name and a suffix that changes with each start. For a service without a running replica, its name."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "UNREACHABLE"
          - "UNKNOWN"
          description: "Whether the control services are in contact with the process."
        version:
          type: "string"
          description: "The version that the process last reported; absent if it is unknown."
        observedAt:
          type: "string"
          format: "date-time"
          description: "Time of the latest report, poll or request that shows the state; absent if the state is unknown."
      description: "A process of the installation."
    ProcessesView:
      type: "object"
      properties:
        versions:
          type: "array"
          items:
            type: "string"
          description: "The distinct versions of the running processes; more than one during an upgrade."
        processes:
          type: "array"
          items:
            $ref: "#/components/schemas/ProcessView"
          description: "Sorted by component and ID."
      description: "The processes of the installation."
    Publication:
      type: "object"
      properties:
        dns:
          $ref: "#/components/schemas/PublicationDns"
          description: "Publishes A and AAAA records by dynamic DNS update. Disabled by default."
        kubernetes:
          $ref: "#/components/schemas/PublicationKubernetes"
          description: "Publishes Kubernetes Services without selectors. Disabled by default."
      description: "The targets to which the nodes of a cluster are published."
    PublicationDns:
      type: "object"
      properties:
        zone:
          type: "string"
          example: "orders.example.org."
          description: "DNS zone to update."
        primary:
          type: "string"
          example: "orders.example.org."
          description: "Name that resolves to the primary."
        standbys:
          type: "string"
          example: "orders.example.org."
          description: "Name that resolves to the serving standbys."
        nodes:
          type: "string"
          example: "orders.example.org."
          description: "Name that resolves to all serving nodes of a cluster without a primary."
        ttl:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "1h"
          description: "TTL of the records, a duration in whole seconds. Defaults to `5s`."
      required:
      - "zone"
      description: "The DNS names whose A and AAAA records are managed."
    PublicationDnsPatch:
      type: "object"
      properties:
        zone:
          type:
          - "string"
          - "null"
          example: "orders.example.org."
          description: "DNS zone to update."
        primary:
          type:
          - "string"
          - "null"
          example: "orders.example.org."
          description: "Name that resolves to the primary."
        standbys:
          type:
          - "string"
          - "null"
          example: "orders.example.org."
          description: "Name that resolves to the serving standbys."
        nodes:
          type:
          - "string"
          - "null"
          example: "orders.example.org."
          description: "Name that resolves to all serving nodes of a cluster without a primary."
        ttl:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "1h"
          description: "TTL of the records, a duration in whole seconds. Defaults to `5s`."
      description: "A merge patch of `PublicationDns`. `null` resets a field."
    PublicationKubernetes:
      type: "object"
      properties:
        namespace:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Namespace of the Services."
        primary:
          type: "string"
          pattern: "^[a-z]([a-z0-9-]{0,53}[a-z0-9])?$"
          description: "Name of the Service for the primary."
        standbys:
          type: "string"
          pattern: "^[a-z]([a-z0-9-]{0,53}[a-z0-9])?$"
          description: "Name of the Service for the serving standbys."
        port:
          type: "integer"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "Port of the Services. Defaults to `5432`."
      required:
      - "namespace"
      description: "The Services whose EndpointSlices are managed."
    PublicationKubernetesPatch:
      type: "object"
      properties:
        namespace:
          type:
          - "string"
          - "null"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Namespace of the Services."
        primary:
          type:
          - "string"
          - "null"
          pattern: "^[a-z]([a-z0-9-]{0,53}[a-z0-9])?$"
          description: "Name of the Service for the primary."
        standbys:
          type:
          - "string"
          - "null"
          pattern: "^[a-z]([a-z0-9-]{0,53}[a-z0-9])?$"
          description: "Name of the Service for the serving standbys."
        port:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "Port of the Services. Defaults to `5432`."
      description: "A merge patch of `PublicationKubernetes`. `null` resets a field."
    PublicationPatch:
      type: "object"
      properties:
        dns:
          description: "Publishes A and AAAA records by dynamic DNS update. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/PublicationDnsPatch"
          - type: "null"
        kubernetes:
          description: "Publishes Kubernetes Services without selectors. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/PublicationKubernetesPatch"
          - type: "null"
      description: "A merge patch of `Publication`. `null` resets a field."
    PublicationView:
      type: "object"
      properties:
        epoch:
          type: "integer"
          format: "int64"
          description: "Current epoch. Absent while the primary is uncertain, in which case the published endpoints are retained."
        primary:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address to publish for the primary."
        standbys:
          type: "array"
          items:
            type: "string"
            example: "10.0.0.7:8080"
          description: "Addresses to publish for read-only clients."
        providers:
          type: "array"
          items:
            $ref: "#/components/schemas/PublicationViewProvider"
          description: "State of each DNS or Kubernetes provider."
      description: "The published and desired endpoints of a cluster."
    PublicationViewProvider:
      type: "object"
      properties:
        name:
          type: "string"
          description: "Name of the provider."
        state:
          type: "string"
          enum:
          - "IN_EFFECT"
          - "RETAINED"
          - "BEHIND"
          - "NEWER_THAN_STORE"
          - "UNREACHABLE"
          description: "`IN_EFFECT` is up to date, `BEHIND` awaits an update, and `RETAINED` is unchanged while the primary is uncertain."
        epoch:
          type: "integer"
          format: "int64"
          description: "Published epoch. Absent if nothing is published."
        published:
          type: "object"
          additionalProperties:
            type: "array"
            items:
              type: "string"
            uniqueItems: true
          description: "Published addresses, by name."
        desired:
          type: "object"
          additionalProperties:
            type: "array"
            items:
              type: "string"
            uniqueItems: true
          description: "Desired addresses, by name. Absent while the primary is uncertain."
        error:
          type: "string"
          description: "Error from contacting the provider."
      description: "The status of one provider."
    RateLimit:
      type: "object"
      properties:
        requests:
          type: "integer"
          format: "int32"
          maximum: 1000000
          minimum: 1
          description: "Requests allowed per client and gateway in each period. Excess requests receive 429."
        per:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1h"
          description: "Length of the period. Defaults to `1s`."
        burst:
          type: "integer"
          format: "int32"
          maximum: 1000000
          minimum: 1
          description: "Requests allowed at once after an idle period. Defaults to the value of `requests`."
        client:
          $ref: "#/components/schemas/RateLimitClient"
          description: "How clients are identified. Defaults to the client address."
      required:
      - "requests"
      description: "The request rate limit for one client on one gateway."
    RateLimitClient:
      type: "object"
      properties:
        header:
          type: "string"
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          maxLength: 100
          description: "Header that identifies the client, which clients must not be able to forge. Requests without it use the client address."
      required:
      - "header"
      description: "Identifies clients by a header value."
    ReceiverView:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Name of the receiver."
        type:
          type: "string"
          enum:
          - "ALERTMANAGER"
          - "WEBHOOK"
          - "SLACK"
          description: "Protocol."
        state:
          type: "string"
          enum:
          - "DELIVERED"
          - "FAILING"
          - "UNKNOWN"
          description: "Result of the last delivery. `UNKNOWN` if the replica that serves the receiver has sent nothing."
        error:
          type: "string"
          description: "Why the delivery failed. Absent unless it did."
      description: "A receiver of alerts."
    RecoveryTarget:
      type: "object"
      properties:
        time:
          type: "string"
          format: "date-time"
          description: "Restores the transactions that committed up to and including this time. Set at most one of `time`, `lsn`, `restorePoint` and `snapshot`; without any, all archived WAL is replayed."
        lsn:
          type: "string"
          example: "16/B374D848"
          description: "Replays WAL up to and including the record at this LSN."
        restorePoint:
          type: "string"
          minLength: 1
          maxLength: 63
          pattern: "^\\P{Cc}*$"
          description: "Name that was passed to `pg_create_restore_point`."
        snapshot:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Restores the state at the end of this snapshot."
        backup:
          type: "string"
          pattern: "^[0-9A-Z_-]{1,63}$"
          description: "Label of the backup to start from. Defaults to the best one for the target."
        timeline:
          type: "integer"
          format: "int32"
          minimum: 1
          description: "Timeline to follow. Defaults to the one that the cluster was on at `time`, or else that of its primary. Required if that is ambiguous."
        repository:
          type: "string"
          enum:
          - "FIRST"
          - "SECOND"
          description: "Repository to read. A restore defaults to the readable one whose WAL extends furthest, and a verification to `FIRST`."
      description: "The point to which a database is restored."
    RecoveryWindow:
      type: "object"
      properties:
        timeline:
          type: "integer"
          format: "int32"
          description: "Timeline ID."
        from:
          type: "string"
          format: "date-time"
          description: "Earliest target time: the end of the backup, or the restore that started this history if that is later."
        until:
          type: "string"
          format: "date-time"
          description: "Latest target time, which is that of the last archived commit, unless a tablespace ends the window."
        fromLsn:
          type: "string"
          example: "16/B374D848"
          description: "Earliest target LSN."
        untilLsn:
          type: "string"
          example: "16/B374D848"
          description: "End of the archived WAL."
        missingSegment:
          type: "string"
          description: "WAL segment whose absence ends the window. Absent if it extends to the end of the archive."
      description: "A period to which a cluster can be restored, because a backup and all WAL after it are in the repository."
    RedisCheck:
      type: "object"
      properties:
        role:
          type: "string"
          enum:
          - "MASTER"
          - "REPLICA"
          description: "Required replication role. Defaults to any."
      description: "The settings of a Redis check."
    RedisCheckPatch:
      type: "object"
      properties:
        role:
          type:
          - "string"
          - "null"
          enum:
          - "MASTER"
          - "REPLICA"
          - null
          description: "Required replication role. Defaults to any."
      description: "A merge patch of `RedisCheck`. `null` resets a field."
    RegionHealthView:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        state:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "State of the region's routing control."
        share:
          type: "integer"
          format: "int32"
          description: "Percentage of its normal traffic that the region receives while it is on."
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes expected to serve."
        down:
          type: "integer"
          format: "int32"
          description: "Number of those nodes that observers report down."
        failure:
          type: "string"
          description: "Reason that the region is considered failed. Absent while healthy."
        impact:
          $ref: "#/components/schemas/EvacuationImpact"
          description: "Estimated impact of losing the region now."
        evacuation:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "ID of the evacuation in progress, if any."
      description: "The health of a region and the impact of losing it."
    RegionMatrixView:
      type: "object"
      properties:
        links:
          type: "array"
          items:
            $ref: "#/components/schemas/RegionMatrixViewLink"
          description: "Connectivity between regions, measured by regional gateways."
        reachability:
          type: "array"
          items:
            $ref: "#/components/schemas/RegionMatrixViewReachability"
          description: "Reachability of each region from each observer."
        replication:
          type: "array"
          items:
            $ref: "#/components/schemas/ReplicationView"
          description: "Replication state of databases that span regions."
      description: "Connectivity and replication between regions."
    RegionMatrixViewLink:
      type: "object"
      properties:
        from:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Source region."
        to:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Destination region."
        latency:
          type: "string"
          example: "500ms"
          description: "Lowest time to connect among the source region's gateways. Absent if none can connect."
        lossPercent:
          type: "number"
          format: "double"
          description: "Highest percentage of failed connection attempts among those gateways."
      description: "The network link between two regions."
    RegionMatrixViewReachability:
      type: "object"
      properties:
        observer:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Observer ID."
        location:
          type: "string"
          description: "Location from which the observer runs its checks."
        votes:
          type: "boolean"
          description: "Whether the observer's opinions count, which requires that it is live and not isolated."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Observed region."
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes in the region that the observer may check."
        down:
          type: "integer"
          format: "int32"
          description: "Number of those nodes that it considers down."
      description: "The reachability of one region from one observer."
    RegionPatch:
      type: "object"
      properties:
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID. Optional; must match the path."
        displayName:
          type:
          - "string"
          - "null"
          maxLength: 200
          description: "Human-readable name. Defaults to the ID."
        zones:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          minItems: 1
          maxItems: 100
          description: "Failure domains within the region."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            maxLength: 253
          maxProperties: 64
          description: "Free-form key-value labels. Defaults to none."
      description: "A merge patch of `RegionSpec`. `null` resets a field."
    RegionPreference:
      type: "object"
      properties:
        policy:
          type: "string"
          enum:
          - "WEIGHTED"
          - "PRIORITY"
          - "LATENCY"
          - "GEOGRAPHIC"
          - "LOCAL"
          description: "Selects the preferred region by node weights (`WEIGHTED`), declared sequence (`PRIORITY`), connect time (`LATENCY`), client subnet (`GEOGRAPHIC`) or gateway location (`LOCAL`). Defaults to `WEIGHTED`."
        order:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 100
          description: "Regions by preference for `PRIORITY`, and fallbacks for `GEOGRAPHIC` and `LOCAL`. Unlisted regions come last."
        clients:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxProperties: 1000
          description: "Preferred region by client CIDR for `GEOGRAPHIC`. The longest prefix wins."
      description: "Defines which regions a gateway prefers."
    RegionPreferencePatch:
      type: "object"
      properties:
        policy:
          type:
          - "string"
          - "null"
          enum:
          - "WEIGHTED"
          - "PRIORITY"
          - "LATENCY"
          - "GEOGRAPHIC"
          - "LOCAL"
          - null
          description: "Selects the preferred region by node weights (`WEIGHTED`), declared sequence (`PRIORITY`), connect time (`LATENCY`), client subnet (`GEOGRAPHIC`) or gateway location (`LOCAL`). Defaults to `WEIGHTED`."
        order:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 100
          description: "Regions by preference for `PRIORITY`, and fallbacks for `GEOGRAPHIC` and `LOCAL`. Unlisted regions come last."
        clients:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxProperties: 1000
          description: "Preferred region by client CIDR for `GEOGRAPHIC`. The longest prefix wins."
      description: "A merge patch of `RegionPreference`. `null` resets a field."
    RegionSpec:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID. Optional; must match the path."
        displayName:
          type: "string"
          maxLength: 200
          description: "Human-readable name. Defaults to the ID."
        zones:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          minItems: 1
          maxItems: 100
          description: "Failure domains within the region."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 253
          maxProperties: 64
          description: "Free-form key-value labels. Defaults to none."
      required:
      - "zones"
      description: "The desired state of a region."
    RegionStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version from which this status was computed."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`HEALTHY`: whether every enabled node in the region is healthy."
        nodes:
          type: "integer"
          format: "int32"
          description: "The number of nodes in the region."
      description: "The observed state of a region."
    RegionView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the region."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`."
        spec:
          $ref: "#/components/schemas/RegionSpec"
          description: "The declaration, which `PUT` accepts unchanged."
        status:
          $ref: "#/components/schemas/RegionStatus"
          description: "The observed state."
      description: "A region and the state of its nodes."
    RegionalCheck:
      type: "object"
      properties:
        port:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Overrides `check.port` in this region."
        interval:
          type: "string"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Overrides `check.interval` in this region."
        fastInterval:
          type: "string"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Overrides `check.fastInterval` in this region."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1m"
          description: "Overrides `check.timeout` in this region."
        rise:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Overrides `check.rise` in this region."
        fall:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Overrides `check.fall` in this region."
        degradedAfter:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1m"
          description: "Overrides `check.degradedAfter` in this region."
      description: "Overrides of a cluster's `HealthCheck` for one region."
    RegionalCheckPatch:
      type: "object"
      properties:
        port:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 65535
          description: "Overrides `check.port` in this region."
        interval:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Overrides `check.interval` in this region."
        fastInterval:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "50ms"
          x-max-duration: "1h"
          description: "Overrides `check.fastInterval` in this region."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1m"
          description: "Overrides `check.timeout` in this region."
        rise:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Overrides `check.rise` in this region."
        fall:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Overrides `check.fall` in this region."
        degradedAfter:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1m"
          description: "Overrides `check.degradedAfter` in this region."
      description: "A merge patch of `RegionalCheck`. `null` resets a field."
    ReinitializeRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          maxLength: 1000
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal."
        epoch:
          type: "integer"
          format: "int64"
          minimum: 1
          description: "Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch."
      description: "The options for reinitializing a standby."
    Rejection:
      type: "object"
      properties:
        code:
          type: "string"
          enum:
          - "PAUSED"
          - "VERDICT_UNKNOWN"
          - "PRIMARY_STILL_SERVING"
          - "PRIMARY_UNHEALTHY"
          - "TOO_FEW_STANDBYS"
          - "NO_CANDIDATE"
          - "CANDIDATE_BEHIND"
          - "FORKED_TIMELINE"
          - "FLAPPING"
          - "RECENTLY_ABORTED"
          - "LEASE_NOT_EXPIRED"
          - "NOT_FENCED"
          - "LAG_ABOVE_MAXIMUM"
          - "SLOTS_NOT_SYNCHRONIZED"
          - "VERIFICATION_FAILED"
          - "OPERATION_IN_PROGRESS"
          - "STALE_EPOCH"
          - "STALE_RECORD"
          - "RESTORE_IN_PROGRESS"
          - "SCHEDULE_MISSED"
          - "REASON_MISSING"
          - "POINT_OF_NO_RETURN"
          - "NO_FAILOVER_IN_PROGRESS"
          - "NODE_IS_PRIMARY"
          - "AGENT_UNREACHABLE"
          - "UNKNOWN"
          description: "Machine-readable reason."
        reason:
          type: "string"
          description: "Human-readable reason."
      description: "The reason why an action is not taken, as a code and a human-readable message."
    Release:
      type: "object"
      properties:
        version:
          type: "string"
          maxLength: 100
          description: "Free-form version label."
        artifact:
          $ref: "#/components/schemas/Artifact"
          description: "File to run on hosts."
        command:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            maxLength: 4096
          maxItems: 100
          description: "Program and arguments. On hosts, `{artifact}`, `{port}`, `{node}` and `{region}` are substituted. Optional for containers."
        environment:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
          maxProperties: 100
          description: "Environment variables, which those of the application's region override. `PORT` is set automatically. Values are shown as `***`, and cannot refer to files. Defaults to none."
        container:
          $ref: "#/components/schemas/Container"
          description: "Container to run in Kubernetes."
      required:
      - "version"
      description: "One version of an application and how it is started."
    ReloadResponse:
      type: "object"
      properties:
        pendingRestart:
          type: "array"
          items:
            type: "string"
          description: "Parameters that take effect only after a restart."
        errors:
          type: "array"
          items:
            type: "string"
          description: "Rejected settings, each with file, line, name and reason. The previous values stay in effect."
        failure:
          type: "string"
          description: "Reason that the files were not reloaded. Absent on success."
      description: "The result of reloading a server's configuration files."
    ReloadView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/ReloadViewNodeReloadResult"
          description: "Result for each node."
      description: "The result of a configuration reload on the servers of a PostgreSQL cluster."
    ReloadViewNodeReloadResult:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        result:
          $ref: "#/components/schemas/ReloadResponse"
          description: "Reload result. Absent in a dry run or if the agent is unreachable."
        error:
          type: "string"
          description: "Error from contacting the node's agent. Absent if it responded."
      description: "The result on one server."
    ReplicationSlot:
      type: "object"
      properties:
        name:
          type: "string"
          description: "Name of the slot."
        kind:
          type: "string"
          enum:
          - "STANDBY"
          - "PHYSICAL"
          - "LOGICAL"
          description: "`STANDBY` for a physical slot that Holdfast created, otherwise `PHYSICAL` or `LOGICAL`."
        failover:
          type: "boolean"
          description: "Whether the slot is meant to be synchronized to standbys. Always false before PostgreSQL 17."
        synced:
          type: "boolean"
          description: "Whether the slot was synchronized from a primary. Stays true after a promotion."
        active:
          type: "boolean"
          description: "Whether a client uses the slot."
        invalidated:
          type: "boolean"
          description: "Whether the slot is unusable, because WAL or rows that it needs were removed."
        retainedBytes:
          type: "integer"
          format: "int64"
          description: "Bytes of WAL that the slot retains."
        xminAge:
          type: "integer"
          format: "int64"
          description: "Age in transactions of the oldest row version that the slot protects from vacuum. Absent if there is none."
      description: "A persistent replication slot of a server (PostgreSQL manual, `pg_replication_slots`)."
    ReplicationView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID of the primary."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region of the primary."
        standbys:
          type: "array"
          items:
            $ref: "#/components/schemas/ReplicationViewStandby"
          description: "Replication state of each standby."
        agents:
          type: "array"
          items:
            $ref: "#/components/schemas/ReplicationViewAgentStatus"
          description: "State of the agent of each node."
      description: "The replication lag of the standbys of a PostgreSQL cluster, as reported by the agents."
    ReplicationViewAgentStatus:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        reachable:
          type: "boolean"
          description: "Whether the agent has responded."
        postgres:
          type: "string"
          enum:
          - "ABSENT"
          - "STOPPED"
          - "STARTING"
          - "RUNNING"
          - "CLOSED"
          - "FENCED"
          - "CRASHED"
          description: "State of the server. Absent if the agent has not responded."
        finding:
          type: "string"
          description: "What is wrong with the node. Absent if nothing is."
        remedy:
          type: "string"
          description: "The safest next step. Absent without a finding."
      description: "The state of one node's agent."
    ReplicationViewStandby:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        lagBytes:
          type: "integer"
          format: "int64"
          description: "WAL not yet flushed by the standby, in bytes. Absent if unknown."
        streaming:
          type: "boolean"
          description: "Whether the standby is streaming WAL."
      description: "The replication status of one standby."
    RequestOutcomesView:
      type: "object"
      properties:
        global:
          type: "boolean"
          description: "Whether this gateway routes to regional gateways, which count the same requests again."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Time from which the gateway has counted."
        now:
          type: "string"
          format: "date-time"
          description: "Current time on the gateway's clock."
        clusters:
          type: "object"
          additionalProperties:
            type: "array"
            items:
              $ref: "#/components/schemas/RequestOutcomesViewOutcomesInSecond"
          description: "The seconds with requests, oldest first, by cluster."
        direct:
          type: "object"
          additionalProperties:
            type: "array"
            items:
              $ref: "#/components/schemas/RequestOutcomesViewOutcomesInSecond"
          description: "Like `clusters`, but without the requests that a global gateway has forwarded. Has only the clusters with such requests. Absent in responses from an older gateway."
        failingNodes:
          type: "array"
          items:
            $ref: "#/components/schemas/RequestOutcomesViewFailingNodeView"
          description: "The nodes that the gateway avoids, or that have failed a request in those seconds. Absent in responses from an older gateway."
      description: "The client requests that one gateway has completed in each recent second."
    RequestOutcomesViewFailingNodeView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        failure:
          type: "string"
          description: "The last failure, such as `refused`, `stalled` or `status-503`."
        ejected:
          type: "boolean"
          description: "Whether the gateway avoids the node, or has yet to see that it has recovered."
      description: "A node whose requests have recently failed on one gateway."
    RequestOutcomesViewOutcomesInSecond:
      type: "object"
      properties:
        second:
          type: "integer"
          format: "int64"
          description: "Seconds since 1970 on the gateway's clock."
        good:
          type: "integer"
          format: "int64"
          description: "Requests with a complete response below 500."
        bad:
          type: "integer"
          format: "int64"
          description: "Requests with a 5xx status, a gRPC server fault, a broken body or no response."
        waitedMillis:
          type: "integer"
          format: "int64"
          description: "Longest duration of a bad request, in milliseconds."
      description: "The requests that ended in one second."
    Resources:
      type: "object"
      properties:
        cpu:
          type: "string"
          pattern: "^(?:[0-9]{1,12}(\\.[0-9]{1,3})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?)$"
          description: "CPU request per instance, as a Kubernetes quantity such as `500m`. Defaults to none."
        memory:
          type: "string"
          pattern: "^(?:[0-9]{1,12}(\\.[0-9]{1,3})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?)$"
          description: "Memory request and limit per instance, as a Kubernetes quantity such as `512Mi`. Defaults to no limit."
      description: "The resources of an instance, as Kubernetes quantities."
    RestartHook:
      type: "object"
      properties:
        url:
          type: "string"
          pattern: "^https?://[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "HTTP or HTTPS URL that receives a POST, with `{node}` substituted. Must not contain credentials or a query. 200 or 204 means that the old process has exited; after 202 the call is repeated."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1h"
          description: "Timeout of one call. Defaults to `60s`."
        authorization:
          type: "string"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
      required:
      - "url"
      description: "A webhook that restarts one node."
    RestartHookPatch:
      type: "object"
      properties:
        url:
          type:
          - "string"
          - "null"
          pattern: "^https?://[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "HTTP or HTTPS URL that receives a POST, with `{node}` substituted. Must not contain credentials or a query. 200 or 204 means that the old process has exited; after 202 the call is repeated."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1h"
          description: "Timeout of one call. Defaults to `60s`."
        authorization:
          type:
          - "string"
          - "null"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
      description: "A merge patch of `RestartHook`. `null` resets a field."
    RestoreApprovalRequest:
      type: "object"
      properties:
        confirm:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Must name the restore's cluster if existing data is replaced. Not required in a dry run."
      description: "The approval of a paused restore."
    RestoreRequest:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster that receives the data."
        source:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster whose backups are read. If it declares no backups or no longer exists, they are read from the repository of `cluster`. Defaults to `cluster`."
        target:
          $ref: "#/components/schemas/RecoveryTarget"
          description: "Point to restore. Defaults to the end of the archive."
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that restores the data and becomes the primary. Defaults to a standby in the primary's region."
        confirm:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Must repeat `cluster` if existing data is replaced. Not required in a dry run or a paused restore."
        pauseBeforeCutover:
          type: "boolean"
          description: "Whether the recovered copy is served read-only until the restore is approved or canceled, for at most 24 hours. The approval then carries `confirm`. Defaults to `false`."
      required:
      - "cluster"
      description: "A request to restore a cluster."
    RestoreView:
      type: "object"
      properties:
        operation:
          $ref: "#/components/schemas/OperationView"
          description: "Operation that carries out the restore."
        plan:
          $ref: "#/components/schemas/RestoreViewRestorePlan"
          description: "Backup and WAL that it needs. Only in the response that starts it, including a dry run. Absent if the repository has not been listed in time; the restore then makes its own plan."
        progress:
          $ref: "#/components/schemas/JobProgress"
          description: "Progress of the running job. Absent if its agent reports none."
        awaitingApproval:
          type: "boolean"
          description: "Whether the restore has paused before its cutover."
        approvalDeadline:
          type: "string"
          format: "date-time"
          description: "Time at which the restore fails and its copy is deleted. Absent unless it awaits approval."
        preview:
          $ref: "#/components/schemas/RestoreViewPreview"
          description: "Read-only server on the recovered copy. Absent unless the restore awaits approval, and while the server is restarting or its agent is unreachable."
      description: "A restore."
    RestoreViewPreview:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that has the copy."
        host:
          type: "string"
          description: "Host of the node's address."
        port:
          type: "integer"
          format: "int32"
          description: "Port of the server. It can change when the server restarts."
        uri:
          type: "string"
          description: "Connection URI for the database `postgres`. The node's `pg_hba.conf` and TLS settings apply. Roles and passwords are those of the restored data, except for the agent's superuser."
      description: "The read-only server on the recovered copy."
    RestoreViewRestorePlan:
      type: "object"
      properties:
        repository:
          type: "string"
          description: "Path or URL of the repository."
        backup:
          $ref: "#/components/schemas/Backup"
          description: "Backup from which recovery starts."
        timeline:
          type: "integer"
          format: "int32"
          description: "Timeline of the last WAL segment."
        firstWalSegment:
          type: "string"
          description: "First WAL segment to replay."
        lastWalSegment:
          type: "string"
          description: "Last archived WAL segment. Replay stops earlier if it reaches the target."
        walBytes:
          type: "integer"
          format: "int64"
          description: "Uncompressed size of these segments, in bytes."
      description: "What a restore reads from the repository."
    Retries:
      type: "object"
      properties:
        maxAttempts:
          type: "integer"
          format: "int32"
          maximum: 10
          minimum: 1
          description: "Maximum attempts, each on a different node. A failed connection does not count. 1 disables retries. Defaults to `3`."
        perTryTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1h"
          description: "Time after which an idempotent request without response headers is abandoned and sent to another node, which executes it again. Disabled by default."
        hedge:
          type: "boolean"
          description: "Whether a safe request is also sent to another node when its node fails an immediate probe, and an idempotent one when its node has stalled. Defaults to `true`."
        requestTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1h"
          description: "Time allowed from the end of the request body to the response headers, over all attempts, after which the client receives 504. Defaults to `30s`."
        budgetPercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Retry budget, as a percentage of the requests in the last 10 seconds. Defaults to `20`."
        budgetMinimumPerSecond:
          type: "integer"
          format: "int32"
          maximum: 10000
          minimum: 0
          description: "Retries per second allowed regardless of traffic. Defaults to `3`."
      description: "The retry policy of a cluster."
    RetriesPatch:
      type: "object"
      properties:
        maxAttempts:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 10
          minimum: 1
          description: "Maximum attempts, each on a different node. A failed connection does not count. 1 disables retries. Defaults to `3`."
        perTryTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1h"
          description: "Time after which an idempotent request without response headers is abandoned and sent to another node, which executes it again. Disabled by default."
        hedge:
          type:
          - "boolean"
          - "null"
          description: "Whether a safe request is also sent to another node when its node fails an immediate probe, and an idempotent one when its node has stalled. Defaults to `true`."
        requestTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1h"
          description: "Time allowed from the end of the request body to the response headers, over all attempts, after which the client receives 504. Defaults to `30s`."
        budgetPercent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Retry budget, as a percentage of the requests in the last 10 seconds. Defaults to `20`."
        budgetMinimumPerSecond:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 10000
          minimum: 0
          description: "Retries per second allowed regardless of traffic. Defaults to `3`."
      description: "A merge patch of `Retries`. `null` resets a field."
    RiskView:
      type: "object"
      properties:
        rule:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Rule whose condition holds."
        severity:
          type: "string"
          enum:
          - "WARNING"
          - "CRITICAL"
          description: "Severity of the rule."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Affected resource."
        summary:
          type: "string"
          description: "What is wrong now."
        nextCommand:
          type: "string"
          description: "Command to run first. It changes nothing."
        runbookUrl:
          type: "string"
          description: "Link to the rule's runbook."
        alert:
          type: "integer"
          format: "int64"
          description: "ID of the firing alert. Absent while it is pending, or suppressed by its cause."
      description: "A condition that holds now, whether or not its alert has fired."
    RolePatch:
      type: "object"
      properties:
        password:
          type:
          - "string"
          - "null"
          description: "Password of the role. Returned as `***`, which keeps the stored one. If absent, the role's password is left unchanged."
        login:
          type:
          - "boolean"
          - "null"
          description: "Whether the role can log in. Defaults to `true`."
        createDatabase:
          type:
          - "boolean"
          - "null"
          description: "Whether the role can create databases. Defaults to `false`."
        createRole:
          type:
          - "boolean"
          - "null"
          description: "Whether the role can create other roles. Defaults to `false`."
        replication:
          type:
          - "boolean"
          - "null"
          description: "Whether the role can stream changes, as change data capture does. Defaults to `false`."
        connectionLimit:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 0
          description: "Maximum number of concurrent connections to each server. Defaults to no limit."
        memberOf:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            maxLength: 50
            minLength: 0
            pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}$"
          maxItems: 50
          description: "All roles of which this role is a member, such as `pg_monitor`. Other memberships are revoked. If absent, memberships are left unchanged."
      description: "A merge patch of `RoleSpec`. `null` resets a field."
    RoleSpec:
      type: "object"
      properties:
        password:
          type: "string"
          description: "Password of the role. Returned as `***`, which keeps the stored one. If absent, the role's password is left unchanged."
        login:
          type: "boolean"
          description: "Whether the role can log in. Defaults to `true`."
        createDatabase:
          type: "boolean"
          description: "Whether the role can create databases. Defaults to `false`."
        createRole:
          type: "boolean"
          description: "Whether the role can create other roles. Defaults to `false`."
        replication:
          type: "boolean"
          description: "Whether the role can stream changes, as change data capture does. Defaults to `false`."
        connectionLimit:
          type: "integer"
          format: "int32"
          minimum: 0
          description: "Maximum number of concurrent connections to each server. Defaults to no limit."
        memberOf:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            maxLength: 50
            minLength: 0
            pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,62}$"
          maxItems: 50
          description: "All roles of which this role is a member, such as `pg_monitor`. Other memberships are revoked. If absent, memberships are left unchanged."
      description: "A PostgreSQL role that Holdfast creates and keeps as declared."
    RollingRestartRequest:
      type: "object"
      properties:
        maxUnavailable:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 1
          description: "Maximum number of nodes out of service at once. Defaults to `1`."
        reason:
          type: "string"
          maxLength: 400
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal. Required with `force`."
        nodes:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 1000
          description: "Nodes to restart, in any administrative state. Defaults to all enabled nodes."
        restartTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1d"
          description: "Time allowed for each node to restart, and again to pass its checks. Defaults to `holdfast.operations.restart-timeout` (`5m`)."
        healthyTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1d"
          description: "Time then allowed for each node to receive traffic or replicate. Defaults to `holdfast.operations.healthy-timeout` (`2m`)."
        primary:
          type: "string"
          enum:
          - "SWITCHOVER"
          - "IN_PLACE"
          description: "Whether a PostgreSQL primary switches over first or restarts in place. Defaults to `SWITCHOVER`."
        external:
          type: "boolean"
          description: "Whether you restart each PostgreSQL server yourself, for example with its machine or pod. The operation waits until a server can be stopped, and then for your confirmation. Defaults to `false`."
      description: "Options for a rolling restart."
    RolloutPlan:
      type: "object"
      properties:
        strategy:
          $ref: "#/components/schemas/Strategy"
          description: "Strategy within each region."
        waves:
          type:
          - "array"
          - "null"
          items:
            type: "array"
            items:
              type: "string"
              example: "shop-1"
              pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
            minItems: 1
          maxItems: 100
          description: "Groups of regions, deployed in sequence. Unlisted regions go last. Defaults to all regions at once."
        bakeTime:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "7d"
          description: "Time that each wave must serve all its traffic without failing, before the next wave starts or the deployment succeeds. Defaults to `5m`."
        progressDeadline:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "1d"
          description: "Time without progress after which a region fails. Defaults to `10m`."
        onFailure:
          type: "string"
          enum:
          - "CONTINUE"
          - "HALT"
          - "ROLLBACK_ALL"
          description: "Action in the other regions when one fails. The failed region always rolls back. Defaults to `HALT`."
      description: "Defines how a deployment proceeds through the regions."
    Route:
      type: "object"
      properties:
        id:
          type: "string"
          pattern: "^[A-Za-z0-9._-]{1,63}$"
          description: "Name of the route in the access log. Defaults to the host followed by the path prefix."
        host:
          type: "string"
          pattern: "^(?:(?!.{254})(\\*|(\\*\\.)?[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*))$"
          maxLength: 253
          description: "Host name, `*.domain`, or `*` for any host. The most specific match wins. Defaults to `*`."
        pathPrefix:
          type: "string"
          pattern: "^(?:/(?!.*//|/)[A-Za-z0-9._~!$&'()+,;=:@%/-]*)$"
          maxLength: 1024
          description: "Prefix of whole path segments, without unnecessary percent-encoding. The longest match wins. Defaults to `/`."
        predicates:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/RouteRule"
          maxItems: 16
          description: "Spring Cloud Gateway predicates that must all match, such as `Method=GET`. The regular expressions of `Header`, `Cookie` and `Query` are shown as `***`. Defaults to none."
        order:
          type: "integer"
          format: "int32"
          description: "Rank among the routes with the same host and path prefix, lowest first. Defaults to 0."
        filters:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/RouteRule"
          maxItems: 32
          description: "Spring Cloud Gateway filters, such as `StripPrefix=1`. The values of headers are shown as `***`. Defaults to none."
        nodes:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 253
          maxProperties: 64
          description: "Labels that a node must have to receive these requests. Defaults to none."
        priority:
          type: "string"
          enum:
          - "LOW"
          - "NORMAL"
          - "HIGH"
          description: "Load shedding priority, which requires a concurrency limit in `limits`. `LOW` is rejected first. Defaults to `NORMAL`."
        rateLimit:
          $ref: "#/components/schemas/RateLimit"
          description: "Rate limit per client. Defaults to none."
        retries:
          $ref: "#/components/schemas/RouteRetries"
          description: "Overrides of the cluster's retry policy and timeouts. Defaults to none."
        streamIdleTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "24h"
          description: "How long a node may send no data during a response. Defaults to the cluster's limit."
        longPolling:
          type: "boolean"
          description: "Whether clients wait for events on this route. A request that gets no response then counts neither against its node nor, if its client leaves, against availability. Defaults to false."
        cors:
          $ref: "#/components/schemas/CorsPolicy"
          description: "CORS policy that the gateway applies. By default, the nodes handle cross-origin requests."
        allowHttp:
          type: "boolean"
          description: "Whether the route is also served on the port that redirects to HTTPS. Defaults to false."
        response:
          $ref: "#/components/schemas/FixedResponse"
          description: "Response that is sent instead of forwarding the request. Defaults to none."
        fallback:
          $ref: "#/components/schemas/FixedResponse"
          description: "Response that is sent if no node responds. Defaults to a problem document."
      description: "Matches the requests for a cluster."
    RouteRetries:
      type: "object"
      properties:
        maxAttempts:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 10
          description: "Total number of attempts. Defaults to the cluster's value."
        perTryTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1h"
          description: "Time after which an idempotent request is sent to another node. Defaults to the cluster's value."
        hedge:
          type: "boolean"
          description: "Whether safe requests to an unresponsive node are hedged. Defaults to the cluster's value."
        requestTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "1h"
          description: "Time until response headers, across all attempts. Defaults to the cluster's value."
      description: "Overrides fields of a cluster's `Retries` for one route."
    RouteRule:
      oneOf:
      - type: "string"
      - type: "object"
        properties:
          name:
            type: "string"
            description: "Name of the Spring Cloud Gateway factory."
          args:
            type: "object"
            additionalProperties: true
            description: "Arguments by name."
        required:
        - "name"
    RoutingControlRequest:
      type: "object"
      properties:
        state:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "New state. `OFF` stops new requests."
        share:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Percentage of its normal traffic that the region receives. Defaults to `100`."
        reason:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal. Required with `force` or `override`."
      required:
      - "state"
      description: "A request to set a routing control."
    RoutingControlView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "eu/shop"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?$"
          description: "Control ID, as `region` or `region/cluster`."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Absent for the control of a whole region."
        state:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "State of this control. A region that is `OFF` overrides its cluster controls."
        share:
          type: "integer"
          format: "int32"
          description: "Percentage of its normal traffic that the region receives while it is on."
        changedAt:
          type: "string"
          format: "date-time"
          description: "Time of the last change, if any."
        changedBy:
          type: "string"
          description: "User or service that made the last change."
        reason:
          type: "string"
          description: "Reason given for the last change."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change, or 0 if never changed."
      description: "The API representation of a routing control."
    RoutingControlsRequest:
      type: "object"
      properties:
        controls:
          type: "array"
          items:
            $ref: "#/components/schemas/RoutingControlsRequestControlUpdate"
          minItems: 1
          maxItems: 100
          description: "Changes to apply atomically."
        reason:
          type: "string"
          maxLength: 500
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal. Required with `force` or `override`."
      required:
      - "controls"
      description: "A request to set several routing controls atomically."
    RoutingControlsRequestControlUpdate:
      type: "object"
      properties:
        id:
          type: "string"
          example: "eu/shop"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?$"
          description: "Control ID, as `region` or `region/cluster`."
        state:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "New state. `OFF` stops new requests."
        share:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 100
          description: "Percentage of its normal traffic that the region receives. Defaults to `100`."
      required:
      - "id"
      - "state"
      description: "The new state of one control."
    S3Bucket:
      type: "object"
      properties:
        endpoint:
          type: "string"
          pattern: "^https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?$"
          description: "HTTPS URL of the service, such as `https://s3.eu-west-1.amazonaws.com`."
        bucket:
          type: "string"
          pattern: "^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$"
          description: "Name of an existing bucket."
        region:
          type: "string"
          pattern: "^[\\x21-\\x7e]+$"
          maxLength: 63
          description: "Region of the bucket. Defaults to `us-east-1`."
        path:
          type: "string"
          pattern: "^(?:/|(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 500
          description: "Prefix of all objects. Defaults to `/holdfast`."
        pathStyle:
          type: "boolean"
          description: "Whether the bucket is part of the path instead of the host name. Defaults to `false`."
        accessKeyId:
          type: "string"
          maxLength: 1000
          pattern: "^[\\x21-\\x7e]+$"
          description: "Access key ID. Defaults to `webIdentity`, or else the credentials of the instance's IAM role."
        secretAccessKey:
          type: "string"
          description: "Secret access key. Masked in responses."
        webIdentity:
          $ref: "#/components/schemas/S3BucketWebIdentity"
          description: "IAM role that is assumed with an OpenID Connect token, instead of an access key. Defaults to none."
        caCertificate:
          type: "string"
          minLength: 1
          maxLength: 32768
          description: "PEM certificates that replace the system's trust store. Defaults to none."
      required:
      - "bucket"
      - "endpoint"
      description: "A bucket of an S3-compatible object store, which must be reachable over TLS."
    S3BucketPatch:
      type: "object"
      properties:
        endpoint:
          type:
          - "string"
          - "null"
          pattern: "^https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?$"
          description: "HTTPS URL of the service, such as `https://s3.eu-west-1.amazonaws.com`."
        bucket:
          type:
          - "string"
          - "null"
          pattern: "^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$"
          description: "Name of an existing bucket."
        region:
          type:
          - "string"
          - "null"
          pattern: "^[\\x21-\\x7e]+$"
          maxLength: 63
          description: "Region of the bucket. Defaults to `us-east-1`."
        path:
          type:
          - "string"
          - "null"
          pattern: "^(?:/|(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 500
          description: "Prefix of all objects. Defaults to `/holdfast`."
        pathStyle:
          type:
          - "boolean"
          - "null"
          description: "Whether the bucket is part of the path instead of the host name. Defaults to `false`."
        accessKeyId:
          type:
          - "string"
          - "null"
          maxLength: 1000
          pattern: "^[\\x21-\\x7e]+$"
          description: "Access key ID. Defaults to `webIdentity`, or else the credentials of the instance's IAM role."
        secretAccessKey:
          type:
          - "string"
          - "null"
          description: "Secret access key. Masked in responses."
        webIdentity:
          description: "IAM role that is assumed with an OpenID Connect token, instead of an access key. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/S3BucketWebIdentityPatch"
          - type: "null"
        caCertificate:
          type:
          - "string"
          - "null"
          minLength: 1
          maxLength: 32768
          description: "PEM certificates that replace the system's trust store. Defaults to none."
      description: "A merge patch of `S3Bucket`. `null` resets a field."
    S3BucketWebIdentity:
      type: "object"
      properties:
        roleArn:
          type: "string"
          pattern: "^arn:[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "ARN of the IAM role."
        tokenFile:
          type: "string"
          pattern: "^(?:(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 1000
          description: "Path of the token on every node. Defaults to `/var/run/secrets/eks.amazonaws.com/serviceaccount/token`."
      required:
      - "roleArn"
      description: "A role that is assumed through `AssumeRoleWithWebIdentity` at sts.amazonaws.com."
    S3BucketWebIdentityPatch:
      type: "object"
      properties:
        roleArn:
          type:
          - "string"
          - "null"
          pattern: "^arn:[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "ARN of the IAM role."
        tokenFile:
          type:
          - "string"
          - "null"
          pattern: "^(?:(/(?!\\.\\.?(/|$))[^/\\x00-\\x1f\\x7f]*[^/\\x00-\\x1f\\x7f ])+)$"
          maxLength: 1000
          description: "Path of the token on every node. Defaults to `/var/run/secrets/eks.amazonaws.com/serviceaccount/token`."
      description: "A merge patch of `S3BucketWebIdentity`. `null` resets a field."
    SafetyRuleSpec:
      type: "object"
      properties:
        id:
          type: "string"
          example: "two-regions"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Rule ID. Optional; must match the path."
        controls:
          type: "array"
          items:
            type: "string"
            example: "eu/shop"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?$"
          minItems: 1
          maxItems: 100
          description: "IDs of the routing controls covered."
        atLeast:
          type: "integer"
          format: "int32"
          minimum: 1
          description: "Minimum number of controls that must stay on. Set at least one of `atLeast`, `masterSwitch` and `waitPeriod`."
        masterSwitch:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "Switch that must be `ON` for the controls to change. Defaults to none."
        waitPeriod:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "7d"
          description: "Minimum time between changes to the controls. Defaults to `0s`."
      required:
      - "controls"
      description: "The desired state of a safety rule."
    SafetyRuleStatus:
      type: "object"
      properties:
        observedVersion:
          type: "integer"
          format: "int64"
          example: 42
          description: "The version from which this status was computed."
        conditions:
          type: "array"
          items:
            $ref: "#/components/schemas/Condition"
          description: "`SATISFIED`: whether at least `atLeast` of the controls are on. Fewer can be on after an override, or if they were off when the rule was declared."
        builtIn:
          type: "boolean"
          description: "Whether the rule always exists and cannot be changed or overridden."
      description: "The observed state of a safety rule."
    SafetyRuleView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "two-regions"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The ID of the safety rule."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "The revision of the last change, for use in `If-Match`; 0 for the built-in rule."
        spec:
          $ref: "#/components/schemas/SafetyRuleSpec"
          description: "The declaration, which `PUT` accepts unchanged."
        status:
          $ref: "#/components/schemas/SafetyRuleStatus"
          description: "The observed state."
      description: "A safety rule and the state of its routing controls."
    Scaling:
      type: "object"
      properties:
        min:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 1
          description: "Minimum number of instances. Defaults to `1`."
        max:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 1
          description: "Maximum number of instances."
        nodeRate:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 1000000
          description: "Target requests per second per instance. Defaults to none."
        latency:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1m"
          description: "Target mean response time. Defaults to none."
        cpu:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 10000
          description: "Target CPU usage per instance, in percent of one core. Defaults to none."
        stabilizationWindow:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that load must stay low before scaling down. Defaults to `5m`."
      required:
      - "max"
      description: "The autoscaling settings for one region."
    ScheduledSwitchover:
      type: "object"
      properties:
        at:
          type: "string"
          format: "date-time"
          description: "Scheduled start time."
        from:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Primary to replace. The schedule is void if the primary changes first."
        target:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node to promote. If absent, the best standby is chosen."
        by:
          type: "string"
          description: "User who scheduled the switchover."
        reason:
          type: "string"
          description: "Reason given. May be empty."
        force:
          type: "boolean"
          description: "Whether it proceeds even if failover slots are lost. Absent means `false`."
      description: "A switchover that an operator has scheduled."
    ServerLogView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        lines:
          type: "array"
          items:
            type: "string"
          description: "The last lines, oldest first, from at most 256 KiB of the log. Tabs are replaced with spaces, and other control characters with U+FFFD. Empty if the server has never started."
        warning:
          type: "string"
          description: "Reason that the latest messages are missing. Absent if they are included."
      description: "The end of a PostgreSQL node's server log."
    ServerRestartRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          maxLength: 400
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal. Required with `force`."
        primary:
          type: "string"
          enum:
          - "SWITCHOVER"
          - "IN_PLACE"
          description: "Whether a primary switches over first or restarts in place. Defaults to `SWITCHOVER`."
        restartTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1d"
          description: "Time allowed for the restart. Defaults to `5m`, or `1m` for a primary restarted in place."
        healthyTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "1ms"
          x-max-duration: "1d"
          description: "Time then allowed for replication to resume. Defaults to `holdfast.operations.healthy-timeout` (`2m`)."
      description: "Options for restarting a PostgreSQL server."
    Silence:
      type: "object"
      properties:
        id:
          type: "integer"
          format: "int64"
          description: "Silence ID, which is the revision at which it was created."
        rule:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Rule that is silenced. Absent if all rules are."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Labels that an alert must have."
        reason:
          type: "string"
          description: "Reason."
        createdBy:
          type: "string"
          description: "Name of the caller who created the silence."
        startsAt:
          type: "string"
          format: "date-time"
          description: "Start of the current or next period."
        endsAt:
          type: "string"
          format: "date-time"
          description: "End of that period."
        repeatEvery:
          type: "string"
          example: "500ms"
          description: "Time between the starts of two periods. Absent if there is only one."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change."
      description: "Stops the notifications for matching alerts until it ends."
    SilenceRequest:
      type: "object"
      properties:
        rule:
          type: "string"
          enum:
          - "NODE_DOWN"
          - "REGION_DOWN"
          - "CLUSTER_DOWN"
          - "REDUNDANCY_LOST"
          - "FAILOVER_BLOCKED"
          - "FAILOVER_NOT_READY"
          - "DURABILITY_WEAKENED"
          - "REPLICATION_LAG"
          - "REPLICATION_SLOT_LAG"
          - "REPLICATION_SLOT_LOST"
          - "DISK_SPACE_LOW"
          - "NODE_PROBLEM"
          - "AGENT_UNREACHABLE"
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "DEPLOYMENT_FAILED"
          - "DEPLOYMENT_STALLED"
          - "ERROR_BUDGET_FAST_BURN"
          - "ERROR_BUDGET_SLOW_BURN"
          - "RECEIVER_FAILING"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Rule to silence. All rules by default."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Labels that an alert must have: `region`, `cluster`, `node`, `plan` or `component`. Required without a rule."
        duration:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "365d"
          description: "How long the silence lasts, up to `365d`."
        startsAt:
          type: "string"
          format: "date-time"
          description: "Start time, at most a year ahead. Defaults to now."
        repeatEvery:
          type: "string"
          example: "500ms"
          x-min-duration: "1h"
          x-max-duration: "365d"
          description: "Repeats the silence at this interval until it is deleted, such as `7d`. Must be longer than `duration`. Defaults to no repetition."
        reason:
          type: "string"
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          maxLength: 500
          description: "Reason, shown to other operators."
      required:
      - "duration"
      - "reason"
      description: "A request for a silence."
    SiteLoss:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Zone ID. Absent for the whole region."
        nodes:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Nodes of the cluster that would be lost."
        writes:
          type: "string"
          enum:
          - "CONTINUE"
          - "RESUME"
          - "BLOCKED"
          - "UNKNOWN"
          description: "Whether writes would `CONTINUE`, `RESUME` automatically or be `BLOCKED`. `UNKNOWN` while there is no running primary. Assumes that the observers and the store remain available unless they are `LOST`."
        dataLoss:
          type: "string"
          enum:
          - "NONE"
          - "POSSIBLE"
          - "UNKNOWN"
          description: "Whether acknowledged writes could be missing from the remaining nodes."
        observers:
          type: "string"
          enum:
          - "AVAILABLE"
          - "LOST"
          - "UNKNOWN"
          description: "Whether a majority of the observers would remain. `UNKNOWN` if their locations are not precise enough."
        store:
          type: "string"
          enum:
          - "AVAILABLE"
          - "LOST"
          - "UNKNOWN"
          description: "Whether two store nodes would remain. `UNKNOWN` for an external store or a single server."
        summary:
          type: "string"
          description: "Human-readable effect on writes, with its reason or assumptions."
      description: "What would happen to a cluster if a zone or a region were lost now."
    SnapshotImportView:
      type: "object"
      properties:
        snapshotRevision:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision at which the snapshot was exported."
        exportedAt:
          type: "string"
          format: "date-time"
          description: "Time of the export."
        revision:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the store after the import."
        imported:
          type: "object"
          additionalProperties:
            type: "integer"
            format: "int32"
          description: "Number of imported objects, by kind."
        kept:
          type: "array"
          items:
            type: "string"
          description: "Objects of the snapshot that the store already had. They are unchanged."
        blockedClusters:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Clusters that receive no commands or writes until their primary is acknowledged."
        warnings:
          type: "array"
          items:
            type: "string"
          description: "Imported state to review, such as pauses and routing controls that are off."
      description: "The result of importing a control-plane snapshot."
    SnapshotRequest:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        name:
          type: "string"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Snapshot name, unique in its repository."
        repository:
          type: "string"
          enum:
          - "FIRST"
          - "SECOND"
          description: "Repository that receives the snapshot. Defaults to `FIRST`."
      required:
      - "cluster"
      - "name"
      description: "A request for a snapshot, whose name must be unique in its repository, by default the first."
    SpareSettings:
      type: "object"
      properties:
        required:
          type: "integer"
          format: "int32"
          minimum: 1
          maximum: 5000
          description: "Number of nodes that must receive traffic. Defaults to the number of nodes that are not spares."
        stabilization:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a recovered node must stay healthy before its spare is released. Defaults to `1m`."
      description: "Defines when the spares of an N+1 cluster receive traffic."
    SpareSettingsPatch:
      type: "object"
      properties:
        required:
          type:
          - "integer"
          - "null"
          format: "int32"
          minimum: 1
          maximum: 5000
          description: "Number of nodes that must receive traffic. Defaults to the number of nodes that are not spares."
        stabilization:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a recovered node must stay healthy before its spare is released. Defaults to `1m`."
      description: "A merge patch of `SpareSettings`. `null` resets a field."
    SparesStatus:
      type: "object"
      properties:
        epoch:
          type: "integer"
          format: "int64"
          description: "Counter that increases with each activation or release."
        shortfall:
          type: "integer"
          format: "int32"
          description: "Number of missing nodes for which no spare is left."
        active:
          type: "array"
          items:
            $ref: "#/components/schemas/SparesStatusActive"
          description: "Spares that receive traffic."
        activating:
          type: "array"
          items:
            $ref: "#/components/schemas/SparesStatusActivating"
          description: "Spares whose activation through webhooks is in progress."
        paused:
          $ref: "#/components/schemas/PauseStatus"
          description: "Pause of automatic failover for this cluster. Absent unless paused."
      description: "The spares of an N+1 cluster."
    SparesStatusActivating:
      type: "object"
      properties:
        spare:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID of the spare."
        replacedNode:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that the spare replaces. Absent if it replaces no specific node."
        blocked:
          type: "string"
          description: "Reason that the activation is blocked. Absent until a webhook has exceeded its timeout."
      description: "A spare that receives traffic once its webhooks have succeeded."
    SparesStatusActive:
      type: "object"
      properties:
        spare:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID of the spare."
        replacedNode:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that the spare replaces. Absent if it replaces no specific node."
        since:
          type: "string"
          format: "date-time"
          description: "Time of the activation."
      description: "A spare that receives traffic."
    SparesView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        epoch:
          type: "integer"
          format: "int64"
          description: "Counter that increases with each activation or release."
        required:
          type: "integer"
          format: "int32"
          description: "Number of nodes that must receive traffic."
        serving:
          type: "integer"
          format: "int32"
          description: "Number of nodes that receive traffic and are not `failing`, including active spares."
        shortfall:
          type: "integer"
          format: "int32"
          description: "Number of missing nodes for which no spare is left."
        failing:
          type: "array"
          items:
            $ref: "#/components/schemas/ClusterSparesFailingNode"
          description: "Nodes that count as unavailable because their requests fail, although they may pass their check."
        active:
          type: "array"
          items:
            $ref: "#/components/schemas/ClusterSparesActivation"
          description: "Spares that receive traffic."
        activating:
          type: "array"
          items:
            $ref: "#/components/schemas/SparesViewActivationProgress"
          description: "Spares whose activation through webhooks is in progress."
        rejoining:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Released spares and fenced nodes that have yet to rejoin."
        ready:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Spares available for activation."
        paused:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Pause of automatic failover for this cluster. Absent unless paused."
        globalPause:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Pause of automatic failover for all clusters. Absent unless paused."
        next:
          type: "array"
          items:
            type: "string"
          description: "Human-readable decisions that would be made now."
      description: "The spare status of an N+1 cluster."
    SparesViewActivationProgress:
      type: "object"
      properties:
        spare:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The spare."
        replacedNode:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The node that it replaces; absent if it replaces no specific node."
        cause:
          type: "string"
          description: "Why the activation was started."
        step:
          type: "string"
          enum:
          - "FENCING"
          - "PROMOTING"
          - "VERIFYING"
          description: "The webhook call in progress."
        since:
          type: "string"
          format: "date-time"
          description: "When the step started."
        blocked:
          type: "string"
          description: "Why the step has exceeded its timeout; otherwise absent."
      description: "A spare that webhooks are activating."
    StandbyView:
      type: "object"
      properties:
        name:
          type: "string"
          description: "Application name of the standby, which is its node ID."
        state:
          type: "string"
          description: "WAL sender state, such as `streaming` or `catchup`."
        syncState:
          type: "string"
          description: "One of `async`, `potential`, `sync` and `quorum`."
        sent:
          type: "string"
          example: "16/B374D848"
          description: "Last LSN sent to the standby."
        written:
          type: "string"
          example: "16/B374D848"
          description: "Last LSN written by the standby."
        flushed:
          type: "string"
          example: "16/B374D848"
          description: "Last LSN flushed by the standby."
        replayed:
          type: "string"
          example: "16/B374D848"
          description: "Last LSN replayed by the standby."
        millisSinceLastReply:
          type: "integer"
          format: "int64"
          description: "Time since the standby's last reply, in milliseconds on the monotonic clock of the primary's agent."
      description: "A standby as reported by its primary."
    StatusView:
      type: "object"
      properties:
        tableRevision:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of this gateway's routing table."
        storeReachable:
          type: "boolean"
          description: "Whether the store is reachable. If not, this is the last known state."
        observersSilentSince:
          type: "string"
          format: "date-time"
          description: "The last heartbeat of any observer, if that is more than 30 s ago. The health of all nodes is then `UNKNOWN`, and routing uses the last verdicts."
        globalPause:
          $ref: "#/components/schemas/PauseStatus"
          description: "Pause of automatic failover for all clusters. Absent unless paused."
        regions:
          type: "array"
          items:
            $ref: "#/components/schemas/StatusViewRegionStatus"
          description: "Status of each region."
        clusters:
          type: "array"
          items:
            $ref: "#/components/schemas/StatusViewClusterStatus"
          description: "Status of each cluster."
      description: "Regions, clusters and nodes as seen by one gateway."
    StatusViewClusterStatus:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID."
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes."
        healthy:
          type: "integer"
          format: "int32"
          description: "Number of healthy nodes."
        takingTraffic:
          type: "integer"
          format: "int32"
          description: "Number of nodes to which this gateway routes, directly or through regional gateways."
        down:
          type: "boolean"
          description: "Whether the cluster has routes, but no node that is eligible for traffic."
        panic:
          type: "boolean"
          description: "Whether so few nodes are available that this gateway routes to them regardless of health."
        primary:
          $ref: "#/components/schemas/PrimaryStatus"
          description: "Primary state of an active-passive cluster."
        spares:
          $ref: "#/components/schemas/SparesStatus"
          description: "Spare state of an N+1 cluster."
        lostDependency:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster in `check.dependsOn` that is down. While present, only refused connections count as failed checks."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Declared labels."
        members:
          type: "array"
          items:
            $ref: "#/components/schemas/StatusViewNodeStatus"
          description: "Nodes, sorted by ID."
        warnings:
          type: "array"
          items:
            $ref: "#/components/schemas/ClusterWarning"
          description: "Risks that follow from the other fields."
      description: "The status of a cluster."
    StatusViewNodeStatus:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Zone ID within the region."
        address:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the node, as `host:port`."
        weight:
          type: "integer"
          format: "int32"
          description: "Traffic share relative to the other nodes. 0 receives no traffic."
        role:
          type: "string"
          enum:
          - "ACTIVE"
          - "PRIMARY"
          - "STANDBY"
          - "SPARE"
          description: "Current role in the cluster."
        adminState:
          type: "string"
          enum:
          - "ENABLED"
          - "DRAINING"
          - "MAINTENANCE"
          description: "Administrative state. `ENABLED` may receive traffic, `DRAINING` only finishes in-flight requests, and `MAINTENANCE` is out of service."
        phase:
          type: "string"
          enum:
          - "SYNCHRONIZING"
          - "SERVING"
          description: "`SYNCHRONIZING` while the node joins, then `SERVING`."
        health:
          type: "string"
          enum:
          - "HEALTHY"
          - "UNHEALTHY"
          - "UNKNOWN"
          description: "Verdict of the observer quorum."
        degraded:
          type: "boolean"
          description: "Whether the observers consider the node degraded, which reduces it to a tenth of its traffic share."
        since:
          type: "string"
          format: "date-time"
          description: "Time of the last verdict change."
        reason:
          type: "string"
          description: "Human-readable reason for the verdict."
        takesTraffic:
          type: "boolean"
          description: "Whether this gateway sends new requests to the node. Behind regional gateways, whether it is eligible."
        outstanding:
          type: "integer"
          format: "int32"
          description: "Number of in-flight requests from this gateway."
        ejectedUntil:
          type: "string"
          format: "date-time"
          description: "End of the node's ejection by this gateway. Absent unless ejected."
      description: "The status of a node."
    StatusViewRegionStatus:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Region ID."
        displayName:
          type: "string"
          description: "Human-readable name."
        zones:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Failure domains within the region."
        "off":
          type: "boolean"
          description: "Whether the region's routing control is off."
        share:
          type: "integer"
          format: "int32"
          description: "Percentage of its normal traffic that the region receives while it is on."
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes in all clusters."
        takingTraffic:
          type: "integer"
          format: "int32"
          description: "Number of nodes to which this gateway routes."
      description: "The status of a region."
    StickyCookie:
      type: "object"
      properties:
        name:
          type: "string"
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          maxLength: 100
          description: "Cookie name."
        maxAge:
          type: "string"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "400d"
          description: "Cookie lifetime, up to `400d`. By default, it expires when the browser closes."
        scope:
          type: "string"
          enum:
          - "NODE"
          - "REGION"
          description: "Whether clients stay on a node or in a region. Defaults to `NODE`."
      required:
      - "name"
      description: "A gateway cookie that pins a client to a node or region for as long as that target is available."
    StickyCookiePatch:
      type: "object"
      properties:
        name:
          type:
          - "string"
          - "null"
          pattern: "^(?:[A-Za-z0-9!#$%&'*+.^_`|~-]+)$"
          maxLength: 100
          description: "Cookie name."
        maxAge:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "1s"
          x-max-duration: "400d"
          description: "Cookie lifetime, up to `400d`. By default, it expires when the browser closes."
        scope:
          type:
          - "string"
          - "null"
          enum:
          - "NODE"
          - "REGION"
          - null
          description: "Whether clients stay on a node or in a region. Defaults to `NODE`."
      description: "A merge patch of `StickyCookie`. `null` resets a field."
    StoreEvent:
      type: "object"
      properties:
        at:
          type: "string"
          format: "date-time"
          description: "Time of the decision. Strictly increasing, even if the clocks of the replicas differ."
        type:
          type: "string"
          description: "Event type, as in the journal of other clusters."
        actor:
          type: "string"
          description: "Token or service that caused the event."
        message:
          type: "string"
          description: "Human-readable description."
      description: "A decision about the store cluster."
    StoreView:
      type: "object"
      properties:
        managed:
          type: "boolean"
          description: "Whether Holdfast runs the store as a cluster. If not, only `problems` can have a value."
        recordLocation:
          type: "string"
          description: "Etcd key or ConfigMap that holds the primary record."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "The only node that may be primary in this epoch. Absent before bootstrap."
        epoch:
          type: "integer"
          format: "int64"
          description: "Increases whenever the primary may change."
        phase:
          type: "string"
          enum:
          - "STEADY"
          - "SUSPECTED"
          - "FENCING"
          - "PROMOTING"
          - "REPOINTING"
          - "VERIFYING"
          - "RECOVERING"
          - "BLOCKED"
          description: "Phase of the failover state machine."
        guaranteed:
          $ref: "#/components/schemas/SyncQuorum"
          description: "Synchronous quorum that is guaranteed to have every acknowledged change."
        blocked:
          $ref: "#/components/schemas/Rejection"
          description: "Reason that no action is taken despite a fault."
        readiness:
          $ref: "#/components/schemas/FailoverReadiness"
          description: "Whether the store could fail over now, which also requires etcd or the Kubernetes API."
        problems:
          type: "array"
          items:
            type: "string"
          description: "Reasons that the store is unavailable or, if it is managed, would not survive the loss of any node."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/StoreViewStoreNodeView"
          description: "The three nodes, as the responding replica sees them."
        events:
          type: "array"
          items:
            $ref: "#/components/schemas/StoreEvent"
          description: "Up to 50 recent decisions, oldest first."
      description: "The state of the store cluster."
    StoreViewStoreNodeView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Configured region."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Configured zone."
        state:
          type: "string"
          description: "State of the server, such as `RUNNING`, or `UNREACHABLE` if its agent does not respond."
        role:
          type: "string"
          enum:
          - "PRIMARY"
          - "STANDBY"
          description: "Role of a running server."
        upstream:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node from which a standby streams."
        position:
          $ref: "#/components/schemas/WalPosition"
          description: "Timeline and flush LSN of a running server."
      description: "A node of the store cluster."
    Strategy:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "ROLLING"
          - "BLUE_GREEN"
          - "CANARY"
          description: "Deployment strategy. Defaults to `ROLLING`."
        maxSurge:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Maximum number of instances above the desired count. Defaults to `1`."
        maxUnavailable:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Maximum number of serving instances below the desired count. Defaults to `0`."
        minReadyTime:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1d"
          description: "Time that each batch of a `ROLLING` deployment must stay ready before it replaces old instances. Defaults to `10s`."
        steps:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/StrategyStep"
          maxItems: 50
          description: "Traffic steps. Defaults to 10, 25, 50 and 100 percent for `1m` each (`CANARY`), or 0 percent for `10s` and then 100 (`BLUE_GREEN`)."
        scaleDownDelay:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "7d"
          description: "Time after the last step during which old instances are retained for a fast rollback. They are also retained until the bake has ended. Defaults to `10m`."
        fallbackToNewRelease:
          type: "boolean"
          description: "Whether a release without a share receives all traffic when no instance of the previous release is ready, even if it has not been approved. Defaults to `false`."
        analysis:
          $ref: "#/components/schemas/StrategyAnalysis"
          description: "Thresholds for comparing the new release with the previous one."
      description: "Defines how a region moves from one release to the next."
    StrategyAnalysis:
      type: "object"
      properties:
        maxErrorPercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Allowed increase of the error rate, in percentage points. The share of 4xx responses may increase by as much, but at least by 20 points. Defaults to `5`."
        maxSlowdown:
          type: "number"
          format: "double"
          maximum: 1000
          minimum: 1
          description: "Allowed ratio of the median response times, and of their 95th percentiles. Increases of up to 50 ms always pass. Defaults to `2`."
        maxRestarts:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Allowed number of restarts of all new instances in a region. Defaults to `0`."
        minRequests:
          type: "integer"
          format: "int32"
          maximum: 1000000
          minimum: 1
          description: "Number of responses required before a release can pass. It can fail with fewer. Defaults to `100`."
        warmUp:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "1h"
          description: "Time after the first response of an instance during which slow responses do not fail the release. Defaults to `20s`."
        requireTraffic:
          type: "boolean"
          description: "Whether a release waits for enough responses. If false, health checks suffice, but errors, slow responses and restarts still fail it. Defaults to `true`."
        passiveRegions:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          maxItems: 100
          description: "Regions in which health checks suffice, because they normally receive no traffic. Defaults to none."
      description: "The thresholds at which a release is considered worse than the previous one."
    StrategyStep:
      type: "object"
      properties:
        share:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Percentage of the region's traffic routed to the new release."
        hold:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "7d"
          description: "Time that the step must stay healthy. Defaults to `1m`."
        approval:
          type: "boolean"
          description: "Whether an operator must also promote the step. Defaults to `false`."
      required:
      - "share"
      description: "One traffic step."
    SwitchoverRequest:
      type: "object"
      properties:
        target:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node to promote. Defaults to the best standby."
        at:
          type: "string"
          format: "date-time"
          description: "Start time, at most 30 days ahead. Defaults to now."
        reason:
          type: "string"
          maxLength: 1000
          pattern: "^[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]*$"
          description: "Reason, recorded in the journal."
        epoch:
          type: "integer"
          format: "int64"
          minimum: 1
          description: "Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch."
      description: "The options of a switchover."
    SyncQuorum:
      type: "object"
      properties:
        required:
          type: "integer"
          format: "int32"
          description: "Number of standbys that must flush a commit before it is acknowledged. 0 gives no guarantee."
        standbys:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          uniqueItems: true
          description: "Standbys that count toward the quorum."
      description: "A synchronous replication quorum: `synchronous_standby_names = 'ANY required (standbys)'`."
    SynchronizationHook:
      type: "object"
      properties:
        path:
          type: "string"
          pattern: "^/[\\x21-\\x7e]*$"
          maxLength: 2048
          description: "Path on the node that is polled with GET until it returns 200."
        interval:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1h"
          description: "Time between requests. Defaults to `1s`."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "5m"
          description: "Timeout of one request. Defaults to `2s`."
      required:
      - "path"
      description: "An endpoint on the node's own address that is polled with GET."
    SynchronizationHookPatch:
      type: "object"
      properties:
        path:
          type:
          - "string"
          - "null"
          pattern: "^/[\\x21-\\x7e]*$"
          maxLength: 2048
          description: "Path on the node that is polled with GET until it returns 200."
        interval:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "1h"
          description: "Time between requests. Defaults to `1s`."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "10ms"
          x-max-duration: "5m"
          description: "Timeout of one request. Defaults to `2s`."
      description: "A merge patch of `SynchronizationHook`. `null` resets a field."
    TcpCheck:
      type: "object"
      properties:
        send:
          type: "string"
          minLength: 1
          maxLength: 4096
          description: "Text sent after connecting. Defaults to none, for servers that send first."
        expect:
          type: "string"
          minLength: 1
          maxLength: 4096
          description: "Text required in the response. Defaults to none, so connecting is sufficient."
      description: "The data that a TCP or TLS check sends and expects after connecting."
    TcpCheckPatch:
      type: "object"
      properties:
        send:
          type:
          - "string"
          - "null"
          minLength: 1
          maxLength: 4096
          description: "Text sent after connecting. Defaults to none, for servers that send first."
        expect:
          type:
          - "string"
          - "null"
          minLength: 1
          maxLength: 4096
          description: "Text required in the response. Defaults to none, so connecting is sufficient."
      description: "A merge patch of `TcpCheck`. `null` resets a field."
    TokenHolder:
      type: "object"
      properties:
        name:
          type: "string"
          description: "Name that the journal records."
        scopes:
          type: "array"
          items:
            type: "string"
            enum:
            - "READ"
            - "OPERATE"
            - "ADMIN"
            - "HEARTBEAT"
            - "METRICS"
            - "SERVICE"
            - "GATEWAY"
            - "AGENT"
            - "GATEWAY_STATS"
            - "NODE_CONTROL"
            - "HOST_CONTROL"
          description: "Scopes that apply to everything."
        grants:
          type: "array"
          items:
            $ref: "#/components/schemas/Grant"
          description: "Scopes that apply only to clusters with certain labels."
      description: "The name and permissions of a token's holder."
    TokenRequest:
      type: "object"
      properties:
        id:
          type: "string"
          pattern: "^[a-z0-9][a-z0-9-]{0,62}$"
          description: "Name of the token, which the journal records as the actor."
        scopes:
          type: "array"
          items:
            type: "string"
            enum:
            - "READ"
            - "OPERATE"
            - "ADMIN"
            - "HEARTBEAT"
            - "METRICS"
            - "SERVICE"
            - "GATEWAY"
            - "AGENT"
            - "GATEWAY_STATS"
            - "NODE_CONTROL"
            - "HOST_CONTROL"
          minItems: 1
          description: "Any of `READ`, `OPERATE`, `ADMIN` and `HEARTBEAT`."
        clusterLabels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            maxLength: 63
          maxProperties: 20
          description: "Limits the scopes to the clusters that have all of these labels. Defaults to no limit."
        allow:
          $ref: "#/components/schemas/Allowances"
          description: "What the token may name in declarations. Requires `clusterLabels`."
        expiresIn:
          type: "string"
          example: "500ms"
          description: "From one second to ten years. Defaults to 90 days."
      required:
      - "id"
      - "scopes"
      description: "A token to create."
    TokenView:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Name of the token."
        scopes:
          type: "array"
          items:
            type: "string"
            enum:
            - "READ"
            - "OPERATE"
            - "ADMIN"
            - "HEARTBEAT"
            - "METRICS"
            - "SERVICE"
            - "GATEWAY"
            - "AGENT"
            - "GATEWAY_STATS"
            - "NODE_CONTROL"
            - "HOST_CONTROL"
          description: "What it permits."
        clusterLabels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Labels that a cluster must all have; empty if the scopes apply to everything."
        allow:
          $ref: "#/components/schemas/Allowances"
          description: "What it may name in declarations, if it has cluster labels."
        createdAt:
          type: "string"
          format: "date-time"
          description: "When it was created."
        createdBy:
          type: "string"
          description: "Who created it."
        expiresAt:
          type: "string"
          format: "date-time"
          description: "When it stops being accepted."
        expired:
          type: "boolean"
          description: "Whether that time has passed."
        value:
          type: "string"
          description: "The bearer token. Only the response that creates it has this field."
      description: "A stored token."
    UpgradeRequest:
      type: "object"
      properties:
        toCluster:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Empty PostgreSQL cluster that runs the new major version."
      required:
      - "toCluster"
      description: "A request to upgrade a cluster."
    UpgradeView:
      type: "object"
      properties:
        operation:
          $ref: "#/components/schemas/OperationView"
          description: "Operation that carries out the upgrade. Its parameter `serving` names the cluster that accepts writes."
        warnings:
          type: "array"
          items:
            type: "string"
          description: "What the preflight check found that does not prevent the upgrade."
      description: "An upgrade that has passed the preflight check."
    VerificationReport:
      type: "object"
      properties:
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        backup:
          type: "string"
          description: "Label of the restored backup. Absent if none could be selected."
        restoreDuration:
          type: "string"
          example: "500ms"
          description: "Time until the restored database was open. Absent if it never was."
        duration:
          type: "string"
          example: "500ms"
          description: "Total time, including the checks."
        reachedLsn:
          type: "string"
          example: "16/B374D848"
          description: "LSN at which recovery ended. Absent if it failed."
        archivedUntil:
          type: "string"
          format: "date-time"
          description: "Time up to which the available WAL had every commit."
        checks:
          type: "array"
          items:
            type: "string"
          description: "Checks that passed."
        problems:
          type: "array"
          items:
            type: "string"
          description: "Checks that failed. Empty if the verification passed."
        skipped:
          type: "array"
          items:
            type: "string"
          description: "What could not be checked, and why. It does not fail the verification."
      description: "The result of restoring a backup into a scratch instance and checking it."
    WalPosition:
      type: "object"
      properties:
        timeline:
          type: "integer"
          format: "int32"
          description: "PostgreSQL timeline ID."
        flushed:
          type: "string"
          example: "16/B374D848"
          description: "Last LSN flushed to disk."
      description: "The timeline and flush LSN of a node."
    WebhookClusterPatch:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "WEBHOOK"
          default: "WEBHOOK"
          description: "Selects this type."
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Optional; must match the path."
        webhook:
          description: "The webhooks that fence and promote nodes."
          oneOf:
          - $ref: "#/components/schemas/WebhookSettingsPatch"
          - type: "null"
        routes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Route"
          maxItems: 250
          description: "HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests."
        protocol:
          type:
          - "string"
          - "null"
          enum:
          - "HTTP1"
          - "HTTPS"
          - "H2C"
          - "H2"
          - null
          description: "Protocol from the gateways to the nodes. gRPC requires `H2C` or `H2`. Defaults to `HTTP1`."
        tls:
          description: "Verification of node certificates when `protocol` is `HTTPS` or `H2`."
          oneOf:
          - $ref: "#/components/schemas/NodeTlsPatch"
          - type: "null"
        check:
          description: "Health check. Defaults to an `HTTP` check."
          oneOf:
          - $ref: "#/components/schemas/HealthCheckPatch"
          - type: "null"
        balancing:
          description: "Load balancing settings."
          oneOf:
          - $ref: "#/components/schemas/BalancingPatch"
          - type: "null"
        retries:
          description: "Retry, hedging and timeout settings."
          oneOf:
          - $ref: "#/components/schemas/RetriesPatch"
          - type: "null"
        ejection:
          description: "Outlier detection settings."
          oneOf:
          - $ref: "#/components/schemas/EjectionPatch"
          - type: "null"
        limits:
          description: "Concurrency and size limits, applied by each gateway separately."
          oneOf:
          - $ref: "#/components/schemas/LimitsPatch"
          - type: "null"
        cache:
          description: "Enables response caching in the gateways. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/CacheSettingsPatch"
          - type: "null"
        mirror:
          description: "Mirrors requests to another cluster. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/MirrorSettingsPatch"
          - type: "null"
        drainTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a drain waits for in-flight requests. Defaults to `30s`."
        synchronization:
          description: "Endpoint that must return 200 before a joining node receives traffic. Requires `spares`. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/SynchronizationHookPatch"
          - type: "null"
        restart:
          description: "Hook that restarts a node in a rolling restart. Requires `spares`. Defaults to none, so an operator restarts and confirms each node."
          oneOf:
          - $ref: "#/components/schemas/RestartHookPatch"
          - type: "null"
        spares:
          description: "Makes this an N+1 cluster with spare nodes. Defaults to none, so the cluster is active-passive."
          oneOf:
          - $ref: "#/components/schemas/SpareSettingsPatch"
          - type: "null"
        publish:
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/PublicationPatch"
          - type: "null"
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
            pattern: "^[A-Za-z0-9._-]{1,63}$"
          maxProperties: 16
          description: "Labels that grants select, and that notifications carry, such as `team: shop`. Defaults to none."
        availability:
          description: "Availability objective, which enables the error budget and its alerts. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/AvailabilityObjectivePatch"
          - type: "null"
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeSpec"
          maxItems: 5000
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
      description: "A merge patch of `WebhookClusterSpec`. `null` resets a field."
      required:
      - "type"
    WebhookClusterSpec:
      type: "object"
      properties:
        type:
          type: "string"
          enum:
          - "WEBHOOK"
          default: "WEBHOOK"
          description: "Selects this type."
        id:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Cluster ID. Optional; must match the path."
        webhook:
          $ref: "#/components/schemas/WebhookSettings"
          description: "The webhooks that fence and promote nodes."
        routes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Route"
          maxItems: 250
          description: "HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests."
        protocol:
          type: "string"
          enum:
          - "HTTP1"
          - "HTTPS"
          - "H2C"
          - "H2"
          description: "Protocol from the gateways to the nodes. gRPC requires `H2C` or `H2`. Defaults to `HTTP1`."
        tls:
          $ref: "#/components/schemas/NodeTls"
          description: "Verification of node certificates when `protocol` is `HTTPS` or `H2`."
        check:
          $ref: "#/components/schemas/HealthCheck"
          description: "Health check. Defaults to an `HTTP` check."
        balancing:
          $ref: "#/components/schemas/Balancing"
          description: "Load balancing settings."
        retries:
          $ref: "#/components/schemas/Retries"
          description: "Retry, hedging and timeout settings."
        ejection:
          $ref: "#/components/schemas/Ejection"
          description: "Outlier detection settings."
        limits:
          $ref: "#/components/schemas/Limits"
          description: "Concurrency and size limits, applied by each gateway separately."
        cache:
          $ref: "#/components/schemas/CacheSettings"
          description: "Enables response caching in the gateways. Disabled by default."
        mirror:
          $ref: "#/components/schemas/MirrorSettings"
          description: "Mirrors requests to another cluster. Disabled by default."
        drainTimeout:
          type: "string"
          example: "500ms"
          x-min-duration: "0s"
          x-max-duration: "24h"
          description: "Time that a drain waits for in-flight requests. Defaults to `30s`."
        synchronization:
          $ref: "#/components/schemas/SynchronizationHook"
          description: "Endpoint that must return 200 before a joining node receives traffic. Requires `spares`. Defaults to none."
        restart:
          $ref: "#/components/schemas/RestartHook"
          description: "Hook that restarts a node in a rolling restart. Requires `spares`. Defaults to none, so an operator restarts and confirms each node."
        spares:
          $ref: "#/components/schemas/SpareSettings"
          description: "Makes this an N+1 cluster with spare nodes. Defaults to none, so the cluster is active-passive."
        publish:
          $ref: "#/components/schemas/Publication"
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type: "string"
            pattern: "^[A-Za-z0-9._-]{1,63}$"
          maxProperties: 16
          description: "Labels that grants select, and that notifications carry, such as `team: shop`. Defaults to none."
        availability:
          $ref: "#/components/schemas/AvailabilityObjective"
          description: "Availability objective, which enables the error budget and its alerts. Defaults to none."
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeSpec"
          maxItems: 5000
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
      required:
      - "type"
      - "webhook"
      description: "A cluster of HTTP servers that Holdfast fences and promotes through webhooks."
    WebhookSettings:
      type: "object"
      properties:
        fence:
          type: "string"
          maxLength: 2048
          pattern: "^https?://[\\x21-\\x7e]+$"
          description: "URL that stops a node from serving. 200 or 204 means that the node has stopped until a later call allows it to serve. Required except in N+1 clusters. `{node}` and `{address}` are substituted in all URLs."
        promote:
          type: "string"
          pattern: "^https?://[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "URL that makes a node active. 200 or 204 confirms it."
        verify:
          type: "string"
          maxLength: 2048
          pattern: "^https?://[\\x21-\\x7e]+$"
          description: "URL that verifies the new active node. Defaults to none, so the health check decides."
        rejoin:
          type: "string"
          maxLength: 2048
          pattern: "^https?://[\\x21-\\x7e]+$"
          description: "URL that returns a node to the cluster as a standby or spare. 200 or 204 means that it has rejoined. Defaults to none."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that is active when the cluster is declared. Defaults to the node with the highest priority."
        timeout:
          type: "string"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Timeout of one call. Defaults to `5s`."
        authorization:
          type: "string"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
        timing:
          $ref: "#/components/schemas/FailoverPolicyTiming"
          description: "Timeouts of the failover phases."
        flapping:
          $ref: "#/components/schemas/FailoverPolicyFlapping"
          description: "Limit on repeated automatic failovers."
        hooks:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/FailoverHook"
          maxItems: 10
          description: "HTTP hooks called before or after a failover or switchover. Defaults to none."
      required:
      - "promote"
      description: "The HTTP webhooks that fence and promote the nodes of a generic service: the active node of an active-passive cluster, or the required spares of an N+1 cluster."
    WebhookSettingsPatch:
      type: "object"
      properties:
        fence:
          type:
          - "string"
          - "null"
          maxLength: 2048
          pattern: "^https?://[\\x21-\\x7e]+$"
          description: "URL that stops a node from serving. 200 or 204 means that the node has stopped until a later call allows it to serve. Required except in N+1 clusters. `{node}` and `{address}` are substituted in all URLs."
        promote:
          type:
          - "string"
          - "null"
          pattern: "^https?://[\\x21-\\x7e]+$"
          maxLength: 2048
          description: "URL that makes a node active. 200 or 204 confirms it."
        verify:
          type:
          - "string"
          - "null"
          maxLength: 2048
          pattern: "^https?://[\\x21-\\x7e]+$"
          description: "URL that verifies the new active node. Defaults to none, so the health check decides."
        rejoin:
          type:
          - "string"
          - "null"
          maxLength: 2048
          pattern: "^https?://[\\x21-\\x7e]+$"
          description: "URL that returns a node to the cluster as a standby or spare. 200 or 204 means that it has rejoined. Defaults to none."
        primary:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
          description: "Node that is active when the cluster is declared. Defaults to the node with the highest priority."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          x-min-duration: "100ms"
          x-max-duration: "10m"
          description: "Timeout of one call. Defaults to `5s`."
        authorization:
          type:
          - "string"
          - "null"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
        timing:
          description: "Timeouts of the failover phases."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyTimingPatch"
          - type: "null"
        flapping:
          description: "Limit on repeated automatic failovers."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyFlappingPatch"
          - type: "null"
        hooks:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/FailoverHook"
          maxItems: 10
          description: "HTTP hooks called before or after a failover or switchover. Defaults to none."
      description: "A merge patch of `WebhookSettings`. `null` resets a field."
    WriteEvidence:
      type: "object"
      properties:
        lastWalReceivedAt:
          type: "string"
          example: "500ms"
          description: "When the server last received WAL as a standby. Absent if it never has."
        lastQuorumLoss:
          $ref: "#/components/schemas/WriteEvidenceQuorumLoss"
          description: "Latest period in which too few synchronous standbys replied to the server as the primary. Absent if there was none."
        diskFull:
          type: "boolean"
          description: "Whether the file system of the data has no room for tables to grow."
        storageSlow:
          type: "boolean"
          description: "Whether storage has completed no write since the agent's previous check."
      description: "What an agent has seen of its cluster's ability to commit."
    WriteEvidenceQuorumLoss:
      type: "object"
      properties:
        from:
          type: "string"
          example: "500ms"
          description: "Time of the last reply before it."
        until:
          type: "string"
          example: "500ms"
          description: "When replies were last seen to be missing."
      description: "A period without replies from a synchronous quorum."
