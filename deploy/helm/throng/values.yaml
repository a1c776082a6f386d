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
# Neither can this: the number of nodes with which the cluster has begun. Keep it at 3, except for a restore.
founders: 3
# Nodes with empty volumes wait for `throng restore`.
awaitRestore: false

# Spreads the pods over the zones of the machines. The nodes also spread their replicas if Kubernetes copies the label
# topology.kubernetes.io/zone to pods, as it does from version 1.35.
zones: false

# Processes that hold sessions and store nothing. If there are any, the Service leads only to them.
gateways:
  count: 0
  resources:
    requests: { cpu: "1", memory: 1Gi }
    limits: { memory: 1Gi }

renewal:
  # The Secret with peer-ca.pem, peer-ca-key.pem and ops-read.token. Only this job mounts it. "" turns the job off.
  authoritySecret: throng-authority
  schedule: "17 3 * * *"
  kubectlImage: registry.k8s.io/kubectl:v1.34.1

backup:
  # A prefix in S3, such as s3://backups/throng. The job has the variables in env and envFrom.
  to: ""
  # The Secret whose file `secret` encrypts the backups.
  secret: throng-backup
  schedule: "0 */6 * * *"
  keep: 30d
  # A job fails after this time. Until then, no other one begins.
  hoursMax: 12

# For both jobs.
jobs:
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 1Gi }
  podAnnotations: {}

# An existing account for nodes, gateways and backups, such as one with a role for S3.
serviceAccountName: default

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

# With a host, an Ingress ends TLS. Let its controller pass large bodies and WebSocket. QUIC does not pass it.
ingress:
  host: ""
  className: ""
  tlsSecret: ""
  # The networks of the controller's pods. Whatever connects from there can claim to be any client.
  proxies: []
  annotations: {}

# For the Prometheus Operator.
serviceMonitor:
  enabled: false
  labels: {}

# Only the pods of this release reach the peer port and the operations port.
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
