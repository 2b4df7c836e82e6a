/*
 * The tables of the kind `balancer`: its parameters and its metrics.
 */
#include "sim/engine/ready.h"
#include "sim/balancer/balancer_state.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)

const struct parameter balancer_parameters[] = {
    [BALANCER_TO] = {"to", UNIT_TEXT, 0, 0, "", NULL, true,
                     "the servers behind it, with commas between; with mode=tcp stores, too",
                     "뒤에 있는 서버들; 쉼표로 나눕니다. mode=tcp면 스토어도 됩니다"},
    [BALANCER_WEIGHTS] = {"weights", UNIT_TEXT, 0, 0, "", NULL, true,
                          "a weight for each of them, 1 where none is said: 3,1",
                          "서버마다의 가중치; 없으면 1: 3,1"},
    [BALANCER_POLICY] =
        {"policy", UNIT_CHOICE, 0, 0, "roundrobin", "roundrobin|leastconn|source|cookie|hash", true,
         "who gets the next: in turn, who has least under way, by the client's "
         "address, who answered it first. hash: by the address as in nginx, where only the clients "
         "of a failed server move",
         "다음 차례를 정하는 법: 돌아가며, 가장 한가한 곳, 클라이언트 주소, 처음 답한 곳. hash는 "
         "nginx처럼 주소로 정하고, 실패한 서버의 클라이언트만 옮깁니다"},
    [BALANCER_MODE] = {"mode", UNIT_CHOICE, 0, 0, "http", "http|tcp", false,
                       "http chooses for each request, tcp for each connection",
                       "http는 요청마다, tcp는 연결마다 서버를 고릅니다"},
    [BALANCER_CHECK] = {"check", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                        "asks the servers whether they are well",
                        "서버가 살아 있는지 헬스 체크를 합니다"},
    [BALANCER_INTER] =
        {"inter", UNIT_DURATION, MS_NS, YEAR_NS, "2s", NULL, true,
         "time between two checks of a server, and how long one waits for its answer",
         "헬스 체크 간격이자, 한 번이 답을 기다리는 시간"},
    [BALANCER_FALL] = {"fall", UNIT_COUNT, 1, 1000, "3", NULL, true,
                       "checks in a row that must fail before a server is taken out",
                       "서버를 빼기까지 이어서 실패해야 하는 헬스 체크 수"},
    [BALANCER_RISE] = {"rise", UNIT_COUNT, 1, 1000, "2", NULL, true,
                       "checks in a row that must pass before it is back",
                       "서버를 다시 넣기까지 이어서 성공해야 하는 헬스 체크 수"},
    [BALANCER_RETRIES] = {"retries", UNIT_COUNT, 0, 1000, "3", NULL, true,
                          "how often a connection that could not be made is tried again",
                          "맺지 못한 연결을 다시 시도하는 횟수"},
    [BALANCER_REDISPATCH] =
        {"redispatch", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
         "a retry goes to another server at once; with policy=cookie only the last one does, and "
         "with policy=source none, until checks take the server out. no: always to the same one, "
         "1 s after a refusal (HAProxy without `option redispatch`)",
         "재시도를 곧바로 다른 서버로 보냅니다. policy=cookie면 마지막 재시도만 그렇고, "
         "policy=source면 헬스 체크가 서버를 뺄 때까지 같은 서버로 갑니다. no면 늘 같은 서버로, "
         "거절된 뒤 1초 뒤에 보냅니다(HAProxy에 `option redispatch`가 없을 때)"},
    [BALANCER_TIMEOUT_CONNECT] = {"timeout_connect", UNIT_DURATION, MS_NS, YEAR_NS, "1s", NULL,
                                  true, "how long it waits for a server's connection",
                                  "서버와 연결이 맺어지기를 기다리는 시간"},
    [BALANCER_TIMEOUT_SERVER] = {"timeout_server", UNIT_DURATION, 0, YEAR_NS, "0s", "off=0", true,
                                 "how long it waits for an answer, then 504; an idle WebSocket, or "
                                 "connection of mode=tcp, is closed after it; off: for ever",
                                 "답을 기다리는 시간; 지나면 504로 답합니다. 이만큼 조용한 "
                                 "WebSocket과 mode=tcp의 연결은 닫습니다. off면 끝없이 기다립니다"},
    [BALANCER_MAXCONN] = {"maxconn", UNIT_COUNT, 1, 10000000, "100000", NULL, true,
                          "connections of clients at most; more wait in the kernel",
                          "클라이언트 연결 수의 상한; 더 오면 커널에서 기다립니다"},
    [BALANCER_COST] = {"request_cost", UNIT_DURATION, 0, YEAR_NS, "20us", NULL, true,
                       "CPU time of a request (tcp: of a connection)",
                       "요청 하나(tcp면 연결 하나)의 CPU 시간"},
    [BALANCER_STANDBY] = {"standby", UNIT_TEXT, 0, 0, "", NULL, true,
                          "a balancer that takes the address over when this one was silent for 3 "
                          "advert_int; it needs servers of its own (to=)",
                          "이 로드 밸런서가 advert_int의 3배 동안 조용하면 주소를 넘겨받을 로드 "
                          "밸런서; 그쪽에도 to=가 있어야 합니다"},
    [BALANCER_ON_MARKED_DOWN] = {"on_marked_down", UNIT_CHOICE, 0, 0, "none",
                                 "none|shutdown-sessions", true,
                                 "connections through it to a server that checks take out: left "
                                 "alone, or closed",
                                 "헬스 체크로 빠진 서버와 이어진 연결을 그대로 두거나 닫습니다"},
    [BALANCER_HTTPCHK] =
        {"httpchk", UNIT_TEXT, 0, 0, "/", NULL, true,
         "page that a check asks a server for: / needs all that a request needs (calls=), "
         "any other, as /health, only the server; no: it only connects, as HAProxy does without "
         "`option httpchk`",
         "헬스 체크가 서버에 요청하는 경로; /는 일반 요청처럼 calls=까지 거치고, /health 같은 다른 "
         "경로는 서버만 확인합니다. no면 연결만 합니다(HAProxy에 `option httpchk`가 없을 때)"},
    [BALANCER_TCP_CHECK] =
        {"tcp_check", UNIT_CHOICE, 0, 0, "connect", "connect|ping|role:master", true,
         "what a check wants of a store: a connection, PONG to a PING, or role:master in its INFO; "
         "replicas are then out, and writes reach only the master",
         "헬스 체크가 스토어에서 확인하는 것: 연결, PING의 PONG, INFO의 role:master; "
         "role:master면 레플리카는 빠지고 쓰기가 마스터로만 갑니다"},
    [BALANCER_MAX_FAILS] =
        {"max_fails", UNIT_COUNT, 0, 1000000, "0", "off=0", true,
         "so many failed requests take a server out for fail_timeout, whatever checks say; nginx "
         "has 1. When all are out: 502",
         "요청이 이만큼 실패하면 헬스 체크와 상관없이 fail_timeout 동안 서버를 뺍니다; nginx는 "
         "1입니다. 모두 빠지면 502로 답합니다"},
    [BALANCER_FAIL_TIMEOUT] = {"fail_timeout", UNIT_DURATION, 0, YEAR_NS, "10s", NULL, true,
                               "max_fails: how long a server is out; then one request tries it",
                               "max_fails로 서버를 빼는 시간; 지나면 요청 하나를 보내 봅니다"},
    [BALANCER_PANIC] =
        {"healthy_panic_threshold", UNIT_PERCENT, 0, 100 * PERCENT_ONE, "0%", NULL, true,
         "when a smaller share of the servers is up, all get requests, whatever checks say; "
         "Envoy has 50%, HAProxy nothing like it",
         "멀쩡한 서버의 비율이 이보다 작으면 헬스 체크와 상관없이 모두에 보냅니다; Envoy는 50%, "
         "HAProxy에는 없습니다"},
    [BALANCER_KEEPALIVE_TIMEOUT] =
        {"keepalive_timeout", UNIT_DURATION, 0, YEAR_NS, "0s", "off=0", true,
         "closes an idle connection to a server after this, and should be shorter than the "
         "server's own; off: timeout_server counts. nginx 60s, HAProxy 5s (pool-purge-delay)",
         "서버와 맺은 유휴 연결을 닫기까지의 시간; 서버 쪽 설정보다 짧아야 합니다. off면 "
         "timeout_server를 따릅니다. nginx는 60s, HAProxy는 5s(pool-purge-delay)"},
    [BALANCER_ADVERT_INT] = {"advert_int", UNIT_DURATION, 10 * MS_NS, YEAR_NS, "1s", NULL, true,
                             "standby=: how often it says that it is there (VRRP, keepalived)",
                             "standby=일 때 살아 있다고 알리는 간격(VRRP, keepalived)"},
    [BALANCER_TLS] = {"tls", UNIT_CHOICE, 0, 0, "1.3", TLS_VERSION_WORDS, true,
                      "mode=http: TLS of clients ends here, up to this version, and with it "
                      "HTTP/2; who comes without is taken, too",
                      "mode=http: 클라이언트의 TLS와 그 안의 HTTP/2가 여기서 끝납니다. 이 버전까지 "
                      "쓰고, TLS 없이 와도 받습니다"},
    [BALANCER_TIMEOUT_TUNNEL] =
        {"timeout_tunnel", UNIT_DURATION, 0, YEAR_NS, "0s", "off=0", true,
         "closes an idle WebSocket, or connection of mode=tcp, after this; off: timeout_server "
         "counts",
         "유휴 WebSocket과 mode=tcp의 연결을 닫기까지의 시간; off면 timeout_server를 따릅니다"},
    [BALANCER_BACKUP] = {"backup", UNIT_TEXT, 0, 0, "", NULL, true,
                         "servers of to= that get requests only while all others are out",
                         "to=의 서버 가운데 나머지가 모두 빠졌을 때만 요청을 받는 서버"},
    [BALANCER_ALLBACKUPS] =
        {"allbackups", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
         "all backup servers share the requests, as in nginx; no: the first one that is up gets "
         "them",
         "nginx처럼 backup 서버 모두가 요청을 나눠 받습니다. no면 살아 있는 첫 서버만 받습니다"},
    [BALANCER_LIMIT_REQ] =
        {"limit_req", UNIT_TEXT, 0, 0, "", NULL, true,
         "nginx: \"rate=10r/s burst=20\" lets 20 requests above the rate wait, and refuses more; "
         "with nodelay they do not wait, with delay=8 the first 8 do not",
         "nginx: \"rate=10r/s burst=20\"이면 속도를 넘는 요청 20개까지는 기다리고 나머지는 "
         "거절됩니다. nodelay면 기다리지 않고, delay=8이면 처음 8개만 기다리지 않습니다"},
    [BALANCER_LIMIT_CONN] = {"limit_conn", UNIT_COUNT, 0, 65535, "no", "no=0", true,
                             "nginx: requests under way at most; one more is refused at once",
                             "nginx: 동시에 처리하는 요청 수의 상한; 넘으면 바로 거절합니다"},
    [BALANCER_LIMIT_KEY] =
        {"limit_key", UNIT_CHOICE, 0, 0, "server", "server|binary_remote_addr", true,
         "limit_req and limit_conn count all clients together, or each address (people= of a "
         "client) by itself",
         "limit_req와 limit_conn을 모두 합쳐 셀지, 주소(클라이언트의 people=)마다 따로 셀지"},
    [BALANCER_LIMIT_REQ_STATUS] = {"limit_req_status", UNIT_COUNT, 400, 599, "503", NULL, true,
                                   "the answer to a request that limit_req refuses; many set 429",
                                   "limit_req가 거절할 때의 상태 코드; 흔히 429로 바꿉니다"},
    [BALANCER_LIMIT_CONN_STATUS] = {"limit_conn_status", UNIT_COUNT, 400, 599, "503", NULL, true,
                                    "the answer to a request that limit_conn refuses",
                                    "limit_conn이 거절할 때의 상태 코드"},
    [BALANCER_NEXT_UPSTREAM] =
        {"proxy_next_upstream", UNIT_TEXT, 0, 0, "", NULL, true,
         "when a request goes to the next server: nginx has \"error timeout\"; also http_500 and "
         "its like, non_idempotent (a POST, too), off. Empty: only when no connection is made",
         "요청을 다음 서버로 넘기는 경우; nginx는 \"error timeout\"입니다. http_500 등과 "
         "non_idempotent(POST도 넘김), off도 됩니다. 비워 두면 연결에 실패했을 때만 넘깁니다"},
    [BALANCER_NEXT_TRIES] =
        {"proxy_next_upstream_tries", UNIT_COUNT, 0, 1000, "0", NULL, true,
         "tries of one request at most, the first one too; 0: no limit of its own",
         "요청 하나의 최대 시도 횟수(첫 시도 포함); 0이면 따로 제한하지 않습니다"},
    [BALANCER_WORKER_CONNECTIONS] =
        {"worker_connections", UNIT_COUNT, 4, 10000000, "unlimited", "unlimited=max", true,
         "connections of one worker; a request takes two, and more are closed without an answer. "
         "nginx has 512, Debian's nginx.conf 768",
         "워커 하나의 연결 수; 요청 하나가 두 개를 쓰고, 넘치면 응답 없이 닫습니다. nginx는 512, "
         "Debian의 nginx.conf는 768입니다"},
    [BALANCER_WORKER_PROCESSES] = {"worker_processes", UNIT_COUNT, 1, 1024, "1", NULL, true,
                                   "so many times worker_connections are there",
                                   "워커 수; worker_connections가 이 배수만큼 생깁니다"},
    RESTART_PARAMETER_ROWS(BALANCER_PARAMETERS),
};
_Static_assert(sizeof balancer_parameters / sizeof balancer_parameters[0] ==
                   BALANCER_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up;
    return true;
}

