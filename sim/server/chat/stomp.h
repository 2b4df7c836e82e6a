/*
 * Spring's STOMP messaging on top of Tomcat (stack=stomp).
 *
 * Tomcat's threads only read frames, so a socket is always read and HTTP never waits for a message.
 * A frame waits on the heap for the inbound pool (clientInboundChannel), whose thread runs the
 * handler and then the simple broker.  Its deliveries wait for the outbound pool
 * (clientOutboundChannel), whose threads write them.  Neither queue has a limit.
 */
#ifndef SIM_SERVER_CHAT_STOMP_H
#define SIM_SERVER_CHAT_STOMP_H

#include "sim/engine/busy_time.h"
#include "sim/engine/rows.h"
#include "sim/server/http/calls.h"

struct stomp_pool {
    struct job_queue waiting;
    uint32_t started; /* The maximum number of threads that were busy at the same time. */
    uint64_t busy;
    uint64_t taken; /* The frames or deliveries that have left the queue of this process. */
    struct busy_time time;
};

/* The simple broker's cache of each room's subscribers (DefaultSubscriptionRegistry). */
struct broker_cache {
    struct rows rooms;   /* Like `audiences`. The entry of a cached room's first user is 1. */
    struct rows entries; /* The cached rooms, which `order` lists from the oldest to the newest. */
    struct row_list order;
    uint64_t count;
};

struct stomp {
    struct stomp_pool inbound, outbound;
    struct broker_cache cache;
    uint64_t subscriptions;
    uint64_t queued_bytes;     /* The heap memory that both queues use. */
    uint64_t blocked_writes;   /* The outbound threads that wait for a stalled client. */
    uint64_t cache_misses;     /* This counter outlives the process. */
    uint64_t heartbeat_due_ns; /* The next run of the heartbeat task, or 0 if none needs it. */
    uint64_t heartbeat_began_ns,
        heartbeat_visited; /* The task has visited this many channels since. */
    event_id stats_timer;
};

/* --- stomp.c: the pools --- */

/* `parameter` is SERVER_INBOUND_THREADS or SERVER_OUTBOUND_THREADS. */
uint64_t stomp_thread_count(const struct world *world, uint32_t id, unsigned parameter);
/* Queues the job of a frame that has just been read. */
void stomp_receive(struct world *world, uint32_t id, uint32_t job);
/* Starts one waiting job.  Returns false if no thread is free for any. */
bool stomp_settle(struct world *world, uint32_t id);
void stomp_release_thread(struct world *world, struct stomp *stomp, struct job *job);
/* Passes a handled message to the broker, which may first have to find its subscribers. */
void stomp_broadcast(struct world *world, uint32_t id, uint32_t job);
/* Releases the job's thread, and queues its deliveries, or the reply to its CONNECT. */
void stomp_queue_outbound(struct world *world, uint32_t id, uint32_t job);
/* Puts the rest of a slice back at the front of the outbound queue. */
void stomp_requeue(struct world *world, uint32_t id, uint32_t job);
void stomp_acquire_outbound_thread(struct world *world, uint32_t id, uint32_t job);
/* The process has ended. */
void stomp_end(struct world *world, uint32_t id);

/* --- stomp_session.c: subscriptions, and writes that block --- */

/* Subscribes the sender of a CONNECT to its room, and replies with CONNECTED. */
void stomp_session_open(struct world *world, uint32_t id, uint32_t job);
/* A frame had to be buffered.  Returns false if its write now holds the job's thread. */
bool stomp_session_buffered(struct world *world, uint32_t id, uint32_t job, uint32_t channel);
/* The kernel has accepted some of the buffered frames. */
void stomp_session_flushed(struct world *world, uint32_t id, uint32_t channel);
void stomp_session_write_timed_out(struct world *world, uint32_t id, uint32_t writer);
void stomp_session_closed(struct world *world, uint32_t id, uint32_t channel);

/* --- stomp_stats.c: WebSocketMessageBrokerStats --- */

/* Returns the threads of the pool. Each task starts another one until the pool is complete. */
uint64_t stomp_pool_size(const struct world *world, uint32_t id, bool is_inbound);
/* Schedules the first report, and cancels an earlier schedule. */
void stomp_stats_start(struct world *world, uint32_t id);
void stomp_stats_due(struct world *world, uint32_t id);

/* --- broker_cache.c --- */

/* Adds the room whose first user is `room.number`. Returns false if it was already cached. */
bool broker_cache_add(struct world *world, struct broker_cache *cache, struct ws_who room,
                      uint64_t max_rooms);
void broker_cache_clear(struct world *world, struct broker_cache *cache);

/* --- stomp_heartbeat.c ------------------------------------------------------------------------ */

/* Returns the session's interval, which is 0 unless both sides want heartbeats. */
uint64_t stomp_heartbeat_negotiate(struct world *world, uint32_t id, uint32_t channel,
                                   uint64_t client_ns);
/* Returns TIME_NEVER if no session has asked for heartbeats. */
uint64_t stomp_heartbeat_due_ns(const struct world *world, uint32_t id);
void stomp_heartbeat_run_task(struct world *world, uint32_t id);
void stomp_heartbeat_send(struct world *world, uint32_t id, uint32_t channel);

#endif
