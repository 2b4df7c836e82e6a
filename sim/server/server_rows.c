/*
 * The tables of the kind `server`: its parameters and its metrics.
 */
#include "sim/kubernetes/fleet.h"
#include "sim/resilience/cure_rows.h"
#include "sim/pool/pool_rows.h"
#include "sim/server/server_state.h"

#include "sim/ledger/ledger.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)
#define TIB     (1ull << 40)

const struct parameter server_parameters[] = {
    [SERVER_STACK] =
        {"stack", UNIT_CHOICE, 0, 0, "custom", "custom|tomcat|netty|node|thread-per-connection",
         true,
         "sets what is not given besides to the figures of a real server: threads, loops, queue, "
         "connections, memory; custom sets nothing",
         "따로 주지 않은 값을 실제 서버에서 잰 값으로 정합니다(스레드, 루프, 대기 줄, 연결, "
         "메모리); "
         "custom은 아무것도 정하지 않습니다"},
    [SERVER_MODEL] = {"model", UNIT_CHOICE, 0, 0, "blocking", "blocking|eventloop", true,
                      "a request holds a thread, or has turns in an event loop",
                      "요청이 스레드를 붙잡거나, 이벤트 루프에서 차례를 얻습니다"},
    [SERVER_MAX_THREADS] = {"maxThreads", UNIT_COUNT, 1, 100000, "200", NULL, true,
                            "model=blocking: threads that work on requests",
                            "model=blocking일 때 요청을 처리하는 스레드 수"},
    [SERVER_CONNECTION_THREADS] =
        {"connection_threads", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
         "model=blocking: each connection has a thread of its own, and no request waits for one",
         "model=blocking일 때 연결마다 스레드가 하나씩 있어서 요청이 스레드를 기다리지 않습니다"},
    [SERVER_LOOPS] = {"loops", UNIT_COUNT, 1, 1024, "2", NULL, true,
                      "model=eventloop: event loops, each a thread of its own",
                      "model=eventloop일 때 이벤트 루프 수; 루프마다 스레드 하나입니다"},
    [SERVER_QUEUE] =
        {"queue", UNIT_COUNT, 0, 100000000, "100", "unlimited=max", true,
         "requests that may wait for a thread or their loop; past it a request gets 503",
         "스레드나 루프를 기다릴 수 있는 요청 수; 넘으면 503을 받습니다"},
    [SERVER_HTTP] = {"http", UNIT_CHOICE, 0, 0, "1.1", HTTP_VERSION_WORDS, true,
                     "the newest HTTP it speaks; it understands the older ones, too",
                     "지원하는 최신 HTTP 버전; 그보다 낮은 버전도 됩니다"},
    [SERVER_TLS] = {"tls", UNIT_CHOICE, 0, 0, "no", TLS_VERSION_WORDS, true,
                    "TLS up to this version; connections without it are answered 400",
                    "이 버전까지의 TLS; TLS 없이 오면 400으로 답합니다"},
    [SERVER_KEEPALIVE_TIMEOUT] = {"keepalive_timeout", UNIT_DURATION, 0, YEAR_NS, "75s", NULL, true,
                                  "an idle connection is closed after this; 0s closes after each "
                                  "answer. nginx 75s, Node 5s, Tomcat 60s (20s in its server.xml)",
                                  "쉬는 연결을 닫기까지의 시간; 0s면 답할 때마다 닫습니다. nginx는 "
                                  "75s, Node는 5s, Tomcat은 60s(함께 오는 server.xml은 20s)"},
    [SERVER_KEEPALIVE_REQUESTS] = {"keepalive_requests", UNIT_COUNT, 1, 1000000000, "1000",
                                   "unlimited=max", true,
                                   "requests on one connection; the last answer closes it. nginx "
                                   "1000, Tomcat 100, Node unlimited",
                                   "연결 하나가 받는 요청 수; 마지막 답과 함께 닫습니다. nginx는 "
                                   "1000, Tomcat은 100, Node는 무제한"},
    [SERVER_MAX_CONNECTIONS] = {"maxConnections", UNIT_COUNT, 1, 10000000, "8192", "unlimited=max",
                                true, "connections it accepts; more wait in the kernel, in silence",
                                "accept하는 연결 수; 더 오면 커널에서 응답 없이 기다립니다"},
    [SERVER_ACCEPT_COUNT] = {"acceptCount", UNIT_COUNT, 0, 1000000, "100", NULL, true,
                             "backlog: connections that may wait for accept",
                             "백로그: accept를 기다릴 수 있는 연결 수"},
    [SERVER_ACCEPT_COST] = {"accept_cost", UNIT_DURATION, 0, YEAR_NS, "0.2ms", NULL, true,
                            "CPU time of accepting a connection",
                            "연결 하나를 받아들이는 CPU 시간"},
    [SERVER_SERVICE] = {"service", UNIT_DURATION, 0, YEAR_NS, "1ms", NULL, true,
                        "CPU time of a request", "요청 하나의 CPU 시간"},
    [SERVER_SERVICE_DISTRIBUTION] = {"service_distribution", UNIT_CHOICE, 0, 0, "constant",
                                     "constant|exponential", true,
                                     "service and external take always this long, or on average",
                                     "service와 external이 늘 이만큼인지, 평균이 이만큼인지"},
    [SERVER_RESPONSE] = {"response", UNIT_SIZE, 0, 1000000000, "200B", NULL, true,
                         "body of an answer", "응답 본문의 크기"},
    [SERVER_EXTERNAL] = {"external", UNIT_DURATION, 0, YEAR_NS, "0ms", NULL, true,
                         "time a request waits for something outside, without CPU",
                         "요청이 바깥의 답을 기다리는 시간; CPU는 쓰지 않습니다"},
    [SERVER_EXTERNAL_BLOCKS] = {"external_blocks", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
                                "that wait, and the one for calls, holds the event loop, too",
                                "그 기다림과 calls의 기다림이 이벤트 루프도 붙잡습니다"},
    [SERVER_CALLS] = {"calls", UNIT_TEXT, 0, 0, "", NULL, true,
                      "databases, stores, servers or balancers that it asks for each request, one "
                      "after the other, after service and external; each calls_... takes one value "
                      "for all, or a list in the same order",
                      "요청마다 service와 external 뒤에 차례로 호출하는 DB, 스토어, 서버, 로드 "
                      "밸런서; calls_... 설정에는 공통 값 하나나 같은 순서의 목록을 씁니다"},
    [SERVER_VIA] =
        {"via", UNIT_TEXT, 0, 0, "", NULL, true,
         "used in place of `calls`, also when both are set: Sentinels, which are asked for the "
         "master at each connection; or nodes of a cluster, which are asked who has which key",
         "`calls` 대신 쓰고, 둘 다 있으면 via를 따릅니다. Sentinel 목록이면 연결할 때마다 마스터를 "
         "묻고, 클러스터 노드 목록이면 키마다 맡은 노드를 물어 압니다"},
    [SERVER_CALLS_OP] = {"calls_op", UNIT_CHOICE, 0, 0, "get",
                         "get|set|incr|" POOL_OP_WORDS "|http", true,
                         "what it asks of a store or a database; get and select, set and update "
                         "stand for each other; a server gets an HTTP GET",
                         "스토어나 DB에 보내는 명령; get과 select, set과 update는 서로 통합니다; "
                         "서버에는 HTTP GET을 보냅니다"},
    [SERVER_CALLS_KEYS] = {"calls_keys", UNIT_COUNT, 1, 1000000000000, "1000", "unique=0", true,
                           "one of k:0 to k:N-1 at random; unique: each write has a key of its own",
                           "k:0부터 k:N-1 가운데 하나; unique면 쓰기마다 새 키"},
    [SERVER_CALLS_VALUE] = {"calls_value", UNIT_SIZE, 0, 536870912, "100B", NULL, true,
                            "size of each value that it writes", "쓰는 값 하나의 크기"},
    [SERVER_CALLS_CONNECTIONS] = {"calls_connections", UNIT_COUNT, 1, 100000, "8", NULL, true,
                                  "connections of the pool; without a free one a call waits. A "
                                  "database has maximumPoolSize, unless this is given",
                                  "커넥션 풀의 연결 수; 빈 연결이 없으면 기다립니다. 따로 주지 "
                                  "않으면 DB에는 maximumPoolSize를 씁니다"},
    [SERVER_CALLS_TIMEOUT] = {"calls_timeout", UNIT_DURATION, US_NS, YEAR_NS, "1s", NULL, true,
                              "how long a call may take, waiting and connecting included; past it "
                              "504. For a database it counts only when it is given",
                              "기다림과 연결까지 합쳐 호출 하나에 주는 시간; 넘으면 504. DB "
                              "호출에는 직접 줬을 때만 적용됩니다"},
    [SERVER_CALLS_OPTIONAL] = {"calls_optional", UNIT_TEXT, 0, 0, "no", NULL, true,
                               "names of calls that a request is answered without when they fail; "
                               "yes: all; no: 502 or 504",
                               "실패해도 정상 응답하는 호출의 이름; yes면 전부, no면 502나 504"},
    [SERVER_NOFILE] = {"nofile", UNIT_COUNT, 16, 1073741816, "1048576", NULL, true,
                       "file descriptors of the process; each connection takes one",
                       "프로세스의 파일 디스크립터 수; 연결마다 하나씩 씁니다"},
    [SERVER_WEBSOCKET] =
        {"websocket", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
         "connections may become WebSockets; no: an upgrade is answered 400",
         "연결을 WebSocket으로 바꿀 수 있습니다; no면 업그레이드에 400으로 답합니다"},
    [SERVER_MESSAGE_COST] = {"message_cost", UNIT_DURATION, 0, YEAR_NS, "10us", NULL, true,
                             "CPU time of a WebSocket message that comes",
                             "받은 WebSocket 메시지 하나의 CPU 시간"},
    [SERVER_DELIVERY_COST] = {"delivery_cost", UNIT_DURATION, 0, YEAR_NS, "7us", NULL, true,
                              "CPU time for each of the room that the message is written to",
                              "방에 있는 한 명에게 메시지를 쓸 때마다 드는 CPU 시간"},
    [SERVER_PING] =
        {"ping", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
         "each WebSocket gets a ping this often; 0s: none, and a dead peer is never "
         "noticed while nothing is sent",
         "WebSocket마다 이 간격으로 ping을 보냅니다; 0s면 보내지 않고, 보낼 것이 없는 동안은 "
         "죽은 상대를 모릅니다"},
    [SERVER_PING_TIMEOUT] = {"ping_timeout", UNIT_FACTOR, FACTOR_ONE / 10, 1000 * FACTOR_ONE, "2.5",
                             NULL, true,
                             "ping intervals without a word before the connection is closed",
                             "아무 말이 없을 때 연결을 닫기까지 기다리는 ping 간격의 배수"},
    [SERVER_SEND_TIMEOUT] = {"send_timeout", UNIT_DURATION, MS_NS, YEAR_NS, "20s", NULL, true,
                             "slow_consumer=block: a write that waits this long closes its "
                             "connection",
                             "slow_consumer=block일 때 이만큼 기다린 쓰기는 그 연결을 닫습니다"},
    [SERVER_SLOW_CONSUMER] =
        {"slow_consumer", UNIT_CHOICE, 0, 0, "block", "block|drop|close|grow", true,
         "who reads too slowly: the write waits, its messages are dropped, it "
         "is closed, or what waits for it grows in the heap",
         "느리게 읽는 상대: 쓰기가 기다리거나, 메시지를 버리거나, 연결을 닫거나, "
         "대기 줄이 힙에서 자랍니다"},
    [SERVER_SEND_BUFFER] = {"send_buffer", UNIT_SIZE, 0, 1000000000000, "64KB", NULL, true,
                            "slow_consumer=drop or close: past this much in the process (the "
                            "high-water mark) it is too slow",
                            "slow_consumer=drop, close일 때 프로세스에 이보다 많이 쌓이면 느리다고 "
                            "봅니다(high-water mark)"},
    [SERVER_CONN_MEMORY] =
        {"conn_memory", UNIT_SIZE, 0, 1000000000, "50KB", NULL, true,
         "heap that an open connection holds; measured: Tomcat 72,671 B, Netty 2,468, Node 2,995, "
         "a thread a connection 22,582 (ws.mem-per-conn)",
         "열린 연결 하나가 붙잡는 힙; 잰 값: Tomcat 72,671 B, Netty 2,468, Node 2,995, 연결마다 "
         "스레드 22,582 (ws.mem-per-conn)"},
    [SERVER_BASE_HEAP] = {"base_heap", UNIT_JVM, 0, TIB, "17MB", NULL, true,
                          "heap without a connection; measured in MiB: Tomcat 16.6, Netty 4.1, "
                          "Node 4.2, threads 1.6 (ws.mem-per-conn)",
                          "연결이 없을 때의 힙; 잰 값(MiB): Tomcat 16.6, Netty 4.1, Node 4.2, "
                          "스레드 1.6 (ws.mem-per-conn)"},
    [SERVER_HEAP] = {"heap", UNIT_JVM, 1 << 20, TIB, "3GiB", NULL, true,
                     "-Xmx: what does not fit beside the live data is an OutOfMemoryError. A JVM "
                     "without -Xmx takes a quarter of the machine's memory",
                     "-Xmx; 살아 있는 데이터 옆에 들어가지 않으면 OutOfMemoryError입니다. -Xmx가 "
                     "없는 JVM은 메모리의 4분의 1을 씁니다"},
    [SERVER_GC] =
        {"gc", UNIT_CHOICE, 0, 0, "g1", "g1|parallel|serial|none", true,
         "how garbage is collected: all threads stand still meanwhile (ws.gc.curve); "
         "none never does",
         "가비지를 치우는 방식; 그동안 모든 스레드가 멈춥니다(ws.gc.curve). none은 치우지 "
         "않습니다"},
    [SERVER_ALLOC] =
        {"alloc", UNIT_SIZE, 0, 1000000000, "20KB", NULL, true,
         "heap that a request or message allocates: garbage when it is done; Tomcat "
         "3 KB a message (ws.cliff.chat)",
         "요청이나 메시지 하나가 쓰는 힙; 끝나면 가비지가 됩니다. Tomcat은 메시지에 3 KB "
         "(ws.cliff.chat)"},
    [SERVER_GC_PAUSE_BASE] = {"gc_pause_base", UNIT_DURATION, 0, YEAR_NS, "17ms", NULL, true,
                              "a full collection stands still for this and gc_pause_per_mb for "
                              "each MiB that lives (ws.gc.serial.model)",
                              "전체 수집이 멈추는 시간의 바탕; 살아 있는 MiB마다 gc_pause_per_mb가 "
                              "더해집니다(ws.gc.serial.model)"},
    [SERVER_GC_PAUSE_PER_MB] =
        {"gc_pause_per_mb", UNIT_DURATION, 0, YEAR_NS, "0.1ms", NULL, true,
         "the more objects, the longer: 0.1 ms for connections of 24 KB, 0.46 ms for small objects "
         "of 2 KB (ws.gc.curve); shared by the collector's threads",
         "객체가 많을수록 깁니다: 24 KB 연결이면 0.1 ms, 2 KB짜리 작은 객체면 0.46 "
         "ms(ws.gc.curve); "
         "수집하는 스레드들이 나누어 합니다"},
    [SERVER_BASE_MEMORY] = {"base_memory", UNIT_SIZE, 0, TIB, "92MiB", NULL, true,
                            "memory of the process besides its heap, without a connection; "
                            "measured in MiB: Tomcat 92, "
                            "Netty 122, Node 56, threads 140 (ws.mem-per-conn)",
                            "연결이 없을 때 프로세스가 힙 말고 쓰는 메모리; 잰 값(MiB): Tomcat 92, "
                            "Netty 122, Node 56, "
                            "스레드 140 (ws.mem-per-conn)"},
    [SERVER_THREAD_MEMORY] =
        {"thread_memory", UNIT_SIZE, 0, 1 << 30, "70KB", NULL, true,
         "memory of a thread: the touched part of its stack and what JVM and kernel keep of it; "
         "the "
         "1 MB of -Xss is only reserved (ws.thread.stack)",
         "스레드 하나의 메모리: 스택에서 실제로 쓴 부분과 JVM·커널의 구조체; -Xss 1 MB는 예약일 "
         "뿐입니다(ws.thread.stack)"},
    [SERVER_STARTUP] = {"startup", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                        "after start, restart or power-on it takes connections this much later",
                        "start, restart, power-on 뒤에 연결을 받기까지 걸리는 시간"},
    [SERVER_SHUTDOWN] =
        {"shutdown", UNIT_CHOICE, 0, 0, "immediate", "immediate|graceful", true,
         "what stop does: ends at once, or accepts nobody and finishes what it has. Spring Boot "
         "has graceful since 3.4; nginx: -s stop, -s quit",
         "stop을 받으면 바로 끝나거나(immediate), 새 연결은 받지 않고 처리 중인 요청을 마칩니다"
         "(graceful). Spring Boot 3.4부터 graceful; nginx는 -s stop과 -s quit"},
    [SERVER_SHUTDOWN_TIMEOUT] = {"shutdown_timeout", UNIT_DURATION, 0, YEAR_NS, "30s", NULL, true,
                                 "shutdown=graceful: what is not finished by then is cut off",
                                 "shutdown=graceful일 때 이때까지 못 마친 요청은 끊습니다"},
    [SERVER_BUS] =
        {"bus", UNIT_TEXT, 0, 0, "", NULL, true,
         "the servers that name the same one share their rooms: a store (Pub/Sub), Sentinels that "
         "know the master, a rabbitmq (a fanout exchange), or a kafka's brokers",
         "같은 버스를 쓰는 서버끼리 방을 함께 씁니다: 스토어(Pub/Sub), 마스터를 아는 Sentinel "
         "목록, rabbitmq(fanout exchange), kafka 브로커 목록"},
    [SERVER_SUBSCRIBE] = {"subscribe", UNIT_TEXT, 0, 0, "", NULL, true,
                          "a connection server hears the bus, and leaves messages to calls=",
                          "커넥션 서버: 버스를 듣기만 하고, 보낼 메시지는 calls=에 맡깁니다"},
    [SERVER_PUBLISH] = {"publish", UNIT_TEXT, 0, 0, "", NULL, true,
                        "a message server gives the messages that it is asked with to the bus",
                        "메시지 서버: 요청으로 받은 메시지를 버스에 발행합니다"},
    [SERVER_SESSIONS] = {"sessions", UNIT_TEXT, 0, 0, "no", NULL, true,
                         "where logins live: no, memory (of this server), a store, or Sentinels "
                         "that know the master; a request whose login is not there gets 401",
                         "로그인 세션을 두는 곳: no, memory(이 서버), 스토어, 또는 마스터를 아는 "
                         "Sentinel 목록; 세션이 없는 "
                         "곳에 온 요청은 401을 받습니다"},
    [SERVER_CALLS_AT_START] =
        {"calls_at_start", UNIT_TEXT, 0, 0, "", NULL, true,
         "whom it asks once when its process starts, and never again; without an answer it exits",
         "프로세스가 켜질 때 한 번만 호출하는 대상; 응답이 없으면 프로세스가 종료됩니다"},
    [SERVER_CACHE] =
        {"cache", UNIT_TEXT, 0, 0, "", NULL, true,
         "a store, or its Sentinels, in front of the first database of calls=: a read looks there "
         "and fills it after a miss, a write deletes its key; a dead one is a miss",
         "calls=의 첫 DB 앞에 두는 스토어나 그 Sentinel: 읽기는 먼저 찾아보고 미스면 채우며, "
         "쓰기는 그 키를 지웁니다; 죽어 있으면 미스입니다"},
    [SERVER_CACHE_TTL] = {"cache_ttl", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                          "how long the cache keeps what it is given; 0s: for ever",
                          "캐시에 넣은 값의 TTL; 0s면 만료되지 않습니다"},
    [SERVER_SINGLE_FLIGHT] =
        {"single_flight", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
         "of its requests that miss the same key one asks, and the others wait for it",
         "같은 키에서 미스가 난 요청 중 하나만 조회하고, 나머지는 그 결과를 기다립니다"},
    [SERVER_COLD] = {"cold", UNIT_PERCENT, 0, 100 * PERCENT_ONE, "0%", NULL, true,
                     "with cache=: share of reads that are for a key which nobody read before",
                     "cache=가 있을 때, 아무도 읽은 적 없는 키를 찾는 읽기의 비율"},
    [SERVER_QUEUE_FULL] =
        {"queue_full", UNIT_CHOICE, 0, 0, "503", "503|close", true,
         "what a request gets when the queue is full: 503, or its connection is closed without an "
         "answer, as Tomcat does",
         "대기 줄이 가득 찼을 때: 503으로 답하거나, Tomcat처럼 응답 없이 연결을 닫습니다"},
    [SERVER_QUEUE_TIMEOUT] =
        {"queue_timeout", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
         "a request that has waited this long for a thread gets 503 and costs no work; 0s: never",
         "스레드를 이만큼 기다린 요청은 처리하지 않고 503으로 답합니다; 0s면 끝까지 기다립니다"},
    [SERVER_CONCURRENCY_LIMIT] =
        {"concurrency_limit", UNIT_COUNT, 1, 100000000, "no", "no=0|gradient2=max", true,
         "requests under way at most; one more gets 503 at once. gradient2 (Netflix): 20 to 200, "
         "lower when answers take 1.5 times as long as usual",
         "동시에 받는 요청 수의 한도; 넘으면 바로 503입니다. gradient2(Netflix)는 20~200 사이에서, "
         "응답이 평소의 1.5배보다 느려지면 한도를 낮춥니다"},
    [SERVER_WARMUP] = {"warmup", UNIT_CHOICE, 0, 0, "no", "no|jvm", true,
                       "jvm: after a start the first request takes 300 times the CPU, the first "
                       "100 about 10 times, the first 1,000 four times; warm after 10,000",
                       "jvm이면 시작 후 첫 요청은 CPU를 300배, 100번째까지는 약 10배, "
                       "1,000번째까지는 4배 씁니다; 10,000번이면 워밍업이 끝납니다"},
    [SERVER_FALLBACK] =
        {"fallback", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
         "a request whose call is refused or fails is answered without it, as with "
         "calls_optional=yes",
         "호출이 거절되거나 실패해도 그 결과 없이 응답합니다; calls_optional=yes와 같습니다"},
    [SERVER_CONNECT_TIMEOUT] = POOL_CONNECT_TIMEOUT_ROW,
    POOL_PARAMETER_ROWS(SERVER_POOL),
    CURE_PARAMETER_ROWS(SERVER_CURES),
    CURE_RETRY_ROWS(SERVER_RETRY),
    RESTART_PARAMETER_ROWS(SERVER_PARAMETERS),
};
_Static_assert(sizeof server_parameters / sizeof server_parameters[0] ==
                   SERVER_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

static bool read_answers(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)server_of(world, id)->latency.count;
    return true;
}

