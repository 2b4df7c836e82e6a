/*
 * Logs when and how the clients' HTTP requests ended, based on the trace.
 *
 * A screen that needs the log receives the trace records while the world runs. After a rewind or a
 * jump, the log is rebuilt from a replay.
 */
#ifndef LAB_APP_HISTORY_REQUEST_LOG_H
#define LAB_APP_HISTORY_REQUEST_LOG_H

#include "sim/engine/trace.h"
#include "sim/sim.h"

#define REQUEST_LOG_BINS      2048
#define REQUEST_LOG_BURST     5
#define REQUEST_LOG_CLIENTS   4
#define REQUEST_LOG_EXPIRIES  64
#define REQUEST_LOG_LATENCIES 256
#define REQUEST_LOG_SLOW_NS   (SECOND_NS / 2)

enum request_result {
    RESULT_SUCCEEDED,
    RESULT_DELAYED,  /* It succeeded, but took at least REQUEST_LOG_SLOW_NS. */
    RESULT_REJECTED, /* The response had an error status. */
    RESULT_FAILED,   /* There was no response. */
    RESULT_UNSENT,   /* The client's own rate limiter, breaker or bulkhead stopped it. */
    REQUEST_RESULTS
};

struct logged_client {
    uint32_t id;
    uint32_t counts[REQUEST_RESULTS];
    uint64_t first_ns; /* When its first request ended. */
    uint64_t first_success_ns, last_success_ns, max_latency_ns;
};

struct logged_request {
    uint64_t sent_ns; /* When it was first written to a connection. */
    uint64_t end_ns;
    uint64_t latency_ns;  /* Only a success has one. */
    enum refusal refusal; /* It is 0 unless the request failed. */
    bool is_sent, has_ended;
};

/* The first requests of the latest `rush`, or of the run if there was none. */
struct logged_burst {
    uint32_t client;
    uint64_t earlier_count;              /* The client's requests before these. */
    uint64_t count, start_ns, within_ns; /* They are 0 without a rush. */
    struct logged_request requests[REQUEST_LOG_BURST];
};

/* A zeroed log is empty. */
struct request_log {
    uint32_t bins[REQUEST_LOG_BINS][REQUEST_RESULTS]; /* They cover the run from 0 s. */
    unsigned doublings;                               /* How often the bins have been widened. */
    /* Further clients are counted only in the bins. */
    struct logged_client clients[REQUEST_LOG_CLIENTS];
    int client_count;
    struct logged_burst burst;
    /* This ring holds the latencies of the latest of `latency_count` successful requests. */
    uint64_t latencies_ns[REQUEST_LOG_LATENCIES];
    uint64_t latency_count, min_latency_ns;
    /* The latest times at which the only key of the first Redis expired between two close requests.
     */
    uint64_t expiries_ns[REQUEST_LOG_EXPIRIES];
    /* The requests before the first of those expiries, between them, and after the last. */
    uint32_t windows[REQUEST_LOG_EXPIRIES + 1][REQUEST_RESULTS];
    int expiry_count;
    struct metric_ref keys, expired_keys; /* Their component is 0 without a Redis. */
    int64_t expired_count;
    uint64_t last_ns;
    uint64_t record_count, digest; /* The world's record count and digest at the last record. */
    bool has_gap;                  /* It has missed a record. */
};

static inline uint64_t request_log_bin_ns(const struct request_log *log)
{
    return (5 * MS_NS) << log->doublings;
}

void request_log_add(struct request_log *log, struct world *world, const struct record *record);

struct model;

/* Passes a record of the model's session to the log of its variant, if a screen needs the logs. */
void request_logs_add(struct model *model, int variant, struct world *world,
                      const struct record *record);
/* Replays each variant whose log does not end at its world's current state. */
void request_logs_update(struct model *model);
/* Returns NULL if no screen needs the logs. */
const struct request_log *request_log_of(const struct model *model, uint32_t variant);

#endif
