/*
 * Runs the searches of the "Find the limit" screen: builds their scripts, advances them in time
 * slices, and decides when each run is shown.
 */
#include "lab/screens/limit/bottleneck_rounds.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/building/building.h"
#include "lab/app/model/guide.h"
#include "lab/app/clock/task.h"
#include "lab/app/model/variants.h"
#include "lab/base/files/alloc.h"
#include "lab/world_edit/world_writer.h"
#include "lab/screens/limit/connection_limit.h"
#include "lab/search/limit/mitigations.h"
#include "lab/session/language/script.h"

#define STEP_SHOWN_NS (450 * MS_NS)
#define REDRAW_NS     (SECOND_NS / DRAWS_PER_SECOND)

/* --- Starting and ending searches ------------------------------------------------------------- */

static void goals_write(FILE *out, const char *script)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = script}; script_next(&cursor, &line);)
        if (script_line_is_plain(&line, "goal"))
            fprintf(out, "%.*s\n", (int)line.bytes, line.text);
}

/* Returns a script with the components as they are now, the fixes so far, and the goals. The
 * caller frees it. */
static char *script_write(struct model *model, const struct limit_changes *moved, size_t *bytes)
{
    char *script = NULL, *recipe = world_writer_write(model->session, twins_focus(model), true);
    FILE *out = or_abort(open_memstream(&script, bytes));
    fputs(recipe, out);
    for (uint32_t i = 0; i < moved->count; i++) {
        char pair[COMMAND_BYTES] = "";
        pair_add(&TEXT(pair), moved->list[i].key, moved->list[i].value);
        fprintf(out, "set %s%s\n", moved->list[i].part, pair);
    }
    const char *goal = walk_of(model)->goal;
    if (!*goal && !model->guide) /* A lesson's goals are about its fault, so they do not apply. */
        goals_write(out, model->script);
    for (int length; *(goal += strspn(goal, ", ")); goal += length) {
        length = (int)strcspn(goal, ",");
        fprintf(out, "goal \"%.*s\" %.*s\n", length, goal, length, goal);
    }
    fclose(out);
    free(recipe);
    return script;
}

/* Saves the result for the system without fixes, for comparison with the next search. */
static void save_baseline_result(struct walk *walk)
{
    if (walk->search && !walk->round && walk_limit(walk))
        walk->last.brief = limit_brief_of(limit_result(walk->search));
}

static void begin_baseline_result(struct walk *walk, const char *script)
{
    uint64_t hash = 1;
    for (; *script; script++)
        hash = hash * 1099511628211u ^ (unsigned char)*script;
    if (hash == walk->last.world)
        return;
    if (walk->last.brief.known)
        walk->before = walk->last;
    walk->last = (struct walk_answer){.world = hash};
}

/* The search begins at `start`, or at the world's own load if that is 0. */
static bool search_open(struct model *model, const struct limit_changes *moved, uint64_t start)
{
    struct walk *walk = walk_of(model);
    char from[2 * NAME_BYTES + 64];
    if (start) {
        const struct limit_raised *raised = &limit_result(walk->search)->raised;
        text_printf(&TEXT(from), "%s.%s=%" PRIu64 "%s", raised->part, raised->key, start,
                    raised->kept_as == UNIT_RATE ? "/s" : "");
    }
    struct limit_trouble trouble;
    size_t bytes;
    char *script = script_write(model, moved, &bytes);
    const struct limit_options options = {.file = tr(model->language, "This system", "이 시스템"),
                                          .sets = (const char *const[]){start ? from : NULL, NULL},
                                          .walls = LIMIT_WALLS,
                                          .seeds = LIMIT_SEEDS,
                                          .language = model->language};
    struct limit_search *search = limit_open(script, bytes, &options, &trouble);
    save_baseline_result(walk);
    if (search && !start)
        begin_baseline_result(walk, script);
    free(script);
    if (!search) {
        model_tell(model, "%s", trouble.words);
        return false;
    }
    if (walk->search)
        limit_close(walk->search);
    preview_world_close(&walk->specimen);
    walk->search = search;
    walk->phase = WALK_RUNS;
    walk->seen = walk->bets.count = 0;
    walk->since_ns = walk->elapsed_ns = walk->selected = 0;
    walk->progress = limit_get_progress(search);
    walk->fix_lifts = false;
    return true;
}

bool walk_open(struct model *model)
{
    walk_close(model);
    return search_open(model, &walk_of(model)->moved, 0);
}

/* Returns false if there is no room for the change. */
static bool change_merge(struct limit_changes *all, const struct limit_change *change)
{
    for (uint32_t i = 0; i < all->count; i++) {
        struct limit_change *old = &all->list[i];
        if (strcmp(old->part, change->part) == 0 && strcmp(old->key, change->key) == 0) {
            memcpy(old->value, change->value, sizeof old->value);
            return true;
        }
    }
    if (all->count == LIMIT_CHANGES_MAX)
        return false;
    all->list[all->count++] = *change;
    return true;
}

