# snippet: 07.3
# Append this to application.yml or .properties, for all profiles.
---
# Boot 4. Linux resends a lost SYN after 1 s, so allow for that.
spring.http.clients.connect-timeout: 2s
# Set this somewhat above the p99 of the service that you call.
spring.http.clients.read-timeout: 3s
# Boot 3.4 and 3.5 use these keys, which later versions ignore.
spring.http.client.connect-timeout: 2s
spring.http.client.read-timeout: 3s
# Feign reads only its own keys, in milliseconds.
spring.cloud.openfeign.client.config.default.connect-timeout: 2000
spring.cloud.openfeign.client.config.default.read-timeout: 3000
# end snippet