static bool read_p99(struct world *world, uint32_t id, struct value *value)
{
    const struct histogram *latency = &server_of(world, id)->latency;
    value->number = (int64_t)histogram_percentile(&world->region, latency, 990);
    return latency->count != 0;
}

static bool read_acked_lost(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)ledger_acked_lost(world, id);
    return true;
}

static bool read_unreachable(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)ledger_unreachable(world, id);
    return true;
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up;
    return true;
}

static bool read_live(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)heap_live(&server_of(world, id)->heap);
    return true;
}

static bool read_share(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up ? (int64_t)heap_share(world, id) : 0;
    return true;
}

static bool read_used(struct world *world, uint32_t id, struct value *value)
{
    uint64_t used = server_of(world, id)->heap.used, size = parameter_get(world, id, SERVER_HEAP);
    value->number = (int64_t)(used < size ? used : size);
    return true;
}

static bool read_bus_down(struct world *world, uint32_t id, struct value *value)
{
    value->number = bus_subscribes(world, id) &&
                    server_of(world, id)->subscription.state != SUBSCRIPTION_STANDS;
    return true;
}

/* A server that never had a cache has no such numbers. */
static bool has_had_cache(const struct world *world, uint32_t id)
{
    return parameter_is_written(world, id, SERVER_CACHE);
}

