{{- /* The four Holdfast services. */}}

{{- /* The number of pods that run a service, including those of the compact control plane. Takes the root and its name. */}}
{{- define "holdfast.service.pods" -}}
{{- $values := (first .).Values }}
{{- add (get $values (last .)).replicas ($values.compactControlPlane | empty | ternary 0 $values.health.replicas) }}
{{- end }}

{{- /* The name of the token that a service sends; empty if it has none. */}}
{{- define "holdfast.service.token" -}}
{{- get (dict "gateway" "gateway" "region" "service" "failover" "service") . }}
{{- end }}

{{- define "holdfast.service.config" -}}
{{- $values := .root.Values }}
{{- $fullname := include "holdfast.fullname" .root }}
{{- $namespace := .root.Release.Namespace }}
{{- if and (eq .component "gateway") .values.compression.enabled }}
server:
  compression:
    enabled: true
{{- end }}
holdfast:
  {{- with $values.auth.oidc }}
  access:
    oidc: {{ toJson . }}
  {{- end }}
  {{- $location := print (coalesce $values.site $values.kubernetes.region $values.postgresDefaults.region) "/${ZONE}" }}
  {{- if eq .component "health" }}
  health:
    observer:
      id: {{ if $values.site }}{{ $values.site }}-${POD_INDEX}{{ else }}${POD_NAME}{{ end }}
      location: {{ $location }}
      declared: {{ include "holdfast.observers" .root }}
    {{- if $values.tls.enabled }}
    monitor-role:
      {{- include "holdfast.certificateFiles" . | nindent 6 }}
    {{- end }}
  alerts:
    installation: {{ include "holdfast.installation" .root | quote }}
    external-url: {{ include "holdfast.externalUrl" .root | quote }}
    {{- with $values.alerts.receivers }}
    receivers:
      {{- range $name, $receiver := . }}
      {{- $variable := print "RECEIVER_" ($name | upper | replace "-" "_") }}
      {{ quote $name }}:
        type: {{ $receiver.type }}
        url: {{ $receiver.url | default (printf "${%s_URL}" $variable) | quote }}
        min-severity: {{ $receiver.minSeverity | default "warning" }}
        {{- with $receiver.repeatInterval }}
        repeat-interval: {{ . | quote }}
        {{- end }}
        {{- if $receiver.signingSecret }}
        secret: {{ printf "${%s_SECRET}" $variable }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- else if $values.sites }}
  services:
    {{- include "holdfast.siteServices" .root | nindent 4 }}
  {{- else }}
  discovery:
    type: kubernetes
    namespace: {{ quote $namespace }}
  services:
    {{- range $service, $port := include "holdfast.ports" . | fromYaml }}
    {{ replace "gateway" "gateways" $service }}: {{ include "holdfast.scheme" $.root }}://{{ $fullname }}-{{ $service }}-pods.{{ $namespace }}.svc:{{ $port }}
    {{- end }}
  {{- end }}
  {{- if eq .component "gateway" }}
  gateway:
    shutdown-delay: {{ int .values.shutdownDelaySeconds }}s
    access-log:
      enabled: {{ .values.accessLog.enabled }}
    {{- with $values.site }}
    {{- $zones := dig . "zones" list $values.regions }}
    region: {{ quote . }}
    zone: {{ eq (len $zones) 1 | ternary (first $zones) "unknown" | quote }}
    {{- end }}
  {{- end }}
  {{- if and (has .component (list "failover" "region")) $values.tls.enabled }}
  tls:
    agent-common-names: [{{ print $fullname "-tls-pg-{cluster}" | quote }}]
  {{- end }}
  {{- if eq .component "region" }}
  region:
    teams:
      reserved-urls:
        - {{ include "holdfast.controlUrl" .root }}
        {{- range list "region" "failover" }}
        - {{ include "holdfast.serviceUrl" (dict "root" $.root "component" .) }}
        {{- end }}
    {{- with $values.kubernetes.region }}
    kubernetes:
      regions:
        {{ quote . }}:
          namespace: {{ $values.kubernetes.namespace | default $namespace | quote }}
    {{- end }}
  {{- end }}
  {{- if eq .component "failover" }}
  failover:
    location: {{ $location }}
    kubernetes:
      enabled: {{ $values.kubernetes.publication }}
    {{- if not $values.sites }}
    {{- /* Gateways are omitted, so that scaling them restarts no other pod. They are listed even if they are not ready. */}}
    {{- $redundant := list }}
    {{- range $service := list "failover" "region" }}
    {{- if gt (include "holdfast.service.pods" (list $.root $service) | int) 1 }}{{ $redundant = append $redundant $service }}{{ end }}
    {{- end }}
    liveness:
      redundant: {{ toJson $redundant }}
    {{- end }}
  {{- end }}
  {{- if and (eq .component "failover") $values.store.highlyAvailable }}
  store-cluster:
    {{- if $values.sites }}
    etcd:
      ssl-bundle: internal
      endpoints:
        {{- range $values.store.nodes }}
        - https://{{ include "holdfast.host" (list $.root .region "etcd-0") }}:2379
        {{- end }}
    {{- else }}
    kubernetes: {namespace: {{ quote $namespace }}, config-map: {{ $fullname }}-store-record}
    {{- end }}
    nodes:
      {{- include "holdfast.storeNodes" .root | nindent 6 }}
  {{- end }}
{{- end }}

