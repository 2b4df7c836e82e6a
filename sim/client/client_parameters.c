/* The parameters of the kind `client`. */
#include "sim/client/client.h"

#include "sim/resilience/cure_rows.h"
#include "sim/pool/pool_rows.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)

const struct parameter client_parameters[] = {
    [CLIENT_TO] = {"to", UNIT_TEXT, 0, 0, "", NULL, true,
                   "the store, database or server it asks; another one from the next connection "
                   "on; without one it waits",
                   "요청을 보낼 스토어, DB, 서버; 바꾸면 다음 연결부터 그리로 갑니다; 없으면 "
                   "정해질 때까지 기다립니다"},
    [CLIENT_OP] =
        {"op", UNIT_CHOICE, 0, 0, "set",
#define KIND(id, row, operations) operations
#include "sim/kinds.def"
#undef KIND
         , true,
         "what it asks: SET, GET, INCR or DEL of a store, HTTP's GET of a server; ws: messages "
         "over WebSockets that stay; location: where something is that moves; publish: messages "
         "into a queue; produce: records into a log; select, insert, update, transfer (two rows): "
         "a transaction of a database",
         "보내는 것: 스토어의 SET, GET, INCR, DEL, 서버의 HTTP GET; ws는 열어 둔 "
         "WebSocket으로 메시지를 주고받고, location은 움직이는 것의 위치를 받습니다; publish는 "
         "큐에, produce는 로그에 메시지를 넣습니다; select, insert, update, transfer(두 행)는 DB의 "
         "트랜잭션입니다"},
    [CLIENT_RATE] = {"rate", UNIT_RATE, 0, 1000000 * RATE_ONE, "1000/s", "max=max", true,
                     "requests a second whatever happens to them; max: each connection asks again "
                     "when it was answered",
                     "초당 요청 수(답과 상관없이 보냅니다); max면 답이 와야 다음을 보냅니다"},
    [CLIENT_ARRIVAL] = {"arrival", UNIT_CHOICE, 0, 0, "poisson", "poisson|constant", true,
                        "requests come at random, as people do, or at equal distances",
                        "요청이 무작위로 오거나(사람처럼) 같은 간격으로 옵니다"},
    [CLIENT_CONNECTIONS] = {"connections", UNIT_COUNT, 1, 1000000, "auto", "auto=0", true,
                            "connections at most; auto is 50, with rate=max 1, with op=ws or "
                            "location 1000; with a pool: callers at most, and auto is no limit",
                            "연결 수의 상한; auto는 50, rate=max면 1, op=ws, location이면 1000; "
                            "풀이 있으면 동시 요청 수의 상한이고 auto는 무제한"},
    [CLIENT_PIPELINE] = {"pipeline", UNIT_COUNT, 1, 10000, "1", NULL, true,
                         "requests that may wait for an answer on one connection; with rate=max "
                         "so many go out together, and the next when all are answered",
                         "연결 하나에서 답을 기다릴 수 있는 요청 수; rate=max면 이만큼을 함께 "
                         "보내고, 답이 모두 오면 다음 것들을 보냅니다"},
    [CLIENT_VALUE] = {"value", UNIT_SIZE, 0, 536870912, "100B", NULL, true,
                      "size of each value that is written", "쓰는 값 하나의 크기"},
    [CLIENT_KEYS] = {"keys", UNIT_COUNT, 1, 1000000000000, "unique", "unique=0", true,
                     "unique: each write has a key of its own; N: one of k:0 to k:N-1 at random",
                     "unique는 쓰기마다 새 키; N은 k:0부터 k:N-1 가운데 하나"},
    [CLIENT_TIMEOUT] = {"timeout", UNIT_DURATION, US_NS, YEAR_NS, "1s", NULL, true,
                        "how long an attempt may take from the moment it is due; op=produce: "
                        "delivery.timeout.ms, 2min by default, at least 30s more than linger",
                        "보낼 때가 된 순간부터 답을 기다리는 시간; op=produce면 "
                        "delivery.timeout.ms이고 기본값은 2min, linger보다 30s 이상 길어야 합니다"},
    [CLIENT_RETRY] = {"retry", UNIT_COUNT, 0, 1000000000, "no", "no=0|unlimited=max", true,
                      "how often a request that failed is tried again",
                      "실패한 요청의 재시도 횟수"},
    [CLIENT_RETRY_DELAY] = {"retry_delay", UNIT_DURATION, 0, YEAR_NS, "10ms", NULL, true,
                            "time before the first retry", "첫 재시도 전에 기다리는 시간"},
    [CLIENT_BACKOFF] = {"backoff", UNIT_CHOICE, 0, 0, "none", "none|exponential", true,
                        "exponential: each retry waits twice as long as the one before",
                        "exponential이면 재시도마다 두 배씩 오래 기다립니다"},
    [CLIENT_RETRY_DELAY_MAX] = {"retry_delay_max", UNIT_DURATION, 0, YEAR_NS, "30s", NULL, true,
                                "the longest that backoff=exponential waits",
                                "backoff=exponential이 기다리는 가장 긴 시간"},
    [CLIENT_JITTER] =
        {"jitter", UNIT_PERCENT, 0, 100 * PERCENT_ONE, "none", "none=0|full=max", true,
         "full: a retry waits any time from nothing up to its delay; 30%: up to so much less or "
         "more than its delay",
         "full이면 0부터 정해진 시간 사이에서 고르게 골라 기다립니다; 30%면 정해진 시간보다 그만큼 "
         "짧거나 길게 기다립니다"},
    [CLIENT_START] = {"start", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, false,
                      "simulated time of its first request", "첫 요청을 보내는 시각"},
    [CLIENT_REQUESTS] = {"count", UNIT_COUNT, 0, 1000000000000, "unlimited", "unlimited=max", true,
                         "how many requests it sends in all", "모두 몇 개를 보내는지"},
    [CLIENT_THINK] = {"think", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                      "with rate=max: pause between an answer and the next request",
                      "rate=max일 때 답을 받고 다음 요청까지 쉬는 시간"},
    [CLIENT_CONNECT_TIMEOUT] =
        {"connect_timeout", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
         "how long a connection may take to be made; 0s: timeout alone counts; with a pool 10s by "
         "default",
         "연결을 맺는 데 기다리는 시간; 0s면 timeout만 따집니다; 풀이 있으면 기본값은 10s"},
    [CLIENT_KEEPALIVE] = {"keepalive", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                          "no: a new connection for each request",
                          "no면 요청마다 새 연결을 맺습니다"},
    [CLIENT_CLOSE] = {"close", UNIT_CHOICE, 0, 0, "client", "client|server", true,
                      "who closes first with keepalive=no; server: the request says Connection: "
                      "close",
                      "keepalive=no일 때 먼저 닫는 쪽; server면 요청에 Connection: close를 씁니다"},
    [CLIENT_HTTP] = {"http", UNIT_CHOICE, 0, 0, "1.1", HTTP_VERSION_WORDS, true,
                     "the HTTP it speaks; with TLS both sides settle on one, without it 2 is what "
                     "the server must know",
                     "쓰는 HTTP; TLS가 있으면 양쪽이 맞추고, 없으면 서버가 2를 알아야 합니다"},
    [CLIENT_CONNECTION_HEADER] = {"connection-header", UNIT_CHOICE, 0, 0, "none",
                                  "none|keep-alive|close", true,
                                  "the Connection header that is written, whatever is done",
                                  "실제 동작과 상관없이 요청에 쓰는 Connection 헤더"},
    [CLIENT_TLS] = {"tls", UNIT_CHOICE, 0, 0, "no", TLS_VERSION_WORDS, true,
                    "TLS up to this version", "이 버전까지의 TLS"},
    [CLIENT_TLS_RESUME] = {"tls_resume", UNIT_CHOICE, 0, 0, "no", "no|yes|early-data", true,
                           "a new connection takes up the last TLS session; early-data: the first "
                           "request goes with it (0-RTT)",
                           "새 연결이 지난 TLS 세션을 이어 씁니다; early-data면 첫 요청을 함께 "
                           "보냅니다(0-RTT)"},
    [CLIENT_NODELAY] = {"nodelay", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                        "TCP_NODELAY on new connections: small writes do not wait (Nagle)",
                        "새 연결에 TCP_NODELAY: 작은 쓰기를 모으지 않습니다(Nagle)"},
    [CLIENT_SO_KEEPALIVE] = {"so_keepalive", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
                             "SO_KEEPALIVE on new connections: TCP probes a silent peer",
                             "새 연결에 SO_KEEPALIVE: 조용한 상대를 TCP keepalive로 확인합니다"},
    [CLIENT_TCP_KEEPIDLE] = {"tcp_keepidle", UNIT_DURATION, SECOND_NS, YEAR_NS, "2h", NULL, true,
                             "silence before the first probe", "첫 확인까지의 조용한 시간"},
    [CLIENT_TCP_KEEPINTVL] = {"tcp_keepintvl", UNIT_DURATION, SECOND_NS, YEAR_NS, "75s", NULL, true,
                              "time between probes", "확인과 확인 사이의 시간"},
    [CLIENT_TCP_KEEPCNT] = {"tcp_keepcnt", UNIT_COUNT, 1, 127, "9", NULL, true,
                            "probes without an answer before it is given up",
                            "답이 없을 때 포기하기까지의 확인 횟수"},
    [CLIENT_TCP_USER_TIMEOUT] = {"tcp_user_timeout", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                                 "unacknowledged data for so long ends the connection; 0s: "
                                 "tcp_retries2",
                                 "확인받지 못한 데이터가 이만큼 묵으면 연결을 끊습니다; 0s면 "
                                 "tcp_retries2"},
    [CLIENT_VIA] =
        {"via", UNIT_TEXT, 0, 0, "", NULL, true,
         "used in place of `to`, also when both are set: Sentinels, which are asked for the master "
         "at each connection; or nodes of a cluster, which are asked who has which key",
         "`to` 대신 쓰고, 둘 다 있으면 via를 따릅니다. Sentinel 목록이면 연결할 때마다 마스터를 "
         "묻고, 클러스터 노드 목록이면 키마다 맡은 노드를 물어 압니다"},
    [CLIENT_WAIT] = {"wait", UNIT_COUNT, 0, 1000, "0", NULL, true,
                     "asks WAIT n after each write; it is acked when n replicas have it",
                     "쓰기마다 WAIT n을 묻고, 레플리카 n개가 받아야 OK로 셉니다"},
    [CLIENT_CONNECT_RATE] = {"connect_rate", UNIT_RATE, 0, 1000000 * RATE_ONE, "1000/s", "max=max",
                             true,
                             "op=ws, location: connections are made at this rate; max: all at once",
                             "op=ws, location일 때 연결을 맺는 속도; max면 한꺼번에 맺습니다"},
    [CLIENT_SEND] =
        {"send", UNIT_RATE, 0, 1000000 * RATE_ONE, "0.1/s", NULL, true,
         "op=ws: messages a second on each connection, the first at a random moment; "
         "0/s: it only listens",
         "op=ws일 때 연결마다 초당 메시지 수, 첫 메시지는 아무 때나 보냅니다; 0/s면 받기만 합니다"},
    [CLIENT_ROOM] =
        {"room", UNIT_COUNT, 1, 1000000, "1", NULL, true,
         "op=ws: so many connections in a row share a room; each message goes to all of "
         "it, its sender too",
         "op=ws일 때 연결 몇 개가 차례로 한 방을 이루는지; 메시지는 보낸 쪽을 포함해 방 "
         "전체로 갑니다"},
    [CLIENT_MODE] =
        {"mode", UNIT_CHOICE, 0, 0, "poll", "poll|longpoll|ws", true,
         "op=location: asks each interval, asks and is answered at the next move, or is "
         "told over a WebSocket",
         "op=location일 때 간격마다 묻거나, 묻고 다음 이동까지 답을 기다리거나, WebSocket으로 "
         "받습니다"},
    [CLIENT_INTERVAL] = {"interval", UNIT_DURATION, MS_NS, YEAR_NS, "1s", NULL, true,
                         "mode=poll: time between two polls of a connection",
                         "mode=poll일 때 연결 하나가 다시 묻기까지의 시간"},
    [CLIENT_UPDATE] = {"update", UNIT_DURATION, MS_NS, YEAR_NS, "3s", NULL, true,
                       "op=location: what a connection follows moves this often",
                       "op=location일 때 따라가는 대상이 움직이는 간격"},
    [CLIENT_SLOW] = {"slow", UNIT_COUNT, 0, 1000000, "0", NULL, true,
                     "op=ws, location: so many of its connections, the first ones, are phones on a "
                     "bad network: they read only read_rate",
                     "op=ws, location일 때 앞에서부터 이만큼의 연결은 느린 망의 휴대폰처럼 "
                     "read_rate로만 읽습니다"},
    [CLIENT_READ_RATE] = {"read_rate", UNIT_SIZE, 1, 1000000000000, "10KB", NULL, true,
                          "slow=: bytes a second that each of them reads",
                          "slow= 연결 하나가 1초에 읽는 바이트"},
    [CLIENT_JOIN] =
        {"join", UNIT_TEXT, 0, 0, "", NULL, true,
         "op=ws: the client whose rooms its connections share, numbered after that one's: with "
         "room=10 the tenth of 9 and 1. So a phone of its own machine and link sits in a room",
         "op=ws일 때 방을 함께 쓸 클라이언트; 연결 번호는 그쪽 다음부터 이어집니다. room=10인 "
         "연결 9개에 1개를 더하면 한 방입니다. 서버와 링크가 따로 있는 휴대폰을 방에 넣을 때 "
         "씁니다"},
    [CLIENT_PERSISTENT] = {"persistent", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                           "op=publish: the queue writes the message to its disk",
                           "op=publish일 때 큐가 메시지를 디스크에도 씁니다"},
    [CLIENT_CONFIRMS] = {"confirms", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
                         "op=publish: the broker confirms each message; without that a message "
                         "counts as acked when it is written to the socket",
                         "op=publish일 때 브로커가 메시지마다 확인(confirm)을 보냅니다; 없으면 "
                         "소켓에 쓴 것을 OK로 셉니다"},
    [CLIENT_ACKS] = {"acks", UNIT_CHOICE, 0, 0, "all", "all|1|0", true,
                     "op=produce: OK when all copies in sync have the record, when the leader has "
                     "it, or when it is written to the socket",
                     "op=produce일 때 OK로 치는 때; all은 ISR 모두가, 1은 리더가 받았을 때, 0은 "
                     "소켓에 썼을 때"},
    [CLIENT_IDEMPOTENCE] = {"idempotence", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                            "op=produce: a retry writes no record twice and keeps their order; "
                            "only with acks=all",
                            "op=produce일 때 재시도해도 두 번 쓰지 않고 순서를 지킵니다; "
                            "acks=all일 때만 됩니다"},
    [CLIENT_LINGER] = {"linger", UNIT_DURATION, 0, YEAR_NS, "0ms", NULL, true,
                       "op=produce: how long a record waits for others to go with it",
                       "op=produce일 때 함께 보낼 레코드를 기다리는 시간"},
    [CLIENT_MAX_REQUEST] =
        {"max.request.size", UNIT_JVM, 0, INT32_MAX, "1MiB", NULL, true,
         "op=produce: a larger record fails at once; brokers have a limit of their own, "
         "message.max.bytes",
         "op=produce일 때 이보다 큰 레코드는 보내지 않고 바로 실패합니다; 브로커에는 "
         "message.max.bytes라는 한도가 따로 있습니다"},
    [CLIENT_SCRAPE] = {"scrape", UNIT_BOOLEAN, 0, 0, "yes", NULL, true,
                       "a monitor may ask it for its metrics; no: the phones of customers",
                       "monitor가 지표를 가져갈 수 있습니다; 고객의 휴대폰이라면 no"},
    [CLIENT_METHOD] = {"method", UNIT_CHOICE, 0, 0, "GET", "GET|POST", true,
                       "op=http: proxy_next_upstream of a balancer sends no POST a second time",
                       "op=http일 때, 로드 밸런서의 proxy_next_upstream은 POST를 다시 보내지 "
                       "않습니다"},
    [CLIENT_PEOPLE] =
        {"people", UNIT_COUNT, 1, 1000000, "no", "no=0", true,
         "op=http, ws, location: it stands for so many people, each with an address, ports, "
         "connections and a login of their own; connections=auto is then one for each",
         "op=http, ws, location일 때 이만큼의 사람을 대신합니다; 사람마다 주소, 포트, 연결, "
         "로그인이 따로 있고, connections=auto는 한 사람에 하나입니다"},
    POOL_PARAMETER_ROWS(CLIENT_POOL),
    CURE_PARAMETER_ROWS(CLIENT_CURE),
    RESTART_PARAMETER_ROWS(CLIENT_PARAMETERS),
};
_Static_assert(sizeof client_parameters / sizeof client_parameters[0] ==
                   CLIENT_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");
