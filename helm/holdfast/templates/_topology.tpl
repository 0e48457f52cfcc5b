{{/*
Adds what follows from the size of a PostgreSQL cluster and from its regions, and renders nothing:
  parts       for each region, its `replicas`, `region`, `zone` and `nodes`
  members     the declarations of all nodes
  replicas    the number of pods in this release
  nodePrefix  the ID of their nodes, without the ordinal
Takes a list: the chart's context, the ID and the cluster, which is modified.
*/}}
{{- define "holdfast.completeTopology" }}
  {{- $root := first . }}
  {{- $id := index . 1 }}
  {{- $cluster := last . }}
  {{- $spec := $cluster.postgresql }}
  {{- $common := pick $cluster "replicas" "region" "zone" "nodes" }}
  {{- $parts := dict }}
  {{- range $site, $values := $root.Values.sites }}
    {{- if not $values.witness }}
      {{- $_ := set $parts $site (mustMergeOverwrite (deepCopy $common) (dig "sites" $site dict $cluster) (dict "region" $site)) }}
    {{- end }}
  {{- else }}
    {{- $_ := set $parts $cluster.region $common }}
  {{- end }}

  {{- $hasDeclaredZone := false }}
  {{- $hasSeveralZones := false }}
  {{- range $region, $part := $parts }}
    {{- $hasSeveralZones = or $hasSeveralZones (gt (len (dig $region "zones" list $root.Values.regions)) 1) }}
    {{- range append ($part.nodes | default list) $part }}{{ $hasDeclaredZone = or $hasDeclaredZone .zone }}{{ end }}
  {{- end }}
  {{- if and $hasSeveralZones (not $hasDeclaredZone) (not (hasKey $spec "discoverZones")) }}
    {{- $_ := set $spec "discoverZones" true }}
  {{- end }}

  {{- $members := list }}
  {{- range $region, $part := $parts }}
    {{- $zones := dig $region "zones" list $root.Values.regions }}
    {{- $keepsIds := dig $region "keepNodeIds" (empty $root.Values.sites) $root.Values.sites }}
    {{- $prefix := $keepsIds | ternary $id (printf "%s-%s" $id $region) }}
    {{- if has $root.Values.site (list "" $region) }}
      {{- $_ := set (set $cluster "replicas" $part.replicas) "nodePrefix" $prefix }}
    {{- end }}
    {{- range $ordinal := until (int $part.replicas) }}
      {{- $host := include "holdfast.host" (list $root $region (printf "pg-%s-%d" $id $ordinal)) }}
      {{- $node := dict "id" (printf "%s-%d" $prefix $ordinal) "address" (print $host ":5432") "agent" (print $host ":9401") }}
      {{- if lt $ordinal (len $part.nodes) }}
        {{- $node = merge (deepCopy (index $part.nodes $ordinal)) $node }}
      {{- end }}
      {{- $node = merge $node (pick $part "region" "zone") }}
      {{- if and (not $node.zone) $zones (or $spec.discoverZones (eq (len $zones) 1)) }}
        {{- /* Until the agents report, the nodes are assumed to be spread evenly, as the scheduler spreads them. */}}
        {{- $_ := set $node "zone" (index $zones (mod $ordinal (len $zones))) }}
      {{- end }}
      {{- $members = append $members $node }}
    {{- end }}
  {{- end }}
  {{- if eq (len $members) 1 }}
    {{- $_ := set $spec "failover" (merge ($spec.failover | default dict) (dict "onStandbyLoss" "DEGRADE")) }}
  {{- end }}
  {{- $_ := set (set $cluster "parts" $parts) "members" $members }}
{{- end }}

{{/* The pod's ordinal, and the zone of its Kubernetes node, which is empty before Kubernetes 1.35. */}}
{{- define "holdfast.placementEnv" -}}
- {name: POD_INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
- {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
{{- end }}
