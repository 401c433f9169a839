# Prometheus for a local cluster on the same computer. See docs/operate/server.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

# A copy of infra/monitoring/prometheus/alerts.yml, beside this file. The rules need the names of the jobs and the label
# `node`.
rule_files: [alerts.yml]

scrape_configs:
  - job_name: master
    static_configs:
      - targets: ["127.0.0.1:5000"]
        labels: {node: master-1}

  - job_name: worker
    static_configs:
      - targets: ["127.0.0.1:8000"]
        labels: {node: worker-1}
      - targets: ["127.0.0.1:9001"]
        labels: {node: worker-2}
