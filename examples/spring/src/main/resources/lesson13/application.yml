# snippet: 13.3
# Append this to application.yml or .properties, for all profiles.
---
# Your code must also check each confirm and resend on failure.
spring.rabbitmq.publisher-confirm-type: correlated
# auto (the default) acks after the listener returns.
# It is not RabbitMQ's autoAck, which Spring calls none.
spring.rabbitmq.listener.simple.acknowledge-mode: auto
# end snippet

# Kafka reassigns the partitions of a crashed worker after this time.
spring.kafka.consumer.properties.session.timeout.ms: 10000
