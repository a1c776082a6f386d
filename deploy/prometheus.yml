# An example configuration for Prometheus. docs/operate/monitoring.md explains it.
global:
  scrape_interval: 15s
  # A node whose router loop hangs answers after 2 s.
  scrape_timeout: 10s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # The rules and the dashboard expect this job name, and the label `cluster`.
  - job_name: throng
    # For a node on loopback, leave out these three settings.
    scheme: https
    tls_config: { ca_file: peer-ca.pem, server_name: operations.throng.internal }
    authorization: { credentials_file: ops-read.token }
    static_configs:
      # The operations ports of all nodes and gateways. A host name must be in the node's setting `ops_hosts`.
      - targets: ["10.0.0.11:4402", "10.0.0.12:4402", "10.0.0.13:4402"]
        labels:
          cluster: main
