/* Words and lists what hinders the running processes. See problems.h. */
#include "lab/app/view/problems.h"

/* The Korean particles suit any name. */
static const struct words impairment_formats[IMPAIRMENT_COUNT] = {
    [IMPAIRMENT_DISK_FAILED] = {{"%s's disk has failed.", "%s의 디스크가 고장 났습니다."}},
    [IMPAIRMENT_DISK_FULL] = {{"%s's disk is full.", "%s의 디스크가 가득 찼습니다."}},
    [IMPAIRMENT_CRASH_LOOP] = {{"%s crashes after each start.",
                                "%s 프로세스가 기동할 때마다 크래시합니다."}},
    [IMPAIRMENT_DISK_ALARM] = {{"%s blocks publishers (disk alarm).",
                                "%s에서 발행을 차단합니다(디스크 알람)."}},
    [IMPAIRMENT_MEMORY_ALARM] = {{"%s blocks publishers (memory alarm).",
                                  "%s에서 발행을 차단합니다(메모리 알람)."}},
    [IMPAIRMENT_DROPPED_TABLE] = {{"%s's table has been dropped.", "%s의 테이블이 삭제됐습니다."}},
    [IMPAIRMENT_LONG_TRANSACTION] = {{"A long transaction holds a lock in %s.",
                                      "%s에서 긴 트랜잭션이 락을 잡고 있습니다."}},
    [IMPAIRMENT_TABLE_LOCK] = {{"A session has locked a table in %s.",
                                "%s에서 한 세션이 테이블 락을 잡고 있습니다."}},
    [IMPAIRMENT_ALTER_TABLE] = {{"ALTER TABLE holds a lock in %s.",
                                 "%s에서 ALTER TABLE이 락을 잡고 있습니다."}},
    [IMPAIRMENT_DUMP] = {{"A backup holds a lock in %s.", "%s에서 백업이 락을 잡고 있습니다."}},
    [IMPAIRMENT_WAITING_ALTER] = {{"Queries to %s queue behind a waiting ALTER TABLE.",
                                   "%s의 쿼리가 대기 중인 ALTER TABLE 뒤에 쌓입니다."}},
    [IMPAIRMENT_CONNECTION_LIMIT] = {{"%s has reached its connection limit.",
                                      "%s의 커넥션 수가 한도에 도달했습니다."}},
    [IMPAIRMENT_STALLED_LOG] = {{"%s's commits wait for its next retry of the disk.",
                                 "%s의 커밋이 다음 디스크 쓰기 재시도를 기다립니다."}},
    [IMPAIRMENT_SLOW_DISK] = {{"%s's disk is slow.", "%s의 디스크가 느립니다."}},
    [IMPAIRMENT_SLOW_LINK] = {{"The network to %s is slow.", "%s 쪽 네트워크가 느립니다."}},
    [IMPAIRMENT_DEAD_CONNECTIONS] = {{"%s waits on dead database connections.",
                                      "%s에서 이미 끊긴 DB 커넥션의 응답을 기다립니다."}},
    [IMPAIRMENT_DEAD_REDIS_CONNECTION] =
        {{"%s waits on a dead Redis connection while TCP retries back off.",
          "%s에서 Redis 커넥션이 끊긴 줄 모르고 TCP 재전송을 기다립니다."}},
    [IMPAIRMENT_RECONNECT_DELAY] = {{"%s waits for Lettuce's next attempt to reconnect to Redis.",
                                     "%s에서 Lettuce의 다음 Redis 재접속 시도를 기다립니다."}},
    [IMPAIRMENT_CLIENT_CONNECTIONS] = {{"%s has too few connections.",
                                        "%s의 커넥션이 부족합니다."}},
    [IMPAIRMENT_INJECTED_ERRORS] = {{"%s returns errors.", "%s에서 에러를 반환합니다."}},
    [IMPAIRMENT_INJECTED_DELAYS] = {{"%s delays its responses.", "%s에서 응답을 지연시킵니다."}},
    [IMPAIRMENT_DEADLOCKS] = {{"%s's transactions deadlock.",
                               "%s의 트랜잭션에서 데드락이 발생합니다."}},
    [IMPAIRMENT_POOL_TIMEOUTS] = {{"%s times out waiting for a pooled connection.",
                                   "%s에서 커넥션 풀 대기 시간이 초과됩니다."}},
    [IMPAIRMENT_UNKNOWN_SESSIONS] = {{"%s cannot find the users' sessions.",
                                      "%s에서 사용자의 세션을 찾지 못합니다."}},
    [IMPAIRMENT_STANDBY_WAIT] = {{"%s's commits wait for a replica.",
                                  "%s의 커밋이 레플리카를 기다립니다."}},
    [IMPAIRMENT_CPU_CONTENTION] = {{"Another process competes for %s's CPU.",
                                    "다른 프로세스가 %s의 CPU를 점유하고 있습니다."}},
    [IMPAIRMENT_DISK_CONTENTION] = {{"Another process competes for %s's disk.",
                                     "다른 프로세스가 %s의 디스크를 점유하고 있습니다."}},
    [IMPAIRMENT_GC] = {{"%s spends much of its time in GC.", "%s에서 GC에 많은 시간을 씁니다."}},
    [IMPAIRMENT_CPU] = {{"%s's CPU is saturated.", "%s의 CPU가 포화 상태입니다."}},
    [IMPAIRMENT_HIGH_CPU] = {{"%s's CPU is nearly saturated.", "%s의 CPU가 포화에 가깝습니다."}},
    [IMPAIRMENT_SINGLE_THREAD] = {{"%s's single thread is saturated.",
                                   "%s의 싱글 스레드가 포화 상태입니다."}},
    [IMPAIRMENT_NETWORK] = {{"%s's network is saturated.", "%s의 네트워크가 포화 상태입니다."}},
    [IMPAIRMENT_DISK_IO] = {{"%s's writes wait for its disk.", "%s의 쓰기가 디스크를 기다립니다."}},
    [IMPAIRMENT_ROW_LOCKS] = {{"Transactions in %s wait for each other's locks.",
                               "%s에서 트랜잭션들이 서로의 락을 기다립니다."}}};

