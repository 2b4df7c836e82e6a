/*
 * Implements login sessions. A user's first request starts a session, and a cookie identifies it
 * from then on.
 *
 * A session is stored either in one server's memory or in a Redis that all servers query
 * (spring.session.store-type=redis). A request with an unknown session gets 401, and the user's
 * next request logs in again, which ends the previous login. The setting may name Sentinels instead
 * of a Redis server, and each new connection then asks them for the master (sim/outbound).
 *
 * Spring Session saves the access time after the handler, so even a request that only reads its
 * session fails while Redis refuses writes. Only redis_client=lettuce, which stands for Spring
 * Boot, does so: released designs size the pooled client for one command per request.
 */
#include "sim/net/resp.h"
#include "sim/server/server_state.h"

#define SESSION_BYTES 1000u /* Size of a session in Spring Session. */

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

/* A first request that the user abandoned may be served after the request that replaced it, and
 * the server cannot tell which cookie the user received. So each user has two entries: the login
 * that was requested last, and the one that was started last. */
enum { REQUESTED_LAST, STARTED_LAST, LOGINS };

uint32_t sessions_lookup(struct world *world, uint32_t id, struct job *job)
{
    struct server *server = server_of(world, id);
    bool is_new_login = job->login == 0;
    if (is_new_login)
        start_login(job);
    if (!text_same_key(sessions_setting(world, id), "memory"))
        return 0;
    const struct ws_who last_entry = {job->visitor.client, job->visitor.number * LOGINS};
    uint32_t row = is_new_login ? connected_users_need(world, &server->visitors, last_entry)
                                : connected_users_find(world, &server->visitors, last_entry.client);
    uint32_t *logins = connected_users_entry(world, &server->visitors, row, last_entry.number);
    if (logins == NULL)
        return status_of(world, id, job, false);
    logins -= STARTED_LAST;
    if (is_new_login) {
        server->sessions += logins[STARTED_LAST] == 0;
        if (logins[STARTED_LAST] == 0 || job->login - logins[REQUESTED_LAST] <= INT32_MAX)
            logins[REQUESTED_LAST] = job->login;
        logins[STARTED_LAST] = job->login;
        return 200;
    }
    bool known = logins[REQUESTED_LAST] == job->login || logins[STARTED_LAST] == job->login;
    return status_of(world, id, job, known);
}

/* Returns the session's Redis key, which is as long as a real one. */
static uint64_t session_key(const struct job *job)
{
    uint64_t user = (uint64_t)job->visitor.client << 32 | job->visitor.number;
    return (uint64_t)1 << 62 | ((user * 0x9e3779b97f4a7c15u ^ job->login) >> 2);
}

static void sessions_call_redis(struct world *world, uint32_t id, uint32_t job,
                                enum job_stage stage, enum resp_type type)
{
    const uint64_t key = session_key(job_at(world, server_of(world, id), job));
    const uint64_t value = type == RESP_SET ? SESSION_BYTES : 0;
    struct call_request request = {.target = server_target_index(POOL_SESSIONS),
                                   .message = {.bytes = resp_request_bytes(type, key, value),
                                               .type = (uint16_t)type,
                                               .command = {.key = key, .value_bytes = value}}};
    job_call_start(world, id, job, stage, &request);
}

void sessions_query_redis(struct world *world, uint32_t id, uint32_t job)
{
    const bool is_new_login =
        (job_at(world, server_of(world, id), job)->flags & HTTP_FLAG_SESSION) != 0;
    sessions_call_redis(world, id, job, STAGE_SESSION, is_new_login ? RESP_SET : RESP_GET);
}

bool sessions_must_save(const struct world *world, uint32_t id, const struct job *job)
{
    return job->stage != STAGE_SESSION_SAVE && sessions_wanted(job) &&
           (job->flags & HTTP_FLAG_SESSION) == 0 &&
           parameter_get(world, id, SERVER_LETTUCE + LETTUCE_CLIENT) != 0 &&
           sessions_redis_name(world, id)[0] != 0;
}

void sessions_save(struct world *world, uint32_t id, uint32_t job)
{
    sessions_call_redis(world, id, job, STAGE_SESSION_SAVE, RESP_SET);
}

uint32_t sessions_status(struct world *world, uint32_t id, const struct job *job,
                         const struct message *response)
{
    return status_of(world, id, job, response->type != RESP_NIL);
}

bool sessions_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    const char *name = string_at(world, (ref)values[SERVER_SESSIONS]);
    return text_same_key(name, "no") || text_same_key(name, "memory") ||
           strcmp(name, sessions_setting(world, id)) == 0 ||
           calls_check_redis(world, name, SERVER_SESSIONS, ERROR_NO_SESSIONS, error);
}
