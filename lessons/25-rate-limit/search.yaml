- table: rate-limit/main
  cues: >-
    rate limit|rate limiter|token bucket|leaky bucket|fixed window|429|limit_req|Bucket4j|처리율 제한|레이트 리미|
    레이트 리밋|속도 제한|토큰 버킷|리키 버킷|누출 버킷|고정 윈도, sliding window|슬라이딩 윈도|이동 윈도+log|counter|
    limit|bucket|로그|카운터|제한|버킷, $request+limit|throttle|cap|restrict|block|제한|차단+per|$user|IP|minute|횟수|
    분당|초당|수, limit|제한|막+per minute|boundary|분당|1분에|경계, $user|bot|봇+too many|flood|abuse|너무 많이|
    과도+$request, bot|scraper|crawler|IP|one client|one customer|one user|봇|크롤러|매크로+$surges|thousand|
    spam+$request|$server, allow|limit|허용+minute|second|분당+slip|got through|통과, quota|쿼터+$user|$request,
    per minute|per second|1분에|분당|초당+allow|at most|허용|까지만

- en: >-
    rate limiter, rate limiting, throttle, requests per minute per user, per IP, quota, 429 Too Many Requests,
    token bucket, leaky bucket, fixed window, sliding window, burst, one client floods our API, abuse, bot, scraper,
    spam, brute force login attempts, cap the calls, Bucket4j, limit_req, API key, calls per second, hammering,
    block excessive requests, count requests, at most ten a minute, allowance, Retry-After, block after five attempts
  ko: >-
    처리율 제한, 레이트 리밋, 리미터, 요청 제한, 호출 횟수 제한, 분당, 초당 몇 번, 사용자별, 스로틀링, 쓰로틀링,
    토큰 버킷, 리키 버킷, 고정 윈도우, 슬라이딩 윈도우, 한 사용자가 너무 많이 호출, 도배, 봇, 매크로, 크롤러, 어뷰징,
    막고 싶어, API 사용량 제한, 과도한 요청 차단, 쿼터, 1분에 몇 개까지만, 횟수 세기, 한도, 로그인 시도 제한,
    분당 5회 넘으면 차단
  terms: rate limit, token bucket, sliding window

- symptoms: |
    429 Too Many Requests
    limiting requests, excess
    RateLimiter * does not permit further calls
