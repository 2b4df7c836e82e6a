# A Spring service with PgBouncer, a synchronous standby, a cache and a migration.
services:
  proxy:
    image: nginx:1.27
    ports: ["80:80"]
    environment: {APP_HOST: app}
    volumes: ["./templates:/etc/nginx/templates"]
  app:
    image: example/app
    ports: ["8080"]
    deploy:
      replicas: 2
      restart_policy: {condition: on-failure, max_attempts: 3, window: 1m}
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://bouncer:6432/shop?socketTimeout=20
      SPRING_DATASOURCE_HIKARI_MAXIMUM_POOL_SIZE: 5
      spring.datasource.hikari.connection-timeout: 3000
      SPRING_DATASOURCE_PASSWORD: secret-word
      SPRING_CACHE_TYPE: redis
      SPRING_CACHE_REDIS_TIMETOLIVE: 10m
      JAVA_TOOL_OPTIONS: -Xmx256m -Dserver.tomcat.threads.max=50
    depends_on:
      redis: {condition: service_started}
      flyway: {condition: service_completed_successfully}
  flyway: {image: example/schema, depends_on: [db]}
  redis: {image: "redis:7"}
  bouncer:
    image: bitnami/pgbouncer
    environment: {POSTGRESQL_HOST: db, PGBOUNCER_POOL_MODE: transaction, PGBOUNCER_DEFAULT_POOL_SIZE: 8}
  db:
    image: postgis/postgis:16-3.4
    ports: ["5432:5432"]
    command: postgres -c config_file=/etc/postgresql.conf -c max_connections=50 --lock_timeout=2s
    volumes: ["./postgresql.conf:/etc/postgresql.conf"]
  second:
    image: postgis/postgis:16-3.4
    command: bash -c "pg_basebackup -h db -R -D /data && postgres -c hot_standby_feedback=on"
