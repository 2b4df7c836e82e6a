# real: limitForPeriod: 80 ...
# snippet: 18.2
# Put @RateLimiter(name = "shop") on the calling method.
resilience4j.ratelimiter.instances.shop:
  limitForPeriod: 80      # Keep this below the server's capacity.
  limitRefreshPeriod: 1s
  timeoutDuration: 0      # Reject at once. The default waits 5 s.
# end snippet

# real: waitDurationInOpenState: 5s
# snippet: 18.3
# Put @CircuitBreaker(name = "shop") on the calling method.
resilience4j.circuitbreaker.instances.shop:
  waitDurationInOpenState: 5s  # The default is 60s.
  ignoreExceptions:            # Rate limiting is not a failure.
  - io.github.resilience4j.ratelimiter.RequestNotPermitted
# This applies if the method has @Retry(name = "shop").
resilience4j.retry.instances.shop:
  ignoreExceptions:            # Do not retry rejected calls.
  - io.github.resilience4j.circuitbreaker.CallNotPermittedException
  - io.github.resilience4j.ratelimiter.RequestNotPermitted
# end snippet
