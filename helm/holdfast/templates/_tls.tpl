{{/* The common names of the certificates of components, as JSON. Takes a list: the chart's context and the components. */}}
{{- define "holdfast.commonNames" -}}
{{- $names := list }}
{{- range rest . }}
  {{- $names = append $names (printf "%s-tls-%s" (include "holdfast.fullname" (first $)) . | trunc 64) }}
{{- end }}
{{- toJson $names }}
{{- end }}

{{/* The settings that name a pod's certificate files. */}}
{{- define "holdfast.certificateFiles" -}}
ssl-cert: /etc/holdfast/tls/tls.crt
ssl-key: /etc/holdfast/tls/tls.key
ssl-root-cert: /etc/holdfast/tls/ca.crt
{{- end }}

{{/* An agent's settings below holdfast.agent.postgres for TLS and authentication (ADR 67). */}}
{{- define "holdfast.postgres.access" -}}
password-file: /etc/holdfast/postgres/password
{{- if .root.Values.tls.enabled }}
ssl-mode: verify-full
{{ include "holdfast.certificateFiles" . }}
superuser-access: {{ .values.superuserAccess | default false }}
common-names:
  nodes: {{ include "holdfast.commonNames" (list .root .component) }}
  {{- if eq .component "store-ha" }}
  store: {{ include "holdfast.commonNames" (list .root "region" "health" "failover") }}
  {{- else }}
  monitor: {{ include "holdfast.commonNames" (list .root "health") }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The query of the bundled store's JDBC URL, with which a control service logs in by its certificate. */}}
{{- define "holdfast.storeUrlQuery" -}}
{{- if .Values.tls.enabled -}}
?user=holdfast_store&sslmode=verify-full&sslfactory=dev.holdfast.platform.tls.PemSocketFactory
{{- print "&sslcert=/etc/holdfast/tls/tls.crt&sslkey=/etc/holdfast/tls/tls.key&sslrootcert=/etc/holdfast/tls/ca.crt" }}
{{- end }}
{{- end }}
