{{- /* Rules that involve several values, which values.schema.json cannot express. Renders nothing. */}}

{{- /* Takes a list: the chart's context, a key in the values, and a dict with `region` and `zone`. */}}
{{- define "holdfast.validateLocality" }}
  {{- $regions := (index . 0).Values.regions }}
  {{- $key := index . 1 }}
  {{- $node := index . 2 }}
  {{- if not (hasKey $regions $node.region) }}
    {{- fail (printf "%s.region must be one of the keys of regions, %v (got %q)" $key (keys $regions | sortAlpha) $node.region) }}
  {{- end }}
  {{- $zones := (get $regions $node.region).zones }}
  {{- if not (has $node.zone $zones) }}
    {{- fail (printf "%s.zone must be one of regions.%s.zones, %v (got %q)" $key $node.region $zones $node.zone) }}
  {{- end }}
{{- end }}

{{- /* Takes a list: a key in the values, and its `resources`. A raised request easily exceeds the default limit. */}}
{{- define "holdfast.validateResources" }}
  {{- $resources := last . | default dict }}
  {{- range $name, $limit := $resources.limits }}
    {{- $request := dig "requests" $name 0 $resources }}
    {{- if gt (include "holdfast.quantity" $request | float64) (include "holdfast.quantity" $limit | float64) }}
      {{- fail (printf "%s.resources.requests.%s must not exceed limits.%s (got %v, %v); raise the limit too" (first $) $name $name $request $limit) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Renders nothing for an empty field and for a reference to a file. */}}
{{- define "holdfast.isSecretValue" }}
  {{- if and . (not (hasPrefix "secret-file:" (toString .))) }}true{{ end }}
{{- end }}

