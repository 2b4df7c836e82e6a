# snippet: 25.2
# Append this to application.yml or .properties, for all profiles.
---
# A LettuceConnectionFactory bean of your own ignores this.
# By default, tryAcquire blocks for 60 s while Redis is down.
spring.data.redis.timeout: 200ms
# end snippet