static bool read_backends_up(struct world *world, uint32_t id, struct value *value)
{
    const struct balancer *b = balancer_of(world, id);
    value->number = (int64_t)backends_up(b);
    for (const struct backend *one = b->backends; one < b->backends + b->backend_count; one++)
        value->number -= one->component != 0 && one->up && one->admin == BACKEND_READY &&
                         part_is_unready(world, one->component);
    return true;
}

static bool read_backends(struct world *world, uint32_t id, struct value *value)
{
    const struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 0; i < b->backend_count; i++)
        value->number += b->backends[i].component != 0;
    return true;
}

static bool read_most_connections(struct world *world, uint32_t id, struct value *value)
{
    const struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 0; i < b->backend_count; i++)
        if (value->number < b->backends[i].current)
            value->number = b->backends[i].current;
    return true;
}

static bool read_addresses(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)standby_addresses(world, id);
    return true;
}

#define COUNTED(member) METRIC_COUNTER, offsetof(struct balancer, member), NULL
#define GAUGED(member)  METRIC_GAUGE, offsetof(struct balancer, member), NULL

const struct metric balancer_metrics[] = {
    {"backends_up", UNIT_COUNT, METRIC_GAUGE, 0, read_backends_up, "servers that it thinks are up",
     "멀쩡하다고 보는 서버 수"},
    {"backends", UNIT_COUNT, METRIC_GAUGE, 0, read_backends, "servers that stand behind it",
     "뒤에 있는 서버 수"},
    {"checks_failed", UNIT_COUNT, COUNTED(checks_failed), "health checks that failed",
     "실패한 헬스 체크"},
    {"retries", UNIT_COUNT, COUNTED(retries), "tries again, since a server could not be reached",
     "서버에 닿지 못해 다시 시도한 횟수"},
    {"redispatched", UNIT_COUNT, COUNTED(redispatched), "of them, at another server",
     "그 가운데 다른 서버로 보낸 것"},
    {"connections", UNIT_COUNT, GAUGED(connections), "connections of clients that are open",
     "열려 있는 클라이언트 연결"},
    {"most_connections", UNIT_COUNT, METRIC_GAUGE, 0, read_most_connections,
     "connections and requests of the server behind it that has most",
     "뒤에 선 서버 가운데 가장 많이 맡은 서버의 연결과 요청"},
    {"requests", UNIT_COUNT, COUNTED(requests), "requests (tcp: connections) it has taken",
     "받은 요청(tcp면 연결)"},
    {"responses_5xx", UNIT_COUNT, COUNTED(responses_5xx),
     "5xx answers that its clients got: the servers' and its own",
     "클라이언트가 받은 5xx 응답: 서버가 준 것과 스스로 돌려준 것"},
    {"errors", UNIT_COUNT, COUNTED(errors), "error answers of its own: 502, 503, 504",
     "스스로 돌려준 오류 응답: 502, 503, 504"},
    {"addresses", UNIT_COUNT, METRIC_GAUGE, 0, read_addresses,
     "addresses that it answers for: its own, and those it took over as a standby",
     "맡고 있는 주소 수: 자기 것과, 대기하다 넘겨받은 것"},
    {"up", UNIT_COUNT, METRIC_GAUGE, 0, read_up, "1 while the process runs",
     "프로세스가 돌고 있으면 1"},
    {"rate_limited", UNIT_COUNT, COUNTED(nginx.rate_limited),
     "requests that limit_req or limit_conn refused", "limit_req나 limit_conn이 거절한 요청"},
    {"delayed", UNIT_COUNT, COUNTED(nginx.delayed), "requests that limit_req made wait",
     "limit_req 때문에 기다린 요청"},
    {"dropped", UNIT_COUNT, COUNTED(nginx.dropped),
     "connections that it closed, idle ones too, since worker_connections were not enough",
     "worker_connections가 모자라서 닫은 연결(유휴 연결 포함)"},
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof balancer_metrics / sizeof balancer_metrics[0] ==
                   BALANCER_METRICS + RESTART_METRICS,
               "as many as the header says");

bool balancer_metric_is_off(const struct world *world, uint32_t id, const struct metric *row)
{
    return component_at(world, id)->kind == KIND_BALANCER && row->read == NULL &&
           row->offset >= offsetof(struct balancer, nginx) && !balancer_of(world, id)->nginx.limits;
}
