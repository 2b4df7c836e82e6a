/* Turns the events of two watched requests into rows.  A step's row normally appears when the step
 * ends, together with its result, but a step that waits also keeps the row of its start. */
#include "lab/session/race_replay/trace.h"

#include <string.h>

#include "sim/route/print.h"
#include "sim/route/route.h"
#include "sim/sql/table.h"

static enum race_replay_bar bar_of(const struct traced_run *run)
{
    return !run->live        ? BAR_ABSENT
           : run->is_waiting ? BAR_WAITING
           : run->locks      ? BAR_HOLDS_LOCK
                             : BAR_RUNNING;
}

struct traced_row *race_replay_append(struct race_replay_trace *trace, struct traced_run *run,
                                      uint64_t time_ns)
{
    struct traced_row *row = &trace->rows[trace->row_count];
    trace->row_count += trace->row_count < TRACED_ROWS_MAX;
    *row = (struct traced_row){.row.time_ns = time_ns, .run = run};
    row->row.bars[0] = row->bar_after = run != NULL ? bar_of(run) : BAR_ABSENT;
    return row;
}

static struct text note_begin(struct traced_row *row, enum race_replay_tone tone)
{
    row->row.tone = tone;
    return TEXT(row->row.note);
}

static void note_set(struct traced_row *row, enum race_replay_tone tone, const char *note)
{
    struct text text = note_begin(row, tone);
    text_add(&text, note);
}

/* --- Runs ------------------------------------------------------------------------------------- */

/* An event without a run's number belongs to the request's latest run. */
static struct traced_run *run_find(struct race_replay_trace *trace, struct origin origin)
{
    for (uint32_t i = trace->run_count; i-- > 0;)
        if (trace->runs[i].origin.request == origin.request &&
            (origin.run == 0 || trace->runs[i].origin.run == origin.run))
            return &trace->runs[i];
    return NULL;
}

/* A worker inherits the ID of a message's publisher, but its runs matter only if they can use
 * the shared state. Otherwise a relay's batch would hide the race among unrelated rows. */
static bool is_unrelated_run(struct race_replay_trace *trace, const struct world *world,
                             const struct request_event *event)
{
    const struct route_definition *definition = route_definition_at(world, event->definition);
    const struct traced_run *publisher =
        run_find(trace, (struct origin){.request = event->origin.request});
    bool is_relevant = publisher == NULL || event->origin.route == trace->pair.origin.route ||
                       component_at(world, event->process)->kind != KIND_WORKER;
    for (unsigned i = 0; i < definition->line_count; i++) {
        const char *name = name_text(world, definition->lines[i].step.name);
        is_relevant |= name[0] != 0 && (strcmp(name, trace->table) == 0 ||
                                        strncmp(name, trace->pair.name, strlen(name)) == 0);
    }
    return !is_relevant;
}

static struct traced_run *run_add(struct race_replay_trace *trace, const struct world *world,
                                  const struct request_event *event)
{
    if (trace->run_count == TRACED_RUNS_MAX || event->definition == 0 ||
        is_unrelated_run(trace, world, event))
        return NULL;
    struct traced_run *run = &trace->runs[trace->run_count++];
    *run = (struct traced_run){.origin = event->origin,
                               .rules =
                                   race_replay_rules(route_definition_at(world, event->definition)),
                               .live = true};
    text_add(&TEXT(run->process), component_at(world, event->process)->name);
    /* HTTP carries only the id, so the caller is taken to be the latest run that awaits a callee.
     */
    for (uint32_t i = trace->run_count - 1; i-- > 0 && run->caller == NULL;) {
        struct traced_run *other = &trace->runs[i];
        if (other->origin.request == run->origin.request && other->is_calling &&
            other->origin.route != run->origin.route &&
            (other->callee == NULL || !other->callee->live)) {
            run->caller = other;
            other->callee = run;
        }
    }
    return run;
}

/* --- The shared state ------------------------------------------------------------------------- */

