/*
 * Executes one run of the single-point-of-failure search. It takes components down and measures the
 * effect of each failure.
 */
#include <string.h>

#include "lab/session/history/history.h"
#include "lab/output/report/spof_run.h"

#define MAX_REPAIR_NS       (300 * SECOND_NS) /* The time allowed for crash recovery. */
#define MAX_RESUME_ATTEMPTS 10000 /* Limits the attempts to continue after a script line fails. */

static int64_t finished(const struct client_counts *from, const struct client_counts *to)
{
    return to->acked + to->refused + to->timed_out - from->acked - from->refused - from->timed_out;
}

/* Returns the share of finished requests that succeeded, or 0 if none finished. */
static uint64_t availability(const struct client_counts *from, const struct client_counts *to)
{
    int64_t all = finished(from, to), acked = to->acked - from->acked;
    return all > 0 && acked > 0 ? (uint64_t)(acked * (int64_t)(100 * PERCENT_ONE) / all) : 0;
}

/* --- A single run ----------------------------------------------------------------------------- */

/* Records a fault that the script itself causes in the baseline run. */
static void fault_note(const struct spof_try *try, const struct command *command)
{
    struct spof *spof = try->notes;
    struct text words = TEXT(spof->first_fault);
    if (!verb_find(command_word(command, 0)))
        return;
    if (spof->faults++ == 0) {
        spof->first_fault_ns = session_now(try->session);
        language_join(&words, command);
    }
}

/* Returns the world in which components are taken down. */
static struct world *spof_world(const struct spof_try *try)
{
    return session_variant(try->session, try->from ? 0 : try->options->variant)->world;
}

static bool leaves_out(void *user, const struct command *command)
{
    struct spof_try *try = user;
    if (!try->session || session_now(try->session) < try->taken_ns ||
        session_only_looks(command_word(command, 0)))
        return false;
    try->acts_then = true;
    if (try->notes)
        fault_note(try, command);
    return try->part && spof_revives(spof_world(try), try->part, command);
}

struct session *spof_open(struct spof_try *try, struct error *error)
{
    struct session_options options = {.language = try->options->language,
                                      .seed = try->options->seed,
                                      .sets = try->options->sets,
                                      .file = try->options->file,
                                      .limits = try->options->limits,
                                      .arena_bytes = try->options->arena_bytes,
                                      .alone = true,
                                      .leaves_out = leaves_out,
                                      .leaves_out_user = try};
    if (try->from) { /* The copied world already has the seed and the settings. */
        options.seed = 0;
        options.sets = NULL;
        if (!session_has_plans(try->from)) /* No command can then need the history. */
            options.history_every = HISTORY_NO_PAST;
        options.spare = try->session;
        try->session = session_copy(try->from, try->options->variant, &options, error);
    } else {
        try->session = session_open(try->script, try->bytes, &options, error);
    }
    return try->session;
}

bool spof_go_to(struct session *session, uint64_t time_ns, struct error *error)
{
    session_build(session);
    for (unsigned i = 0; i < MAX_RESUME_ATTEMPTS && session_now(session) < time_ns; i++)
        session_advance(session, time_ns, 0);
    if (session_now(session) >= time_ns)
        return true;
    *error = *session_error(session);
    return false;
}

/* Returns the number of backends that the component's balancer considers healthy, or -1 if it
 * has no balancer. */
static int64_t backends_of(struct world *world, const struct spof_part *part)
{
    uint32_t id = part->balancer[0] ? component_find(world, part->balancer) : 0;
    int row = id ? metric_find(component_kind(world, id), "backends_up") : -1;
    struct value value;
    return row >= 0 && metric_read(world, id, (unsigned)row, &value) ? value.number : -1;
}

static void look(struct spof_run *run, struct world *world, bool losses)
{
    size_t rows = 1 + run->islands->count;
    spof_read_counts(world, run->islands, losses, run->here);
    if (run->untouched && run->log)
        memcpy(&run->log[run->look * rows], run->here, rows * sizeof *run->here);
}

/* Returns the counts of this run for the component's island, combined with those of the baseline
 * run for the other islands. */
static struct client_counts isolated_counts_of(const struct spof_run *run,
                                               const struct spof_watch *watch)
{
    const struct client_counts *baseline =
        run->log ? &run->log[run->look * (1 + run->islands->count)] : NULL;
    if (!baseline || run->untouched)
        return run->here[0];
    return spof_replace_counts(&baseline[0], &baseline[1 + watch->island],
                               &run->here[1 + watch->island]);
}

static enum spof_slice slice_of(const struct client_counts *from, const struct client_counts *to)
{
    int64_t ended = finished(from, to);
    if (ended == 0)
        return from->in_flight > 0 && to->in_flight > 0 ? SLICE_SOME : SLICE_QUIET;
    return availability(from, to) < SPOF_AVAILABILITY ? SLICE_NONE
           : to->acked - from->acked < ended          ? SLICE_SOME
                                                      : SLICE_WELL;
}

