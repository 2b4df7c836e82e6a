/* The tables of the kind `pgbouncer`: its parameters and its metrics. */
#include "sim/pool/bouncer.h"

#define YEAR_NS          (365 * 86400 * SECOND_NS)
#define CONNECTIONS_MOST 1000000

const struct parameter bouncer_parameters[] = {
    [BOUNCER_TO] = {"to", UNIT_TEXT, 0, 0, "", NULL, true, "the postgres behind it",
                    "뒤에 있는 postgres"},
    [BOUNCER_POOL_MODE] =
        {"pool_mode", UNIT_CHOICE, 0, 0, "session", "session|transaction|statement", true,
         "how long a client keeps a connection to the database: until it closes, for one "
         "transaction, for one statement",
         "클라이언트가 DB 커넥션을 쓰는 기간: 연결을 닫을 때까지, 트랜잭션 하나, 문장 하나"},
    [BOUNCER_POOL_SIZE] = {"default_pool_size", UNIT_COUNT, 1, CONNECTIONS_MOST, "20", NULL, true,
                           "connections to the database, at most", "DB에 맺는 최대 커넥션 수"},
    [BOUNCER_MIN_POOL_SIZE] = {"min_pool_size", UNIT_COUNT, 0, CONNECTIONS_MOST, "0", NULL, true,
                               "connections that it keeps open while it has a client",
                               "클라이언트가 있는 동안 열어 두는 커넥션 수"},
    [BOUNCER_RESERVE_SIZE] =
        {"reserve_pool_size", UNIT_COUNT, 0, CONNECTIONS_MOST, "0", NULL, true,
         "more connections, for clients that have waited for reserve_pool_timeout",
         "reserve_pool_timeout만큼 기다린 클라이언트에게 더 열어 주는 커넥션 수"},
    [BOUNCER_RESERVE_TIMEOUT] =
        {"reserve_pool_timeout", UNIT_SECONDS, 0, YEAR_NS, "5s", NULL, true,
         "how long a client waits before the reserve is used; 0: it is never used",
         "예비 커넥션을 쓰기까지 기다리는 시간; 0이면 쓰지 않습니다"},
    [BOUNCER_MAX_CLIENTS] = {"max_client_conn", UNIT_COUNT, 1, CONNECTIONS_MOST, "100", NULL, true,
                             "clients at most; one more is refused at once",
                             "최대 클라이언트 수; 넘으면 바로 거절합니다"},
    [BOUNCER_WAIT_TIMEOUT] =
        {"query_wait_timeout", UNIT_SECONDS, 0, YEAR_NS, "120s", NULL, true,
         "a client that waits longer for a connection is disconnected; 0: never",
         "커넥션을 이보다 오래 기다린 클라이언트는 끊습니다; 0이면 끊지 않습니다"},
    [BOUNCER_LOGIN_RETRY] =
        {"server_login_retry", UNIT_SECONDS, 0, YEAR_NS, "15s", NULL, true,
         "after a failed login it waits so long before it tries the database again",
         "DB 로그인에 실패하면 이만큼 기다린 뒤 다시 시도합니다"},
    [BOUNCER_CONNECT_TIMEOUT] =
        {"server_connect_timeout", UNIT_SECONDS, 0, YEAR_NS, "15s", NULL, true,
         "a login to the database that takes longer has failed; 0: no limit",
         "DB 로그인이 이보다 오래 걸리면 실패로 봅니다; 0이면 제한이 없습니다"},
    [BOUNCER_IDLE_TIMEOUT] =
        {"server_idle_timeout", UNIT_SECONDS, 0, YEAR_NS, "600s", NULL, true,
         "a connection to the database that is idle for longer is closed; 0: never",
         "이보다 오래 유휴 상태인 DB 커넥션은 닫습니다; 0이면 닫지 않습니다"},
    [BOUNCER_LIFETIME] =
        {"server_lifetime", UNIT_SECONDS, 0, YEAR_NS, "3600s", NULL, true,
         "an older connection is closed when no client has it; 0: each is used once",
         "이보다 오래된 커넥션은 쓰는 클라이언트가 없을 때 닫습니다; 0이면 한 번만 씁니다"},
    [BOUNCER_CHECK_DELAY] = {"server_check_delay", UNIT_SECONDS, 0, YEAR_NS, "30s", NULL, true,
                             "a connection that was idle for longer is tested before its next use",
                             "이보다 오래 유휴 상태였던 커넥션은 쓰기 전에 검사합니다"},
    [BOUNCER_LOGIN_TIMEOUT] =
        {"client_login_timeout", UNIT_SECONDS, 0, YEAR_NS, "60s", NULL, true,
         "how long a login waits for a database that has never answered; 0: no limit",
         "한 번도 응답하지 않은 DB를 로그인이 기다리는 시간; 0이면 제한이 없습니다"},
    RESTART_PARAMETER_ROWS(BOUNCER_PARAMETERS),
};

static bool read_active(struct world *world, uint32_t id, struct value *value)
{
    const struct bouncer_pool *pool = bouncer_pool(world, id);
    value->number = (int64_t)(pool->client_count - pool->waiting_count);
    return true;
}

static bool read_servers(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)bouncer_connected(bouncer_pool(world, id));
    return true;
}

static bool read_wait(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)bouncer_longest_wait(world, id);
    return true;
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up;
    return true;
}

#define COUNTED(member) UNIT_COUNT, METRIC_COUNTER, offsetof(struct bouncer, member), NULL
#define GAUGED(member)  UNIT_COUNT, METRIC_GAUGE, offsetof(struct bouncer, pool.member), NULL

const struct metric bouncer_metrics[] = {
    {"connections", GAUGED(client_count), "clients that are connected", "연결된 클라이언트 수"},
    {"cl_active", UNIT_COUNT, METRIC_GAUGE, 0, read_active, "clients that do not wait",
     "기다리지 않는 클라이언트 수"},
    {"cl_waiting", GAUGED(waiting_count), "clients that wait for a connection to the database",
     "DB 커넥션을 기다리는 클라이언트 수"},
    {"maxwait", UNIT_DURATION, METRIC_GAUGE, 0, read_wait, "how long the first of them has waited",
     "맨 앞 클라이언트가 기다린 시간"},
    {"server_connections", UNIT_COUNT, METRIC_GAUGE, 0, read_servers, "connections to the database",
     "DB에 맺은 커넥션 수"},
    {"sv_active", GAUGED(counts[SERVER_ACTIVE]), "connections that a client has now",
     "클라이언트가 쓰고 있는 커넥션 수"},
    {"sv_idle", GAUGED(counts[SERVER_IDLE]), "connections that a client can have at once",
     "바로 쓸 수 있는 커넥션 수"},
    {"transactions", COUNTED(transactions), "transactions that it passed on", "전달한 트랜잭션 수"},
    {"queries", COUNTED(queries), "statements that it passed on", "전달한 문장 수"},
    {"rejected_connections", COUNTED(rejected), "clients over max_client_conn",
     "max_client_conn을 넘어 거절한 클라이언트 수"},
    {"query_wait_timeouts", COUNTED(wait_timeouts), "clients disconnected by query_wait_timeout",
     "query_wait_timeout으로 끊은 클라이언트 수"},
    {"login_failures", COUNTED(login_failures),
     "clients disconnected because its login to the database fails",
     "DB 로그인이 실패하고 있어서 끊은 클라이언트 수"},
    {"up", UNIT_COUNT, METRIC_GAUGE, 0, read_up, "1 while the process runs",
     "프로세스가 돌고 있으면 1"},
    RESTART_METRIC_ROWS,
};
