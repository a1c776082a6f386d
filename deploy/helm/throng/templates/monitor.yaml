{{- if .Values.serviceMonitor.enabled }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.operationsFrom) }}
{{- fail "serviceMonitor.enabled needs the pods of Prometheus in networkPolicy.operationsFrom" }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "throng.name" . }}-metrics
  labels: {{- include "throng.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "throng.labels" . | nindent 4 }}
  # The pods of jobs have no port with this name.
  ports: [{ name: operations, port: 4402, targetPort: operations, protocol: TCP }]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "throng.name" . }}
  labels: {{- include "throng.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "throng.labels" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
    - port: operations
      interval: 15s
      scheme: https
      tlsConfig:
        serverName: operations.throng.internal
        ca:
          secret: { name: {{ quote .Values.keysSecret }}, key: peer-ca.pem }
      authorization:
        credentials: { name: {{ quote .Values.keysSecret }}, key: ops-read.token }
      # The alert rules and the dashboard expect these labels.
      relabelings:
        - { targetLabel: job, replacement: throng }
        - { targetLabel: cluster, replacement: "{{ .Release.Namespace }}/{{ .Release.Name }}" }
{{- end }}
