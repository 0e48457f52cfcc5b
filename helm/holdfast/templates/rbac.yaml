{{- /* Takes the root and the name of a service. Nonempty if the running health pods contain that service. */}}
{{- define "holdfast.healthPodsServe" }}
{{- $root := first . }}
{{- $running := lookup "apps/v1" "StatefulSet" $root.Release.Namespace (print (include "holdfast.fullname" $root) "-health") }}
{{- dig "spec" "template" "metadata" "labels" (print "holdfast.dev/serves-" (last .)) "" $running }}
{{- end }}

{{- /* Nonempty if the compact control plane is declared, or if its pods run until this upgrade has replaced them. */}}
{{- define "holdfast.runsCompactControlPlane" }}
{{- or .Values.compactControlPlane (include "holdfast.healthPodsServe" (list . "failover")) }}
{{- end }}

{{- /*
Binds a Role to the service accounts in `accounts`, and opens that Role. The caller appends its rules. The compact
control plane has the account of health, and the permissions of all three services.
*/}}
{{- define "holdfast.role" }}
{{- $accounts := .accounts }}
{{- if and (include "holdfast.runsCompactControlPlane" .root) (or (has "failover" $accounts) (has "region" $accounts)) }}
  {{- $accounts = append $accounts "health" | uniq }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "holdfast.name" . }}}
subjects:
  {{- range $accounts }}
  - kind: ServiceAccount
    name: {{ include "holdfast.fullname" $.root }}-{{ . }}
    namespace: {{ quote $.root.Release.Namespace }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
{{- end }}

{{- $kubernetes := .Values.kubernetes }}
{{- $accounts := include "holdfast.isWitness" . | empty | ternary (list "gateway" "failover" "region") list }}
{{- if not .Values.sites }}
{{- include "holdfast.role" (dict "root" . "component" "discovery" "accounts" $accounts) }}
rules:
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
{{- end }}

{{- if $kubernetes.configMapImport }}
{{- $accounts = append $accounts "health" }}
{{- include "holdfast.role" (dict "root" . "component" "config-import" "accounts" $accounts) }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ quote $kubernetes.configMapImport }}], verbs: [get]}
{{- end }}

{{- if $kubernetes.region }}
{{- include "holdfast.role" (dict "root" . "component" "applications" "accounts" (list "region") "namespace" $kubernetes.namespace) }}
rules:
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  {{- if $kubernetes.deployments }}
  {{- $verbs := "[get, list, create, patch, delete]" }}
  - {apiGroups: [""], resources: [pods], verbs: [list, patch, delete]}
  - {apiGroups: [""], resources: [services], verbs: {{ $verbs }}}
  - {apiGroups: [apps], resources: [deployments], verbs: {{ $verbs }}}
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: {{ $verbs }}}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: {{ $verbs }}}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: {{ $verbs }}}
  {{- end }}
{{- end }}

{{- if $kubernetes.publication }}
{{- include "holdfast.role" (dict "root" . "component" "publication" "accounts" (list "failover") "namespace" $kubernetes.namespace) }}
rules:
  - {apiGroups: [""], resources: [services], verbs: [get, list, create, update, delete]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, create, update, delete]}
{{- end }}

{{- range concat $accounts (include "holdfast.runsCompactControlPlane" . | empty | ternary list (list "health")) (list "controller") | uniq }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "holdfast.metadata" (dict "root" $ "component" .) | nindent 2 }}
{{- end }}
