/* Counts the results of HTTP requests over time, and keeps a log for each variant on the screen. */
#include "lab/app/history/request_log.h"

#include <string.h>

#include "lab/app/model/screens.h"

/* An expiry cannot be dated between requests that are further apart than this. */
#define EXPIRY_GAP_NS (250 * MS_NS)

static enum request_result result_of_record(const struct record *record)
{
    if (record->what == TRACE_REQUEST_DONE)
        return record->b < REQUEST_LOG_SLOW_NS ? RESULT_SUCCEEDED : RESULT_DELAYED;
    if (record->b >= REFUSED_BREAKER && record->b <= REFUSED_BULKHEAD)
        return RESULT_UNSENT;
    return record->b == REFUSED_STATUS || record->b == REFUSED_THROWN ? RESULT_REJECTED
                                                                      : RESULT_FAILED;
}

static void widen_bins(struct request_log *log)
{
    for (size_t i = 0; i < REQUEST_LOG_BINS; i++)
        for (int result = 0; result < REQUEST_RESULTS; result++)
            log->bins[i][result] = i < REQUEST_LOG_BINS / 2
                                       ? log->bins[2 * i][result] + log->bins[(2 * i) + 1][result]
                                       : 0;
    log->doublings++;
}

static void count_client_result(struct request_log *log, const struct record *record,
                                enum request_result result)
{
    int index = 0;
    while (index < log->client_count && log->clients[index].id != record->who)
        index++;
    if (index == REQUEST_LOG_CLIENTS)
        return;
    struct logged_client *client = &log->clients[index];
    if (index == log->client_count) {
        log->client_count++;
        *client = (struct logged_client){.id = record->who, .first_ns = record->time_ns};
    }
    client->counts[result]++;
    if (result > RESULT_DELAYED)
        return;
    client->first_success_ns = client->last_success_ns ? client->first_success_ns : record->time_ns;
    client->last_success_ns = record->time_ns;
    client->max_latency_ns =
        record->b > client->max_latency_ns ? record->b : client->max_latency_ns;
}

static void request_log_add_latency(struct request_log *log, uint64_t latency_ns)
{
    if (!log->latency_count || latency_ns < log->min_latency_ns)
        log->min_latency_ns = latency_ns;
    log->latencies_ns[log->latency_count++ % REQUEST_LOG_LATENCIES] = latency_ns;
}

static void request_log_find_metric(const struct world *world, uint32_t id, const char *metric,
                                    struct metric_ref *to)
{
    char name[2 * NAME_BYTES];
    text_printf(&TEXT(name), "%s.%s", component_at(world, id)->name, metric);
    world_metric(world, name, to, &(struct error){0});
}

static void append_expiry(struct request_log *log, uint64_t time_ns)
{
    if (log->expiry_count == REQUEST_LOG_EXPIRIES) {
        memmove(log->expiries_ns, log->expiries_ns + 1,
                sizeof log->expiries_ns - sizeof *log->expiries_ns);
        memmove(log->windows, log->windows + 1, sizeof log->windows - sizeof *log->windows);
        memset(log->windows[log->expiry_count--], 0, sizeof *log->windows);
    }
    log->expiries_ns[log->expiry_count++] = time_ns;
}

/* The trace has no record of an expiry, so Redis's counter is read after each request. */
static void detect_expiry(struct request_log *log, struct world *world)
{
    uint32_t redis = component_next(world, 0, KIND_STORE);
    struct value expired, keys;
    if (redis && redis != log->keys.component) {
        request_log_find_metric(world, redis, "keys", &log->keys);
        request_log_find_metric(world, redis, "expired_keys", &log->expired_keys);
    }
    if (!redis || !world_read(world, log->expired_keys, &expired))
        return;
    if (expired.number > log->expired_count && world->now_ns - log->last_ns < EXPIRY_GAP_NS &&
        world_read(world, log->keys, &keys) && keys.number <= 1)
        append_expiry(log, world->now_ns);
    log->expired_count = expired.number;
}

