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
- name: "Restores"
  description: "Restore to a point in time, in place or as a new cluster."
- name: "Spares"
  description: "Manage the spare nodes of N+1 clusters."
- name: "Traffic"
  description: "Inject faults and purge response caches."
- name: "Routing controls"
  description: "Turn traffic to a region on or off."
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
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
              $ref: "#/components/schemas/AlertRuleDeclaration"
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Application ID."
        example: "shop"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Application ID."
        example: "shop"
      - name: "confirm"
        in: "query"
        description: "The application ID. Required to stop all instances in a region."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ApplicationSettings"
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
        "201":
          description: "The new application"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Application ID."
        example: "shop"
      - name: "confirm"
        in: "query"
        description: "The application ID. Required if it has instances."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Application ID."
        example: "shop"
      - name: "instance"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Application ID."
        example: "shop"
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ApplicationScale"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Application ID."
        example: "shop"
      - name: "region"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Region ID."
        example: "local"
      - name: "confirm"
        in: "query"
        description: "The application ID. Required to stop all instances in the region."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    x-service: "region-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClusterDeclaration"
            example:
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
              $ref: "#/components/schemas/ClusterDeclaration"
            example: "routes:\n- host: \"web.example.com\"\n  pathPrefix: \"/\"\ncheck:\n  path: \"/health\"\n  interval: \"1s\"\n  timeout: \"500ms\"\nsynchronization:\n  path: \"/health\"\nnodes:\n- id: \"web-1\"\n  region: \"local\"\n  zone: \"a\"\n  address: \"127.0.0.1:8081\"\n- id: \"web-2\"\n  region: \"local\"\n  zone: \"b\"\n  address: \"127.0.0.1:8082\"\n  weight: 2\n"
        required: true
      responses:
        "200":
          description: "The updated cluster"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
        "201":
          description: "The new cluster"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClusterView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "web"
      - name: "confirm"
        in: "query"
        description: "The cluster ID. Required if it has a primary, instances or nodes that have joined."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    x-service: "region-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
    x-service: "failover-service"
  /api/v1/clusters/{id}/cache/purge:
    post:
      tags:
      - "Traffic"
      summary: "Purge the response cache"
      description: "Gateways usually purge within a second. Stale responses for `staleIfError` are removed too."
      operationId: "purgeResponseCache"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "db"
      - name: "primary"
        in: "query"
        description: "The current primary, after a restore. Required for a webhook cluster."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
    x-service: "failover-service"
  /api/v1/clusters/{id}/fault:
    get:
      tags:
      - "Traffic"
      summary: "Get the injected fault"
      operationId: "getInjectedFault"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "The active fault"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Fault"
        "204":
          description: "No active fault"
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
    put:
      tags:
      - "Traffic"
      summary: "Inject a fault"
      description: "Gateways delay or fail a percentage of the cluster's requests without ejecting nodes. The fault replaces any previous one and expires even if the control plane is down."
      operationId: "injectFault"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
              $ref: "#/components/schemas/FaultRequest"
            example:
              delay: "200ms"
              percent: 10
              for: "1m"
        required: true
      responses:
        "200":
          description: "The active fault"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Fault"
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
    delete:
      tags:
      - "Traffic"
      summary: "Remove the injected fault"
      operationId: "removeInjectedFault"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "sample"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "204":
          description: "Removed"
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
    x-service: "region-service"
  /api/v1/clusters/{id}/nodes/{node}/reinitialize:
    post:
      tags:
      - "PostgreSQL"
      summary: "Reinitialize a standby"
      description: "Replaces its data with a clone of the primary and retains the old data temporarily. Follow progress in `maintenanceTasks.clones` of the primary state."
      operationId: "reinitializeStandby"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "db"
      - name: "node"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
    x-service: "failover-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "db"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "pool"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SparesView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "db"
      - name: "force"
        in: "query"
        description: "Proceeds even if failover slots are lost. Requires the `admin` scope and a reason."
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrimaryView"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    post:
      tags:
      - "Deployments"
      summary: "Start a deployment"
      description: "Deploys a release to all regions of the application. Only one deployment per application runs at a time."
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
        "202":
          description: "Started"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Deployment ID, returned when the deployment starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Paused"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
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
    x-service: "region-service"
  /api/v1/deployments/{id}/promote:
    post:
      tags:
      - "Deployments"
      summary: "Promote a deployment"
      description: "Ends the current hold or scale-down delay and grants any pending approval."
      operationId: "promoteDeployment"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
              reason: "Smoke tests passed"
        required: true
        description: "On the quickstart, send these requests once first:\n\n```\nPUT /api/v1/hosts/host-1 {\"region\": \"local\", \"zone\": \"a\", \"agent\": \"127.0.0.1:9411\"}\nPUT /api/v1/clusters/shop {}\nPUT /api/v1/applications/shop {\"regions\": {\"local\": {\"nodes\": 1}}}\nPOST /api/v1/deployments {\"application\": \"shop\", \"release\": {\"version\": \"1.0\", \"command\": [\"{artifact}\"], \"artifact\": {\"url\": \"https://files.example.com/shop\", \"sha256\": \"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08\"}}}\n```"
      responses:
        "202":
          description: "Promoted; the next step starts when its instances are ready"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Resumed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeploymentView"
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
    x-service: "region-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "DR plan ID."
        example: "move-primary"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrPlanView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "DR plan ID."
        example: "move-primary"
      - name: "confirm"
        in: "query"
        description: "The plan ID. Required to remove or rename a step."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
      - $ref: "#/components/parameters/If-Match"
      - $ref: "#/components/parameters/If-None-Match"
      - $ref: "#/components/parameters/Idempotency-Key"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DrPlanDeclaration"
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
        "201":
          description: "The new plan"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrPlanView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "DR plan ID."
        example: "move-primary"
      - name: "confirm"
        in: "query"
        description: "The plan ID. Required."
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Started; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "DR plan ID."
        example: "move-primary"
      responses:
        "200":
          description: "OK"
          content:
            text/markdown;charset=UTF-8:
              schema:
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Started; poll the URL in Location for the report"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DrillReport"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Evacuation ID, returned when the evacuation starts."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Aborted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Paused"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Resumed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GatewayClusterView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Node ID."
        example: "node-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GatewayNodeView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Host ID."
        example: "host-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HostView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
              $ref: "#/components/schemas/HostDeclaration"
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
        "201":
          description: "The new host"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HostView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    x-service: "region-service"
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
            anyOf:
            - title: "Built-in"
              enum:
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
              - "FAULT_INJECTED"
              - "FAULT_ENDED"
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
              - "INSTANCES_CHANGED"
              - "REGION_FAILED"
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
            - title: "Other"
              type: "string"
          uniqueItems: true
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Filters by region ID."
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Filters by cluster ID."
      - name: "node"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            anyOf:
            - title: "Built-in"
              enum:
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
              - "FAULT_INJECTED"
              - "FAULT_ENDED"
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
              - "INSTANCES_CHANGED"
              - "REGION_FAILED"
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
            - title: "Other"
              type: "string"
          uniqueItems: true
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Filters by region ID."
      - name: "cluster"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Filters by cluster ID."
      - name: "node"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        description: "Revision of the last event received. The stream resumes after it."
      - name: "after"
        in: "query"
        description: "Starts after this revision."
        required: false
        schema:
          type: "integer"
          format: "int64"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Filters by cluster ID."
      - name: "region"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Filters by region ID."
      - name: "zone"
        in: "query"
        required: false
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Node ID."
        example: "node-1"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
              $ref: "#/components/schemas/NodeDeclaration"
            example:
              cluster: "sample"
              region: "local"
              zone: "a"
              address: "127.0.0.1:8085"
          application/yaml:
            schema:
              $ref: "#/components/schemas/NodeDeclaration"
            example: "cluster: \"sample\"\nregion: \"local\"\nzone: \"a\"\naddress: \"127.0.0.1:8085\"\n"
        required: true
      responses:
        "200":
          description: "The updated node"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
        "201":
          description: "The new node"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NodeView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "503":
          $ref: "#/components/responses/Problem503"
    x-service: "health-service"
  /api/v1/nodes/{id}/hints:
    post:
      tags:
      - "Health"
      summary: "Report failing requests"
      description: "The observer that receives the hint checks the node immediately, at most once per second. A hint alone never changes a verdict."
      operationId: "reportFailingRequests"
      parameters:
      - name: "id"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Node ID."
        example: "node-1"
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
    x-service: "health-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            application/problem+json: {}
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
    x-service: "failover-service"
  /api/v1/operations/{id}/confirm:
    post:
      tags:
      - "Operations"
      summary: "Confirm a waiting step"
      description: "Approves a step of a DR plan, or confirms a restart if the cluster has no restart hook."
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
    x-service: "failover-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
              $ref: "#/components/schemas/RegionDeclaration"
            example:
              displayName: "Backup site"
              zones:
              - "a"
              - "b"
          application/yaml:
            schema:
              $ref: "#/components/schemas/RegionDeclaration"
            example: "displayName: \"Backup site\"\nzones:\n- \"a\"\n- \"b\"\n"
        required: true
      responses:
        "200":
          description: "The updated region"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
        "201":
          description: "The new region"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RegionView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Started"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EvacuationView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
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
        "409":
          description: "confirmation-required, target-not-recoverable, repository-unavailable, backups-not-configured, listing-in-progress (only in a dry run), cluster-not-ready, no-primary or operation-in-progress"
          content:
            application/problem+json: {}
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
        "202":
          description: "Accepted"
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
        "409":
          description: "operation-not-waiting, confirmation-required, operation-in-progress or cluster-not-ready"
          content:
            application/problem+json: {}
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
    x-service: "failover-service"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?"
        description: "Cursor from `next` of the previous page."
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageRoutingControlView"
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Region ID."
        example: "local"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoutingControlView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Region ID."
        example: "local"
      - name: "cluster"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Cluster ID."
        example: "sample"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RoutingControlView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Region ID."
        example: "local"
      - name: "cluster"
        in: "path"
        required: true
        schema:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
        description: "Safety rule ID."
        example: "change-window"
      responses:
        "200":
          description: "OK"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
              $ref: "#/components/schemas/SafetyRuleDeclaration"
            example:
              controls:
              - "local/sample"
              masterSwitch: "ON"
          application/yaml:
            schema:
              $ref: "#/components/schemas/SafetyRuleDeclaration"
            example: "controls:\n- \"local/sample\"\nmasterSwitch: \"ON\"\n"
        required: true
      responses:
        "200":
          description: "The updated rule"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
        "201":
          description: "The new rule"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SafetyRuleView"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
            application/problem+json: {}
        "415":
          $ref: "#/components/responses/Problem415"
        "422":
          $ref: "#/components/responses/Problem422"
        "503":
          $ref: "#/components/responses/Problem503"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
        "202":
          description: "Accepted"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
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
        "202":
          description: "Accepted; poll the URL in Location for progress"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoreView"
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
    x-service: "failover-service"
