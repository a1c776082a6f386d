{{- if .Values.renewal.authoritySecret }}
{{- $account := print (include "throng.name" .) "-renew" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "throng.name" . }}-renew
  labels: {{- include "throng.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "throng.name" . }}-renew
  labels: {{- include "throng.labels" . | nindent 4 }}
rules:
  - { apiGroups: [""], resources: [secrets], resourceNames: [{{ quote .Values.keysSecret }}], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "throng.name" . }}-renew
  labels: {{- include "throng.labels" . | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $account }} }
subjects: [{ kind: ServiceAccount, name: {{ $account }}, namespace: {{ quote .Release.Namespace }} }]
---
# The certificates go to the Secret, so that pods which start later have them too.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "throng.name" . }}-renew
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  schedule: {{ quote .Values.renewal.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A job that cannot start would otherwise hold up all later ones, and never fail.
      activeDeadlineSeconds: 1800
      backoffLimit: 2
      template:
        metadata:
          labels: {{- include "throng.labels" . | nindent 12 }}
          annotations: {{ toJson .Values.jobs.podAnnotations }}
        spec:
          {{- include "throng.pod" . | nindent 10 }}
          restartPolicy: Never
          serviceAccountName: {{ $account }}
          initContainers:
            - name: issue
              image: {{ include "throng.image" . | quote }}
              args:
                - cluster
                - renew
                - --ops={{ include "throng.name" . }}-ready.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}.
                - --data-dir=/etc/throng
                - --secret-patch=/tmp/patch.json
              resources: {{ toJson .Values.jobs.resources }}
              {{- include "throng.confined" . | nindent 14 }}
              volumeMounts:
                - { name: tmp, mountPath: /tmp }
                - { name: authority, mountPath: /etc/throng/keys, readOnly: true }
          containers:
            - name: store
              image: {{ quote .Values.renewal.kubectlImage }}
              command: [kubectl]
              args: [patch, secret, {{ quote .Values.keysSecret }}, --type=merge, --patch-file=/tmp/patch.json]
              resources: {{ toJson .Values.jobs.resources }}
              {{- include "throng.confined" . | nindent 14 }}
              volumeMounts: [{ name: tmp, mountPath: /tmp }]
          volumes:
            - { name: tmp, emptyDir: { medium: Memory } }
            - { name: authority, secret: { secretName: {{ quote .Values.renewal.authoritySecret }}, defaultMode: 288 } }
{{- end }}
