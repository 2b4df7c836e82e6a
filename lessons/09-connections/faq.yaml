- id: few-threads
  act: fewer
  en:
    question: "How can 200 Tomcat threads serve thousands of connections?"
    conclusion: "Tomcat watches every socket with one poller thread and uses a worker only when a message arrives (I/O multiplexing), so its thread count does not limit connections."
    fix: "Size a chat by `server.tomcat.max-connections`, memory and STOMP's handler threads, instead of `server.tomcat.threads.max`."
    words: "I/O multiplexing, NIO, poller, maxThreads vs maxConnections, only 200 users, threads.max, more sockets than threads, C10K, IO multiplexing"
  ko:
    question: "Tomcat은 스레드 200개로 어떻게 연결 수천 개를 처리하나요?"
    conclusion: "Tomcat은 폴러 스레드 하나로 모든 소켓을 감시하다가 메시지가 올 때만 워커를 쓰므로(I/O 멀티플렉싱), 스레드 수가 연결 수를 제한하지 않습니다."
    fix: "채팅 용량은 `server.tomcat.threads.max`가 아니라 `server.tomcat.max-connections`, 메모리, STOMP 핸들러 스레드로 산정하세요."
    words: "I/O 멀티플렉싱, NIO, 폴러, maxThreads와 maxConnections 차이, 200명만 접속, threads.max, 스레드보다 많은 연결, C10K, IO 멀티플렉싱"

- id: accept-backlog
  act: admission
  en:
    question: "What happens beyond Tomcat's max-connections and accept-count?"
    conclusion: "Tomcat stops accepting, and the kernel queues about `accept-count` more connections and then silently drops each SYN, so new users time out instead of being refused."
    fix: "Keep a third of `server.tomcat.max-connections` free, because a larger `server.tomcat.accept-count` only lets more users wait."
    words: "accept backlog, acceptCount, accept queue overflow, connect hangs, refused or timeout, dropped SYN, no server error, over the connection limit"
  ko:
    question: "Tomcat의 max-connections와 accept-count를 넘으면 어떻게 되나요?"
    conclusion: "Tomcat이 연결 수락을 멈추면 커널은 `accept-count`만큼 더 대기시킨 뒤 SYN을 응답 없이 버리므로, 새 사용자는 거절되는 대신 타임아웃을 겪습니다."
    fix: "`server.tomcat.accept-count`를 늘려도 대기자만 늘어나므로 `server.tomcat.max-connections`의 3분의 1은 여유로 남기세요."
    words: "백로그, acceptCount, accept 큐, 접속이 멈춤, 거절인지 타임아웃인지, SYN 드롭, 서버 에러 없음, 최대 연결 초과"

- id: chat-db-pool
  act: busy-rooms
  option: faster-query
  en:
    question: "Why is the chat still slow after we added handler threads?"
    conclusion: "Slow queries use up the DB connections, so the extra threads can only wait, and messages pile up as soon as they arrive faster than the pool finishes them."
    fix: "Shorten the query first, and raise HikariCP's `maximum-pool-size` only if the database has spare capacity."
    words: "more STOMP threads did not help, chat DB pool, saving messages is slow, chat peak hours, next bottleneck, handlers wait for connections, message insert, slightly more chat load"
  ko:
    question: "핸들러 스레드를 늘렸는데 채팅이 왜 여전히 느린가요?"
    conclusion: "느린 쿼리가 DB 커넥션을 모두 차지하면 늘린 스레드는 기다릴 뿐이고, 풀의 처리량을 넘는 순간부터 메시지가 쌓입니다."
    fix: "쿼리 시간부터 줄이고, DB에 여유가 있을 때만 HikariCP의 `maximum-pool-size`를 늘리세요."
    words: "STOMP 스레드 늘려도, 채팅 DB 풀, 메시지 저장이 느림, 채팅 피크 시간, 다음 병목, 핸들러 커넥션 대기, 메시지 INSERT, 채팅 부하 조금 증가"

- id: ports-and-files
  act: fewer
  en:
    question: "Do ports or open files limit a server's connections?"
    conclusion: "All clients share the server's one port, so 65,535 is not its limit, but each connection needs a file descriptor, and running out causes `Too many open files`."
    fix: "Check `Max open files` in `/proc/PID/limits`, and keep it well above `server.tomcat.max-connections`."
    words: "65535, 65535 ports, 65k limit, WebSocket port limit, too many open files, file descriptors, ulimit, nofile, WebSockets and open files"
  ko:
    question: "포트 수나 파일 디스크립터가 서버의 연결 수를 제한하나요?"
    conclusion: "모든 클라이언트가 서버의 포트 하나를 함께 쓰므로 65,535개는 한계가 아니지만, 연결마다 필요한 파일 디스크립터가 바닥나면 `Too many open files`가 발생합니다."
    fix: "`/proc/PID/limits`에서 `Max open files`를 확인하고, `server.tomcat.max-connections`보다 넉넉하게 두세요."
    words: "65535, 포트 65535개, 웹소켓 포트 한계, 파일 디스크립터, 열린 파일 수, ulimit, nofile"
