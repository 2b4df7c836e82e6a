- id: header
  tour: story
  table: keep-alive/reuse
  en:
    question: "What is the Keep-Alive header, and must we send it?"
    conclusion: "The Keep-Alive header announces how long a server keeps an idle connection open for reuse, and clients need not send it because HTTP/1.1 reuses connections by default."
    fix: "Share one HTTP client, and set its idle limit with `maxIdleTime`."
    words: "Connection: keep-alive, persistent connection, HTTP keep-alive, timeout=60, on by default, HTTP/1.0, set explicitly, header meaning, what is keep-alive, HTTP 1.0 vs 1.1, purpose of the Keep-Alive header"
  ko:
    question: "Keep-Alive 헤더는 무엇이고, 꼭 보내야 하나요?"
    conclusion: "Keep-Alive 헤더는 서버가 재사용할 유휴 커넥션을 얼마나 유지하는지 알리는 헤더이며, HTTP/1.1은 기본으로 커넥션을 재사용하므로 클라이언트가 보낼 필요는 없습니다."
    fix: "HTTP 클라이언트 하나를 공유하고, `maxIdleTime`으로 유휴 타임아웃을 설정하세요."
    words: "Keep-Alive 헤더란, HTTP keep-alive, Connection: keep-alive, 지속 연결, 킵얼라이브, 기본 동작, HTTP/1.0, 헤더 명시, 헤더 의미, 킵얼라이브란, HTTP 1.0과 1.1의 차이, Keep-Alive 헤더의 역할"

- id: reuse
  tour: story
  table: keep-alive/reuse
  en:
    question: "What do we gain by reusing HTTP connections?"
    conclusion: "Every new HTTPS connection over TCP spends at least two round trips on handshakes, so reuse saves that time on each later request, and saves ports too."
    fix: "Share one client and its connection pool, such as a single `WebClient`, instead of creating a pool for each call."
    words: "connection reuse, web server closes after each response, wait for the next request, new connection per request, keep-alive benefit, HTTP client pool, how much faster, keep-alive off, new client each call, reconnect overhead, new connection for every request, benefit of keep-alive, why use keep-alive, connectionless, first call slow and later ones fast, first call to an external API"
  ko:
    question: "HTTP 커넥션을 재사용하면 무엇이 좋아지나요?"
    conclusion: "새 HTTPS 커넥션은 TCP와 TLS 핸드셰이크에 왕복 2번 이상을 쓰므로, 재사용하면 이후 요청마다 그 시간을 줄이고 포트도 아낍니다."
    fix: "호출마다 풀을 만들지 말고 `WebClient` 하나와 그 커넥션 풀을 공유하세요."
    words: "커넥션 재사용, 요청마다 새 연결, keep-alive 장점, HTTP 커넥션 풀, 얼마나 빨라지나, keep-alive 끄면, 매번 클라이언트 생성, 연결 오버헤드, 매번 새로 연결하는 비용, 호출할 때마다 연결 새로 맺어서 느림, keep-alive를 쓰는 이유, 비연결성, 첫 요청만 느림, 두 번째 요청부터 빠름, 외부 API의 첫 호출"

- id: idle-race
  tour: story
  table: keep-alive/reuse
  en:
    question: "Why does a reused HTTP connection sometimes fail after a pause?"
    conclusion: "A request fails if the client reuses an idle connection just as the server's keep-alive timeout closes it, so the client must drop idle connections first."
    fix: "Set the client's `maxIdleTime` below the idle timeout of the server and any load balancer, such as 15 s for 60 s."
    words: "connection reset by peer, PrematureCloseException, NoHttpResponseException, intermittent error, idle timeout, keep-alive timeout value, stale connection, client or server longer, first request after idle fails, occasional 502 or reset"
  ko:
    question: "재사용한 HTTP 커넥션에서 왜 가끔 요청이 실패하나요?"
    conclusion: "서버가 keep-alive 타임아웃으로 유휴 커넥션을 닫는 순간 그 커넥션을 재사용하면 요청이 실패하므로, 클라이언트가 먼저 유휴 커넥션을 정리해야 합니다."
    fix: "클라이언트의 `maxIdleTime`을 서버와 로드 밸런서의 유휴 타임아웃보다 짧게 두세요(서버가 60초라면 15초)."
    words: "connection reset, PrematureCloseException, 간헐적 에러, 유휴 타임아웃, keep-alive 타임아웃 설정, 끊긴 커넥션, 한동안 쉬다가 호출, 어느 쪽을 길게, 한참 뒤 첫 요청 실패"

- id: port-exhaustion
  tour: story
  table: keep-alive/reuse
  en:
    question: "Why do TIME_WAIT sockets pile up until we run out of ports?"
    conclusion: "Each connection that a client closes keeps its port in TIME_WAIT for 60 s, so opening one for every request exhausts the ports under load."
    fix: "Reuse connections through one shared keep-alive pool, because restarting the app frees no ports."
    words: "port exhaustion, ephemeral ports, Cannot assign requested address, too many TIME_WAIT, what is TIME_WAIT, outbound calls fail, local ports, short-lived connections, thousands of TIME_WAIT sockets"
  ko:
    question: "TIME_WAIT 소켓은 왜 쌓이고, 포트는 왜 고갈되나요?"
    conclusion: "클라이언트가 닫은 커넥션은 60초 동안 TIME_WAIT 상태로 포트를 차지하므로, 요청마다 커넥션을 새로 맺으면 부하가 높을 때 포트가 고갈됩니다."
    fix: "앱을 재시작해도 포트는 풀리지 않으므로 keep-alive 풀 하나를 공유해 커넥션을 재사용하세요."
    words: "포트 고갈, 임시 포트, Cannot assign requested address, 타임웨이트, TIME_WAIT란, 외부 API 대량 호출, 로컬 포트 부족, 포트가 바닥"

