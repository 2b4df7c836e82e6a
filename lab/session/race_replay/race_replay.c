/*
 * Finds the pairs of requests that raced, replays one pair and lays out its rows. See
 * race_replay.h.
 */
#include "lab/session/race_replay/trace.h"

#include <stdlib.h>
#include <string.h>

#include "lab/session/session_state.h"
#include "sim/route/definition.h"
#include "sim/sql/table_events.h"

/* This bounds the time for which the screen is blocked. */
#define LONG_REPLAY_NS (30 * SECOND_NS)
/* A newer row or event is probably still waiting for its counterpart. */
#define IN_FLIGHT_NS    SECOND_NS
#define LATE_FAULTS_MAX 2u

static_assert(ROUTE_LINES_MAX == ANOMALY_LINES_MAX, "Anomalies are counted for each line.");

uint32_t race_replay_list(struct world *world, uint32_t route, enum anomaly_kind kind,
                          struct anomaly pairs[ANOMALY_PAIRS_MAX])
{
    /* A missing row or event can still arrive, so the tables are examined on demand. */
    if (kind >= ANOMALY_ROW_WITHOUT_EVENT)
        return table_event_anomalies(world, kind, route, IN_FLIGHT_NS, pairs, ANOMALY_PAIRS_MAX);
    const struct anomaly *pair;
    uint32_t count = 0;
    for (uint32_t i = 0; count < ANOMALY_PAIRS_MAX && (pair = anomaly_pair(world, kind, i)) != NULL;
         i++)
        if (route == 0 || pair->origin.route == route)
            pairs[count++] = *pair;
    return count;
}

enum anomaly_kind race_replay_first_kind(struct world *world, uint32_t route)
{
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    enum anomaly_kind first = ANOMALY_KIND_COUNT;
    uint64_t first_ns = TIME_NEVER;
    for (enum anomaly_kind kind = 0; kind < ANOMALY_KIND_COUNT; kind++) {
        if (kind >= ANOMALY_ROW_WITHOUT_EVENT && first != ANOMALY_KIND_COUNT)
            break; /* These two may only be work in progress. */
        if (race_replay_list(world, route, kind, pairs) != 0 && pairs[0].time_ns < first_ns) {
            first = kind;
            first_ns = pairs[0].time_ns;
        }
    }
    return first;
}

enum anomaly_kind race_replay_kind_of_metric(const char *name)
{
    static const struct {
        const char *name;
        enum anomaly_kind kind;
    } metrics[] = {{"lost_updates", ANOMALY_LOST_UPDATE},
                   {"duplicated", ANOMALY_DUPLICATED},
                   {"duplicate_rows", ANOMALY_DUPLICATE_ROW},
                   {"duplicate_events", ANOMALY_DUPLICATE_EVENT},
                   {"stale_reads", ANOMALY_STALE_READ},
                   {"stale_age", ANOMALY_STALE_READ},
                   {"stale_keys", ANOMALY_STALE_READ},
                   {"lock_overlaps", ANOMALY_LOCK_OVERLAP},
                   {"deadlock", ANOMALY_DEADLOCK},
                   {"deadlocks", ANOMALY_DEADLOCK},
                   {"rows_without_event", ANOMALY_ROW_WITHOUT_EVENT},
                   {"events_without_row", ANOMALY_EVENT_WITHOUT_ROW}};
    for (size_t i = 0; i < sizeof metrics / sizeof *metrics; i++)
        if (strcmp(metrics[i].name, name) == 0)
            return metrics[i].kind;
    return ANOMALY_KIND_COUNT;
}

/* A delayed call that arrives while a later attempt is also waiting is first attributed to that
 * attempt. The response reveals the real caller. */