bool walk_next_round(struct model *model)
{
    struct walk *walk = walk_of(model);
    struct limit_changes moved = walk->moved;
    bool fits = true;
    for (uint32_t i = 0; i < walk->fix.count; i++)
        fits = fits && change_merge(&moved, &walk->fix.list[i]);
    if (!fits) {
        model_tell(model, "%s",
                   tr(model->language,
                      "There are too many changes. Press a to apply them, then search again.",
                      "변경 사항이 너무 많습니다. a로 적용한 뒤 다시 탐색하세요."));
        return false;
    }
    if (!search_open(model, &moved, walk_limit(walk)))
        return false;
    walk->moved = moved;
    walk->round++;
    return true;
}

bool walk_set_goal(struct model *model, const char *goal)
{
    struct walk *walk = walk_of(model);
    char old[sizeof walk->goal];
    memcpy(old, walk->goal, sizeof old);
    text_add(&TEXT(walk->goal), goal);
    if (!search_open(model, &walk->moved,
                     walk->round ? limit_result(walk->search)->raised.start : 0)) {
        memcpy(walk->goal, old, sizeof old);
        return false;
    }
    walk->before = (struct walk_answer){0}; /* Limits for different goals cannot be compared. */
    return true;
}

bool walk_apply_fixes(struct model *model)
{
    const struct limit_changes *moved = &walk_of(model)->moved;
    struct plan plan;
    plan_begin(&plan, model_world(model));
    for (uint32_t i = 0; i < moved->count; i++)
        plan_set(&plan, moved->list[i].part, moved->list[i].key, moved->list[i].value);
    if (!building_apply_plan(model, &plan))
        return false;
    char line[COMMAND_BYTES];
    for (size_t at = 0; plan_next(&plan, &at, line);)
        guide_changed(model, line);
    return true;
}

void walk_close(struct model *model)
{
    struct walk *walk = walk_of(model);
    save_baseline_result(walk);
    if (walk->search)
        limit_close(walk->search);
    preview_world_close(&walk->specimen);
    walk->search = NULL;
    walk->round = walk->moved.count = 0;
}

void walk_reset(struct model *model)
{
    walk_close(model);
    walk_of(model)->goal[0] = 0;
    walk_of(model)->last = walk_of(model)->before = (struct walk_answer){0};
}

/* --- What the screen shows -------------------------------------------------------------------- */

bool walk_has_unseen_run(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    return walk->seen < result->tried_count && result->tried[walk->seen].moved == 0;
}

bool walk_is_answered(const struct walk *walk)
{
    return walk->search && walk->phase != WALK_GUESS && !walk_has_unseen_run(walk) &&
           limit_result(walk->search)->stage > LIMIT_VERIFYING;
}

bool walk_is_finding_bottleneck(const struct walk *walk)
{
    return !walk_has_unseen_run(walk) && limit_result(walk->search)->stage == LIMIT_DIAGNOSING;
}

uint64_t walk_limit(const struct walk *walk)
{
    const struct limit_result *result = walk_is_answered(walk) ? limit_result(walk->search) : NULL;
    return result && result->outcome == LIMIT_FOUND ? result->limit : 0;
}

uint64_t walk_next_load(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    if (walk_is_answered(walk))
        return 0;
    if (walk_has_unseen_run(walk))
        return result->tried[walk->seen].load;
    if (walk_is_finding_bottleneck(walk))
        return result->limit;
    return result->trying ? result->trying
           : walk->seen   ? result->tried[walk->seen - 1].load
                          : result->raised.start;
}

const struct limit_wall *walk_bottleneck(const struct walk *walk)
{
    const struct limit_result *result = walk_limit(walk) ? limit_result(walk->search) : NULL;
    return result && result->walls[0].moved.count ? result->walls : NULL;
}

int walk_runs(const struct walk *walk, const struct limit_tried *runs[LIMIT_TRIED_MAX])
{
    int count = 0;
    for (uint32_t i = 0; i < walk->seen; i++) {
        const struct limit_tried *run = &limit_result(walk->search)->tried[i];
        int kept = 0;
        /* A failure below a later success was the load generator's, which has since been fixed. */
        for (int k = 0; k < count; k++)
            if (runs[k]->load != run->load &&
                (runs[k]->held || !run->held || runs[k]->load > run->load))
                runs[kept++] = runs[k];
        for (count = kept + 1; kept > 0 && runs[kept - 1]->load > run->load; kept--)
            runs[kept] = runs[kept - 1];
        runs[kept] = run;
    }
    return count;
}

const struct limit_tried *walk_selected(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    uint64_t load = walk->selected ? walk->selected : walk_limit(walk);
    for (uint32_t i = walk->seen; i-- > 0;)
        if (!load || result->tried[i].load == load)
            return &result->tried[i];
    return NULL;
}

uint64_t walk_shown_load(const struct walk *walk)
{
    return walk->phase == WALK_GUESS        ? limit_result(walk->search)->raised.start
           : walk->phase == WALK_NEXT_GUESS ? walk_limit(walk)
           : walk->phase == WALK_REPLAY     ? walk_selected(walk)->load
                                            : 0;
}

