/* The searches of the screen: what is searched, in slices, and when a step is shown. */
#include "lab/screens/limit/walk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/building.h"
#include "lab/app/guide.h"
#include "lab/app/task.h"
#include "lab/app/twins.h"
#include "lab/editor/recipe.h"
#include "lab/search/limit/cures.h"

#define STEP_SHOWN_NS  (450 * MS_NS)
#define SPECIMEN_SHARE 5 /* while it searches, the picture gets one of so many slices */

/* --- what is searched ------------------------------------------------------------------------- */

static void goals_write(FILE *out, const char *script)
{
    while (*script) {
        script += strspn(script, " \t\r\n");
        size_t bytes = strcspn(script, "\n");
        if (strncmp(script, "goal ", 5) == 0)
            fprintf(out, "%.*s\n", (int)bytes, script);
        script += bytes;
    }
}

/* The parts as they are now, what was moved, and the goals of the file.  The caller frees it. */
static char *script_write(struct model *model, const struct limit_changes *moved, size_t *bytes)
{
    char *script = NULL, *recipe = recipe_write(model->session, twins_focus(model), true);
    FILE *out = open_memstream(&script, bytes);
    if (!out)
        abort();
    fputs(recipe, out);
    for (uint32_t i = 0; i < moved->count; i++) {
        char pair[COMMAND_BYTES] = "";
        pair_add(&TEXT(pair), moved->list[i].key, moved->list[i].value);
        fprintf(out, "set %s%s\n", moved->list[i].part, pair);
    }
    if (!model->guide) /* those of a lesson are about its fault */
        goals_write(out, model->script);
    fclose(out);
    free(recipe);
    return script;
}

/* The answer for the world itself, with no wall moved, is kept for the next search. */
static void answer_keep(struct walk *walk)
{
    if (walk->search && !walk->round && walk_limit(walk))
        walk->last.brief = limit_brief_of(limit_result(walk->search));
}

static void answer_begin(struct walk *walk, const char *script)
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

/* `from`: a setting with the load at which it begins; NULL: the world's own. */
static bool search_open(struct model *model, const struct limit_changes *moved, const char *from)
{
    struct walk *walk = walk_of(model);
    struct limit_trouble trouble;
    size_t bytes;
    char *script = script_write(model, moved, &bytes);
    const struct limit_options options = {.file = tr(model->language, "This world", "이 세계"),
                                          .sets = (const char *const[]){from, NULL},
                                          .walls = LIMIT_WALLS,
                                          .seeds = LIMIT_SEEDS,
                                          .language = model->language};
    struct limit_search *search = limit_open(script, bytes, &options, &trouble);
    answer_keep(walk);
    if (search && !from)
        answer_begin(walk, script);
    free(script);
    if (!search) {
        model_tell(model, "%s", trouble.words);
        return false;
    }
    if (walk->search)
        limit_close(walk->search);
    specimen_close(&walk->specimen);
    walk->search = search;
    walk->begun = walk->breaks = false;
    walk->seen = walk->bets.count = 0;
    walk->since_ns = 0;
    return true;
}

bool walk_open(struct model *model)
{
    walk_close(model);
    return search_open(model, &walk_of(model)->moved, NULL);
}

/* False: there is no room for it. */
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

bool walk_on(struct model *model)
{
    struct walk *walk = walk_of(model);
    const struct limit_raised *raised = &limit_result(walk->search)->raised;
    const struct limit_wall *wall = walk_wall(walk);
    struct limit_changes moved = walk->moved;
    uint64_t limit = walk_limit(walk);
    char from[2 * NAME_BYTES + 32];
    bool fits = walk->round < WALK_ROUNDS;
    for (uint32_t i = 0; i < wall->moved.count; i++)
        fits = fits && change_merge(&moved, &wall->moved.list[i]);
    if (!fits) {
        model_tell(model, "%s",
                   tr(model->language,
                      "Too many walls were moved. Press 2 to keep them, then m again.",
                      "옮긴 병목이 너무 많습니다. 2를 눌러 적용한 뒤 m을 다시 누르세요."));
        return false;
    }
    snprintf(from, sizeof from, "%s.%s=%llu%s", raised->part, raised->key,
             (unsigned long long)limit, raised->kept_as == UNIT_RATE ? "/s" : "");
    if (!search_open(model, &moved, from))
        return false;
    walk->moved = moved;
    walk->limits[walk->round++] = limit;
    return true;
}

bool walk_keep(struct model *model)
{
    const struct limit_changes *moved = &walk_of(model)->moved;
    struct plan plan;
    plan_begin(&plan, model_world(model));
    for (uint32_t i = 0; i < moved->count; i++)
        plan_set(&plan, moved->list[i].part, moved->list[i].key, moved->list[i].value);
    if (!building_do(model, &plan))
        return false;
    char line[COMMAND_BYTES];
    for (size_t at = 0; plan_next(&plan, &at, line);)
        guide_changed(model, line);
    return true;
}