- id: handshake
  tour: handshake
  en:
    question: "What is the TCP 3-way handshake, and what does it cost?"
    conclusion: "TCP opens a connection with SYN, SYN-ACK and ACK, so a new connection costs one round trip (RTT) before its first request can be sent."
    fix: "Reuse connections with keep-alive, especially to distant servers."
    words: "three-way handshake, SYN-ACK, establish a TCP connection, round trip, RTT, connection setup, expensive to connect, distant server, cost of a TCP connection, how TCP connects, open a TCP connection, why not 2-way"
  ko:
    question: "TCP 3-way 핸드셰이크는 무엇이고, 비용은 얼마나 되나요?"
    conclusion: "TCP는 SYN, SYN-ACK, ACK를 주고받아 커넥션을 맺으므로, 새 커넥션은 첫 요청을 보내기 전에 왕복 시간(RTT)이 한 번 더 듭니다."
    fix: "특히 서버가 멀리 있다면 keep-alive로 커넥션을 재사용하세요."
    words: "3-way handshake, SYN-ACK, TCP 연결 과정, 왕복 시간, RTT, 연결 수립, 연결 비용, 쓰리웨이, TCP 연결을 맺는 순서, TCP 연결 수립 과정, 3단계"

- id: tls-cost
  tour: handshake
  en:
    question: "How much latency does the TLS handshake add?"
    conclusion: "On top of TCP's round trip, a new connection needs one more for TLS 1.3 or two for TLS 1.2, so its first request is the slowest."
    fix: "Enable `TLSv1.3` in `ssl_protocols`, and reuse connections so that only the first request pays."
    words: "HTTPS slower than HTTP, SSL handshake, TLS 1.2 vs 1.3, TLS round trips, first HTTPS request slow, TLS overhead, 1-RTT, HTTPS latency"
  ko:
    question: "TLS 핸드셰이크는 지연 시간을 얼마나 늘리나요?"
    conclusion: "새 커넥션은 TCP의 왕복 1번에 더해 TLS 1.3에서는 1번, TLS 1.2에서는 2번을 더 왕복하므로 첫 요청이 가장 느립니다."
    fix: "`ssl_protocols`에서 `TLSv1.3`을 켜고, 첫 요청만 비용을 내도록 커넥션을 재사용하세요."
    words: "HTTPS가 느린 이유, SSL 핸드셰이크, TLS 1.2와 1.3 차이, TLS 왕복 횟수, 첫 HTTPS 요청만 느림, TLS 오버헤드, 1-RTT, HTTPS 지연, HTTPS 첫 요청이 느림"

- id: header-speed
  tour: keep-alive
  table: keep-alive/reuse
  en:
    question: "Why did adding Connection: keep-alive make nothing faster?"
    conclusion: "HTTP/1.1 already reuses a connection without any header, so sending `Connection: keep-alive` saves no time and does not extend the server's idle timeout."
    fix: "Check that your calls share one connection pool, and set `maxIdleTime` below the server's idle timeout."
    words: "header has no effect, added the header, same latency, no difference, header ignored, no speedup, with or without the header, still slow, added the header but no difference"
  ko:
    question: "Connection: keep-alive를 추가했는데 왜 빨라지지 않나요?"
    conclusion: "HTTP/1.1은 헤더 없이도 이미 커넥션을 재사용하므로, `Connection: keep-alive`를 보내도 빨라지거나 서버의 유휴 타임아웃이 늘어나지 않습니다."
    fix: "호출이 커넥션 풀 하나를 공유하는지 확인하고, `maxIdleTime`을 서버의 유휴 타임아웃보다 짧게 두세요."
    words: "헤더 효과 없음, 헤더를 넣어도, 속도 그대로, 차이가 없음, 헤더 무시, 개선 안 됨, 헤더 유무, 여전히 느림, 헤더를 넣어도 그대로"

- id: nginx-upstream
  product: $nginx
  run: none
  drill: reuse
  en:
    question: "Why does nginx not reuse its upstream connections?"
    conclusion: "Before `1.29.7`, nginx sends upstream requests as HTTP/1.0 and keeps no idle connections by default, so every request pays for a new handshake."
    fix: "Add `keepalive` to the `upstream` block, set `proxy_http_version 1.1`, and clear the `Connection` header."
    words: "upstream keepalive, nginx keep-alive to the backend, proxy_http_version, between nginx and Tomcat"
  ko:
    question: "nginx는 왜 업스트림 커넥션을 재사용하지 않나요?"
    conclusion: "`1.29.7` 미만의 nginx는 기본적으로 업스트림에 HTTP/1.0으로 요청하고 유휴 커넥션을 보관하지 않으므로, 요청마다 핸드셰이크를 다시 합니다."
    fix: "`upstream` 블록에 `keepalive`를 추가하고, `proxy_http_version 1.1`을 설정한 뒤 `Connection` 헤더를 비우세요."
    words: "업스트림 keepalive, nginx와 톰캣 사이, nginx 백엔드 연결 재사용"