{{- /* The application.yaml of a service. */}}
{{- define "holdfast.service.settings" -}}
{{- $token := include "holdfast.service.token" .component }}
{{- $credentials := include "holdfast.credentialsConfig" (dict "root" .root "token" $token "extraTokens" .root.Values.auth.tokens) | fromYaml }}
{{- $https := include "holdfast.service.httpsConfig" . | fromYaml }}
{{- mustMergeOverwrite $credentials $https (include "holdfast.service.config" . | fromYaml) (.values.config | default dict) | toYaml }}
{{- end }}

{{- /* That of the compact control plane, with one document for each service. Each keeps its own certificate. */}}
{{- define "holdfast.service.compactSettings" -}}
{{- range list "health" "failover" "region" }}
{{- $settings := include "holdfast.service.settings" (dict "root" $ "component" . "values" (get $.Values .)) }}
---
spring.config.activate.on-profile: {{ . }}-service
{{ eq . "health" | ternary $settings ($settings | replace "/etc/holdfast/tls/" (printf "/etc/holdfast/tls-%s/" .)) }}
{{- end }}
{{- end }}

{{- define "holdfast.service.httpsConfig" -}}
{{- if dig "https" "tlsSecret" "" .values }}
holdfast:
  gateway:
    data-port: 8443
    tls:
      bundle: https
      redirect-port: 8080
      {{- with .values.https.additionalTlsSecrets }}
      server-name-bundles:
        {{- range $index, $_ := . }}
        - bundle: https-{{ $index }}
        {{- end }}
      {{- end }}
{{- range $bundle, $_ := include "holdfast.service.httpsSecrets" . | fromYaml }}
spring.ssl.bundle.pem.{{ $bundle }}:
  reload-on-update: true
  keystore:
    certificate: file:/etc/holdfast/{{ $bundle }}/tls.crt
    private-key: file:/etc/holdfast/{{ $bundle }}/tls.key
{{- end }}
{{- end }}
{{- end }}

{{- /* The Secret of each SSL bundle of the data port. */}}
{{- define "holdfast.service.httpsSecrets" -}}
{{- if dig "https" "tlsSecret" "" .values }}
https: {{ quote .values.https.tlsSecret }}
{{- range $index, $secret := .values.https.additionalTlsSecrets }}
https-{{ $index }}: {{ quote $secret }}
{{- end }}
{{- end }}
{{- end }}

{{- define "holdfast.service.pod" -}}
{{- $httpsSecrets := include "holdfast.service.httpsSecrets" . | fromYaml }}
{{- $values := .root.Values }}
{{- $auth := include "holdfast.authSecret" .root }}
{{- $delay := .values | dig "shutdownDelaySeconds" 3 | int }}
{{- /* The services that the pod runs in addition to its own. */}}
{{- $hosted := .isCompact | empty | ternary list (list "failover" "region") }}
labels:
  holdfast.dev/service: {{ .component }}
  {{- range list "failover" "region" }}
  {{- if has . (append $hosted $.component) }}
  holdfast.dev/serves-{{ . }}: "true"
  {{- end }}
  {{- end }}
spec:
  terminationGracePeriodSeconds: {{ add $delay 45 }}
  {{- if or (ne .component "health") $values.kubernetes.configMapImport .isCompact }}
  serviceAccountName: {{ include "holdfast.name" (omit . "workload") }}
  {{- else }}
  {{- /* Kubernetes restores an omitted name from the deprecated field serviceAccount, which it has filled in. */}}
  serviceAccountName: default
  automountServiceAccountToken: false
  {{- end }}
