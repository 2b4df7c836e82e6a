# snippet: 06.2
# Append this to application.yml or .properties, for all profiles.
---
# A LettuceConnectionFactory bean of your own ignores this.
# Blocking reads, such as BLPOP, need a longer timeout.
# In a chat, this timeout turns a delay into silent loss,
# unless the clients fetch gaps.
spring.data.redis.timeout: 1s
# By default, Lettuce does not refresh its slot map periodically.
spring.data.redis.lettuce.cluster.refresh.period: 5s
# Boot 3 and 4.0. From 4.1 on, adaptive refresh is the default.
spring.data.redis.lettuce.cluster.refresh.adaptive: true
# end snippet
