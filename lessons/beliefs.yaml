# Common beliefs, in the order in which they are asked. See docs/contributing/beliefs.md.

- id: aof
  verdict: "true"
  run: "#explore=persistence,question=loss&step=tradeoffs"
  watch: "#explore=persistence,question=loss,persistence=rdb,p@71.6s&compare=persistence"
  figures: {rdb: "rdb:lost", both: "both:lost", small: "rdb:size", large: "both:size"}
  expect: ["rdb > 2000", "both <= 200", "large > small"]
  en:
    claim: "Redis can lose data in a failure, so it should both save copies of its data (snapshots) and log its writes (AOF)."
    reason: "With snapshots alone, a power cut loses {rdb} orders, because everything since the last snapshot exists only in memory. The AOF saves new writes to disk once a second, which cuts the loss to {both} orders, but grows the files from {small} to {large}."
    words: "RDB and AOF together, mix RDB and AOF, volatile"
  ko:
    claim: "Redis는 장애 때 데이터를 잃을 수 있으니, 전체 데이터 저장(스냅샷)과 쓰기 기록(AOF)을 함께 써야 한다."
    reason: "스냅샷만 쓰면 마지막 스냅샷 이후의 데이터는 메모리에만 있으므로 정전 때 주문 {rdb}건이 유실됩니다. 새 쓰기를 1초에 한 번 디스크에 기록하는 AOF를 함께 켜면 유실은 {both}건으로 줄지만, 파일은 {small}에서 {large}로 커집니다."
    words: "RDB AOF 혼용, 휘발"

- id: save-rule
  verdict: "false"
  run: "#explore=persistence,persistence=rdb,every=15s,p@42.6s&compare=changes"
  figures:
    one: "changes=1 cache.at_risk_power.peak"
    many: "changes=10000 cache.at_risk_power.peak"
  expect: ["many > one", "one > 3000"]
  en:
    claim: "Redis takes a snapshot after a set time or after a set number of changes, whichever comes first."
    reason: "Redis waits for both, so a rule of 15 s and 10,000 changes takes no snapshot until the time has passed and the changes have been made. Here the changes take longer than 15 s, so a power cut can lose up to {many} orders."
    words: "save rule, save seconds changes, snapshot condition, time or changes"
  ko:
    claim: "Redis는 정해 둔 시간과 변경 건수 중 하나만 채워도 스냅샷을 저장한다."
    reason: "두 조건을 모두 채워야 하므로, 15초와 10,000건으로 정했다면 15초가 지나고 변경도 10,000건이 쌓여야 스냅샷을 저장합니다. 이 실험에서는 변경이 쌓이는 데 15초보다 오래 걸려서, 정전 때 주문이 최대 {many}건 유실될 수 있습니다."
    words: "save 규칙, 스냅샷 조건, 시간 또는 변경 건수"

- id: interval
  verdict: "true"
  run: "#explore=persistence,persistence=rdb,every=60s,p@71.6s&compare=every"
  figures:
    rare-loss: "cache.at_risk_power.peak"
    frequent-loss: "every=1s cache.at_risk_power.peak"
    rare-disk: "redis-1.disk_written"
    frequent-disk: "every=1s redis-1.disk_written"
  expect: ["frequent-loss < rare-loss", "frequent-disk > rare-disk"]
  en:
    claim: "Frequent snapshots add load, and rare snapshots lose more data."
    reason: "If Redis takes a snapshot every second instead of every minute, the most orders that a power cut can lose fall from {rare-loss} to {frequent-loss}. But each snapshot writes all the data again, so in about 70 s Redis writes {frequent-disk} to disk instead of {rare-disk}."
    words: "short snapshot interval, snapshot overhead"
  ko:
    claim: "스냅샷 주기가 짧으면 부하가 커지고, 길면 유실이 커진다."
    reason: "스냅샷을 1분이 아니라 1초마다 저장하면 정전 때 유실될 수 있는 주문은 {rare-loss}건에서 {frequent-loss}건으로 줄어듭니다. 하지만 매번 데이터 전체를 다시 쓰기 때문에 약 70초 동안의 디스크 쓰기량은 {rare-disk}에서 {frequent-disk}로 늘어납니다."
    words: "짧은 스냅샷 주기, 스냅샷 부하"

