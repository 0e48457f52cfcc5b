{{/*
Adds what follows from the size of a PostgreSQL cluster and from the zones of its region. Takes a list: the chart's
context and the cluster, which is modified. Renders nothing.
*/}}
{{- define "holdfast.completeTopology" }}
  {{- $cluster := last . }}
  {{- $spec := $cluster.postgresql }}
  {{- if eq (int $cluster.replicas) 1 }}
    {{- $_ := set $spec "failover" (merge ($spec.failover | default dict) (dict "onStandbyLoss" "DEGRADE")) }}
  {{- end }}
  {{- $zones := dig $cluster.region "zones" list (first .).Values.regions }}
  {{- if and $zones (not $cluster.zone) }}
    {{- $hasDeclaredZone := false }}
    {{- range $cluster.nodes }}{{ $hasDeclaredZone = or $hasDeclaredZone .zone }}{{ end }}
    {{- if and (gt (len $zones) 1) (not $hasDeclaredZone) (not (hasKey $spec "discoverZones")) }}
      {{- $_ := set $spec "discoverZones" true }}
    {{- end }}
    {{- if or $spec.discoverZones (eq (len $zones) 1) }}
      {{- /* Until the agents report, the nodes are assumed to be spread evenly, as the scheduler spreads them. */}}
      {{- $nodes := $cluster.nodes }}
      {{- range until (int $cluster.replicas) }}
        {{- if ge . (len $nodes) }}{{ $nodes = append $nodes dict }}{{ end }}
        {{- $_ := merge (index $nodes .) (dict "zone" (index $zones (mod . (len $zones)))) }}
      {{- end }}
      {{- $_ := set $cluster "nodes" $nodes }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The zone of the pod's Kubernetes node, as the variable ZONE. It is empty before Kubernetes 1.35. */}}
{{- define "holdfast.zoneEnv" -}}
- {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
{{- end }}
