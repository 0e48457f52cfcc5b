{{/* Templates that take a dict expect `root` (the chart's context) and `component` (the suffix of resource names). */}}
{{/* A second set of pods of a component has its own suffix, `workload`. */}}

{{- define "holdfast.fullname" -}}
{{- $default := contains "holdfast" .Release.Name | ternary .Release.Name (print .Release.Name "-holdfast") }}
{{- .Values.fullnameOverride | default $default }}
{{- end }}

{{- define "holdfast.name" -}}
{{ include "holdfast.fullname" .root }}-{{ .workload | default .component }}
{{- end }}

{{/* Without `component`, selects the whole release. */}}
{{- define "holdfast.selector" -}}
app.kubernetes.io/name: holdfast
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- with .workload | default .component }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/* Not empty if an object has the labels of this release. Takes a list: the chart's context and the object. */}}
{{- define "holdfast.isOfRelease" }}
  {{- $labels := (last .).metadata.labels | default dict }}
  {{- if and (eq (get $labels "app.kubernetes.io/name") "holdfast") (eq (get $labels "app.kubernetes.io/instance") (first .).Release.Name) }}true{{ end }}
{{- end }}

{{/* Name, namespace and labels, in that order. Optional: `objectName` or `suffix`, `namespace`, `labels`. */}}
{{- define "holdfast.metadata" -}}
name: {{ .objectName | default (include "holdfast.name" .) }}{{ with .suffix }}-{{ . }}{{ end }}
namespace: {{ .namespace | default .root.Release.Namespace | quote }}
labels:
  {{- include "holdfast.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .root.Release.Service }}
  {{- with merge dict (.labels | default dict) (.root.Values.commonLabels | default dict) }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* An image reference. Takes `image`, its name below image.registry, and `values` with `image` and `postgresVersion`. */}}
{{- define "holdfast.image" }}
  {{- $tag := .root.Values.image.tag | default .root.Chart.AppVersion }}
  {{- with .values.postgresVersion }}{{ $tag = printf "%s-pg%d" $tag (int .) }}{{ end }}
  {{- .values.image | default (printf "%s/%s:%s" .root.Values.image.registry .image $tag) }}
{{- end }}

{{/* The API port of each service. */}}
{{- define "holdfast.ports" -}}
{gateway: 9000, region: 9101, health: 9201, failover: 9301}
{{- end }}

{{- define "holdfast.scheme" -}}
{{ .Values.tls.enabled | ternary "https" "http" }}
{{- end }}

{{/* A name in every server's certificate, because one ServiceMonitor verifies all pods. It is not the name of a Service. */}}
{{- define "holdfast.metricsHost" -}}
{{ include "holdfast.fullname" . }}-metrics.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "holdfast.externalUrl" -}}
{{ .Values.alerts.externalUrl | default (print (include "holdfast.scheme" .) "://127.0.0.1:9000") }}
{{- end }}

{{- define "holdfast.controlUrl" -}}
{{ include "holdfast.scheme" . }}://{{ include "holdfast.fullname" . }}-control.{{ .Release.Namespace }}.svc:{{ .Values.gateway.controlService.port }}
{{- end }}

{{/* The URL of `region` or `failover`, for callers whose token must not pass through a gateway. */}}
{{- define "holdfast.serviceUrl" -}}
{{ include "holdfast.scheme" .root }}://{{ include "holdfast.name" . }}{{ with .suffix }}-{{ . }}{{ end }}.{{ .root.Release.Namespace }}.svc:{{ get (include "holdfast.ports" . | fromYaml) .component }}
{{- end }}

{{/* The `installation` label of alerts and series. */}}
{{- define "holdfast.installation" -}}
{{ .Values.alerts.installation | default (.Release.Name | replace "." "-") }}
{{- end }}

{{- define "holdfast.authSecret" -}}
{{ .Values.auth.existingSecret | default (print (include "holdfast.fullname" .) "-auth") }}
{{- end }}

{{- define "holdfast.keySecret" -}}
{{ .Values.auth.existingSecret | default (print (include "holdfast.fullname" .) "-store-keys") }}
{{- end }}

{{/* postgresClusters with their defaults and topology, and the name of the password's Secret as `secret`. */}}
{{- define "holdfast.postgresClusters" -}}
{{- $clusters := dict }}
{{- range $id, $values := include "holdfast.isWitness" . | empty | ternary .Values.postgresClusters dict }}
  {{- $cluster := mustMergeOverwrite (deepCopy $.Values.postgresDefaults) (deepCopy $values) }}
  {{- $_ := set $cluster "backupSecrets" ($cluster.backupSecrets | default dict) }}
  {{- include "holdfast.completeTopology" (list $ $id $cluster) }}
  {{- $generated := printf "%s-pg-%s" (include "holdfast.fullname" $) $id }}
  {{- $_ := set $clusters $id (set $cluster "secret" ($cluster.existingSecret | default $generated)) }}
{{- end }}
{{- toYaml $clusters }}
{{- end }}

