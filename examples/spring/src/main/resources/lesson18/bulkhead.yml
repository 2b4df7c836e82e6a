# snippet: 18.1
# With virtual threads, Tomcat ignores this and threads.max.
# Put @Bulkhead(name = "orders") on the controller instead.
resilience4j.bulkhead.instances.orders.maxConcurrentCalls: 20
# end snippet
