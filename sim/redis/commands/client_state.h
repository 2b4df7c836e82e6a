/*
 * The state that a Redis server keeps for a client that uses the full RESP protocol: its protocol
 * version, transaction, watched keys, subscriptions and blocked commands. Simulated clients need
 * none of it.
 */
#ifndef SIM_REDIS_COMMANDS_CLIENT_STATE_H
#define SIM_REDIS_COMMANDS_CLIENT_STATE_H

#include "sim/net/pubsub_subscriptions.h"
#include "sim/net/message.h"
#include "sim/net/redis_string.h"
#include "sim/redis/object/object.h"

/* Which replies are suppressed: none, all, the next command's, or the current command's. */
enum redis_client_mute : uint32_t { MUTE_NOTHING, MUTE_ALL, MUTE_NEXT, MUTE_THIS };

enum multi_state : uint32_t { MULTI_NO, MULTI_QUEUING, MULTI_EXECUTING /* EXEC is running. */ };

struct redis_client_state {
    uint32_t connection; /* 0 for `tell`, whose state lasts for one command. */
    uint32_t writer;     /* The component to which this client's writes are attributed, or 0. */
    uint32_t client_id;  /* The id= of CLIENT LIST. */
    uint32_t protocol;   /* The RESP version, 2 or 3. */
    enum multi_state multi;
    uint32_t aborted;       /* A queued command was invalid, so EXEC will fail. */
    uint32_t dirty_cas;     /* A watched key has changed. */
    uint32_t blocked_count; /* The number of blocked commands, which stop further reading. */
    uint32_t is_monitor;    /* The client has run MONITOR. */
    uint32_t closes;        /* Close the connection after the reply. */
    uint32_t reads_only;    /* The client has run READONLY in a cluster. */
    /* The union of the queued commands' flags, except that COMMAND_LOADING means that one of
     * them lacks that flag. */
    uint32_t queued_flags;
    uint32_t queued_slot;        /* In a cluster, the cluster_query_slot of all queued commands. */
    enum redis_client_mute mute; /* CLIENT REPLY sets it. */
    uint32_t last_command;       /* The command_number of the last command. */
    uint32_t name_bytes;
    ref name;              /* Set by CLIENT SETNAME. */
    uint32_t database;     /* Set by SELECT. */
    uint64_t wrote_offset; /* The replication offset after the client's last write. */
    struct vector queue;   /* struct queued_command */
    struct subscription_set subscriptions;
    struct subscription_set
        shard_subscriptions; /* SSUBSCRIBE subscriptions, which have no patterns. */
    ref tracking;            /* The CLIENT TRACKING state, or 0 if tracking is off. */
    uint32_t caching;        /* CLIENT CACHING applies to the next command. */
};

/* A command queued in a transaction. */
struct queued_command {
    ref packed_args; /* The packed arguments. */
    uint32_t bytes;
};

/* Why a command is blocked. */
enum block_reason : uint32_t {
    BLOCKED_ON_KEYS = 1,        /* Waiting for a value in one of its keys. */
    BLOCKED_BY_PAUSE,           /* Waiting for a client pause to end. */
    BLOCKED_BY_EARLIER_COMMAND, /* Waiting for an earlier command on the same connection. */
    BLOCKED_ON_SCRIPT,          /* Waiting for its own script to end. */
    BLOCKED_ON_REPLICAS         /* Waiting for replicas (WAIT). */
};

struct blocked_command {
    ref packed_args; /* The packed arguments. */
    uint32_t bytes;
    uint32_t connection; /* 0 for `tell`, whose reply goes to the log. */
    enum block_reason reason;
    enum object_type type;         /* The type that the client waits for. */
    uint32_t first_key, key_count; /* The range of key arguments. */
    ref keys;                      /* u32: the key numbers. */
    uint32_t database;             /* The selected database, for `tell`. */
    uint32_t unused;
    ref ids;            /* For XREAD, the ID after which each key is read. Otherwise 0. */
    uint32_t needs_key; /* XREADGROUP fails with an error if a key is deleted. */
    uint64_t blocked_ns;
    uint64_t deadline_ns; /* The deadline, or TIME_NEVER. */
};

