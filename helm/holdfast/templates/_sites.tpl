{{/* An installation of several releases, one for each entry of `sites` (ADR 69). Without sites, `site` is empty. */}}

{{/* Not empty if this release runs only an observer and its part of the store. */}}
{{- define "holdfast.isWitness" }}
  {{- if dig .Values.site "witness" false .Values.sites }}true{{ end }}
{{- end }}

{{/* The advertised name of a Service. Takes a list: the chart's context, the site, and the suffix of the Service's name. */}}
{{- define "holdfast.host" }}
  {{- $root := first . }}
  {{- $site := get $root.Values.sites (index . 1) | default (dict "namespace" $root.Release.Namespace) }}
  {{- $domain := $site.domain | default (print $site.namespace ".svc") }}
  {{- printf "%s-%s.%s" (include "holdfast.fullname" $root) (last .) $domain }}
{{- end }}

{{/* The number of observers in a site. Takes a list: the chart's context and the site. */}}
{{- define "holdfast.siteObservers" }}
  {{- dig (last .) "observers" (first .).Values.health.replicas (first .).Values.sites | int }}
{{- end }}

{{/* The number of observers in the installation. */}}
{{- define "holdfast.observers" }}
  {{- $total := 0 }}
  {{- range keys .Values.sites | default (list "") }}
    {{- $total = add $total (include "holdfast.siteObservers" (list $ .)) }}
  {{- end }}
  {{- $total }}
{{- end }}

{{/*
For each service, the names under which a site advertises it. Each gateway and observer has its own, because drains and
failure hints must reach all of them. Takes a list: the chart's context and the site.
*/}}
{{- define "holdfast.serviceHosts" }}
  {{- $root := first . }}
  {{- $site := last . }}
  {{- $counts := dict "health" (include "holdfast.siteObservers" .) }}
  {{- $hosts := dict }}
  {{- if not (dig $site "witness" false $root.Values.sites) }}
    {{- $_ := set $counts "gateway" $root.Values.gateway.replicas }}
    {{- $_ := set $counts "sql-gateway" ($root.Values.sqlGateway.enabled | ternary $root.Values.sqlGateway.replicas 0) }}
    {{- range list "region" "failover" }}
      {{- $_ := set $hosts . (list (include "holdfast.host" (list $root $site .))) }}
    {{- end }}
  {{- end }}
  {{- range $workload, $count := $counts }}
    {{- $component := trimPrefix "sql-" $workload }}
    {{- range until (int $count) }}
      {{- $host := include "holdfast.host" (list $root $site (printf "%s-%d" $workload .)) }}
      {{- $_ := set $hosts $component (append (get $hosts $component | default list) $host) }}
    {{- end }}
  {{- end }}
  {{- toYaml $hosts }}
{{- end }}

{{/* The value of holdfast.services with sites. This site comes first, because gateways follow the first replicas. */}}
{{- define "holdfast.siteServices" }}
  {{- $ports := include "holdfast.ports" . | fromYaml }}
  {{- $services := dict }}
  {{- range prepend (keys .Values.sites | sortAlpha) .Values.site | uniq }}
    {{- range $component, $hosts := include "holdfast.serviceHosts" (list $ .) | fromYaml }}
      {{- $key := replace "gateway" "gateways" $component }}
      {{- range $hosts }}
        {{- $url := printf "https://%s:%d" . (get $ports $component | int) }}
        {{- $_ := set $services $key (append (get $services $key | default list) $url) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- toYaml $services }}
{{- end }}

{{/* The three nodes of the highly available store, as failover-service's settings list them. */}}
{{- define "holdfast.storeNodes" }}
  {{- $nodes := list }}
  {{- range $index := until 3 }}
    {{- $node := dict "id" (print "store-" $index) }}
    {{- $host := include "holdfast.host" (list $ "" (print "store-ha-" $index)) }}
    {{- if lt $index (len $.Values.store.nodes) }}
      {{- $node = merge $node (index $.Values.store.nodes $index) }}
    {{- end }}
    {{- if $.Values.sites }}
      {{- $_ := set $node "id" (printf "store-%s-0" $node.region) }}
      {{- $host = include "holdfast.host" (list $ ($node.region | default "") "store-ha-0") }}
    {{- end }}
    {{- $nodes = append $nodes (merge $node (dict "address" (print $host ":5432") "agent" (print $host ":9401"))) }}
  {{- end }}
  {{- toYaml $nodes }}
{{- end }}

{{/* Not empty if this release is one of the three sites that run a store node and a member of etcd. */}}
{{- define "holdfast.isStoreSite" }}
  {{- range .Values.store.nodes }}
    {{- if and $.Values.sites (eq .region $.Values.site) }}true{{ end }}
  {{- end }}
{{- end }}