static void on_transaction_begin(const struct world *world, struct traced_run *run,
                                 const struct route_step *begin)
{
    const uint32_t table = route_step_target(world, begin);
    const uint32_t db = table != 0 && component_at(world, table)->kind == KIND_TABLE
                            ? table_database(world, table)
                            : 0;
    run->has_written &= run->transactions++ != 0;
    run->serializable =
        step_has_option(begin, OPTION_ISOLATION)
            ? begin->options[OPTION_ISOLATION] == ROUTE_SERIALIZABLE
            : db != 0 && parameter_is_set_to(world, db, "transaction_isolation", "serializable");
    run->needs_fsync =
        db != 0 && (parameter_is_set_to(world, db, "innodb_flush_log_at_trx_commit", "1") ||
                    parameter_is_set_to(world, db, "synchronous_commit",
                                        "local remote_write on remote_apply"));
}

static void append_item_name(struct text *text, const struct world *world,
                             const struct traced_run *run, const struct route_step *step)
{
    text_add(text, name_text(world, step->name));
    if (run->operands & REQUEST_EVENT_HAS_KEY)
        text_printf(text, ":%" PRId64, run->key);
}

/* Returns whether the step uses the row, key, lock or message that the anomaly is about. */
static bool is_shared(const struct race_replay_trace *trace, const struct world *world,
                      const struct traced_run *run, const struct route_step *step)
{
    const struct anomaly *pair = &trace->pair;
    char item[NAME_BYTES + 24];
    if (pair->kind == ANOMALY_DUPLICATED)
        return anomaly_is_at(pair, run->origin);
    if (pair->kind == ANOMALY_DEADLOCK)
        return step_is_sql(step) &&
               (step->type != STEP_SELECT || (step->flags & (STEP_FOR_UPDATE | STEP_FOR_SHARE)) ||
                (run->serializable && run->transactions != 0));
    if (step_is_sql(step) || step->type == STEP_PUBLISH)
        return strcmp(name_text(world, step->name), trace->table) == 0 &&
               (run->operands & REQUEST_EVENT_HAS_KEY) && run->key == pair->key &&
               (step->type == STEP_PUBLISH) == (pair->kind == ANOMALY_DUPLICATE_EVENT ||
                                                pair->kind == ANOMALY_EVENT_WITHOUT_ROW);
    if (step->type == STEP_EXPIRE) /* It neither reads nor changes the value. */
        return false;
    append_item_name(&TEXT(item), world, run, step);
    const bool is_lock = pair->kind == ANOMALY_LOCK_OVERLAP;
    /* A no longer owns the lock that overlaps, so its `unlock` does not release it. */
    return step_class_of(step->type) == (is_lock ? STEP_CLASS_LOCK : STEP_CLASS_REDIS) &&
           (step->type != STEP_UNLOCK || run->origin.request != pair->a) &&
           strncmp(item, pair->name, sizeof pair->name - 1) == 0;
}

static bool finds_no_row(const struct route_step *step, const struct request_event *result)
{
    const bool is_value = step->type == STEP_SELECT && !(step->flags & STEP_COUNT_ROWS);
    return result != NULL && step->type != STEP_INSERT &&
           (is_value ? !(result->flags & REQUEST_EVENT_HAS_VALUE) : result->value == 0);
}

/* Describes what a step reads or writes.  `result` is NULL until the step has ended. */
static void append_shared_state(struct text *text, const struct race_replay_trace *trace,
                                const struct world *world, const struct traced_run *run,
                                const struct route_step *step, const struct request_event *result)
{
    const enum language language = trace->language;
    const uint32_t kind = trace->pair.kind;
    const char *side = run->origin.request == trace->pair.a ? "A" : "B";
    if (kind == ANOMALY_LOCK_OVERLAP) {
        text_add(text, step->type == STEP_LOCK ? side : "-");
    } else if (trace->pair.is_gap_lock && finds_no_row(step, result)) {
        char item[NAME_BYTES + 24];
        append_item_name(&TEXT(item), world, run, step);
        text_printf(text, tr(language, "gap at %s %s", "%s 갭 %s"), item, side);
    } else if (kind == ANOMALY_DEADLOCK) {
        append_item_name(text, world, run, step);
        text_printf(text, " %s%s", side,
                    step->type == STEP_SELECT && !(step->flags & STEP_FOR_UPDATE) ? " (S)"
                                                                                  : " (X)");
    } else if (kind >= ANOMALY_ROW_WITHOUT_EVENT) {
        text_add(text,
                 step_is_sql(step) ? tr(language, "row", "행") : tr(language, "message", "메시지"));
    } else {
        const bool has_result = step_has_trait(step->type, TRAIT_READS) || step->type == STEP_INCR;
        if (kind == ANOMALY_STALE_READ)
            text_add(text, step_is_sql(step) ? tr(language, "row ", "행 ")
                                             : tr(language, "cache ", "캐시 "));
        if (has_result && result != NULL && (result->flags & REQUEST_EVENT_HAS_VALUE))
            text_add_i64(text, result->value);
        else if (has_result || step->type == STEP_DEL || step->type == STEP_DELETE)
            text_add(text, "nil");
        else if (run->operands & REQUEST_EVENT_HAS_VALUE)
            text_add_i64(text, run->value);
        else
            text_add(text, tr(language, "changed", "변경됨"));
    }
}