{{- /* Takes a list: a key in the values, the cluster at that key, and the remedy for a secret in the values. */}}
{{- define "holdfast.validateNoBackupSecrets" }}
  {{- range $name := list "repository" "secondRepository" }}
    {{- $repository := dig "postgresql" "backup" $name dict (index $ 1) }}
    {{- range $field := list "encryptionKey" "secretAccessKey" "accountKey" "sasToken" "serviceAccountKey" }}
      {{- $store := include "holdfast.backupSecretStore" $field }}
      {{- if include "holdfast.isSecretValue" (or (get $repository $field) (dig $store $field "" $repository)) }}
        {{- fail (printf "%s.postgresql.backup.%s would be stored in a ConfigMap; %s" (first $) (list $name $store $field | compact | join ".") (last $)) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Takes the same list as holdfast.validateNoBackupSecrets. */}}
{{- define "holdfast.validateNoPoolerSecrets" }}
  {{- range $index, $pooler := dig "postgresql" "poolers" list (index . 1) }}
    {{- if include "holdfast.isSecretValue" ($pooler.password | default "") }}
      {{- fail (printf "%s.postgresql.poolers[%d].password would be stored in a ConfigMap; %s" (first $) $index (last $)) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Takes a list: a key in postgresClusters, and that cluster with its defaults. */}}
{{- define "holdfast.validateBackup" }}
  {{- $key := first . }}
  {{- $cluster := last . }}
  {{- include "holdfast.validateNoBackupSecrets" (list $key $cluster (printf "use %s.backupSecrets or secondBackupSecrets" $key)) }}
  {{- range $name, $prefix := dict "repository" "backup" "secondRepository" "secondBackup" }}
    {{- $secrets := get $cluster (print $prefix "Secrets") | default dict }}
    {{- $repository := dig "backup" $name dict $cluster.postgresql }}
    {{- $isNeeded := or $secrets $repository (and (eq $name "repository") $cluster.postgresql.backup) }}
    {{- if and $isNeeded (ne (len (pick $repository "directory" "s3" "azure" "gcs" | values | compact)) 1) }}
      {{- fail (printf "%s.postgresql.backup.%s must set exactly one of directory, s3, azure and gcs" $key $name) }}
    {{- end }}
    {{- if ne (empty $repository.directory) (empty (get $cluster (print $prefix "Claim"))) }}
      {{- fail (printf "%s.%sClaim and postgresql.backup.%s.directory must be set together, because all pods must share the directory" $key $prefix $name) }}
    {{- end }}
    {{- range $field, $_ := $secrets }}
      {{- $store := include "holdfast.backupSecretStore" $field }}
      {{- if and $store (not (get $repository $store)) }}
        {{- fail (printf "%s.%sSecrets has %s, but postgresql.backup.%s.%s is not set" $key $prefix $field $name $store) }}
      {{- end }}
    {{- end }}
    {{- if ne (empty (or $secrets.accessKeyId (dig "s3" "accessKeyId" "" $repository))) (empty (or $secrets.secretAccessKey (dig "s3" "secretAccessKey" "" $repository))) }}
      {{- fail (printf "%s.%sSecrets must set both accessKeyId and secretAccessKey, or neither to use a role" $key $prefix) }}
    {{- end }}
    {{- if and $repository.azure (eq (empty (or $secrets.accountKey (dig "azure" "accountKey" "" $repository))) (empty (or $secrets.sasToken (dig "azure" "sasToken" "" $repository)))) }}
      {{- fail (printf "%s.%sSecrets must set exactly one of accountKey and sasToken" $key $prefix) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- range $key, $component := pick .Values "gateway" "health" "failover" "region" "store" "controller" }}
  {{- include "holdfast.validateResources" (list $key $component.resources) }}
{{- end }}
{{- include "holdfast.validateResources" (list "sqlGateway" (mustMergeOverwrite (deepCopy .Values.gateway.resources) .Values.sqlGateway.resources)) }}
{{- $_ := required "image.registry is required: set it to where deploy/build-images pushed the images" .Values.image.registry }}
{{- $fullname := include "holdfast.fullname" . }}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" $fullname) }}
  {{- fail (printf "the name prefix must be a DNS label of at most 40 characters that starts with a letter (got %q); set fullnameOverride" $fullname) }}
{{- end }}
{{- range $name, $_ := .Values.commonLabels }}
  {{- if regexMatch "^(app.kubernetes.io/(name|instance|component|version|managed-by)|holdfast.dev/.*)$" $name }}
    {{- fail (printf "commonLabels must not have %s, which the chart sets" $name) }}
  {{- end }}
{{- end }}
{{- if or .Values.site .Values.sites }}
  {{- include "holdfast.validateSites" . }}
{{- end }}
{{- if eq (mod (include "holdfast.observers" .) 2) 0 }}
  {{- $key := empty .Values.sites | ternary "health.replicas" "the sum of health.replicas, or sites.ID.observers, over all sites" }}
  {{- fail (printf "%s must be odd, so that observers can form a majority (got %s)" $key (include "holdfast.observers" .)) }}
{{- end }}
{{- if and .Values.compactControlPlane .Values.sites }}
  {{- fail "compactControlPlane and sites are mutually exclusive" }}
{{- end }}
{{- /* A change of the layout takes two upgrades, so that each service has a ready pod at all times. */}}
{{- $observers := lookup "apps/v1" "StatefulSet" .Release.Namespace (print $fullname "-health") }}
{{- range $name := list "failover" "region" }}
  {{- $label := print "holdfast.dev/serves-" $name }}
  {{- $replicas := int (get $.Values $name).replicas }}
  {{- $running := lookup "apps/v1" "Deployment" $.Release.Namespace (print $fullname "-" $name) }}
  {{- $isHosted := include "holdfast.healthPodsServe" (list $ $name) }}
  {{- $isRolledOut := eq (dig "status" "updatedReplicas" 0 $observers | int) (dig "spec" "replicas" 0 $observers | int) }}
  {{- if and (eq $replicas 0) (not $.Values.compactControlPlane) }}
    {{- fail (printf "%s.replicas must be at least 1 without compactControlPlane" $name) }}
  {{- else if and $.Values.compactControlPlane $running (not (dig "spec" "template" "metadata" "labels" $label "" $running)) }}
    {{- fail "upgrade from version 0.1 first, and set compactControlPlane in a later upgrade" }}
  {{- else if and (eq $replicas 0) (dig "spec" "replicas" 0 $running) (not (and $isHosted $isRolledOut)) }}
    {{- fail (printf "%s.replicas can be 0 only after an upgrade with compactControlPlane has finished; keep it above 0 in this one" $name) }}
  {{- else if and $isHosted (not $.Values.compactControlPlane) (not (dig "status" "readyReplicas" 0 $running)) }}
    {{- fail (printf "compactControlPlane can be turned off only after an upgrade with %s.replicas above 0 has finished" $name) }}
  {{- end }}
{{- end }}
{{- with .Values.gateway.autoscaling }}
  {{- if gt (int .minReplicas) (int .maxReplicas) }}
    {{- fail (printf "gateway.autoscaling.minReplicas must not exceed maxReplicas (got %v, %v)" .minReplicas .maxReplicas) }}
  {{- end }}
{{- end }}
{{- if ne (empty .Values.store.external.url) (empty .Values.store.external.existingSecret) }}
  {{- fail "store.external.url and store.external.existingSecret must be set together" }}
{{- end }}
{{- with .Values.store }}
  {{- if and .highlyAvailable .external.url }}
    {{- fail "store.highlyAvailable and store.external.url are mutually exclusive; set store.highlyAvailable to false" }}
  {{- end }}
  {{- if and .nodes (or (ne (len .nodes) 3) (not .highlyAvailable)) }}
    {{- fail (printf "store.nodes requires store.highlyAvailable and must have 3 entries (got %d)" (len .nodes)) }}
  {{- end }}
  {{- range $index, $node := .nodes }}
    {{- if not (dig $node.region "witness" false $.Values.sites) }}
      {{- include "holdfast.validateLocality" (list $ (printf "store.nodes[%d]" $index) $node) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if and .Values.prometheusRule.enabled (not .Values.serviceMonitor.enabled) }}
  {{- fail "prometheusRule.enabled requires serviceMonitor.enabled, which sets the labels that the rules select" }}
{{- end }}
{{- with .Values.tls }}
  {{- if and .requireClientCertificates (not .enabled) }}
    {{- fail "tls.requireClientCertificates requires tls.enabled" }}
  {{- end }}
  {{- if ne (eq .issuer "cert-manager") (not (empty .issuerRef)) }}
    {{- fail "tls.issuerRef must be set if, and only if, tls.issuer is cert-manager" }}
  {{- end }}
  {{- if and .authoritySecret (ne .issuer "helm") }}
    {{- fail (printf "tls.authoritySecret requires tls.issuer helm (got %s)" .issuer) }}
  {{- end }}
  {{- if and .extraAuthorities (ne .issuer "helm") }}
    {{- fail (printf "tls.extraAuthorities requires tls.issuer helm (got %s); add them to ca.crt in the Secrets instead" .issuer) }}
  {{- end }}
{{- end }}
{{- range $name, $ingress := .Values.ingress }}
  {{- if and $ingress.enabled (not $ingress.hosts) }}
    {{- fail (printf "ingress.%s.hosts must list at least one host when the Ingress is enabled" $name) }}
  {{- end }}
{{- end }}
{{- with .Values.kubernetes }}
  {{- if and (or .region .deployments) (not (hasKey $.Values.regions .region)) }}
    {{- fail (printf "kubernetes.region must be one of the keys of regions, %v (got %q)" (keys $.Values.regions | sortAlpha) .region) }}
  {{- end }}
{{- end }}

