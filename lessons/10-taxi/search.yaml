- en: >-
    polling, poll every few seconds, long polling, short polling, WebSocket or polling, SSE, server-sent events,
    server push, real-time updates, live location, driver, rider, map, order status, dashboard, refresh,
    notification badge, keep asking the server, overkill, polling interval, hit the endpoint every 3 seconds,
    setInterval, periodic requests, GPS position, live score, stock ticker, check on a timer,
    checks come back with nothing new, pushed, stay open
  ko: >-
    폴링, 롱폴링, 롱 폴링, 숏 폴링, 몇 초마다 호출, 주기적으로 조회, 계속 물어, 웹소켓이 나을까, 굳이 웹소켓,
    실시간 갱신, 실시간 위치, 라이더, 택시, 지도, 주문 상태, 새로고침, 서버 푸시, 3초마다 API 호출, 찔러, 주기적 요청,
    좌표, 시세
  terms: live location, polling
  related: WebSocket
