rule_files:
  - chat-alerts.yml

scrape_configs:
  - job_name: chat
    metrics_path: /actuator/prometheus
    scrape_interval: 5s
    static_configs:
      # List each chat server, not the load balancer.
      - targets: ['127.0.0.1:8081', '127.0.0.1:8082']
