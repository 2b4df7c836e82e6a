/*
 * The kind `worker`: takes messages from a queue, does them, and acks.
 *
 * Messages wait in its memory for a thread.  When it loses its connection it forgets those that it
 * has not begun, for the broker hands them out again; the ones in work it finishes, though their
 * acks reach nobody any more.  Messages that it acked before the work stay with it.
 */
#ifndef SIM_QUEUE_WORKER_H
#define SIM_QUEUE_WORKER_H

#include "sim/outbound/lettuce.h"
#include "sim/outbound/publisher.h"
#include "sim/engine/row_list.h"
#include "sim/net/connector.h"
#include "sim/rabbitmq/amqp.h"
#include "sim/rabbitmq/message_tracking.h"
#include "sim/route/shorthand.h"
#include "sim/worker/ack.h"
#include "sim/worker/reader.h"

enum worker_parameter {
    WORKER_FROM,
    WORKER_WORK,
    WORKER_THREADS,
    WORKER_PREFETCH, /* 0: no limit */
    WORKER_ACK,
    WORKER_RECOVERY,
    WORKER_GROUP, /* from here on for a log */
    WORKER_COMMIT,
    WORKER_SESSION_TIMEOUT,
    WORKER_MAX_POLL_INTERVAL,
    WORKER_OFFSET_RESET,
    WORKER_CALLS,
    WORKER_CALLS_OP, /* from here on for a database */
    WORKER_CALLS_KEYS,
    WORKER_FALLBACK,
    WORKER_CONNECT_TIMEOUT,
    WORKER_POOL, /* enum pool_parameter */
    WORKER_CURES = WORKER_POOL + POOL_PARAMETERS,
    WORKER_RETRY = WORKER_CURES + MITIGATION_PARAMETERS,
    WORKER_CALLS_TIMEOUT = WORKER_RETRY + MITIGATION_RETRY_PARAMETERS,
    WORKER_ROUTE,
    WORKER_SCHEDULED,
    WORKER_FIXED_DELAY,
    WORKER_RETRY_ATTEMPTS,
    WORKER_LETTUCE,                                           /* enum lettuce_parameter */
    WORKER_CONCURRENCY = WORKER_LETTUCE + LETTUCE_PARAMETERS, /* 0: `threads` applies. */
    WORKER_MAX_POLL_RECORDS,
    WORKER_MAX_FAILURES, /* 0: there is no error handler. */
    WORKER_FAILURE_BACKOFF,
    WORKER_DEAD_LETTER,
    WORKER_REQUEUE,
    WORKER_MAX_BLOCK,
    WORKER_HTTP_POOL,                                          /* enum idle_parameter */
    WORKER_REDIS_OPTIONS = WORKER_HTTP_POOL + IDLE_PARAMETERS, /* enum redis_option */
    WORKER_KEEPALIVE = WORKER_REDIS_OPTIONS + REDIS_OPTIONS,   /* enum keepalive_option */
    WORKER_PARAMETERS = WORKER_KEEPALIVE + KEEPALIVE_OPTIONS
};
enum worker_commit { COMMIT_AUTO, COMMIT_AFTER, COMMIT_BEFORE, COMMIT_BATCH };
enum worker_reset { RESET_LATEST, RESET_EARLIEST };

enum task_state { TASK_FREE, TASK_WAITS, TASK_RUNS };

/* A message that it has; told by its place + 1. */
struct task {
    uint32_t before, after;
    uint32_t write;
    uint16_t state; /* enum task_state */
    uint16_t flags; /* enum amqp_flag */
    uint64_t key;
    uint64_t tag;
    uint32_t connection; /* on which it came, as `connections` counts */
    uint32_t acked;      /* 1: acked already, so the broker will not deliver it again */
    uint32_t run;        /* The run of its route, while it has one. */
    union {
        uint32_t epoch;    /* of a Kafka record: its leader epoch */
        uint32_t consumer; /* The index of the RabbitMQ consumer that received it. */
    };
    uint32_t failures;      /* Of this delivery from RabbitMQ. */
    uint32_t next_buffered; /* The next waiting task of that consumer, or 0. */
};

enum worker_state { WORKER_DOWN, WORKER_AWAY, WORKER_CONNECTS, WORKER_CONSUMES, WORKER_ENDS };