static void commit_write(struct race_replay_trace *trace, struct traced_run *run,
                         struct traced_row *row)
{
    if (!run->has_write)
        return;
    run->has_write = false;
    run->has_effect = true;
    row->row.arrow = ARROW_WRITE;
    if (anomaly_is_duplicate(trace->pair.kind))
        text_add_u64(&TEXT(row->row.shared), ++trace->writes);
    else
        text_add(&TEXT(row->row.shared), run->write);
}

/* --- Steps ------------------------------------------------------------------------------------ */

static bool uses_row_value(const struct route_expression *value)
{
    return value->left.type == TERM_VALUE || value->right.type == TERM_VALUE;
}

/* Prints the step into the row, together with the facts that a screen needs to shorten it. */
static void write_step_code(struct race_replay_row *row, const struct race_replay_trace *trace,
                            const struct world *world, const struct traced_run *run,
                            const struct request_event *event, const struct route_step *step)
{
    const struct route_definition *definition = route_definition_at(world, event->definition);
    const unsigned variable = definition->lines[event->origin.line].variable;
    struct text code = TEXT(row->code);
    const struct traced_run *first = trace->runs;
    while (first->origin.request != run->origin.request)
        first++;
    /* A step without a prefix runs in its side's first process. */
    if (run->caller != NULL || first->origin.route != run->origin.route)
        text_printf(&code, "%s: ", run->process);
    row->step = (struct race_replay_step){.type = step->type, .variable_at = (uint8_t)code.used};
    if (variable != 0 && !(event->flags & REQUEST_EVENT_CAUGHT))
        text_printf(&code, "%s = ", name_text(world, definition->variables[variable - 1]));
    row->step.variable_bytes = (uint8_t)(code.used - row->step.variable_at);
    route_print_step(&code, world, definition, step);
    route_command_take_step(&row->command, world, definition, step);
    for (unsigned i = 0; i < STEP_OPTIONS && !step_has_trait(step->type, TRAIT_DURATION); i++)
        row->step.option_count += step_has_option(step, i);
}

static void on_step_started(struct race_replay_trace *trace, const struct world *world,
                            struct traced_run *run, const struct request_event *event,
                            struct route_step step)
{
    run->operands = event->kind == REQUEST_STEP_STARTED ? event->flags : 0;
    if (step.value.left.type == TERM_ABSENT || uses_row_value(&step.value))
        run->operands &= ~REQUEST_EVENT_HAS_VALUE;
    run->key = event->key;
    run->value = event->value;
    run->applied = false;
    run->is_calling = step.type == STEP_CALL;
    const bool needs_fsync = step.type == STEP_COMMIT && run->has_written && run->needs_fsync &&
                             !(run->operands & REQUEST_EVENT_ROLLBACK);
    run->is_waiting = needs_fsync && run->locks == 0;
    if ((run->operands & REQUEST_EVENT_HAS_KEY) && step.key.type != TERM_ABSENT &&
        !step.key.is_list)
        step.key = (struct route_term){.number = event->key, .type = TERM_NUMBER};
    if (run->operands & REQUEST_EVENT_HAS_VALUE)
        step.value =
            (struct route_expression){.left = {.number = event->value, .type = TERM_NUMBER}};
    struct traced_row *row = run->step = race_replay_append(trace, run, world->now_ns);
    write_step_code(&row->row, trace, world, run, event, &step);
    row->hidden = event->origin.iteration != 0 && !is_shared(trace, world, run, &step);
    if (step.type == STEP_PUBLISH && trace->pair.kind == ANOMALY_DUPLICATE_ROW &&
        event->key == trace->pair.key)
        row->hidden = false; /* This message probably caused the insert. */
    if (needs_fsync)
        note_set(row, NOTE_WAITING, tr(trace->language, "waits for fsync", "fsync 대기"));
}