container:
  name: {{ .component }}
  ports:
    - {name: http, containerPort: {{ .port }}}
    {{- range $hosted }}
    - {name: {{ . }}, containerPort: {{ get (include "holdfast.ports" . | fromYaml) . }}}
    {{- end }}
    {{- if eq .component "gateway" }}
    - {name: traffic, containerPort: 8080}
    {{- end }}
    {{- if $httpsSecrets }}
    - {name: traffic-https, containerPort: 8443}
    {{- end }}
  {{- include "holdfast.probes" (list .root "/actuator/health/readiness") | nindent 2 }}
  {{- /* The gateway waits by itself, and moves its clients' keep-alive connections to other pods meanwhile. */}}
  {{- if ne .component "gateway" }}
  lifecycle:
    preStop:
      sleep: {seconds: {{ $delay }}}
  {{- end }}
  env:
    {{- if has .component (list "health" "failover") }}
    {{- include "holdfast.placementEnv" . | nindent 4 }}
    {{- end }}
    {{- if eq .component "health" }}
    - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    {{- range $name, $receiver := $values.alerts.receivers }}
    {{- $variable := print "RECEIVER_" ($name | upper | replace "-" "_") }}
    {{- with $receiver.urlSecret }}
    {{- include "holdfast.secretEnv" (list (print $variable "_URL") .name .key) | nindent 4 }}
    {{- end }}
    {{- with $receiver.signingSecret }}
    {{- include "holdfast.secretEnv" (list (print $variable "_SECRET") .name .key) | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- end }}
    {{- $store := $values.store.external }}
    {{- if eq .component "gateway" }}
    {{- /* A gateway reads the routing feed, and has no access to the store. */}}
    {{- else if $store.url }}
    - {name: HOLDFAST_STORE_URL, value: {{ quote $store.url }}}
    - {name: HOLDFAST_STORE_USERNAME, value: {{ quote $store.username }}}
    {{- include "holdfast.secretEnv" (list "HOLDFAST_STORE_PASSWORD" $store.existingSecret $store.passwordKey) | nindent 4 }}
    {{- else }}
    - name: HOLDFAST_STORE_URL
      {{- if $values.store.highlyAvailable }}
      value: jdbc:postgresql://{{ range $index, $node := include "holdfast.storeNodes" .root | fromYamlArray }}{{ if $index }},{{ end }}{{ $node.address }}{{ end }}/postgres{{ include "holdfast.storeUrlQuery" .root }}
      {{- else }}
      value: jdbc:postgresql://{{ include "holdfast.fullname" .root }}-store:5432/holdfast{{ include "holdfast.storeUrlQuery" .root }}
      {{- end }}
    {{- if not $values.tls.enabled }}
    {{- include "holdfast.secretEnv" (list "HOLDFAST_STORE_PASSWORD" $auth "store-password") | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- if ne .component "gateway" }}
    {{- /* An existing Secret may predate this key. A service that lacks a required key cannot use the store. */}}
    - name: HOLDFAST_STORE_ENCRYPTIONKEYS
      valueFrom:
        secretKeyRef:
          name: {{ include "holdfast.keySecret" .root | quote }}
          key: store-encryption-keys
          optional: {{ not (empty $values.auth.existingSecret) }}
    {{- end }}
    {{- $secretFiles := get $values.secretFiles (eq .component "gateway" | ternary "gateway" "services") }}
    {{- if $secretFiles }}
    - {name: HOLDFAST_SECRETFILES_DIRECTORY, value: /etc/holdfast/secret-files}
    {{- end }}
    {{- with $values.kubernetes.configMapImport }}
    - {name: SPRING_CONFIG_IMPORT, value: "kubernetes:"}
    - {name: SPRING_CLOUD_KUBERNETES_CONFIG_NAME, value: {{ quote . }}}
    - {name: SPRING_CLOUD_KUBERNETES_CONFIG_NAMESPACE, value: {{ quote $.root.Release.Namespace }}}
    {{- end }}
  volumeMounts:
    {{- range $bundle, $_ := $httpsSecrets }}
    - {name: holdfast-{{ $bundle }}, mountPath: /etc/holdfast/{{ $bundle }}, readOnly: true}
    {{- end }}
    {{- if $secretFiles }}
    - {name: holdfast-secret-files, mountPath: /etc/holdfast/secret-files, readOnly: true}
    {{- end }}
    {{- range $values.tls.enabled | ternary $hosted list }}
    - {name: holdfast-tls-{{ . }}, mountPath: /etc/holdfast/tls-{{ . }}, readOnly: true}
    {{- end }}
    - {name: data, mountPath: /var/lib/holdfast}
    - {name: holdfast-tokens, mountPath: /etc/holdfast/tokens, readOnly: true}
volumes:
  {{- range $bundle, $secret := $httpsSecrets }}
  - {name: holdfast-{{ $bundle }}, secret: {secretName: {{ quote $secret }}}}
  {{- end }}
  {{- with $secretFiles }}
  - {name: holdfast-secret-files, secret: {secretName: {{ quote . }}}}
  {{- end }}
  {{- range $values.tls.enabled | ternary $hosted list }}
  - {name: holdfast-tls-{{ . }}, secret: {secretName: {{ include "holdfast.fullname" $.root }}-tls-{{ . }}}}
  {{- end }}
  - {name: data, emptyDir: {}}
  {{- include "holdfast.tokenVolume" . | nindent 2 }}
{{- end }}