int64_t walk_latency_goal_ns(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    uint64_t goal_ns = result->goals.count ? 0 : GOALS_P99_NS;
    for (uint32_t i = 0; i < result->goals.count; i++) {
        uint64_t limit_ns = goal_p99_limit_ns(&result->goals.own[i].parsed);
        goal_ns = limit_ns ? limit_ns : goal_ns;
    }
    /* Clients that poll are allowed their interval on top of the default goal. */
    for (uint32_t i = 0; i < walk->seen; i++)
        if (result->tried[i].held && result->tried[i].judged.p99_ns > (int64_t)goal_ns)
            return 0;
    return goal_ns < INT64_MAX / 8 ? (int64_t)goal_ns : 0;
}

const struct limit_brief *walk_previous_result(const struct walk *walk)
{
    bool changed =
        walk->before.brief.known && !walk->round && walk->before.world != walk->last.world;
    return changed ? &walk->before.brief : NULL;
}

/* --- Time ------------------------------------------------------------------------------------- */

static bool is_limit_screen_open(const struct model *model)
{
    return model->screen == PLACE_LIMIT && walk_of(model)->search;
}

static bool is_searching(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    /* The last stage measures a smaller fix, and the system without its mitigations. */
    bool is_rest_unused =
        result->stage == LIMIT_TESTING_FIXES && walk->fix_lifts && !result->cures.count;
    return result->stage != LIMIT_DONE && !is_rest_unused;
}

static bool has_run_to_show(const struct walk *walk)
{
    return walk->phase == WALK_RUNS && walk_has_unseen_run(walk);
}

bool walk_is_active(const struct model *model)
{
    const struct walk *walk = walk_of(model);
    return is_limit_screen_open(model) &&
           (is_searching(walk) || has_run_to_show(walk) || preview_world_runs(&walk->specimen) ||
            walk_shown_load(walk) != walk->specimen.load);
}

/* Clears the message when the result arrives, because "Enter does nothing here" is no longer
 * true then. */
static void clear_message_on_result(struct model *model, bool was_answered)
{
    if (!was_answered && walk_is_answered(walk_of(model)))
        model->message[0] = 0;
}

/* A run can take many seconds, so its progress and the elapsed time are redrawn while it lasts. */
static void update_progress(struct model *model, uint64_t elapsed_ns)
{
    struct walk *walk = walk_of(model);
    if (walk->phase != WALK_RUNS || walk_is_answered(walk))
        return;
    uint64_t before_ns = walk->elapsed_ns;
    walk->elapsed_ns += elapsed_ns;
    if (before_ns && walk->since_ns && before_ns / REDRAW_NS == walk->elapsed_ns / REDRAW_NS)
        return;
    walk->progress = limit_get_progress(walk->search);
    model->redraw = true;
}

/* Returns true if the search has reached another stage. */
static bool advance_search(struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    enum limit_stage stage = result->stage;
    limit_work(walk->search, TASK_EVENTS);
    if (stage <= LIMIT_DIAGNOSING && result->stage > LIMIT_DIAGNOSING) {
        walk->fix = result->walls[0].moved;
        walk->fix_lifts = raise_connection_limits(&walk->fix);
    }
    return result->stage != stage;
}

void walk_time(struct model *model, uint64_t elapsed_ns)
{
    struct walk *walk = walk_of(model);
    if (!is_limit_screen_open(model))
        return;
    walk->since_ns += walk->phase == WALK_RUNS ? elapsed_ns : 0;
    if (has_run_to_show(walk) && walk->since_ns >= STEP_SHOWN_NS) {
        walk->seen++;
        walk->since_ns = 0;
        clear_message_on_result(model, false);
        model->redraw = true;
    }
    update_progress(model, elapsed_ns);
    preview_world_open(&walk->specimen, walk->search, walk_shown_load(walk),
                       walk->phase == WALK_NEXT_GUESS ? &walk->fix : NULL);
    model->redraw |= preview_world_time(&walk->specimen, elapsed_ns);
}

/* The search starts while users are still guessing, but nothing is shown until they have
 * finished. */
bool walk_work(struct model *model)
{
    struct walk *walk = walk_of(model);
    if (!is_limit_screen_open(model))
        return false;
    bool was_ready = walk->specimen.ready;
    if (preview_world_work(&walk->specimen)) {
        model->redraw |= walk->specimen.ready != was_ready || !preview_world_runs(&walk->specimen);
        return true;
    }
    if (!is_searching(walk))
        return false;
    bool was_answered = walk_is_answered(walk);
    model->redraw |= advance_search(walk);
    clear_message_on_result(model, was_answered);
    return true;
}

void walk_finish(struct model *model)
{
    struct walk *walk = walk_of(model);
    while (limit_work(walk->search, TASK_EVENTS))
        ;
    while (walk_has_unseen_run(walk))
        walk->seen++;
}
