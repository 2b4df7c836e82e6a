/*
 * What a Sentinel is asked in words: by an app over its connection, or by `tell`.
 *
 * Both get typed answers from one table of commands.  `tell` shows those with many fields with one
 * in each line.
 */
#ifndef SIM_SENTINEL_SENTINEL_QUERY_H
#define SIM_SENTINEL_SENTINEL_QUERY_H

#include "sim/net/listen.h"
#include "sim/sentinel/sentinel_state.h"

/* A connection that was accepted: of an app, another Sentinel, or a simulated client. */
struct caller {
    uint32_t connection;
    uint32_t number;   /* CLIENT ID */
    uint32_t protocol; /* 2 or 3 */
    uint32_t name_bytes;
    ref name; /* CLIENT SETNAME */
    uint32_t unused;
    struct listening listening;
};

struct sentinel_query {
    struct world *world;
    uint32_t id;
    uint32_t count;
    const struct string *words; /* closed by a NUL */
    struct caller *caller;      /* of `tell`: with no connection */
    struct reply *reply;
    struct text *told; /* `tell`: for answers with many fields; NULL: an app asks */
};

static inline const char *sentinel_word(const struct sentinel_query *query, uint32_t i)
{
    return i < query->count ? query->words[i].at : "";
}

/* --- sentinel_query.c --------------------------------------------------------------------------
 */
/* An app's request; the answer leaves at once. */
void sentinel_heard(struct world *world, uint32_t id, struct caller *caller,
                    const struct message *request);
void caller_forget(struct world *world, struct caller *caller);
/* Something happened: to those who listen to the channel of this name. */
void callers_hear(struct world *world, uint32_t id, const char *channel, const struct text *words,
                  uint16_t flags);
/* "ERR wrong number of arguments for 'sentinel|master' command" */
void sentinel_refuse_count(struct sentinel_query *query, const char *part);

/* --- sentinel_admin.c: SENTINEL ----------------------------------------------------------------
 */
void sentinel_asked(struct sentinel_query *query);
/* Redis has the subcommand, the lab does not. */
bool sentinel_has_part(const char *name);

/* --- sentinel_monitor.c ------------------------------------------------------------------------
 */
void monitor_begin(struct sentinel_query *query);
void monitor_remove(struct sentinel_query *query);

/* --- sentinel_fields.c: what it knows of a master, its replicas, and other Sentinels -----------
 */
void fields_masters(struct sentinel_query *query);
void fields_master(struct sentinel_query *query);
void fields_replicas(struct sentinel_query *query);
void fields_sentinels(struct sentinel_query *query);
/* Where the asker reaches a part: an app at 127.0.0.1 and the port that is open for it. */
void sentinel_ip_add(struct text *text, const struct world *world, uint32_t component, bool app);
uint32_t sentinel_port(const struct world *world, uint32_t component, bool app);

#endif
