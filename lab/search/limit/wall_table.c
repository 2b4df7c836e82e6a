/* The table of all that can be a wall: how much more of it is tried, and how it is said. */
#include "lab/search/limit/wall_table.h"

#include "sim/walls.h"

#include <string.h>

static bool is_set_to(const struct world *world, uint32_t id, const char *key, const char *word)
{
    const struct kind *kind = component_kind(world, id);
    unsigned row = (unsigned)parameter_find(kind, key);
    char words[64];
    struct text text = TEXT(words);
    text_clear(&text);
    parameter_add(&text, world, &kind->parameters[row], parameter_get(world, id, row));
    return strcmp(words, word) == 0;
}

static bool has_loops(const struct world *world, uint32_t id)
{
    return is_set_to(world, id, "model", "eventloop");
}

static bool has_threads(const struct world *world, uint32_t id)
{
    return !has_loops(world, id);
}

static bool is_database(const struct world *world, uint32_t id)
{
    unsigned kind = component_at(world, id)->kind;
    return kind == KIND_POSTGRES || kind == KIND_MYSQL || kind == KIND_MARIADB;
}

static bool asks(const struct world *world, uint32_t id, bool a_database)
{
    const struct kind *kind = component_kind(world, id);
    uint32_t to;
    for (uint32_t i = 0; kind->leads_to && (to = kind->leads_to(world, id, i)) != 0; i++) {
        if (a_database ==
            (is_database(world, to) || component_at(world, to)->kind == KIND_PGBOUNCER))
            return true;
    }
    return false;
}

bool wall_has_pool(const struct world *world, uint32_t id)
{
    return asks(world, id, true);
}

/* Once it is given, calls_connections is the size of a database's pool, too. */
static bool has_lines(const struct world *world, uint32_t id)
{
    int row = parameter_find(component_kind(world, id), "calls_connections");
    return asks(world, id, false) || parameter_is_written(world, id, (unsigned)row);
}

/* The connections of people, and of a client that sends as fast as it can, are the load itself. */
static bool sends_at_a_rate(const struct world *world, uint32_t id)
{
    return !is_set_to(world, id, "op", "ws") && !is_set_to(world, id, "op", "location") &&
           !is_set_to(world, id, "rate", "max") &&
           !(wall_has_pool(world, id) && is_set_to(world, id, "connections", "auto"));
}

static bool carries(const struct world *world, uint32_t machine, enum role role)
{
    for (uint32_t id = 0; (id = component_next_in(world, id, role)) != 0;)
        if (component_at(world, id)->machine == machine)
            return true;
    return false;
}

static bool serves(const struct world *world, uint32_t machine)
{
    return carries(world, machine, ROLE_SERVICE);
}

