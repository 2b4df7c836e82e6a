- table: taxi/main
  cues: >-
    long poll|short poll|롱폴링|숏폴링, poll|폴링|SSE|server-sent events+$socket|push|interval|second|real-time|$server|
    $versus|푸시|주기|실시간|초, location|position|map|위치+live|real-time|$socket|poll|실시간|폴링, every few seconds|
    초마다+$request|ask|조회, $socket+every+second+ask|$request, real-time|실시간+$socket+need|always|꼭|무조건|굳이,
    driver|rider|taxi|기사|라이더|택시+location|위치, every+second+ask|refresh|check|poll+$server|$request|status,
    초마다|초에 한 번+새로고침|확인|물어, driver|courier|rider|배달+map|where|지도

- cues: >-
    proxy_read_timeout, $socket+$balancer|60|idle|minute|1분+$dropped|$timeout, $socket+nginx+proxy|upgrade|프록시|
    설정, $socket+reconnect|재연결+backoff|백오프|$restart
  en: >-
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
