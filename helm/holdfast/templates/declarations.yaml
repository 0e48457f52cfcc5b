{{- /*
Applies the declared regions, clusters, DR plans and alert rules, prunes those that the release no longer declares, and
waits until the changes are in effect. The Job is not a hook: Helm runs post-install hooks after --wait, and PostgreSQL
pods are not ready until their cluster is declared.
*/}}

{{- define "holdfast.declare.pod" -}}
spec:
  restartPolicy: Never
container:
  name: declare
  command:
    {{- if .isCheck }}
    {{- /* Only a rejection fails the check. An upgrade may be the remedy for an API that does not respond. */}}
    - sh
    - -c
    - '"$@"; [ $? != 3 ]'
    - sh
    {{- end }}
    - holdfast
    - apply
    - --filename=/declarations
    - --expand-env=DECLARED_SECRET_
    {{- if .root.Values.sites }}
    {{- /* All sites declare the same resources, so that any of them can apply a change while another is lost. */}}
    - --owner=helm/sites
    - --take-ownership
    {{- else }}
    - --owner=helm/{{ .root.Release.Namespace }}/{{ .root.Release.Name }}
    {{- end }}
    - --prune
    {{- if .isCheck }}
    - --dry-run
    {{- else }}
    - --wait
    {{- /* Helm's own --timeout is the limit. A first backup can take hours. */}}
    - --timeout=24h
    {{- end }}
    {{- with .root.Values.confirmRemovals }}
    - --allow-removals={{ join "," . }}
    {{- end }}
    - --token-file=/etc/holdfast/secrets/admin-token
    - --server={{ include "holdfast.serviceUrl" (dict "root" .root "component" "region") }}
    - --failover-server={{ include "holdfast.serviceUrl" (dict "root" .root "component" "failover") }}
    - --health-server={{ include "holdfast.serviceUrl" (dict "root" .root "component" "health" "suffix" "pods") }}
    {{- if .root.Values.tls.enabled }}
    - --ca-cert=/etc/holdfast/tls/ca.crt
    - --client-cert=/etc/holdfast/tls/tls.crt
    - --client-key=/etc/holdfast/tls/tls.key
    {{- end }}
  env: {{ toJson .secrets }}
  resources:
    requests: {cpu: 50m, memory: 96Mi}
    limits: {memory: 256Mi}
  volumeMounts:
    - {name: declarations, mountPath: /declarations, readOnly: true}
    - {name: secrets, mountPath: /etc/holdfast/secrets, readOnly: true}
volumes:
  - {name: declarations, configMap: {name: {{ .configMap }}}}
  - name: secrets
    secret:
      secretName: {{ include "holdfast.authSecret" .root | quote }}
      items: [{key: admin-token, path: admin-token}]
{{- end }}

{{- /* Has a cluster's image check the parameters and extensions. Takes them as `arguments` and `extensions`. */}}
{{- define "holdfast.checkPostgres.pod" -}}
spec:
  restartPolicy: Never
container:
  name: check
  command:
    - bash
    - -euc
    - |
      echo "Checking postgresClusters.{{ .id }}"
      touch /tmp/postgresql.conf /tmp/postgresql.auto.conf
      postgres -D /tmp -C port "$@" >/dev/null
      for name in $EXTENSIONS; do
        [ -e "$(pg_config --sharedir)/extension/$name.control" ] || { echo "The image has no extension $name" && exit 1; }
      done
    - bash
  args: {{ toJson .arguments }}
  env: [{name: EXTENSIONS, value: {{ join " " .extensions | quote }}}]
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 64Mi}
  volumeMounts: []
volumes: []
{{- end }}