static bool step_is_long(const struct traced_run *run, const struct route_step *step)
{
    return step->type == STEP_CALL || step->type == STEP_SLEEP || run->step->row.note[0] != 0;
}

/* Returns the row for the end of the step in progress. */
static struct traced_row *step_end(struct race_replay_trace *trace, const struct world *world,
                                   struct traced_run *run, const struct route_step *step)
{
    struct traced_row *start = run->step;
    const bool is_long = step_is_long(run, step);
    run->step = NULL;
    run->is_calling = run->is_waiting = false;
    if (start->hidden && start + 1 == trace->rows + trace->row_count) {
        trace->row_count--; /* A long loop must not use up the rows. */
        return &trace->rows[TRACED_ROWS_MAX];
    }
    struct traced_row *row = race_replay_append(trace, run, world->now_ns);
    row->hidden = start->hidden;
    if (row != start && (!is_long || (step->type != STEP_COMMIT && step->type != STEP_LOCK))) {
        memcpy(row->row.code, start->row.code, sizeof row->row.code);
        row->row.command = start->row.command;
        row->row.step = start->row.step;
    }
    start->hidden |= !is_long;
    return row;
}

static void on_commit(struct race_replay_trace *trace, struct traced_run *run,
                      struct traced_row *row)
{
    const bool rolls_back = (run->operands & REQUEST_EVENT_ROLLBACK) != 0;
    run->transactions -= run->transactions != 0;
    run->has_write &= !rolls_back;
    commit_write(trace, run, row);
    note_set(row, rolls_back ? NOTE_PLAIN : NOTE_SUCCESS,
             rolls_back ? tr(trace->language, "rolled back", "롤백됨")
                        : tr(trace->language, "✓ committed", "✓ 커밋됨"));
}

/* A change to a row in a transaction reaches the shared state only with the commit. */
static void record_shared_access(struct race_replay_trace *trace, const struct world *world,
                                 struct traced_run *run, const struct request_event *event,
                                 const struct route_step *step, struct traced_row *row)
{
    const bool reads = step_has_trait(step->type, TRAIT_READS);
    const bool is_deferred =
        step_is_sql(step) && run->transactions != 0 && trace->pair.kind != ANOMALY_DEADLOCK;
    if (reads || (!is_deferred && !anomaly_is_duplicate(trace->pair.kind))) {
        row->row.arrow = reads ? ARROW_READ : ARROW_WRITE;
        row->row.arrow_replaces_note = reads && trace->pair.kind != ANOMALY_LOCK_OVERLAP &&
                                       trace->pair.kind < ANOMALY_ROW_WITHOUT_EVENT;
        append_shared_state(&TEXT(row->row.shared), trace, world, run, step, event);
        return;
    }
    run->has_write = true;
    append_shared_state(&TEXT(run->write), trace, world, run, step, event);
    if (!is_deferred)
        commit_write(trace, run, row);
}