static void request_log_begin_burst(struct logged_burst *burst, struct world *world,
                                    const struct record *record)
{
    struct metric_ref metric = {0};
    struct value sent = {0};
    request_log_find_metric(world, record->who, "sent", &metric);
    world_read(world, metric, &sent);
    *burst = (struct logged_burst){.client = record->who,
                                   .earlier_count = (uint64_t)sent.number,
                                   .count = record->a,
                                   .start_ns = record->time_ns,
                                   .within_ns = record->b};
}

static void request_log_update_burst(struct logged_burst *burst, const struct record *record)
{
    if (!burst->client)
        burst->client = record->who;
    if (record->who != burst->client || record->a <= burst->earlier_count ||
        record->a > burst->earlier_count + REQUEST_LOG_BURST)
        return;

    struct logged_request *request = &burst->requests[record->a - burst->earlier_count - 1];
    if (record->what == TRACE_REQUEST_ASKED) {
        if (!request->is_sent)
            request->sent_ns = record->time_ns;
        request->is_sent = true;
        return;
    }

    request->has_ended = true;
    request->end_ns = record->time_ns;
    if (record->what == TRACE_REQUEST_DONE)
        request->latency_ns = record->b;
    else
        request->refusal = (enum refusal)record->b;
}

void request_log_add(struct request_log *log, struct world *world, const struct record *record)
{
    log->has_gap |= world->records != log->record_count + 1;
    log->record_count = world->records;
    log->digest = trace_digest(world);
    if (record->what == TRACE_RUSH)
        request_log_begin_burst(&log->burst, world, record);
    if (record->what == TRACE_REQUEST_ASKED)
        request_log_update_burst(&log->burst, record);
    if (record->what != TRACE_REQUEST_DONE && record->what != TRACE_REQUEST_FAILED)
        return;

    request_log_update_burst(&log->burst, record);
    enum request_result result = result_of_record(record);
    while (record->time_ns / request_log_bin_ns(log) >= REQUEST_LOG_BINS)
        widen_bins(log);
    log->bins[record->time_ns / request_log_bin_ns(log)][result]++;
    count_client_result(log, record, result);
    if (record->what == TRACE_REQUEST_DONE)
        request_log_add_latency(log, record->b);
    detect_expiry(log, world);
    log->windows[log->expiry_count][result]++;
    log->last_ns = record->time_ns;
}

/* --- The logs of the model's session ---------------------------------------------------------- */

struct request_logs {
    struct request_log *variants; /* NULL while no screen needs them. */
};

static struct request_logs *request_logs_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct request_logs)};
    return model_state(model, &type);
}

const struct request_log *request_log_of(const struct model *model, uint32_t variant)
{
    const struct request_log *logs = request_logs_of(model)->variants;
    return logs ? &logs[variant] : NULL;
}

void request_logs_add(struct model *model, int variant, struct world *world,
                      const struct record *record)
{
    struct request_log *logs = request_logs_of(model)->variants;
    if (logs)
        request_log_add(&logs[variant < 0 ? 0 : variant], world, record);
}

static void add_replayed_record(void *user, struct world *world, const struct record *record)
{
    request_log_add(user, world, record);
}

void request_logs_update(struct model *model)
{
    static const struct state_type type = {VARIANTS_MAX * sizeof(struct request_log)};
    struct request_log *logs =
        screen_records(model, RECORDS_REQUESTS) ? model_state(model, &type) : NULL;
    request_logs_of(model)->variants = logs;
    for (uint32_t i = 0; logs && i < session_variants(model->session); i++) {
        const struct variant *variant = session_variant(model->session, i);
        struct request_log *log = &logs[i];
        if (!log->has_gap && log->digest == trace_digest(variant->world))
            continue;
        memset(log, 0, sizeof *log);
        if (variant->history)
            history_replay(variant->history, variant->world, history_start(variant->history),
                           add_replayed_record, log);
        log->has_gap = false;
        log->record_count = variant->world->records;
        log->digest = trace_digest(variant->world);
    }
}
