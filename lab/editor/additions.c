/* The table of additions: key, name and sentence of each, and which are usual behind a part. */
#include "lab/editor/add.h"

#include "lab/editor/add_plans.h"

/* clang-format off */
const struct addition additions[ADDITIONS] = {
    [ADD_USERS] = {'1', add_users, {"users", "사용자"},
        {"They send requests and count what fails.", "요청을 보내고 실패를 셉니다."}},
    [ADD_WEB] = {'2', add_web, {"a web server", "웹 서버"},
        {"It answers HTTP. The first one brings its users.", "HTTP에 응답합니다. 첫 서버는 사용자와 함께 옵니다."}},
    [ADD_SECOND] = {'3', add_second, {"a second server", "서버 한 대 더"},
        {"The same again, with a balancer before both.", "같은 서버를 하나 더 두고 밸런서로 나눕니다."}},
    [ADD_CACHE] = {'4', add_cache, {"a cache", "캐시"},
        {"A Redis for each request, or in front of a database.", "요청마다 쓰는 Redis입니다. DB가 있으면 그 앞에 둡니다."}},
    [ADD_REPLICA] = {'5', add_replica, {"a replica", "레플리카"},
        {"It copies a Redis or a database. It does not take over.", "Redis나 DB를 복제합니다. 스스로 승격하지는 않습니다."}},
    [ADD_SENTINELS] = {'6', add_sentinels, {"three Sentinels", "Sentinel 세 대"},
        {"They promote a replica, and the callers follow.", "레플리카를 승격하고, 앱이 새 마스터를 따라갑니다."}},
    [ADD_QUEUE] = {'7', add_queue, {"a queue", "큐"},
        {"Orders wait in RabbitMQ until a worker takes them.", "주문이 RabbitMQ에서 워커를 기다립니다."}},
    [ADD_KAFKA] = {'8', add_kafka, {"Kafka", "Kafka"},
        {"Three brokers keep orders, and a worker reads them.", "브로커 세 대가 주문을 저장하고 워커가 읽습니다."}},
    [ADD_MONITOR] = {'9', add_monitor, {"a monitor", "모니터"},
        {"Prometheus, with an alert for a part that is down.", "Prometheus입니다. 부품이 멈추면 경보가 울립니다."}},
    [ADD_BALANCER] = {'b', add_balancer, {"a balancer", "로드 밸런서"},
        {"It checks servers. A second one is its standby.", "헬스 체크를 합니다. 두 번째는 대기용입니다."}},
    [ADD_CHAT] = {'c', add_chat, {"a chat", "채팅"},
        {"200 people talk in rooms, over WebSockets.", "200명이 WebSocket으로 방에서 대화합니다."}},
    [ADD_WORKER] = {'w', add_worker, {"a worker", "워커"},
        {"One more takes messages from the queue.", "큐의 메시지를 처리할 워커를 하나 더 둡니다."}},
    [ADD_CLUSTER] = {'r', add_cluster, {"a Redis Cluster", "Redis Cluster"},
        {"Three masters share the keys, each with a replica.", "마스터 세 대가 키를 나누고 레플리카를 둡니다."}},
    [ADD_MYSQL] = {'m', add_mysql, {"MySQL", "MySQL"},
        {"The server writes a row to it for each request.", "서버가 요청마다 여기에 한 행을 씁니다."}},
    [ADD_POSTGRES] = {'p', add_postgres, {"PostgreSQL", "PostgreSQL"},
        {"The server writes a row to it for each request.", "서버가 요청마다 여기에 한 행을 씁니다."}},
    [ADD_BOUNCER] = {'g', add_bouncer, {"PgBouncer", "PgBouncer"},
        {"Callers share 20 connections to PostgreSQL.", "앱이 PostgreSQL 커넥션 20개를 나눠 씁니다."}},
};
/* clang-format on */

void plan_add(struct plan *plan, const struct world *world, enum addition_id what,
              const char *chosen)
{
    uint32_t id = component_find(world, chosen);
    /* A machine stands for the first part on it. */
    uint32_t machine = is_kind(world, id, KIND_MACHINE) ? id : 0;
    for (uint32_t on = 0; id == machine && (on = component_next(world, on, KIND_NONE)) != 0;)
        if (machine && on != machine && component_at(world, on)->machine == machine)
            id = on;
    plan_begin(plan, world);
    additions[what].plan(plan, id);
}

const enum addition_id *additions_usual(enum kind_id kind)
{
    static const enum addition_id first[] = {ADD_WEB, ADD_CACHE, ADD_QUEUE, ADD_CHAT};
    static const enum addition_id server[] = {ADD_CACHE, ADD_SECOND, ADD_QUEUE, ADD_MONITOR};
    static const enum addition_id balancer[] = {ADD_SECOND, ADD_CACHE, ADD_BALANCER, ADD_MONITOR};
    static const enum addition_id store[] = {ADD_REPLICA, ADD_SENTINELS, ADD_QUEUE, ADD_MONITOR};
    static const enum addition_id queue[] = {ADD_WORKER, ADD_USERS, ADD_CACHE, ADD_MONITOR};
    static const enum addition_id other[] = {ADD_USERS, ADD_WEB, ADD_CACHE, ADD_QUEUE};
    static const enum addition_id postgres[] = {ADD_CACHE, ADD_REPLICA, ADD_BOUNCER, ADD_MONITOR};
    static const enum addition_id database[] = {ADD_CACHE, ADD_REPLICA, ADD_WEB, ADD_MONITOR};
    if (sql_is_spoken(kind))
        return kind == KIND_POSTGRES ? postgres : database;
    if (kind == KIND_RABBITMQ || kind == KIND_KAFKA || kind == KIND_WORKER)
        return queue;
    return kind == KIND_NONE       ? first
           : kind == KIND_SERVER   ? server
           : kind == KIND_BALANCER ? balancer
           : kind == KIND_STORE    ? store
                                   : other;
}