components:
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
          description: "Comment for other operators. None by default."
    ActiveFailover:
      type: "object"
      properties:
        kind:
          type: "string"
          enum:
          - "AUTOMATIC_FAILOVER"
          - "MANUAL_FAILOVER"
          - "SWITCHOVER"
          - "SPARE_ACTIVATION"
          description: "Kind of role change."
        formerPrimary:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Primary at the start."
        startedAt:
          type: "string"
          format: "date-time"
          description: "Start time."
        cause:
          type: "string"
          description: "Human-readable cause."
        target:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Candidate requested by the operator, if any."
        allowDataLoss:
          type: "string"
          description: "Operator's reason for allowing data loss in this failover. Absent unless allowed."
        lastFailedCandidate:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Last candidate whose promotion timed out."
        catchingUp:
          $ref: "#/components/schemas/ActiveFailoverCatchingUp"
          description: "Candidate that is fetching missing WAL before promotion, if any."
        awaitingPoolers:
          type: "boolean"
          description: "True while a switchover has yet to pause the declared poolers. Otherwise absent."
    ActiveFailoverCatchingUp:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID of the candidate."
        source:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Standby that supplies the WAL. Absent once the candidate must detach."
        end:
          type: "string"
          example: "16/B374D848"
          description: "LSN that covers every acknowledged write."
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
          description: "Reason, recorded in the journal."
      required:
      - "adminState"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    AlertRuleDeclaration:
      type: "object"
      properties:
        enabled:
          type: "boolean"
          description: "Whether the rule fires. Default `true`."
        severity:
          type: "string"
          enum:
          - "WARNING"
          - "CRITICAL"
          description: "Severity of new alerts. The default depends on the rule."
        pendingPeriod:
          type: "string"
          example: "500ms"
          description: "How long the condition must hold before the alert fires, up to `7d`. The default depends on the rule."
        threshold:
          type: "integer"
          format: "int64"
          description: "Threshold in the rule's unit, only for a rule that has a unit. The default depends on the rule."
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Rule ID."
        description:
          type: "string"
          description: "Condition that the rule detects."
        enabled:
          type: "boolean"
          description: "Whether the rule fires."
        severity:
          type: "string"
          enum:
          - "WARNING"
          - "CRITICAL"
          description: "Severity of new alerts."
        pendingPeriod:
          type: "string"
          example: "500ms"
          description: "How long the condition must hold before the alert fires."
        threshold:
          type: "integer"
          format: "int64"
          description: "Threshold in `unit`. Absent if the rule has none."
        unit:
          type: "string"
          enum:
          - "NONE"
          - "PERCENT"
          - "BYTES"
          - "HOURS"
          - "DAYS_LEFT"
          description: "Unit of the threshold. `DAYS_LEFT` fires below the threshold, and the others at or above it."
        runbookUrl:
          type: "string"
          description: "Link to the rule's runbook."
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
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
          description: "Description of the condition when the alert fired."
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
    ApplicationSettings:
      type: "object"
      properties:
        regions:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/ApplicationSettingsRegionSettings"
          minProperties: 1
          description: "Settings for each region in which the application runs, by region ID."
        rollout:
          $ref: "#/components/schemas/RolloutPlan"
          description: "Default rollout plan for deployments."
        stopTimeout:
          type: "string"
          example: "500ms"
          description: "Time allowed for an instance to shut down before it is killed. Defaults to `30s`."
      required:
      - "regions"
    ApplicationSettingsRegionSettings:
      type: "object"
      properties:
        nodes:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Number of instances, or the initial number with `scaling`."
        environment:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Environment variables, which override those of the release. Values are shown as `***`. Defaults to none."
        scaling:
          $ref: "#/components/schemas/Scaling"
          description: "Autoscaling settings. Requires at least one of `nodeRate`, `latency` and `cpu`. Disabled by default."
        resources:
          $ref: "#/components/schemas/Resources"
          description: "Resources per instance, which override those of the release."
      required:
      - "nodes"
    ApplicationView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Application ID, which is also the ID of its cluster."
        declaration:
          $ref: "#/components/schemas/ApplicationSettings"
          description: "Declared settings."
        paused:
          type: "string"
          description: "Why Holdfast leaves the instances and pods as they are. Absent unless the application is paused."
        deployment:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "ID of the latest deployment. Absent before the first."
        instances:
          type: "array"
          items:
            $ref: "#/components/schemas/Instance"
          description: "Running and pending instances on hosts."
        pods:
          type: "array"
          items:
            $ref: "#/components/schemas/PodSet"
          description: "Running and pending pod sets in Kubernetes."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
    Artifact:
      type: "object"
      properties:
        url:
          type: "string"
          format: "uri"
          description: "HTTP or HTTPS download URL. Its user information and query are secrets."
        sha256:
          type: "string"
          pattern: "[0-9a-f]{64}"
          description: "SHA-256 digest in lowercase hexadecimal. A file that does not match is never run."
      required:
      - "sha256"
      - "url"
    AzureContainer:
      type: "object"
      properties:
        account:
          type: "string"
          pattern: "[a-z0-9]{3,24}"
          description: "Name of the storage account."
        container:
          type: "string"
          pattern: "[a-z0-9][a-z0-9-]{1,61}[a-z0-9]"
          description: "Name of an existing container."
        endpoint:
          type: "string"
          pattern: "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?"
          description: "HTTPS URL of the service, without the account. Defaults to `https://blob.core.windows.net`."
        path:
          type: "string"
          maxLength: 500
          minLength: 0
          pattern: "/|(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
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
          description: "PEM certificates that replace the system's trust store. Defaults to none."
      required:
      - "account"
      - "container"
    AzureContainerPatch:
      type: "object"
      properties:
        account:
          type:
          - "string"
          - "null"
          pattern: "[a-z0-9]{3,24}"
          description: "Name of the storage account."
        container:
          type:
          - "string"
          - "null"
          pattern: "[a-z0-9][a-z0-9-]{1,61}[a-z0-9]"
          description: "Name of an existing container."
        endpoint:
          type:
          - "string"
          - "null"
          pattern: "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?"
          description: "HTTPS URL of the service, without the account. Defaults to `https://blob.core.windows.net`."
        path:
          type:
          - "string"
          - "null"
          maxLength: 500
          minLength: 0
          pattern: "/|(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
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
          description: "PEM certificates that replace the system's trust store. Defaults to none."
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
    BackupRepository:
      type: "object"
      properties:
        directory:
          type: "string"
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
    BackupRepositoryPatch:
      type: "object"
      properties:
        directory:
          type:
          - "string"
          - "null"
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
    BackupRetention:
      type: "object"
      properties:
        window:
          type: "string"
          example: "500ms"
          description: "How far back the cluster stays restorable to any point in time, such as `30d`. Set at most one of this and `fullBackups`. Without either, the window is 14 days, and backups that Holdfast did not take are never deleted."
        fullBackups:
          type: "integer"
          format: "int32"
          description: "Number of restorable full backups that are kept with all later backups and WAL. Manual backups count too."
    BackupRetentionPatch:
      type: "object"
      properties:
        window:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "How far back the cluster stays restorable to any point in time, such as `30d`. Set at most one of this and `fullBackups`. Without either, the window is 14 days, and backups that Holdfast did not take are never deleted."
        fullBackups:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Number of restorable full backups that are kept with all later backups and WAL. Manual backups count too."
    BackupSchedule:
      type: "object"
      properties:
        full:
          type: "string"
          description: "Cron expression for full backups, such as `0 1 * * 0`. Defaults to none."
        differential:
          type: "string"
          description: "Cron expression for backups of the changes since the last full backup. Defaults to none."
        incremental:
          type: "string"
          description: "Cron expression for backups of the changes since the last backup. Defaults to none."
        verification:
          type: "string"
          description: "Cron expression for restore verifications. Defaults to none."
        timeZone:
          type: "string"
          maxLength: 100
          minLength: 0
          description: "IANA time zone of the expressions. Defaults to `UTC`."
    BackupSchedulePatch:
      type: "object"
      properties:
        full:
          type:
          - "string"
          - "null"
          description: "Cron expression for full backups, such as `0 1 * * 0`. Defaults to none."
        differential:
          type:
          - "string"
          - "null"
          description: "Cron expression for backups of the changes since the last full backup. Defaults to none."
        incremental:
          type:
          - "string"
          - "null"
          description: "Cron expression for backups of the changes since the last backup. Defaults to none."
        verification:
          type:
          - "string"
          - "null"
          description: "Cron expression for restore verifications. Defaults to none."
        timeZone:
          type:
          - "string"
          - "null"
          maxLength: 100
          minLength: 0
          description: "IANA time zone of the expressions. Defaults to `UTC`."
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
          description: "Number of pgBackRest processes. Defaults to one per CPU core, up to 4."
        pgbackrest:
          $ref: "#/components/schemas/PgBackRestOptions"
          description: "Options of pgBackRest, for both repositories. Defaults to the default of each option."
      required:
      - "repository"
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
          description: "Number of pgBackRest processes. Defaults to one per CPU core, up to 4."
        pgbackrest:
          description: "Options of pgBackRest, for both repositories. Defaults to the default of each option."
          oneOf:
          - $ref: "#/components/schemas/PgBackRestOptionsPatch"
          - type: "null"
    BackupStatus:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    BackupVerificationRequest:
      type: "object"
      properties:
        target:
          $ref: "#/components/schemas/RecoveryTarget"
          description: "Point to which the scratch instance is restored. Defaults to the end of the archive."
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
        panicThreshold:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Percentage of available nodes below which traffic goes to all serving nodes, regardless of health. 0 disables it. Defaults to `50`."
        preferZone:
          type: "boolean"
          description: "Whether gateways prefer nodes in their own zone, as capacity allows. Defaults to `false`."
        slowStart:
          type: "string"
          example: "500ms"
          description: "Time over which a new node ramps from a tenth to its full traffic share. Defaults to `0s`."
        stickyCookie:
          $ref: "#/components/schemas/StickyCookie"
          description: "Cookie that pins a client to one node or region. Disabled by default."
        regions:
          $ref: "#/components/schemas/RegionPreference"
          description: "Preference among regions. Defaults to none."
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
        panicThreshold:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Percentage of available nodes below which traffic goes to all serving nodes, regardless of health. 0 disables it. Defaults to `50`."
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
    CacheSettings:
      type: "object"
      properties:
        staleIfError:
          type: "string"
          example: "500ms"
          description: "Time after expiry for which a cached response may be served when the nodes fail. `0s` disables it. Defaults to `1h`."
    CacheSettingsPatch:
      type: "object"
      properties:
        staleIfError:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time after expiry for which a cached response may be served when the nodes fail. `0s` disables it. Defaults to `1h`."
    CertificateCheck:
      type: "object"
      properties:
        degradedBefore:
          type: "string"
          example: "500ms"
          description: "Remaining certificate lifetime below which the check is degraded. Disabled by default."
        failedBefore:
          type: "string"
          example: "500ms"
          description: "Remaining certificate lifetime below which the check fails. Disabled by default."
    CertificateCheckPatch:
      type: "object"
      properties:
        degradedBefore:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Remaining certificate lifetime below which the check is degraded. Disabled by default."
        failedBefore:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Remaining certificate lifetime below which the check fails. Disabled by default."
    Chart:
      type: "object"
      properties:
        archive:
          $ref: "#/components/schemas/Artifact"
          description: "Packaged chart (`.tgz`)."
        values:
          type: "object"
          additionalProperties: {}
          description: "Overrides of the chart's values. They are shown as `***`. Defaults to none."
      required:
      - "archive"
    ClusterDeclaration:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID. Optional; must match the path."
        redundancy:
          type: "string"
          enum:
          - "ACTIVE_ACTIVE"
          - "ACTIVE_PASSIVE"
          - "N_PLUS_ONE"
          description: "Redundancy model. Defaults to `N_PLUS_ONE` with `spares`, `ACTIVE_PASSIVE` with `postgresql` or `webhook`, otherwise `ACTIVE_ACTIVE`."
        routes:
          type: "array"
          items:
            $ref: "#/components/schemas/Route"
          maxItems: 250
          minItems: 0
          description: "HTTP routes to this cluster. Defaults to none, so gateways send it no HTTP requests."
        protocol:
          type: "string"
          enum:
          - "HTTP1"
          - "HTTPS"
          - "H2C"
          - "H2"
          description: "Protocol from the gateways to the nodes. gRPC requires `H2C` or `H2`. Defaults to `HTTP1`."
        check:
          $ref: "#/components/schemas/HealthCheck"
          description: "Health check. Defaults to a `POSTGRESQL` check for PostgreSQL clusters, otherwise an `HTTP` check."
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
        drainTimeout:
          type: "string"
          example: "500ms"
          description: "Time that a drain waits for in-flight requests. Defaults to `30s`."
        synchronization:
          $ref: "#/components/schemas/SynchronizationHook"
          description: "Endpoint that must return 200 before a joining node receives traffic. Defaults to none."
        restart:
          $ref: "#/components/schemas/RestartHook"
          description: "Hook that restarts a node in a rolling restart. Defaults to none, so an operator restarts and confirms each node."
        postgresql:
          $ref: "#/components/schemas/PostgresSettings"
          description: "Makes this a managed PostgreSQL cluster."
        publish:
          $ref: "#/components/schemas/Publication"
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
        webhook:
          $ref: "#/components/schemas/WebhookSettings"
          description: "Webhooks that fence and promote the nodes of a service other than PostgreSQL. In an N+1 cluster, they activate spares."
        spares:
          $ref: "#/components/schemas/SpareSettings"
          description: "Makes this an N+1 cluster with spare nodes."
        cache:
          $ref: "#/components/schemas/CacheSettings"
          description: "Enables response caching in the gateways. Disabled by default."
        mirror:
          $ref: "#/components/schemas/MirrorSettings"
          description: "Mirrors requests to another cluster. Disabled by default."
        tls:
          $ref: "#/components/schemas/NodeTls"
          description: "Verification of node certificates when `protocol` is `HTTPS`."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeDeclaration"
          maxItems: 5000
          minItems: 0
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
    ClusterPatch:
      type: "object"
      properties:
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID. Optional; must match the path."
        redundancy:
          type:
          - "string"
          - "null"
          enum:
          - "ACTIVE_ACTIVE"
          - "ACTIVE_PASSIVE"
          - "N_PLUS_ONE"
          - null
          description: "Redundancy model. Defaults to `N_PLUS_ONE` with `spares`, `ACTIVE_PASSIVE` with `postgresql` or `webhook`, otherwise `ACTIVE_ACTIVE`."
        routes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/Route"
          maxItems: 250
          minItems: 0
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
        check:
          description: "Health check. Defaults to a `POSTGRESQL` check for PostgreSQL clusters, otherwise an `HTTP` check."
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
        drainTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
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
        postgresql:
          description: "Makes this a managed PostgreSQL cluster."
          oneOf:
          - $ref: "#/components/schemas/PostgresSettingsPatch"
          - type: "null"
        publish:
          description: "Publishes the cluster's endpoints to DNS or Kubernetes. Disabled by default."
          oneOf:
          - $ref: "#/components/schemas/PublicationPatch"
          - type: "null"
        webhook:
          description: "Webhooks that fence and promote the nodes of a service other than PostgreSQL. In an N+1 cluster, they activate spares."
          oneOf:
          - $ref: "#/components/schemas/WebhookSettingsPatch"
          - type: "null"
        spares:
          description: "Makes this an N+1 cluster with spare nodes."
          oneOf:
          - $ref: "#/components/schemas/SpareSettingsPatch"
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
        tls:
          description: "Verification of node certificates when `protocol` is `HTTPS`."
          oneOf:
          - $ref: "#/components/schemas/NodeTlsPatch"
          - type: "null"
        nodes:
          type:
          - "array"
          - "null"
          items:
            $ref: "#/components/schemas/NodeDeclaration"
          maxItems: 5000
          minItems: 0
          description: "All declared nodes. Declared nodes that are omitted are removed. Defaults to none."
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
    ClusterSparesActivation:
      type: "object"
      properties:
        spare:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID of the spare."
        since:
          type: "string"
          format: "date-time"
          description: "Activation time."
        replacedNode:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that the spare replaces, if any."
    ClusterView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        declaration:
          $ref: "#/components/schemas/ClusterDeclaration"
          description: "Declaration, in the form that PUT accepts."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeView"
          description: "Current state of each node."
        primary:
          $ref: "#/components/schemas/PrimaryView"
          description: "Primary state. Absent unless the cluster has a primary."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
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
    ConfirmRequest:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that was restarted. Required if several are waiting; recommended so that a retry cannot confirm the next node."
        step:
          type: "string"
          description: "ID of the waiting step, such as an approval of a DR plan. An alternative to `node`."
    ConsistencyCheck:
      type: "object"
      properties:
        name:
          type: "string"
          maxLength: 63
          minLength: 0
          pattern: "[a-z0-9]([a-z0-9-]*[a-z0-9])?"
          description: "Name, unique within the cluster."
        database:
          type: "string"
          maxLength: 63
          minLength: 0
          description: "Database in which the query runs."
        sql:
          type: "string"
          maxLength: 2000
          minLength: 0
          pattern: "(?is)\\s*(select|with)\\b[^;]*"
          description: "One SELECT, without a semicolon, that returns one row. Runs read-only with the privileges of `pg_read_all_data`."
      required:
      - "database"
      - "name"
      - "sql"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    Container:
      type: "object"
      properties:
        image:
          type: "string"
          maxLength: 500
          minLength: 0
          pattern: "\\S*"
          description: "Image reference with a tag or digest."
        port:
          type: "integer"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "Port on which the container listens."
        cpu:
          type: "string"
          description: "CPU request per instance, as a Kubernetes quantity such as `500m`. Defaults to none."
        memory:
          type: "string"
          description: "Memory request and limit per instance, as a Kubernetes quantity such as `512Mi`. Defaults to no limit."
      required:
      - "image"
      - "port"
    CorsPolicy:
      type: "object"
      properties:
        allowedOrigins:
          type: "array"
          items:
            type: "string"
            pattern: "\\*|[a-z][a-z0-9+.-]{0,31}://((\\*\\.)?[a-z0-9._-]{1,253}|\\[[0-9a-f:]{2,39}\\])(:[0-9]{1,5})?"
          maxItems: 64
          minItems: 1
          description: "Origins such as `https://shop.example` or `https://*.shop.example`, or `*` for any."
        allowedMethods:
          type: "array"
          items:
            type: "string"
            pattern: "\\*|[A-Z-]{1,32}"
          maxItems: 64
          minItems: 1
          description: "Methods, or `*` for any. Defaults to GET, HEAD and POST."
        allowedHeaders:
          type: "array"
          items:
            type: "string"
            pattern: "\\*|[A-Za-z0-9._-]{1,128}"
          maxItems: 64
          minItems: 0
          description: "Request headers that scripts may set. Defaults to `*`."
        exposedHeaders:
          type: "array"
          items:
            type: "string"
            pattern: "\\*|[A-Za-z0-9._-]{1,128}"
          maxItems: 64
          minItems: 0
          description: "Additional response headers that scripts may read. Defaults to none."
        allowCredentials:
          type: "boolean"
          description: "Whether requests may carry cookies. Defaults to false."
        maxAge:
          type: "string"
          example: "500ms"
          description: "How long browsers may cache a preflight response. Defaults to 30m."
      required:
      - "allowedOrigins"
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
    DegradeRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          maxLength: 1000
          minLength: 0
          pattern: "[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]*"
          description: "Reason, recorded in the journal."
      required:
      - "reason"
    DeploymentActionRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          description: "Reason, recorded in the journal."
    DeploymentRequest:
      type: "object"
      properties:
        application:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Application ID."
        release:
          $ref: "#/components/schemas/Release"
          description: "Release to deploy. Set either this or `redeploy`."
        redeploy:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "ID of an earlier deployment whose release is deployed again."
        rollout:
          $ref: "#/components/schemas/RolloutPlan"
          description: "Rollout plan for this deployment only. Defaults to the application's plan."
      required:
      - "application"
    DeploymentView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Deployment ID."
        application:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Overall state. `HALTED` waits for an operator after a region failed; `ROLLING_BACK` is a rollback in progress."
        regions:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/Rollout"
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
          description: "Number of commits in the range, acknowledged or not."
    DnsCheck:
      type: "object"
      properties:
        name:
          type: "string"
          maxLength: 253
          minLength: 0
          pattern: "[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?"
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
    DnsCheckPatch:
      type: "object"
      properties:
        name:
          type:
          - "string"
          - "null"
          maxLength: 253
          minLength: 0
          pattern: "[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?"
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
    DrPlanDeclaration:
      type: "object"
      properties:
        description:
          type: "string"
          description: "What the plan recovers from."
        objectives:
          $ref: "#/components/schemas/DrPlanDeclarationObjectives"
          description: "Targets that drills are measured against."
        steps:
          type: "array"
          items:
            $ref: "#/components/schemas/DrStep"
          maxItems: 100
          minItems: 0
          description: "Steps of the recovery."
        drills:
          $ref: "#/components/schemas/DrillSettings"
          description: "Limits and schedules of drills."
      required:
      - "objectives"
      - "steps"
    DrPlanDeclarationObjectives:
      type: "object"
      properties:
        rto:
          type: "string"
          example: "500ms"
          description: "Recovery time objective, which is how long the plan may take."
        rpo:
          type: "string"
          example: "500ms"
          description: "Recovery point objective, which is the period of acknowledged writes that may be lost."
        backupAge:
          type: "string"
          example: "500ms"
          description: "Age of the newest backup above which a restore step is at risk. Defaults to `48h`."
      required:
      - "rpo"
      - "rto"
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
    DrPlanView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "lose-eu"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "DR plan ID."
        declaration:
          $ref: "#/components/schemas/DrPlanDeclaration"
          description: "Declared plan, with masked secrets."
        readiness:
          type: "string"
          enum:
          - "READY"
          - "AT_RISK"
          - "UNKNOWN"
          - "NOT_READY"
          description: "Status at the last periodic assessment. Absent until this version has been assessed."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
    DrStep:
      type: "object"
      properties:
        id:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Step ID, unique within the plan. Set exactly one of the fields from `switchover` to `approval` with it."
        dependsOn:
          type: "array"
          items:
            type: "string"
            maxLength: 100
            minLength: 0
          description: "IDs of the steps that must succeed first. Defaults to the preceding step."
        timeout:
          type: "string"
          example: "500ms"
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
    DrStepApproval:
      type: "object"
      properties:
        message:
          type: "string"
          maxLength: 1000
          minLength: 0
          pattern: "[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]*"
          description: "What the operator should check or decide."
      required:
      - "message"
    DrStepEvacuation:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region to evacuate."
        stages:
          type: "array"
          items:
            type: "integer"
            format: "int32"
            maximum: 20
            minimum: 1
          description: "Cumulative percentage of traffic moved after each stage, ending at 100. Defaults to 10, 25, 50, 100."
        hold:
          type: "string"
          example: "500ms"
          description: "How long each stage must be healthy. Defaults to `1m`."
        movePrimaries:
          type: "boolean"
          description: "Whether primaries are switched over to other regions. Defaults to `true`."
      required:
      - "region"
    DrStepHttpCall:
      type: "object"
      properties:
        url:
          type: "string"
          maxLength: 2048
          minLength: 0
          pattern: "https?://[\\x21-\\x7e]+"
          description: "HTTP or HTTPS URL without user, password or query."
        body:
          type: "object"
          additionalProperties: {}
          description: "JSON object to send. Defaults to one with the fields `plan`, `step`, `operation` and `drill`."
        authorization:
          type: "string"
          description: "Value of the `Authorization` header. Shown as `***`; send `***` to retain it."
        skipInDrills:
          type: "boolean"
          description: "Whether live drills omit the call. Defaults to `false`."
      required:
      - "url"
    DrStepPromotion:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Active-passive cluster whose primary is replaced."
        target:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node to promote. The step does nothing if it is already the primary. Defaults to the best standby."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region in which the primary must be. An alternative to `target`."
        allowDataLoss:
          type: "boolean"
          description: "Whether a failover may lose acknowledged writes. Ignored in drills. Defaults to `false`."
      required:
      - "cluster"
    DrStepRestore:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster that receives the data."
        source:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Declared cluster whose backups are read. Defaults to `cluster`."
        target:
          $ref: "#/components/schemas/RecoveryTarget"
          description: "Point to restore to. Defaults to the end of the archive."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that restores the data and becomes the primary."
        confirm:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Must repeat `cluster` if existing data is replaced."
      required:
      - "cluster"
    DrStepRouting:
      type: "object"
      properties:
        control:
          type: "string"
          example: "eu/shop"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?"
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
          description: "Percentage of its normal traffic that a region receives while it is on. Defaults to 100."
      required:
      - "control"
      - "state"
    DrStepScale:
      type: "object"
      properties:
        application:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Application ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    DrillRequest:
      type: "object"
      properties:
        plan:
          type: "string"
          example: "lose-eu"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Reason, recorded in the report and the journal."
      required:
      - "mode"
      - "plan"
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
          description: "How long a live drill watches the recovered system before it undoes its changes. Defaults to `30s`."
        schedules:
          type: "array"
          items:
            $ref: "#/components/schemas/DrillSettingsSchedule"
          maxItems: 3
          minItems: 0
          description: "When drills start; at most one schedule per mode."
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
          minLength: 0
          description: "Cron expression, such as `0 6 * * *`."
        timeZone:
          type: "string"
          maxLength: 64
          minLength: 0
          description: "IANA time zone of the expression. Defaults to `UTC`."
      required:
      - "cron"
      - "mode"
    Ejection:
      type: "object"
      properties:
        consecutiveFailures:
          type: "integer"
          format: "int32"
          maximum: 1000
          minimum: 0
          description: "Consecutive failures that eject a node: connection failures, timeouts of an unresponsive node, and 502, 503 or 504 responses to requests that another node then served. 0 disables ejection. Defaults to `5`."
        failurePercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Failure percentage over 10 seconds and at least 20 requests that ejects a node, if the other nodes fail at less than half that rate. 0 disables it. Defaults to `50`."
        slowAfter:
          type: "string"
          example: "500ms"
          description: "Time to response headers above which a request counts toward `failurePercent`. Disabled by default."
        baseEjectionTime:
          type: "string"
          example: "500ms"
          description: "Duration of the first ejection, added again for each consecutive one. Defaults to `10s`."
        maxEjectionTime:
          type: "string"
          example: "500ms"
          description: "Maximum duration of an ejection. Defaults to `5m`."
        maxEjectionPercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Maximum percentage of serving nodes ejected at once. Defaults to `50`."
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
          description: "Consecutive failures that eject a node: connection failures, timeouts of an unresponsive node, and 502, 503 or 504 responses to requests that another node then served. 0 disables ejection. Defaults to `5`."
        failurePercent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Failure percentage over 10 seconds and at least 20 requests that ejects a node, if the other nodes fail at less than half that rate. 0 disables it. Defaults to `50`."
        slowAfter:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time to response headers above which a request counts toward `failurePercent`. Disabled by default."
        baseEjectionTime:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Duration of the first ejection, added again for each consecutive one. Defaults to `10s`."
        maxEjectionTime:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Maximum duration of an ejection. Defaults to `5m`."
        maxEjectionPercent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Maximum percentage of serving nodes ejected at once. Defaults to `50`."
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Clusters that would exceed their capacity. Gateways reject the requests with the lowest priority first."
        withoutRedundancy:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Clusters that would have at most one serving node."
        primaries:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Clusters whose primary is in the region."
    EvacuationPlan:
      type: "object"
      properties:
        stages:
          type: "array"
          items:
            type: "integer"
            format: "int32"
            maximum: 100
            minimum: 1
          maxItems: 20
          minItems: 1
          description: "Cumulative percentage of traffic moved at each stage, increasing to 100. Defaults to `[10, 25, 50, 100]`."
        hold:
          type: "string"
          example: "500ms"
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
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 1000
          minItems: 0
          description: "Clusters whose primaries move first, in sequence. Defaults to all, sorted by ID."
        stabilizationWindow:
          type: "string"
          example: "500ms"
          description: "Time that a failed region must stay healthy before automatic failback. Defaults to `10m`."
    EvacuationRequest:
      type: "object"
      properties:
        plan:
          $ref: "#/components/schemas/EvacuationPlan"
          description: "Evacuation plan. Omitted fields take their defaults."
        reason:
          type: "string"
          description: "Reason, recorded in the journal."
    EvacuationView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Evacuation ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    ExecutionRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          description: "Reason, recorded in the journal. Required if the plan has a restore step or allows data loss."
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
    FailoverHook:
      type: "object"
      properties:
        name:
          type: "string"
          maxLength: 63
          minLength: 0
          pattern: "[a-z0-9]([a-z0-9-]*[a-z0-9])?"
          description: "Name, unique within the cluster."
        url:
          type: "string"
          maxLength: 2048
          minLength: 0
          pattern: "https?://[\\x21-\\x7e]+"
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
          description: "Number of standbys that must flush each commit in `QUORUM` durability. Defaults to `1`."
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
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverHook"
          maxItems: 10
          minItems: 0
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
          description: "Period over which failovers are counted. Defaults to `1h`."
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
          description: "Period over which failovers are counted. Defaults to `1h`."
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
          description: "Number of standbys that must flush each commit in `QUORUM` durability. Defaults to `1`."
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
          minItems: 0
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
    FailoverPolicyTiming:
      type: "object"
      properties:
        freshness:
          type: "string"
          example: "500ms"
          description: "Maximum age of a usable agent report. Defaults to `1s`."
        fence:
          type: "string"
          example: "500ms"
          description: "Time allowed to detach the standbys, or to stop the primary in a switchover. Defaults to `10s`."
        promote:
          type: "string"
          example: "500ms"
          description: "Time allowed for the candidate to accept writes. Defaults to `10s`."
        verify:
          type: "string"
          example: "500ms"
          description: "Time allowed to write and read back a test row. Defaults to `10s`."
        recover:
          type: "string"
          example: "500ms"
          description: "Time that the failover waits for the remaining nodes to rejoin. Defaults to `5m`."
        lease:
          type: "string"
          example: "500ms"
          description: "Time that an `ASYNC` primary may accept writes without contact with a controller. Defaults to `10s`."
        leaseMargin:
          type: "string"
          example: "500ms"
          description: "Extra wait after the lease expires, to allow for clock drift. Defaults to `1s`."
        start:
          type: "string"
          example: "500ms"
          description: "Time allowed for a crashed primary to restart before another node is promoted. Defaults to `30s`."
    FailoverPolicyTimingPatch:
      type: "object"
      properties:
        freshness:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Maximum age of a usable agent report. Defaults to `1s`."
        fence:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time allowed to detach the standbys, or to stop the primary in a switchover. Defaults to `10s`."
        promote:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time allowed for the candidate to accept writes. Defaults to `10s`."
        verify:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time allowed to write and read back a test row. Defaults to `10s`."
        recover:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time that the failover waits for the remaining nodes to rejoin. Defaults to `5m`."
        lease:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time that an `ASYNC` primary may accept writes without contact with a controller. Defaults to `10s`."
        leaseMargin:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Extra wait after the lease expires, to allow for clock drift. Defaults to `1s`."
        start:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time allowed for a crashed primary to restart before another node is promoted. Defaults to `30s`."
    FailoverPolicyVerification:
      type: "object"
      properties:
        checks:
          type: "array"
          items:
            $ref: "#/components/schemas/ConsistencyCheck"
          maxItems: 20
          minItems: 0
          description: "Queries that must return the same result on the new primary and a standby. Defaults to none."
        timeout:
          type: "string"
          example: "500ms"
          description: "Time allowed for each query, and for the standby to catch up before it. Defaults to `5s`."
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
          minItems: 0
          description: "Queries that must return the same result on the new primary and a standby. Defaults to none."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time allowed for each query, and for the standby to catch up before it. Defaults to `5s`."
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Affected node. Absent if the condition concerns the whole cluster."
        reason:
          type: "string"
          description: "Human-readable observation."
        remedy:
          type: "string"
          description: "What an operator can do about it."
    FailoverReport:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Failover ID, formed from the cluster ID and the starting epoch, such as `db-failover-2`."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Previous primary, or the node that a spare replaces."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Human-readable data loss, or its upper bound until the former primary rejoins."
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
          description: "Time from when the primary was last known to accept writes, or from the operator's request, to the first verified write on the new primary. Absent until then, and for a spare activation."
        revisions:
          type: "array"
          items:
            type: "integer"
            format: "int64"
          description: "Revisions of the related journal events."
    FailoverReportDataLoss:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Former primary."
        bytes:
          type: "integer"
          format: "int64"
          description: "WAL missing from the new primary, in bytes. Absent if unknown."
        transactions:
          type: "integer"
          format: "int64"
          description: "Number of commits in that WAL, acknowledged or not. Absent if unknown."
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
    FailoverReportRejoinedNode:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Number of commits in the diverged WAL. In a lossless failover, none of them was acknowledged."
        retainedDirectory:
          type: "string"
          description: "Directory on the node that holds the old data while the agent retains it."
        at:
          type: "string"
          format: "date-time"
          description: "Time at which the node rejoined."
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
    FailoverRequest:
      type: "object"
      properties:
        target:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node to promote. Defaults to the best standby."
        allowDataLoss:
          type: "boolean"
          description: "Promotes even if acknowledged writes may be lost. Requires the `admin` scope and a reason. Defaults to `false`."
        reason:
          type: "string"
          description: "Reason, recorded in the journal."
        epoch:
          type: "integer"
          format: "int64"
          description: "Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch."
    Fault:
      type: "object"
      properties:
        delay:
          type: "string"
          example: "500ms"
          description: "Delay added to each affected request."
        abort:
          type: "integer"
          format: "int32"
          description: "HTTP status returned instead of forwarding the request."
        percent:
          type: "integer"
          format: "int32"
          description: "Percentage of requests affected."
        from:
          type: "string"
          format: "date-time"
          description: "Start time."
        until:
          type: "string"
          format: "date-time"
          description: "Expiry time."
        by:
          type: "string"
          description: "User who injected the fault."
    FaultRequest:
      type: "object"
      properties:
        delay:
          type: "string"
          example: "500ms"
          description: "Delay added to each affected request, up to `1m`. Set `delay`, `abort` or both."
        abort:
          type: "integer"
          format: "int32"
          description: "HTTP status from 400 to 599, returned instead of forwarding the request."
        percent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Percentage of requests affected. Defaults to `100`."
        for:
          type: "string"
          example: "500ms"
          description: "Duration of the fault, from `1s` to `24h`. Required."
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
    FieldError:
      type: "object"
      properties:
        field:
          type: "string"
          description: "Field path such as `nodes[2].address`, or the name of a parameter or header."
        message:
          type: "string"
          description: "Rule that the value violates."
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
          minLength: 0
          description: "Media type of the body. Defaults to `text/html;charset=UTF-8`."
        body:
          type: "string"
          maxLength: 65536
          minLength: 0
          description: "Text that is sent in UTF-8. Defaults to none."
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
          description: "Period over which transitions are counted. Defaults to `10m`."
        recoveryPeriod:
          type: "string"
          example: "500ms"
          description: "Time for which a damped node must pass every check. Defaults to `5m`."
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
          description: "Period over which transitions are counted. Defaults to `10m`."
        recoveryPeriod:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time for which a damped node must pass every check. Defaults to `5m`."
    GatewayClusterView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        outstanding:
          type: "integer"
          format: "int32"
          description: "Number of in-flight requests, including those whose response body is being sent."
        limit:
          type: "integer"
          format: "int32"
          description: "Current limit on in-flight requests. Absent if unlimited."
        overloaded:
          type: "boolean"
          description: "Whether the adaptive concurrency limit is in effect."
        panic:
          type: "boolean"
          description: "Whether so few nodes are available that this gateway routes to all of them, regardless of health."
    GatewayNodeView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "End of the node's ejection by this gateway. Absent unless ejected."
    GatewayTrafficView:
      type: "object"
      properties:
        global:
          type: "boolean"
          description: "Whether this gateway routes to regional gateways, which count the same requests again."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    GatewayTrafficViewDistance:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        latency:
          type: "string"
          example: "500ms"
          description: "Time to connect. Absent without a recent connection."
        lossPercent:
          type: "number"
          format: "double"
          description: "Percentage of connection attempts that failed."
    GatewayTrafficViewForwarded:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Destination region."
        responses:
          type: "integer"
          format: "int64"
          description: "Cumulative number of completed attempts, including those without a response."
        errors:
          type: "integer"
          format: "int64"
          description: "Cumulative number of attempts with a 5xx status or no response."
        totalLatency:
          type: "string"
          example: "500ms"
          description: "Cumulative response time of all attempts."
    GcsBucket:
      type: "object"
      properties:
        bucket:
          type: "string"
          pattern: "[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]"
          description: "Name of an existing bucket."
        path:
          type: "string"
          maxLength: 500
          minLength: 0
          pattern: "/|(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
          description: "Prefix of all objects. Defaults to `/holdfast`."
        serviceAccountKey:
          type: "string"
          description: "Content of a service account's JSON key file. Masked in responses. Defaults to the service account of the instance or pod."
      required:
      - "bucket"
    GcsBucketPatch:
      type: "object"
      properties:
        bucket:
          type:
          - "string"
          - "null"
          pattern: "[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]"
          description: "Name of an existing bucket."
        path:
          type:
          - "string"
          - "null"
          maxLength: 500
          minLength: 0
          pattern: "/|(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
          description: "Prefix of all objects. Defaults to `/holdfast`."
        serviceAccountKey:
          type:
          - "string"
          - "null"
          description: "Content of a service account's JSON key file. Masked in responses. Defaults to the service account of the instance or pod."
    GrpcCheck:
      type: "object"
      properties:
        service:
          type: "string"
          maxLength: 500
          minLength: 0
          pattern: "[\\x21-\\x7e]*"
          description: "Service name to check. Defaults to empty, which checks the whole server."
        tls:
          type: "boolean"
          description: "Whether to connect with TLS. Defaults to `false`."
    GrpcCheckPatch:
      type: "object"
      properties:
        service:
          type:
          - "string"
          - "null"
          maxLength: 500
          minLength: 0
          pattern: "[\\x21-\\x7e]*"
          description: "Service name to check. Defaults to empty, which checks the whole server."
        tls:
          type:
          - "boolean"
          - "null"
          description: "Whether to connect with TLS. Defaults to `false`."
    HashKey:
      type: "object"
      properties:
        header:
          type: "string"
          description: "Name of the header to hash. Requests without it use the client address."
        cookie:
          type: "string"
          description: "Name of the cookie to hash. Requests without it use the client address."
    HashKeyPatch:
      type: "object"
      properties:
        header:
          type:
          - "string"
          - "null"
          description: "Name of the header to hash. Requests without it use the client address."
        cookie:
          type:
          - "string"
          - "null"
          description: "Name of the cookie to hash. Requests without it use the client address."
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
          minLength: 0
          pattern: "/[\\x21-\\x7e]*"
          description: "Request path of HTTP and HTTPS checks. Defaults to `/`."
        expectedStatus:
          type: "string"
          maxLength: 200
          minLength: 0
          pattern: "[1-5]\\d\\d(-[1-5]\\d\\d)?(, ?[1-5]\\d\\d(-[1-5]\\d\\d)?)*"
          description: "Successful status codes and ranges, such as `200,301-302`. Defaults to `200-299`."
        port:
          type: "integer"
          format: "int32"
          description: "Port to check. Defaults to the node's port."
        tlsVerify:
          type: "boolean"
          description: "Whether checks over TLS verify the certificate. Defaults to `true`."
        interval:
          type: "string"
          example: "500ms"
          description: "Time between checks of a healthy node, at least `50ms`. Defaults to `1s`."
        fastInterval:
          type: "string"
          example: "500ms"
          description: "Time between checks after a failure, at most `interval`. Defaults to `interval`, or `250ms` for `POSTGRESQL` where `interval` and `timeout` allow."
        timeout:
          type: "string"
          example: "500ms"
          description: "Timeout of one check, at most `fastInterval`. Defaults to `500ms`, or `200ms` for `POSTGRESQL` without SQL."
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
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 20
          minItems: 0
          description: "Clusters that the nodes depend on. While one is down, only refused connections count as failed checks. Defaults to none."
        serverName:
          type: "string"
          description: "Name used for SNI, certificate verification and the `Host` header over TLS. Defaults to the node's host, with `tls.serverName` for the handshake if set."
        postgresql:
          $ref: "#/components/schemas/PostgresCheck"
          description: "SQL options for `POSTGRESQL` checks. Defaults to none, which requires no credentials."
        regions:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/RegionalCheck"
          description: "Overrides by region ID. Defaults to none."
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
          minLength: 0
          pattern: "/[\\x21-\\x7e]*"
          description: "Request path of HTTP and HTTPS checks. Defaults to `/`."
        expectedStatus:
          type:
          - "string"
          - "null"
          maxLength: 200
          minLength: 0
          pattern: "[1-5]\\d\\d(-[1-5]\\d\\d)?(, ?[1-5]\\d\\d(-[1-5]\\d\\d)?)*"
          description: "Successful status codes and ranges, such as `200,301-302`. Defaults to `200-299`."
        port:
          type:
          - "integer"
          - "null"
          format: "int32"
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
          description: "Time between checks of a healthy node, at least `50ms`. Defaults to `1s`."
        fastInterval:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time between checks after a failure, at most `interval`. Defaults to `interval`, or `250ms` for `POSTGRESQL` where `interval` and `timeout` allow."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Timeout of one check, at most `fastInterval`. Defaults to `500ms`, or `200ms` for `POSTGRESQL` without SQL."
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 20
          minItems: 0
          description: "Clusters that the nodes depend on. While one is down, only refused connections count as failed checks. Defaults to none."
        serverName:
          type:
          - "string"
          - "null"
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
          description: "Overrides by region ID. Defaults to none."
    HeartbeatCheck:
      type: "object"
      properties:
        ttl:
          type: "string"
          example: "500ms"
          description: "Time without a heartbeat after which the check fails. Defaults to `30s`."
    HeartbeatCheckPatch:
      type: "object"
      properties:
        ttl:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time without a heartbeat after which the check fails. Defaults to `30s`."
    HookRun:
      type: "object"
      properties:
        failover:
          type: "string"
          description: "Failover ID, made of the cluster and the epoch in which the failover started."
        hook:
          type: "string"
          description: "Hook name."
        when:
          type: "string"
          enum:
          - "BEFORE"
          - "AFTER"
          description: "Whether the hook runs before or after the failover."
        outcome:
          type: "string"
          enum:
          - "STARTED"
          - "COMPLETED"
          - "CANCELLED"
          - "ABORTED"
          description: "Failover status reported to the hook."
        kind:
          type: "string"
          enum:
          - "AUTOMATIC_FAILOVER"
          - "MANUAL_FAILOVER"
          - "SWITCHOVER"
          - "SPARE_ACTIVATION"
          description: "Kind of role change."
        epoch:
          type: "integer"
          format: "int64"
          description: "Epoch in which the hook became due."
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
          description: "Failover phase reported to the hook."
        from:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Previous primary, or the node that a spare replaces."
        to:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "New primary, requested candidate or activated spare."
        reason:
          type: "string"
          description: "Cause of the failover."
        rejectionReason:
          type: "string"
          description: "Reason that the hook rejected the switchover, if it did."
    HostDeclaration:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Host ID. Optional; must match the path."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Zone ID within the region."
        agent:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the host's agent, as `host:port`."
        address:
          type: "string"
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
    HostView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Host ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Zone ID within the region."
        agent:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the host's agent, as `host:port`."
        address:
          type: "string"
          description: "Host name or IP address of the instances."
        firstPort:
          type: "integer"
          format: "int32"
          description: "First port assigned to instances."
        capacity:
          type: "integer"
          format: "int32"
          description: "Maximum number of instances."
        instances:
          type: "integer"
          format: "int32"
          description: "Number of running and pending instances."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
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
          type: "object"
          additionalProperties:
            type: "string"
          description: "Request headers, which may include `Host`. Other values are shown as `***`. Defaults to none."
        expectedHeaders:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Required response headers and their values. Defaults to none."
        expectedText:
          type: "string"
          description: "Text required in the first 64 KiB of the body. Defaults to none."
        expectedPattern:
          type: "string"
          description: "RE2 expression that must match in the first 64 KiB of the body. Defaults to none."
        expectedJson:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Required values in the body, by the JSONPath of a single value. Numbers and booleans are compared as text. Defaults to none."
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
          description: "Request headers, which may include `Host`. Other values are shown as `***`. Defaults to none."
        expectedHeaders:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
          description: "Required response headers and their values. Defaults to none."
        expectedText:
          type:
          - "string"
          - "null"
          description: "Text required in the first 64 KiB of the body. Defaults to none."
        expectedPattern:
          type:
          - "string"
          - "null"
          description: "RE2 expression that must match in the first 64 KiB of the body. Defaults to none."
        expectedJson:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
          description: "Required values in the body, by the JSONPath of a single value. Numbers and booleans are compared as text. Defaults to none."
    Instance:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID of the instance."
        application:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Application ID."
        release:
          type: "integer"
          format: "int64"
          description: "Number of the deployment that created it."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        host:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Host ID."
        port:
          type: "integer"
          format: "int32"
          description: "Port on the host."
        state:
          type: "string"
          enum:
          - "RUNNING"
          - "DRAINING"
          - "STOPPING"
          description: "Desired state."
        since:
          type: "string"
          format: "date-time"
          description: "Time of the last state change."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
    JobProgress:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that runs the job."
        phase:
          type: "string"
          description: "Human-readable phase."
        percent:
          type: "integer"
          format: "int32"
          description: "Progress of the phase, from 0 to 100, if known."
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
          anyOf:
          - title: "Built-in"
            enum:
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
            - "FAULT_INJECTED"
            - "FAULT_ENDED"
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
            - "INSTANCES_CHANGED"
            - "REGION_FAILED"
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
          - title: "Other"
            type: "string"
        actor:
          type: "string"
          description: "User or service that caused the event."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Affected region, if any."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Affected cluster, if any."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    Limits:
      type: "object"
      properties:
        nodeRequests:
          type: "integer"
          format: "int32"
          description: "Maximum in-flight requests per node. A node at its limit is skipped. Unlimited by default."
        clusterRequests:
          type: "integer"
          format: "int32"
          description: "Maximum in-flight requests to the cluster. Excess requests receive 503. Unlimited by default."
        adaptive:
          type: "boolean"
          description: "Whether to limit concurrency automatically when requests queue up. Defaults to `false`."
        bodySize:
          type: "integer"
          format: "int64"
          description: "Maximum request body, in bytes. Larger requests receive 413. Defaults to the gateway's setting."
        streamIdleTimeout:
          type: "string"
          example: "500ms"
          description: "Time for which a node may send no data during a response before the response is aborted. By default, only `holdfast.gateway.limits.stream-idle-timeout` applies."
        nodeRate:
          type: "integer"
          format: "int32"
          description: "Capacity of one node in requests per second. Used for evacuations and scaling; not enforced. Unset by default."
    LimitsPatch:
      type: "object"
      properties:
        nodeRequests:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Maximum in-flight requests per node. A node at its limit is skipped. Unlimited by default."
        clusterRequests:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Maximum in-flight requests to the cluster. Excess requests receive 503. Unlimited by default."
        adaptive:
          type:
          - "boolean"
          - "null"
          description: "Whether to limit concurrency automatically when requests queue up. Defaults to `false`."
        bodySize:
          type:
          - "integer"
          - "null"
          format: "int64"
          description: "Maximum request body, in bytes. Larger requests receive 413. Defaults to the gateway's setting."
        streamIdleTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time for which a node may send no data during a response before the response is aborted. By default, only `holdfast.gateway.limits.stream-idle-timeout` applies."
        nodeRate:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Capacity of one node in requests per second. Used for evacuations and scaling; not enforced. Unset by default."
    MaintenanceTasks:
      type: "object"
      properties:
        clones:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/MaintenanceTasksClone"
          description: "Pending reinitializations, by node ID."
        restarts:
          type: "object"
          additionalProperties:
            $ref: "#/components/schemas/MaintenanceTasksRestart"
          description: "Latest restart of each node, by node ID, including those that have ended."
        rollout:
          $ref: "#/components/schemas/MaintenanceTasksRollout"
          description: "Progress of applying the declared parameters, if any."
    MaintenanceTasksClone:
      type: "object"
      properties:
        since:
          $ref: "#/components/schemas/FencingToken"
          description: "Fencing token of the request. Earlier clones do not satisfy it."
        by:
          type: "string"
          description: "User who requested the clone."
        reason:
          type: "string"
          description: "Reason given."
    MaintenanceTasksRestart:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Restart ID. A server restarts at most once per ID."
        by:
          type: "string"
          description: "User or service that requested the restart."
        until:
          type: "string"
          format: "date-time"
          description: "Deadline after which the restart is aborted. Until then, a restarting primary triggers no failover as long as its agent responds."
        state:
          type: "string"
          enum:
          - "REQUESTED"
          - "DONE"
          - "ABORTED"
          description: "`REQUESTED` while the restart is pending, then `DONE` or `ABORTED`."
        detail:
          type: "string"
          description: "Reason that the restart was aborted. Otherwise empty."
    MaintenanceTasksRollout:
      type: "object"
      properties:
        digest:
          type: "string"
          description: "Digest of the declared parameters."
        names:
          type: "array"
          items:
            type: "string"
          uniqueItems: true
          description: "Parameters being set or removed."
        stage:
          type: "string"
          enum:
          - "RUNNING"
          - "DONE"
          - "STOPPED"
          description: "Progress. `STOPPED` means that a server rejected the parameters."
        detail:
          type: "string"
          description: "Reason that the rollout stopped. Otherwise empty."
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
          description: "Reason, recorded in the journal."
      required:
      - "state"
    MemberState:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    MirrorSettings:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster that receives the mirrored requests. Its responses are discarded."
        percent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Percentage of requests mirrored. Defaults to `100`."
      required:
      - "cluster"
    MirrorSettingsPatch:
      type: "object"
      properties:
        cluster:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster that receives the mirrored requests. Its responses are discarded."
        percent:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 100
          minimum: 1
          description: "Percentage of requests mirrored. Defaults to `100`."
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
    NodeDeclaration:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID. Required inside a cluster declaration; otherwise optional and must match the path."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID. Required when the node is declared on its own."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          type: "object"
          additionalProperties:
            type: "string"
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
    NodeHealthView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster in `check.dependsOn` that is down. While present, only refused connections count as failed checks."
        observers:
          type: "array"
          items:
            $ref: "#/components/schemas/NodeHealthViewObserverEvidence"
          description: "Opinion and evidence of each observer."
    NodeHealthViewObserverEvidence:
      type: "object"
      properties:
        observer:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    NodeOperationRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          description: "Reason, recorded in the journal. Required with `force`."
        timeout:
          type: "string"
          example: "500ms"
          description: "Time to wait for in-flight requests or, when enabling, for the node to receive traffic. Defaults to the cluster's `drainTimeout`, or `holdfast.operations.healthy-timeout` (`2m`) when enabling."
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
          description: "Parameters that take effect only after a restart."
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
    NodeParametersRejectedParameters:
      type: "object"
      properties:
        digest:
          type: "string"
          description: "Digest of the rejected parameter set."
        reason:
          type: "string"
          description: "Error reported by PostgreSQL."
    NodePatch:
      type: "object"
      properties:
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID. Required inside a cluster declaration; otherwise optional and must match the path."
        cluster:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID. Required when the node is declared on its own."
        region:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Kind of problem."
        description:
          type: "string"
          description: "What the agent found, as a phrase that follows the node ID. Contains no secret, and has at most 1,000 characters."
    NodeTls:
      type: "object"
      properties:
        serverName:
          type: "string"
          description: "Name sent as SNI. Certificates must match it or the host of the node's address. Defaults to that host."
        verify:
          type: "boolean"
          description: "Whether to verify the certificate chain and name. Defaults to `true`."
        ca:
          type: "string"
          description: "Trusted CA certificates in PEM format. Defaults to the JVM's trust store."
        clientBundle:
          type: "string"
          description: "Spring SSL bundle with the client certificate for nodes. Not for poolers. Defaults to none."
    NodeTlsPatch:
      type: "object"
      properties:
        serverName:
          type:
          - "string"
          - "null"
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
          description: "Trusted CA certificates in PEM format. Defaults to the JVM's trust store."
        clientBundle:
          type:
          - "string"
          - "null"
          description: "Spring SSL bundle with the client certificate for nodes. Not for poolers. Defaults to none."
    NodeTrafficView:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Cumulative number of completed attempts, including those without a response."
        errors:
          type: "integer"
          format: "int64"
          description: "Cumulative number of attempts with a 5xx status or no response."
        totalLatency:
          type: "string"
          example: "500ms"
          description: "Cumulative response time of all attempts."
    NodeView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Zone ID within the region."
        address:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the node, as `host:port`."
        weight:
          type: "integer"
          format: "int32"
          description: "Traffic share relative to the other nodes. 0 receives no traffic."
        tier:
          type: "integer"
          format: "int32"
          description: "Traffic tier. Tier 0 is used first."
        role:
          type: "string"
          enum:
          - "ACTIVE"
          - "PRIMARY"
          - "STANDBY"
          - "SPARE"
          description: "Current role in the cluster."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Free-form key-value labels."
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
        takesTraffic:
          type: "boolean"
          description: "Whether the node is eligible for traffic. A gateway may still have ejected it."
        healthSince:
          type: "string"
          format: "date-time"
          description: "Time of the last verdict change."
        agent:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Address of the agent, as `host:port`. PostgreSQL nodes only."
        priority:
          type: "integer"
          format: "int32"
          description: "Promotion priority. Active-passive clusters only."
        nofailover:
          type: "boolean"
          description: "Whether the node is excluded from promotion. Active-passive clusters only."
        spare:
          type: "boolean"
          description: "Whether the node is declared as a spare, even if it is active now. N+1 clusters only."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
    ObserverView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    OperationPlanViewPlannedStep:
      type: "object"
      properties:
        kind:
          type: "string"
          description: "Action, such as `drain`."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Target node, if any."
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID. Absent if the operation does not act on a cluster."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    ParametersView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        declared:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Declared PostgreSQL parameters, by name."
        rollout:
          $ref: "#/components/schemas/MaintenanceTasksRollout"
          description: "Progress of applying the parameters, if any were declared."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/ParametersViewNodeParameterStatus"
          description: "Parameter state of each node."
    ParametersViewNodeParameterStatus:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    PauseRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          maxLength: 1000
          minLength: 0
          pattern: "[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]*"
          description: "Reason for the pause, shown to other operators."
      required:
      - "reason"
    PauseView:
      type: "object"
      properties:
        paused:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Global pause, if any. Clusters can also be paused individually."
    PendingDataLossCheck:
      type: "object"
      properties:
        formerPrimary:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Former primary."
        epoch:
          type: "integer"
          format: "int64"
          description: "Epoch in which the new primary was designated."
        provenLossless:
          type: "boolean"
          description: "Whether the new primary is proven to hold every acknowledged write."
    PendingSpareWorkTakeover:
      type: "object"
      properties:
        epoch:
          type: "integer"
          format: "int64"
          description: "Epoch in which the activation started."
        spare:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID of the spare."
        replacedNode:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that the spare replaces, if any."
        cause:
          type: "string"
          description: "Human-readable cause."
        step:
          type: "string"
          enum:
          - "FENCING"
          - "PROMOTING"
          - "VERIFYING"
          description: "Current step."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the step."
        blocked:
          type: "string"
          description: "Reason that the step is overdue, if it is."
    PgBackRestOptions:
      type: "object"
      properties:
        stanza:
          type: "string"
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
    PgBackRestOptionsPatch:
      type: "object"
      properties:
        stanza:
          type:
          - "string"
          - "null"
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
    PodSet:
      type: "object"
      properties:
        application:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Application ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        release:
          type: "integer"
          format: "int64"
          description: "Number of the deployment that created it."
        replicas:
          type: "integer"
          format: "int32"
          description: "Desired number of pods."
        draining:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          uniqueItems: true
          description: "Draining nodes, which are removed first."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
    Pooler:
      type: "object"
      properties:
        address:
          type: "string"
          example: "10.0.0.7:8080"
          description: "Host and port of PgBouncer. A host name stands for all addresses that it resolves to."
        user:
          type: "string"
          pattern: "[A-Za-z0-9_.-]{1,63}"
          description: "One of PgBouncer's `admin_users`."
        password:
          type: "string"
          description: "Password of the user. Returned as `***`, which keeps the password stored for the same address."
        databases:
          type: "array"
          items:
            type: "string"
            pattern: "[A-Za-z0-9_.-]{1,63}"
          maxItems: 20
          minItems: 1
          description: "Names of the PgBouncer databases that lead to the cluster's read-write listener."
        tls:
          $ref: "#/components/schemas/NodeTls"
          description: "Requires TLS. By default, TLS is used without verification if PgBouncer offers it."
      required:
      - "address"
      - "databases"
      - "user"
    PostgresCheck:
      type: "object"
      properties:
        user:
          type: "string"
          maxLength: 63
          minLength: 0
          description: "Login role. Its password is `check.authorization`. With `maximumLag`, it needs the role `pg_monitor`."
        database:
          type: "string"
          maxLength: 63
          minLength: 0
          pattern: ".*\\S.*"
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
          description: "Maximum WAL lag of a standby, in bytes. Requires `pg_monitor`. Unlimited by default."
        query:
          type: "string"
          description: "One SELECT that must succeed. Defaults to none."
        expected:
          type: "string"
          description: "Required first value of the result, as text. Defaults to any."
      required:
      - "user"
    PostgresCheckPatch:
      type: "object"
      properties:
        user:
          type:
          - "string"
          - "null"
          maxLength: 63
          minLength: 0
          description: "Login role. Its password is `check.authorization`. With `maximumLag`, it needs the role `pg_monitor`."
        database:
          type:
          - "string"
          - "null"
          maxLength: 63
          minLength: 0
          pattern: ".*\\S.*"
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
          description: "Maximum WAL lag of a standby, in bytes. Requires `pg_monitor`. Unlimited by default."
        query:
          type:
          - "string"
          - "null"
          description: "One SELECT that must succeed. Defaults to none."
        expected:
          type:
          - "string"
          - "null"
          description: "Required first value of the result, as text. Defaults to any."
    PostgresSettings:
      type: "object"
      properties:
        failover:
          $ref: "#/components/schemas/FailoverPolicy"
          description: "Failover policy."
        listeners:
          $ref: "#/components/schemas/PostgresSettingsListeners"
          description: "TCP ports that the gateways open for this cluster. Defaults to none."
        parameters:
          type: "object"
          additionalProperties:
            type: "string"
          description: "PostgreSQL parameters for all servers, by name. Defaults to none."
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
          type: "array"
          items:
            $ref: "#/components/schemas/Pooler"
          maxItems: 10
          minItems: 0
          description: "PgBouncer instances that are paused during a switchover. Defaults to none."
    PostgresSettingsListeners:
      type: "object"
      properties:
        readWrite:
          type: "integer"
          format: "int32"
          description: "Port that routes to the primary. Defaults to none."
        readOnly:
          type: "integer"
          format: "int32"
          description: "Port that routes to healthy standbys within `maximumLag`. Defaults to none."
        holdTimeout:
          type: "string"
          example: "500ms"
          description: "Time that a new connection waits for a primary. Defaults to `30s`."
        connectTimeout:
          type: "string"
          example: "500ms"
          description: "Timeout of one connection attempt to a node. Defaults to `1s`."
        idleTimeout:
          type: "string"
          example: "500ms"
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
    PostgresSettingsListenersPatch:
      type: "object"
      properties:
        readWrite:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Port that routes to the primary. Defaults to none."
        readOnly:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Port that routes to healthy standbys within `maximumLag`. Defaults to none."
        holdTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time that a new connection waits for a primary. Defaults to `30s`."
        connectTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Timeout of one connection attempt to a node. Defaults to `1s`."
        idleTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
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
    PostgresSettingsPatch:
      type: "object"
      properties:
        failover:
          description: "Failover policy."
          oneOf:
          - $ref: "#/components/schemas/FailoverPolicyPatch"
          - type: "null"
        listeners:
          description: "TCP ports that the gateways open for this cluster. Defaults to none."
          oneOf:
          - $ref: "#/components/schemas/PostgresSettingsListenersPatch"
          - type: "null"
        parameters:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
          description: "PostgreSQL parameters for all servers, by name. Defaults to none."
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
          minItems: 0
          description: "PgBouncer instances that are paused during a switchover. Defaults to none."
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID of the primary."
        guaranteed:
          $ref: "#/components/schemas/SyncQuorum"
          description: "Synchronous quorum guaranteed to hold every acknowledged write. Absent for webhook clusters."
        blocked:
          $ref: "#/components/schemas/PrimaryStatusBlocked"
          description: "Reason that failover is blocked, if it is."
        paused:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Pause of automatic failover for this cluster. Absent unless paused."
        scheduled:
          $ref: "#/components/schemas/ScheduledSwitchover"
          description: "Scheduled switchover, if any."
        pendingDataLossChecks:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Former primaries that must rejoin before data loss can be measured."
        durabilityRisks:
          type: "array"
          items:
            type: "string"
          description: "Reasons why the synchronous quorum may lack acknowledged writes. Empty if there are none."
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
          description: "Machine-readable reason."
        reason:
          type: "string"
          description: "Human-readable reason."
        remedy:
          type: "string"
          description: "Suggested operator action."
    PrimaryView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            $ref: "#/components/schemas/PendingDataLossCheck"
          description: "Former primaries that must rejoin before data loss can be measured."
        activeFailover:
          $ref: "#/components/schemas/ActiveFailover"
          description: "Failover or switchover in progress, if any."
        blocked:
          $ref: "#/components/schemas/Rejection"
          description: "Reason that failover is blocked, if it is."
        pendingReinit:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          uniqueItems: true
          description: "Nodes that must be reinitialized before they count as standbys."
        maintenanceTasks:
          $ref: "#/components/schemas/MaintenanceTasks"
          description: "Clones, restarts and parameter changes."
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
            $ref: "#/components/schemas/HookRun"
          description: "Pending hook calls, and hooks that rejected the switchover."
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
          anyOf:
          - title: "Built-in"
            enum:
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
            - "region-off"
            - "insufficient-capacity"
            - "deployment-in-progress"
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
          - title: "Other"
            type: "string"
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
          description: "Rejection code. Present when `code` is `failover-rejected`."
        traceId:
          type: "string"
          description: "Trace ID that identifies the request in logs."
    Publication:
      type: "object"
      properties:
        dns:
          $ref: "#/components/schemas/PublicationDns"
          description: "Publishes A and AAAA records by dynamic DNS update. Disabled by default."
        kubernetes:
          $ref: "#/components/schemas/PublicationKubernetes"
          description: "Publishes Kubernetes Services without selectors. Disabled by default."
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
          description: "TTL of the records, a duration in whole seconds. Defaults to `5s`."
      required:
      - "zone"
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
          description: "TTL of the records, a duration in whole seconds. Defaults to `5s`."
    PublicationKubernetes:
      type: "object"
      properties:
        namespace:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Namespace of the Services."
        primary:
          type: "string"
          description: "Name of the Service for the primary."
        standbys:
          type: "string"
          description: "Name of the Service for the serving standbys."
        port:
          type: "integer"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "Port of the Services. Defaults to `5432`."
      required:
      - "namespace"
    PublicationKubernetesPatch:
      type: "object"
      properties:
        namespace:
          type:
          - "string"
          - "null"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Namespace of the Services."
        primary:
          type:
          - "string"
          - "null"
          description: "Name of the Service for the primary."
        standbys:
          type:
          - "string"
          - "null"
          description: "Name of the Service for the serving standbys."
        port:
          type:
          - "integer"
          - "null"
          format: "int32"
          maximum: 65535
          minimum: 1
          description: "Port of the Services. Defaults to `5432`."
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
    RateLimitClient:
      type: "object"
      properties:
        header:
          type: "string"
          maxLength: 100
          minLength: 0
          pattern: "[A-Za-z0-9!#$%&'*+.^_`|~-]+"
          description: "Header that identifies the client, which clients must not be able to forge. Requests without it use the client address."
      required:
      - "header"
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
          description: "Name that was passed to `pg_create_restore_point`."
        snapshot:
          type: "string"
          description: "Restores the state at the end of this snapshot."
        backup:
          type: "string"
          description: "Label of the backup to start from. Defaults to the best one for the target."
        timeline:
          type: "integer"
          format: "int32"
          description: "Timeline to follow. Defaults to the one that the cluster was on at `time`, or else that of its primary. Required if that is ambiguous."
        repository:
          type: "string"
          enum:
          - "FIRST"
          - "SECOND"
          description: "Repository to read. A restore defaults to the readable one whose WAL extends furthest, and a verification to `FIRST`."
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
          description: "Latest target time, which is that of the last archived commit."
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
    RedisCheck:
      type: "object"
      properties:
        role:
          type: "string"
          enum:
          - "MASTER"
          - "REPLICA"
          description: "Required replication role. Defaults to any."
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
    RegionDeclaration:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID. Optional; must match the path."
        displayName:
          type: "string"
          description: "Human-readable name. Defaults to the ID."
        zones:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 100
          minItems: 0
          description: "Failure domains within the region."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Free-form key-value labels. Defaults to none."
      required:
      - "zones"
    RegionHealthView:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "ID of the evacuation in progress, if any."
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
    RegionMatrixViewLink:
      type: "object"
      properties:
        from:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Source region."
        to:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Destination region."
        latency:
          type: "string"
          example: "500ms"
          description: "Lowest time to connect among the source region's gateways. Absent if none can connect."
        lossPercent:
          type: "number"
          format: "double"
          description: "Highest percentage of failed connection attempts among those gateways."
    RegionMatrixViewReachability:
      type: "object"
      properties:
        observer:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Observed region."
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes in the region that the observer may check."
        down:
          type: "integer"
          format: "int32"
          description: "Number of those nodes that it considers down."
    RegionPatch:
      type: "object"
      properties:
        id:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID. Optional; must match the path."
        displayName:
          type:
          - "string"
          - "null"
          description: "Human-readable name. Defaults to the ID."
        zones:
          type:
          - "array"
          - "null"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 100
          minItems: 0
          description: "Failure domains within the region."
        labels:
          type:
          - "object"
          - "null"
          additionalProperties:
            type:
            - "string"
            - "null"
          description: "Free-form key-value labels. Defaults to none."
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
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 100
          minItems: 0
          description: "Regions by preference for `PRIORITY`, and fallbacks for `GEOGRAPHIC` and `LOCAL`. Unlisted regions come last."
        clients:
          type: "object"
          additionalProperties:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Preferred region by client CIDR for `GEOGRAPHIC`. The longest prefix wins."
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 100
          minItems: 0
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Preferred region by client CIDR for `GEOGRAPHIC`. The longest prefix wins."
    RegionView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        displayName:
          type: "string"
          description: "Human-readable name."
        zones:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Failure domains within the region."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Free-form key-value labels."
        nodes:
          type: "integer"
          format: "int32"
          description: "Number of nodes."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
    RegionalCheck:
      type: "object"
      properties:
        port:
          type: "integer"
          format: "int32"
          description: "Overrides `check.port` in this region."
        interval:
          type: "string"
          example: "500ms"
          description: "Overrides `check.interval` in this region."
        fastInterval:
          type: "string"
          example: "500ms"
          description: "Overrides `check.fastInterval` in this region."
        timeout:
          type: "string"
          example: "500ms"
          description: "Overrides `check.timeout` in this region."
        rise:
          type: "integer"
          format: "int32"
          description: "Overrides `check.rise` in this region."
        fall:
          type: "integer"
          format: "int32"
          description: "Overrides `check.fall` in this region."
        degradedAfter:
          type: "string"
          example: "500ms"
          description: "Overrides `check.degradedAfter` in this region."
    RegionalCheckPatch:
      type: "object"
      properties:
        port:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Overrides `check.port` in this region."
        interval:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Overrides `check.interval` in this region."
        fastInterval:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Overrides `check.fastInterval` in this region."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Overrides `check.timeout` in this region."
        rise:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Overrides `check.rise` in this region."
        fall:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Overrides `check.fall` in this region."
        degradedAfter:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Overrides `check.degradedAfter` in this region."
    ReinitializeRequest:
      type: "object"
      properties:
        reason:
          type: "string"
          description: "Reason, recorded in the journal."
        epoch:
          type: "integer"
          format: "int64"
          description: "Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch."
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
          description: "Machine-readable reason."
        reason:
          type: "string"
          description: "Human-readable reason."
    Release:
      type: "object"
      properties:
        version:
          type: "string"
          maxLength: 100
          minLength: 0
          description: "Free-form version label."
        artifact:
          $ref: "#/components/schemas/Artifact"
          description: "File to run on hosts."
        command:
          type: "array"
          items:
            type: "string"
            maxLength: 4096
            minLength: 0
          maxItems: 100
          minItems: 0
          description: "Program and arguments. On hosts, `{artifact}`, `{port}`, `{node}` and `{region}` are substituted. Optional for containers."
        environment:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Environment variables, which those of the application's region override. `PORT` is set automatically. Values are shown as `***`. Defaults to none."
        container:
          $ref: "#/components/schemas/Container"
          description: "Container to run in Kubernetes."
        chart:
          $ref: "#/components/schemas/Chart"
          description: "Helm chart with one Deployment to run in Kubernetes."
      required:
      - "version"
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
    ReloadView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        nodes:
          type: "array"
          items:
            $ref: "#/components/schemas/ReloadViewNodeReloadResult"
          description: "Result for each node."
    ReloadViewNodeReloadResult:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID."
        result:
          $ref: "#/components/schemas/ReloadResponse"
          description: "Reload result. Absent in a dry run or if the agent is unreachable."
        error:
          type: "string"
          description: "Error from contacting the node's agent. Absent if it responded."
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
    ReplicationView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID of the primary."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region of the primary."
        standbys:
          type: "array"
          items:
            $ref: "#/components/schemas/ReplicationViewStandby"
          description: "Replication state of each standby."
    ReplicationViewStandby:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        lagBytes:
          type: "integer"
          format: "int64"
          description: "WAL not yet flushed by the standby, in bytes. Absent if unknown."
        streaming:
          type: "boolean"
          description: "Whether the standby is streaming WAL."
    Resources:
      type: "object"
      properties:
        cpu:
          type: "string"
          description: "CPU request per instance, as a Kubernetes quantity such as `500m`. Defaults to none."
        memory:
          type: "string"
          description: "Memory request and limit per instance, as a Kubernetes quantity such as `512Mi`. Defaults to no limit."
    RestartHook:
      type: "object"
      properties:
        url:
          type: "string"
          maxLength: 2048
          minLength: 0
          pattern: "https?://[\\x21-\\x7e]+"
          description: "HTTP or HTTPS URL that receives a POST, with `{node}` substituted. Must not contain credentials or a query. 200 or 204 means that the old process has exited; after 202 the call is repeated."
        timeout:
          type: "string"
          example: "500ms"
          description: "Timeout of one call. Defaults to `60s`."
        authorization:
          type: "string"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
      required:
      - "url"
    RestartHookPatch:
      type: "object"
      properties:
        url:
          type:
          - "string"
          - "null"
          maxLength: 2048
          minLength: 0
          pattern: "https?://[\\x21-\\x7e]+"
          description: "HTTP or HTTPS URL that receives a POST, with `{node}` substituted. Must not contain credentials or a query. 200 or 204 means that the old process has exited; after 202 the call is repeated."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Timeout of one call. Defaults to `60s`."
        authorization:
          type:
          - "string"
          - "null"
          description: "Value of the `Authorization` header. Responses mask it as `***`; send `***` to keep the stored value. Defaults to none."
    RestoreApprovalRequest:
      type: "object"
      properties:
        confirm:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Must name the restore's cluster if existing data is replaced. Not required in a dry run."
    RestoreRequest:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster that receives the data."
        source:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster whose backups are read. If it declares no backups or no longer exists, they are read from the repository of `cluster`. Defaults to `cluster`."
        target:
          $ref: "#/components/schemas/RecoveryTarget"
          description: "Point to restore. Defaults to the end of the archive."
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that restores the data and becomes the primary. Defaults to a standby in the primary's region."
        confirm:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Must repeat `cluster` if existing data is replaced. Not required in a dry run or a paused restore."
        pauseBeforeCutover:
          type: "boolean"
          description: "Whether the recovered copy is served read-only until the restore is approved or canceled, for at most 24 hours. The approval then carries `confirm`. Defaults to `false`."
      required:
      - "cluster"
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
    RestoreViewPreview:
      type: "object"
      properties:
        node:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    Retries:
      type: "object"
      properties:
        maxAttempts:
          type: "integer"
          format: "int32"
          maximum: 10
          minimum: 1
          description: "Maximum attempts, each on a different node. 1 disables retries. Defaults to `3`."
        perTryTimeout:
          type: "string"
          example: "500ms"
          description: "Time after which an idempotent request without response headers is abandoned and sent to another node, which executes it again. Disabled by default."
        hedge:
          type: "boolean"
          description: "Whether a safe request is also sent to another node when its node fails an immediate probe. Defaults to `true`."
        requestTimeout:
          type: "string"
          example: "500ms"
          description: "Time allowed until response headers over all attempts, after which the client receives 504. Defaults to `30s`."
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
          description: "Maximum attempts, each on a different node. 1 disables retries. Defaults to `3`."
        perTryTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time after which an idempotent request without response headers is abandoned and sent to another node, which executes it again. Disabled by default."
        hedge:
          type:
          - "boolean"
          - "null"
          description: "Whether a safe request is also sent to another node when its node fails an immediate probe. Defaults to `true`."
        requestTimeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time allowed until response headers over all attempts, after which the client receives 504. Defaults to `30s`."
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
          description: "Reason, recorded in the journal. Required with `force`."
        nodes:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          maxItems: 1000
          minItems: 0
          description: "Nodes to restart, in any administrative state. Defaults to all enabled nodes."
        restartTimeout:
          type: "string"
          example: "500ms"
          description: "Time allowed for each node to restart, and again to pass its checks. Defaults to `holdfast.operations.restart-timeout` (`5m`)."
        healthyTimeout:
          type: "string"
          example: "500ms"
          description: "Time then allowed for each node to receive traffic or replicate. Defaults to `holdfast.operations.healthy-timeout` (`2m`)."
        primary:
          type: "string"
          enum:
          - "SWITCHOVER"
          - "IN_PLACE"
          description: "Whether a PostgreSQL primary switches over first or restarts in place. Defaults to `SWITCHOVER`."
    Rollout:
      type: "object"
      properties:
        phase:
          type: "string"
          enum:
          - "WAITING"
          - "DEPLOYING"
          - "AWAITING_SCALE_DOWN"
          - "DONE"
          - "ROLLING_BACK"
          - "ROLLED_BACK"
          description: "Phase in this region. `AWAITING_SCALE_DOWN` retains the old instances for a fast rollback."
        previousRelease:
          type: "integer"
          format: "int64"
          description: "Number of the region's previous deployment, if any."
        step:
          type: "integer"
          format: "int32"
          description: "Current strategy step, starting at 0."
        share:
          type: "integer"
          format: "int32"
          description: "Percentage of the region's traffic routed to the new release."
        since:
          type: "string"
          format: "date-time"
          description: "Start time of the phase or step."
        holdingSince:
          type: "string"
          format: "date-time"
          description: "Time since which the step's instances have been ready."
        ready:
          type: "integer"
          format: "int32"
          description: "Highest number of instances of the target release that were ready at once."
        progressedAt:
          type: "string"
          format: "date-time"
          description: "Time of the last progress."
        promoted:
          type: "boolean"
          description: "Whether an operator has ended the current hold."
        failure:
          type: "string"
          description: "Failure that caused the rollback. Absent if nothing failed, as when an operator requested it."
    RolloutPlan:
      type: "object"
      properties:
        strategy:
          $ref: "#/components/schemas/Strategy"
          description: "Strategy within each region."
        waves:
          type: "array"
          items:
            type: "array"
            items:
              type: "string"
              example: "shop-1"
              pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
            minItems: 1
          maxItems: 100
          minItems: 0
          description: "Groups of regions, deployed in sequence. Unlisted regions go last. Defaults to all regions at once."
        bakeTime:
          type: "string"
          example: "500ms"
          description: "Time that a wave must stay healthy before the next starts. Defaults to `1m`."
        progressDeadline:
          type: "string"
          example: "500ms"
          description: "Time without progress after which a region fails. Defaults to `10m`."
        onFailure:
          type: "string"
          enum:
          - "CONTINUE"
          - "HALT"
          - "ROLLBACK_ALL"
          description: "Action in the other regions when one fails. The failed region always rolls back. Defaults to `HALT`."
    Route:
      type: "object"
      properties:
        id:
          type: "string"
          description: "Name of the route in the access log. Defaults to the host followed by the path prefix."
        host:
          type: "string"
          maxLength: 253
          minLength: 0
          pattern: "(?!.{254})(\\*|(\\*\\.)?[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*)"
          description: "Host name, `*.domain`, or `*` for any host. The most specific match wins. Defaults to `*`."
        pathPrefix:
          type: "string"
          maxLength: 1024
          minLength: 0
          pattern: "/(?!.*//|/)[A-Za-z0-9._~!$&'()+,;=:@%/-]*"
          description: "Prefix of whole path segments. The longest match wins. Defaults to `/`."
        predicates:
          type: "array"
          items:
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
          maxItems: 16
          minItems: 0
          description: "Spring Cloud Gateway predicates that must all match, such as `Method=GET`. Defaults to none."
        order:
          type: "integer"
          format: "int32"
          description: "Rank among the routes with the same host and path prefix, lowest first. Defaults to 0."
        filters:
          type: "array"
          items:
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
          maxItems: 32
          minItems: 0
          description: "Spring Cloud Gateway filters, such as `StripPrefix=1`. Defaults to none."
        nodes:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Labels that a node must have to receive these requests. Defaults to none."
        priority:
          type: "string"
          enum:
          - "LOW"
          - "NORMAL"
          - "HIGH"
          description: "Load shedding priority. `LOW` is rejected first. Defaults to `NORMAL`."
        rateLimit:
          $ref: "#/components/schemas/RateLimit"
          description: "Rate limit per client. Defaults to none."
        retries:
          $ref: "#/components/schemas/RouteRetries"
          description: "Overrides of the cluster's retry policy and timeouts. Defaults to none."
        streamIdleTimeout:
          type: "string"
          example: "500ms"
          description: "How long a node may send no data during a response. Defaults to the cluster's limit."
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
    RouteRetries:
      type: "object"
      properties:
        maxAttempts:
          type: "integer"
          format: "int32"
          description: "Total number of attempts. Defaults to the cluster's value."
        perTryTimeout:
          type: "string"
          example: "500ms"
          description: "Time after which an idempotent request is sent to another node. Defaults to the cluster's value."
        hedge:
          type: "boolean"
          description: "Whether safe requests to an unresponsive node are hedged. Defaults to the cluster's value."
        requestTimeout:
          type: "string"
          example: "500ms"
          description: "Time until response headers, across all attempts. Defaults to the cluster's value."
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
          description: "Percentage of its normal traffic that the region receives. Defaults to `100`."
        reason:
          type: "string"
          description: "Reason, recorded in the journal. Required with `force` or `override`."
      required:
      - "state"
    RoutingControlView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "eu/shop"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?"
          description: "Control ID, as `region` or `region/cluster`."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    RoutingControlsRequest:
      type: "object"
      properties:
        controls:
          type: "array"
          items:
            $ref: "#/components/schemas/RoutingControlsRequestControlUpdate"
          maxItems: 100
          minItems: 0
          description: "Changes to apply atomically."
        reason:
          type: "string"
          description: "Reason, recorded in the journal. Required with `force` or `override`."
      required:
      - "controls"
    RoutingControlsRequestControlUpdate:
      type: "object"
      properties:
        id:
          type: "string"
          example: "eu/shop"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?"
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
          description: "Percentage of its normal traffic that the region receives. Defaults to `100`."
      required:
      - "id"
      - "state"
    S3Bucket:
      type: "object"
      properties:
        endpoint:
          type: "string"
          pattern: "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?"
          description: "HTTPS URL of the service, such as `https://s3.eu-west-1.amazonaws.com`."
        bucket:
          type: "string"
          pattern: "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"
          description: "Name of an existing bucket."
        region:
          type: "string"
          maxLength: 63
          minLength: 0
          pattern: "[\\x21-\\x7e]+"
          description: "Region of the bucket. Defaults to `us-east-1`."
        path:
          type: "string"
          maxLength: 500
          minLength: 0
          pattern: "/|(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
          description: "Prefix of all objects. Defaults to `/holdfast`."
        pathStyle:
          type: "boolean"
          description: "Whether the bucket is part of the path instead of the host name. Defaults to `false`."
        accessKeyId:
          type: "string"
          description: "Access key ID. Defaults to `webIdentity`, or else the credentials of the instance's IAM role."
        secretAccessKey:
          type: "string"
          description: "Secret access key. Masked in responses."
        webIdentity:
          $ref: "#/components/schemas/S3BucketWebIdentity"
          description: "IAM role that is assumed with an OpenID Connect token, instead of an access key. Defaults to none."
        caCertificate:
          type: "string"
          description: "PEM certificates that replace the system's trust store. Defaults to none."
      required:
      - "bucket"
      - "endpoint"
    S3BucketPatch:
      type: "object"
      properties:
        endpoint:
          type:
          - "string"
          - "null"
          pattern: "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?"
          description: "HTTPS URL of the service, such as `https://s3.eu-west-1.amazonaws.com`."
        bucket:
          type:
          - "string"
          - "null"
          pattern: "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"
          description: "Name of an existing bucket."
        region:
          type:
          - "string"
          - "null"
          maxLength: 63
          minLength: 0
          pattern: "[\\x21-\\x7e]+"
          description: "Region of the bucket. Defaults to `us-east-1`."
        path:
          type:
          - "string"
          - "null"
          maxLength: 500
          minLength: 0
          pattern: "/|(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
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
          description: "PEM certificates that replace the system's trust store. Defaults to none."
    S3BucketWebIdentity:
      type: "object"
      properties:
        roleArn:
          type: "string"
          maxLength: 2048
          minLength: 0
          pattern: "arn:[\\x21-\\x7e]+"
          description: "ARN of the IAM role."
        tokenFile:
          type: "string"
          maxLength: 1000
          minLength: 0
          pattern: "(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
          description: "Path of the token on every node. Defaults to `/var/run/secrets/eks.amazonaws.com/serviceaccount/token`."
      required:
      - "roleArn"
    S3BucketWebIdentityPatch:
      type: "object"
      properties:
        roleArn:
          type:
          - "string"
          - "null"
          maxLength: 2048
          minLength: 0
          pattern: "arn:[\\x21-\\x7e]+"
          description: "ARN of the IAM role."
        tokenFile:
          type:
          - "string"
          - "null"
          maxLength: 1000
          minLength: 0
          pattern: "(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]*[^/\\p{Cntrl} ])+"
          description: "Path of the token on every node. Defaults to `/var/run/secrets/eks.amazonaws.com/serviceaccount/token`."
    SafetyRuleDeclaration:
      type: "object"
      properties:
        id:
          type: "string"
          example: "two-regions"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Rule ID. Optional; must match the path."
        controls:
          type: "array"
          items:
            type: "string"
            example: "eu/shop"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?"
          maxItems: 100
          minItems: 0
          description: "IDs of the routing controls covered."
        atLeast:
          type: "integer"
          format: "int32"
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
          description: "Minimum time between changes to the controls. Defaults to `0s`."
      required:
      - "controls"
    SafetyRuleView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "two-regions"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Rule ID."
        controls:
          type: "array"
          items:
            type: "string"
            example: "eu/shop"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?"
          description: "IDs of the routing controls covered."
        atLeast:
          type: "integer"
          format: "int32"
          description: "Minimum number of controls that must stay on."
        masterSwitch:
          type: "string"
          enum:
          - "ON"
          - "OFF"
          description: "Switch that must be `ON` for the controls to change."
        waitPeriod:
          type: "string"
          example: "500ms"
          description: "Minimum time between changes to the controls."
        builtIn:
          type: "boolean"
          description: "Whether this is a built-in rule, which cannot be changed or overridden."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change to this resource."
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
          description: "Target requests per second per instance. Defaults to none."
        latency:
          type: "string"
          example: "500ms"
          description: "Target mean response time. Defaults to none."
        cpu:
          type: "integer"
          format: "int32"
          description: "Target CPU usage per instance, in percent of one core. Defaults to none."
        stabilizationWindow:
          type: "string"
          example: "500ms"
          description: "Time that load must stay low before scaling down. Defaults to `5m`."
      required:
      - "max"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Primary to replace. The schedule is void if the primary changes first."
        target:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    ServerRestartRequest:
      type: "object"
      properties:
        reason:
          type: "string"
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
          description: "Time allowed for the restart. Defaults to `5m`, or `1m` for a primary restarted in place."
        healthyTimeout:
          type: "string"
          example: "500ms"
          description: "Time then allowed for replication to resume. Defaults to `holdfast.operations.healthy-timeout` (`2m`)."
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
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
          description: "Start time."
        endsAt:
          type: "string"
          format: "date-time"
          description: "End time."
        version:
          type: "integer"
          format: "int64"
          example: 42
          description: "Revision of the last change."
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
          - "NO_OBSERVER_QUORUM"
          - "CERTIFICATE_EXPIRING"
          - "BACKUP_STALE"
          - "BACKUP_FAILING"
          - "VERIFICATION_FAILED"
          - "DRILL_OBJECTIVE_MISSED"
          - "CONTROL_PLANE_DEGRADED"
          - "STORE_UNAVAILABLE"
          description: "Rule to silence. All rules by default."
        labels:
          type: "object"
          additionalProperties:
            type: "string"
          description: "Labels that an alert must have: `region`, `cluster`, `node`, `plan` or `component`. Required without a rule."
        duration:
          type: "string"
          example: "500ms"
          description: "How long the silence lasts, up to `365d`."
        reason:
          type: "string"
          maxLength: 500
          minLength: 0
          pattern: "[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]*"
          description: "Reason, shown to other operators."
      required:
      - "duration"
      - "reason"
    SiteLoss:
      type: "object"
      properties:
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Zone ID. Absent for the whole region."
        nodes:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Clusters that receive no commands or writes until their primary is acknowledged."
        warnings:
          type: "array"
          items:
            type: "string"
          description: "Imported state to review, such as pauses and routing controls that are off."
    SnapshotRequest:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster ID."
        name:
          type: "string"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    SpareSettings:
      type: "object"
      properties:
        required:
          type: "integer"
          format: "int32"
          description: "Number of nodes that must receive traffic. Defaults to the number of nodes that are not spares."
        stabilization:
          type: "string"
          example: "500ms"
          description: "Time that a recovered node must stay healthy before its spare is released. Defaults to `1m`."
    SpareSettingsPatch:
      type: "object"
      properties:
        required:
          type:
          - "integer"
          - "null"
          format: "int32"
          description: "Number of nodes that must receive traffic. Defaults to the number of nodes that are not spares."
        stabilization:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time that a recovered node must stay healthy before its spare is released. Defaults to `1m`."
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
            $ref: "#/components/schemas/ClusterSparesActivation"
          description: "Spares that receive traffic."
        activating:
          type: "array"
          items:
            $ref: "#/components/schemas/PendingSpareWorkTakeover"
          description: "Spares whose activation through webhooks is in progress."
        paused:
          $ref: "#/components/schemas/ClusterPrimaryPause"
          description: "Pause of automatic failover for this cluster. Absent unless paused."
    SparesView:
      type: "object"
      properties:
        cluster:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Number of nodes that receive traffic, including active spares."
        shortfall:
          type: "integer"
          format: "int32"
          description: "Number of missing nodes for which no spare is left."
        active:
          type: "array"
          items:
            $ref: "#/components/schemas/ClusterSparesActivation"
          description: "Spares that receive traffic."
        activating:
          type: "array"
          items:
            $ref: "#/components/schemas/PendingSpareWorkTakeover"
          description: "Spares whose activation through webhooks is in progress."
        rejoining:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Released spares and fenced nodes that have yet to rejoin."
        ready:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          $ref: "#/components/schemas/ClusterPrimaryPause"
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
    StatusViewClusterStatus:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Whether so few nodes are available that this gateway routes to all of them, regardless of health."
        primary:
          $ref: "#/components/schemas/PrimaryStatus"
          description: "Primary state of an active-passive cluster."
        spares:
          $ref: "#/components/schemas/SparesStatus"
          description: "Spare state of an N+1 cluster."
        fault:
          $ref: "#/components/schemas/Fault"
          description: "Injected fault, which may have expired."
        lostDependency:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Cluster in `check.dependsOn` that is down. While present, only refused connections count as failed checks."
        members:
          type: "array"
          items:
            $ref: "#/components/schemas/StatusViewNodeStatus"
          description: "Nodes, sorted by ID."
    StatusViewNodeStatus:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    StatusViewRegionStatus:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Region ID."
        displayName:
          type: "string"
          description: "Human-readable name."
        zones:
          type: "array"
          items:
            type: "string"
            example: "shop-1"
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
    StickyCookie:
      type: "object"
      properties:
        name:
          type: "string"
          maxLength: 100
          minLength: 0
          pattern: "[A-Za-z0-9!#$%&'*+.^_`|~-]+"
          description: "Cookie name."
        maxAge:
          type: "string"
          example: "500ms"
          description: "Cookie lifetime, up to `400d`. By default, it expires when the browser closes."
        scope:
          type: "string"
          enum:
          - "NODE"
          - "REGION"
          description: "Whether clients stay on a node or in a region. Defaults to `NODE`."
      required:
      - "name"
    StickyCookiePatch:
      type: "object"
      properties:
        name:
          type:
          - "string"
          - "null"
          maxLength: 100
          minLength: 0
          pattern: "[A-Za-z0-9!#$%&'*+.^_`|~-]+"
          description: "Cookie name."
        maxAge:
          type:
          - "string"
          - "null"
          example: "500ms"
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
    StoreView:
      type: "object"
      properties:
        managed:
          type: "boolean"
          description: "Whether Holdfast runs the store as a cluster. If not, the other fields are absent or empty."
        recordLocation:
          type: "string"
          description: "Etcd key or ConfigMap that holds the primary record."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          description: "Reasons that the store is not fully redundant. Empty if it would survive the loss of any node."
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
    StoreViewStoreNodeView:
      type: "object"
      properties:
        id:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node ID."
        region:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Configured region."
        zone:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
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
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node from which a standby streams."
        position:
          $ref: "#/components/schemas/WalPosition"
          description: "Timeline and flush LSN of a running server."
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
        steps:
          type: "array"
          items:
            $ref: "#/components/schemas/StrategyStep"
          maxItems: 50
          minItems: 0
          description: "Traffic steps. Defaults to 10, 25, 50 and 100 percent for `1m` each (`CANARY`), or 0 percent for `10s` and then 100 (`BLUE_GREEN`)."
        scaleDownDelay:
          type: "string"
          example: "500ms"
          description: "Time that old instances are retained for a fast rollback. Defaults to `10m`."
        analysis:
          $ref: "#/components/schemas/StrategyAnalysis"
          description: "Thresholds for comparing the new release with the previous one."
    StrategyAnalysis:
      type: "object"
      properties:
        maxErrorPercent:
          type: "integer"
          format: "int32"
          maximum: 100
          minimum: 0
          description: "Allowed increase of the error rate, in percentage points. Applies from five errors. Defaults to `5`."
        maxSlowdown:
          type: "number"
          format: "double"
          maximum: 1000
          minimum: 1
          description: "Allowed ratio of mean response times. Increases of up to 50 ms always pass. Defaults to `2`."
        minRequests:
          type: "integer"
          format: "int32"
          maximum: 1000000
          minimum: 1
          description: "Number of responses required before the release is evaluated. Defaults to `20`, after which gateways may eject an instance that returns only errors."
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
          description: "Time that the step must stay healthy. Defaults to `1m`."
        approval:
          type: "boolean"
          description: "Whether an operator must also promote the step. Defaults to `false`."
      required:
      - "share"
    SwitchoverRequest:
      type: "object"
      properties:
        target:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node to promote. Defaults to the best standby."
        at:
          type: "string"
          format: "date-time"
          description: "Start time, at most 30 days ahead. Defaults to now."
        reason:
          type: "string"
          description: "Reason, recorded in the journal."
        epoch:
          type: "integer"
          format: "int64"
          description: "Expected epoch. The request is rejected if the cluster is in another one. Defaults to the current epoch."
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
            pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          uniqueItems: true
          description: "Standbys that count toward the quorum."
    SynchronizationHook:
      type: "object"
      properties:
        path:
          type: "string"
          maxLength: 2048
          minLength: 0
          pattern: "/[\\x21-\\x7e]*"
          description: "Path on the node that is polled with GET until it returns 200."
        interval:
          type: "string"
          example: "500ms"
          description: "Time between requests. Defaults to `1s`."
        timeout:
          type: "string"
          example: "500ms"
          description: "Timeout of one request. Defaults to `2s`."
      required:
      - "path"
    SynchronizationHookPatch:
      type: "object"
      properties:
        path:
          type:
          - "string"
          - "null"
          maxLength: 2048
          minLength: 0
          pattern: "/[\\x21-\\x7e]*"
          description: "Path on the node that is polled with GET until it returns 200."
        interval:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Time between requests. Defaults to `1s`."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
          description: "Timeout of one request. Defaults to `2s`."
    TcpCheck:
      type: "object"
      properties:
        send:
          type: "string"
          description: "Text sent after connecting. Defaults to none, for servers that send first."
        expect:
          type: "string"
          description: "Text required in the response. Defaults to none, so connecting is sufficient."
    TcpCheckPatch:
      type: "object"
      properties:
        send:
          type:
          - "string"
          - "null"
          description: "Text sent after connecting. Defaults to none, for servers that send first."
        expect:
          type:
          - "string"
          - "null"
          description: "Text required in the response. Defaults to none, so connecting is sufficient."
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
    WebhookSettings:
      type: "object"
      properties:
        fence:
          type: "string"
          description: "URL that stops a node from serving. 200 or 204 means that the node has stopped until a later call allows it to serve. Required except in N+1 clusters. `{node}` and `{address}` are substituted in all URLs."
        promote:
          type: "string"
          maxLength: 2048
          minLength: 0
          pattern: "https?://[\\x21-\\x7e]+"
          description: "URL that makes a node active. 200 or 204 confirms it."
        verify:
          type: "string"
          description: "URL that verifies the new active node. Defaults to none, so the health check decides."
        rejoin:
          type: "string"
          description: "URL that returns a node to the cluster as a standby or spare. 200 or 204 means that it has rejoined. Defaults to none."
        primary:
          type: "string"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that is active when the cluster is declared. Defaults to the node with the highest priority."
        timeout:
          type: "string"
          example: "500ms"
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
          type: "array"
          items:
            $ref: "#/components/schemas/FailoverHook"
          maxItems: 10
          minItems: 0
          description: "HTTP hooks called before or after a failover or switchover. Defaults to none."
      required:
      - "promote"
    WebhookSettingsPatch:
      type: "object"
      properties:
        fence:
          type:
          - "string"
          - "null"
          description: "URL that stops a node from serving. 200 or 204 means that the node has stopped until a later call allows it to serve. Required except in N+1 clusters. `{node}` and `{address}` are substituted in all URLs."
        promote:
          type:
          - "string"
          - "null"
          maxLength: 2048
          minLength: 0
          pattern: "https?://[\\x21-\\x7e]+"
          description: "URL that makes a node active. 200 or 204 confirms it."
        verify:
          type:
          - "string"
          - "null"
          description: "URL that verifies the new active node. Defaults to none, so the health check decides."
        rejoin:
          type:
          - "string"
          - "null"
          description: "URL that returns a node to the cluster as a standby or spare. 200 or 204 means that it has rejoined. Defaults to none."
        primary:
          type:
          - "string"
          - "null"
          example: "shop-1"
          pattern: "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
          description: "Node that is active when the cluster is declared. Defaults to the node with the highest priority."
        timeout:
          type:
          - "string"
          - "null"
          example: "500ms"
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
          minItems: 0
          description: "HTTP hooks called before or after a failover or switchover. Defaults to none."
