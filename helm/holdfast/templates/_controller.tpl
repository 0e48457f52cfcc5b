{{/* kubernetes-controller, its permissions, and the object on which it reports (ADR 78). */}}

{{/* The name of an object's resource in the Kubernetes API. */}}
{{- define "holdfast.resource" }}
  {{- regexReplaceAll "ys$" (print (lower .kind) "s") "ies" }}
{{- end }}

{{/*
The ConfigMaps that own the controller's objects. No value changes the name of the first, so only an uninstallation
deletes it. The second also exists in version 0.1.0, so a rollback to that version does not delete the databases.
*/}}
{{- define "holdfast.controller.owners" }}
  {{- list (print "holdfast-owner-" .Release.Name) (print (include "holdfast.fullname" .) "-health") | toJson }}
{{- end }}

{{/*
The RBAC rules of the controller, by namespace. Every rule names its objects. Takes `root`, the `objects` that the
controller applies, and the `secrets` that the declarations refer to.
*/}}
{{- define "holdfast.controller.rules" }}
  {{- $home := .root.Release.Namespace }}
  {{- $fullname := include "holdfast.fullname" .root }}
  {{- $owners := include "holdfast.controller.owners" .root | fromJsonArray }}
  {{- $status := list (printf "%s-release-%s" $fullname .root.revision) }}
  {{- $write := "get create patch delete" }}
  {{- $secrets := list (print $fullname "-release") (include "holdfast.authSecret" .root) }}
  {{- range .secrets }}{{ $secrets = append $secrets .name }}{{ end }}
  {{- /* Each grant is a list: the namespace, the API group, the resource, the verbs and the names. */}}
  {{- $grants := list
    (list $home "" "configmaps" "get" (append $owners (print $fullname "-release")))
    (list $home "" "secrets" "get" $secrets)
    (list $home "apps" "deployments" "get" (list (print $fullname "-controller") (print $fullname "-region") (print $fullname "-failover") (print $fullname "-gateway")))
    (list $home "apps" "deployments" "get delete" $status)
    (list $home "apps" "deployments/scale" "patch" $status)
    (list $home "apps" "statefulsets" "get" (list (print $fullname "-health"))) }}
  {{- if .root.Values.controller.writeStatus }}
    {{- $grants = append $grants (list $home "apps" "deployments/status" "patch" $status) }}
    {{- $grants = append $grants (list $home "" "configmaps/finalizers" "update" $owners) }}
  {{- end }}
  {{- $sets := dict (print $fullname "-health") (include "holdfast.siteObservers" (list .root .root.Values.site)) }}
  {{- $namespaces := list $home }}
  {{- range .objects }}
    {{- $group := regexReplaceAll "/?v1$" .apiVersion "" }}
    {{- $grants = append $grants (list .metadata.namespace $group (include "holdfast.resource" .) $write (list .metadata.name)) }}
    {{- $namespaces = append $namespaces .metadata.namespace }}
    {{- if eq (dig "spec" "updateStrategy" "type" "" .) "OnDelete" }}
      {{- $_ := set $sets .metadata.name .spec.replicas }}
    {{- end }}
  {{- end }}
  {{- range $set, $replicas := $sets }}
    {{- $grants = append $grants (list $home "" "pods" $write (list (print $set "-pull"))) }}
    {{- range until (int $replicas) }}
      {{- $pod := printf "%s-%d" $set . }}
      {{- $grants = append $grants (list $home "" "pods" "get delete" (list $pod)) }}
      {{- $grants = append $grants (list $home "" "pods/eviction" "create" (list $pod)) }}
      {{- if ne $set (print $fullname "-health") }}
        {{- $grants = append $grants (list $home "" "persistentvolumeclaims" "get patch" (list (print "data-" $pod))) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- /* With this Role, the controller keeps its access to the objects that a later revision no longer names. */}}
  {{- range $namespace := uniq $namespaces }}
    {{- range list "roles" "rolebindings" }}
      {{- $grants = append $grants (list $namespace "rbac.authorization.k8s.io" . $write (list (print $fullname "-inventory"))) }}
    {{- end }}
  {{- end }}

  {{- $rules := dict }}
  {{- range $grants }}
    {{- $key := slice . 0 4 | toJson }}
    {{- $rule := get $rules $key | default (dict "apiGroups" (slice . 1 2) "resources" (slice . 2 3) "verbs" (index . 3 | splitList " ") "resourceNames" list) }}
    {{- $_ := set $rules $key (set $rule "resourceNames" (concat $rule.resourceNames (last .) | uniq)) }}
  {{- end }}
  {{- $byNamespace := dict }}
  {{- range $key, $rule := $rules }}
    {{- $namespace := fromJsonArray $key | first }}
    {{- $_ := set $byNamespace $namespace (append (get $byNamespace $namespace | default list) $rule) }}
  {{- end }}
  {{- toYaml $byNamespace }}
{{- end }}