void race_replay_claim_callee(struct race_replay_trace *trace, struct traced_run *run)
{
    for (struct traced_run *callee = trace->runs + trace->run_count; --callee > run;) {
        struct traced_run *assumed = callee->caller;
        if (callee->live || callee->origin.request != run->origin.request || assumed == NULL ||
            !assumed->is_calling || assumed->origin.route != run->origin.route)
            continue;
        if (assumed->callee == callee)
            assumed->callee = NULL;
        callee->caller = run;
        run->callee = callee;
        return;
    }
}

static bool descends_from(const struct traced_run *run, const struct traced_run *ancestor)
{
    while (run != NULL && run != ancestor)
        run = run->caller;
    return run != NULL;
}

/* If both sides are attempts of one request, each side has the run that took effect, and the runs
 * that called it.  A caller of both, which retried its call, is on A's side. */
static void assign_sides(struct race_replay_trace *trace)
{
    const struct anomaly *pair = &trace->pair;
    const struct traced_run *a = NULL, *b = NULL;
    struct traced_run *const end = trace->runs + trace->run_count;
    for (const struct traced_run *run = trace->runs; run != end; run++)
        if (run->origin.run == pair->origin.run)
            b = run;
    for (const struct traced_run *run = trace->runs; run != end && a == NULL; run++)
        if (run != b && run->has_effect &&
            (b == NULL || pair->kind != ANOMALY_DUPLICATED || run->scope == b->scope))
            a = run;
    while (b != NULL && b->caller != NULL && !descends_from(a, b->caller))
        b = b->caller;
    while (a != NULL && a->caller != NULL)
        a = a->caller;
    if (a != NULL && b != NULL &&
        a > b) { /* The earlier attempt was slow, so it took effect second. */
        const struct traced_run *earlier = b;
        b = a;
        a = earlier;
    }

    for (struct traced_run *run = trace->runs; run != end; run++)
        run->side = pair->a != pair->b || a == NULL ? run->origin.request != pair->a
                    : descends_from(run, b)         ? RACE_REPLAY_B
                    : descends_from(run, a)         ? RACE_REPLAY_A
                                                    : -1;
    for (uint32_t i = 0; i < trace->row_count; i++) {
        struct traced_row *row = &trace->rows[i];
        row->row.side = row->run != NULL && row->run->side >= 0
                            ? (enum race_replay_side)row->run->side
                            : RACE_REPLAY_BETWEEN;
        row->hidden |= row->run != NULL && row->run->side < 0;
    }
}

static void fill_bars(struct race_replay_trace *trace, struct traced_row *row)
{
    if (row->run != NULL)
        row->run->bar = row->row.bars[0];
    row->row.bars[0] = BAR_ABSENT;
    for (const struct traced_run *run = trace->runs; run != trace->runs + trace->run_count; run++)
        if (run->side >= 0 && run->bar > row->row.bars[run->side])
            row->row.bars[run->side] = run->bar;
    if (row->run != NULL)
        row->run->bar = row->bar_after;
}

/* A trace that is too long keeps the rows around the last one marked `is_anomaly`, and notes how
 * many are omitted. */
static void copy_rows(struct race_replay_trace *trace, struct race_replay *replay)
{
    uint32_t count = 0, focus = 0;
    for (uint32_t i = 0; i < trace->row_count; i++) {
        fill_bars(trace, &trace->rows[i]);
        if (trace->rows[i].hidden)
            continue;
        focus = trace->rows[i].row.is_anomaly ? count : focus;
        trace->rows[count++] = trace->rows[i];
    }
    const uint32_t shown = count <= RACE_REPLAY_ROWS_MAX ? count : RACE_REPLAY_ROWS_MAX - 1;
    const uint32_t end = focus + 8 < shown ? shown : focus + 8 < count ? focus + 8 : count;
    replay->start_ns = trace->rows[end - shown].row.time_ns;
    for (uint32_t i = end - shown; i < end; i++) {
        replay->rows[replay->row_count] = trace->rows[i].row;
        replay->rows[replay->row_count++].time_ns -= replay->start_ns;
    }
    if (shown == count)
        return;
    struct race_replay_row *gap = &replay->rows[replay->row_count++];
    *gap = (struct race_replay_row){.time_ns = gap[-1].time_ns, .side = RACE_REPLAY_BETWEEN};
    text_printf(&TEXT(gap->note),
                tr(trace->language, "%u other rows are not shown", "나머지 %u줄은 생략했습니다"),
                count - shown);
}

