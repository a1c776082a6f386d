{{/* The name of a StatefulSet may have 52 characters, with "-added". */}}
{{- define "throng.name" -}}
{{ ternary .Release.Name (print .Release.Name "-throng") (contains "throng" .Release.Name) | trunc 46 | trimSuffix "-" }}
{{- end }}

{{- define "throng.labels" -}}
app.kubernetes.io/name: throng
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}
