# Prometheus with rules, and its Alertmanager.
services:
  shop:
    image: example/shop
    ports: ["8080:8080"]
  prometheus:
    image: prom/prometheus:v2.50.0
    volumes: ["./prometheus/:/etc/prometheus/"]
  alertmanager:
    image: prom/alertmanager:v0.27.0
    volumes: ["./alertmanager/:/etc/alertmanager/"]
