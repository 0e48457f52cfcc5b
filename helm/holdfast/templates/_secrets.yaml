{{- /* Not empty if the chart is rendered without access to the cluster. With access, even an empty list has fields. */}}
{{- define "holdfast.offline" }}
  {{- if not (lookup "v1" "Secret" .Release.Namespace "") }}true{{ end }}
{{- end }}

{{- /*
The `type` of a Secret that contains a generated value. A rendering that cannot read the current value gets a type of its
own. Types are immutable, so it can create the Secret but not overwrite it (ADR 65). Takes the arguments of
holdfast.metadata, and optionally the usual `type`.
*/}}
{{- define "holdfast.generatedSecretType" }}
  {{- $metadata := include "holdfast.metadata" . | fromYaml }}
  {{- $existing := lookup "v1" "Secret" $metadata.namespace $metadata.name }}
  {{- if $existing }}
    {{- $existing.type }}
  {{- else if include "holdfast.offline" .root }}
    {{- print "holdfast.dev/create-only-" (randAlphaNum 12 | lower) }}
  {{- else }}
    {{- .type | default "Opaque" }}
  {{- end }}
{{- end }}

{{- /* The hashes of a list of tokens, as the value of a Secret's key. */}}
{{- define "holdfast.hashes" }}
  {{- $hashes := list }}
  {{- range . }}{{ $hashes = append $hashes (sha256sum .) }}{{ end }}
  {{- join " " $hashes | b64enc | quote }}
{{- end }}

{{- /*
The keys of one token. Its previous and next values are accepted too, so pods can load a rotation in any order. Takes
`name`, the Secret's `existing` data, and `rotate`.
*/}}
{{- define "holdfast.generatedToken" }}
  {{- $values := list }}
  {{- range list "-previous" "" "-next" }}
    {{- $values = append $values (get $.existing (print $.name .) | b64dec | default (randAlphaNum 40)) }}
  {{- end }}
  {{- if .rotate }}
    {{- $values = append (rest $values) (randAlphaNum 40) }}
  {{- end }}
  {{- range $index, $suffix := list "-previous" "" "-next" }}
  {{ $.name }}{{ $suffix }}: {{ index $values $index | b64enc | quote }}
  {{- end }}
  {{ .name }}-sha256: {{ include "holdfast.hashes" $values }}
  {{- if eq .name "service-token" }}
    {{- /* The control services derive this token from the service token. The controller derives those of the agents. */}}
    {{- $derived := list }}
    {{- range $values }}{{ $derived = append $derived (print "gateway-stats:" . | sha256sum) }}{{ end }}
  gateway-stats-token-sha256: {{ include "holdfast.hashes" $derived }}
  {{- end }}
{{- end }}

{{- /*
The tokens that all agents of version 0.1.0 shared. Its pods mount these keys, and a rotation revokes them. Takes the
Secret's `existing` data, and `rotate`.
*/}}
{{- define "holdfast.sharedTokens" }}
  {{- $keys := pick .existing "agent-token" "agent-token-sha256" "node-control-token-sha256" "host-control-token-sha256" }}
  {{- if or .rotate (not $keys) }}
    {{- $_ := set $keys "agent-token-sha256" (randAlphaNum 40 | sha256sum | b64enc) }}
  {{- end }}
  {{- toYaml $keys | nindent 2 }}
{{- end }}

{{- /* Not empty if the shared tokens stay valid after this revision. */}}
{{- define "holdfast.acceptsSharedTokens" }}
  {{- $secret := lookup "v1" "Secret" .Release.Namespace (include "holdfast.authSecret" .) }}
  {{- $data := $secret.data | default dict }}
  {{- $hash := print "node-control:" (get $data "service-token-next" | b64dec | trim) | sha256sum | sha256sum }}
  {{- $revision := dig "metadata" "annotations" "holdfast.dev/token-revision" 1 $secret | int }}
  {{- $rotates := and (not .Values.auth.existingSecret) (ne (int .Values.auth.revision) $revision) }}
  {{- if and (contains $hash (get $data "node-control-token-sha256" | b64dec)) (not $rotates) }}true{{ end }}
{{- end }}

