- id: websocket-or-polling
  tour: taxi
  table: taxi/main
  en:
    question: "Should we use WebSockets, polling or server-sent events?"
    conclusion: "Polling costs a full HTTP request each time and is half an interval late on average, whereas a WebSocket pushes each update at once over an open connection."
    fix: "Use a WebSocket for frequent and urgent updates, SSE if only the server sends, and polling if updates may be seconds late."
    words: "WebSocket vs polling, SSE, real-time updates, live location, server push, taxi map, live notifications, why WebSocket for chat, show a driver moving live"
  ko:
    question: "웹소켓, 폴링, SSE 중 무엇을 써야 하나요?"
    conclusion: "폴링은 매번 HTTP 요청 비용이 들고 평균적으로 주기의 절반만큼 늦지만, 웹소켓은 열린 연결로 변경 사항을 즉시 푸시합니다."
    fix: "잦고 급한 갱신에는 웹소켓을, 서버만 보낸다면 SSE를, 몇 초 늦어도 된다면 폴링을 쓰세요."
    words: "웹소켓 폴링 차이, SSE, 실시간 갱신, 실시간 위치, 서버 푸시, 택시 위치, 실시간 알림, 채팅에 웹소켓 쓰는 이유, 실시간 위치 전달"

- id: what-is-websocket
  tour: taxi
  en:
    question: "What is a WebSocket, and how does it differ from HTTP?"
    conclusion: "A WebSocket begins as one HTTP upgrade request, and after the `101` response, both sides send small frames over the open connection without HTTP headers."
    fix: "Make your proxy pass the `Upgrade` and `Connection` headers, and ping more often than its `proxy_read_timeout`."
    words: "WebSocket handshake, 101 Switching Protocols, Upgrade header, WebSocket vs HTTP, bidirectional, frames, how WebSockets work, WebSocket behind nginx, WebSocket, establish a WebSocket connection"
  ko:
    question: "웹소켓은 무엇이고, HTTP와 어떻게 다른가요?"
    conclusion: "웹소켓은 HTTP 업그레이드 요청 하나로 시작하며, `101` 응답 뒤에는 열린 연결에서 양쪽이 HTTP 헤더 없이 작은 프레임을 주고받습니다."
    fix: "프록시가 `Upgrade`와 `Connection` 헤더를 전달하게 하고, `proxy_read_timeout`보다 짧은 주기로 핑을 보내세요."
    words: "웹소켓 핸드셰이크, 101 Switching Protocols, Upgrade 헤더, 웹소켓이란, 양방향 통신, 프레임, 웹소켓 동작 원리, nginx 뒤 웹소켓"