{{- define "holdfast.controller.pod" -}}
{{- $root := .root }}
{{- $urls := dict }}
{{- range $component, $suffix := dict "region" "" "failover" "" "health" "pods" }}
  {{- $_ := set $urls $component (include "holdfast.serviceUrl" (dict "root" $root "component" $component "suffix" $suffix)) }}
{{- end }}
{{- if include "holdfast.isWitness" $root }}
  {{- $_ := set $urls "failover" (first (include "holdfast.siteServices" $root | fromYaml).failover) }}
{{- end }}
spec:
  serviceAccountName: {{ include "holdfast.name" . }}
container:
  name: controller
  args:
    - --namespace={{ $root.Release.Namespace }}
    - --prefix={{ include "holdfast.fullname" $root }}
    - --image={{ include "holdfast.image" . }}
    - --token-file=/etc/holdfast/secrets/admin-token
    {{- range $component, $url := $urls }}
    - --{{ $component }}-server={{ $url }}
    {{- end }}
    {{- if $root.Values.tls.enabled }}
    - --tls-directory=/etc/holdfast/tls
    {{- end }}
  volumeMounts:
    - {name: secrets, mountPath: /etc/holdfast/secrets, readOnly: true}
volumes:
  - name: secrets
    secret:
      secretName: {{ include "holdfast.authSecret" $root | quote }}
      items: [{key: admin-token, path: admin-token}]
{{- end }}

{{- define "holdfast.status.pod" -}}
labels: {holdfast.dev/revision: {{ quote .root.revision }}}
spec:
  schedulingGates: [{name: holdfast.dev/not-in-effect}]
container:
  name: status
  resources:
    requests: {cpu: 1m, memory: 8Mi}
    limits: {memory: 8Mi}
  volumeMounts: []
volumes: []
{{- end }}

{{- define "holdfast.controller.workloads" }}
{{- $controller := dict "root" . "component" "controller" "values" .Values.controller "certificate" "client" "image" "kubernetes-controller" "template" "holdfast.controller.pod" }}
{{- $status := dict "root" . "component" "release" "suffix" .revision "values" (pick .Values.controller "image") "image" "kubernetes-controller" "template" "holdfast.status.pod" }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "holdfast.metadata" $controller | nindent 2 }}
  annotations:
    holdfast.dev/revision: {{ quote .revision }}
spec:
  replicas: 1
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels:
      {{- include "holdfast.selector" $controller | nindent 6 }}
  template:
    {{- include "holdfast.pod" $controller | nindent 4 }}
{{- /*
The status of this revision, in a form that Helm, kubectl and GitOps tools can wait for. Its pod is never scheduled.
The controller writes the conditions, and scales it to 0 when the revision is in effect, so `replicas` must be omitted.
*/}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "holdfast.metadata" $status | nindent 2 }}
spec:
  {{- /* No deadline. A first backup can take hours. */}}
  progressDeadlineSeconds: 2147483647
  selector:
    matchLabels:
      {{- include "holdfast.selector" $status | nindent 6 }}
      holdfast.dev/revision: {{ quote .revision }}
  template:
    {{- include "holdfast.pod" $status | nindent 4 }}
{{- end }}
