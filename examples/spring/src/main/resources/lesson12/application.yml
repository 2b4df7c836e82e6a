# real: spring.data.redis.sentinel.*
# real: ...lettuce.read-from=upstream
# snippet: 12.3
# Append this to application.yml or .properties, for all profiles.
---
# A LettuceConnectionFactory bean of your own ignores this.
# Use your master's name and your Sentinels, instead of a host.
spring.data.redis.sentinel.master: mymaster
spring.data.redis.sentinel.nodes: s1:26379,s2:26379,s3:26379
# Blocking reads, such as BLPOP, need a longer timeout.
# In a chat, this timeout turns a delay into silent loss,
# unless the clients fetch gaps.
spring.data.redis.timeout: 1s
# Without read-from, Lettuce stays connected to a master that
# lost power. Before Boot 3.5, call readFrom(ReadFrom.UPSTREAM)
# in a LettuceClientConfigurationBuilderCustomizer.
spring.data.redis.lettuce.read-from: upstream
# Rarely, writes then keep failing after the master restarts.
# If "Master is currently unknown" persists, restart the app.
# end snippet
