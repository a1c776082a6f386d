{{- if .Values.gateways.count }}
{{- $labels := include "throng.gatewayLabels" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "throng.name" . }}-gateway
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  replicas: {{ int .Values.gateways.count }}
  # A gateway that stops moves its clients to the others, which need room for them.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
      annotations: {{ merge (dict "checksum/settings" (sha256sum .Values.settings)) .Values.podAnnotations | toJson }}
    spec:
      {{- $args := list "--role=gateway" (printf "--join=%s:4401" (include "throng.hosts" . | replace " " ":4401,")) }}
      {{- $server := dict "root" . "labels" $labels "member" "gateway" "args" $args }}
      {{- include "throng.server" (set $server "resources" .Values.gateways.resources) | nindent 6 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "throng.name" . }}-gateway
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $labels | nindent 6 }}
{{- end }}