static void update_watch_slices(struct spof_watch *watch, const struct client_counts *now,
                                uint64_t now_ns)
{
    uint64_t over = (now_ns - watch->taken_ns) * SPOF_SLICES / watch->span_ns;
    if (over <= watch->slice)
        return;
    for (; watch->slice < over && watch->slice < SPOF_SLICES; watch->slice++)
        watch->part->slices[watch->slice] = (uint8_t)slice_of(&watch->sliced, now);
    watch->sliced = *now;
}

/* Processes one sample, and records the end of the last 0.1 s interval in which requests failed
 * or hung. */
static void update_watch(struct spof_watch *watch, const struct client_counts *now,
                         struct world *world, uint64_t now_ns)
{
    int64_t ended = finished(&watch->before, now);
    bool is_stalled = ended == 0 && watch->before.in_flight > 0 && now->in_flight > 0;
    bool failed = ended > 0 && availability(&watch->before, now) < SPOF_AVAILABILITY;
    if (is_stalled || failed)
        watch->bad_ns = now_ns;
    if (watch->out_ns == TIME_NEVER && backends_of(world, watch->part) < watch->backends)
        watch->out_ns = now_ns;
    update_watch_slices(watch, now, now_ns);
    watch->before = *now;
}

static bool has_samples_left(const struct spof_run *run)
{
    return !run->log || run->look + 1 < run->looks;
}

/* Advances to the next sampling time and takes the sample. */
static enum spof_step advance_to_next_sample(struct spof_run *run, struct session *session,
                                             uint64_t until_ns, uint64_t budget,
                                             struct error *error)
{
    if (!run->next_ns)
        run->next_ns = session_now(session) + SPOF_SAMPLE_INTERVAL_NS;
    uint64_t next_ns = run->next_ns < until_ns ? run->next_ns : until_ns;
    if (!session_approach(session, next_ns, budget))
        return SPOF_MORE;
    if (!spof_go_to(session, next_ns, error))
        return SPOF_FAILED;
    run->next_ns = 0;
    run->look += run->log != NULL;
    look(run, run->world, run->phase == SPOF_COUNTING && session_now(session) >= until_ns);
    for (uint32_t i = 0; i < run->watch_count; i++) {
        const struct client_counts now = isolated_counts_of(run, &run->watches[i]);
        update_watch(&run->watches[i], &now, run->world, session_now(session));
    }
    return SPOF_MORE;
}

uint64_t spof_availability_between(const struct client_counts *from, const struct client_counts *to)
{
    struct client_counts all = *to;
    int64_t pending =
        to->expected - from->expected - (to->came - from->came) - (to->missed - from->missed);
    all.refused += to->expected > from->expected && pending > 0 ? pending : 0;
    return availability(from, &all);
}

static int64_t growth(int64_t from, int64_t to)
{
    return to > from ? to - from : 0;
}

static void watch_list_replicas(struct spof_watch *watch, const struct world *world)
{
    const uint32_t primary = component_find(world, watch->part->name);
    watch->replica_count = 0;
    for (uint32_t id = 0; primary != 0 && (id = component_next_in(world, id, ROLE_SERVICE)) != 0;) {
        const struct kind *kind = component_kind(world, id);
        if (kind->copy_of && kind->copy_of(world, id) == primary &&
            watch->replica_count < sizeof watch->replicas / sizeof *watch->replicas)
            watch->replicas[watch->replica_count++] = id;
    }
}

/* The script may have removed a replica since the fault, so this walks the current components. */
static void watch_record_promotion(const struct spof_watch *watch, const struct world *world)
{
    memset(watch->part->promoted, 0, NAME_BYTES);
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE)) != 0;) {
        const struct kind *kind = component_kind(world, id);
        for (uint32_t i = 0; i < watch->replica_count; i++)
            if (watch->replicas[i] == id && kind->copy_of && kind->copy_of(world, id) == 0)
                memcpy(watch->part->promoted, component_at(world, id)->name, NAME_BYTES);
    }
}

static void count(struct spof_watch *watch, const struct world *world, uint64_t taken_ns,
                  uint64_t end_ns)
{
    const struct client_counts *end = &watch->before;
    struct spof_part *part = watch->part;
    part->availability = spof_availability_between(&watch->settled, end);
    part->spof = part->availability < SPOF_AVAILABILITY;
    watch->undelivered =
        end->produced > watch->settled.produced && end->appended == watch->settled.appended;
    part->refused = (uint64_t)(end->refused - watch->first.refused);
    part->timed_out = (uint64_t)(end->timed_out - watch->first.timed_out);
    part->recovered_after_ns = watch->bad_ns - taken_ns;
    if (part->spof || watch->bad_ns >= end_ns)
        part->recovered_after_ns = TIME_NEVER;
    part->out_after_ns = watch->out_ns == TIME_NEVER ? TIME_NEVER : watch->out_ns - taken_ns;
    watch_record_promotion(watch, world);
    part->calls_failed = (uint64_t)(end->calls_failed - watch->settled.calls_failed);
    part->acked_lost = growth(watch->first.lost, end->lost);
    part->unreachable = growth(watch->first.unreachable, end->unreachable);
}

