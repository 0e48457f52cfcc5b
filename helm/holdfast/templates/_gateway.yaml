{{- /* The Services that clients use, and the autoscaler. The gateway's Deployment is in _services.yaml. */}}
{{- if not (include "holdfast.isWitness" .) }}
{{- $gateway := dict "root" . "component" "gateway" }}
{{- $values := .Values.gateway }}
{{- $scheme := include "holdfast.scheme" . }}
{{- $ports := dict
  "gateway" (list (merge (dict "name" "traffic" "targetPort" "traffic") (pick $values.service "port" "nodePort")))
  "control" (list (merge (dict "name" $scheme "appProtocol" $scheme "targetPort" "http") (pick $values.controlService "port" "nodePort")))
  "postgres" list }}
{{- if $values.https.tlsSecret }}
  {{- $port := merge (dict "name" "traffic-https" "targetPort" "traffic-https") (pick $values.https "port" "nodePort") }}
  {{- $_ := set $ports "gateway" (append $ports.gateway $port) }}
{{- end }}
{{- range include "holdfast.listeners" . | fromYaml }}
  {{- $port := dict "name" (print "tcp-" .) "port" . }}
  {{- with get ($values.postgresService.nodePorts | default dict) (toString .) }}{{ $_ := set $port "nodePort" . }}{{ end }}
  {{- $_ := set $ports "postgres" (append $ports.postgres $port) }}
{{- end }}

{{- range $name, $service := dict "gateway" $values.service "control" $values.controlService "postgres" $values.postgresService }}
{{- with get $ports $name }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "holdfast.metadata" (dict "root" $ "component" $name "labels" $service.labels) | nindent 2 }}
  annotations:
    {{- toYaml ($service.annotations | default dict) | nindent 4 }}
spec:
  {{- omit $service "annotations" "labels" "port" "nodePort" "nodePorts" "extraPorts" | toYaml | nindent 2 }}
  selector:
    {{- $isSeparate := and (eq $name "postgres") $.Values.sqlGateway.enabled }}
    {{- include "holdfast.selector" (dict "root" $ "component" ($isSeparate | ternary "sql-gateway" "gateway")) | nindent 4 }}
  ports:
    {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}

{{- if $values.autoscaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "holdfast.metadata" $gateway | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ include "holdfast.name" $gateway }}}
  minReplicas: {{ $values.autoscaling.minReplicas }}
  maxReplicas: {{ $values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ $values.autoscaling.targetCPUUtilizationPercentage }}}
  behavior:
    {{- /* A new JVM is busy compiling at first, which must not cause another scale-up. */}}
    scaleUp: {stabilizationWindowSeconds: 60}
    {{- /* Removing a gateway closes its WebSockets and, without sqlGateway, its database sessions. */}}
    scaleDown:
      policies:
        - {type: Pods, value: 1, periodSeconds: 120}
{{- end }}
{{- end }}