struct worker {
    struct pools pools; /* These four come first. */
    struct calls calls;
    struct runs runs;
    struct shorthand shorthand;
    uint64_t done, done_twice, failed;
    uint64_t served_without, given_up, dead_lettered;
    uint64_t assigned_ns; /* when its group last gave it partitions */
    uint64_t takeover_ns; /* from another member's end until then; 0: none has ended */
    uint32_t state;       /* enum worker_state */
    uint32_t busy;
    struct connector on;
    struct discovery discovery;
    uint32_t connections; /* so far */
    uint32_t tried;       /* brokers tried in a row without a connection */
    uint32_t begun_last;  /* messages that it had begun when its process ended last */
    uint32_t free;
    struct vector tasks;
    struct row_list waiting, running;
    uint32_t waiting_count;
    uint32_t beats;        /* since something was heard */
    uint64_t heartbeat_ns; /* that the broker asked for */
    struct vector missed;  /* struct late_event: what came due while it was paused */
    uint32_t reads;        /* 1: from a log */
    uint32_t lost_last;    /* and those that were acked already: they are gone */
    struct reader reader;
    uint32_t route;           /* The component that `route=` names, or 0. */
    uint32_t awaits_schedule; /* Its shutdown waits for a scheduled run. */
    uint64_t last_opened;     /* The number of the last connection on which it began to consume. */
    struct publishers dead_letters;
    struct vector consumers;   /* It is empty if all threads share one RabbitMQ consumer. */
    struct vector unsent_acks; /* struct message: acks that wait for room in the send buffer */
};

/* The numbers of its events; u32[0]: that number, u32[1]: a task or a connection, u32[2]: the life
 * of the process. */
enum worker_event {
    WORKER_EVENT_DONE = 1,
    WORKER_EVENT_CONNECT,
    WORKER_EVENT_HANDSHAKE, /* it should be over */
    WORKER_EVENT_BEAT,
    WORKER_EVENT_TICK, /* of a reader */
    WORKER_EVENT_CALL, /* This event and the next three have payloads of their own. */
    WORKER_EVENT_POOL,
    WORKER_EVENT_CURE,
    WORKER_EVENT_RUN,
    WORKER_EVENT_RETRY /* It has the common payload.  A failed task has waited for its backoff. */
};

static inline struct worker *worker_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

void worker_leaves(struct world *world, uint32_t id); /* it ends as soon as it may */

/* --- worker_tasks.c: messages in its hands -----------------------------------------------------
 */

void tasks_take(struct world *world, uint32_t id, const struct message *what);
void tasks_begin(struct world *world, uint32_t id); /* as many as there are threads */
void tasks_start(struct world *world, uint32_t id, uint32_t task); /* A thread takes it. */
void tasks_done(struct world *world, uint32_t id, uint32_t task);
void tasks_cut_off(struct world *world, uint32_t id);    /* the connection is gone */
void tasks_forget(struct world *world, uint32_t id);     /* the process is gone */
void tasks_flush_acks(struct world *world, uint32_t id); /* The send buffer has room again. */
/* Ends a running task that has failed.  RabbitMQ gets a nack unless it already has an ack. */
void tasks_reject(struct world *world, uint32_t id, uint32_t task, bool requeue);
/* Removes a running or waiting task, without a response to the broker. */
void tasks_remove(struct world *world, uint32_t id, uint32_t task);
/* Queues a Kafka record.  Returns its task, or 0 if the region is full. */
uint32_t tasks_read(struct world *world, uint32_t id, const struct reader_record *record);

/* --- reader.c: its place in a group of readers; poll.c: records ----------------------------------
 */

void reader_start(struct world *world, uint32_t id);
void reader_gone(struct world *world, uint32_t id);
void reader_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
void reader_tick(struct world *world, uint32_t id);
bool reader_leave(struct world *world, uint32_t id); /* it says goodbye; false: to nobody */
void reader_anew(struct world *world, uint32_t id);  /* joins again: its settings changed */
bool reader_say(struct world *world, uint32_t id, struct message *what, bool answered);

