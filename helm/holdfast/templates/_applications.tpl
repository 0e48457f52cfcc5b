{{- /* The role, the database and the Secrets of each entry of postgresClusters.ID.applications. */}}

{{- /*
The applications of a cluster with their defaults, by name. Each also has the `owner` of its database, and the
name (`secret`) and `suffix` of its Secret. Takes `root`, and the cluster's `id` and `values`.
*/}}
{{- define "holdfast.applications" }}
  {{- $applications := dict }}
  {{- range $name, $values := .values.applications }}
    {{- $application := merge (deepCopy $values) (dict "database" $name "passwordRevision" 1) }}
    {{- $_ := set $application "suffix" (printf "%s-%s" $.id (replace "_" "-" $name)) }}
    {{- $_ := set $application "owner" (dig "databases" $application.database "owner" $application.database $.values.postgresql) }}
    {{- $_ := set $application "secret" (printf "%s-app-%s" (include "holdfast.fullname" $.root) $application.suffix) }}
    {{- $_ := set $applications $name $application }}
  {{- end }}
  {{- toYaml $applications }}
{{- end }}

{{- /*
Adds an application's role and database to a cluster's declaration, and renders nothing. Takes the declaration as
`postgresql`, all its `applications`, this one's `name`, and the placeholder of its `password`.
*/}}
{{- define "holdfast.declareApplication" }}
  {{- $values := get .applications .name }}
  {{- $roles := .postgresql.roles | default dict }}
  {{- $role := set (get $roles .name | default dict) "password" .password }}
  {{- if ne .name $values.owner }}
    {{- $_ := set $role "memberOf" (append ($role.memberOf | default list) $values.owner | uniq) }}
    {{- if and (eq $values.owner $values.database) (not (hasKey $roles $values.owner)) (not (hasKey .applications $values.owner)) }}
      {{- $_ := set $roles $values.owner (dict "login" false) }}
    {{- end }}
  {{- end }}
  {{- $_ := set .postgresql "roles" (set $roles .name $role) }}
  {{- $databases := .postgresql.databases | default dict }}
  {{- $database := set (get $databases $values.database | default dict) "owner" $values.owner }}
  {{- with concat ($database.extensions | default list) ($values.extensions | default list) | uniq }}
    {{- $_ := set $database "extensions" . }}
  {{- end }}
  {{- $_ := set .postgresql "databases" (set $databases $values.database $database) }}
{{- end }}

{{- /* The Secrets of all applications. Takes `root`, and as `authorities` the PEM certificates that clients must trust. */}}
{{- define "holdfast.applicationSecrets" }}
{{- $root := .root }}
{{- $host := printf "%s-postgres.%s.svc" (include "holdfast.fullname" $root) $root.Release.Namespace }}
{{- range $id, $cluster := include "holdfast.postgresClusters" $root | fromYaml }}
{{- range $name, $application := include "holdfast.applications" (dict "root" $root "id" $id "values" $cluster) | fromYaml }}
  {{- $revision := toString (int $application.passwordRevision) }}
  {{- $existing := lookup "v1" "Secret" $root.Release.Namespace $application.secret }}
  {{- $password := randAlphaNum 40 }}
  {{- if eq (dig "metadata" "annotations" "holdfast.dev/password-revision" $revision $existing) $revision }}
    {{- $password = dig "data" "password" "" $existing | b64dec | default $password }}
  {{- end }}
  {{- with $application.passwordSecret }}
    {{- $password = dig "data" .key "" (lookup "v1" "Secret" $root.Release.Namespace .name) | b64dec | trimSuffix "\n" }}
    {{- if not $password }}
      {{- fail (printf "postgresClusters.%s.applications.%s.passwordSecret must name a readable Secret and its key (got %s, %s)" $id $name .name .key) }}
    {{- end }}
  {{- end }}
  {{- $listeners := $cluster.postgresql.listeners | default dict }}
  {{- $data := dict "host" $host "port" (toString (int $listeners.readWrite)) "database" $application.database "username" $name "password" $password }}
  {{- $options := list }}
  {{- if $root.Values.tls.enabled }}
    {{- $_ := set $data "ca.crt" $.authorities }}
    {{- $options = list "sslmode=verify-full" (printf "sslrootcert=/run/secrets/postgresql/%s/ca.crt" $application.database) }}
  {{- end }}
  {{- if ne $name $application.owner }}
    {{- /* Tables then belong to the owner, whichever of its members creates them. */}}
    {{- $options = append $options (print "options=-c%20role%3D" (urlquery $application.owner)) }}
  {{- end }}
  {{- range $prefix, $port := dict "" $listeners.readWrite "read-only-" $listeners.readOnly }}
    {{- if $port }}
      {{- $location := printf "%s:%d/%s%s%s" $host (int $port) $application.database (empty $options | ternary "" "?") (join "&" $options) }}
      {{- $_ := set $data (print $prefix "uri") (printf "postgresql://%s:%s@%s" $name (urlquery $password | replace "+" "%20") $location) }}
      {{- $_ := set $data (print $prefix "jdbc-url") (print "jdbc:postgresql://" $location) }}
    {{- end }}
  {{- end }}
  {{- $spring := dict "spring" (dict "datasource" (dict "url" (get $data "jdbc-url") "username" $name "password" $password)) }}
  {{- $_ := set $data "application.yaml" (toYaml $spring) }}
  {{- range prepend ($application.namespaces | default list) $root.Release.Namespace | uniq }}
  {{- $secret := dict "root" $root "component" "app" "suffix" $application.suffix "namespace" . }}
