apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "throng.name" . }}
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "throng.nodeLabels" . | nindent 6 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "throng.name" . }}
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "throng.labels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 4400, protocol: TCP }, { port: 4400, protocol: UDP }]
    - from:
        - podSelector:
            matchLabels: {{- include "throng.labels" . | nindent 14 }}
    {{- with .Values.networkPolicy.operationsFrom }}
    - from: {{ toJson . }}
      ports: [{ port: 4402, protocol: TCP }]
    {{- end }}
{{- end }}