- id: replica
  verdict: partly
  run: "#explore=replication,question=failover&step=tradeoffs"
  watch: "#explore=replication,question=failover,setup=replica,p@10.5s&compare=setup"
  figures: {alone: "replica:host", sentinel: "sentinel:host", lost: "replica:lost"}
  expect: ["lost == 0", "alone == down", "sentinel < 20s"]
  en:
    claim: "A replica makes Redis highly available."
    reason: "A replica keeps a copy of the data, but it does not replace a dead master by itself, so writes keep failing. If you also run Sentinel, a monitor that makes the replica the new master, writes resume after {sentinel}."
    words: "high availability, HA, replica is enough, clustering"
  ko:
    claim: "레플리카를 두면 Redis의 고가용성이 확보된다."
    reason: "레플리카는 데이터를 복제해 둘 뿐 스스로 마스터가 되지는 않으므로, 마스터가 죽으면 쓰기는 계속 실패합니다. 마스터를 감시하다가 레플리카를 새 마스터로 바꾸는 Sentinel까지 두면 {sentinel} 뒤에 쓰기가 재개됩니다."
    words: "고가용성, HA, 레플리카만 두면, 클러스터링"

- id: polling
  verdict: partly
  run: "#explore=taxi,question=cost&step=tradeoffs"
  watch: "#explore=taxi,question=cost,delivery=poll&compare=delivery"
  figures:
    ws-delay: "ws:delay"
    poll-delay: "poll:delay"
    ws-host: "ws:host"
    poll-host: "poll:host"
    ws-total: "ws:total"
    poll-total: "poll:total"
  expect: ["ws-delay < poll-delay", "ws-host > poll-host", "ws-total < poll-total"]
  en:
    claim: "A WebSocket is faster than polling, but it costs more."
    reason: "It is faster: an update takes {ws-delay}, against {poll-delay} with polling (asking the server every 3 s). Its server costs more, but it sends less data, so if you pay for traffic, 5,000 users cost only {ws-total} a month, against {poll-total} with polling."
    words: "WebSocket is expensive, polling is cheaper"
  ko:
    claim: "웹소켓은 폴링보다 빠르지만 비용이 더 든다."
    reason: "3초마다 서버에 묻는 폴링은 새 값을 받기까지 평균 {poll-delay}가 걸리고, 웹소켓은 {ws-delay}면 되지만 메모리가 더 큰 서버가 필요합니다. 하지만 폴링은 데이터를 더 많이 보내므로, 트래픽 요금까지 내면 사용자 5,000명의 월 비용은 폴링이 {poll-total}, 웹소켓이 {ws-total}입니다."
    words: "웹소켓은 비싸다, 폴링이 더 싸다"

- id: memory
  verdict: "false"
  run: "#explore=websocket,setup=defaults,behavior=idle,many@10s&compare=setup"
  figures:
    each: "@9s chat.memory_per_connection"
    few: "@9s crowd.connections"
    few-ram: "@9s chat.rss"
    many: "crowd.connections"
    many-ram: "chat.rss"
  expect: ["each > 300KB", "few == 2000", "few-ram > 1GiB", "many < 10000", "many-ram > 3.2GiB"]
  en:
    claim: "A 4 GB Spring server has enough memory for 60,000 WebSockets."
    reason: "With Spring's defaults, a connection takes {each} after a long chat, mostly for buffers that compress its messages. The server's memory is nearly full ({many-ram}) with only {many} users."
    words: "30~60KB, 30-60 KB per connection, 50KB, memory per connection, 60,000 connections, 2% of the RAM"
  ko:
    claim: "메모리가 4 GB인 Spring 서버는 웹소켓 6만 개를 받을 수 있다."
    reason: "Spring 기본 설정에서 오래 채팅한 커넥션 하나는 {each}를 차지하며, 대부분은 메시지를 압축하는 데 쓰는 버퍼입니다. 그래서 {many}명만 접속해도 서버의 메모리가 거의 찹니다({many-ram})."
    words: "30~60KB, 50KB, 커넥션당 메모리, 6만 개, 60,000개, 이론상, 메모리 2%"

- id: connections
  verdict: partly
  run: "#explore=websocket,question=chat,online=2000&step=tradeoffs"
  watch: "#explore=websocket,question=chat,online=2000,write=50ms,setup=defaults&compare=setup"
  rows: "defaults"
  figures: {limit: "defaults:limit", slow: "write=50ms defaults:limit"}
  expect: ["limit > 2500", "slow < 1000"]
  en:
    claim: "For any chat service, 1,000 to 2,000 WebSockets are safe on a Spring server with 2 cores and 4 GB."
    reason: "It holds for light work: if each user sends a message every 10 s and saving it takes 10 ms, the default server keeps up with {limit} users. But if saving takes 50 ms, the same server keeps up with only {slow}."
    words: "1,000~2,000 connections, 1000-2000, rule of thumb"
  ko:
    claim: "어떤 채팅 서비스든 코어 2개, 메모리 4 GB인 Spring 서버에 웹소켓 1,000~2,000개는 안전하다."
    reason: "처리가 가벼울 때는 맞는 말이어서, 사용자마다 10초에 한 번 메시지를 보내고 저장에 10 ms가 걸리면 기본 설정의 서버는 {limit}명까지 감당합니다. 하지만 저장에 50 ms가 걸리면 같은 서버가 {slow}명밖에 감당하지 못합니다."
    words: "1,000~2,000개, 1000~2000, 경험칙"

