{{- /* Scheduled control-plane snapshots. docs/runbooks/store-lost.md derives the Job that restores one from this. */}}

{{- define "holdfast.storeBackup.pod" -}}
{{- $backup := .root.Values.store.backup }}
spec:
  restartPolicy: Never
container:
  name: store-backup
  command: [holdfast-store-backup, "{{ include "holdfast.serviceUrl" (dict "root" .root "component" "failover") }}", /etc/holdfast/secrets/admin-token, /snapshots]
  env:
    - {name: RETENTION_DAYS, value: {{ int $backup.retentionDays | quote }}}
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 128Mi}
  volumeMounts:
    - {name: snapshots, mountPath: /snapshots}
    - {name: secrets, mountPath: /etc/holdfast/secrets, readOnly: true}
volumes:
  - {name: snapshots, persistentVolumeClaim: {claimName: {{ quote $backup.claim }}}}
  - name: secrets
    secret:
      secretName: {{ include "holdfast.authSecret" .root | quote }}
      items: [{key: admin-token, path: admin-token}]
{{- end }}

{{- if and .Values.store.backup.claim (not (include "holdfast.isWitness" .)) }}
{{- $job := dict "root" . "component" "store-backup" "values" (pick .Values.store "image" "postgresVersion") "certificate" "client" "image" "node-agent" "template" "holdfast.storeBackup.pod" }}
{{- $name := include "holdfast.name" $job }}
{{- if gt (len $name) 52 }}
  {{- fail (printf "store.backup: the name %s exceeds 52 characters; set a shorter fullnameOverride" $name) }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "holdfast.metadata" $job | nindent 2 }}
spec:
  schedule: {{ quote .Values.store.backup.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      {{- /* A pod that cannot be scheduled must not prevent all later runs. */}}
      activeDeadlineSeconds: 600
      template:
        {{- include "holdfast.pod" $job | nindent 8 }}
{{- end }}
