# Settings may contain passwords.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "throng.name" . }}-settings
  labels: {{- include "throng.labels" . | nindent 4 }}
data:
  throng.toml: {{ b64enc .Values.settings | quote }}
