# The client's own limit for calls that are annotated with @RateLimiter(name = "search").
resilience4j.ratelimiter.instances.search:
  # real: limitForPeriod: 100
  limitForPeriod: 100
  limitRefreshPeriod: 10s
  timeoutDuration: 0
