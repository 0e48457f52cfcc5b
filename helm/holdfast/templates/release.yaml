{{- /*
Renders the templates whose names start with an underscore, and divides their objects (ADR 78). Those that a database or
the store needs go into a ConfigMap and a Secret, from which the controller applies them. Helm gets the others.
*/}}

{{- /* Not empty if the controller applies the object. */}}
{{- define "holdfast.isControlled" }}
  {{- $component := get (.metadata.labels | default dict) "app.kubernetes.io/component" }}
  {{- $isPolicyOfListeners := and (eq .kind "NetworkPolicy") (eq $component "gateway") }}
  {{- if or $isPolicyOfListeners (regexMatch "^((tls-)?(pg-.*|store|store-ha)|store-keys|store-record|app|postgres|sql-gateway)$" $component) }}true{{ end }}
{{- end }}

{{- /* Tools that only render the chart never see an upgrade, so their revision changes only with the values. */}}
{{- $helmRevision := .Release.IsUpgrade | ternary .Release.Revision 0 }}
{{- $_ := set . "revision" (list $helmRevision .Chart.Version .Chart.AppVersion .Values | toJson | sha256sum | trunc 8) }}

{{- $texts := dict "objects" list "secrets" list }}
{{- $objects := list }}
{{- /* The controller applies them in this order, so that each object follows those that it needs. */}}
{{- range $file := list "secrets" "certificates" "networkpolicy" "store" "postgres" "services" "gateway" }}
  {{- range include (printf "%s/_%s.yaml" $.Template.BasePath $file) $ | print "\n" | splitList "\n---" }}
    {{- $object := fromYaml . }}
    {{- with $object.Error }}{{ fail (printf "_%s.yaml: %s" $file .) }}{{ end }}
    {{- if not $object }}
    {{- else if include "holdfast.isControlled" $object }}
      {{- $key := and (eq $object.kind "Secret") (or (hasKey $object "data") (hasKey $object "stringData")) | ternary "secrets" "objects" }}
      {{- $_ := set $texts $key (append (get $texts $key) (printf "---\n%s\n" (trim .))) }}
      {{- $objects = append $objects $object }}
    {{- else }}
---
{{ trim . }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $fullname := include "holdfast.fullname" . }}
{{- $isWitness := include "holdfast.isWitness" . }}
{{- $declarations := $isWitness | empty | ternary (include (print .Template.BasePath "/_declarations.yaml") .) "" | fromYaml }}
{{- with $declarations.Error }}{{ fail . }}{{ end }}
{{- $inherited := include "holdfast.inheritedObjects" (list . $objects) | fromYamlArray }}
{{- $rules := include "holdfast.controller.rules" (dict "root" . "objects" (concat $objects $inherited) "secrets" $declarations.secrets) | fromYaml }}
{{- $release := dict "root" . "component" "release" }}
{{- $services := list }}
{{- range $isWitness | empty | ternary (list "region" "failover" (empty .Values.sites | ternary "gateway" "")) list | compact }}
  {{- $services = append $services (print $fullname "-" .) }}
{{- end }}
{{- /* All sites declare the same resources, so that any of them can apply a change while another is lost. */}}
{{- $owner := empty .Values.sites | ternary (printf "helm/%s/%s" .Release.Namespace .Release.Name) "helm/sites" }}
{{- $owners := include "holdfast.controller.owners" . | fromJsonArray }}
{{- $settings := dict
  "revision" .revision
  "helmRevision" $helmRevision
  "controllerImage" (include "holdfast.image" (dict "root" . "values" .Values.controller "image" "kubernetes-controller"))
  "owner" $owner
  "takeOwnership" (not (empty .Values.sites))
  "confirmRemovals" (.Values.confirmRemovals | default list)
  "owners" $owners
  "services" $services
  "writeStatus" .Values.controller.writeStatus
  "authSecret" (include "holdfast.authSecret" .)
  "hasSecrets" (not (empty $texts.secrets))
  "placeholders" ($declarations.secrets | default dict)
  "inherited" $inherited
  "rules" $rules }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "holdfast.metadata" (dict "root" . "component" "owner" "objectName" (first $owners)) | nindent 2 }}
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
{{- /* A tool that renders without access to the cluster then fails, and prunes nothing, if fullnameOverride changes. */}}
immutable: true
data:
  prefix: {{ quote $fullname }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "holdfast.metadata" $release | nindent 2 }}
data:
  settings: {{ toJson $settings | quote }}
  {{- if not $isWitness }}
  manifests: |
    {{- dict "items" $declarations.manifests | toYaml | nindent 4 }}
  {{- end }}
  objects: |
    {{- join "" $texts.objects | trim | nindent 4 }}
{{- with $texts.secrets }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "holdfast.metadata" $release | nindent 2 }}
  annotations:
    holdfast.dev/revision: {{ quote $.revision }}
data:
  objects: {{ join "" . | b64enc | quote }}
{{- end }}

{{- range $namespace, $granted := $rules }}
{{- include "holdfast.role" (dict "root" $ "component" "controller" "accounts" (list "controller") "namespace" $namespace) }}
rules:
  {{- range $granted }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
{{- include "holdfast.controller.workloads" . }}
{{- with $inherited }}
{{- include "holdfast.handoverHook" (dict "root" $ "objects" .) }}
{{- end }}
