# real: listener.simple.prefetch=5
# snippet: 13.4
# Append this to application.yml or .properties, for all profiles.
---
# The default of 250 suits only quick messages.
spring.rabbitmq.listener.simple.prefetch: 5
# end snippet
