# real: limitForPeriod: 80 ...
# snippet: 18.2
# Append this to application.yml, or create that file.
---
# Put @RateLimiter(name = "shop") on the calling method.
resilience4j.ratelimiter.instances.shop:
  limitForPeriod: 80      # Keep this below the server's capacity.
  limitRefreshPeriod: 1s
  timeoutDuration: 0      # Reject at once. The default waits 5 s.
# end snippet

# real: waitDurationInOpenState: 5s
# snippet: 18.3
# Append this to application.yml, or create that file.
---
# Put @CircuitBreaker(name = "shop") on the calling method.
resilience4j.circuitbreaker.instances.shop:
  # The default is 60s. Rate limiting and 4xx are not failures.
  waitDurationInOpenState: 5s
  ignoreExceptions:
  - org.springframework.web.client.HttpClientErrorException
  - io.github.resilience4j.ratelimiter.RequestNotPermitted
# With @Retry(name = "shop"), do not retry rejected calls.
resilience4j.retry.instances.shop:
  ignoreExceptions:
  - io.github.resilience4j.circuitbreaker.CallNotPermittedException
  - io.github.resilience4j.ratelimiter.RequestNotPermitted
# end snippet
