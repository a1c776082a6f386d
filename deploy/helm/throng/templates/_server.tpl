{{/* The spec of a pod with `throng serve`. It takes root, labels, member (the name of its certificate), args and resources. */}}
{{- define "throng.server" -}}
{{- $values := .root.Values -}}
{{ include "throng.pod" .root }}
serviceAccountName: {{ quote $values.serviceAccountName }}
automountServiceAccountToken: false
terminationGracePeriodSeconds: 60
{{- if $values.zones }}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    # Gateways must be able to replace those of a zone that has failed.
    whenUnsatisfiable: {{ ternary "ScheduleAnyway" "DoNotSchedule" (eq .member "gateway") }}
    labelSelector:
      matchLabels: {{- .labels | nindent 8 }}
{{- end }}
containers:
  - name: throng
    image: {{ include "throng.image" .root | quote }}
    args:
      - serve
      - --config=/etc/throng/settings/throng.toml
      - --data-dir=/var/lib/throng/data
      - --keys=/etc/throng/keys
      - --listen={{ $values.listenAddress }}:4400
      - --peer-listen={{ $values.listenAddress }}:4401
      - --ops-listen={{ $values.listenAddress }}:4402
      - --peer-cert=/etc/throng/keys/{{ .member }}.pem
      - --peer-key=/etc/throng/keys/{{ .member }}-key.pem
      - --peer-ca=/etc/throng/keys/peer-ca.pem
      {{- if $values.tlsSecret }}
      - --tls-cert=/etc/throng/tls/tls.crt
      - --tls-key=/etc/throng/tls/tls.key
      {{- end }}
      {{- range .args }}
      - {{ . }}
      {{- end }}
    env:
      - name: NODE
        valueFrom:
          fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" }
      # For commands in `kubectl exec`.
      - { name: THRONG_KEYS, value: /etc/throng/keys }
      {{- if $values.zones }}
      - name: THRONG_ZONE
        valueFrom:
          fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" }
      {{- end }}
      {{- if $values.ingress.host }}
      - { name: THRONG_PROXIES__FORWARDED_FOR, value: {{ toJson $values.ingress.proxies | quote }} }
      {{- end }}
      {{- range $values.env }}
      - {{ toJson . }}
      {{- end }}
    envFrom: {{ toJson $values.envFrom }}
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
    resources: {{ toJson .resources }}
    {{- include "throng.confined" . | nindent 4 }}
    {{- $secrets := dict "keys" $values.keysSecret "tls" $values.tlsSecret "secrets" $values.filesSecret }}
    {{- $_ := set $secrets "settings" (print (include "throng.name" .root) "-settings") }}
    volumeMounts:
      - { name: data, mountPath: /var/lib/throng }
      - { name: tmp, mountPath: /tmp }
      {{- range $folder, $secret := $secrets }}{{ if $secret }}
      - { name: {{ $folder }}, mountPath: /etc/throng/{{ $folder }}, readOnly: true }
      {{- end }}{{ end }}
volumes:
  - { name: tmp, emptyDir: {} }
  {{- if eq .member "gateway" }}
  - { name: data, emptyDir: {} }
  {{- end }}
  # 288 is the mode 0440.
  {{- range $folder, $secret := $secrets }}{{ if $secret }}
  - { name: {{ $folder }}, secret: { secretName: {{ quote $secret }}, defaultMode: 288 } }
  {{- end }}{{ end }}
{{- end }}