/* A message that a producer has buffered can also be lost to a fault after the request's end. */
static void on_record(void *user, struct world *world, const struct record *record)
{
    struct race_replay_trace *trace = user;
    if ((!(trace_roles(record->what) & TRACE_IS_FAULT) && record->what != TRACE_RESUMED) ||
        trace->run_count == 0 || component_at(world, record->who)->kind == KIND_CLIENT)
        return;
    bool live = false;
    for (uint32_t i = 0; i < trace->run_count; i++)
        live |= trace->runs[i].live;
    if (!live &&
        (trace->pair.kind < ANOMALY_ROW_WITHOUT_EVENT || trace->late_faults++ >= LATE_FAULTS_MAX))
        return;
    if (trace->stall != NULL && trace->stall->row.time_ns == record->time_ns)
        trace->stall->hidden = true; /* The `break` was a kill or a pause, which this row names. */
    struct traced_row *row = race_replay_append(trace, NULL, record->time_ns);
    struct text description = TEXT(row->row.fault.description);
    row->row.tone = NOTE_WAITING;
    text_add(&TEXT(row->row.fault.process), component_at(world, record->who)->name);
    trace->stall = record->what == TRACE_ROUTE_BREAK ? row : NULL;
    if (trace->stall != NULL)
        text_add(&description, tr(trace->language, "a request stalls", "요청 하나가 멈춤"));
    else
        trace_event_add(&description, record->what, trace_whom(world, record), trace->language);
    text_printf(&TEXT(row->row.note), "%s: %s", row->row.fault.process, row->row.fault.description);
}

/* Returns false if out of memory. */
static bool replay_pair(const struct variant *variant, struct race_replay_trace *trace,
                        uint64_t until_ns)
{
    const struct anomaly *pair = &trace->pair;
    struct request_watch watch = {pair->a, pair->b, race_replay_on_event, trace};
    struct outside outside = {.listener = on_record, .user = trace, .watch = &watch};
    trace->run_count = trace->row_count = trace->writes = trace->late_faults = 0;
    trace->stall = NULL;
    return history_replay_request(variant->history, variant->world,
                                  pair->b != 0 && pair->b < pair->a ? pair->b : pair->a, until_ns,
                                  &outside);
}

bool race_replay_read(struct session *session, uint32_t variant, const struct anomaly *pair,
                      const char *label, struct race_replay *replay)
{
    const struct variant *source = &session->variants[variant];
    struct race_replay_trace *trace = calloc(1, sizeof *trace);
    if (trace == NULL)
        return false;
    trace->pair = *pair;
    trace->label = label;
    trace->language = session->options.language;
    if (pair->a == 0 && pair->kind == ANOMALY_STALE_READ)
        trace->pair.a = pair->origin.request; /* Nobody cached the value, so A is the reader. */
    if (pair->table != 0)
        text_add(&TEXT(trace->table), component_at(source->world, pair->table)->name);
    /* Both requests usually end soon after the anomaly, which saves most of a long replay. */
    const bool is_gauge = pair->kind >= ANOMALY_ROW_WITHOUT_EVENT;
    bool done = replay_pair(source, trace, pair->time_ns + (is_gauge ? LONG_REPLAY_NS : SECOND_NS)),
         live = false;
    for (uint32_t i = 0; i < trace->run_count; i++)
        live |= trace->runs[i].live;
    if (done && live && !is_gauge)
        done = replay_pair(source, trace, pair->time_ns + LONG_REPLAY_NS);
    *replay = (struct race_replay){.kind = pair->kind};
    assign_sides(trace);
    race_replay_explain(trace, replay);
    copy_rows(trace, replay);
    free(trace);
    return done;
}