{{- $ports := include "holdfast.ports" . | fromYaml }}
{{- $workloads := pick .Values "gateway" "health" "failover" "region" }}
{{- if .Values.sqlGateway.enabled }}
  {{- $inherited := omit .Values.gateway "autoscaling" "https" | deepCopy }}
  {{- $_ := set $workloads "sql-gateway" (mustMergeOverwrite $inherited (deepCopy .Values.sqlGateway)) }}
{{- end }}
{{- $_ := set $workloads "health" (set (deepCopy .Values.health) "replicas" (include "holdfast.siteObservers" (list . .Values.site))) }}
{{- if include "holdfast.isWitness" . }}
  {{- $workloads = pick $workloads "health" }}
{{- end }}
{{- range $workload, $values := $workloads }}
{{- $component := trimPrefix "sql-" $workload }}
{{- $port := get $ports $component }}
{{- $service := dict "root" $ "workload" $workload "component" $component "values" $values "port" $port "certificate" $component }}
{{- $isCompact := and $.Values.compactControlPlane (eq $component "health") }}
{{- $token := include "holdfast.service.token" $component }}
{{- $config := include "holdfast.service.settings" $service }}
{{- $image := print $component "-service" }}
{{- if $isCompact }}
  {{- $token = include "holdfast.service.token" "failover" }}
  {{- $config = include "holdfast.service.compactSettings" $ | trim }}
  {{- $image = "control-plane" }}
{{- end }}
{{- $_ := merge $service (dict "token" $token "config" $config "image" $image "template" "holdfast.service.pod") }}
{{- $_ := set $service "isCompact" $isCompact }}
{{- /* While both layouts run, the Services select the pods of both. */}}
{{- $ownPods := dict "holdfast.dev/service" $component }}
{{- $selector := dict }}
{{- if and $.Values.compactControlPlane (has $component (list "failover" "region")) }}
  {{- $ownPods = dict (print "holdfast.dev/serves-" $component) "true" }}
  {{- $selector = merge (include "holdfast.selector" (dict "root" $) | fromYaml) $ownPods }}
{{- end }}
---
{{ include "holdfast.configMap" $service }}
---
apiVersion: apps/v1
{{- /* An observer needs the same ID after each restart, and a gateway that other sites call needs the same address. */}}
{{- $isStateful := or (eq $component "health") (and (eq $component "gateway") (not (empty $.Values.sites))) }}
kind: {{ $isStateful | ternary "StatefulSet" "Deployment" }}
metadata:
  {{- include "holdfast.metadata" $service | nindent 2 }}
  {{- /* Tells the controller that this revision has been applied. */}}
  annotations:
    holdfast.dev/revision: {{ quote $.revision }}
spec:
  {{- if not (dig "autoscaling" "enabled" false $values) }}
  replicas: {{ $values.replicas }}
  {{- end }}
  {{- if $isStateful }}
  serviceName: {{ include "holdfast.name" (omit $service "workload") }}-pods
  podManagementPolicy: Parallel
  {{- if eq $component "health" }}
  updateStrategy: {type: OnDelete}
  {{- end }}
  {{- else }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  {{- end }}
  selector:
    matchLabels:
      {{- include "holdfast.selector" $service | nindent 6 }}
  template:
    {{- include "holdfast.pod" $service | nindent 4 }}
{{- if eq $workload $component }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "holdfast.metadata" (dict "root" $ "component" $component "suffix" "pods") | nindent 2 }}
    holdfast.dev/metrics: "true"
spec:
  clusterIP: None
  {{- if eq $component "gateway" }}
  {{- /* A drain must also wait for a terminating gateway, which can still have in-flight requests. */}}
  publishNotReadyAddresses: true
  {{- end }}
  selector:
    {{- /* For the gateways, this includes those for SQL, so that drains wait for them and Prometheus scrapes them. */}}
    {{- include "holdfast.selector" (dict "root" $) | nindent 4 }}
    {{- toYaml $ownPods | nindent 4 }}
  ports:
    - {name: http, port: {{ $port }}}
{{- end }}
{{- $advertised := merge (pick $service "root" "workload" "component") (dict "ports" (dict "http" $port) "selector" $selector) }}
{{- if not $isStateful }}
{{- if ne $component "gateway" }}
{{- include "holdfast.advertisedService" $advertised }}
{{- end }}
{{- else if $.Values.sites }}
{{- range until (int $values.replicas) }}
{{- include "holdfast.advertisedService" (set $advertised "suffix" (toString .)) }}
{{- end }}
{{- end }}
{{- include "holdfast.disruptionBudget" $service }}
{{- end }}
