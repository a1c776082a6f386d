{{- $name := include "throng.name" . }}
{{- $peers := list }}
{{- $join := list }}
{{- $founders := int .Values.founders }}
{{- if lt (int .Values.nodes) $founders }}{{ fail "nodes must not be less than founders" }}{{ end }}
{{- if and .Values.awaitRestore (ne (int .Values.nodes) $founders) }}{{ fail "awaitRestore needs as many founders as nodes" }}{{ end }}
{{- range $index, $host := slice (splitList " " (include "throng.hosts" .)) 0 $founders }}
{{- $peers = append $peers (printf "%d=%s:4401" (add1 $index) $host) }}
{{- $join = append $join (print $host ":4401") }}
{{- end }}
{{- /* The first nodes found the cluster. The others join it, so they have another argument. */}}
{{- $sets := list (dict "name" $name "part" "founder" "first" 1 "count" $founders "flag" (print "--peers=" (join "," $peers))) }}
{{- if gt (int .Values.nodes) $founders }}
{{- $added := dict "name" (print $name "-added") "part" "added" "first" (add1 $founders) "count" (sub .Values.nodes $founders) }}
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
      labels: {{- include "throng.nodeLabels" . | nindent 8 }}
        app.kubernetes.io/component: {{ $set.part }}
      annotations: {{ merge (dict "checksum/settings" (sha256sum .Values.settings)) .Values.podAnnotations | toJson }}
    spec:
      {{- if .Values.separateMachines }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "throng.nodeLabels" . | nindent 18 }}
      {{- end }}
      {{- $args := list "--node-id=$(NODE)" (print "--shards=" (int .Values.shards)) $set.flag }}
      {{- if .Values.awaitRestore }}{{ $args = append $args "--await-restore" }}{{ end }}
      {{- $server := dict "root" . "labels" (include "throng.nodeLabels" .) "member" "node-$(NODE)" "args" $args }}
      {{- include "throng.server" (set $server "resources" .Values.resources) | nindent 6 }}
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
