{{- /* This site's member of the etcd cluster that holds the store's primary record. Sites share no Kubernetes API. */}}

{{- define "holdfast.etcd.pod" -}}
{{- $root := .root }}
{{- $host := include "holdfast.host" (list $root $root.Values.site "etcd-0") }}
{{- $members := list }}
{{- range $root.Values.store.nodes }}
  {{- $members = append $members (printf "%s=https://%s:2380" .region (include "holdfast.host" (list $root .region "etcd-0"))) }}
{{- end }}
spec:
  terminationGracePeriodSeconds: 30
container:
  name: etcd
  command:
    - etcd
    - --name={{ $root.Values.site }}
    - --data-dir=/var/lib/etcd/data
    - --initial-cluster={{ join "," $members }}
    - --initial-advertise-peer-urls=https://{{ $host }}:2380
    - --advertise-client-urls=https://{{ $host }}:2379
    - --listen-peer-urls=https://0.0.0.0:2380
    - --listen-client-urls=https://0.0.0.0:2379
    - --listen-metrics-urls=http://0.0.0.0:2381
    - --pre-vote=true
    - --auto-compaction-retention=24h
    - --enable-grpc-gateway=false
    {{- range list "" "peer-" }}
    - --{{ . }}cert-file=/etc/holdfast/tls/tls.crt
    - --{{ . }}key-file=/etc/holdfast/tls/tls.key
    - --{{ . }}trusted-ca-file=/etc/holdfast/tls/ca.crt
    - --{{ . }}client-cert-auth
    {{- end }}
    {{- /* Every component has a certificate from this authority. */}}
    - --client-cert-allowed-hostname={{ include "holdfast.fullname" $root }}-failover
    - --peer-cert-allowed-cn={{ include "holdfast.commonNames" (list $root "etcd") | fromJsonArray | first }}
    {{- /* A member connects from its pod's address, which is not the advertised one. */}}
    - --experimental-peer-skip-client-san-verification
  ports:
    - {name: client, containerPort: 2379}
    - {name: peer, containerPort: 2380}
    - {name: health, containerPort: 2381}
  {{- /* No liveness probe: a member without a quorum is unhealthy, and a restart does not change that. */}}
  readinessProbe:
    httpGet: {path: /health, port: health}
    periodSeconds: 5
    timeoutSeconds: 5
  volumeMounts:
    - {name: data, mountPath: /var/lib/etcd}
volumes: []
{{- end }}

{{- if include "holdfast.isStoreSite" . }}
{{- $values := merge (dict "storage" (dict "size" "1Gi")) (deepCopy .Values.store.etcd) (pick .Values.store "storage") }}
{{- $etcd := dict "root" . "component" "etcd" "values" $values "certificate" "etcd" "image" "etcd" "template" "holdfast.etcd.pod" }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "holdfast.metadata" $etcd | nindent 2 }}
spec:
  replicas: 1
  serviceName: {{ include "holdfast.name" $etcd }}-0
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "holdfast.selector" $etcd | nindent 6 }}
  template:
    {{- include "holdfast.pod" $etcd | nindent 4 }}
  volumeClaimTemplates:
    {{- include "holdfast.claim" $etcd | nindent 4 }}
{{- include "holdfast.advertisedService" (dict "root" . "component" "etcd" "suffix" "0" "ports" (dict "client" 2379 "peer" 2380)) }}
{{- end }}
