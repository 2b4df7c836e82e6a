# Brokers that the file joins, beside some that it does not; a service behind Sentinels.
services:
  mq-1: {image: bitnami/rabbitmq}
  mq-2: {image: bitnami/rabbitmq, environment: [RABBITMQ_CLUSTER_NODE_NAME=rabbit@mq-1]}
  mq-3: {image: rabbitmq, depends_on: [mq-1]}
  zk: {image: zookeeper}
  log-1: {image: bitnami/kafka, environment: [KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181]}
  log-2: {image: bitnami/kafka, environment: [KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181]}
  log-3: {image: bitnami/kafka, environment: [KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181/audit]}
  db: {image: postgres}
  main: {image: redis}
  copy: {image: redis, command: redis-server --replicaof main 6379}
  watch: {image: bitnami/redis-sentinel, scale: 3, environment: [REDIS_MASTER_HOST=main]}
  shop: {image: example/shop, ports: ["80:80"], depends_on: [db, watch, copy]}
  mailer: {image: example/mailer, depends_on: [main, mq-2, db]}