{{- $tokens := append (include "holdfast.tokens" dict | fromYamlArray) "node-control" }}
{{- range $index, $token := .Values.auth.tokens }}
  {{- if has $token.name $tokens }}
    {{- fail (printf "auth.tokens[%d].name must differ from %v (got %q)" $index $tokens $token.name) }}
  {{- end }}
  {{- $tokens = append $tokens $token.name }}
{{- end }}

{{- $ports := dict "8080" "the gateway's traffic port" "9000" "the gateway's control port" }}
{{- range $key, $port := include "holdfast.listeners" . | fromYaml }}
  {{- if or (lt (int $port) 1024) (gt (int $port) 65535) }}
    {{- fail (printf "%s must be an unprivileged port, 1024 to 65535 (got %v)" $key $port) }}
  {{- end }}
  {{- with get $ports (toString $port) }}
    {{- fail (printf "%s must differ from %s (got %v)" $key . $port) }}
  {{- end }}
  {{- $_ := set $ports (toString $port) $key }}
{{- end }}

{{- range $id, $plan := .Values.drPlans }}
  {{- range $index, $step := $plan.steps }}
    {{- if include "holdfast.isSecretValue" (dig "http" "authorization" "" $step) }}
      {{- fail (printf "drPlans.%s.steps[%d].http.authorization would be stored in a ConfigMap; use secret-file:KEY with secretFiles" $id $index) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- range $id, $cluster := .Values.clusters }}
  {{- include "holdfast.validateNoBackupSecrets" (list (print "clusters." $id) $cluster "use secret-file:KEY with secretFiles") }}
  {{- include "holdfast.validateNoPoolerSecrets" (list (print "clusters." $id) $cluster "use secret-file:KEY with secretFiles") }}
  {{- include "holdfast.validateNoRolePasswords" (list (print "clusters." $id) $cluster) }}
  {{- range $index, $node := $cluster.nodes }}
    {{- include "holdfast.validateLocality" (list $ (printf "clusters.%s.nodes[%d]" $id $index) $node) }}
    {{- $port := splitList ":" $node.address | last | atoi }}
    {{- if or (lt $port 1) (gt $port 65535) }}
      {{- fail (printf "clusters.%s.nodes[%d].address must have a port from 1 to 65535 (got %s)" $id $index $node.address) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $applicationSecrets := dict }}
{{- $managed := list "config_file" "data_directory" "external_pid_file" "hba_file" "hot_standby" "ident_file"
  "listen_addresses" "port" "primary_conninfo" "primary_slot_name" "promote_trigger_file" "restart_after_crash"
  "restore_command" "synchronous_standby_names" "wal_log_hints" "wal_receiver_status_interval"
  "wal_retrieve_retry_interval" }}
{{- range $id, $cluster := include "holdfast.postgresClusters" . | fromYaml }}
  {{- $key := print "postgresClusters." $id }}
  {{- if hasKey $.Values.clusters $id }}
    {{- fail (printf "%s has the same ID as clusters.%s; rename one of them" $key $id) }}
  {{- end }}
  {{- $stem := regexReplaceAll "-[0-9]+$" $id "" }}
  {{- if and (ne $stem $id) (hasKey $.Values.postgresClusters $stem) }}
    {{- fail (printf "%s has the name of a node of postgresClusters.%s; choose another ID" $key $stem) }}
  {{- end }}
  {{- /* Kubernetes appends 11 characters to a StatefulSet's name for a label value of at most 63. */}}
  {{- if gt (len (printf "%s-pg-%s" $fullname $id)) 52 }}
    {{- fail (printf "%s: the name %s-pg-%s exceeds 52 characters; shorten the ID or set fullnameOverride" $key $fullname $id) }}
  {{- end }}
  {{- if and $cluster.upgradeFrom (not (hasKey $.Values.postgresClusters $cluster.upgradeFrom)) }}
    {{- fail (printf "%s.upgradeFrom must name another entry of postgresClusters (got %s); remove it after the upgrade" $key $cluster.upgradeFrom) }}
  {{- end }}
  {{- if not (dig "listeners" "readWrite" 0 $cluster.postgresql) }}
    {{- fail (printf "%s.postgresql.listeners.readWrite is required: set it to the port that clients use, such as 5432" $key) }}
  {{- end }}
  {{- range $name, $_ := $cluster.postgresql.parameters }}
    {{- if or (has $name $managed) (hasPrefix "recovery_target" $name) }}
      {{- fail (printf "%s.postgresql.parameters.%s is managed by Holdfast; remove it" $key $name) }}
    {{- end }}
  {{- end }}
  {{- $standbys := dig "failover" "synchronousStandbys" 1 $cluster.postgresql }}
  {{- $size := len $cluster.members }}
  {{- if eq $size 0 }}
    {{- fail (printf "%s.replicas must be at least 1 (got 0); to stop the pods and keep the volumes, set postgresql.hibernated to true" $key) }}
  {{- end }}
  {{- if and $cluster.serviceAccountName $cluster.serviceAccountAnnotations }}
    {{- fail (printf "%s.serviceAccountAnnotations applies only to the ServiceAccount that the chart creates; remove it or serviceAccountName" $key) }}
  {{- end }}
  {{- if and (gt $size 1) (ne (dig "failover" "durability" "" $cluster.postgresql) "ASYNC") (lt $size (add $standbys 2)) }}
    {{- fail (printf "%s.replicas must be 1, or at least postgresql.failover.synchronousStandbys + 2, or commits block whenever a pod is replaced (got %v, %v)" $key $size $standbys) }}
  {{- end }}
  {{- include "holdfast.validateResources" (list $key $cluster.resources) }}
  {{- include "holdfast.validateBackup" (list $key $cluster) }}
  {{- include "holdfast.validateApplications" (dict "root" $ "id" $id "values" $cluster "secrets" $applicationSecrets) }}
  {{- include "holdfast.validateNoPoolerSecrets" (list $key $cluster (printf "use %s.poolerSecrets" $key)) }}
  {{- range $site, $_ := $cluster.sites }}
    {{- if not (and $.Values.sites (hasKey $cluster.parts $site)) }}
      {{- fail (printf "%s.sites.%s must be a key of sites that is not a witness" $key $site) }}
    {{- end }}
  {{- end }}
  {{- range $region, $part := $cluster.parts }}
    {{- $partKey := empty $.Values.sites | ternary $key (printf "%s.sites.%s" $key $region) }}
    {{- if gt (len $part.nodes) (int $part.replicas) }}
      {{- fail (printf "%s.nodes must not have more entries than replicas (got %d, %v)" $partKey (len $part.nodes) $part.replicas) }}
    {{- end }}
    {{- range $cluster.members }}
      {{- if eq .region $region }}
        {{- $ordinal := splitList "-" .id | last | atoi }}
        {{- $hasOwnZone := and (lt $ordinal (len $part.nodes)) (not (empty (index $part.nodes $ordinal).zone)) }}
        {{- include "holdfast.validateLocality" (list $ ($hasOwnZone | ternary (printf "%s.nodes[%d]" $partKey $ordinal) $partKey) .) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- if and .Values.gateway.https.additionalTlsSecrets (not .Values.gateway.https.tlsSecret) }}
  {{- fail "gateway.https.additionalTlsSecrets requires gateway.https.tlsSecret, which is the default certificate" }}
{{- end }}
{{- if .Values.gateway.https.tlsSecret }}
  {{- if .Values.ingress.traffic.enabled }}
    {{- fail "gateway.https.tlsSecret must be empty with ingress.traffic.enabled, because every request of the Ingress would be redirected; set ingress.traffic.tlsSecret instead" }}
  {{- end }}
  {{- range include "holdfast.listeners" . | fromYaml }}
    {{- if eq (int .) 8443 }}
      {{- fail "gateway.https.tlsSecret needs port 8443, which a PostgreSQL listener uses; choose another port for the listener" }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Only an external store has a user name. While a rollout is incomplete, the live URL may be the mistake. */}}
{{- $failover := lookup "apps/v1" "Deployment" .Release.Namespace (print $fullname "-failover") }}
{{- if and $failover (not (has "holdfast-store" .Values.confirmRemovals)) }}
  {{- $isServing := and $failover.status.readyReplicas (eq (int $failover.status.replicas) (int $failover.status.updatedReplicas)) }}
  {{- $environment := dict }}
  {{- range (first $failover.spec.template.spec.containers).env }}{{ $_ := set $environment .name .value }}{{ end }}
  {{- $database := get $environment "HOLDFAST_STORE_URL" | splitList "?" | first }}
  {{- if and (or $isServing .Values.store.highlyAvailable) (hasKey $environment "HOLDFAST_STORE_USERNAME") (ne $database (splitList "?" .Values.store.external.url | first)) }}
    {{- fail (printf "changing store.external.url from %s does not move the data; restore it, or list holdfast-store in confirmRemovals (see docs/guides/highly-available-store.md)" $database) }}
  {{- end }}
{{- end }}

