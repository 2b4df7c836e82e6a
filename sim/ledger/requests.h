/*
 * The identity of requests: `id`, `key` and `user`, and the effects that each request has had.
 *
 * Requests are numbered from 1 across the world.  A request keeps its id in retries, in calls to
 * other servers (sim/net/http.h) and in published messages (request_of_write), so the ledger can
 * tell when one line takes effect twice for it.
 */
#ifndef SIM_LEDGER_REQUESTS_H
#define SIM_LEDGER_REQUESTS_H

#include "sim/engine/world.h"

/* Identifies one execution of one line.  It has no padding, so it can be stored in the region. */
struct origin {
    uint32_t request; /* The `id`, or 0 if no request is involved. */
    uint32_t run;   /* From request_new_run, because a retry is another run of the same request. */
    uint32_t route; /* The route's component, or 0 for shorthand. */
    uint8_t line;   /* The index of the line, from 0. */
    /* Relative to `line` (sim/route/line_identity.h). It is 0 until the route is edited. */
    int8_t site_offset;
    uint16_t iteration; /* The iteration of `for`, from 0. */
};

/* Unlike its index, the site of a line stays the same when the route is edited. */
static inline uint32_t origin_site(struct origin origin)
{
    return (uint32_t)(origin.line + origin.site_offset);
}

struct request_info {
    uint64_t key, user;
    uint32_t client; /* The client that sent the request, or 0 if it is unknown. */
};

/* Starts keeping a record of each new request.  It must be called when a route is defined and when
 * shorthand that writes is compiled, so that other worlds spend no memory per request. */
void requests_track(struct world *world);
bool requests_are_tracked(const struct world *world);

/* Returns the next id.  `client` is 0 for a scheduled run, and a `key` or `user` of 0 equals the
 * id.  The result is 0 if the region is full. */
uint32_t request_new(struct world *world, uint32_t client, uint64_t key, uint32_t user);
/* Returns the last id that was issued. */
uint32_t request_last(const struct world *world);
/* For a request without a record, `key` and `user` equal the id. */
struct request_info request_info(const struct world *world, uint32_t request);
/* Returns a new number for `origin.run`. */
uint32_t request_new_run(struct world *world);
/* Records the key of the message that a run handles.  The messages of a relay's batch share one id,
 * so an effect counts as a duplicate only if the key is the same too. */
void request_run_set_key(struct world *world, uint32_t run, uint64_t key);

/* A call must also carry the iteration of `for` and the message's key, but a message has no room
 * for them.  Such a call sends a token with this bit in place of the id. */
#define REQUEST_TOKEN 0x80000000u
/* Returns what a call from this line sends, which is the plain id if there is nothing to add. */
uint32_t request_token_for_call(struct world *world, struct origin origin);
uint32_t request_of_token(const struct world *world, uint32_t token);
/* Two runs of one request can repeat an effect only if they have the same scope. */
uint32_t request_run_scope(const struct world *world, uint32_t run);
/* Passes the call's context on to the callee's run.  Returns true if it has a message's key. */
bool request_run_inherit_context(struct world *world, uint32_t run, uint32_t token, int64_t *key);

/* Records the line that a write (ledger_write) or a published message belongs to.  The sender calls
 * this before it sends the write.  `effect` is the table or Redis component for an insert, update
 * or incr, and 0 for anything else.  The ledger then counts an effect whenever a database or store
 * takes the write (ledger_taken), so they have nothing more to report.  Shorthand passes the
 * component that it calls. */
void request_register_write(struct world *world, uint64_t write, struct origin origin,
                            uint32_t effect);
/* A database calls this when it loses or regains a write, because a duplicate counts only while
 * some database has it. */
void request_write_recount(struct world *world, uint64_t write);
/* Returns all zeros for a write that belongs to no request. */
struct origin request_of_write(const struct world *world, uint64_t write);

#endif
