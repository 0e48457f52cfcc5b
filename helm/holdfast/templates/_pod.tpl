{{/*
The metadata and spec of a pod that satisfies the restricted Pod Security profile. Takes:
  values       the component's values: `pod`, `resources`, `image` and `postgresVersion`, all optional
  image        the image's name below image.registry
  config       optional: the content of the component's ConfigMap, which is then mounted
  certificate  optional: the component whose certificate is mounted at /etc/holdfast/tls
  template     the name of a template that renders the component's own `container`, `volumes`, `spec` and `labels`
*/}}
{{- define "holdfast.pod" -}}
{{- $image := .root.Values.image }}
{{- /* Helm removes a key that is set to null. */}}
{{- $empty := dict "labels" dict "annotations" dict "env" list "volumes" list "volumeMounts" list "sidecars" list "initContainers" list }}
{{- $pod := mustMergeOverwrite $empty (deepCopy .root.Values.pod) (.values.pod | default dict) }}
{{- $certificate := and .root.Values.tls.enabled .certificate }}
{{- $own := include .template . | fromYaml }}
{{- with $own.Error }}{{ fail . }}{{ end -}}
metadata:
  labels:
    {{- merge (include "holdfast.selector" . | fromYaml) ($own.labels | default dict) $pod.labels (.root.Values.commonLabels | default dict) | toYaml | nindent 4 }}
  {{- $annotations := $pod.annotations }}
  {{- with .config }}
    {{- $annotations = merge (dict "checksum/config" (sha256sum .)) $annotations }}
  {{- end }}
  annotations:
    {{- toYaml $annotations | nindent 4 }}
spec:
  {{- /* Service links become environment variables, which Spring Boot would bind to holdfast.* settings. */}}
  enableServiceLinks: false
  automountServiceAccountToken: {{ dig "automountServiceAccountToken" (hasKey $own.spec "serviceAccountName") $own.spec }}
  {{- omit $own.spec "automountServiceAccountToken" | toYaml | nindent 2 }}
  {{- range $key, $value := pick $pod "securityContext" "nodeSelector" "tolerations" "affinity" "priorityClassName" "dnsPolicy" "dnsConfig" "hostAliases" "runtimeClassName" "schedulerName" }}
  {{- if $value }}
  {{- dict $key $value | toYaml | nindent 2 }}
  {{- end }}
  {{- end }}
  {{- with $image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ quote . }}
    {{- end }}
  {{- end }}
  topologySpreadConstraints:
    {{- range $key, $policy := $pod.topologySpread }}
    - topologyKey: {{ $key }}
      whenUnsatisfiable: {{ $policy }}
      maxSkew: 1
      {{- /* A lost zone has no running pod. If its nodes counted, no other zone could get a second one. */}}
      nodeTaintsPolicy: Honor
      {{- if and (eq $key "topology.kubernetes.io/zone") (eq $policy "DoNotSchedule") }}
      minDomains: {{ $pod.minZones }}
      {{- else if and (eq $key "kubernetes.io/hostname") (eq $policy "DoNotSchedule") (gt (int $pod.minNodes) 1) }}
      minDomains: {{ $pod.minNodes }}
      {{- end }}
      {{- /* Spreads the new pods of a rolling Deployment among themselves. Other pods lack this label. */}}
      matchLabelKeys: [pod-template-hash]
      labelSelector:
        matchLabels:
          {{- include "holdfast.selector" $ | nindent 10 }}
    {{- end }}
  {{- $initContainers := list }}
  {{- range $pod.sidecars }}
    {{- /* In this form, a sidecar starts first, outlives a switchover at shutdown, and lets a Job complete. */}}
    {{- $initContainers = append $initContainers (merge (dict "restartPolicy" "Always") .) }}
  {{- end }}
  {{- with concat $initContainers $pod.initContainers }}
  initContainers:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- $env := concat ($own.container.env | default list) $pod.env }}
  {{- with .values.postgresVersion }}
    {{- $env = append $env (dict "name" "REQUIRED_PG_MAJOR" "value" (int . | toString)) }}
  {{- end }}
  containers:
    - image: {{ include "holdfast.image" . | quote }}
      imagePullPolicy: {{ $image.pullPolicy }}
      terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      {{- merge (omit $own.container "env" "volumeMounts") (pick .values "resources") | toYaml | nindent 6 }}
      {{- with $env }}
      env:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if .config }}
        - {name: config, mountPath: /opt/holdfast/config, readOnly: true}
        {{- end }}
        {{- if $certificate }}
        - {name: holdfast-tls, mountPath: /etc/holdfast/tls, readOnly: true}
        {{- end }}
        {{- with concat $own.container.volumeMounts $pod.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if .config }}
    - {name: config, configMap: {name: {{ include "holdfast.name" . }}}}
    {{- end }}
    {{- with $certificate }}
    - {name: holdfast-tls, secret: {secretName: {{ include "holdfast.fullname" $.root }}-tls-{{ . }}}}
    {{- end }}
    {{- with concat $own.volumes $pod.volumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/* Probes of the port named http. Takes a list: the chart's context and the readiness path. */}}
{{- define "holdfast.probes" -}}
{{- $scheme := include "holdfast.scheme" (first .) | upper -}}
{{- /* 30 minutes. A process that cannot start exits, and restarting a slow one only makes it start over. */}}
startupProbe:
  httpGet: {path: /actuator/health/liveness, port: http, scheme: {{ $scheme }}}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 900
livenessProbe:
  httpGet: {path: /actuator/health/liveness, port: http, scheme: {{ $scheme }}}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: {{ last . }}, port: http, scheme: {{ $scheme }}}
  periodSeconds: 3
  timeoutSeconds: 3
{{- end }}
