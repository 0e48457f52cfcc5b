{{- /* One Secret for each component's certificate, with the keys tls.crt, tls.key and ca.crt. */}}

{{- /* The host names and IP addresses of each certificate. `client` is for the controller and Prometheus. */}}
{{- define "holdfast.certificateHosts" -}}
{{- $fullname := include "holdfast.fullname" . }}
{{- $domain := print "." .Release.Namespace ".svc" }}
{{- $control := print $fullname "-control" }}
{{- $hosts := dict
  "gateway" (concat
    (list (print $fullname "-gateway-pods" $domain) $control (print $control "." .Release.Namespace) (print $control $domain))
    (list (print $control $domain ".cluster.local") "localhost" "127.0.0.1")
    (.Values.tls.controlHosts | default list))
  "health" (list (print $fullname "-health-pods" $domain)) }}
{{- range list "region" "failover" }}
  {{- $_ := set $hosts . (list (print $fullname "-" . "-pods" $domain) (print $fullname "-" . $domain)) }}
{{- end }}
{{- if .Values.sites }}
  {{- $advertised := include "holdfast.serviceHosts" (list . .Values.site) | fromYaml }}
  {{- /* etcd admits only clients with this name. */}}
  {{- $_ := set $hosts "failover" (append $hosts.failover (print $fullname "-failover")) }}
  {{- range $component, $names := $advertised }}
    {{- $_ := set $advertised $component (concat (get $hosts $component) $names | uniq) }}
  {{- end }}
  {{- $hosts = $advertised }}
{{- end }}
{{- if include "holdfast.isStoreSite" . }}
  {{- $_ := set $hosts "etcd" (list (include "holdfast.host" (list . .Values.site "etcd-0"))) }}
{{- end }}
{{- range $component, $cluster := include "holdfast.agentSets" . | fromYaml }}
  {{- $nodes := list }}
  {{- range until (int $cluster.replicas) }}
    {{- $nodes = append $nodes (include "holdfast.host" (list $ $.Values.site (printf "%s-%d" $component .))) }}
  {{- end }}
  {{- if ne $component "store-ha" }}
    {{- /* The gateway relays TLS, so clients verify the node's certificate against the name of the listeners' Service. */}}
    {{- $listeners := print $fullname "-postgres" }}
    {{- $names := list $listeners }}
    {{- /* The gateways of every site lead to this site's nodes. */}}
    {{- range $.Values.sites | default (dict "" (dict "namespace" $.Release.Namespace)) }}
      {{- $name := print $listeners "." .namespace }}
      {{- $names = concat $names (list $name (print $name ".svc") (print $name ".svc.cluster.local")) | uniq }}
    {{- end }}
    {{- $nodes = concat $nodes $names ($.Values.tls.postgresHosts | default list) }}
  {{- end }}
  {{- $_ := set $hosts $component $nodes }}
{{- end }}
{{- if not (or .Values.store.highlyAvailable .Values.store.external.url) }}
  {{- $_ := set $hosts "store" (list (print $fullname "-store")) }}
{{- end }}
{{- range $component, $names := $hosts }}
  {{- $_ := set $hosts $component (append $names (include "holdfast.metricsHost" $)) }}
{{- end }}
{{- set $hosts "client" (list (print $fullname "-client" $domain)) | toYaml }}
{{- end }}