- id: gc
  verdict: "false"
  run: "#explore=websocket,question=gc&step=tradeoffs"
  watch: "#explore=garbage-collection,heap=default"
  figures: {live: "default:share", usual: "default:paused", small: "270m:paused"}
  expect: ["live < 35%", "usual < 1%", "small > 8%"]
  en:
    claim: "Garbage collection (GC) is what limits a 4 GB Spring server to about 2,000 WebSockets."
    reason: "GC becomes expensive when the heap, the memory for Java objects, is nearly full, and 2,000 users take only {live} of the default 1 GiB. The heap must shrink to 270 MiB before GC pauses the same server for {small} of the time."
    words: "GC overhead, garbage collection limits connections"
  ko:
    claim: "4 GB Spring 서버의 웹소켓이 2,000개 정도로 제한되는 것은 가비지 컬렉션(GC) 때문이다."
    reason: "GC는 Java 객체를 담는 메모리인 힙이 거의 찼을 때 부담이 커지는데, 2,000명은 기본 힙 1 GiB의 {live}만 차지합니다. 힙을 270 MiB까지 줄여야 비로소 같은 서버가 전체 시간의 {small}를 GC로 멈춥니다."
    words: "GC 오버헤드, GC 때문에 커넥션 제한"

- id: blocking
  verdict: partly
  run: "#explore=websocket,question=stack&step=tradeoffs"
  watch: "#explore=websocket,question=stack,users=growing,activity=queries,memory=default-heap,stack=tomcat&compare=stack"
  rows: "tomcat,webflux"
  figures:
    tomcat-api: "defaults:busy"
    webflux-api: "webflux:busy"
    tomcat-db: "defaults:database"
    webflux-db: "webflux:database"
  expect: ["webflux-api > tomcat-api", "webflux-db ~= tomcat-db", "tomcat-db < 300"]
  en:
    claim: "Blocking I/O limits the connections, so a non-blocking server holds more users."
    reason: "If each message waits for an external API, Tomcat runs out of threads at {tomcat-api} active users, whereas non-blocking WebFlux needs no thread to wait, and serves {webflux-api}. If the messages wait for a database instead, even WebFlux stops at {webflux-db} users, as Tomcat does, because both have only 10 database connections."
    words: "blocking I/O, non-blocking holds more, thread per connection"
  ko:
    claim: "블로킹 I/O가 커넥션 수를 제한하므로 논블로킹으로 바꾸면 더 많은 사용자를 받을 수 있다."
    reason: "메시지마다 외부 API를 기다린다면 Tomcat은 활성 사용자 {tomcat-api}명에서 스레드가 바닥나지만, 논블로킹인 WebFlux는 기다리는 동안 스레드를 쓰지 않아 한계가 {webflux-api}입니다. 하지만 DB를 기다린다면 둘 다 DB 커넥션이 10개뿐이어서, WebFlux도 Tomcat처럼 {webflux-db}명이 한계입니다."
    words: "블로킹 I/O, 논블로킹이면 더 많이, 커넥션당 스레드"

- id: handshake
  verdict: partly
  run: "#explore=keep-alive,protocol=http,keepalive=off&compare=keepalive"
  watch: "#explore=keep-alive,protocol=http,keepalive=off,close=app&compare=close"
  figures: {fresh: "visitor.latency_sum", shared: "keepalive=on visitor.latency_sum"}
  # Five requests and five handshakes take ten round trips, which leaves no time for closing.
  expect: ["fresh ~= 1s", "shared ~= 600ms"]
  en:
    claim: "Both opening and closing a TCP connection slow down a request."
    reason: "Opening a connection costs one round trip to the server, so five plain HTTP requests take {fresh} on new connections, but only {shared} if they share one. Closing adds no delay, because it happens after the client has received its response."
    words: "3-way handshake, 4-way handshake, closing overhead"
  ko:
    claim: "TCP는 연결할 때(3-way handshake)와 끊을 때(4-way handshake) 모두 요청을 지연시킨다."
    reason: "연결을 맺으려면 서버까지 한 번 왕복해야 하므로, 암호화하지 않은 HTTP 요청 5개는 매번 새로 연결하면 {fresh}가 걸리고 커넥션 하나를 재사용하면 {shared}가 걸립니다. 연결 종료는 클라이언트가 응답을 받은 뒤에 일어나므로 요청을 늦추지 않습니다."
    words: "3-way 핸드셰이크, 4-way 핸드셰이크, 연결 종료 오버헤드"

