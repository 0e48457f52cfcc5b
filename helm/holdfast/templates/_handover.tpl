{{/*
The upgrade from version 0.1.0, in which Helm applied the objects that the controller applies now. Helm would delete
them, because they leave its manifest. Nothing here is rendered for a later version.
*/}}

{{/* References to those objects. Takes a list: the chart's context, and the objects that the controller will apply. */}}
{{- define "holdfast.inheritedObjects" }}
  {{- $root := first . }}
  {{- $home := $root.Release.Namespace }}
  {{- $fullname := include "holdfast.fullname" $root }}
  {{- $references := list }}
  {{- if and (lookup "v1" "ConfigMap" $home (print $fullname "-health")) (not (lookup "v1" "ConfigMap" $home (print $fullname "-release"))) }}
    {{- $kinds := dict "Secret" "v1" "ConfigMap" "v1" "Service" "v1" "ServiceAccount" "v1" "StatefulSet" "apps/v1" "Deployment" "apps/v1" "PodDisruptionBudget" "policy/v1" "NetworkPolicy" "networking.k8s.io/v1" }}
    {{- range list "Role" "RoleBinding" }}{{ $_ := set $kinds . "rbac.authorization.k8s.io/v1" }}{{ end }}
    {{- if $root.Capabilities.APIVersions.Has "cert-manager.io/v1" }}{{ $_ := set $kinds "Certificate" "cert-manager.io/v1" }}{{ end }}
    {{- $candidates := list }}
    {{- range $kind, $version := $kinds }}
      {{- range (lookup $version $kind $home "").items }}{{ $candidates = append $candidates (merge (dict "kind" $kind "apiVersion" $version) .) }}{{ end }}
    {{- end }}
    {{- range last . }}
      {{- if ne .metadata.namespace $home }}
        {{- with lookup .apiVersion .kind .metadata.namespace .metadata.name }}{{ $candidates = append $candidates . }}{{ end }}
      {{- end }}
    {{- end }}
    {{- range $candidates }}
      {{- $outlivesRelease := and (eq .kind "Secret") (regexMatch (printf "^%s-(pg-.*|store-keys)$" $fullname) .metadata.name) }}
      {{- if and (include "holdfast.isOfRelease" (list $root .)) (include "holdfast.isControlled" .) (not $outlivesRelease) }}
        {{- $references = append $references (dict "apiVersion" .apiVersion "kind" .kind "metadata" (pick .metadata "namespace" "name")) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- toYaml $references }}
{{- end }}

{{- define "holdfast.handover.pod" -}}
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "holdfast.name" . }}
container:
  name: handover
  command:
    - bash
    - -euc
    - |
      account=/var/run/secrets/kubernetes.io/serviceaccount
      patch() {
        status=$(curl -sS --max-time 30 --retry 5 --cacert $account/ca.crt -o /tmp/response -w '%{http_code}' -X PATCH \
          -H @- -H 'Content-Type: application/merge-patch+json' "https://kubernetes.default.svc/$1" -d "$2" \
          <<<"Authorization: Bearer $(<$account/token)")
        # A rollback to this revision runs the hook again, when an object may be gone.
        [[ $status == 200 || $status == 404 ]] || { cat /tmp/response; exit 1; }
      }
      for path; do
        patch "$path" '{"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}}'
      done
      # Server-side apply would keep this default, which is invalid with the strategy OnDelete.
      patch apis/apps/v1/namespaces/{{ .root.Release.Namespace }}/statefulsets/{{ include "holdfast.fullname" .root }}-health \
        '{"spec": {"updateStrategy": {"rollingUpdate": null}}}'
    - bash
  args:
    {{- range .objects }}
    - {{ eq .apiVersion "v1" | ternary "api" "apis" }}/{{ .apiVersion }}/namespaces/{{ .metadata.namespace }}/{{ include "holdfast.resource" . }}/{{ .metadata.name }}
    {{- end }}
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 64Mi}
  volumeMounts: []
volumes: []
{{- end }}

{{/* A hook that tells Helm to keep the `objects`. */}}
{{- define "holdfast.handoverHook" }}
{{- $job := dict "root" .root "component" "handover" "objects" .objects "values" (pick .root.Values.controller "image") "image" "kubernetes-controller" "template" "holdfast.handover.pod" }}
{{- $name := include "holdfast.name" $job }}
{{- $hook := dict "helm.sh/hook" "pre-upgrade,pre-rollback" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $metadata := set (include "holdfast.metadata" $job | fromYaml) "annotations" $hook }}
{{- $rules := dict }}
{{- $observers := dict "namespace" $metadata.namespace "name" (print (include "holdfast.fullname" .root) "-health") }}
{{- range append .objects (dict "apiVersion" "apps/v1" "kind" "StatefulSet" "metadata" $observers) }}
  {{- $rule := dict "apiGroups" (list (regexReplaceAll "/?v1$" .apiVersion "")) "resources" (list (include "holdfast.resource" .)) "resourceNames" (list .metadata.name) "verbs" (list "patch") }}
  {{- $_ := set $rules .metadata.namespace (append (get $rules .metadata.namespace | default list) $rule) }}
{{- end }}
{{- range $namespace, $granted := $rules }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ merge (dict "namespace" $namespace) $metadata | toJson }}
rules: {{ toJson $granted }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ merge (dict "namespace" $namespace) $metadata | toJson }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote $metadata.namespace }}}
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{ toJson $metadata }}
---
{{- $_ := merge $hook (dict "helm.sh/hook-weight" "1" "helm.sh/hook-output-log-policy" "hook-failed") }}
apiVersion: batch/v1
kind: Job
metadata: {{ toJson $metadata }}
spec:
  backoffLimit: 2
  template:
    {{- include "holdfast.pod" $job | nindent 4 }}
{{- end }}
