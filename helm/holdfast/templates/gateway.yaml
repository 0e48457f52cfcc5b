{{- /* The Services that clients use, and the autoscaler. The gateway's Deployment is in services.yaml. */}}
{{- if not (include "holdfast.isWitness" .) }}
{{- $gateway := dict "root" . "component" "gateway" }}
{{- $values := .Values.gateway }}
{{- $scheme := include "holdfast.scheme" . }}
{{- $ports := dict
  "gateway" (list (dict "name" "traffic" "port" $values.service.port "targetPort" "traffic"))
  "control" (list (dict "name" $scheme "appProtocol" $scheme "port" $values.controlService.port "targetPort" "http"))
  "postgres" list }}
{{- if $values.https.tlsSecret }}
  {{- $_ := set $ports "gateway" (append $ports.gateway (dict "name" "traffic-https" "port" $values.https.port "targetPort" "traffic-https")) }}
{{- end }}
{{- range include "holdfast.listeners" . | fromYaml }}
  {{- $_ := set $ports "postgres" (append $ports.postgres (dict "name" (print "tcp-" .) "port" .)) }}
{{- end }}

{{- range $name, $service := dict "gateway" $values.service "control" $values.controlService "postgres" $values.postgresService }}
{{- with get $ports $name }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "holdfast.metadata" (dict "root" $ "component" $name) | nindent 2 }}
  annotations:
    {{- toYaml $service.annotations | nindent 4 }}
spec:
  {{- pick $service "type" "externalTrafficPolicy" "loadBalancerSourceRanges" | toYaml | nindent 2 }}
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
