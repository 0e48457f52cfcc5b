{{- /* The regions, clusters, DR plans and alert rules as `manifests`, and as `secrets` the source of each placeholder. */}}
{{- $clusters := deepCopy .Values.clusters }}
{{- $secrets := dict }}
{{- range $id, $values := include "holdfast.postgresClusters" . | fromYaml }}
  {{- /* The ConfigMap gets placeholders, which the controller replaces with the values of Secrets. */}}
  {{- range $name, $references := dict "repository" $values.backupSecrets "secondRepository" $values.secondBackupSecrets }}
    {{- range $field, $reference := $references }}
      {{- $variable := printf "DECLARED_SECRET_%d" (len $secrets) }}
      {{- $_ := set $secrets $variable $reference }}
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
      {{- $_ := set $secrets $variable . }}
      {{- $_ := set $pooler "password" (printf "${%s}" $variable) }}
    {{- end }}
  {{- end }}
  {{- $applications := include "holdfast.applications" (dict "root" $ "id" $id "values" $values) | fromYaml }}
  {{- range $name, $application := $applications }}
    {{- $variable := printf "DECLARED_SECRET_%d" (len $secrets) }}
    {{- $reference := dict "name" $application.secret "key" "password" }}
    {{- $_ := set $secrets $variable $reference }}
    {{- $arguments := dict "postgresql" $values.postgresql "applications" $applications "name" $name }}
    {{- include "holdfast.declareApplication" (set $arguments "password" (printf "${%s}" $variable)) }}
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
{{- $manifests := list }}
{{- range $kind, $resources := dict "Region" .Values.regions "Cluster" $clusters "DrPlan" .Values.drPlans "AlertRule" .Values.alerts.rules }}
  {{- range $id, $spec := $resources }}
    {{- $manifests = append $manifests (dict "kind" $kind "id" $id "spec" ($spec | default dict)) }}
  {{- end }}
{{- end }}
{{- dict "manifests" $manifests "secrets" $secrets | toYaml }}
