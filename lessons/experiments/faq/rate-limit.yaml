- id: rate-limiter
  tour: rate-limit
  en:
    question: "How do I limit the number of requests per user?"
    conclusion: "A rate limiter counts each user's requests in a Redis key that expires, and rejects requests beyond the budget until the count restarts."
    fix: "Count with `INCR` on a key with a TTL, and reject the excess with `429` and `Retry-After`."
    words: "rate limiter, rate limiting, throttling, API quota, 429 Too Many Requests, abusive client, requests per user, limit API calls, implement a rate limiter, one client hammers the API, scraper or tenant abuse, what is a rate limiter, why use rate limiting, limit notifications per user"
  ko:
    question: "사용자별 요청 횟수는 어떻게 제한하나요?"
    conclusion: "처리율 제한 장치는 만료되는 Redis 키에 사용자별 요청 수를 세고, 한도를 넘은 요청은 키가 만료될 때까지 거절합니다."
    fix: "TTL을 둔 키를 `INCR`로 세고, 초과한 요청은 `429`와 `Retry-After`로 거절하세요."
    words: "처리율 제한, 레이트 리밋, 스로틀링, API 호출 제한, 429, 과도한 요청, 유저별 횟수 제한, 속도 제한, 처리율 제한 장치 구현, 1분에 5번까지만 허용, 처리율 제한 장치란, 처리율 제한이 필요한 이유, 사용자별 푸시 알림 횟수 제한, 사용자 한 명에게 보내는 푸시 알림"
