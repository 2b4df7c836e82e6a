/* The private state of a guest component, shared by the external_app*.c files. */
#ifndef SIM_CLIENT_EXTERNAL_APP_STATE_H
#define SIM_CLIENT_EXTERNAL_APP_STATE_H

#include "sim/net/redis_string.h"
#include "sim/net/tcp/tcp.h"
#include "sim/client/external_app.h"

/* The CLIENT REPLY mode: ON, OFF or SKIP. */
enum external_app_reply_mode : uint32_t {
    EXTERNAL_APP_REPLIES_ON,
    EXTERNAL_APP_REPLIES_OFF,
    EXTERNAL_APP_REPLIES_SKIP
};

/* One of the app's connections. */
struct external_app_connection_state {
    uint32_t connection; /* 0 if closed */
    uint32_t to;
    uint64_t requests_sent,
        replies_received;  /* requests that expect a reply, and replies received */
    uint64_t last_sent_ns; /* When the newest of those requests was sent. */
    /* struct message, waiting for socket space or for the rest of a pipeline */
    struct vector unsent;
    /* The app's write() is incomplete. */
    uint32_t is_in_pipeline;
    enum external_app_reply_mode reply_mode;
    uint32_t close_requested;    /* 1 if it closes after the last reply */
    uint32_t handshake_requests; /* number of leading requests that only set up the connection */
    /* unanswered blocking commands, such as BLPOP, and the requests behind them */
    uint32_t blocked_requests;
    /* low 32 bits of the guest's log_count after this connection's last request */
    uint32_t log_count;
    uint32_t subscribed;   /* 1 if it has sent any kind of SUBSCRIBE */
    uint32_t is_listening; /* 1 while it is subscribed to a channel or runs MONITOR */
};

/* An acknowledged write. */
struct external_app_write {
    uint32_t write;
    uint32_t acked_ms;
};

/* Consecutively numbered writes that were acknowledged in the same millisecond. */
struct external_app_write_run {
    struct external_app_write first;
    uint32_t first_index; /* index of the first write among all of the guest's writes */
};

/* A log entry keeps the request in packed form, truncated to what EXTERNAL_APP_COMMAND_BYTES of
 * text need. Nearly all entries are overwritten before a screen reads them, so the text is
 * formatted only in external_app_logged_command. */
#define EXTERNAL_APP_LOG_ARG_BYTES (EXTERNAL_APP_COMMAND_BYTES + 12u)
struct external_app_log_entry {
    uint64_t sent_ns, replied_ns;
    uint64_t request_index;     /* index among its connection's requests */
    uint32_t connection_number; /* the connection's number */
    uint32_t is_blocking;       /* as in struct external_app_logged_command */
    uint32_t bytes;             /* size of `packed_args` */
    char packed_args[EXTERNAL_APP_LOG_ARG_BYTES];
    char reply[EXTERNAL_APP_REPLY_BYTES];
};

#define EXTERNAL_APP_LOG_ENTRIES 64u

struct external_app {
    struct vector
        connection_states; /* struct external_app_connection_state, indexed by number - 1 */
    struct vector writes;  /* struct external_app_write_run, in acknowledgment order */
    uint64_t connections;  /* open connections */
    uint64_t commands, acked, refused, timed_out, in_flight;
    uint64_t broken;           /* connections that were refused, reset or abandoned */
    uint64_t blocked_requests; /* the sum over all connections; a subset of in_flight */
    uint64_t wait_start_ns; /* start of the current wait for a non-blocking request's reply, or 0 */
    /* total commands logged, which gives the next index in the ring buffer `log` */
    uint64_t log_count;
    uint32_t last_to; /* target of the most recent connection */
    uint32_t sent_password;
    uint32_t write_count; /* total over all runs in `writes` */
    uint32_t unused;
    char program[48];
    struct external_app_log_entry log[EXTERNAL_APP_LOG_ENTRIES];
};

static inline struct external_app *external_app_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}
static inline struct external_app_connection_state *
external_app_connection_state(const struct world *world, uint32_t id, uint32_t number)
{
    const struct external_app *guest = external_app_of(world, id);
    return number == 0 || number > guest->connection_states.count
               ? NULL
               : vector_at(&world->region, &guest->connection_states, number - 1);
}

/* The commands that need special handling on the app's side. */
enum external_app_verb {
    VERB_OTHER,
    VERB_AUTH, /* Its arguments may contain a password. */
    VERB_CLIENT,
    VERB_SUBSCRIBE,
    VERB_MONITOR,
    VERB_RESET,
    VERB_BLOCKING, /* It may block for as long as the app specifies. */
    VERB_XREAD     /* It blocks only with the BLOCK option. */
};

/* A request, parsed once for all of its consumers. */
#define EXTERNAL_APP_REQUEST_ARGS 4u
struct external_app_request {
    struct string packed; /* the command and all its arguments */
    /* the command name and, for CLIENT, the first arguments */
    struct string args[EXTERNAL_APP_REQUEST_ARGS];
    uint32_t count; /* total arguments for CLIENT; otherwise 1, or 0 if the request is empty */
    enum external_app_verb verb; /* XREAD with BLOCK counts as VERB_BLOCKING. */
};

/* --- external_app_keys.c --- */
/* Records that this write is being acknowledged to the app now. */
void external_app_record_write(struct world *world, struct external_app *guest, uint32_t write);

/* --- external_app_log.c ----------------------------------------------------------------------- */
void external_app_log_request(struct world *world, uint32_t id, uint32_t number,
                              const struct external_app_request *request);
/* reply.at is NULL if the message carried no RESP bytes. Returns when its request was sent or, if
 * the log has dropped that request, when the connection's newest one was. */
uint64_t external_app_log_reply(struct world *world, uint32_t id, uint32_t number,
                                struct string reply);
/* Marks the last request as one that gets no reply. */
void external_app_log_no_reply(struct world *world, uint32_t id);
/* Updates the log after a connection has been renumbered. */
void external_app_log_renumber(struct world *world, uint32_t id, uint32_t from, uint32_t to);
/* Records the end of a connection. Its unanswered requests show `reason` in place of a reply. */
void external_app_log_connection_end(struct world *world, uint32_t id, uint32_t number,
                                     const char *reason);

/* --- external_app_connections.c --------------------------------------------------------------- */
void external_app_request_read(struct external_app_request *request,
                               const struct external_app_input *input);
/* Call this before the request is counted in `requests_sent`. */
void external_app_track_request(struct external_app_connection_state *conn,
                                const struct external_app_request *request);
/* Call this before the reply is counted in `replies_received`. Returns true for an expected
 * error, which a real Redis of this version also returns while a client library probes the
 * server's features. */
bool external_app_track_reply(struct external_app *guest,
                              struct external_app_connection_state *conn, struct string reply);
void external_app_send_keepalive(struct world *world, uint32_t id,
                                 const struct external_app_connection_state *conn);

#endif