static void on_step_done(struct race_replay_trace *trace, const struct world *world,
                         struct traced_run *run, const struct request_event *event,
                         const struct route_step *step)
{
    const enum language language = trace->language;
    const bool has_value = (event->flags & REQUEST_EVENT_HAS_VALUE) != 0;
    const bool waited = step_is_long(run, step);
    /* An `unlock` after the lease has expired changes nothing either. */
    const bool is_no_op = step->type == STEP_UNLOCK
                              ? run->locks == 0
                              : has_value && event->value == 0 &&
                                    (step->type == STEP_UPDATE || step->type == STEP_DELETE ||
                                     step->type == STEP_SET || step->type == STEP_EXPIRE);
    run->locks += step->type == STEP_LOCK;
    run->has_written |= step_is_sql(step) && step->type != STEP_SELECT && !is_no_op;
    if (step->type == STEP_CALL && run->callee == NULL)
        race_replay_claim_callee(trace, run);
    struct traced_row *row = step_end(trace, world, run, step);
    if (step->type == STEP_INSERT && has_value) { /* The key may be from AUTO_INCREMENT. */
        run->operands |= REQUEST_EVENT_HAS_KEY;
        run->key = event->value;
    }
    if (is_no_op) {
        note_set(row, NOTE_VALUE, tr(language, "no change", "변경 없음"));
    } else if (step->type == STEP_BEGIN) {
        on_transaction_begin(world, run, step);
    } else if (step->type == STEP_COMMIT) {
        on_commit(trace, run, row);
    } else if (step->type == STEP_UNLOCK) {
        run->locks--;
        row->bar_after = bar_of(run);
    } else if (step_has_trait(step->type, TRAIT_READS) || step->type == STEP_INCR) {
        struct text note = note_begin(row, NOTE_VALUE);
        text_printf(&note, has_value ? "%" PRId64 : "nil", event->value);
    }
    if (waited && row->row.note[0] == 0)
        note_set(row, NOTE_PLAIN,
                 step->type == STEP_LOCK ? tr(language, "gets the lock", "락 획득")
                                         : tr(language, "done", "완료"));
    if ((!is_no_op || trace->pair.is_gap_lock) && step->type != STEP_COMMIT &&
        is_shared(trace, world, run, step))
        record_shared_access(trace, world, run, event, step, row);
}

static void on_step_waiting(struct race_replay_trace *trace, const struct world *world,
                            struct traced_run *run, const struct request_event *event)
{
    const enum language language = trace->language;
    const struct anomaly *pair = &trace->pair;
    if (run->step == NULL || run->step->row.note[0] != 0)
        return;
    run->is_waiting = true;
    run->step->row.bars[0] = run->step->bar_after = BAR_WAITING;
    struct text note = note_begin(run->step, NOTE_WAITING);
    if (event->kind == REQUEST_WAITS_FOR_CONNECTION)
        text_add(&note, tr(language, "waits for a connection", "커넥션 대기"));
    else if (event->lock_holder != 0 && pair->a != pair->b &&
             request_is_traced(world, event->lock_holder))
        text_printf(&note,
                    tr(language, "waits for %s",
                       event->kind == REQUEST_WAITS_FOR_ROW && !pair->is_gap_lock
                           ? "%s의 행 락 대기"
                           : "%s의 락 대기"),
                    event->lock_holder == pair->a ? "A" : "B");
    else
        text_add(&note, event->kind == REQUEST_WAITS_FOR_ROW && !pair->is_gap_lock
                            ? tr(language, "waits for a row lock", "행 락 대기")
                            : tr(language, "waits for the lock", "락 대기"));
}

/* A write can take effect although its run saw an error or died. */
static void record_unconfirmed_write(struct race_replay_trace *trace, const struct world *world,
                                     struct traced_run *run)
{
    struct traced_row *row = race_replay_append(trace, run, world->now_ns);
    note_set(row, NOTE_PLAIN,
             tr(trace->language, "applied without a response", "응답 없이 반영됨"));
    run->applied = false;
    commit_write(trace, run, row);
}

/* A pipeline starts all its commands at once, and reports only the end of the last one. */
static void end_pipelined_command(struct race_replay_trace *trace, const struct world *world,
                                  struct traced_run *run, const struct route_step *step)
{
    struct traced_row *row = step_end(trace, world, run, step);
    if ((step->type == STEP_SET || step->type == STEP_DEL) && is_shared(trace, world, run, step))
        record_shared_access(trace, world, run, NULL, step, row);
}

static void on_step_event(struct race_replay_trace *trace, const struct world *world,
                          struct traced_run *run, const struct request_event *event)
{
    const struct route_line *line =
        &route_definition_at(world, event->definition)->lines[event->origin.line];
    const struct route_step *step =
        event->flags & REQUEST_EVENT_CAUGHT ? &line->handler : &line->step;
    if (event->kind == REQUEST_STEP_STARTED && run->step != NULL && step_is_pipelined(step))
        end_pipelined_command(trace, world, run, step);
    run->origin = event->origin;
    run->scope = request_run_scope(world, event->origin.run);
    if (step->type == STEP_ABSENT)
        return;
    if (event->kind == REQUEST_STEP_STARTED || run->step == NULL)
        on_step_started(trace, world, run, event, *step);
    if (event->kind == REQUEST_STEP_DONE)
        on_step_done(trace, world, run, event, step);
    if (event->kind != REQUEST_STEP_FAILED)
        return;
    struct traced_row *row = step_end(trace, world, run, step);
    struct text note = note_begin(row, NOTE_FAILURE);
    text_printf(&note, "× %s", event->name);
    run->transactions -= step->type == STEP_COMMIT && run->transactions != 0;
    if (run->applied)
        record_unconfirmed_write(trace, world, run);
}

/* Drops a run for another message of the batch, which would hide the race and use up the slots. */
static void run_drop(struct race_replay_trace *trace, struct traced_run *run)
{
    for (struct traced_row *row = trace->rows; row != trace->rows + trace->row_count; row++)
        if (row->run == run)
            *row = (struct traced_row){.row.time_ns = row->row.time_ns, .hidden = true};
    if (run->caller != NULL && run->caller->callee == run)
        run->caller->callee = NULL;
    trace->run_count -= run + 1 == trace->runs + trace->run_count;
}

static void run_ended(struct race_replay_trace *trace, const struct world *world,
                      struct traced_run *run, const struct request_event *event)
{
    struct traced_row *row = race_replay_append(trace, run, world->now_ns);
    note_set(row, NOTE_FAILURE, tr(trace->language, "× the process died", "× 프로세스 종료"));
    row->hidden = event->name != NULL;
    row->bar_after = BAR_ABSENT;
    run->live = run->is_calling = false;
    if (run->step != NULL && run->applied)
        record_unconfirmed_write(trace, world, run);
    run->step = NULL;
    if (event->name != NULL && anomaly_is_duplicate(trace->pair.kind) && run->scope != 0 &&
        !run->has_effect && run->callee == NULL)
        run_drop(trace, run);
}

static void on_write_applied(struct race_replay_trace *trace, const struct world *world,
                             struct traced_run *run, struct origin origin)
{
    const struct anomaly *pair = &trace->pair;
    if (anomaly_is_duplicate(pair->kind) && anomaly_is_at(pair, origin) && !run->has_effect)
        run->has_write = true;
    run->applied = true;
    if (run->has_write &&
        (!run->live || (origin.line != run->origin.line && run->transactions == 0)))
        record_unconfirmed_write(trace, world, run);
}

void race_replay_on_event(void *user, const struct world *world, const struct request_event *event)
{
    struct race_replay_trace *trace = user;
    struct traced_run *run = run_find(trace, event->origin);
    if (event->kind == REQUEST_ATTEMPT_ENDED && event->value != 0) {
        struct text note = note_begin(race_replay_append(trace, NULL, world->now_ns), NOTE_WAITING);
        text_printf(&note,
                    event->value == REFUSED_TIMED_OUT
                        ? tr(trace->language, "%s: request %u timed out", "%s: 요청 %u 타임아웃")
                        : tr(trace->language, "%s: request %u failed", "%s: 요청 %u 실패"),
                    component_at(world, event->process)->name, event->origin.request);
    }
    if (event->kind == REQUEST_ATTEMPT_ENDED ||
        (run == NULL && !(run = run_add(trace, world, event))))
        return;
    if (event->kind == REQUEST_RUN_ENDED) {
        run_ended(trace, world, run, event);
    } else if (event->kind == REQUEST_WRITE_APPLIED) {
        on_write_applied(trace, world, run, event->origin);
    } else if (event->kind == REQUEST_LEASE_EXPIRED) {
        run->rules |= 1u << RULE_LEASE_EXPIRED;
        run->locks -= run->locks != 0;
        /* Redis removes the key some time after the lease has ended, which is in `value`. */
        note_set(race_replay_append(trace, run, (uint64_t)event->value), NOTE_FAILURE,
                 tr(trace->language, "× the lease expires", "× 락 TTL 만료"));
    } else if (event->kind >= REQUEST_WAITS_FOR_LOCK) {
        on_step_waiting(trace, world, run, event);
    } else if (event->kind != REQUEST_RUN_STARTED) {
        on_step_event(trace, world, run, event);
    }
}
