- en: >-
    TCP connection cost, three-way handshake, 3-way, 4-way close, SYN, TLS handshake,
    opening a new connection for every request, expensive, overhead, round trips, first request is slow,
    connection setup, far away region, overseas, TIME_WAIT, ephemeral ports, run out of ports, port exhaustion,
    Cannot assign requested address, sockets pile up, new client each call, HTTPS connect takes hundreds of ms,
    half-open connection, SYN-ACK
  ko: >-
    TCP 연결 비용, 핸드셰이크, 핸드쉐이크, 쓰리웨이, 3웨이, 매번 새로 연결, 요청마다 연결, 연결 맺는, 커넥션 생성 비용,
    비싸다, 오버헤드, 왕복, 첫 요청만 느려, 해외 리전, 타임웨이트, 포트 고갈, 포트 부족, 소켓이 쌓여,
    HTTPS 접속하는 데 오래, 첫 호출만 느려요
  terms: handshake, port exhaustion, RTT, connection
  related: packet loss

- faq: kernel-tuning
  symptoms: |
    Cannot assign requested address
    EADDRNOTAVAIL
