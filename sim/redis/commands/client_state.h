/*
 * What a store knows of a connection that speaks RESP in full: which version, its transaction, what
 * it watches, listens to and waits for.  Simulated clients need none of it.
 */
#ifndef SIM_REDIS_COMMANDS_CLIENT_STATE_H
#define SIM_REDIS_COMMANDS_CLIENT_STATE_H

#include "sim/net/listen.h"
#include "sim/net/message.h"
#include "sim/net/redis_string.h"
#include "sim/redis/object/object.h"

/* It gets no answers: to nothing, to its next command, to the one that runs. */
enum redis_client_mute { MUTE_NOTHING, MUTE_ALL, MUTE_NEXT, MUTE_THIS };

enum multi_state { MULTI_NO, MULTI_QUEUES, MULTI_RUNS /* EXEC */ };

struct redis_client_state {
    uint32_t connection;   /* 0: `tell`, whose visit ends with its answer */
    uint32_t guest;        /* the component whose writes count as its own; 0 none */
    uint32_t number;       /* id= of CLIENT LIST */
    uint32_t protocol;     /* 2 or 3 */
    uint32_t multi;        /* enum multi_state */
    uint32_t aborted;      /* one of them was wrong: EXEC refuses */
    uint32_t touched;      /* a key that it watches was changed */
    uint32_t waits;        /* so many of its commands do: it is not read */
    uint32_t monitors;     /* MONITOR */
    uint32_t closes;       /* after its answer */
    uint32_t reads_only;   /* READONLY, in a cluster */
    uint32_t queued_flags; /* of all commands in the queue; COMMAND_LOADING: one has it not */
    uint32_t queued_slot;  /* in a cluster: cluster_query_slot of all of them */
    uint32_t mute;         /* enum redis_client_mute: CLIENT REPLY */
    uint32_t last;         /* command_number of its last command */
    uint32_t name_bytes;
    ref name;              /* CLIENT SETNAME */
    uint32_t database;     /* SELECT */
    uint64_t wrote_offset; /* of replication: its last write is before it */
    struct vector queue;   /* struct queued */
    struct listening listening;
    struct listening shards; /* SSUBSCRIBE: channels only */
    ref tracking;            /* CLIENT TRACKING; 0: off */
    uint32_t caching;        /* CLIENT CACHING holds for its next command */
};

/* A command of a transaction. */
struct queued {
    ref words; /* packed */
    uint32_t bytes;
};

/* Why a command is not answered yet. */
enum waits {
    WAITS_KEYS = 1, /* for a value of one of its keys */
    WAITS_PAUSE,    /* until clients may go on */
    WAITS_TURN,     /* for one of the same connection before it */
    WAITS_SCRIPT,   /* for the end of its own script */
    WAITS_REPLICAS  /* WAIT */
};

struct waiting {
    ref words; /* packed */
    uint32_t bytes;
    uint32_t connection;           /* 0: `tell`, whose answer goes into the log */
    uint32_t why;                  /* enum waits */
    uint32_t type;                 /* enum object_type that it waits for */
    uint32_t first_key, key_count; /* among its words */
    ref keys;                      /* u32: their numbers */
    uint32_t database;             /* of `tell` */
    uint32_t unused;
    ref ids;            /* XREAD: for each key the ID behind which it reads; 0 none */
    uint32_t needs_key; /* XREADGROUP: it gets an error when a key goes */
    uint64_t asked_ns;
    uint64_t until_ns; /* TIME_NEVER */
};

struct watched {
    uint32_t key;
    uint32_t expired; /* its time was over when it began: there is nothing to change */
    ref visitor;
};

struct visitors {
    struct vector waiting;  /* ref of struct waiting, the oldest first */
    struct vector released; /* u32: connections that got what they waited for, and are read again */
    struct vector came;     /* u32: keys with new values that somebody waits for */
    struct dict awaited;    /* the number of a key: ref of a vector of those who wait for it */
    struct vector watched;  /* struct watched */
    uint32_t listeners;     /* visitors with subscriptions */
    uint32_t monitors;
    uint32_t for_replicas; /* somebody waits for them */
    uint32_t ends;         /* the connection that said SHUTDOWN; 0 none */
    uint32_t held_up;      /* an app's command holds the main thread up: answers come behind it */
    ref tracked;           /* what CLIENT TRACKING follows; 0: no connection has it on */
    uint32_t shard_listeners;
    ref slots_left; /* a bit for each slot whose channels have to end; 0 none */
    uint32_t unused;
    uint64_t until_ns; /* nobody's time is over before */
};

struct journal_entry;

/* Of a connection; NULL: it has none yet.  redis_client_need makes it (NULL: the region is full).
 */
struct redis_client_state *redis_client_state_of(const struct world *world, uint32_t id,
                                                 uint32_t connection);
struct redis_client_state *redis_client_need(struct world *world, uint32_t id, uint32_t connection);
void redis_client_close(struct world *world, uint32_t id, uint32_t connection);
void visitors_clear(struct world *world, uint32_t id); /* the process is gone */
/* It goes on: who said SHUTDOWN hears that. */
void shutdown_failed(struct world *world, uint32_t id);

/* --- transactions.c ----------------------------------------------------------------------------
 */
/* An entry changed its key: who watches it cannot EXEC. */
void watch_touched(struct world *world, uint32_t id, const struct journal_entry *entry);
void transaction_forget(struct world *world, uint32_t id, struct redis_client_state *visitor);

/* --- channels.c --------------------------------------------------------------------------------
 */
void subscriptions_forget(struct world *world, uint32_t id, struct redis_client_state *visitor);
/* A message for a channel: how many subscriptions of apps it meets. */
uint32_t channels_hear(struct world *world, uint32_t id, struct string channel,
                       struct string words);
static inline bool redis_client_listens(const struct redis_client_state *visitor)
{
    return listening_count(&visitor->listening) + listening_count(&visitor->shards) != 0;
}

/* --- shard_channels.c ------------------------------------------------------------------------- */
uint32_t shards_hear(struct world *world, uint32_t id, struct string channel, struct string words);
/* The node no longer serves the slot: at shards_leave its listeners get `sunsubscribe`. */
void shards_slot_left(struct world *world, uint32_t id, uint32_t slot);
void shards_leave(struct world *world, uint32_t id);

/* --- events.c: keyspace notifications ----------------------------------------------------------
 */
#define EVENT_FLAGS_BYTES 20u
/* A value of notify-keyspace-events as CONFIG GET shows it; or why it is none. */
const char *events_read(const char *words, char flags[EVENT_FLAGS_BYTES]);
/* An entry is about to be applied: what the key is; OBJECT_TYPES: nobody wants to hear of it. */
enum object_type events_before(struct world *world, uint32_t id, const struct journal_entry *entry);
void events_after(struct world *world, uint32_t id, enum object_type before,
                  const struct journal_entry *entry, uint32_t position);

/* --- monitor.c ---------------------------------------------------------------------------------
 */
/* A simulated client's command has run. */
void monitor_heard_message(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request);

#endif
