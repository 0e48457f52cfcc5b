{{- define "holdfast.test.pod" -}}
{{- $clusters := include "holdfast.postgresClusters" .root | fromYaml }}
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 300
container:
  name: test
  command:
    - bash
    - -ec
    - |
      get() {
        curl -fsS -o /tmp/response --max-time 10 --retry 10 --retry-delay 2 --retry-all-errors \
          {{- if .root.Values.tls.enabled }}
          --cacert /etc/holdfast/tls/ca.crt \
          {{- end }}
          -H "Authorization: Bearer $(</secrets/read-token)" "{{ include "holdfast.controlUrl" .root }}/api/v1/$1"
        echo "ok: GET /api/v1/$1"
      }
      {{- if .root.Values.tls.enabled }}
      install -m 600 /etc/holdfast/tls/tls.key /tmp/tls.key
      export PGUSER=holdfast_monitor PGSSLMODE=verify-full PGSSLKEY=/tmp/tls.key
      export PGSSLCERT=/etc/holdfast/tls/tls.crt PGSSLROOTCERT=/etc/holdfast/tls/ca.crt
      {{- end }}
      get regions
      get observers
      get operations
      {{- range $id, $_ := .root.Values.regions }}
      get regions/{{ $id }}
      {{- end }}
      {{- range $id, $_ := .root.Values.clusters }}
      get clusters/{{ $id }}
      {{- end }}
      {{- range $id, $cluster := $clusters }}
      {{- if $cluster.postgresql.hibernated }}{{ continue }}{{ end }}
      get clusters/{{ $id }}/primary
      # The commit writes WAL and waits for the synchronous standbys, but leaves no object behind.
      {{- if not $.root.Values.tls.enabled }}
      export PGPASSWORD=$(</secrets/pg-{{ $id }})
      {{- end }}
      psql -qX -h {{ include "holdfast.fullname" $.root }}-postgres \
        -p {{ ($cluster.postgresql.listeners).readWrite }} -c 'CREATE TEMPORARY TABLE helm_test () ON COMMIT DROP'
      echo "ok: committed to {{ $id }} through the gateway"
      {{- end }}
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 64Mi}
  volumeMounts:
    - {name: secrets, mountPath: /secrets, readOnly: true}
volumes:
  - name: secrets
    projected:
      sources:
        - secret:
            name: {{ include "holdfast.authSecret" .root | quote }}
            items: [{key: read-token, path: read-token}]
        {{- range $id, $cluster := .root.Values.tls.enabled | ternary dict $clusters }}
        - secret:
            name: {{ quote $cluster.secret }}
            items: [{key: postgres-password, path: pg-{{ $id }}}]
        {{- end }}
{{- end }}

{{- if not (include "holdfast.isWitness" .) }}
{{- /* The observers' certificate lets the test log in as holdfast_monitor. */}}
{{- $test := dict "root" . "component" "test" "values" (pick .Values.store "image" "postgresVersion") "certificate" "health" "image" "node-agent" "template" "holdfast.test.pod" }}
{{- $pod := include "holdfast.pod" $test | fromYaml }}
{{- $_ := merge $pod.metadata (include "holdfast.metadata" $test | fromYaml) }}
{{- $_ := set $pod.metadata.annotations "helm.sh/hook" "test" }}
apiVersion: v1
kind: Pod
{{ toYaml $pod }}
{{- end }}
