/*
 * Where each message is: in a queue, in a socket, in a worker's hands; what a queue answers the
 * ledger.
 *
 * A message may be in several places at once, as when a worker has it and the broker waits for the
 * ack.  Each place counts as a copy.  When the last copy goes and no worker has done the message,
 * it is lost, by what took that copy.  Once done it stays done, whatever comes again.
 */
#ifndef SIM_RABBITMQ_MESSAGE_TRACKING_H
#define SIM_RABBITMQ_MESSAGE_TRACKING_H

#include "sim/ledger/ledger.h"

/* A broker has it, or will read it from its socket: one more copy.  It counts as taken by the first
 * one that took it. */
void message_tracking_publish(struct world *world, uint32_t broker, uint64_t write);
void message_tracking_copy(struct world *world, uint64_t write); /* and one more */
void message_tracking_drop(struct world *world, uint64_t write, enum ledger_cause cause);

/* The leader of a log's partition has appended it; again: though its log had it already. */
void message_tracking_append(struct world *world, uint32_t log, uint64_t write, bool again);
/* So many copies more or fewer, and so many of them whose holder does not answer for them: logs
 * that only follow, or stand on a broker that is down. */
void message_tracking_replica(struct world *world, uint64_t write, int copies, int away,
                              enum ledger_cause cause);

/* How many there are, and how many of them are away (tests). */
uint32_t message_tracking_copies(const struct world *world, uint64_t write, uint32_t *away);

/* When a broker took it first; TIME_NEVER: it is done, or gone. */
uint64_t message_tracking_waits_since(const struct world *world, uint64_t write);

/* A worker has done it; false: it was done before.  Of those with the same key the order counts. */
bool message_tracking_done(struct world *world, uint64_t write, uint64_t key, bool keyed);
/* The same in one of the groups that each read all of a log; groups count from 1. */
bool message_tracking_done_in(struct world *world, uint32_t group, uint64_t write, uint64_t key,
                              bool keyed);

/* --- on the way --------------------------------------------------------------------------------
 */

enum message_tracking_way {
    MESSAGE_TRACKING_TO_BROKER,
    MESSAGE_TRACKING_TO_WORKER,
    MESSAGE_TRACKING_WAYS
};

/* The connection is new: both of its ends read. */
void message_tracking_open(struct world *world, uint32_t socket);
/* What the connection takes along when it breaks is lost by this cause, not by LOST_SOCKET. */
void message_tracking_lose_as(struct world *world, uint32_t socket, enum message_tracking_way way,
                              enum ledger_cause cause);
/* A copy was written to the socket.  Where the other end does not read any more, it is lost. */
void message_tracking_put(struct world *world, uint32_t socket, enum message_tracking_way way,
                          uint64_t write);
/* The other end has read it; false: it was not put in here. */
bool message_tracking_take(struct world *world, uint32_t socket, enum message_tracking_way way,
                           uint64_t write);
/* The reading end is gone: messages still in the socket are lost. */
void message_tracking_over(struct world *world, uint32_t socket, enum message_tracking_way way);

/* Returns whether the consumer group has processed the write. */
bool message_tracking_is_done_in(const struct world *world, uint32_t group, uint64_t write);

/* The commands of all quorum queues (sim/rabbitmq/raft.h): shared, as what was said is. */
struct vector *message_tracking_commands(const struct world *world);
struct vector *message_tracking_commands_need(struct world *world); /* NULL: the region is full */

/* Counts one copy of a message on a destroyed disk (`list_destroyed` of struct kind). */
void count_destroyed_message_copy(struct destroyed_copies *copies, uint64_t write);
/* Reports the messages whose copies are all on destroyed disks. */
void find_messages_with_all_copies_destroyed(const struct world *world, uint32_t member,
                                             struct loss_scan *scan);

extern const struct ledger_keeper message_tracking_keeper;

#endif