---
apiVersion: v1
kind: Secret
type: {{ include "holdfast.generatedSecretType" $secret }}
metadata:
  {{- include "holdfast.metadata" $secret | nindent 2 }}
  annotations:
    holdfast.dev/password-revision: {{ quote $revision }}
data:
  {{- range $key, $value := $data }}
  {{ $key }}: {{ b64enc $value | quote }}
  {{- end }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Takes a list: a key in the values, and the declaration at that key. */}}
{{- define "holdfast.validateNoRolePasswords" }}
  {{- range $name, $role := (last .).roles }}
    {{- if include "holdfast.isSecretValue" ($role.password | default "") }}
      {{- fail (printf "%s.roles.%s.password would be stored in a ConfigMap; use secret-file:KEY with secretFiles" (first $) $name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Takes the arguments of holdfast.applications, and as `secrets` a dict in which it collects the names of Secrets. */}}
{{- define "holdfast.validateApplications" }}
  {{- include "holdfast.validateNoRolePasswords" (list (printf "postgresClusters.%s.postgresql" .id) .values.postgresql) }}
  {{- $tls := .root.Values.tls }}
  {{- if and $tls.issuerAuthorities (eq $tls.issuer "helm") }}
    {{- fail "tls.issuerAuthorities must be empty with tls.issuer helm, which generates its own authorities" }}
  {{- end }}
  {{- range $name, $application := include "holdfast.applications" . | fromYaml }}
    {{- $key := printf "postgresClusters.%s.applications.%s" $.id $name }}
    {{- range list $name $application.database }}
      {{- if regexMatch "^(holdfast|postgres|public|none|template[01]|holdfast_.*|pg_.*)$" . }}
        {{- fail (printf "%s uses the reserved name %s; choose another" $key .) }}
      {{- end }}
    {{- end }}
    {{- with get $.values.applications $application.database }}
      {{- if ne (.database | default $application.database) $application.database }}
        {{- fail (printf "%s.database has the name of an application of the database %s, whose privileges it would get; choose another" $key .database) }}
      {{- end }}
    {{- end }}
    {{- if dig "roles" $name "password" "" $.values.postgresql }}
      {{- fail (printf "%s generates the password of its role; remove the application or postgresql.roles.%s.password" $key $name) }}
    {{- end }}
    {{- if and $tls.enabled (ne $tls.issuer "helm") (not $tls.issuerAuthorities) }}
      {{- fail (printf "%s needs tls.issuerAuthorities with tls.issuer %s; set it to the issuer's CA certificate" $key $tls.issuer) }}
    {{- end }}
    {{- with get $.secrets $application.secret }}
      {{- fail (printf "%s and %s would share the Secret %s; rename one of them" $key . $application.secret) }}
    {{- end }}
    {{- $_ := set $.secrets $application.secret $key }}
  {{- end }}
{{- end }}
