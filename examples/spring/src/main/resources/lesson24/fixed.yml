# real: default_batch_fetch_size: 100
# snippet: 24.3
# Append this to application.yml or .properties, for all profiles.
---
# Loads lazy associations in batches, with IN
spring.jpa.properties.hibernate.default_batch_fetch_size: 100
# In development: log every statement
logging.level.org.hibernate.SQL: debug
# end snippet
