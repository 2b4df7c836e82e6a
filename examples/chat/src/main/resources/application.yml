server.address: 127.0.0.1
server.port: 8081
server.shutdown: graceful

spring.datasource.url: jdbc:mysql://127.0.0.1:3307/chat
spring.datasource.username: chat
spring.datasource.password: ${DB_PASSWORD:chat}
spring.sql.init.mode: always
# By default, a query waits forever for a MySQL host that has died.
# These are milliseconds. Keep socketTimeout above your slowest query.
spring.datasource.hikari.data-source-properties.socketTimeout: 5000
spring.datasource.hikari.data-source-properties.connectTimeout: 2000
spring.datasource.hikari.connection-timeout: 3000
# The first connection of a busy JVM can take longer, so retry it.
spring.datasource.hikari.initialization-fail-timeout: 60000

spring.data.redis.sentinel.master: mymaster
spring.data.redis.sentinel.nodes:
  - 127.0.0.1:26381
  - 127.0.0.1:26382
  - 127.0.0.1:26383
# Without a short timeout, a dead Redis blocks every thread. A publish
# that times out is dropped, so clients must fetch gaps.
spring.data.redis.timeout: 1s
# Without read-from, Lettuce stays connected to a master that lost power.
spring.data.redis.lettuce.read-from: upstream

# Unlike /actuator/health, readiness stays up while Redis is down.
management.endpoint.health.probes.enabled: true
management.endpoints.web.exposure.include: health,prometheus
