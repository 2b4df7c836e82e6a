/*
 * The kind `guest`: an app that runs outside of the world, on a machine of its own in it.
 *
 * It says nothing by itself.  What the app says comes in as struct external_app_input, at the
 * simulated time at which it was heard, and leaves over a simulated connection; what comes back
 * goes to the world's guest listener.  So latency, loss, queues and the store's own time are those
 * of everybody else.  A run is repeated by putting the same inputs in again.
 */
#ifndef SIM_CLIENT_EXTERNAL_APP_H
#define SIM_CLIENT_EXTERNAL_APP_H

#include "sim/engine/world.h"

enum external_app_input_kind {
    EXTERNAL_APP_SERVES, /* a part can be reached: to, port; number: unused */
    EXTERNAL_APP_DATE,   /* at_ns: the date at which the run began, in ms since 1970 */
    EXTERNAL_APP_OPENS,  /* to */
    EXTERNAL_APP_SAYS,   /* words: packed (sim/net/redis_string.h); wire_bytes */
    EXTERNAL_APP_READS,  /* it takes answers again, */
    EXTERNAL_APP_RESTS,  /* or none: its buffers are full */
    EXTERNAL_APP_CLOSES, /* with every answer: in another world it waits for those that come later
                          */
    EXTERNAL_APP_WRITES, /* as EXTERNAL_APP_PIPES, but each answer is a write() of its own: in older
                          * shared runs
                          */
    EXTERNAL_APP_LEAVES, /* closes at once, whatever is still to come */
    EXTERNAL_APP_PROBES, /* its kernel sent a keepalive probe */
    EXTERNAL_APP_PIPES   /* what it says up to the next one of these was written at once: a pipeline
                          */
};

/* `number` is the connection's, from 1: given by who hears the app, and used again after a close.
 */
struct external_app_input {
    uint32_t kind; /* enum external_app_input_kind */
    uint32_t number;
    uint32_t to; /* component */
    uint32_t port;
    uint32_t wire_bytes; /* of the request as the app wrote it */
    uint32_t bytes;      /* of `words` */
    const char *words;
    uint64_t date_ms;
};

/* False: there is no such guest or connection (it broke meanwhile), or the region is full. */
bool external_app_input(struct world *world, const struct external_app_input *input);

enum external_app_output_kind {
    EXTERNAL_APP_HEARS,  /* bytes of RESP */
    EXTERNAL_APP_CLOSED, /* the other end closed in good order */
    EXTERNAL_APP_BROKEN  /* reset, refused, or given up */
};

struct external_app_output {
    uint32_t kind; /* enum external_app_output_kind */
    uint32_t number;
    uint32_t bytes;
    const char *at;
};

/* The next open connection behind this number, in their order; 0: there are no more. */
uint32_t external_app_connection(const struct world *world, uint32_t after);

/* Requests of a connection whose answer is still to come. */
uint64_t external_app_unanswered(const struct world *world, uint32_t guest, uint32_t number);

/* A connection whose other end went with its machine's power, and that sends nothing: only a
 * keepalive probe or the next request would find that out. */
enum external_app_deaf {
    DEAF_NOT,
    DEAF_IDLE,    /* its next request is reset */
    DEAF_LISTENS, /* for messages of channels */
    DEAF_WAITS    /* for the answer to a request that arrived, such as BLPOP */
};
/* *to: the part that it was connected to. */
enum external_app_deaf external_app_deaf(const struct world *world, uint32_t guest, uint32_t number,
                                         uint32_t *to);

/* What the kernel of the app's machine would find if it connected now. */
enum external_app_door { DOOR_OPEN, DOOR_REFUSES, DOOR_SILENT };
enum external_app_door external_app_door(const struct world *world, uint32_t guest, uint32_t to);

/* The first guest; 0: there is none. */
uint32_t external_app_find(const struct world *world);

/* --- what it said and heard, for the screens ----------------------------------------------------
 */

#define EXTERNAL_APP_SAID_BYTES   48u
#define EXTERNAL_APP_ANSWER_BYTES 24u
struct external_app_said {
    uint64_t asked_ns, answered_ns;         /* 0: no answer yet */
    uint32_t blocks;                        /* 1: it may wait for data, as BLPOP does */
    char words[EXTERNAL_APP_SAID_BYTES];    /* as it was said, cut; passwords are left out */
    char answer[EXTERNAL_APP_ANSWER_BYTES]; /* "OK", "(nil)", "connection reset" */
};
/* The newest is 0; false: there are no more, or they are forgotten. */
bool external_app_said(const struct world *world, uint32_t guest, uint32_t i,
                       struct external_app_said *said);
/* "ioredis 5.6.1", as it introduced itself; "" not. */
const char *external_app_program(const struct world *world, uint32_t guest);

/* It sent a password alone, which a Redis without one refuses. */
bool external_app_sent_password(const struct world *world, uint32_t guest);

/* A key that the app was told OK for: the last write or the deletion of it. */
enum external_app_key_state {
    EXTERNAL_APP_KEY_SAFE,    /* it would be there after a power cut */
    EXTERNAL_APP_KEY_AT_RISK, /* not on the disk yet: it would be gone, */
    EXTERNAL_APP_KEY_OLD,     /* or have an older value */
    EXTERNAL_APP_KEY_GONE,    /* lost */
    EXTERNAL_APP_KEY_WAS,     /* lost, and an older value is there */
    EXTERNAL_APP_KEY_BACK,    /* deleted, and there again */
    EXTERNAL_APP_KEY_UNDELETE /* deleted, but not on the disk yet: a power cut would bring it back
                               */
};
struct external_app_key {
    uint32_t store, key;
    uint64_t write; /* the last one, for its life */
    uint64_t acked_ns;
    uint32_t state;     /* enum external_app_key_state */
    uint32_t rewritten; /* 1: lost or back by a fault, and written or deleted since */
};
struct external_app_key_counts {
    uint32_t all, at_risk, lost;
    uint32_t rewritten;      /* of `lost` and `back` */
    uint32_t writes_lost;    /* a key may have several */
    uint32_t back, undelete; /* of deleted ones, which are in none of the others */
};
/* Lost ones first, then those that are back, those at risk and all others; deletions that are at
 * risk come last.  In each group the newest; at most `most`. */
struct external_app_key_counts external_app_keys(const struct world *world, uint32_t guest,
                                                 struct external_app_key *keys, uint32_t most);
/* The same without the losses of faults before this time.  In both a loss stays when the app writes
 * the key again; the new write then has a row of its own. */
struct external_app_key_counts external_app_keys_since(const struct world *world, uint32_t guest,
                                                       uint64_t since_ns,
                                                       struct external_app_key *keys,
                                                       uint32_t most);

/* The writes that the app was told OK for before this time, the newest first: store, key, write and
 * acked_ns.  Returns how many. */
uint32_t external_app_writes(const struct world *world, uint32_t guest, uint64_t before_ns,
                             struct external_app_key *keys, uint32_t most);

#endif
