{{- if .Values.backup.to }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "throng.name" . }}-backup
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: {{ mul .Values.backup.hoursMax 3600 }}
      backoffLimit: 2
      template:
        metadata:
          labels: {{- include "throng.labels" . | nindent 12 }}
          annotations: {{ toJson .Values.jobs.podAnnotations }}
        spec:
          {{- include "throng.pod" . | nindent 10 }}
          restartPolicy: Never
          serviceAccountName: {{ quote .Values.serviceAccountName }}
          automountServiceAccountToken: false
          containers:
            - name: backup
              image: {{ include "throng.image" . | quote }}
              args:
                - backup
                - {{ quote .Values.backup.to }}
                - --keep={{ .Values.backup.keep }}
                - --ops={{ include "throng.name" . }}-ready.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}.
                - --data-dir=/etc/throng
                - --secret=/etc/throng/backup/secret
              env: {{ toJson .Values.env }}
              envFrom: {{ toJson .Values.envFrom }}
              resources: {{ toJson .Values.jobs.resources }}
              {{- include "throng.confined" . | nindent 14 }}
              volumeMounts:
                - { name: tmp, mountPath: /tmp }
                - { name: keys, mountPath: /etc/throng/keys, readOnly: true }
                - { name: backup, mountPath: /etc/throng/backup, readOnly: true }
          volumes:
            - { name: tmp, emptyDir: {} }
            - { name: keys, secret: { secretName: {{ quote .Values.keysSecret }}, defaultMode: 288 } }
            - { name: backup, secret: { secretName: {{ quote .Values.backup.secret }}, defaultMode: 288 } }
{{- end }}
