/* The state of a guest: what its files share. */
#ifndef SIM_CLIENT_EXTERNAL_APP_STATE_H
#define SIM_CLIENT_EXTERNAL_APP_STATE_H

#include "sim/net/redis_string.h"
#include "sim/net/tcp/tcp.h"
#include "sim/client/external_app.h"

/* CLIENT REPLY: the app wants no answers, or none to its next request. */
enum external_app_mute {
    EXTERNAL_APP_HEARS_ALL,
    EXTERNAL_APP_HEARS_NOTHING,
    EXTERNAL_APP_SKIPS_NEXT
};

/* A connection of the app. */
struct external_app_line {
    uint32_t connection; /* 0: it is closed */
    uint32_t to;
    uint64_t asked, answered; /* requests */
    struct vector unsent;     /* struct message: the socket had no room, or more is to come */
    uint32_t
        writes;    /* EXTERNAL_APP_PIPES or EXTERNAL_APP_WRITES: more is to come in this write() */
    uint32_t mute; /* enum external_app_mute */
    uint32_t closes;     /* 1: once the last answer is there */
    uint32_t greetings;  /* its first requests, as far as they only set the connection up */
    uint32_t patient;    /* unanswered requests that may wait: BLPOP, and those behind it */
    uint32_t said_count; /* that of the guest after its last request, the lower half */
    uint32_t subscribed; /* 1: it sent a SUBSCRIBE of any kind */
    uint32_t listens;    /* 1: to a channel, or as a MONITOR */
};

/* A write that it was told OK for. */
struct external_app_write {
    uint32_t write;
    uint32_t acked_ms;
};

/* Writes with consecutive numbers that got their OK in the same millisecond. */
struct external_app_run {
    struct external_app_write first;
    uint32_t place; /* of the first among all writes of the guest */
};

/* A request as it was packed, cut: enough for EXTERNAL_APP_SAID_BYTES of text.  Nearly all are
 * forgotten before a screen asks, so external_app_said makes the text. */
#define EXTERNAL_APP_NOTE_BYTES (EXTERNAL_APP_SAID_BYTES + 12u)
struct external_app_note {
    uint64_t asked_ns, answered_ns;
    uint64_t place;  /* among the requests of its connection */
    uint32_t line;   /* the connection's number */
    uint32_t blocks; /* as in struct external_app_said */
    uint32_t bytes;  /* of `words` */
    char words[EXTERNAL_APP_NOTE_BYTES];
    char answer[EXTERNAL_APP_ANSWER_BYTES];
};

#define EXTERNAL_APP_SAID 64u

struct external_app {
    struct vector lines;  /* struct external_app_line, by number - 1 */
    struct vector writes; /* struct external_app_run, in the order of their OKs */
    uint64_t connections; /* open ones */
    uint64_t commands, acked, refused, timed_out, in_flight;
    uint64_t broken;     /* connections that were refused, reset or given up */
    uint64_t patient;    /* of in_flight: the sum over its lines */
    uint64_t waits_ns;   /* since when another request has no answer; 0 none */
    uint64_t said_count; /* all that it ever said: the next place in `said` */
    uint32_t last_to;    /* where it connected last */
    uint32_t sent_password;
    uint32_t write_count; /* in all of `writes` */
    uint32_t unused;
    char program[48];
    struct external_app_note said[EXTERNAL_APP_SAID];
};

static inline struct external_app *external_app_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}
static inline struct external_app_line *external_app_line(const struct world *world, uint32_t id,
                                                          uint32_t number)
{
    const struct external_app *guest = external_app_of(world, id);
    return number == 0 || number > guest->lines.count
               ? NULL
               : vector_at(&world->region, &guest->lines, number - 1);
}

/* The commands that mean something to the app's side. */
enum external_app_verb {
    VERB_OTHER,
    VERB_SECRET, /* its words may have a password */
    VERB_CLIENT,
    VERB_SUBSCRIBES,
    VERB_MONITOR,
    VERB_RESET,
    VERB_BLOCKS, /* it may wait for data as long as the app wishes */
    VERB_XREAD   /* which does so with BLOCK */
};

/* A request, taken apart once. */
#define EXTERNAL_APP_REQUEST_WORDS 4u
struct external_app_request {
    struct string packed;                            /* all its words */
    struct string words[EXTERNAL_APP_REQUEST_WORDS]; /* its name; of CLIENT the first words */
    uint32_t count;              /* of CLIENT: of all words; else 1, or 0 without any */
    enum external_app_verb verb; /* XREAD with BLOCK is VERB_BLOCKS */
};

/* --- external_app_keys.c --- */
/* The app is told OK for this write now. */
void external_app_write_add(struct world *world, struct external_app *guest, uint32_t write);

/* --- external_app_log.c
 * -------------------------------------------------------------------------------
 */
void external_app_note_said(struct world *world, uint32_t id, uint32_t number,
                            const struct external_app_request *request);
/* answer.at is NULL if the message had no bytes of RESP. */
void external_app_note_answer(struct world *world, uint32_t id, uint32_t number,
                              struct string answer);
/* Its last request has no answer. */
void external_app_note_silent(struct world *world, uint32_t id);
/* A connection goes on with another number. */
void external_app_note_number(struct world *world, uint32_t id, uint32_t from, uint32_t to);
/* The connection ended: what had no answer gets these words. */
void external_app_note_end(struct world *world, uint32_t id, uint32_t number, const char *words);

/* --- external_app_connections.c: what a connection is used for --- */
void external_app_request_read(struct external_app_request *request,
                               const struct external_app_input *input);
/* Before the request is counted in `asked`. */
void external_app_line_asks(struct external_app_line *line,
                            const struct external_app_request *request);
/* Before the answer is counted in `answered`.  True: it is an error that a real Redis of this
 * version gives, too, while a library tries out what the server can do. */
bool external_app_line_hears(struct external_app *guest, struct external_app_line *line,
                             struct string answer);
void external_app_line_probe(struct world *world, uint32_t id,
                             const struct external_app_line *line);

#endif