const char *problems_describe_impairment(struct frame_context *frame, const char *name,
                                         enum impairment impairment)
{
    const char *format = impairment_formats[impairment].in[frame->model->language];
    return problems_capitalize(frame, frame_context_print(frame, format, name));
}

/* RabbitMQ and a chat server both keep what belonged to a peer until they notice its loss. */
static void problems_add_leftovers(struct problems *problems, struct frame_context *frame,
                                   unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    const enum language language = frame->model->language;
    int64_t stuck = 0, dead = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        stuck += snapshot->parts[i].impairments.stuck_messages;
        dead += snapshot->parts[i].impairments.dead_websockets;
    }

    if (stuck > 1)
        problems_add(problems, frame_context_print(frame,
                                                   tr(language, "%s unacked messages are stuck.",
                                                      "메시지 %s건이 ack 없이 묶여 있습니다."),
                                                   frame_context_count(frame, stuck)));
    if (dead > 1 && !snapshot->status.requests.stranded)
        problems_add(problems,
                     frame_context_print(frame,
                                         tr(language,
                                            "%s dead WebSockets are still open on the server side.",
                                            "끊긴 웹소켓 %s개가 서버에 그대로 남아 있습니다."),
                                         frame_context_count(frame, dead)));
}

/* Says why a balancer still sends work to a stopped server, or for how long it did. */
static const char *problems_describe_rotation(struct frame_context *frame, unsigned side,
                                              const struct backend_view *backend)
{
    const struct look *snapshot = frame->looks[side];
    const enum language language = frame->model->language;
    const struct part *balancer = look_part_id(snapshot, backend->balancer);
    const struct part *server = look_part_id(snapshot, backend->server);
    if (!balancer || !server || balancer->hides || server->hides || server->awaited ||
        part_is_stopped(balancer) || !part_is_stopped(server) ||
        look_number(snapshot, balancer, "backends_up") - backend->up < 1)
        return NULL;

    const char *name = problems_name_component(frame, side, server);
    const bool has_checks = look_setting(snapshot, balancer, "check");
    if (!has_checks && backend->up)
        return frame_context_print(frame,
                                   tr(language, "Without health checks, %s stays in rotation.",
                                      "헬스 체크가 없어 %s도 분배 대상입니다."),
                                   name);
    if (has_checks && !backend->up && backend->changed_ns > server->stopped_ns + SECOND_NS)
        return frame_context_print(
            frame,
            tr(language, "Health checks removed %s only after %d s.",
               "%s의 장애 감지에 %d초가 걸렸습니다."),
            name, (int)((backend->changed_ns - server->stopped_ns + SECOND_NS / 2) / SECOND_NS));
    return NULL;
}

/* A fault of a host is stated once, for the process that matters most: one that it harms, or else
 * the first that is no Sentinel. */
static bool problems_stands_for_host(const struct look *snapshot, const struct part *process,
                                     enum impairment impairment)
{
    const struct part *chosen = NULL;
    for (const struct part *other = snapshot->parts; other < snapshot->parts + snapshot->part_count;
         other++) {
        if (other->machine != process->machine ||
            !(other->impairments.present & IMPAIRMENT_BIT(impairment)))
            continue;
        if (other->kind != KIND_SENTINEL && other->impairments.harmful & IMPAIRMENT_BIT(impairment))
            return other == process;
        if (!chosen || chosen->kind == KIND_SENTINEL)
            chosen = other;
    }
    return chosen == process;
}

static void problems_add_impairment(struct problems *problems, struct frame_context *frame,
                                    unsigned side, const struct part *process,
                                    enum impairment impairment)
{
    if (!(process->impairments.present & IMPAIRMENT_BIT(impairment)) ||
        (impairment_is_of_host(impairment) &&
         !problems_stands_for_host(frame->looks[side], process, impairment)))
        return;

    const char *name = problems_name_component(frame, side, process);
    problems_add(problems, problems_describe_impairment(frame, name, impairment));
    if (impairment_is_admin_lock(impairment) &&
        !(process->impairments.harmful & IMPAIRMENT_BIT(impairment)))
        problems_add(problems, tr(frame->model->language, "No query is waiting for it.",
                                  "이 락을 기다리는 쿼리는 없습니다."));
}

void problems_add_impairments(struct problems *problems, struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    if (!frame->exploring)
        problems_add_leftovers(problems, frame, side);

    /* A wait or a saturated resource is no problem until it is the cause of a symptom. */
    for (enum impairment impairment = 0; !impairment_is_saturation(impairment); impairment++) {
        if (impairment == IMPAIRMENT_STANDBY_WAIT || impairment_is_redis_stall(impairment))
            continue;
        for (uint32_t i = 0; i < snapshot->part_count; i++)
            problems_add_impairment(problems, frame, side, &snapshot->parts[i], impairment);
    }

    for (uint32_t i = 0; !frame->exploring && i < snapshot->waits.backend_count; i++) {
        const char *sentence =
            problems_describe_rotation(frame, side, &snapshot->waits.backends[i]);
        if (sentence)
            problems_add(problems, sentence);
    }
}
