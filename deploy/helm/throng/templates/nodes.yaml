{{- $name := include "throng.name" . }}
{{- $peers := list }}
{{- $join := list }}
{{- range list 1 2 3 }}
{{- $address := printf "%s-%d.%s-peers.%s.svc.%s.:4401" $name . $name $.Release.Namespace $.Values.clusterDomain }}
{{- $peers = append $peers (printf "%d=%s" . $address) }}
{{- $join = append $join $address }}
{{- end }}
{{- /* Three nodes found the cluster. The others join it, so they have another argument. */}}
{{- $sets := list (dict "name" $name "part" "founder" "first" 1 "count" 3 "flag" (print "--peers=" (join "," $peers))) }}
{{- if gt (int .Values.nodes) 3 }}
{{- $added := dict "name" (print $name "-added") "part" "added" "first" 4 "count" (sub .Values.nodes 3) }}
{{- $sets = append $sets (set $added "flag" (print "--join=" (join "," $join))) }}
{{- end }}
{{- range $set := $sets }}
{{- with $ }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $set.name }}
  labels: {{- include "throng.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-peers
  replicas: {{ $set.count }}
  ordinals: { start: {{ $set.first }} }
  # No node is ready before the others run.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  {{- if eq $set.part "added" }}
  # Otherwise both sets would restart a node at the same time, and some shards would lose their majority.
  updateStrategy: { type: OnDelete }
  {{- end }}
  selector:
    matchLabels: {{- include "throng.labels" . | nindent 6 }}
      app.kubernetes.io/component: {{ $set.part }}
  template:
    metadata:
      labels: {{- include "throng.labels" . | nindent 8 }}
        app.kubernetes.io/component: {{ $set.part }}
      annotations: {{ merge (dict "checksum/settings" (sha256sum .Values.settings)) .Values.podAnnotations | toJson }}
    spec:
      automountServiceAccountToken: false
      # Their variables, such as THRONG_PORT, would look like settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- if .Values.separateMachines }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "throng.labels" . | nindent 18 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: throng
          image: "{{ required "set image.repository to where you have pushed the image" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          args:
            - serve
            - --config=/etc/throng/settings/throng.toml
            - --data-dir=/var/lib/throng/data
            - --keys=/etc/throng/keys
            - --listen={{ .Values.listenAddress }}:4400
            - --peer-listen={{ .Values.listenAddress }}:4401
            - --ops-listen={{ .Values.listenAddress }}:4402
            - --node-id=$(NODE)
            - --shards={{ int .Values.shards }}
            - {{ $set.flag }}
            - --peer-cert=/etc/throng/keys/node-$(NODE).pem
            - --peer-key=/etc/throng/keys/node-$(NODE)-key.pem
            - --peer-ca=/etc/throng/keys/peer-ca.pem
            {{- if .Values.tlsSecret }}
            - --tls-cert=/etc/throng/tls/tls.crt
            - --tls-key=/etc/throng/tls/tls.key
            {{- end }}
          env:
            - name: NODE
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" }
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          envFrom: {{ toJson .Values.envFrom }}
          ports:
            - { name: clients, containerPort: 4400, protocol: TCP }
            - { name: quic, containerPort: 4400, protocol: UDP }
            - { name: peers, containerPort: 4401, protocol: TCP }
            - { name: operations, containerPort: 4402, protocol: TCP }
          # After a crash, a node first reads its log.
          startupProbe:
            httpGet: { path: /livez, port: operations }
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet: { path: /livez, port: operations }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: operations }
            periodSeconds: 2
            timeoutSeconds: 2
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          {{- $secrets := dict "keys" .Values.keysSecret "tls" .Values.tlsSecret "secrets" .Values.filesSecret }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/throng }
            - { name: tmp, mountPath: /tmp }
            - { name: settings, mountPath: /etc/throng/settings, readOnly: true }
            {{- range $folder, $secret := $secrets }}{{ if $secret }}
            - { name: {{ $folder }}, mountPath: /etc/throng/{{ $folder }}, readOnly: true }
            {{- end }}{{ end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        # 288 is the mode 0440.
        {{- range $folder, $secret := set $secrets "settings" (print $name "-settings") }}{{ if $secret }}
        - { name: {{ $folder }}, secret: { secretName: {{ quote $secret }}, defaultMode: 288 } }
        {{- end }}{{ end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ .Values.storage.size }} }
{{- end }}
{{- end }}
