# Settings of Kafka that the lab has.
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_NUM_PARTITIONS: 6
      KAFKA_LOG_RETENTION_HOURS: 3
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"
      KAFKA_REPLICA_LAG_TIME_MAX_MS: 10000
