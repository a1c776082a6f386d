{{- $ports := list (dict "name" "clients" "port" (int .Values.service.port) "targetPort" "clients" "protocol" "TCP") }}
{{- if .Values.ingress.host }}
{{- /* Some controllers would take port 443 for one that needs TLS. */}}
{{- $ports = append $ports (dict "name" "http" "port" 80 "targetPort" "clients" "protocol" "TCP") }}
{{- end }}
{{- if .Values.service.quic }}
{{- $ports = append $ports (dict "name" "quic" "port" (int .Values.service.port) "targetPort" "quic" "protocol" "UDP") }}
{{- end }}
{{- include "throng.checkPorts" (list . $ports) }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "throng.name" . }}
  labels: {{- include "throng.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  # Limits apply to each client's address, which only this policy preserves.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {{- include (ternary "throng.nodeLabels" "throng.gatewayLabels" (empty .Values.gateways.count)) . | nindent 4 }}
  ports: {{ toJson $ports }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "throng.name" . }}-peers
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # Nodes must find each other to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "throng.nodeLabels" . | nindent 4 }}
  ports:
    - { name: peers, port: 4401, protocol: TCP }
    - { name: operations, port: 4402, protocol: TCP }
---
# Jobs use this to find a node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "throng.name" . }}-ready
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "throng.nodeLabels" . | nindent 4 }}
  ports: [{ name: operations, port: 4402, protocol: TCP }]
