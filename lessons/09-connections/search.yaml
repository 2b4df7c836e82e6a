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

- faq: ports-and-files
  symptoms: |
    Too many open files
    EMFILE
  explain_en: >-
    The process has reached its limit on file descriptors, and each socket uses one. Compare `/proc/PID/limits` with
    `/proc/PID/fd`. Raise the limit (`LimitNOFILE` in systemd), or find the leak if the count only grows.
  explain_ko: >-
    프로세스가 파일 디스크립터 한도에 도달했습니다. 소켓도 하나씩 차지합니다. `/proc/PID/limits`와
    `/proc/PID/fd`를 비교해 한도(systemd의 `LimitNOFILE`)를 높이고, 계속 늘기만 한다면 누수를 찾으세요.

- symptoms: |
    OutOfMemoryError: Java heap space
  explain_en: >-
    The live objects no longer fit into the heap (`-Xmx`, by default a quarter of the memory). Typical causes are a
    leak, a huge query result, an unbounded queue or many connections. `-XX:+HeapDumpOnOutOfMemoryError` shows which
    one it is.
  explain_ko: >-
    살아 있는 객체가 힙(`-Xmx`, 기본값은 메모리의 4분의 1)을 넘었습니다. 누수, 큰 조회 결과, 무제한 큐, 많은 커넥션이 흔한
    원인입니다. `-XX:+HeapDumpOnOutOfMemoryError`로 확인하세요.

- table: websocket/gc
  symptoms: |
    GC overhead limit exceeded
  explain_en: >-
    The JVM spent nearly all its time on garbage collection and freed almost nothing, because live objects fill the
    heap. Find them in a heap dump before you raise `-Xmx`.
  explain_ko: >-
    살아 있는 객체가 힙을 채워, JVM이 거의 모든 시간을 GC에 쓰고도 메모리를 회수하지 못했습니다. `-Xmx`를 높이기 전에 힙
    덤프에서 그 객체를 찾으세요.

- faq: slow-client
  symptoms: |
    SessionLimitExceededException
    Buffer size * bytes for session * exceeds the allowed limit
    Send time * for session * exceeded the allowed limit
  explain_en: >-
    A WebSocket client read more slowly than the server sent, so Spring closed its session at `sendBufferSizeLimit` or
    `sendTimeLimit`. A higher limit keeps more messages in the heap, so let the client reconnect and catch up.
  explain_ko: >-
    WebSocket 클라이언트가 서버의 전송 속도보다 느리게 읽어, Spring이 `sendBufferSizeLimit`나 `sendTimeLimit`에서 세션을
    닫았습니다. 한도를 높이면 힙에 메시지가 더 쌓이므로, 클라이언트가 재접속해 놓친 메시지를 받게 하세요.

- faq: few-threads
  symptoms: |
    unable to create native thread
    unable to create new native thread
  explain_en: >-
    The OS refused another thread, because of a process limit (`ulimit -u`, or a container's `pids.max`) or a lack
    of memory outside the heap. A larger heap does not help. Find the pool that keeps growing in a thread dump.
  explain_ko: >-
    프로세스 수 제한(`ulimit -u`, 컨테이너의 `pids.max`)이나 힙 밖의 메모리 부족으로 OS가 스레드 생성을 거절했습니다.
    힙을 늘려도 소용없습니다. 스레드 덤프에서 계속 커지는 풀을 찾으세요.

- faq: off-heap
  symptoms: |
    OOMKilled
    Out of memory: Killed process
    Out of memory: Kill process
    invoked oom-killer
  explain_en: >-
    The kernel killed a process because its container or host ran out of memory (exit code 137). A JVM logs nothing
    in this case. Its threads, buffers and metaspace count in addition to the heap, so keep `-Xmx` well below the
    limit.
  explain_ko: >-
    컨테이너나 호스트의 메모리가 부족해 커널이 프로세스를 종료했습니다(종료 코드 137). 이때 JVM은 로그를 남기지 못합니다. 힙 외에
    스레드, 버퍼, 메타스페이스도 메모리를 쓰므로 `-Xmx`를 한도보다 충분히 낮게 두세요.
