# snippet: 16.3
# Append this to application.yml or .properties, for all profiles.
---
# A DataSource bean of your own may ignore Hikari's keys.
# Both values are in milliseconds.
spring.datasource.hikari.connection-timeout: 3000
spring.datasource.hikari.leak-detection-threshold: 10000
# By default a request keeps its connection until it ends.
spring.jpa.open-in-view: false
# end snippet
