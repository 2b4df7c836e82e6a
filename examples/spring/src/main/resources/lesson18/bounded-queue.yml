# real: threads.max-queue-capacity: 10
# snippet: 18.1
# Append this to application.yml or .properties, for all profiles.
---
# Queue what the server handles in about 100 ms: 10 at 100/s.
server.tomcat.threads.max-queue-capacity: 10
# end snippet