struct watched_key {
    uint32_t key;
    uint32_t expired; /* The key had already expired at WATCH, so its removal is not a change. */
    ref client;
};

struct visitors {
    struct vector waiting;  /* refs to struct blocked_command, oldest first. */
    struct vector released; /* u32: connections that have been unblocked and must be read again. */
    struct vector came;     /* u32: changed keys that a blocked command waits for. */
    struct dict awaited;    /* Maps a key number to its vector of blocked commands. */
    struct vector watched;  /* struct watched_key */
    uint32_t listeners;     /* The number of clients with subscriptions. */
    uint32_t monitors;
    uint32_t for_replicas;        /* A command is blocked in WAIT. */
    uint32_t shutdown_connection; /* The connection that sent SHUTDOWN, or 0. */
    /* An app's command is stalling the main thread, so replies are sent after the stall. */
    uint32_t held_up;
    ref tracked; /* The CLIENT TRACKING table, or 0 if no connection uses tracking. */
    uint32_t shard_subscriber_count;
    ref slots_left; /* A bitmap of the slots whose shard channels must be unsubscribed, or 0. */
    uint32_t unused;
    uint64_t next_deadline_ns; /* No blocked command times out before this time. */
};

struct journal_entry;

/* redis_client_state_of returns a connection's state, or NULL if it has none yet.
 * redis_client_ensure creates the state if necessary, and returns NULL if the region is full. */
struct redis_client_state *redis_client_state_of(const struct world *world, uint32_t id,
                                                 uint32_t connection);
struct redis_client_state *redis_client_ensure(struct world *world, uint32_t id,
                                               uint32_t connection);
void redis_client_close(struct world *world, uint32_t id, uint32_t connection);
void redis_clients_free_state(struct world *world,
                              uint32_t id); /* Called when the process has exited. */
/* Notifies the client that sent SHUTDOWN that the server keeps running. */
void shutdown_failed(struct world *world, uint32_t id);

/* --- transactions.c ----------------------------------------------------------------------------
 */
/* Makes EXEC fail for every client that watches the key of this journal entry. */
void watch_touched(struct world *world, uint32_t id, const struct journal_entry *entry);
void transaction_discard(struct world *world, uint32_t id, struct redis_client_state *client);

/* --- channels.c --------------------------------------------------------------------------------
 */
void unsubscribe_all(struct world *world, uint32_t id, struct redis_client_state *client);
/* Delivers a message to apps, and returns the number of matching subscriptions. */
uint32_t pubsub_deliver_to_apps(struct world *world, uint32_t id, struct string channel,
                                struct string message);
static inline bool redis_client_is_subscribed(const struct redis_client_state *client)
{
    return subscription_set_count(&client->subscriptions) +
               subscription_set_count(&client->shard_subscriptions) !=
           0;
}

/* --- shard_channels.c ------------------------------------------------------------------------- */
uint32_t shard_channels_deliver(struct world *world, uint32_t id, struct string channel,
                                struct string message);
/* Records that the node no longer serves the slot. Its subscribers get `sunsubscribe` at the
 * next shard_channels_unsubscribe_removed. */
void shard_channels_mark_slot_removed(struct world *world, uint32_t id, uint32_t slot);
void shard_channels_unsubscribe_removed(struct world *world, uint32_t id);

/* --- keyspace_notifications.c: keyspace notifications
 * ----------------------------------------------------------
 */
#define EVENT_FLAGS_BYTES 20u
/* Parses a notify-keyspace-events value into the form that CONFIG GET shows. Returns NULL or an
 * error message. */
const char *events_read(const char *words, char flags[EVENT_FLAGS_BYTES]);
/* Call this before applying an entry. Returns the key's type, or OBJECT_TYPES if no notification
 * is needed. */
enum object_type events_before(struct world *world, uint32_t id, const struct journal_entry *entry);
void events_after(struct world *world, uint32_t id, enum object_type old_type,
                  const struct journal_entry *entry, uint32_t position);

/* --- monitor.c ---------------------------------------------------------------------------------
 */
/* Reports a simulated client's command after it has run. */
void monitor_feed_message(struct world *world, uint32_t id, uint32_t connection,
                          const struct message *request);

#endif