/* clang-format off */
const struct wall_row wall_rows[] = {
    {KIND_CLIENT, "connections", 4, 1, .counts = sends_at_a_rate,
     .words = {"all {1} connections of {0} are in use", "{0}의 연결 {1}개가 모두 사용 중입니다"}},
    {KIND_NONE, "rate_limit", 2, 1,
     .words = {"the rate limiter of {0} refuses calls (rate_limit={1})", "{0}의 레이트 리미터가 호출을 거절합니다(rate_limit={1})"}},
    {KIND_NONE, "bulkhead", 2, 1,
     .words = {"the bulkhead of {0} is full (bulkhead={1})", "{0}의 벌크헤드가 가득 찹니다(bulkhead={1})"}},
    {KIND_SERVER, "concurrency_limit", 2, 1,
     .words = {"{0} sheds requests (concurrency_limit={1})", "{0}에서 요청을 거절합니다(concurrency_limit={1})"}},
    {KIND_BALANCER, "limit_req", 2, 1,
     .words = {"{0} refuses requests (limit_req {1})", "{0}에서 요청을 거절합니다(limit_req {1})"}},
    {KIND_BALANCER, "limit_conn", 2, 1,
     .words = {"{0} refuses requests (limit_conn={1})", "{0}에서 요청을 거절합니다(limit_conn={1})"}},
    {KIND_SERVER, "maxConnections", 4, 1, .hint = HINT_HARD,
     .words = {"{0} has all {1} connections that maxConnections allows", "{0}의 연결이 maxConnections인 {1}개에 이릅니다"}},
    {KIND_SERVER, "nofile", 4, 1, .hint = HINT_HARD,
     .words = {"{0} has used all {1} file descriptors (nofile)", "{0}의 파일 디스크립터 {1}개(nofile)가 바닥납니다"}},
    {KIND_BALANCER, "maxconn", 4, 1, .hint = HINT_HARD,
     .words = {"{0} has all {1} connections that maxconn allows", "{0}의 연결이 maxconn인 {1}개에 이릅니다"}},
    {KIND_BALANCER, "worker_connections", 4, 1, .hint = HINT_HARD,
     .words = {"the {1} worker_connections of {0} are not enough: a request takes two", "{0}의 worker_connections {1}개가 모자랍니다. 요청 하나가 두 개를 씁니다"}},
    {KIND_BALANCER, "limit_conn", 4, 1,
     .words = {"{0} refuses more than {1} requests at a time (limit_conn)", "{0}에서 동시 요청이 {1}개(limit_conn)를 넘으면 거절합니다"}},
    {KIND_MACHINE, "ip_local_port_range", 1, 1, .hint = HINT_HARD, .counts = serves,
     .words = {"{0} has no ports left for more connections to one server", "{0}에서 서버 하나로 나가는 포트가 바닥납니다"}},
    {KIND_STORE, "maxclients", 4, 1, .hint = HINT_HARD,
     .words = {"{0} has all {1} clients that maxclients allows", "{0}의 클라이언트가 maxclients인 {1}개에 이릅니다"}},
    {KIND_NONE, "max_connections", 4, 1, .hint = HINT_HARD, .counts = is_database,
     .words = {"{0} has all {1} connections that max_connections allows", "{0}의 커넥션이 max_connections인 {1}개에 이릅니다"}},
    {KIND_PGBOUNCER, "max_client_conn", 4, 1, .hint = HINT_HARD,
     .words = {"{0} has all {1} clients that max_client_conn allows", "{0}의 클라이언트가 max_client_conn인 {1}개에 이릅니다"}},
    {KIND_SERVER, "maxThreads", 2, 1, .hint = HINT_SOFT, .counts = has_threads,
     .words = {"all {1} threads of {0} are busy", "{0}의 스레드 {1}개가 모두 일하고 있습니다"},
     .one = {"the one thread of {0} is busy", "{0}의 하나뿐인 스레드가 쉬지 못합니다"},
     .two = "both threads of {0} are busy"},
    {KIND_SERVER, "loops", 2, 1, .hint = HINT_SOFT, .counts = has_loops,
     .words = {"all {1} event loops of {0} are busy", "{0}의 이벤트 루프 {1}개가 모두 일하고 있습니다"},
     .one = {"the one event loop of {0} is busy", "{0}의 하나뿐인 이벤트 루프가 쉬지 못합니다"},
     .two = "both event loops of {0} are busy"},
    {KIND_WORKER, "threads", 2, 1, .hint = HINT_SOFT,
     .words = {"all {1} threads of {0} are busy", "{0}의 스레드 {1}개가 모두 일하고 있습니다"},
     .one = {"the one thread of {0} is busy", "{0}의 하나뿐인 스레드가 쉬지 못합니다"},
     .two = "both threads of {0} are busy"},
    {KIND_NONE, "maximumPoolSize", 2, 1, .hint = HINT_SOFT, .counts = wall_has_pool,
     .words = {"all {1} connections in the pool of {0} are in use", "{0}의 커넥션 풀 {1}개가 모두 사용 중입니다"},
     .one = {"the one connection in the pool of {0} is in use", "{0}의 커넥션 풀에 하나뿐인 커넥션이 쉬지 못합니다"},
     .two = "both connections in the pool of {0} are in use"},
    {KIND_SERVER, "calls_connections", 2, 1, .hint = HINT_SOFT, .counts = has_lines,
     .words = {"the calls of {0} wait for a free connection (calls_connections={1})", "{0}의 호출이 빈 연결을 기다립니다(calls_connections={1})"}},
    {KIND_PGBOUNCER, "default_pool_size", 2, 1, .hint = HINT_SOFT,
     .words = {"all {1} connections from {0} to the database are in use", "{0}에서 DB로 가는 커넥션 {1}개가 모두 사용 중입니다"},
     .one = {"the one connection from {0} to the database is in use", "{0}에서 DB로 가는 하나뿐인 커넥션이 쉬지 못합니다"},
     .two = "both connections from {0} to the database are in use"},
    {KIND_WORKER, "prefetch", 4, 1,
     .words = {"{0} waits for messages, as it may hold only {1} (prefetch)", "{0}에서 메시지를 {1}개만 받아 둘 수 있어(prefetch) 다음 것을 기다립니다"}},
    {KIND_KAFKA, "partitions", 2, 1,
     .words = {"the {1} partitions of {0} have no room for more readers", "{0}의 파티션 {1}개로는 더 나눠 읽을 수 없습니다"},
     .one = {"the one partition of {0} has no room for a second reader", "{0}의 파티션이 하나라서 나눠 읽을 수 없습니다"}},
    {KIND_SERVER, "acceptCount", 10, 1, .hint = HINT_SOFT,
     .words = {"the accept queue of {0} runs over (acceptCount={1})", "{0}의 accept 큐가 넘칩니다(acceptCount={1})"}},
    {KIND_MACHINE, "somaxconn", 10, 1, .counts = serves,
     .words = {"an accept queue on {0} runs over (somaxconn={1})", "{0}의 accept 큐가 넘칩니다(somaxconn={1})"}},
    {KIND_SERVER, "queue", 10, 1,
     .words = {"the queue of {0} runs over (queue={1})", "{0}의 대기열이 넘칩니다(queue={1})"}},
    {KIND_SERVER, "queue_timeout", 4, 1,
     .words = {"requests wait too long in {0} (queue_timeout={1})", "{0}에서 요청이 너무 오래 기다립니다(queue_timeout={1})"}},
    {KIND_SERVER, "heap", 2, 1, .hint = HINT_HARD,
     .words = {"the heap of {0} is full ({1})", "{0}의 힙({1})이 가득 찹니다"}},
    {KIND_STORE, "maxmemory", 4, 1, .hint = HINT_HARD,
     .words = {"{0} has filled its maxmemory of {1}", "{0}의 maxmemory({1})가 가득 찹니다"}},
    {KIND_STORE, WALL_ONE_CORE, .hint = HINT_HARD,
     .words = {"{0} has filled the one core that a Redis uses", "{0}에서 Redis가 쓰는 코어 하나가 가득 찹니다"}},
    {KIND_NONE, WALL_LOCKS, .hint = HINT_HARD,
     .words = {"the transactions in {0} wait for each other's locks: a row is changed by one at a time",
               "{0}의 트랜잭션이 서로의 락을 기다립니다. 한 행은 한 번에 하나만 고칠 수 있습니다"}},
    {KIND_MACHINE, "ram", 2, 1, .hint = HINT_HARD, .counts = serves,
     .words = {"the memory of {0} is full ({1})", "{0}의 메모리({1})가 가득 찹니다"}},
    {KIND_MACHINE, "cores", 2, 1, .hint = HINT_HARD, .counts = serves,
     .words = {"all {1} cores of {0} are full", "{0}의 코어 {1}개가 모두 가득 찹니다"},
     .one = {"the one core of {0} is full", "{0}의 하나뿐인 코어가 가득 찹니다"},
     .two = "both cores of {0} are full"},
    {KIND_MACHINE, "baseline-bandwidth", 2, 1, "bandwidth", HINT_HARD,
     .words = {"the network card of {0} has no credit left, and is full at {1}", "{0}의 네트워크 크레딧이 바닥나 카드({1})가 가득 찹니다"}},
    {KIND_MACHINE, "bandwidth", 2, 1, .hint = HINT_HARD,
     .words = {"the network card of {0} is full ({1})", "{0}의 네트워크 카드({1})가 가득 찹니다"}},
    {KIND_LINK, "bandwidth", 2, 1,
     .words = {"the link {0} is full ({1})", "링크 {0}의 대역폭({1})이 가득 찹니다"}},
    {KIND_NETWORK, "bandwidth", 2, 1,
     .words = {"a link between two machines is full ({1})", "머신 사이 링크의 대역폭({1})이 가득 찹니다"}},
    {KIND_MACHINE, "disk-size", 4, 1, .hint = HINT_HARD, .counts = serves,
     .words = {"the disk of {0} has no space left ({1})", "{0}의 디스크 공간({1})이 바닥납니다"}},
    {KIND_MACHINE, "fsync", 1, 4, WALL_DISK, HINT_HARD, .counts = serves,
     .words = {"writes wait for the disk of {0}: one fsync at a time, {1} each", "쓰기가 {0}의 디스크를 기다립니다. fsync는 한 번에 하나이고 {1}씩 걸립니다"}},
    {KIND_MACHINE, "disk-bandwidth", 4, 1, WALL_DISK, HINT_HARD, .counts = serves,
     .words = {"the disk of {0} writes all that it can, {1} a second", "{0}의 디스크가 한도인 초당 {1}까지 씁니다"}},
    {KIND_SERVER, "external", 1, 2,
     .words = {"{0} waits {1} outside for each, one after the other", "{0}에서 하나씩 차례로 외부를 {1}씩 기다립니다"}},
    {.key = NULL}};
/* clang-format on */