void walk_close(struct model *model)
{
    struct walk *walk = walk_of(model);
    answer_keep(walk);
    if (walk->search)
        limit_close(walk->search);
    specimen_close(&walk->specimen);
    walk->search = NULL;
    walk->round = walk->moved.count = 0;
}

void walk_forget(struct model *model)
{
    walk_close(model);
    walk_of(model)->last = walk_of(model)->before = (struct walk_answer){0};
}

/* --- what is shown ---------------------------------------------------------------------------- */

static bool has_unseen(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    return walk->seen < result->tried_count && result->tried[walk->seen].moved == 0;
}

bool walk_is_answered(const struct walk *walk)
{
    return walk->search && walk->begun && !has_unseen(walk) &&
           limit_result(walk->search)->stage > LIMIT_NAMING;
}

bool walk_is_naming(const struct walk *walk)
{
    return walk->begun && !has_unseen(walk) && limit_result(walk->search)->stage == LIMIT_NAMING;
}

uint64_t walk_limit(const struct walk *walk)
{
    const struct limit_result *result = walk_is_answered(walk) ? limit_result(walk->search) : NULL;
    return result && result->outcome == LIMIT_FOUND ? result->limit : 0;
}

uint64_t walk_trying(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    if (!walk->begun || walk_is_answered(walk))
        return 0;
    if (has_unseen(walk))
        return result->tried[walk->seen].load;
    if (walk_is_naming(walk))
        return result->limit;
    return result->trying ? result->trying : walk->seen ? 0 : result->raised.start;
}

const struct limit_wall *walk_wall(const struct walk *walk)
{
    const struct limit_result *result = walk_limit(walk) ? limit_result(walk->search) : NULL;
    return result && result->walls[0].moved.count ? result->walls : NULL;
}

/* --- time ------------------------------------------------------------------------------------- */

static bool is_on(const struct model *model)
{
    return model->screen == PLACE_LIMIT && walk_of(model)->search;
}

static bool is_searching(const struct walk *walk)
{
    return limit_result(walk->search)->stage != LIMIT_DONE;
}

static uint64_t load_to_show(const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    if (!walk->begun)
        return result->raised.start;
    if (!walk_is_answered(walk))
        return walk_trying(walk);
    return walk->breaks || !result->limit ? result->breaks_at : result->limit;
}

bool walk_moves(const struct model *model)
{
    const struct walk *walk = walk_of(model);
    uint64_t load = is_on(model) ? load_to_show(walk) : 0;
    return is_on(model) &&
           (is_searching(walk) || (walk->begun && has_unseen(walk)) ||
            specimen_runs(&walk->specimen) || (load && load != walk->specimen.load));
}

/* "Enter does nothing here" is true only until the answer is there. */
static void notice_end(struct model *model, bool was_answered)
{
    if (!was_answered && walk_is_answered(walk_of(model)))
        model->message[0] = 0;
}

void walk_time(struct model *model, uint64_t elapsed_ns)
{
    struct walk *walk = walk_of(model);
    if (!is_on(model))
        return;
    walk->since_ns += walk->begun ? elapsed_ns : 0;
    if (has_unseen(walk) && walk->since_ns >= STEP_SHOWN_NS) {
        walk->seen++;
        walk->since_ns = 0;
        notice_end(model, false);
        model->redraw = true;
    }
    specimen_open(&walk->specimen, walk->search, load_to_show(walk));
    if (specimen_time(&walk->specimen, elapsed_ns))
        model->redraw = true;
}

/* The search begins while people still guess; nothing of it is shown before they have. */
bool walk_work(struct model *model)
{
    struct walk *walk = walk_of(model);
    if (!is_on(model))
        return false;
    /* The picture comes first where the search is ahead of what is shown. */
    uint64_t looked = walk->specimen.looked_load;
    bool ahead = !is_searching(walk) || has_unseen(walk) || walk->breaks;
    if ((ahead || ++walk->slices % SPECIMEN_SHARE == 0) && specimen_work(&walk->specimen)) {
        model->redraw |= walk->specimen.looked_load != looked || !specimen_runs(&walk->specimen);
        return true;
    }
    if (!is_searching(walk))
        return false;
    const struct limit_result *result = limit_result(walk->search);
    enum limit_stage stage = result->stage;
    bool was_answered = walk_is_answered(walk);
    limit_work(walk->search, TASK_EVENTS);
    notice_end(model, was_answered);
    model->redraw |= result->stage != stage;
    return true;
}

void walk_finish(struct model *model)
{
    struct walk *walk = walk_of(model);
    while (limit_work(walk->search, TASK_EVENTS))
        ;
    while (has_unseen(walk))
        walk->seen++;
}
