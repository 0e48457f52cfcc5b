{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "holdfast.metadata" (dict "root" . "component" "metrics") | nindent 2 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "holdfast.selector" (dict "root" .) | nindent 6 }}
      holdfast.dev/metrics: "true"
  jobLabel: app.kubernetes.io/component
  endpoints:
    - port: http
      path: /actuator/prometheus
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if .Values.tls.enabled }}
      {{- $certificate := include "holdfast.name" (dict "root" . "component" "tls-client") }}
      scheme: https
      tlsConfig:
        serverName: {{ include "holdfast.metricsHost" . }}
        ca: {secret: {name: {{ $certificate }}, key: ca.crt}}
        cert: {secret: {name: {{ $certificate }}, key: tls.crt}}
        keySecret: {name: {{ $certificate }}, key: tls.key}
      {{- end }}
      authorization:
        credentials: {name: {{ include "holdfast.authSecret" . | quote }}, key: metrics-token}
      {{- /* The labels that the rules and dashboards expect. The job starts as the component, such as pg-orders. */}}
      relabelings:
        - {action: replace, sourceLabels: [job], regex: pg-.+|store-ha, targetLabel: job, replacement: agent}
        - {action: replace, sourceLabels: [job], targetLabel: job, replacement: holdfast-$1}
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
        - {action: replace, targetLabel: installation, replacement: {{ include "holdfast.installation" . | quote }}}
{{- end }}