{{/*
A Service that other sites connect to. Takes the arguments of holdfast.metadata, and `ports` by name. With `suffix`, it
selects the pod with that ordinal, and gives it an address that outlives the pod, so no DNS cache can be stale (ADR 38).
*/}}
{{- define "holdfast.advertisedService" }}
{{- $values := .root.Values }}
{{- $metadata := include "holdfast.metadata" . | fromYaml }}
{{- $service := dig $values.site "service" dict $values.sites }}
{{- $annotations := deepCopy ($service.annotations | default dict) }}
{{- if eq ($service.type | default "") "LoadBalancer" }}
  {{- $suffix := trimPrefix (print (include "holdfast.fullname" .root) "-") $metadata.name }}
  {{- $host := include "holdfast.host" (list .root $values.site $suffix) }}
  {{- $_ := set $annotations "external-dns.alpha.kubernetes.io/hostname" $host }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with omit $service "annotations" }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- if .suffix }}
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $metadata.name }}
  {{- else }}
  selector:
    {{- empty .selector | ternary (include "holdfast.selector" .) (toYaml .selector) | nindent 4 }}
  {{- end }}
  ports:
    {{- range $name, $port := .ports }}
    - {name: {{ $name }}, port: {{ $port }}}
    {{- end }}
{{- end }}

{{- define "holdfast.validateSites" }}
  {{- $values := .Values }}
  {{- $fullname := include "holdfast.fullname" . }}
  {{- if not (hasKey $values.sites $values.site) }}
    {{- fail (printf "site must be one of the keys of sites, %v (got %q)" (keys $values.sites | sortAlpha) $values.site) }}
  {{- end }}
  {{- with (get $values.sites $values.site).namespace }}
    {{- if ne . $.Release.Namespace }}
      {{- fail (printf "sites.%s.namespace must be the namespace of this release, %s (got %s)" $values.site $.Release.Namespace .) }}
    {{- end }}
  {{- end }}
  {{- $owners := dict }}
  {{- range $id, $site := $values.sites }}
    {{- if eq (empty $site.witness) (not (hasKey $values.regions $id)) }}
      {{- fail (printf "sites.%s must either be a key of regions, or set witness" $id) }}
    {{- end }}
    {{- range $field, $value := dict "domain" ($site.domain | default (print $site.namespace ".svc")) "keepNodeIds" $site.keepNodeIds }}
      {{- with and $value (get $owners (print $field $value)) }}
        {{- fail (printf "sites.%s.%s must differ from sites.%s.%s (got %v)" $id $field . $field $value) }}
      {{- end }}
      {{- $_ := set $owners (print $field $value) $id }}
    {{- end }}
  {{- end }}
  {{- if not (and $values.tls.enabled (or (ne $values.tls.issuer "helm") $values.tls.authoritySecret)) }}
    {{- fail "sites need tls.enabled and a common certificate authority; set tls.authoritySecret, or use another tls.issuer" }}
  {{- end }}
  {{- if not $values.auth.existingSecret }}
    {{- fail "auth.existingSecret is required with sites, which must have the same tokens and keys" }}
  {{- end }}
  {{- $storeSites := dict }}
  {{- range $values.store.nodes }}
    {{- if hasKey $values.sites .region }}{{ $_ := set $storeSites .region true }}{{ end }}
  {{- end }}
  {{- if not (or $values.store.external.url (and $values.store.highlyAvailable (eq (len $storeSites) 3))) }}
    {{- fail "sites need store.external, or store.highlyAvailable with store.nodes whose regions are three different sites" }}
  {{- end }}
  {{- if gt (dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $fullname "-store-ha")) | int) 1 }}
    {{- fail (printf "sites do not move the data of the store; export a control-plane snapshot, and delete the Deployment %s-controller, the StatefulSet %s-store-ha and its claims first (see docs/guides/several-kubernetes-clusters.md)" $fullname $fullname) }}
  {{- end }}
  {{- if $values.gateway.autoscaling.enabled }}
    {{- fail "gateway.autoscaling.enabled must be false with sites, because the other sites list each gateway; set gateway.replicas" }}
  {{- end }}
  {{- if and $values.networkPolicy.enabled (not $values.networkPolicy.sitesFrom) }}
    {{- fail "networkPolicy.sitesFrom must list the addresses from which the sites connect" }}
  {{- end }}
  {{- with $values.kubernetes }}
    {{- if and .region (ne .region $values.site) }}
      {{- fail (printf "kubernetes.region must be this site, %s (got %s)" $values.site .region) }}
    {{- end }}
    {{- if .publication }}
      {{- fail "kubernetes.publication must be false with sites, because only one of them would publish" }}
    {{- end }}
    {{- range $id, $site := $values.sites }}
      {{- $kubeconfig := dig "holdfast" "region" "kubernetes" "regions" $id "kubeconfig" "" ($values.region.config | default dict) }}
      {{- if and $values.kubernetes.deployments (not (or $site.witness (eq $id $values.site) $kubeconfig)) }}
        {{- fail (printf "kubernetes.deployments needs region.config.holdfast.region.kubernetes.regions.%s.kubeconfig, because any site can run a deployment" $id) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- range $id, $cluster := include "holdfast.postgresClusters" . | fromYaml }}
    {{- if not $cluster.existingSecret }}
      {{- fail (printf "postgresClusters.%s.existingSecret is required with sites, which must have the same password" $id) }}
    {{- end }}
    {{- range $name, $application := $cluster.applications }}
      {{- if not $application.passwordSecret }}
        {{- fail (printf "postgresClusters.%s.applications.%s.passwordSecret is required with sites, which must have the same password" $id $name) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