{{- /* A hook that runs before anything is changed, and whose log Helm prints if it fails. Takes `pod` and `hooks`. */}}
{{- define "holdfast.checkJob" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
  annotations:
    helm.sh/hook: {{ .hooks }}
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    {{- include "holdfast.pod" .pod | nindent 4 }}
{{- end }}

{{- if not (include "holdfast.isWitness" .) }}
{{- $clusters := deepCopy .Values.clusters }}
{{- $secrets := list }}
{{- range $id, $values := include "holdfast.postgresClusters" . | fromYaml }}
  {{- /* The ConfigMap gets placeholders, which the Job replaces with its environment variables. */}}
  {{- range $name, $references := dict "repository" $values.backupSecrets "secondRepository" $values.secondBackupSecrets }}
    {{- range $field, $reference := $references }}
      {{- $variable := printf "DECLARED_SECRET_%d" (len $secrets) }}
      {{- $secrets = append $secrets (dict "name" $variable "valueFrom" (dict "secretKeyRef" $reference)) }}
      {{- $owner := dig "backup" $name dict $values.postgresql }}
      {{- with include "holdfast.backupSecretStore" $field }}
        {{- $owner = get $owner . | default dict }}
      {{- end }}
      {{- $_ := set $owner $field (printf "${%s}" $variable) }}
    {{- end }}
  {{- end }}
  {{- range $pooler := $values.postgresql.poolers }}
    {{- with get ($values.poolerSecrets | default dict) $pooler.user }}
      {{- $variable := printf "DECLARED_SECRET_%d" (len $secrets) }}
      {{- $secrets = append $secrets (dict "name" $variable "valueFrom" (dict "secretKeyRef" .)) }}
      {{- $_ := set $pooler "password" (printf "${%s}" $variable) }}
    {{- end }}
  {{- end }}
  {{- $applications := include "holdfast.applications" (dict "root" $ "id" $id "values" $values) | fromYaml }}
  {{- range $name, $application := $applications }}
    {{- $variable := printf "DECLARED_SECRET_%d" (len $secrets) }}
    {{- $reference := dict "name" $application.secret "key" "password" }}
    {{- $secrets = append $secrets (dict "name" $variable "valueFrom" (dict "secretKeyRef" $reference)) }}
    {{- $arguments := dict "postgresql" $values.postgresql "applications" $applications "name" $name }}
    {{- include "holdfast.declareApplication" (set $arguments "password" (printf "${%s}" $variable)) }}
  {{- end }}
  {{- $check := dict "root" $ "component" "check" "id" $id "arguments" list "extensions" list "image" "node-agent" "template" "holdfast.checkPostgres.pod" }}
  {{- range $name, $value := $values.postgresql.parameters }}
    {{- $_ := set $check "arguments" (append $check.arguments (printf "--%s=%s" $name (kindIs "string" $value | ternary $value (toJson $value)))) }}
  {{- end }}
  {{- /* A volume, which the check does not mount, can provide an extension. */}}
  {{- if not (or $.Values.pod.volumeMounts (dig "pod" "volumeMounts" list $values)) }}
    {{- range $values.postgresql.databases }}
      {{- $_ := set $check "extensions" (concat $check.extensions (dig "extensions" list (. | default dict)) | uniq) }}
    {{- end }}
  {{- end }}
  {{- if or $check.arguments $check.extensions }}
    {{- $_ := set $check "values" (merge (pick $values "image" "postgresVersion") (dict "pod" (omit ($values.pod | default dict) "volumes" "volumeMounts" "env" "labels" "affinity"))) }}
    {{- include "holdfast.checkJob" (dict "root" $ "component" "check" "suffix" $id "hooks" "pre-install,pre-upgrade" "pod" $check) }}
  {{- end }}
  {{- $cluster := deepCopy $values.postgresql }}
  {{- $_ := set $cluster "type" "POSTGRESQL" }}
  {{- $_ := set $cluster "nodes" $values.members }}
  {{- $_ := set $cluster "hba" ($values.hba | default list) }}
  {{- with $values.check }}
    {{- $_ := set $cluster "check" (merge . (dict "type" "POSTGRESQL")) }}
  {{- end }}
  {{- $_ := set $clusters $id $cluster }}
{{- end }}

{{- /* A Job is immutable, so each change needs a new name. Tools that only render the chart always see revision 1. */}}
{{- $suffix := list .Release.Revision .Chart.Version .Chart.AppVersion .Values | toJson | sha256sum | trunc 8 }}
{{- $job := dict "root" . "component" "declare" "suffix" $suffix "secrets" $secrets "values" dict "certificate" "client" "image" "region-service" "template" "holdfast.declare.pod" }}
{{- $_ := set $job "configMap" (printf "%s-%s" (include "holdfast.name" $job) $suffix) }}
{{- $manifests := list }}
{{- range $kind, $resources := dict "Region" .Values.regions "Cluster" $clusters "DrPlan" .Values.drPlans "AlertRule" .Values.alerts.rules }}
  {{- range $id, $spec := $resources }}
    {{- $manifests = append $manifests (dict "kind" $kind "id" $id "spec" ($spec | default dict)) }}
  {{- end }}
{{- end }}
{{- $data := dict "manifests.yaml" (dict "items" $manifests | toYaml | printf "%s\n") }}

{{- /*
Has the running API validate the declarations, so that no pod, Service or Secret changes for one that it would reject.
Another version of the API may not know every field, and the check can mount only Secrets that already exist.
*/}}
{{- $pod := (include "holdfast.pod" $job | fromYaml).spec }}
{{- $api := lookup "apps/v1" "Deployment" .Release.Namespace (include "holdfast.name" (dict "root" . "component" "region")) }}
{{- $canCheck := and $api $api.status.readyReplicas (eq (first $api.spec.template.spec.containers).image (first $pod.containers).image) }}
{{- range $pod.volumes }}
  {{- $canCheck = and $canCheck (or (not .secret) (lookup "v1" "Secret" $.Release.Namespace .secret.secretName)) }}
{{- end }}
{{- if $canCheck }}
{{- $known := list }}
{{- range $secrets }}
  {{- $exists := dig "data" .valueFrom.secretKeyRef.key "" (lookup "v1" "Secret" $.Release.Namespace .valueFrom.secretKeyRef.name) }}
  {{- $known = append $known (empty $exists | ternary (dict "name" .name "value" "PlaceholderForANewSecret") .) }}
{{- end }}
{{- $check := dict "root" . "component" "check" "hooks" "pre-upgrade" }}
{{- $pod := set (set (set (omit $job) "isCheck" true) "secrets" $known) "configMap" (include "holdfast.name" $check) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "holdfast.metadata" $check | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "-2"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  {{- toYaml $data | nindent 2 }}
{{- include "holdfast.checkJob" (set $check "pod" $pod) }}
{{- end }}

{{- /*
Helm keeps the Job of a failed upgrade, which could still apply its older declarations. Helm deletes an object before it
creates a hook with the same name, so an empty hook removes that Job, and another its ConfigMap.
*/}}
{{- range (lookup "batch/v1" "Job" .Release.Namespace "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "app.kubernetes.io/component") "declare") (not .status.succeeded) (not (hasSuffix $suffix .metadata.name)) }}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $metadata := dict "name" .metadata.name "namespace" $.Release.Namespace "annotations" $hook }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{ toJson $metadata }}
---
apiVersion: batch/v1
kind: Job
metadata: {{ toJson $metadata }}
spec:
  completions: 0
  template:
    {{- include "holdfast.pod" $job | nindent 4 }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "holdfast.metadata" $job | nindent 2 }}
data:
  {{- toYaml $data | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "holdfast.metadata" $job | nindent 2 }}
spec:
  backoffLimit: 2
  podFailurePolicy:
    rules:
      {{- /* A declaration is invalid, or did not take effect. Another attempt would end in the same way. */}}
      - action: FailJob
        onExitCodes: {operator: In, values: [2, 3, 7, 8]}
  template:
    {{- include "holdfast.pod" $job | nindent 4 }}
{{- end }}