- id: stateless
  verdict: "false"
  run: "#explore=keep-alive,keepalive=on&compare=keepalive"
  figures:
    connections: "visitor.connects"
    shared: "visitor.latency_sum"
    fresh: "keepalive=off visitor.latency_sum"
  expect: ["connections == 1", "shared < fresh"]
  en:
    claim: "HTTP is stateless, so every request needs a new connection."
    reason: "Stateless means that each request carries everything that the server needs, and it says nothing about the connection. Five requests take {shared} over one connection, but {fresh} over new ones, because HTTPS adds a second round trip to each opening."
    words: "is HTTP stateless, connectionless"
  ko:
    claim: "HTTP는 무상태(stateless)라서 요청마다 연결을 새로 맺어야 한다."
    reason: "무상태란 서버에 필요한 정보를 요청마다 모두 담아 보낸다는 뜻이며, 커넥션과는 관계가 없습니다. HTTPS는 연결할 때 왕복이 한 번 더 필요해서 요청 5개를 매번 새로 연결하면 {fresh}가 걸리지만, 커넥션 하나로 보내면 {shared}면 됩니다."
    words: "무상태, 스테이트리스, 비연결성"

- id: header
  verdict: "false"
  run: "#explore=keep-alive,keepalive=header&compare=keepalive"
  figures:
    with: "visitor.latency_sum"
    without: "keepalive=on visitor.latency_sum"
    connections: "keepalive=on visitor.connects"
  expect: ["connections == 1", "with ~= without"]
  en:
    claim: "HTTP/1.1 reuses a connection only if you send the Keep-Alive header."
    reason: "That was true of HTTP/1.0, but HTTP/1.1 keeps a connection open unless one side asks to close it. Five requests share one connection either way, and take {with} with the header and {without} without it."
    words: "must send Connection: keep-alive, HTTP/1.0"
  ko:
    claim: "HTTP/1.1에서는 Keep-Alive 헤더를 직접 보내야 커넥션이 재사용된다."
    reason: "HTTP/1.0에서는 그랬지만, HTTP/1.1은 어느 한쪽이 닫자고 하지 않는 한 커넥션을 유지합니다. 요청 5개는 어느 경우든 커넥션 하나를 쓰며, 헤더를 보내면 {with}, 보내지 않아도 {without}가 걸립니다."
    words: "Connection: keep-alive 직접 설정, HTTP/1.0"

- id: http3
  verdict: "true"
  run: "#explore=keep-alive,keepalive=on,protocol=http3&compare=protocol"
  figures:
    http3: "visitor.latency_sum"
    http2: "protocol=http2 visitor.latency_sum"
    http3-connections: "visitor.connects"
    http2-connections: "protocol=http2 visitor.connects"
  expect: ["http2-connections == 1", "http3-connections == 1", "http3 ~= 600ms", "http2 ~= 700ms"]
  en:
    claim: "HTTP/2 and HTTP/3 keep their connections open without a Keep-Alive header."
    reason: "Both versions keep a connection open by default, so they need no header for it. In this run, each sends all five requests over one connection."
    words: "keep-alive in HTTP/2, keep-alive in HTTP/3"
  ko:
    claim: "HTTP/2와 HTTP/3는 Keep-Alive 헤더 없이도 연결을 유지한다."
    reason: "두 버전 모두 기본적으로 커넥션을 유지하므로 헤더가 필요 없습니다. 이 실험에서도 각각 요청 5개를 커넥션 하나로 보냅니다."
    words: "HTTP/2의 Keep-Alive, HTTP/3의 Keep-Alive"

- id: spof
  verdict: "true"
  run: "#explore=spof&step=tradeoffs"
  watch: "#explore=spof,servers=two,1@10.5s&compare=balancers"
  figures:
    balancer: "servers:balancer"
    redis: "servers:redis"
    mysql: "servers:mysql"
    spare-balancer: "database:balancer"
    spare-redis: "database:redis"
    recovery: "database:mysql"
    single: "single:cost"
    double: "database:cost"
  expect: ["balancer == down", "redis == down", "mysql == down", "spare-balancer <= recovery", "spare-redis <= recovery", "recovery < 20s", "double > single"]
  en:
    claim: "Any essential component without a spare is a single point of failure."
    reason: "Even with two chat servers, the whole service stops when the only load balancer, Redis or MySQL fails. If each of the four has a spare that replaces it automatically, the service recovers within {recovery}, but it costs {double} a month instead of {single}."
    words: "no redundancy, without a spare"
  ko:
    claim: "꼭 필요한 구성 요소를 이중화하지 않으면 그곳이 단일 장애 지점(SPOF)이 된다."
    reason: "채팅 서버가 두 대여도 하나뿐인 로드 밸런서, Redis, MySQL 중 하나가 죽으면 서비스 전체가 멈춥니다. 네 가지 모두 예비 서버로 자동 전환되게 하면 {recovery} 안에 복구되지만, 월 비용은 {single}에서 {double}로 늘어납니다."
    words: "이중화하지 않으면, 예비 서버"