{{- /* A Secret with a random value for each of `keys` that it does not have yet. */}}
{{- define "holdfast.generatedSecret" }}
{{- $secret := lookup "v1" "Secret" .root.Release.Namespace (include "holdfast.name" .) }}
{{- $existing := $secret.data | default dict }}
{{- $revision := int .root.Values.auth.revision }}
{{- $stored := dig "metadata" "annotations" "holdfast.dev/token-revision" 1 $secret | int }}
{{- $rotate := and $existing (eq .component "auth") (ne $revision $stored) }}
{{- if and $rotate (ne (sub $revision $stored) 1) }}
  {{- fail (printf "auth.revision must be %d to keep the tokens, or %d to rotate them (got %d)" $stored (add1 $stored) $revision) }}
{{- end }}
---
apiVersion: v1
kind: Secret
type: {{ include "holdfast.generatedSecretType" . }}
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
  annotations:
    {{- /* The volumes outlive the release, so their passwords must too. */}}
    helm.sh/resource-policy: keep
    {{- if eq .component "auth" }}
    holdfast.dev/token-revision: {{ quote $revision }}
    {{- else }}
    {{- /* The controller never overwrites it, so a rollback cannot replace a rotated value with the retired one. */}}
    holdfast.dev/create-only: "true"
    {{- end }}
data:
  {{- range .keys }}
  {{- if hasSuffix "-token" . }}
  {{- include "holdfast.generatedToken" (dict "name" . "existing" $existing "rotate" $rotate) }}
  {{- else }}
  {{ . }}: {{ get $existing . | default (randAlphaNum 40 | b64enc) | quote }}
  {{- end }}
  {{- end }}
  {{- if eq .component "auth" }}
  {{- include "holdfast.sharedTokens" (dict "existing" $existing "rotate" $rotate) }}
  {{- end }}
{{- end }}

{{- /* Repeats a generated Secret that the values no longer need, if kubectl apply --prune would delete it. */}}
{{- define "holdfast.retiredSecret" }}
{{- $secret := lookup "v1" "Secret" .root.Release.Namespace (include "holdfast.name" .) }}
{{- $annotations := dig "metadata" "annotations" dict $secret }}
{{- if and (hasKey $annotations "kubectl.kubernetes.io/last-applied-configuration") (hasKey $annotations "helm.sh/resource-policy") }}
---
apiVersion: v1
kind: Secret
type: {{ $secret.type }}
metadata:
  {{- include "holdfast.metadata" . | nindent 2 }}
  annotations: {{ omit $annotations "kubectl.kubernetes.io/last-applied-configuration" | toJson }}
data: {{ toJson $secret.data }}
{{- end }}
{{- end }}

{{- if not (and .Values.tls.enabled (eq .Values.tls.issuer "helm") (not .Values.tls.authoritySecret)) }}
  {{- include "holdfast.retiredSecret" (dict "root" . "component" "tls-ca") }}
{{- end }}
{{- if .Values.auth.existingSecret }}
  {{- include "holdfast.retiredSecret" (dict "root" . "component" "auth") }}
{{- else }}
  {{- $keys := list "admin-token" "read-token" "metrics-token" "service-token" "gateway-token" "store-password" }}
  {{- include "holdfast.generatedSecret" (dict "root" . "component" "auth" "keys" $keys) }}
  {{- include "holdfast.generatedSecret" (dict "root" . "component" "store-keys" "keys" (list "store-encryption-keys")) }}
{{- end }}
{{- range $id, $cluster := include "holdfast.postgresClusters" . | fromYaml }}
  {{- if not $cluster.existingSecret }}
    {{- include "holdfast.generatedSecret" (dict "root" $ "component" (print "pg-" $id) "keys" (list "postgres-password")) }}
  {{- end }}
{{- end }}
