# snippet: 09.3
# Append this to application.yml or .properties, for all profiles.
---
server.tomcat.max-connections: 8192
server.tomcat.accept-count: 100
server.tomcat.threads.max: 200
# end snippet

# snippet: 09.4
# Append this to application.yml or .properties, for all profiles.
---
server.tomcat.mbeanregistry.enabled: true
# end snippet
