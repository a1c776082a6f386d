{{/* The name of a StatefulSet may have 52 characters, with "-added". So may that of a CronJob, with "-backup". */}}
{{- define "throng.name" -}}
{{ ternary .Release.Name (print .Release.Name "-throng") (contains "throng" .Release.Name) | trunc 45 | trimSuffix "-" }}
{{- end }}

{{- define "throng.labels" -}}
app.kubernetes.io/name: throng
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The pods that store messages. */}}
{{- define "throng.nodeLabels" -}}
{{ include "throng.labels" . }}
throng/role: node
{{- end }}

{{- define "throng.gatewayLabels" -}}
{{ include "throng.labels" . }}
throng/role: gateway
{{- end }}

{{- define "throng.image" -}}
{{ required "set image.repository to where you have pushed the image" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* The host names of all nodes, in their order, with spaces between them. */}}
{{- define "throng.hosts" -}}
{{- $name := include "throng.name" . }}
{{- range $node := untilStep 1 (int (add1 .Values.nodes)) 1 }}
{{- if gt $node 1 }} {{ end }}
{{- $name }}{{ if gt $node (int $.Values.founders) }}-added{{ end }}-{{ $node }}.{{ $name }}-peers.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}.
{{- end }}
{{- end }}

{{/* What the specs of all pods have in common. */}}
{{- define "throng.pod" -}}
# Their variables, such as THRONG_PORT, would look like settings.
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "throng.confined" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/*
Stops an upgrade that would damage the Service of the clients. A patch on the client's side matches ports by their number
alone, so it confuses TCP and UDP. A second Service for UDP would get another address, at which clients do not look for QUIC.
*/}}
{{- define "throng.checkPorts" -}}
{{- $root := first . }}
{{- $name := include "throng.name" $root }}
{{- with lookup "v1" "Service" $root.Release.Namespace $name }}
{{- $present := list }}
{{- $wanted := list }}
{{- $isApplied := false }}
{{- range .spec.ports }}{{ $present = append $present (printf "%v/%s" .port .protocol) }}{{ end }}
{{- range last $ }}{{ $wanted = append $wanted (printf "%v/%s" .port .protocol) }}{{ end }}
{{- range .metadata.managedFields }}{{ if and (eq .manager "helm") (eq .operation "Apply") }}{{ $isApplied = true }}{{ end }}{{ end }}
{{- $present = sortAlpha $present | join " " }}
{{- $wanted = sortAlpha $wanted | join " " }}
{{- if and (not $isApplied) (ne $present $wanted) (contains "UDP" (cat $present $wanted)) }}
{{- fail (printf "Helm cannot patch the ports of the Service %s from %s to %s. Delete that Service and upgrade again. A load balancer may then get a new address." $name $present $wanted) }}
{{- end }}
{{- end }}
{{- end }}
