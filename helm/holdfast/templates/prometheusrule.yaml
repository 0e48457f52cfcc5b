{{- if .Values.prometheusRule.enabled }}
{{- $values := .Values.prometheusRule }}
{{- $matcher := printf "${1}{installation=%q, namespace=%q, " (include "holdfast.installation" .) .Release.Namespace }}
{{- $runbooks := print (trimSuffix "/" (include "holdfast.externalUrl" .)) "/runbooks/" }}
{{- $unknown := $values.disabledAlerts | default list }}
{{- $groups := list }}
{{- range (.Files.Get "files/prometheus-rules.yaml" | fromYaml).groups }}
  {{- $rules := list }}
  {{- range .rules }}
    {{- $unknown = without $unknown .alert }}
    {{- /* A witness lacks most services on purpose. */}}
    {{- $isExpected := and (include "holdfast.isWitness" $) (contains "absent(up" .expr) }}
    {{- if not (or $isExpected (has .alert $values.disabledAlerts)) }}
      {{- $_ := set . "expr" (regexReplaceAll `(\w)\{` .expr $matcher) }}
      {{- /* An AlertmanagerConfig matches only alerts that have its namespace, which aggregations drop. */}}
      {{- $_ := set . "labels" (merge dict ($values.alertLabels | default dict) .labels (dict "namespace" $.Release.Namespace)) }}
      {{- $_ := set .annotations "runbook_url" (print $runbooks (base .annotations.runbook_url)) }}
      {{- $rules = append $rules . }}
    {{- end }}
  {{- end }}
  {{- if $rules }}
    {{- $groups = append $groups (dict "name" .name "rules" $rules) }}
  {{- end }}
{{- end }}
{{- with $unknown }}
  {{- fail (printf "prometheusRule.disabledAlerts must list alerts of files/prometheus-rules.yaml (got %v)" .) }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "holdfast.metadata" (dict "root" . "component" "rules") | nindent 2 }}
    {{- with $values.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    {{- toYaml $groups | nindent 4 }}
{{- end }}
