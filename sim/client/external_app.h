/*
 * The kind `guest`: an app that runs outside of the world, on a machine of its own in it.
 *
 * It says nothing by itself.  What the app says comes in as struct guest_input, at the simulated
 * time at which it was heard, and leaves over a simulated connection; what comes back goes to the
 * world's guest listener.  So latency, loss, queues and the store's own time are those of everybody
 * else.  A run is repeated by putting the same inputs in again.
 */
#ifndef SIM_CLIENT_EXTERNAL_APP_H
#define SIM_CLIENT_EXTERNAL_APP_H

#include "sim/engine/world.h"

enum guest_input_kind {
    GUEST_SERVES, /* a part can be reached: to, port; number: unused */
    GUEST_DATE,   /* at_ns: the date at which the run began, in ms since 1970 */
    GUEST_OPENS,  /* to */
    GUEST_SAYS,   /* words: packed (sim/net/redis_string.h); wire_bytes */
    GUEST_READS,  /* it takes answers again, */
    GUEST_RESTS,  /* or none: its buffers are full */
    GUEST_CLOSES, /* with every answer: in another world it waits for those that come later */
    GUEST_WRITES, /* as GUEST_PIPES, but each answer is a write() of its own: in older shared runs
                   */
    GUEST_LEAVES, /* closes at once, whatever is still to come */
    GUEST_PROBES, /* its kernel sent a keepalive probe */
    GUEST_PIPES   /* what it says up to the next one of these was written at once: a pipeline */
};

/* `number` is the connection's, from 1: given by who hears the app, and used again after a close.
 */
struct guest_input {
    uint32_t kind; /* enum guest_input_kind */
    uint32_t number;
    uint32_t to; /* component */
    uint32_t port;
    uint32_t wire_bytes; /* of the request as the app wrote it */
    uint32_t bytes;      /* of `words` */
    const char *words;
    uint64_t date_ms;
};

/* False: there is no such guest or connection (it broke meanwhile), or the region is full. */
bool guest_input(struct world *world, const struct guest_input *input);

enum guest_output_kind {
    GUEST_HEARS,  /* bytes of RESP */
    GUEST_CLOSED, /* the other end closed in good order */
    GUEST_BROKEN  /* reset, refused, or given up */
};

struct guest_output {
    uint32_t kind; /* enum guest_output_kind */
    uint32_t number;
    uint32_t bytes;
    const char *at;
};

/* The next open connection behind this number, in their order; 0: there are no more. */
uint32_t guest_connection(const struct world *world, uint32_t after);

/* Requests of a connection whose answer is still to come. */
uint64_t guest_unanswered(const struct world *world, uint32_t guest, uint32_t number);

/* A connection whose other end went with its machine's power, and that sends nothing: only a
 * keepalive probe or the next request would find that out. */
enum guest_deaf {
    DEAF_NOT,
    DEAF_IDLE,    /* its next request is reset */
    DEAF_LISTENS, /* for messages of channels */
    DEAF_WAITS    /* for the answer to a request that arrived, such as BLPOP */
};
/* *to: the part that it was connected to. */
enum guest_deaf guest_deaf(const struct world *world, uint32_t guest, uint32_t number,
                           uint32_t *to);

/* What the kernel of the app's machine would find if it connected now. */
enum guest_door { DOOR_OPEN, DOOR_REFUSES, DOOR_SILENT };
enum guest_door guest_door(const struct world *world, uint32_t guest, uint32_t to);

/* The first guest; 0: there is none. */
uint32_t guest_find(const struct world *world);

/* --- what it said and heard, for the screens ----------------------------------------------------
 */

#define GUEST_SAID_BYTES   48u
#define GUEST_ANSWER_BYTES 24u
struct guest_said {
    uint64_t asked_ns, answered_ns;  /* 0: no answer yet */
    uint32_t blocks;                 /* 1: it may wait for data, as BLPOP does */
    char words[GUEST_SAID_BYTES];    /* as it was said, cut; passwords are left out */
    char answer[GUEST_ANSWER_BYTES]; /* "OK", "(nil)", "connection reset" */
};
/* The newest is 0; false: there are no more, or they are forgotten. */
bool guest_said(const struct world *world, uint32_t guest, uint32_t i, struct guest_said *said);
/* "ioredis 5.6.1", as it introduced itself; "" not. */
const char *guest_program(const struct world *world, uint32_t guest);

/* It sent a password alone, which a Redis without one refuses. */
bool guest_sent_password(const struct world *world, uint32_t guest);

/* A key that the app was told OK for: the last write or the deletion of it. */
enum guest_key_state {
    GUEST_KEY_SAFE,    /* it would be there after a power cut */
    GUEST_KEY_AT_RISK, /* not on the disk yet: it would be gone, */
    GUEST_KEY_OLD,     /* or have an older value */
    GUEST_KEY_GONE,    /* lost */
    GUEST_KEY_WAS,     /* lost, and an older value is there */
    GUEST_KEY_BACK,    /* deleted, and there again */
    GUEST_KEY_UNDELETE /* deleted, but not on the disk yet: a power cut would bring it back */
};
struct guest_key {
    uint32_t store, key;
    uint64_t write; /* the last one, for its life */
    uint64_t acked_ns;
    uint32_t state;     /* enum guest_key_state */
    uint32_t rewritten; /* 1: lost or back by a fault, and written or deleted since */
};
struct guest_key_counts {
    uint32_t all, at_risk, lost;
    uint32_t rewritten;      /* of `lost` and `back` */
    uint32_t writes_lost;    /* a key may have several */
    uint32_t back, undelete; /* of deleted ones, which are in none of the others */
};
/* Lost ones first, then those that are back, those at risk and all others; deletions that are at
 * risk come last.  In each group the newest; at most `most`. */
struct guest_key_counts guest_keys(const struct world *world, uint32_t guest,
                                   struct guest_key *keys, uint32_t most);
/* The same without the losses of faults before this time.  In both a loss stays when the app writes
 * the key again; the new write then has a row of its own. */
struct guest_key_counts guest_keys_since(const struct world *world, uint32_t guest,
                                         uint64_t since_ns, struct guest_key *keys, uint32_t most);

/* The writes that the app was told OK for before this time, the newest first: store, key, write and
 * acked_ns.  Returns how many. */
uint32_t guest_writes(const struct world *world, uint32_t guest, uint64_t before_ns,
                      struct guest_key *keys, uint32_t most);

#endif
