- id: fixed-address
  act: master
  option: read-from
  en:
    question: "Why is the app still down after Sentinel promoted the replica?"
    conclusion: "Sentinel is not a proxy, so an app with a fixed `spring.data.redis.host` keeps connecting to the dead master, which therefore remains a SPOF."
    fix: "Replace the host with `spring.data.redis.sentinel.master` and `.nodes`, and set `spring.data.redis.lettuce.read-from=upstream`."
    words: "fixed address, hard-coded master IP, spring.data.redis.host, old address, promoted but still failing, Redis still a SPOF, connect directly, which address to use, master's host in the config"
  ko:
    question: "Sentinel이 레플리카를 승격했는데 왜 앱은 계속 실패하나요?"
    conclusion: "Sentinel은 프록시가 아니므로, `spring.data.redis.host`로 주소를 고정한 앱은 죽은 마스터에 계속 접속하고 Redis는 여전히 SPOF로 남습니다."
    fix: "호스트 대신 `spring.data.redis.sentinel.master`와 `.nodes`를 지정하고 `spring.data.redis.lettuce.read-from=upstream`을 설정하세요."
    words: "고정 주소, 마스터 IP 하드코딩, spring.data.redis.host, 예전 주소, 승격됐는데 장애, 여전히 SPOF, 마스터에 직접 접속, 접속 주소, 앱이 죽은 IP로 접속"

- id: health-checks
  act: pair
  en:
    question: "How does a load balancer route around a dead server?"
    conclusion: "Health checks remove a server after consecutive failures, and failed connections are retried on another, but requests that were already sent to it fail."
    fix: "In HAProxy, set `check inter 1s fall 2 rise 2` and `option redispatch 1`, and size the survivor for the whole load."
    words: "health check, detect a dead backend, one of two servers dies, remove from rotation, check interval, redispatch, in-flight requests, unhealthy server, one of two app servers crashes, stop sending traffic to a dead backend"
  ko:
    question: "로드 밸런서는 죽은 서버를 어떻게 피하나요?"
    conclusion: "헬스 체크가 연속으로 실패한 서버는 제외되고 실패한 연결은 다른 서버로 재시도되지만, 이미 그 서버로 보낸 요청은 실패합니다."
    fix: "HAProxy에 `check inter 1s fall 2 rise 2`와 `option redispatch 1`을 설정하고, 남은 서버가 전체 부하를 감당하게 하세요."
    words: "헬스 체크, 죽은 서버 감지, 2대 중 1대 장애, 대상에서 제외, 체크 주기, redispatch, 처리 중이던 요청, 비정상 서버, 헬스 체크가 필요한 이유, 죽은 서버 제외"
