{{- /* Managed PostgreSQL clusters, which _declarations.yaml declares to Holdfast, and the highly available store. */}}

{{- define "holdfast.postgres.config" -}}
holdfast:
  {{- if .root.Values.tls.enabled }}
  tls:
    node-control-common-names: {{ include "holdfast.commonNames" (list .root "failover") }}
  {{- end }}
  agent:
    cluster: {{ quote .values.id }}
    node: {{ .values.nodePrefix }}-${POD_INDEX}
    {{- if ne .component "store-ha" }}
    shutdown-switchover:
      url: {{ include "holdfast.serviceUrl" (dict "root" .root "component" "failover") }}
      timeout: {{ .values.switchoverTimeoutSeconds }}s
    backup:
      preview-port: 5433
    {{- if .values.postgresql.discoverZones }}
    zone:
      id: ${ZONE}
      url: {{ include "holdfast.serviceUrl" (dict "root" .root "component" "region") }}
    {{- end }}
    {{- end }}
    postgres:
      {{- /* Pods on different Kubernetes nodes are in different subnets, so the default, samenet, does not match. */}}
      replication-networks: [all]
      {{- include "holdfast.postgres.access" . | nindent 6 }}
      {{- if eq .component "store-ha" }}
      parameters: {max_connections: "300"}
      {{- else if and .root.Values.tls.enabled .values.requireTls }}
      hba: [hostnossl all all all reject]
      {{- end }}
{{- end }}

{{- define "holdfast.postgres.pod" -}}
spec:
  terminationGracePeriodSeconds: {{ add (eq .component "store-ha" | ternary (include "holdfast.store.stopDelay" .) .values.switchoverTimeoutSeconds) 45 }}
  {{- with .values.serviceAccountName }}
  serviceAccountName: {{ quote . }}
  {{- else }}
  serviceAccountName: {{ include "holdfast.name" . }}
  {{- /* Agents do not use the Kubernetes API. A workload identity has a token of its own. */}}
  automountServiceAccountToken: false
  {{- end }}
container:
  name: postgres
  ports:
    - {name: postgres, containerPort: 5432}
    - {name: preview, containerPort: 5433}
    - {name: http, containerPort: 9401}
  {{- /* Ready means a writable primary or a streaming standby. That paces the replacement of pods, and evictions. */}}
  {{- include "holdfast.probes" (list .root "/readiness") | nindent 2 }}
  {{- if eq .component "store-ha" }}
  lifecycle: {preStop: {sleep: {seconds: {{ include "holdfast.store.stopDelay" . }}}}}
  {{- end }}
  env:
    {{- include "holdfast.placementEnv" . | nindent 4 }}
  volumeMounts:
    - {name: data, mountPath: /var/lib/holdfast}
    - {name: shared-memory, mountPath: /dev/shm}
    - {name: superuser, mountPath: /etc/holdfast/postgres, readOnly: true}
    - {name: holdfast-tokens, mountPath: /etc/holdfast/tokens, readOnly: true}
    - {name: cluster-tokens, mountPath: /etc/holdfast/cluster-tokens, readOnly: true}
    {{- if .values.backupClaim }}
    - {name: backups, mountPath: {{ dig "backup" "repository" "directory" "" .values.postgresql | quote }}}
    {{- end }}
    {{- if .values.secondBackupClaim }}
    - {name: second-backups, mountPath: {{ dig "backup" "secondRepository" "directory" "" .values.postgresql | quote }}}
    {{- end }}
volumes:
  {{- /* Parallel queries need more than the 64 MiB that a container gets by default. */}}
  - {name: shared-memory, emptyDir: {medium: Memory}}
  - {name: superuser, secret: {secretName: {{ quote .values.secret }}, items: [{key: {{ .values.passwordKey }}, path: password}]}}
  {{- include "holdfast.tokenVolume" . | nindent 2 }}
  - name: cluster-tokens
    secret:
      secretName: {{ include "holdfast.name" . }}.tokens
      {{- /* With these, a pod waits until the controller has written the keys. */}}
      items: [{key: agent-token, path: agent-token}, {key: node-control-token-sha256, path: node-control-token-sha256}]
  {{- with .values.backupClaim }}
  - {name: backups, persistentVolumeClaim: {claimName: {{ quote . }}}}
  {{- end }}
  {{- with .values.secondBackupClaim }}
  - {name: second-backups, persistentVolumeClaim: {claimName: {{ quote . }}}}
  {{- end }}
{{- end }}

{{- range $component, $values := include "holdfast.agentSets" . | fromYaml }}
{{- $cluster := dict "root" $ "component" $component "values" $values "isAgent" true "certificate" $component }}
{{- $credentials := include "holdfast.credentialsConfig" $cluster | fromYaml }}
{{- $config := mustMergeOverwrite $credentials (include "holdfast.postgres.config" $cluster | fromYaml) ($values.config | default dict) }}
{{- $_ := merge $cluster (dict "config" (toYaml $config) "image" "node-agent" "template" "holdfast.postgres.pod") }}
{{- $name := include "holdfast.name" $cluster }}
{{- if not $values.serviceAccountName }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "holdfast.metadata" $cluster | nindent 2 }}
  annotations:
    {{- $values.serviceAccountAnnotations | default dict | toYaml | nindent 4 }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- /* No ID has a period, so no other cluster's Secret has this name. */}}
  {{- include "holdfast.metadata" (dict "root" $ "component" $component "objectName" (print $name ".tokens")) | nindent 2 }}
  annotations:
    {{- /* The controller derives the data from the service token, which the chart cannot always read. */}}
    holdfast.dev/tokens-of: {{ quote $values.id }}
---
{{ include "holdfast.configMap" $cluster }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "holdfast.metadata" $cluster | nindent 2 }}
  annotations:
    holdfast.dev/node-prefix: {{ quote $values.nodePrefix }}
spec:
  replicas: {{ dig "postgresql" "hibernated" false $values | ternary 0 $values.replicas }}
  serviceName: {{ $name }}
  {{- /* No pod is ready until all agents respond and the first primary is chosen. */}}
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels:
      {{- include "holdfast.selector" $cluster | nindent 6 }}
  template:
    {{- include "holdfast.pod" $cluster | nindent 4 }}
  volumeClaimTemplates:
    {{- include "holdfast.claim" $cluster | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "holdfast.metadata" $cluster | nindent 2 }}
    holdfast.dev/metrics: "true"
spec:
  clusterIP: None
  selector:
    {{- include "holdfast.selector" $cluster | nindent 4 }}
  ports:
    - {name: http, port: 9401}
{{- range until (int $values.replicas) }}
{{- $ports := dict "postgres" 5432 "preview" 5433 "http" 9401 }}
{{- include "holdfast.advertisedService" (dict "root" $ "component" $component "suffix" (toString .) "ports" $ports) }}
{{- end }}
{{- include "holdfast.disruptionBudget" $cluster }}
{{- end }}
