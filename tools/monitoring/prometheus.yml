# An example configuration of Prometheus for a cluster of three nodes.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - /usr/share/paxosstore/monitoring/alerts.yml

scrape_configs:
  # The alert rules and the dashboard depend on this job name and on the label "cluster".
  - job_name: paxosstore
    static_configs:
      # List the host and the metrics_port of each node. Add another such entry for each further cluster.
      - targets: ["10.0.0.1:9001", "10.0.0.2:9001", "10.0.0.3:9001"]
        labels:
          cluster: main
