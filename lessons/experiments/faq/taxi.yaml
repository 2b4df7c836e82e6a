- id: websocket-or-polling
  tour: taxi
  table: taxi/main
  en:
    question: "Should we use WebSockets, polling or server-sent events?"
    conclusion: "Polling costs a full HTTP request each time and is half an interval late on average, whereas a WebSocket pushes each update at once over an open connection."
    fix: "Use a WebSocket for frequent and urgent updates, SSE if only the server sends, and polling if updates may be seconds late."
    words: "WebSocket vs polling, SSE, real-time updates, live location, server push, taxi map, live notifications, why WebSocket for chat, show a driver moving live, SSE vs WebSocket, rather than asking every second, check for updates at intervals, in-app notifications, order status updates"
  ko:
    question: "웹소켓, 폴링, SSE 중 무엇을 써야 하나요?"
    conclusion: "폴링은 매번 HTTP 요청 비용이 들고 평균적으로 주기의 절반만큼 늦지만, 웹소켓은 열린 커넥션으로 변경 사항을 즉시 푸시합니다."
    fix: "잦고 급한 갱신에는 웹소켓을, 서버만 보낸다면 SSE를, 몇 초 늦어도 된다면 폴링을 쓰세요."
    words: "웹소켓 폴링 차이, SSE, 실시간 갱신, 실시간 위치, 서버 푸시, 택시 위치, 실시간 알림, 채팅에 웹소켓 쓰는 이유, 실시간 위치 전달, 채팅에 웹소켓을 쓰는 이유, 주기적으로 조회, 주문 상태 갱신"

- id: cost
  table: taxi/cost
  en:
    question: "What do polling and WebSockets each cost?"
    conclusion: "A WebSocket server needs more RAM for its open connections, but polling sends HTTP headers with every response, so polling can cost more once the traffic is billed."
    fix: "Add up the server and the traffic for your number of users, and poll only if updates may be seconds late."
    words: "WebSocket vs polling cost, server cost of WebSockets, monthly cost, traffic cost, WebSockets cost more than polling, egress"
  ko:
    question: "폴링과 웹소켓은 각각 비용이 얼마나 드나요?"
    conclusion: "웹소켓은 커넥션을 유지하느라 RAM이 더 필요하지만, 폴링은 응답마다 HTTP 헤더를 보내므로 트래픽 요금까지 합치면 폴링이 더 비쌀 수 있습니다."
    fix: "사용자 수에 맞춰 서버 비용과 트래픽 요금을 합산해 보고, 몇 초 늦어도 될 때만 폴링을 쓰세요."
    words: "웹소켓 폴링 비용 비교, 웹소켓 서버 비용, 월 비용, 트래픽 비용, 웹소켓이 폴링보다 비싼지, 웹소켓은 빠르지만 비용이 더 드는지"

- id: what-is-websocket
  tour: taxi
  en:
    question: "What is a WebSocket, and how does it differ from HTTP?"
    conclusion: "A WebSocket begins as one HTTP upgrade request, and after the `101` response, both sides send small frames over the open connection without HTTP headers."
    fix: "Make your proxy pass the `Upgrade` and `Connection` headers, and ping more often than its `proxy_read_timeout`."
    words: "WebSocket handshake, 101 Switching Protocols, Upgrade header, WebSocket vs HTTP, bidirectional, frames, how WebSockets work, WebSocket behind nginx, WebSocket, establish a WebSocket connection, why use WebSockets, server sends data to the client first"
  ko:
    question: "웹소켓은 무엇이고, HTTP와 어떻게 다른가요?"
    conclusion: "웹소켓은 HTTP 업그레이드 요청 하나로 시작하며, `101` 응답 뒤에는 열린 커넥션에서 양쪽이 HTTP 헤더 없이 작은 프레임을 주고받습니다."
    fix: "프록시가 `Upgrade`와 `Connection` 헤더를 전달하게 하고, `proxy_read_timeout`보다 짧은 주기로 핑을 보내세요."
    words: "웹소켓 핸드셰이크, 101 Switching Protocols, Upgrade 헤더, 웹소켓이란, 양방향 통신, 프레임, 웹소켓 동작 원리, nginx 뒤 웹소켓, 웹소켓을 쓰는 이유, 서버가 클라이언트로 먼저 데이터 전송"

- id: nginx-upgrade
  product: $nginx
  run: none
  drill: upgrade
  en:
    question: "Why does a WebSocket fail to connect behind nginx?"
    conclusion: "A WebSocket starts as an HTTP request with `Upgrade`, but nginx does not forward that header by default, so the app rejects the handshake."
    fix: "Pass `Upgrade` and `Connection` with `proxy_set_header`, and before nginx `1.29.7` set `proxy_http_version 1.1`."
    words: "Upgrade header, WebSocket handshake fails with 400, WebSocket through nginx, works directly but not through the proxy, nginx WebSocket config"
  ko:
    question: "nginx 뒤에서는 왜 웹소켓이 연결되지 않나요?"
    conclusion: "웹소켓은 `Upgrade` 헤더가 있는 HTTP 요청으로 시작하는데, nginx가 기본적으로 이 헤더를 전달하지 않아 앱이 핸드셰이크를 거절합니다."
    fix: "`proxy_set_header`로 `Upgrade`와 `Connection` 헤더를 전달하고, nginx `1.29.7` 미만이면 `proxy_http_version 1.1`도 설정하세요."
    words: "업그레이드 헤더, 웹소켓 핸드셰이크 실패, nginx 거치면 웹소켓 안 됨, nginx 웹소켓 설정"
