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
      authorization:
        credentials: {name: {{ include "holdfast.authSecret" . | quote }}, key: metrics-token}
{{- end }}
