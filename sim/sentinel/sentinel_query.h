/*
 * Handles the text commands that a Sentinel receives from an application's connection or from
 * `tell`.
 *
 * Both get typed replies from one command table. `tell` prints replies that have many fields with
 * one field per line.
 */
#ifndef SIM_SENTINEL_SENTINEL_QUERY_H
#define SIM_SENTINEL_SENTINEL_QUERY_H

#include "sim/net/pubsub_subscriptions.h"
#include "sim/sentinel/sentinel_state.h"

/* An accepted connection from an application, another Sentinel or a simulated client. */
struct caller {
    uint32_t connection;
    uint32_t number;   /* CLIENT ID */
    uint32_t protocol; /* RESP version, 2 or 3. */
    uint32_t name_bytes;
    ref name; /* CLIENT SETNAME */
    uint32_t unused;
    struct subscription_set subscriptions;
};

struct sentinel_query {
    struct world *world;
    uint32_t id;
    uint32_t count;
    const struct string *words; /* Each is NUL-terminated. */
    struct caller *caller;      /* For `tell`, this is a caller without a connection. */
    struct reply *reply;
    struct text *told; /* For `tell`, the output of multi-field replies. NULL for an application. */
    bool is_summary;   /* Multi-field replies are shortened, as for `tell` without --raw. */
};

static inline const char *sentinel_word(const struct sentinel_query *query, uint32_t i)
{
    return i < query->count ? query->words[i].at : "";
}

/* --- sentinel_query.c --------------------------------------------------------------------------
 */
/* Executes an application's request and sends the reply at once. */
void sentinel_handle_request(struct world *world, uint32_t id, struct caller *caller,
                             const struct message *request);
void caller_forget(struct world *world, struct caller *caller);
/* Publishes an event to the subscribers of `channel`. */
void callers_publish(struct world *world, uint32_t id, const char *channel,
                     const struct text *message, uint16_t flags);
/* Replies with an error such as "ERR wrong number of arguments for 'sentinel|master' command". */
void sentinel_reject_arity(struct sentinel_query *query, const char *subcommand);

/* --- sentinel_admin.c: the SENTINEL command --------------------------------------------------- */
void sentinel_run_subcommand(struct sentinel_query *query);
/* Returns whether this is a subcommand that Redis has but the simulator does not implement. */
bool sentinel_is_unsimulated_subcommand(const char *name);

/* --- sentinel_monitor.c ------------------------------------------------------------------------
 */
/* Returns whether the Sentinel would have to resolve this host, which is not an IP address. */
bool monitor_is_hostname(const char *host);
/* Starts over with this master and the default settings. A master of 0 means none. */
void monitor_set_master(struct world *world, uint32_t id, const char *name, uint32_t master,
                        const char *host);
void monitor_announce(struct world *world, uint32_t id); /* Logs +monitor. */
void monitor_begin(struct sentinel_query *query);
void monitor_remove(struct sentinel_query *query);

/* --- sentinel_fields.c: the state of the master, its replicas and other Sentinels ------------- */
void fields_masters(struct sentinel_query *query);
void fields_master(struct sentinel_query *query);
void fields_replicas(struct sentinel_query *query);
void fields_sentinels(struct sentinel_query *query);
/* These give the address at which the client reaches a component. A real application uses
 * 127.0.0.1 and the external port that is open for the component. */
void sentinel_ip_add(struct text *text, const struct world *world, uint32_t id, uint32_t component,
                     bool is_app);
uint32_t sentinel_port(const struct world *world, uint32_t component, bool is_app);

#endif
