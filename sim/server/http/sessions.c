/*
 * Implements login sessions. A user's first request starts a session, and a cookie identifies it
 * from then on.
 *
 * A session is stored either in one server's memory or in a Redis that all servers query
 * (spring.session.store-type=redis). A request with an unknown session gets 401, and the user's
 * next request logs in again, which ends the previous login. The setting may name Sentinels instead
 * of a Redis server, and each new connection then asks them for the master (sim/outbound).
 *
 * A session expires after `session_timeout` without a request. With Redis, a request sends the
 * commands of Spring Session 3.5's RedisSessionRepository, each in its own round trip: HGETALL
 * before the handler, and EXISTS, HMSET and PEXPIREAT when the response is flushed. The filter then
 * commits again, which finds nothing to write but costs HGETALL and EXISTS. So even a request that
 * only reads its session fails while Redis refuses writes.
 */
#include "sim/engine/component_log.h"
#include "sim/engine/minmax.h"
#include "sim/ledger/session_expiry.h"
#include "sim/net/resp_session.h"
#include "sim/net/ws.h"
#include "sim/server/server_state.h"

/* Tomcat's background thread runs every 10 s, and looks for expired sessions every sixth time. */
#define SWEEP_INTERVAL_NS (60 * SECOND_NS)

static const char *sessions_setting(const struct world *world, uint32_t id)
{
    return parameter_text(world, id, SERVER_SESSIONS);
}

const char *sessions_redis_name(const struct world *world, uint32_t id)
{
    const char *setting = sessions_setting(world, id);
    return text_same_key(setting, "no") || text_same_key(setting, "memory") ? "" : setting;
}

bool sessions_wanted(const struct job *job)
{
    return job->type == HTTP_REQUEST && (job->flags & HTTP_FLAG_HEALTH) == 0 &&
           job->visitor.client != 0;
}

/* The response to a new login sets a cookie. */
static void start_login(struct job *job)
{
    job->flags |= HTTP_FLAG_SESSION;
    job->login = http_login(job->number);
}

static void sessions_record_expiry(struct world *world, const struct job *job, uint64_t expiry_ms)
{
    const uint32_t client = ws_client_of(world, job->visitor.client);
    if (client != 0)
        session_expiry_set(world, client, job->visitor.number, expiry_ms);
}

/* A 401 is not counted if the caller has disconnected, because it then logs nobody out. */
static uint32_t status_of(struct world *world, uint32_t id, const struct job *job, bool known)
{
    struct server *server = server_of(world, id);
    if (known)
        return 200;
    const struct channel *channel = channel_at(world, server, job->channel);
    server->sessions_unknown += channel->socket != 0 && (channel->flags & CHANNEL_ENDED) == 0;
    return 401;
}

/* --- Sessions in memory ----------------------------------------------------------------------- */

/* A first request that the user abandoned may be served after the request that replaced it, and
 * the server cannot tell which cookie the user received. So each user has two logins: the one that
 * was requested last, and the one that was started last. The latter is 0 if there is no session. */
enum { REQUESTED_LAST, STARTED_LAST, ACCESSED_MS_LOW, ACCESSED_MS_HIGH, SESSION_WORDS };

/* Spring Boot passes the timeout to Tomcat in whole minutes, and as at least one. */
static uint64_t memory_timeout_ms(const struct world *world, uint32_t id)
{
    const uint64_t timeout_ms = parameter_get(world, id, SERVER_SESSION_TIMEOUT) / MS_NS;
    if (!server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK)))
        return timeout_ms;
    return max_u64(timeout_ms / 60000, 1) * 60000;
}

static void remove_if_expired(struct world *world, uint32_t id, uint32_t *session)
{
    const uint64_t accessed_ms =
        (uint64_t)session[ACCESSED_MS_HIGH] << 32 | session[ACCESSED_MS_LOW];
    if (session[STARTED_LAST] == 0 ||
        world->now_ns / MS_NS - accessed_ms < memory_timeout_ms(world, id))
        return;
    assert(server_of(world, id)->sessions != 0);
    server_of(world, id)->sessions--;
    session[REQUESTED_LAST] = session[STARTED_LAST] = 0;
}

static void schedule_sweep(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    if (server->sessions != 0 && server->session_sweep == 0)
        server->session_sweep =
            world_after(world, SWEEP_INTERVAL_NS, id, SERVER_EVENT_SESSIONS, &(struct payload){0});
}

void sessions_sweep(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    server->session_sweep = 0;
    for (uint32_t row = 1; row <= server->visitors.used && !server_stands(world, id); row++) {
        uint32_t *session;
        for (uint32_t first = 1;
             (session = connected_users_entry(world, &server->visitors, row, first)) != NULL;
             first += SESSION_WORDS)
            remove_if_expired(world, id, session);
    }
    schedule_sweep(world, id);
}

void sessions_clear(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    world_cancel_timer(world, &server->session_sweep);
    audiences_clear(world, &server->visitors);
    server->sessions = 0;
}

