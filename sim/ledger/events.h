/*
 * Tracks the events (messages of the form TABLE:KEY) that routes publish, and how many of them
 * brokers have kept. sim/sql/table_events.c compares them with the table's rows.
 */
#ifndef SIM_LEDGER_EVENTS_H
#define SIM_LEDGER_EVENTS_H

#include "sim/engine/world.h"

struct event_key {
    int64_t key;
    uint32_t message_count; /* Messages that a broker has, or that a worker has processed. */
    uint32_t write;         /* The first of these messages, and when it was accepted. */
    uint64_t time_ns;
    uint64_t last_write;       /* The newest message that was declared, even if it never arrived. */
    uint32_t inserts, has_row; /* What the table had at its last count (events_set_rows). */
};

struct event_table {
    uint32_t table, has_messages;
    uint32_t is_published; /* A current route has a `publish` of this table. */
    uint32_t losses;       /* How often a key has lost its last message. */
    struct vector keys;    /* struct event_key */
    struct vector slots;   /* uint32_t: a hash table of the indexes + 1 of `keys`. */
    /* The rows and keys before the cursors that had no match when they were last compared.  This
     * cache is valid as long as the table's epoch and `losses` stay the same. */
    struct vector unmatched_rows, unmatched_keys;
    uint32_t row_cursor, key_cursor;
    uint32_t cached_losses,
        compare_countdown; /* `compare_countdown` counts messages down to the next update. */
    uint64_t cached_epoch;
    /* The sums over `keys`.  They are current while the table has this epoch + 1 and this number of
     * initial rows, because each commit counts its inserts. */
    uint32_t rows_without_event, events_without_row;
    uint32_t count_cursor, counted_initial_rows;
    uint64_t counted_epoch;
};

/* Returns NULL if no route has ever had a `publish` of the table. */
struct event_table *events_of(const struct world *world, uint32_t table);
struct event_table *events_find_or_create(struct world *world, uint32_t table);
const struct event_key *events_find(const struct world *world, const struct event_table *events,
                                    int64_t key);
/* Adds the key if it is new.  Returns NULL if the region is full. */
struct event_key *events_find_or_add_key(struct world *world, struct event_table *events,
                                         int64_t key);
/* Records the table's side of a key, and updates the sums. */
void events_set_rows(struct event_table *events, struct event_key *key, uint32_t inserts,
                     bool has_row);

/* Declares the message before it is sent.  If it is `unconfirmed`, sim/rabbitmq/message_tracking.h
 * counts it while it is in the socket, but it becomes an event only when the broker reads it. */
void events_expect(struct world *world, struct event_table *events, int64_t key, uint64_t write,
                   bool unconfirmed);
/* sim/rabbitmq/message_tracking.c reports whether a message exists, and whether a broker has just
 * read it. */
void events_update_message(struct world *world, uint64_t write, bool exists, bool was_read);

#endif