void poll_look(struct world *world, uint32_t id);  /* takes the next records, when it can */
void poll_fetch(struct world *world, uint32_t id); /* asks the leaders for more */
void poll_fetched(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void poll_placed(struct world *world, uint32_t id, const struct message *what); /* of a reset */
void poll_done(struct world *world, uint32_t id, uint32_t place, uint64_t offset, uint32_t epoch);
void poll_uncommitted(struct world *world, uint32_t id); /* nobody knows: it says all again */
void poll_committed(struct world *world, uint32_t id, enum kafka_error error);
void poll_assign(struct world *world, uint32_t id, uint32_t first, uint32_t count);
void poll_positions(struct world *world, uint32_t id, const struct message *what);
void poll_forget(struct world *world, uint32_t id);
void poll_close(struct world *world, uint32_t id); /* it ends in good order */

/* Makes a task of a buffered record, and returns the task. */
uint32_t poll_take(struct world *world, uint32_t id, const struct reader_record *record);
void poll_part_done(const struct world *world, struct reader *r, uint32_t place);
/* Keeps the next commit from going past an unprocessed task. */
void poll_keep_undone(const struct world *world, struct reader *r, const struct task *task);
/* Commits the offsets that have changed, or does so when the pending commit has been answered. */
void poll_commit(struct world *world, uint32_t id);

void tasks_again(struct world *world, uint32_t id, uint32_t task); /* it came to nothing */
struct task *tasks_at(const struct world *world, uint32_t id, uint32_t task);

/* --- listener.c ------------------------------------------------------------------------------- */

uint32_t worker_threads(const struct world *world, uint32_t id);
/* Returns how many listener threads the settings ask for with the current partitions. */
uint32_t listeners_wanted(const struct world *world, uint32_t id);
void listeners_create(struct world *world, uint32_t id);
/* Each idle thread marks its last poll for the next commit, and polls again if `may_take`. */
void listeners_poll(struct world *world, uint32_t id, bool may_take);
/* With commit=batch, commits the records that a failed task's thread processed before that task. */
void listener_commit_processed(struct world *world, uint32_t id, uint32_t task);
/* Ends a failed task, and seeks back to the records that its thread has not processed. */
void listener_seek(struct world *world, uint32_t id, uint32_t task, bool repeats_task);

/* --- consumers.c ------------------------------------------------------------------------------ */

/* Returns how many RabbitMQ consumers `concurrency` asks for, or 0 if it is not set. */
uint32_t worker_get_configured_consumer_count(const struct world *world, uint32_t id);
/* Creates the consumers anew, and gives them the tasks that the last connection has left. */
void consumers_reset(struct world *world, uint32_t id);
void consumers_start_tasks(struct world *world, uint32_t id);
void consumer_buffer_task(struct world *world, uint32_t id, uint32_t task);
void consumer_end_task(struct world *world, uint32_t id, uint32_t task);

/* --- error_handler.c -------------------------------------------------------------------------- */

#define DEAD_LETTER_COOKIE (1ull << 60) /* The low 32 bits are the publisher's index. */

/* The task's handler has failed.  `error` names the outcome, which stands for an exception type. */
void error_handle(struct world *world, uint32_t id, uint32_t task, name_id error);
void error_retry(struct world *world, uint32_t id, uint32_t task);
/* Ends the tasks whose dead letters have been acknowledged or have failed. */
void dead_letters_settle(struct world *world, uint32_t id);

/* --- worker_check.c --------------------------------------------------------------------------- */

bool worker_names_kafka(const struct world *world, const char *names);
bool worker_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);

/* --- group_progress.c ------------------------------------------------------------------------- */

/* Returns the number of records that the worker's group has yet to start processing. */
uint64_t group_backlog(const struct world *world, uint32_t id, uint32_t broker);
/* Returns the number of records that the group has moved past without processing them. */
uint64_t group_skipped(const struct world *world, uint32_t group);
/* The worker continues at `offset` of the broker's log.  Unless the record before that offset is
 * `previous`, the last one that it fetched, this looks for records that it has skipped. */
void group_check_position(struct world *world, uint32_t id, uint32_t broker, uint32_t place,
                          uint64_t offset, uint32_t previous);

/* --- handler.c -------------------------------------------------------------------------------- */

void handler_init(struct world *world, uint32_t id);
void handler_configure(struct world *world, uint32_t id); /* After a signal or a new setting. */
void handler_begin(struct world *world, uint32_t id, uint32_t task); /* After its `work`. */
/* Runs everything that can proceed.  Each event ends with this. */
void handler_settle(struct world *world, uint32_t id);
/* Continues after a task has ended.  This is in worker.c. */
void worker_proceed(struct world *world, uint32_t id);

/* --- worker_parameters.c
 * ---------------------------------------------------------------------------- */

extern const unsigned worker_metric_count;
/* A metric about its calls, of a worker that has no cure for them: a monitor is not told. */
bool worker_keeps_quiet(const struct world *world, uint32_t id, const struct metric *row);
extern const struct parameter worker_parameters[];
extern const struct metric worker_metrics[];

void worker_resources(struct world *world, uint32_t id, struct resource_list *list);

#endif