/* Returns whether the request has a session, which it then renews. */
static bool memory_session_access(struct world *world, uint32_t id, const struct job *job,
                                  bool is_new_login)
{
    struct server *server = server_of(world, id);
    const struct ws_who last_entry = {job->visitor.client, job->visitor.number * SESSION_WORDS};
    uint32_t row = is_new_login ? connected_users_need(world, &server->visitors, last_entry)
                                : connected_users_find(world, &server->visitors, last_entry.client);
    uint32_t *session = connected_users_entry(world, &server->visitors, row, last_entry.number);
    if (session == NULL)
        return false;
    session -= SESSION_WORDS - 1;
    remove_if_expired(world, id, session);
    if (is_new_login) {
        server->sessions += session[STARTED_LAST] == 0;
        if (session[STARTED_LAST] == 0 || job->login - session[REQUESTED_LAST] <= INT32_MAX)
            session[REQUESTED_LAST] = job->login;
        session[STARTED_LAST] = job->login;
        schedule_sweep(world, id);
    }
    if (session[REQUESTED_LAST] != job->login && session[STARTED_LAST] != job->login)
        return false;
    session[ACCESSED_MS_LOW] = (uint32_t)(world->now_ns / MS_NS);
    session[ACCESSED_MS_HIGH] = (uint32_t)(world->now_ns / MS_NS >> 32);
    sessions_record_expiry(world, job, world->now_ns / MS_NS + memory_timeout_ms(world, id));
    return true;
}

uint32_t sessions_lookup(struct world *world, uint32_t id, struct job *job)
{
    const bool is_new_login = job->login == 0;
    if (is_new_login)
        start_login(job);
    if (text_same_key(sessions_setting(world, id), "memory"))
        return status_of(world, id, job, memory_session_access(world, id, job, is_new_login));
    return is_new_login ? 200 : 0;
}

/* --- Sessions in Redis ------------------------------------------------------------------------ */

static void send_command(struct world *world, uint32_t id, uint32_t job, enum job_stage stage)
{
    static const enum resp_type commands[] = {[STAGE_SESSION] = RESP_SESSION_HGETALL,
                                              [STAGE_SESSION_EXISTS] = RESP_SESSION_EXISTS,
                                              [STAGE_SESSION_WRITE] = RESP_SESSION_HMSET,
                                              [STAGE_SESSION_EXPIRE] = RESP_SESSION_PEXPIREAT,
                                              [STAGE_SESSION_RELOAD] = RESP_SESSION_HGETALL,
                                              [STAGE_SESSION_RECHECK] = RESP_SESSION_EXISTS};
    const struct job *j = job_at(world, server_of(world, id), job);
    const uint64_t user = (uint64_t)j->visitor.client << 32 | j->visitor.number;
    const uint64_t session = user * 0x9e3779b97f4a7c15u ^ j->login;
    const uint64_t timeout_s = parameter_get(world, id, SERVER_SESSION_TIMEOUT) / SECOND_NS;
    const bool creates = stage == STAGE_SESSION_WRITE && (j->flags & HTTP_FLAG_SESSION) != 0;
    uint64_t time_ms = j->since_ns / MS_NS;
    if (stage == STAGE_SESSION_EXPIRE) {
        time_ms += timeout_s * 1000;
        sessions_record_expiry(world, j, time_ms);
    }

    struct call_request request = {.target = server_target_index(POOL_SESSIONS),
                                   .message = resp_session_message(
                                       commands[stage], session, creates ? timeout_s : 0, time_ms)};
    job_call_start(world, id, job, stage, &request);
}

void sessions_load(struct world *world, uint32_t id, uint32_t job)
{
    send_command(world, id, job, STAGE_SESSION);
}

/* A new session has no cookie to look up yet, and a handler that has thrown flushes no response. */
static enum job_stage next_save_stage(const struct job *job)
{
    const bool is_new = (job->flags & HTTP_FLAG_SESSION) != 0;
    switch (job->stage) {
    case STAGE_SESSION_EXISTS:
        return STAGE_SESSION_WRITE;
    case STAGE_SESSION_WRITE:
        return STAGE_SESSION_EXPIRE;
    case STAGE_SESSION_EXPIRE:
        if (job->handler_status != 200)
            return STAGE_NONE;
        return is_new ? STAGE_SESSION_RECHECK : STAGE_SESSION_RELOAD;
    case STAGE_SESSION_RELOAD:
        return STAGE_SESSION_RECHECK;
    case STAGE_SESSION_RECHECK:
        return STAGE_NONE;
    default:
        return is_new ? STAGE_SESSION_WRITE : STAGE_SESSION_EXISTS;
    }
}

/* Spring Session's filter saves the session even if the handler has failed. A failed login has no
 * session to save. */
bool sessions_save(struct world *world, uint32_t id, uint32_t job, uint32_t *status)
{
    struct job *j = job_at(world, server_of(world, id), job);
    const bool is_saving = j->stage >= STAGE_SESSION_EXISTS;
    if (j->stage == STAGE_SESSION || !sessions_wanted(j) || j->login == 0 ||
        (*status != 200 && (is_saving || (j->flags & HTTP_FLAG_SESSION) != 0)))
        return false;
    if (!is_saving)
        j->handler_status = (uint16_t)*status;

    const enum job_stage stage = next_save_stage(j);
    const bool uses_redis = server_target(world, id, POOL_SESSIONS)->settings.name[0] != 0;
    if (stage == STAGE_NONE || !uses_redis) {
        *status = j->handler_status;
        return false;
    }
    send_command(world, id, job, stage);
    return true;
}

uint32_t sessions_status(struct world *world, uint32_t id, const struct job *job,
                         const struct message *response)
{
    const bool exists = response->type != RESP_NIL;
    if (job->stage == STAGE_SESSION)
        return status_of(world, id, job, exists);
    if (exists)
        return 200;
    component_log_often_at(world, id, SEVERITY_ERROR,
                           "java.lang.IllegalStateException: Session was invalidated");
    return 500;
}

bool sessions_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    const char *name = string_at(world, (ref)values[SERVER_SESSIONS]);
    return text_same_key(name, "no") || text_same_key(name, "memory") ||
           strcmp(name, sessions_setting(world, id)) == 0 ||
           calls_check_redis(world, name, SERVER_SESSIONS, ERROR_NO_SESSIONS, error);
}
