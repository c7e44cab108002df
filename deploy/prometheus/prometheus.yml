# For the cluster of 'quorate up'.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [../helm/alerts.yml]
scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["127.0.0.1:8000", "127.0.0.1:8001", "127.0.0.1:8002", "127.0.0.1:8003", "127.0.0.1:8004"]