/* Takes down the target components at the world's current time. */
static void take_down_components(struct spof_run *run, struct session *session, struct world *world)
{
    struct error refused;
    look(run, world, true);
    for (uint32_t i = 0; i < run->watch_count; i++) {
        struct spof_watch *watch = &run->watches[i];
        watch->first = isolated_counts_of(run, watch);
        watch->bad_ns = session_now(session);
        watch->out_ns = TIME_NEVER;
        watch->backends = backends_of(world, watch->part);
        watch_list_replicas(watch, world);
    }
    for (uint32_t i = 0; i < run->watch_count; i++) {
        const struct spof_part *part = run->watches[i].part;
        if (part->for_good[0])
            session_line(session, part->for_good, &refused);
        if (part->command[0]) /* The command may fail because the component is already down. */
            session_line(session, part->command, &refused);
    }
    look(run, world, true);
    for (uint32_t i = 0; i < run->watch_count; i++)
        run->watches[i].before = isolated_counts_of(run, &run->watches[i]);
}

static enum spof_step fault_step(const struct spof *spof, const struct spof_try *try,
                                 struct spof_run *run, uint64_t budget, struct error *error)
{
    if (!session_approach(try->session, spof->taken_ns, budget))
        return SPOF_MORE;
    if (!spof_go_to(try->session, spof->taken_ns, error))
        return SPOF_FAILED;
    run->world = spof_world(try);
    take_down_components(run, try->session, run->world);
    for (uint32_t i = 0; i < run->watch_count; i++) {
        run->watches[i].sliced = run->watches[i].first;
        run->watches[i].taken_ns = spof->taken_ns;
        run->watches[i].span_ns = spof->settle_ns + SPOF_GOES_ON_NS;
    }
    run->phase = SPOF_SETTLING;
    return SPOF_MORE;
}

/* Whether a write survived is known only when its data store responds again. */
static enum spof_step begin_repair(struct spof_try *try, struct spof_run *run)
{
    enum spof_step step = SPOF_DONE;
    try->part = NULL; /* Otherwise the repair would be skipped like the script's own repairs. */
    for (uint32_t i = 0; i < run->watch_count && !run->untouched; i++) {
        if (run->watches[i].part->unreachable == 0)
            continue;
        spof_repair(try->session, run->world, run->watches[i].part);
        step = SPOF_MORE;
    }
    run->phase = SPOF_REPAIRING;
    run->next_ns = session_now(try->session) + SECOND_NS;
    return step;
}

static enum spof_step repair_step(struct session *session, struct spof_run *run,
                                  uint64_t deadline_ns, uint64_t budget, struct error *error)
{
    bool waits = false;
    if (!session_approach(session, run->next_ns, budget))
        return SPOF_MORE;
    if (!spof_go_to(session, run->next_ns, error))
        return SPOF_FAILED;
    look(run, run->world, true);
    for (uint32_t i = 0; i < run->watch_count; i++) {
        const struct spof_watch *watch = &run->watches[i];
        const struct client_counts now = isolated_counts_of(run, watch);
        if (watch->part->unreachable == 0 || watch->repaired)
            continue;
        watch->part->acked_lost = growth(watch->first.lost, now.lost);
        run->watches[i].repaired = now.unreachable <= watch->first.unreachable;
        waits |= !watch->repaired;
    }
    run->next_ns += SECOND_NS;
    return waits && run->next_ns <= deadline_ns ? SPOF_MORE : SPOF_DONE;
}

enum spof_step spof_run_step(const struct spof *spof, struct spof_try *try, struct spof_run *run,
                             uint64_t budget, struct error *error)
{
    bool settling = run->phase == SPOF_SETTLING;
    uint64_t until_ns = spof->taken_ns + spof->settle_ns + (settling ? 0 : SPOF_GOES_ON_NS);
    if (run->phase == SPOF_BEFORE)
        return fault_step(spof, try, run, budget, error);
    if (run->phase == SPOF_REPAIRING)
        return repair_step(try->session, run, until_ns + MAX_REPAIR_NS, budget, error);
    if (session_now(try->session) < until_ns && has_samples_left(run))
        return advance_to_next_sample(run, try->session, until_ns, budget, error);
    spof_read_clients(run->world, settling ? run->settled : run->end, run->client_count);
    for (uint32_t i = 0; i < run->watch_count; i++)
        if (settling)
            run->watches[i].settled = run->watches[i].before;
        else
            count(&run->watches[i], run->world, spof->taken_ns, until_ns);
    run->phase = SPOF_COUNTING;
    return settling ? SPOF_MORE : begin_repair(try, run);
}
