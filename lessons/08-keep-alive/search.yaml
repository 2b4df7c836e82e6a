- table: keep-alive/reuse
  en: >-
    Connection: keep-alive, same data center, 1 ms round trip, worth it, port exhaustion, TIME_WAIT,
    handshake on every call, HTTP client pool, upstream keepalive, Feign, close after each response, hang up,
    keep it open for the next request, fresh TCP socket per request, OkHttp, Apache HttpClient
  ko: >-
    킵얼라이브, 연결 재사용, 커넥션 재사용, 포트 고갈, 매번 새로 연결, 핸드셰이크, 부를 때마다 새로 접속,
    열어 둔 연결 계속 쓰면, 닫힌 소켓, 포트가 모자라

- table: keep-alive/protocol
  en: >-
    QUIC, UDP, h2, h3, HTTP2, HTTP3, packet loss, lossy mobile network, multiplexing, head-of-line blocking,
    which HTTP version is faster, six connections, many small images, many requests on one connection, weak signal,
    enable h2
  ko: >-
    패킷 손실, 멀티플렉싱, HTTP 버전 차이, h2로 바꾸면, 프로토콜, 이미지가 많은 페이지, 접속 하나에 요청 여러 개,
    6개씩만, 신호가 약한, 패킷이 빠져

- en: >-
    keep-alive header, reuse the connection, persistent connection, keep the connection open, idle timeout,
    idle connection closed, connection reset by peer, prematurely closed, NoHttpResponseException, occasional 502,
    ALB idle timeout, after being idle, HTTP/1.0, HTTP/1.1, HTTP/2, HTTP/3, QUIC, multiplexing, head-of-line blocking,
    pipelining, HTTP version, RestTemplate, WebClient, browser sends only six requests at a time,
    6 connections per host, stalled, images load in turn
  ko: >-
    킵얼라이브, 킵 얼라이브, 헤더, 연결 재사용, 커넥션 재사용, 연결 유지, 유휴, 아이들 타임아웃, 한동안 안 쓰다가,
    커넥션 리셋, 간헐적 502, 가끔 끊겨, HTTP 버전, 멀티플렉싱, 다중화, 퀵, 브라우저 동시 요청 6개, 첫 호출만 느려요,
    두 번째부터 빠른
  terms: keep-alive, head-of-line blocking, TLS, packet loss, gRPC, certificate
  related: RTT

- symptoms: |
    NoHttpResponseException
    Connection prematurely closed BEFORE response
    PrematureCloseException
    header parser received no bytes
    SocketException: Connection reset
    Connection reset by peer
    ECONNRESET
    socket hang up
    Possibly consider using a shorter maxLifetime value
    The last packet successfully received from the server was
    The client was disconnected by the server because of inactivity
    MySQL server has gone away