{{- $trusted := "" }}
{{- if and .Values.tls.enabled (ne .Values.tls.issuer "external") }}
{{- $revision := int .Values.tls.revision }}
{{- $authorities := dict }}
{{- if .Values.tls.authoritySecret }}
  {{- $authority := (lookup "v1" "Secret" .Release.Namespace .Values.tls.authoritySecret).data | default dict }}
  {{- if not (and (get $authority "tls.crt") (get $authority "tls.key")) }}
    {{- fail (printf "tls.authoritySecret must name a readable Secret with tls.crt and tls.key (got %s)" .Values.tls.authoritySecret) }}
  {{- end }}
  {{- $authorities = dict (print $revision ".crt") (get $authority "tls.crt") (print $revision ".key") (get $authority "tls.key") }}
  {{- $trusted = print (get $authority "tls.crt" | b64dec | trim) "\n" (.Values.tls.extraAuthorities | default "") }}
{{- else if eq .Values.tls.issuer "helm" }}
  {{- /*
  Every process trusts the previous, the current and the next authority. Pods can therefore load the certificates of
  the next revision in any order.
  */}}
  {{- $secret := dict "root" . "component" "tls-ca" }}
  {{- $existing := (lookup "v1" "Secret" .Release.Namespace (include "holdfast.name" $secret)).data | default dict }}
  {{- $leaf := include "holdfast.name" (dict "root" . "component" "tls-gateway") }}
  {{- if and (not $existing) (dig "metadata" "annotations" "checksum/certificate" "" (lookup "v1" "Secret" .Release.Namespace $leaf)) }}
    {{- fail (printf "the Secret %s is missing; restore it, or delete %s too and accept that pods reject each other for up to two minutes" (include "holdfast.name" $secret) $leaf) }}
  {{- end }}
  {{- range list (sub $revision 1) $revision (add1 $revision) }}
    {{- $certificate := print . ".crt" }}
    {{- $key := print . ".key" }}
    {{- if hasKey $existing $key }}
      {{- $authorities = merge $authorities (pick $existing $certificate $key) }}
    {{- else if and $existing (eq . (int64 $revision)) }}
      {{- fail (printf "tls.revision must change by at most 1 in an upgrade (got %d; the Secret %s has %v)" $revision (include "holdfast.name" $secret) (keys $existing | sortAlpha)) }}
    {{- else if ge . (int64 $revision) }}
      {{- $authority := genCAWithKey (printf "%s CA %d" (include "holdfast.fullname" $) .) 7300 (genPrivateKey "ecdsa") }}
      {{- $authorities = merge $authorities (dict $certificate (b64enc $authority.Cert) $key (b64enc $authority.Key)) }}
    {{- end }}
    {{- $trusted = print $trusted (get $authorities $certificate | b64dec) }}
  {{- end }}
  {{- $trusted = print $trusted (.Values.tls.extraAuthorities | default "") }}
---
apiVersion: v1
kind: Secret
type: {{ include "holdfast.generatedSecretType" $secret }}
metadata:
  {{- include "holdfast.metadata" $secret | nindent 2 }}
  annotations:
    {{- /* Clients, and agents outside the chart, must still trust the installation after it is reinstalled. */}}
    helm.sh/resource-policy: keep
data:
  {{- toYaml $authorities | nindent 2 }}
{{- end }}

{{- range $component, $hosts := include "holdfast.certificateHosts" . | fromYaml }}
{{- $secret := dict "root" $ "component" (print "tls-" $component) }}
{{- $name := include "holdfast.name" $secret }}
{{- $addresses := list }}
{{- $names := list }}
{{- range $hosts }}
  {{- if regexMatch "^[0-9.]+$|:" . }}{{ $addresses = append $addresses . }}{{ else }}{{ $names = append $names . }}{{ end }}
{{- end }}
---
{{- if eq $.Values.tls.issuer "cert-manager" }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "holdfast.metadata" $secret | nindent 2 }}
spec:
  secretName: {{ $name }}
  issuerRef: {{ toJson $.Values.tls.issuerRef }}
  commonName: {{ $name | trunc 64 }}
  dnsNames: {{ toJson $names }}
  {{- with $addresses }}
  ipAddresses: {{ toJson . }}
  {{- end }}
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
{{- else }}
{{- $issuer := get $authorities (print $revision ".crt") }}
{{- $checksum := list $issuer $revision $hosts | toJson | sha256sum }}
{{- $existing := lookup "v1" "Secret" $.Release.Namespace $name }}
{{- $data := pick ($existing.data | default dict) "tls.crt" "tls.key" }}
{{- $installed := dig "metadata" "annotations" "holdfast.dev/tls-revision" $revision $existing | int }}
{{- if gt (sub $revision $installed) 1 }}
  {{- fail (printf "tls.revision must be at most %d, because the Secret %s still has revision %d (got %d)" (add1 $installed) $name $installed $revision) }}
{{- end }}
{{- if ne (dig "metadata" "annotations" "checksum/certificate" "" $existing) $checksum }}
  {{- $authority := buildCustomCert $issuer (get $authorities (print $revision ".key")) }}
  {{- $issued := genSignedCertWithKey ($name | trunc 64) $addresses $names 1825 $authority (genPrivateKey "ecdsa") }}
  {{- $data = dict "tls.crt" (b64enc $issued.Cert) "tls.key" (b64enc $issued.Key) }}
{{- end }}
apiVersion: v1
kind: Secret
type: {{ include "holdfast.generatedSecretType" (merge (dict "type" "kubernetes.io/tls") $secret) }}
metadata:
  {{- include "holdfast.metadata" $secret | nindent 2 }}
  annotations:
    checksum/certificate: {{ quote $checksum }}
    holdfast.dev/tls-revision: {{ quote $revision }}
data:
  {{- set $data "ca.crt" (b64enc $trusted) | toYaml | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Rendered here, because a new authority exists only in this template. */}}
{{- include "holdfast.applicationSecrets" (dict "root" . "authorities" ($trusted | default .Values.tls.issuerAuthorities)) }}
