- table: websocket/chat
  en: >-
    how many WebSockets, ws, sockets, connections per server, 2 cores, 4 GB RAM, concurrent users, maximum,
    only 1,000 or 2,000, memory per idle session, chat server capacity, instance size, open files, 50k,
    a million open connections on a single box, silent users, EC2, t3.medium
  ko: >-
    웹소켓 몇 개까지 연결, 소켓, 동접, 동시 접속, 2코어 4GB, 램 4기가, 최대, 적정 연결 수, 채팅 서버 사양, 스펙,
    세션당 메모리, 켜 놓기만 한 사용자 한 명, 접속자당 자원, WebSocket 얼마까지 버팀, 인스턴스 하나로

- table: websocket/stack
  en: >-
    Netty, Reactor, reactive, non-blocking, Spring MVC or WebFlux, servlet, event loop, thread per request,
    virtual threads, migrate, R2DBC, blocking Java code, long-lived connections, async server
  ko: >-
    톰캣, 웹플럭스, 네티, 논블로킹, 리액티브, 그냥 MVC로, 서블릿, 이벤트 루프, 가상 스레드, 비동기 서버로 갈아탈지,
    블로킹

- en: >-
    how many WebSocket connections, concurrent users, simultaneous, one server can hold, maximum, limit, 10k, 100k,
    65535, 65k ports, C10K, memory per connection, 4 GB, heap, too many open files, file descriptors, ulimit,
    max-connections 8192, thread per connection, 200 threads, Tomcat, Netty, WebFlux, STOMP, idle sockets,
    new users cannot connect, capacity, how many people can stay connected to one server, presence, online status
  ko: >-
    웹소켓 몇 개, 몇 명, 동접, 동시 접속자, 동시 연결, 한 대로, 최대 연결 수, 한계, 버틸, 감당, 수용, 만 명, 10만,
    연결당 메모리, 램 4기가, 파일 디스크립터, 연결마다 스레드, 쓰레드, 톰캣, 네티, 웹플럭스, 더 이상 접속이 안 돼,
    프레즌스, 접속 상태, 온라인 상태
  terms: >-
    WebSocket, C10K, accept queue, thread pool, thread, event loop, garbage collection, out of memory, bottleneck,
    scale up, presence
  related: connection, Little's law

- symptoms: |
    Too many open files
    OutOfMemoryError: Java heap space
    unable to create native thread
