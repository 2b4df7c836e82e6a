- en: >-
    retry, retries, retry storm, how many times to retry, timeout value, read timeout, connect timeout,
    exponential backoff, jitter, circuit breaker, Resilience4j, cascading failure, slow downstream service,
    external API is slow, made the outage worse, never recovers, amplify, overload, load shedding, retry budget,
    each layer retries, fail fast, hiccup became a long outage, kept trying again, how long to wait before giving up,
    @Retryable, Spring Retry, RetryTemplate, maxAttempts, attempts, resend, traffic tripled, knocked over again,
    Feign retryer, failed requests sent again, try again, stays overloaded, brief glitch, wait between attempts,
    all clients at once, waiting room, virtual queue, ticketing
  ko: >-
    재시도, 리트라이, 재시도 폭풍, 몇 번, 타임아웃 몇 초, 타임아웃 설정, 지수 백오프, 지터, 서킷 브레이커,
    서킷브레이커, 연쇄 장애, 장애 전파, 외부 API가 느려지면, 같이 느려, 장애가 더 커져, 회복이 안 돼, 과부하, 증폭,
    다시 호출, 장애가 더 커졌, 몇 번 재호출, 재시도 횟수, 재시도 간격, 재요청, 실패하면 다시 보내, 곧바로 다시 요청,
    쉬었다가, 살아나자마자 다시 죽어, 한꺼번에 또 요청, 대기실, 접속 대기열, 티켓팅
  terms: >-
    throughput, traffic spike, retry storm, retry, backoff, timeout, circuit breaker, load shedding, waiting room,
    service mesh
  related: rate limit

- symptoms: |
    504 Gateway Time-out
    504 Gateway Timeout
    Gateway Timeout
    HTTP/1.1" 504
    upstream timed out * reading response header from upstream
    Read timed out
    ReadTimeoutException
    BulkheadFullException

- faq: circuit-breaker
  symptoms: |
    CallNotPermittedException
    does not permit further calls