{{- /* The controller protects these too, but a refusal here changes nothing and leaves no revision in the history. */}}
{{- $sets := include "holdfast.agentSets" . | fromYaml }}
{{- if not (or .Values.store.highlyAvailable .Values.store.external.url) }}
  {{- $_ := set $sets "store" .Values.store }}
{{- end }}
{{- range $live := (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
  {{- $labels := $live.metadata.labels | default dict }}
  {{- $component := get $labels "app.kubernetes.io/component" }}
  {{- if not (and (include "holdfast.isOfRelease" (list $ $live)) (regexMatch "^(pg-.*|store|store-ha)$" $component)) }}{{ continue }}{{ end }}
  {{- $isStore := hasPrefix "store" $component }}
  {{- $id := $isStore | ternary "holdfast-store" (trimPrefix "pg-" $component) }}
  {{- $key := $isStore | ternary "store" (print "postgresClusters." $id) }}
  {{- if ne $live.metadata.name (print $fullname "-" $component) }}
    {{- fail (printf "fullnameOverride must remain %s, because node addresses contain it" (trimSuffix (print "-" $component) $live.metadata.name)) }}
  {{- end }}
  {{- with get $sets $component }}
    {{- $current := (first $live.spec.volumeClaimTemplates).spec.resources.requests.storage }}
    {{- if lt (include "holdfast.quantity" .storage.size | float64) (include "holdfast.quantity" $current | float64) }}
      {{- fail (printf "%s.storage.size must be at least %s, because volumes cannot shrink (got %s)" $key $current .storage.size) }}
    {{- end }}
    {{- /* While a rollout is incomplete, the live version may be the mistake that this upgrade corrects. */}}
    {{- $replicas := int $live.spec.replicas }}
    {{- $isUpdated := and $live.status.readyReplicas (eq $replicas (int $live.status.updatedReplicas)) }}
    {{- $version := .postgresVersion }}
    {{- range (first $live.spec.template.spec.containers).env }}
      {{- if and $isUpdated (eq .name "REQUIRED_PG_MAJOR") $version (ne (int .value) (int $version)) }}
        {{- fail (printf "%s.postgresVersion must remain %s, the version of its data (got %v); for a major upgrade, add a cluster with upgradeFrom" $key .value $version) }}
      {{- end }}
    {{- end }}
    {{- $hasTls := $live.spec.template.spec.volumes | toJson | contains `"name":"holdfast-tls"` }}
    {{- if and $isUpdated (ne $component "store") (ne $hasTls $.Values.tls.enabled) (not (has $id $.Values.confirmRemovals)) }}
      {{- fail (printf "tls.enabled must remain %t, because the pods of %s cannot change it one at a time; to accept an interruption, list %s in confirmRemovals (see docs/guides/tls.md)" $hasTls $key $id) }}
    {{- end }}
  {{- else }}
    {{- if has $id $.Values.confirmRemovals }}
    {{- else if $isStore }}
      {{- fail "changing store.highlyAvailable or store.external does not move the data; restore the values, or export a control-plane snapshot and list holdfast-store in confirmRemovals (see docs/guides/highly-available-store.md)" }}
    {{- else if $live.status.readyReplicas }}
      {{- fail (printf "%s is running, but is missing from the values; restore it, or list %s in confirmRemovals" $key $id) }}
    {{- end }}
  {{- end }}
{{- end }}
