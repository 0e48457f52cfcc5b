{{- /* A Secret with a random value for each of `keys` that it does not have yet, and the hash of each token. */}}
{{- define "holdfast.generatedSecret" }}
{{- $existing := (lookup "v1" "Secret" .root.Release.Namespace (include "holdfast.name" .)).data | default dict }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
  annotations:
    {{- /* The volumes outlive the release, so their passwords must too. */}}
    helm.sh/resource-policy: keep
data:
  {{- range .keys }}
  {{- $value := get $existing . | b64dec | default (randAlphaNum 40) }}
  {{ . }}: {{ b64enc $value | quote }}
  {{- if hasSuffix "-token" . }}
  {{ . }}-sha256: {{ sha256sum $value | b64enc | quote }}
  {{- end }}
  {{- if eq . "service-token" }}
  {{- /* The control services derive these tokens from the service token. */}}
  {{- range list "gateway-stats" "node-control" "host-control" }}
  {{ . }}-token-sha256: {{ print . ":" $value | sha256sum | sha256sum | b64enc | quote }}
  {{- end }}
  {{- end }}
  {{- end }}
{{- end }}

{{- if not .Values.auth.existingSecret }}
  {{- $keys := list "admin-token" "read-token" "metrics-token" "service-token" "gateway-token" "agent-token" "store-password" }}
  {{- include "holdfast.generatedSecret" (dict "root" . "component" "auth" "keys" $keys) }}
{{- end }}
{{- range $id, $cluster := include "holdfast.postgresClusters" . | fromYaml }}
  {{- if not $cluster.existingSecret }}
    {{- include "holdfast.generatedSecret" (dict "root" $ "component" (print "pg-" $id) "keys" (list "postgres-password")) }}
  {{- end }}
{{- end }}