{{/* Every StatefulSet of agents, by component: the PostgreSQL clusters, and the store if it is highly available. */}}
{{- define "holdfast.agentSets" -}}
{{- $sets := dict }}
{{- range $id, $cluster := include "holdfast.postgresClusters" . | fromYaml }}
  {{- $_ := set $sets (print "pg-" $id) (merge $cluster (dict "id" $id "passwordKey" "postgres-password")) }}
{{- end }}
{{- if and .Values.store.highlyAvailable (or (not .Values.sites) (include "holdfast.isStoreSite" .)) }}
  {{- $store := dict "id" "holdfast-store" "nodePrefix" "store" "replicas" 3 "secret" (include "holdfast.authSecret" .) "passwordKey" "store-password" }}
  {{- if .Values.sites }}
    {{- $_ := set (set $store "replicas" 1) "nodePrefix" (print "store-" .Values.site) }}
  {{- end }}
  {{- $_ := set $sets "store-ha" (merge $store (deepCopy .Values.store)) }}
{{- end }}
{{- toYaml $sets }}
{{- end }}

{{/* The gateway's PostgreSQL ports, as a map from the key in the values to the port. */}}
{{- define "holdfast.listeners" -}}
{{- $ports := dict }}
{{- $managed := include "holdfast.postgresClusters" . | fromYaml }}
{{- range $key, $clusters := dict "clusters" .Values.clusters "postgresClusters" $managed }}
  {{- range $id, $cluster := $clusters }}
    {{- range $kind, $port := pick (dig "postgresql" "listeners" dict $cluster) "readWrite" "readOnly" }}
      {{- $_ := set $ports (printf "%s.%s.postgresql.listeners.%s" $key $id $kind) $port }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $index, $port := .Values.gateway.postgresService.extraPorts }}
  {{- $_ := set $ports (printf "gateway.postgresService.extraPorts[%d]" $index) $port }}
{{- end }}
{{- toYaml $ports }}
{{- end }}

{{/* An environment variable from a Secret. Takes a list: variable, Secret, key. */}}
{{- define "holdfast.secretEnv" -}}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef: {name: {{ index . 1 | quote }}, key: {{ index . 2 | quote }}}
{{- end }}

{{/* The built-in tokens that a component accepts. Each has the scope of its name. */}}
{{- define "holdfast.tokens" -}}
[admin, read, metrics{{ if not .isAgent }}, service, gateway, agent, gateway-stats{{ end }}]
{{- end }}

{{/* The volume with the hashes of the accepted tokens. Of the tokens themselves, it has only `token`, if that is set. */}}
{{- define "holdfast.tokenVolume" -}}
- name: holdfast-tokens
  secret:
    secretName: {{ include "holdfast.authSecret" .root | quote }}
    items:
      {{- range include "holdfast.tokens" . | fromYamlArray }}
      - {key: {{ . }}-token-sha256, path: {{ . }}-token-sha256}
      {{- end }}
      {{- with .token }}
      - {key: {{ . }}-token, path: token}
      {{- end }}
{{- end }}

{{/* The settings for the files of those volumes, which a process reloads. `extraTokens` is optional. */}}
{{- define "holdfast.credentialsConfig" -}}
holdfast:
  access:
    {{- if .token }}
    service-token-file: /etc/holdfast/tokens/token
    {{- else if .isAgent }}
    service-token-file: /etc/holdfast/cluster-tokens/agent-token
    {{- end }}
    tokens:
      {{- if .isAgent }}
      - {name: node-control, sha256-file: /etc/holdfast/cluster-tokens/node-control-token-sha256, scopes: [node-control]}
      {{- end }}
      {{- range include "holdfast.tokens" . | fromYamlArray }}
      - {name: {{ . }}, sha256-file: /etc/holdfast/tokens/{{ . }}-token-sha256, scopes: [{{ . }}]}
      {{- end }}
      {{- range .extraTokens }}
      - {{ toJson . }}
      {{- end }}
{{- if .root.Values.tls.enabled }}
  tls:
    bundle: internal
    require-client-certificate: {{ .root.Values.tls.requireClientCertificates }}
spring:
  ssl:
    bundle:
      pem:
        internal:
          reload-on-update: true
          {{- /* Without verify-keys, a certificate with the wrong key would replace a working one. */}}
          keystore: {certificate: /etc/holdfast/tls/tls.crt, private-key: /etc/holdfast/tls/tls.key, verify-keys: true}
          truststore: {certificate: /etc/holdfast/tls/ca.crt}
{{- end }}
{{- end }}

{{/* A ConfigMap with the text `config` as application.yaml. */}}
{{- define "holdfast.configMap" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
data:
  application.yaml: |
    {{- .config | nindent 4 }}
{{- end }}

{{/* The claim template of a StatefulSet, from `values.storage`. */}}
{{- define "holdfast.claim" -}}
- metadata:
    name: data
  spec:
    accessModes: [ReadWriteOnce]
    {{- with .values.storage.className }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests:
        storage: {{ .values.storage.size | quote }}
{{- end }}

{{- define "holdfast.disruptionBudget" -}}
{{- if .root.Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
{{- end }}
{{- end }}

{{- /* Takes a key of backupSecrets, and returns the field of the repository that has it; empty for encryptionKey. */}}
{{- define "holdfast.backupSecretStore" }}
  {{- get (dict "accessKeyId" "s3" "secretAccessKey" "s3" "accountKey" "azure" "sasToken" "azure" "serviceAccountKey" "gcs") . }}
{{- end }}

{{- /* Converts a Kubernetes quantity, such as 500m or 2Gi, to a number. */}}
{{- define "holdfast.quantity" }}
  {{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x400 "Mi" 0x100000 "Gi" 0x40000000 "Ti" 0x10000000000 "Pi" 0x4000000000000 }}
  {{- $unit := regexFind "[a-zA-Z]+$" (toString .) }}
  {{- mulf (trimSuffix $unit (toString .)) (get $units $unit) }}
{{- end }}
