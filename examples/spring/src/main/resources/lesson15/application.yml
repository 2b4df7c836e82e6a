# snippet: 15.2
# Append this to application.yml or .properties, for all profiles.
---
# A LettuceConnectionFactory bean of your own ignores this.
# Spring Boot 3+. Lettuce's default command timeout is 60 s.
spring.data.redis.timeout: 500ms
spring.data.redis.connect-timeout: 500ms
# end snippet
