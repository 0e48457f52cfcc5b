{{- /* Both kinds of gateways have this rule, so that it is in place whichever the Service selects. */}}
{{- define "holdfast.listenerRule" }}
    {{- with include "holdfast.listeners" . | fromYaml }}
    - ports:
        {{- range . }}
        - port: {{ . }}
        {{- end }}
      from:
        - podSelector:
            matchLabels:
              {{- include "holdfast.selector" (dict "root" $ "component" "test") | nindent 14 }}
        {{- range $.Values.networkPolicy.postgresFrom }}
        - {{ toJson . }}
        {{- end }}
    {{- end }}
{{- end }}

{{- /* Opens a policy for a component, and admits the components in `from` to `ports`, or with the `operator` NotIn all
others. The caller can append rules. */}}
{{- define "holdfast.networkPolicy" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        {{- range .ports }}
        - port: {{ . }}
        {{- end }}
      from:
        - podSelector:
            matchLabels:
              {{- include "holdfast.selector" (pick . "root") | nindent 14 }}
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: {{ .operator | default "In" }}, values: {{ toJson .from }}}
        {{- range .root.Values.networkPolicy.sitesFrom }}
        - {{ toJson . }}
        {{- end }}
    {{- if and (has "http" .ports) .root.Values.networkPolicy.metricsFrom }}
    - ports: [{port: http}]
      from: {{ toJson .root.Values.networkPolicy.metricsFrom }}
    {{- end }}
{{- end }}

{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
{{- $services := list "gateway" "health" "failover" "region" }}
{{- $controlServices := without $services "gateway" }}
{{- if .Values.sqlGateway.enabled }}
  {{- $services = append $services "sql-gateway" }}
{{- end }}

{{- /* These do not depend on the values, because a database that a rejected revision omits keeps running. */}}
{{- $callers := list "gateway" "sql-gateway" "health" "failover" "region" "controller" }}
{{- include "holdfast.networkPolicy" (dict "root" . "component" "health" "from" $callers "ports" (list "http")) }}
{{- $others := list "store" "store-ha" "etcd" "test" }}
{{- /* This rule does not depend on the layout, so that it holds for as long as a pod has these ports. */}}
    - ports: [{port: failover}, {port: region}]
      from:
        - podSelector:
            matchLabels:
              {{- include "holdfast.selector" (dict "root" .) | nindent 14 }}
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: NotIn, values: {{ toJson $others }}}
        {{- range $policy.metricsFrom }}
        - {{ toJson . }}
        {{- end }}
{{- range list "failover" "region" }}
  {{- include "holdfast.networkPolicy" (dict "root" $ "component" . "operator" "NotIn" "from" $others "ports" (list "http")) }}
{{- end }}
{{- if .Values.store.highlyAvailable }}
  {{- include "holdfast.networkPolicy" (dict "root" . "component" "store-ha" "from" (append $controlServices "store-ha") "ports" (list "http" "postgres")) }}
{{- else if not .Values.store.external.url }}
  {{- include "holdfast.networkPolicy" (dict "root" . "component" "store" "from" $controlServices "ports" (list "postgres")) }}
{{- end }}
{{- if include "holdfast.isStoreSite" . }}
  {{- include "holdfast.networkPolicy" (dict "root" . "component" "etcd" "from" (list "failover") "ports" (list "client" "peer")) }}
{{- end }}
{{- $clusters := include "holdfast.postgresClusters" . | fromYaml }}
{{- range $id, $cluster := $clusters }}
  {{- $component := print "pg-" $id }}
  {{- $peers := append $services $component }}
  {{- range $otherId, $other := $clusters }}
    {{- if or (eq $cluster.upgradeFrom $otherId) (eq $other.upgradeFrom $id) }}
      {{- $peers = append $peers (print "pg-" $otherId) }}
    {{- end }}
  {{- end }}
  {{- include "holdfast.networkPolicy" (dict "root" $ "component" $component "from" $peers "ports" (list "http" "postgres" "preview")) }}
{{- end }}

{{- include "holdfast.networkPolicy" (dict "root" . "component" "gateway" "from" (append $services "test") "ports" (list "http")) }}
    - ports: [{port: traffic}{{ if .Values.gateway.https.tlsSecret }}, {port: traffic-https}{{ end }}]
    {{- with $policy.controlFrom }}
    - ports: [{port: http}]
      from: {{ toJson . }}
    {{- end }}
    {{- include "holdfast.listenerRule" . }}
{{- if .Values.sqlGateway.enabled }}
{{- include "holdfast.networkPolicy" (dict "root" . "component" "sql-gateway" "from" $controlServices "ports" (list "http")) }}
    {{- include "holdfast.listenerRule" . }}
{{- end }}
{{- end }}
