# The servers of ./start, with the same configuration files.
# This file passes `docker compose config`, but has never run under Docker.
name: outage-chat

# All containers share one loopback interface, so the files' addresses apply.
x-server: &server
  network_mode: service:network

x-redis: &redis
  <<: *server
  image: redis:7.0
  # A failover rewrites the configuration, so each container keeps a copy.
  entrypoint:
    - sh
    - -c
    - '[ -e redis.conf ] || cp /initial.conf redis.conf; exec docker-entrypoint.sh redis-server ./redis.conf "$$@"'
    - sh

x-chat: &chat
  <<: *server
  build: .
  depends_on:
    mysql: {condition: service_healthy}

services:
  # This container only holds the network, so that any server can restart.
  network:
    image: debian:13-slim
    command: [sleep, infinity]
    init: true
    ports: ['127.0.0.1:8080:8080', '127.0.0.1:9090:9090']

  nginx:
    <<: *server
    image: nginx:1.22
    volumes: ['./config/nginx.conf:/etc/nginx/nginx.conf:ro']
    configs: [{source: listen, target: /etc/nginx/listen.conf}]

  chat-1:
    <<: *chat
    command: [--server.port=8081, --spring.application.name=chat-1]

  chat-2:
    <<: *chat
    command: [--server.port=8082, --spring.application.name=chat-2]

  redis-1:
    <<: *redis
    volumes: ['./config/redis-1.conf:/initial.conf:ro', 'redis-1:/data']

  redis-2:
    <<: *redis
    volumes: ['./config/redis-2.conf:/initial.conf:ro', 'redis-2:/data']

  sentinel-1:
    <<: *redis
    command: [--sentinel, --port, '26381']
    volumes: ['./config/sentinel.conf:/initial.conf:ro', 'sentinel-1:/data']

  sentinel-2:
    <<: *redis
    command: [--sentinel, --port, '26382']
    volumes: ['./config/sentinel.conf:/initial.conf:ro', 'sentinel-2:/data']

  sentinel-3:
    <<: *redis
    command: [--sentinel, --port, '26383']
    volumes: ['./config/sentinel.conf:/initial.conf:ro', 'sentinel-3:/data']

  mysql:
    <<: *server
    image: mysql:8.4
    # MySQL would ignore a configuration file from Windows, which is world-writable.
    command: [--bind-address=127.0.0.1, --port=3307, --skip-name-resolve, --loose-mysqlx=OFF, --innodb-flush-log-at-trx-commit=1]
    environment: {MYSQL_RANDOM_ROOT_PASSWORD: 'yes', MYSQL_ROOT_HOST: localhost}
    volumes:
      - ./config/mysql-init.sql:/docker-entrypoint-initdb.d/chat.sql:ro
      - mysql:/var/lib/mysql
    healthcheck:
      test: [CMD, mysql, -h127.0.0.1, -P3307, -uchat, -pchat, -e, SELECT 1]
      interval: 5s
      retries: 60

  prometheus:
    <<: *server
    image: prom/prometheus:v3.16.0
    volumes:
      - ./config/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./config/chat-alerts.yml:/etc/prometheus/chat-alerts.yml:ro

configs:
  # A published port does not arrive on the container's loopback interface.
  listen:
    content: listen 8080;

volumes:
  mysql:
  redis-1:
  redis-2:
  sentinel-1:
  sentinel-2:
  sentinel-3:
