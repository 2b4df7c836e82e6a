/* Opens and closes an on-call session, and advances its clock. */
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/base/files/alloc.h"
#include "sim/engine/minmax.h"

#include <stdlib.h>
#include <string.h>

#define STEP_NS SECOND_NS /* The interval between alert checks. */
#define BEFORE_PAGE_STEP_NS                                                                        \
    (60 * SECOND_NS)        /* The time that each call advances before the page.                   \
                             */
#define WAITING_SPEED    60 /* A speed factor that is slow enough to see the graphs move. */
#define RESOLVED_SPEED   240
#define COMMAND_SLICE_NS (15 * SECOND_NS)

struct world *oncall_world(const struct oncall *oncall)
{
    return session_variant(oncall->session, 0)->world;
}

/* --- Session callbacks ------------------------------------------------------------------------ */

static void capture_session_text(void *user, int variant, const char *text)
{
    struct oncall *oncall = user;
    (void)variant;
    if (oncall->capture)
        text_add(oncall->capture, text);
}

/* Records the script's commands from the fault onward. Typed commands have line number 0, and
 * are skipped. */
static void record_script_command(void *user, uint64_t time_ns, const struct command *command)
{
    static const char *const scheduling_verbs[] = {"run", "at", "after", "every", "watch", NULL};
    struct oncall *oncall = user;
    const uint32_t capacity = sizeof oncall->script_events / sizeof *oncall->script_events;
    if (command->line == 0 || command->line < oncall->incident->fault_line ||
        oncall->incident->fault_line == 0 || oncall->script_event_count == capacity)
        return;
    if (strcmp(command_word(command, 0), "set") == 0 && command->count == 2)
        return; /* This is a step of a ramp, whose own line is already recorded. */
    for (const char *const *verb = scheduling_verbs; *verb; verb++)
        if (strcmp(command_word(command, 0), *verb) == 0)
            return;
    if (strcmp(command_word(command, 0), "heal") == 0)
        isolation_forget(oncall);
    struct script_event *event = &oncall->script_events[oncall->script_event_count++];
    struct text line = TEXT(event->line);
    event->at_ns = time_ns;
    text_clear(&line);
    language_join(&line, command);
}

/* --- Opening ---------------------------------------------------------------------------------- */

static bool start_oncall_session(struct oncall *oncall, struct error *error)
{
    const struct session_options options = {
        .language = oncall->options.language,
        .seed = oncall->options.seed,
        .output = {.user = oncall, .text = capture_session_text, .acted = record_script_command},
        .file = oncall->incident->path};
    const char *script = oncall->incident->script;
    oncall->session = session_open(script, strlen(script), &options, error);
    if (!oncall->session)
        return false;
    if (session_build(oncall->session) != SESSION_FAILED) {
        service_map_take(&oncall->map, oncall_world(oncall));
        return true;
    }
    *error = *session_error(oncall->session);
    return false;
}

void oncall_free_run(struct oncall *oncall)
{
    comparison_close(oncall);
    session_close(oncall->session);
    for (uint32_t i = 0; i < oncall->transcript_count; i++)
        free(oncall->transcript[i].text);
    free(oncall->transcript);
    for (uint32_t i = 0; i < oncall->history_count; i++)
        free(oncall->history[i]);
    free(oncall->history);
    free(oncall->timeline);
    free(oncall->loss_samples);
    free(oncall->chat_queue);
}

/* Resets all state for a new run, except the incident, the options, the group and the previous
 * run's data. */
bool oncall_reset(struct oncall *oncall, struct error *error)
{
    struct incident *incident = oncall->incident;
    struct oncall_options options = oncall->options;
    struct first_run first_run = oncall->first_run;
    struct oncall_group group = oncall->group;
    memset(oncall, 0, sizeof *oncall);
    *oncall = (struct oncall){.incident = incident,
                              .options = options,
                              .first_run = first_run,
                              .group = group,
                              .script_end_ns = TIME_NEVER,
                              .paged_ns = TIME_NEVER,
                              .acknowledged_ns = TIME_NEVER,
                              .first_change_ns = TIME_NEVER,
                              .recovered_ns = TIME_NEVER,
                              .ended_ns = TIME_NEVER,
                              .hint_ns = TIME_NEVER};
    return start_oncall_session(oncall, error);
}

struct oncall *oncall_open(struct incident *incident, const struct oncall_options *options,
                           struct error *error)
{
    struct oncall *oncall = xcalloc(1, sizeof *oncall);
    oncall->incident = incident;
    oncall->options = *options;
    oncall->first_run.predicted_failures = -1;
    if (oncall_reset(oncall, error))
        return oncall;
    oncall_close(oncall);
    return NULL;
}

void oncall_close(struct oncall *oncall)
{
    if (!oncall)
        return;
    oncall_free_run(oncall);
    for (uint32_t i = 0; i < ONCALL_GRAPHS; i++)
        free(oncall->first_run.points[i]);
    incident_close(oncall->incident);
    free(oncall);
}

void oncall_set_language(struct oncall *oncall, enum language language)
{
    oncall->options.language = language;
    session_language(oncall->session, language);
}

enum oncall_stage oncall_stage(const struct oncall *oncall)
{
    return oncall->stage;
}

const struct error *oncall_script_error(const struct oncall *oncall)
{
    return &oncall->script_error;
}

const struct incident *oncall_incident(const struct oncall *oncall)
{
    return oncall->incident;
}

uint64_t oncall_now(const struct oncall *oncall)
{
    return session_now(oncall->session);
}

uint64_t oncall_paged_ns(const struct oncall *oncall)
{
    return oncall->paged_ns;
}

/* --- The clock -------------------------------------------------------------------------------- */

static bool is_clock_running(const struct oncall *oncall)
{
    return oncall->stage < ONCALL_RETROSPECTIVE;
}

void oncall_end_wait(struct oncall *oncall)
{
    oncall->should_end_wait = true;
}

static uint64_t next_stop(const struct oncall *oncall, uint64_t until_ns)
{
    uint64_t stop_ns = min_u64(until_ns, oncall_now(oncall) + STEP_NS);
    if (oncall->diagnostic.busy)
        stop_ns = min_u64(stop_ns, oncall->diagnostic.until_ns);
    if (oncall->stage == ONCALL_WAITING)
        stop_ns = min_u64(stop_ns, oncall->wait_until_ns);
    if (oncall->stage == ONCALL_RESOLVED)
        stop_ns = min_u64(stop_ns, oncall->resolved_until_ns);
    return min_u64(stop_ns, min_u64(change_next_due_ns(oncall), hints_next_ns(oncall)));
}

static void check_wait_end(struct oncall *oncall)
{
    bool is_waiting = oncall->stage == ONCALL_WAITING;
    if (is_waiting && (oncall->should_end_wait || oncall_now(oncall) >= oncall->wait_until_ns)) {
        oncall->stage = ONCALL_WORKING;
        if (!oncall->should_end_wait)
            transcript_add(oncall, ONCALL_STATUS,
                           ONCALL_TR(oncall, "No alert changed while you waited.",
                                     "기다리는 동안 알림 상태에 변화가 없었습니다."));
    }
    if (oncall->stage == ONCALL_RESOLVED && oncall_now(oncall) >= oncall->resolved_until_ns)
        oncall_begin_retro(oncall);
}

static void process_due_work(struct oncall *oncall)
{
    uint64_t now_ns = oncall_now(oncall);
    change_apply_due(oncall);
    if (oncall->diagnostic.busy && now_ns >= oncall->diagnostic.until_ns)
        diagnostic_end(oncall);
    hints_deliver_due(oncall);
    if (now_ns >= oncall->polled_ns + STEP_NS) {
        oncall->polled_ns = now_ns;
        alerts_poll(oncall);
        comparison_sample_losses(oncall);
    }
    check_wait_end(oncall);
}

/* Advances to this time, or until the stage changes. Returns false if the event budget runs out
 * or the script fails. */
static bool advance_until(struct oncall *oncall, uint64_t until_ns, uint64_t budget)
{
    enum oncall_stage stage = oncall->stage;
    uint64_t events = session_events(oncall->session);
    while (oncall->stage == stage && is_clock_running(oncall) && oncall_now(oncall) < until_ns) {
        uint64_t used = session_events(oncall->session) - events;
        if (budget && used >= budget)
            return false;
        bool reached_stop = session_advance(oncall->session, next_stop(oncall, until_ns),
                                            budget ? budget - used : 0);
        if (session_state(oncall->session) == SESSION_FAILED) {
            oncall->script_error = *session_error(oncall->session);
            oncall->stage = ONCALL_SCRIPT_FAILED;
            return false;
        }
        if (reached_stop)
            process_due_work(oncall);
    }
    return true;
}

static bool oncall_is_running_command(const struct oncall *oncall)
{
    return oncall->stage == ONCALL_WORKING && oncall->diagnostic.busy;
}

bool oncall_is_clock_moving(const struct oncall *oncall)
{
    const bool is_at_prompt = oncall->stage == ONCALL_RINGING || oncall->stage == ONCALL_WORKING;
    if (oncall->options.clock_waits && is_at_prompt)
        return oncall_is_running_command(oncall);
    return is_clock_running(oncall);
}

static void oncall_finish_command(struct oncall *oncall, uint64_t budget)
{
    /* A long `sleep` returns to the caller in between, so that Ctrl-C can interrupt it. */
    const uint64_t end_ns = oncall_now(oncall) + COMMAND_SLICE_NS;
    while (oncall_is_running_command(oncall) && oncall_now(oncall) < end_ns) {
        const uint64_t due_ns = max_u64(oncall->diagnostic.until_ns, oncall_now(oncall) + 1);
        if (!advance_until(oncall, min_u64(due_ns, end_ns), budget))
            return;
    }
}

void oncall_advance(struct oncall *oncall, uint64_t elapsed_ns, uint64_t budget)
{
    if (!oncall_is_clock_moving(oncall))
        return;
    if (oncall->options.clock_waits && oncall_is_running_command(oncall)) {
        oncall_finish_command(oncall, budget);
        return;
    }

    uint64_t step_ns = elapsed_ns;
    if (oncall->stage == ONCALL_BEFORE_PAGE)
        step_ns = BEFORE_PAGE_STEP_NS;
    else if (oncall->stage == ONCALL_WAITING)
        step_ns *= WAITING_SPEED;
    else if (oncall->stage == ONCALL_RESOLVED)
        step_ns *= RESOLVED_SPEED;
    advance_until(oncall, oncall_now(oncall) + step_ns, budget);
}

void oncall_advance_until_ready(struct oncall *oncall)
{
    while (oncall->stage == ONCALL_BEFORE_PAGE || oncall->stage == ONCALL_WAITING ||
           oncall->stage == ONCALL_RESOLVED ||
           (oncall->stage == ONCALL_WORKING && oncall->diagnostic.busy))
        advance_until(oncall, oncall_now(oncall) + STEP_NS, 0);
}
