# docs/operate/install.md has the steps.

image:
  # Required: where you have pushed the image.
  repository: ""
  # By default, the version of the chart.
  tag: ""
  pullSecrets: []

# At least 3. Before you lower it, remove the last nodes with `throng cluster leave`.
nodes: 3
# This cannot change later.
shards: 64

# The Secret with the files of `throng cluster certs --export`. Its certificates last 30 days.
keysSecret: throng-keys
# A Secret of the type kubernetes.io/tls for clients. Without it, end TLS at a proxy and list that in [proxies].
tlsSecret: ""
# A Secret whose files appear in /etc/throng/secrets.
filesSecret: ""

# The contents of throng.toml. Accounts need [accounts] database, and files need [media] store.
settings: ""
# More environment variables, such as the credentials for S3.
env: []
envFrom: []

# "[::]" in a cluster with IPv6.
listenAddress: 0.0.0.0
clusterDomain: cluster.local

service:
  type: ClusterIP
  port: 443
  # UDP on the same port. Not every load balancer can mix it with TCP.
  quic: true
  annotations: {}

# Only the nodes reach the peer port and the operations port.
networkPolicy:
  enabled: true
  # Others that may read status and metrics, such as Prometheus. The entries are those of `from` in a NetworkPolicy.
  operationsFrom: []

storage:
  size: 20Gi
  className: ""

resources:
  requests: { cpu: "1", memory: 2Gi }
  limits: { memory: 2Gi }

# Two nodes on one machine fail together. Set this to false only to try the chart.
separateMachines: true
nodeSelector: {}
tolerations: []
podAnnotations: {}
