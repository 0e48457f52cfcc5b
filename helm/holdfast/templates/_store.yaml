{{- /* A drain evicts all pods at once, and the primaries of databases among them need the store for their switchovers. */}}
{{- define "holdfast.store.stopDelay" -}}10{{- end }}

{{- define "holdfast.store.pod" -}}
spec:
  terminationGracePeriodSeconds: 60
container:
  name: postgres
  {{- $args := list "store" "/etc/holdfast/secrets/store-password" }}
  {{- if .root.Values.tls.enabled }}
    {{- $clients := include "holdfast.commonNames" (list .root "region" "health" "failover") | fromJsonArray }}
    {{- $args = concat $args (list "/etc/holdfast/tls") $clients }}
  {{- end }}
  args: {{ toJson $args }}
  ports:
    - {name: postgres, containerPort: 5432}
  {{- /* No liveness probe: restarting a server during crash recovery only makes the recovery start over. */}}
  readinessProbe:
    exec: {command: [pg_isready]}
    periodSeconds: 3
    timeoutSeconds: 5
  lifecycle: {preStop: {sleep: {seconds: {{ include "holdfast.store.stopDelay" . }}}}}
  volumeMounts:
    - {name: data, mountPath: /var/lib/holdfast}
    - {name: secrets, mountPath: /etc/holdfast/secrets, readOnly: true}
volumes:
  - name: secrets
    secret:
      secretName: {{ include "holdfast.authSecret" .root | quote }}
      items: [{key: store-password, path: store-password}]
{{- end }}

{{- if .Values.sites }}
{{- /* The store is external, or is in _postgres.yaml and etcd.yaml. */}}
{{- else if .Values.store.highlyAvailable }}
{{- /*
The primary record of the nodes in _postgres.yaml. failover-service writes the data, so upgrades and rollbacks leave it
alone. After a reinstallation, the existing primary is adopted.
*/}}
{{- $record := dict "root" . "component" "store-record" "accounts" (list "failover") }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "holdfast.metadata" $record | nindent 2 }}
{{- include "holdfast.role" $record }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ include "holdfast.name" $record }}], verbs: [get, patch]}
{{- else if not .Values.store.external.url }}
{{- $store := dict "root" . "component" "store" "values" .Values.store "certificate" "store" "image" "node-agent" "template" "holdfast.store.pod" }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "holdfast.metadata" $store | nindent 2 }}
spec:
  replicas: 1
  serviceName: {{ include "holdfast.name" $store }}
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels:
      {{- include "holdfast.selector" $store | nindent 6 }}
  template:
    {{- include "holdfast.pod" $store | nindent 4 }}
  volumeClaimTemplates:
    {{- include "holdfast.claim" $store | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "holdfast.metadata" $store | nindent 2 }}
spec:
  {{- /* There is no other server to prefer, and readiness cannot be updated while the API server is down. */}}
  publishNotReadyAddresses: true
  selector:
    {{- include "holdfast.selector" $store | nindent 4 }}
  ports:
    - {name: postgres, port: 5432}
{{- end }}