static bool read_hits(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)server_of(world, id)->cache.hits;
    return has_had_cache(world, id);
}

static bool read_misses(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)server_of(world, id)->cache.misses;
    return has_had_cache(world, id);
}

static bool read_limit(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)admit_limit(world, id);
    return value->number != 0;
}

bool server_keeps_quiet(const struct world *world, uint32_t id, const struct metric *row)
{
    if (row->offset != offsetof(struct server, admission.useless) &&
        row->offset != offsetof(struct server, admission.shed))
        return false;
    for (unsigned i = SERVER_QUEUE_FULL; i <= SERVER_CONCURRENCY_LIMIT; i++)
        if (parameter_is_written(world, id, i))
            return false;
    return true;
}

#define COUNTED(member) METRIC_COUNTER, offsetof(struct server, member), NULL
#define GAUGED(member)  METRIC_GAUGE, offsetof(struct server, member), NULL

const struct metric server_metrics[] = {
    {"requests", UNIT_COUNT, COUNTED(requests), "requests it has read", "읽은 요청"},
    {"responses", UNIT_COUNT, COUNTED(responses), "answers it has written, errors too",
     "쓴 응답; 오류 응답도 셉니다"},
    {"errors", UNIT_COUNT, COUNTED(errors), "error answers: 4xx and 5xx", "오류 응답(4xx, 5xx)"},
    {"connections", UNIT_COUNT, GAUGED(connections), "connections accepted and open",
     "accept하고 열려 있는 연결"},
    {"accepted", UNIT_COUNT, COUNTED(accepted), "connections accepted so far",
     "지금까지 accept한 연결"},
    {"refused", UNIT_COUNT, COUNTED(refused), "requests turned away: the queue was full",
     "대기 줄이 가득 차서 거절한 요청"},
    {"threads_busy", UNIT_COUNT, GAUGED(threads_busy), "threads or loops that a request holds",
     "요청이 붙잡고 있는 스레드나 루프"},
    {"queued", UNIT_COUNT, GAUGED(queued), "requests that wait for a thread or their loop",
     "스레드나 루프를 기다리는 요청"},
    {"calls", UNIT_COUNT, COUNTED(calls_made), "calls to calls= or via= so far",
     "지금까지 calls=나 via=로 보낸 호출"},
    {"calls_failed", UNIT_COUNT, COUNTED(calls_failed),
     "calls that came to nothing: no connection, an error, no answer in time",
     "실패한 호출: 연결이 안 되거나, 오류이거나, 제때 답이 없음"},
    {"served_without", UNIT_COUNT, COUNTED(served_without),
     "calls_optional=: requests answered without what the call would have brought",
     "calls_optional=에 든 호출의 답 없이 응답한 요청"},
    {"acked_lost", UNIT_COUNT, METRIC_GAUGE, 0, read_acked_lost,
     "writes of its calls that a store acked and no longer has",
     "스토어가 OK를 준 뒤 유실된, 호출의 쓰기"},
    {"unreachable", UNIT_COUNT, METRIC_GAUGE, 0, read_unreachable,
     "acked writes of its calls, of a store that cannot answer now",
     "지금 답할 수 없는 스토어에 있는, 호출의 응답받은 쓰기"},
    {"messages_in", UNIT_COUNT, COUNTED(messages_in), "WebSocket messages it has read",
     "읽은 WebSocket 메시지"},
    {"deliveries", UNIT_COUNT, COUNTED(deliveries), "frames with messages handed to the kernel",
     "커널에 넘긴 메시지 프레임"},
    {"send_pending", UNIT_SIZE, GAUGED(kept_bytes),
     "frames that wait in the process for readers that are too slow",
     "느리게 읽는 상대를 기다리며 프로세스에 쌓인 프레임"},
    {"closed_slow", UNIT_COUNT, COUNTED(closed_slow), "connections closed for reading too slowly",
     "느리게 읽어서 닫은 연결"},
    {"bus_sent", UNIT_COUNT, COUNTED(bus_sent), "messages given to the bus",
     "버스에 발행한 메시지"},
    {"bus_received", UNIT_COUNT, COUNTED(bus_received), "messages that came from the bus",
     "버스에서 받은 메시지"},
    {"bus_down", UNIT_COUNT, METRIC_GAUGE, 0, read_bus_down,
     "1 while it should hear a bus and does not", "버스를 들어야 하는데 듣지 못하는 동안 1"},
    {"sessions", UNIT_COUNT, GAUGED(sessions), "logins that live in its memory",
     "이 서버의 메모리에 있는 로그인 세션"},
    {"sessions_unknown", UNIT_COUNT, COUNTED(sessions_unknown),
     "requests answered 401: their login was not where it was looked for",
     "찾은 곳에 세션이 없어 401로 답한 요청"},
    {"heap_used", UNIT_SIZE, METRIC_GAUGE, 0, read_used, "heap in use: live data and garbage",
     "쓰고 있는 힙: 살아 있는 데이터와 가비지"},
    {"heap_live", UNIT_SIZE, METRIC_GAUGE, 0, read_live,
     "heap that a collection cannot free: base_heap, connections, requests under way",
     "수집해도 남는 힙: base_heap, 연결, 처리 중인 요청"},
    {"gc_count", UNIT_COUNT, COUNTED(heap.count), "collections: all threads stood still",
     "모든 스레드가 멈춘 수집 횟수"},
    {"gc_pause_total", UNIT_DURATION, COUNTED(heap.pause_total_ns), "how long they stood still",
     "GC로 멈춘 시간의 합"},
    {"gc_pause_max", UNIT_DURATION, GAUGED(heap.pause_max_ns), "the longest pause",
     "가장 길었던 GC 멈춤"},
    {"gc_share", UNIT_PERCENT, METRIC_GAUGE, 0, read_share, "how much of the last 10 s was pauses",
     "지난 10초 가운데 GC로 멈춘 비율"},
    {"oom", UNIT_COUNT, COUNTED(heap.oom),
     "OutOfMemoryErrors: nothing more is accepted, what is open stays open and silent; Node's "
     "process ends",
     "OutOfMemoryError 횟수: 더는 받아들이지 않고, 열려 있는 연결은 열린 채로 답이 없습니다; "
     "Node는 프로세스가 끝납니다"},
    {"latency_p99", UNIT_DURATION, METRIC_GAUGE, offsetof(struct server, latency), read_p99,
     "99 % of the answers were written within this time of the request being read",
     "요청을 읽고 응답을 다 쓰기까지, 99%가 이 시간 안에 끝났습니다"},
    {"up", UNIT_COUNT, METRIC_GAUGE, 0, read_up, "1 while the process runs",
     "프로세스가 돌고 있으면 1"},
    {"latency_bucket", UNIT_COUNT, METRIC_COUNTER, offsetof(struct server, latency), read_answers,
     "answers by how long they took: for histogram_quantile in an alert",
     "걸린 시간별 응답 수: 경보에서 histogram_quantile에 씁니다"},
    {"cache_hits", UNIT_COUNT, METRIC_COUNTER, 0, read_hits, "reads that cache= answered",
     "캐시 히트"},
    {"cache_misses", UNIT_COUNT, METRIC_COUNTER, 0, read_misses,
     "reads for which cache= had no value, or no answer",
     "캐시 미스: 값이 없거나 캐시가 응답하지 않은 읽기"},
    POOL_METRIC_ROWS,
    FLEET_METRIC_ROWS,
    {"useless", UNIT_COUNT, COUNTED(admission.useless),
     "answers that it worked for after the caller had closed the connection",
     "호출한 쪽이 포기하고 연결을 닫았는데도 끝까지 처리한 요청"},
    {"shed", UNIT_COUNT, COUNTED(admission.shed),
     "requests answered 503 by queue_timeout or concurrency_limit",
     "queue_timeout이나 concurrency_limit 때문에 503을 받은 요청"},
    {"limit_now", UNIT_COUNT, METRIC_GAUGE, 0, read_limit, "what concurrency_limit allows now",
     "concurrency_limit의 현재 한도"},
    CURE_METRIC_ROWS,
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof server_metrics / sizeof server_metrics[0] == SERVER_METRICS + RESTART_METRICS,
               "as many as the header says");
