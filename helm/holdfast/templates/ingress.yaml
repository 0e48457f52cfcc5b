{{- if not (include "holdfast.isWitness" .) }}
{{- range $service, $ingress := dict "gateway" .Values.ingress.traffic "control" .Values.ingress.control }}
{{- if $ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "holdfast.metadata" (dict "root" $ "component" $service) | nindent 2 }}
  annotations:
    {{- /* Other Ingress controllers follow the name or the appProtocol of the Service's port, or need their own annotation. */}}
    {{- $https := and (eq $service "control") $.Values.tls.enabled }}
    {{- $defaults := $https | ternary (dict "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS") dict }}
    {{- merge dict ($ingress.annotations | default dict) $defaults | toYaml | nindent 4 }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - {secretName: {{ quote . }}, hosts: {{ toJson $ingress.hosts }}}
  {{- end }}
  rules:
    {{- range $ingress.hosts }}
    - host: {{ quote . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "holdfast.fullname" $ }}-{{ $service }}
                port: {name: {{ eq $service "gateway" | ternary "traffic" (include "holdfast.scheme" $) }}}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
