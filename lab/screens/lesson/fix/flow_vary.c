/* Vary: the goals and since when they fail, what was changed, what it costs and what would cost
 * less. */
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/screens/lesson/flow/aside.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/app/twins.h"
#include "lab/course/lesson/run.h"
#include "lab/screens/lesson/words.h"

#define STEP_NS MS_NS /* to the millisecond a goal's first failure is looked for */

/* It takes the world's parts away, one run each: it is looked at when the run is over, no sooner.
 */
static bool takes_runs(const struct model *model, uint32_t at)
{
    return strncmp(flow_text(model)->goals[at].condition, "spof.", 5) == 0;
}

/* False: no request was answered yet, so there is no latency. */
static bool has_value(const struct model *model, const char *condition)
{
    char name[2 * NAME_BYTES];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(condition, " "), condition);
    const struct figure *figure = look_figure(&model->look, name);
    return !figure || figure->known;
}

bool flow_goal_of_many(const char *condition)
{
    size_t names = strcspn(condition, ": ");
    return condition[names] == ':' && memchr(condition, ',', names);
}

/* The condition without the variants before it, where it is about this one; else NULL. */
static const char *condition_of(const char *condition, const char *variant)
{
    const char *rest = condition + strcspn(condition, ": ");
    if (*rest != ':')
        return condition;
    for (const char *name = condition; name < rest; name += strcspn(name, ",:") + 1)
        if (strcspn(name, ",:") == strlen(variant) && strncmp(name, variant, strlen(variant)) == 0)
            return rest + 1;
    return NULL;
}

/* How a goal stands in each of the file's variants. */
static void cases_take(const struct model *model, const char *condition, struct goal_state *goal)
{
    for (uint32_t i = 0;
         session_fork_of_file(model->session) && i < session_variants(model->session); i++) {
        const char *name = session_variant(model->session, i)->name;
        const char *rest = condition_of(condition, name);
        char one[LINE_BYTES];
        struct text now = TEXT(goal->cases[i].now);
        struct value found;
        struct error error;
        snprintf(one, sizeof one, "%s:%s", name, rest ? rest : "");
        if (rest && session_holds(model->session, one, &goal->cases[i].met, &found, &error))
            value_add_screen(&now, &found);
    }
}

/* "2/3, not c": in so many of its variants it holds. */
static void add_variants(struct text *to, const struct model *model, const struct goal_state *goal)
{
    char failing[LINE_BYTES], words[LINE_BYTES + 40];
    struct text names = TEXT(failing);
    unsigned count = 0, held = 0;
    text_clear(&names);
    for (uint32_t i = 0; i < VARIANTS_MAX; i++) {
        if (!goal->cases[i].now[0])
            continue;
        count++;
        held += goal->cases[i].met;
        if (goal->cases[i].met)
            continue;
        text_add(&names, names.used ? ", " : "");
        text_add(&names, session_variant(model->session, i)->name);
    }
    text_add_u64(to, held);
    text_add_char(to, '/');
    text_add_u64(to, count);
    snprintf(words, sizeof words, model_say(model, WORD_EXCEPT_IN), failing);
    text_add(to, failing[0] ? words : "");
}

/* What is lost is said by a store that is back, and no sooner. */
static bool is_uncounted(const struct model *model, const char *condition)
{
    const char *lost = strstr(condition, ".acked_lost");
    return lost && lost < condition + strcspn(condition, " ") && flow_losses_unknown(model);
}

/* What a goal asks for, as it is at this instant; does it hold? */
static bool goal_now(struct model *model, uint32_t at)
{
    struct goal_state *goal = &flow_of(model)->goals[at];
    struct value found = {0};
    struct error error;
    char words[LINE_BYTES];
    bool met = false;
    struct text now = TEXT(goal->now);
    goal->known =
        session_now(model->session) > 0 &&
        (!takes_runs(model, at) || flow_of(model)->script.done) &&
        session_holds(model->session,
                      twins_condition(model, flow_text(model)->goals[at].condition, words), &met,
                      &found, &error) &&
        has_value(model, flow_text(model)->goals[at].condition);
    text_clear(&now);
    goal->value = found;
    memset(goal->cases, 0, sizeof goal->cases);
    goal->counting = goal->known && is_uncounted(model, flow_text(model)->goals[at].condition);
    if (goal->counting) {
        text_add(&now, model_say(model, WORD_COUNTING_NOW));
        return met;
    }
    if (goal->known && !takes_runs(model, at))
        cases_take(model, flow_text(model)->goals[at].condition, goal);
    if (goal->known && flow_goal_of_many(flow_text(model)->goals[at].condition))
        add_variants(&now, model, goal);
    else if (goal->known)
        value_add_screen(&now, &found);
    return met;
}

void flow_goals(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (!flow_active(model))
        return;
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->goal_count && i < LESSON_GOALS; i++) {
        struct goal_state *goal = &flow->goals[i];
        bool was_met = goal->known && goal->met;
        goal->met = goal_now(model, i);
        if (goal->met)
            goal->failed_ns = 0;
        else if (was_met)
            goal->failed_ns = session_now(model->session);
    }
}

/* The prices as they are now, in the order of the text. */
static unsigned prices_of(const struct model *model, struct session *session,
                          struct price_state prices[PRICES_MAX])
{
    const struct lesson_text *text = flow_text(model);
    unsigned count = 0;
    for (uint32_t i = 0; i < text->block_count[STEP_VARY] && count < PRICES_MAX; i++) {
        const struct block *block = &text->blocks[STEP_VARY][i];
        const char *metric = block->kind == BLOCK_PRICE ? strrchr(block->words, ' ') : NULL;
        if (!metric)
            continue;
        char words[LINE_BYTES];
        const char *name =
            session == model->session ? twins_condition(model, metric + 1, words) : metric + 1;
        prices[count].known = lesson_place(session, name, &prices[count].value) == TOLD_KNOWN;
        count++;
    }
    return count;
}

/* All changes from the beginning.  One that was given after a run may not be possible there: it is
 * said, and is no change. */
static void changes_redo(struct model *model)
{
    struct flow *flow = flow_of(model);
    unsigned given = flow->change_count;
    flow->change_count = 0;
    for (unsigned i = 0; i < given; i++) {
        struct error error = {0};
        char *kept = flow->changes[flow->change_count];
        if (flow_redo(model, flow->changes[i], &error)) {
            memmove(kept, flow->changes[i], LINE_BYTES);
            flow->change_count++;
            continue;
        }
        struct text to = TEXT(model->message);
        text_add(&to, model_say(model, WORD_NOT_AT_FIRST));
        text_add_char(&to, ' ');
        error_add(&to, &error, model->language);
        model->redraw = true;
    }
}

void flow_again(struct model *model, bool keep_changes)
{
    struct flow *flow = flow_of(model);
    flow->script.running = flow->script.begun = false;
    drive_play(model, false);
    twins_undo(model);
    model->message[0] = 0;
    drive_begin(model, 0);
    flow->tried = flow->looking = flow->cheaper = false;
    memset(flow->goals, 0, sizeof flow->goals);
    if (!keep_changes)
        flow->change_count = 0;
    prices_of(model, model->session, flow->at_first);
    changes_redo(model);
    flow_script_start(model, flow->fault_ns == TIME_NEVER ? 0 : flow->fault_ns);
    flow_pace_vary(model);
    flow_goals(model);
    model_look(model);
    save_step(model);
}

void flow_undo(struct model *model)
{
    flow_of(model)->change_count -= flow_of(model)->change_count != 0;
    flow_again(model, true);
}

/* The run is not the lesson's own any more. */
static void watched_with(struct flow *flow, const char *line)
{
    struct text with = {flow->watched_with, sizeof flow->watched_with, strlen(flow->watched_with),
                        false};
    if (flow->step != STEP_WATCH || !session_would_change(line))
        return;
    text_add(&with, with.used ? "; " : "");
    text_add(&with, line);
}

bool flow_waits_for_run(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return model->screen == PLACE_VARY && flow->script.running && !flow->tried &&
           (flow->change_count || drive_moving(&model->drive));
}

/* After a run, what is to happen at a time would be too late. */
void flow_begin_for(struct model *model, const char *line)
{
    if (flow_active(model) && flow_of(model)->step == STEP_VARY && flow_of(model)->tried &&
        strncmp(line, "at ", 3) == 0)
        flow_again(model, true);
}

void flow_changed(struct model *model, const char *line)
{
    struct flow *flow = flow_of(model);
    if (session_would_change(line))
        flow_put_off(model);
    watched_with(flow, line);
    bool over = flow->tried; /* what is changed after a run is tried from the beginning */
    bool asks = strncmp(line, "tell ", 5) == 0 && over;
    if (!flow_active(model) || flow->step != STEP_VARY || !session_would_change(line) || asks ||
        (session_now(model->session) != 0 && !over))
        return;
    if (flow->change_count == CHANGES_MAX) { /* it would be in one run and in no other */
        flow_again(model, true);
        model_tell(model, "%s", model_say(model, WORD_CHANGES_MOST));
        return;
    }
    snprintf(flow->changes[flow->change_count++], LINE_BYTES, "%s", line);
    save_step(model);
    if (over)
        flow_again(model, true);
}

void flow_reveal(struct model *model)
{
    uint32_t block_count = flow_text(model)->block_count[STEP_VARY];
    const struct block *blocks = flow_text(model)->blocks[STEP_VARY];
    flow_again(model, false);
    for (uint32_t i = 0; i < block_count; i++) {
        if (blocks[i].kind != BLOCK_REVEAL)
            continue;
        flow_act(model, blocks[i].words);
        flow_changed(model, blocks[i].words);
    }
    flow_of(model)->revealed = true;
    model_look(model);
}

/* --- what it costs ---------------------------------------------------------------------------- */

/* Less in one price by more than a hundredth, and in none more by as much. */
static bool costs_less(const struct price_state *mine, const struct price_state *other,
                       unsigned count)
{
    bool less = false;
    for (unsigned i = 0; i < count; i++) {
        int64_t most = mine[i].value.number, now = other[i].value.number;
        if (!mine[i].known || !other[i].known || now > most + most / 100)
            return false;
        less = less || now < most - most / 100;
    }
    return less;
}

static void prices_compare(struct model *model, struct session *other)
{
    struct flow *flow = flow_of(model);
    struct price_state mine[PRICES_MAX];
    unsigned prices = prices_of(model, model->session, mine);
    flow->cheaper = aside_has_ended(other) && prices_of(model, other, flow->prices) == prices &&
                    costs_less(mine, flow->prices, prices);
}

/* What is revealed is run beside it: is it the cheaper way? */
static void look_for_cheaper(struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    const char *reveals[CHANGES_MAX + 1];
    struct price_state mine[PRICES_MAX];
    unsigned count = 0;
    for (uint32_t i = 0; i < text->block_count[STEP_VARY] && count < CHANGES_MAX; i++)
        if (text->blocks[STEP_VARY][i].kind == BLOCK_REVEAL)
            reveals[count++] = text->blocks[STEP_VARY][i].words;
    reveals[count] = NULL;
    flow_of(model)->cheaper = false;
    if (count && prices_of(model, model->session, mine))
        aside_run(model, flow_built(model, reveals), NULL, prices_compare);
}

/* The screen shows a case that misses a goal, which may be none of the two that it follows. */
static void look_at_all(struct model *model)
{
    for (uint32_t i = 0; session_forked(model->session) && i < session_variants(model->session);
         i++)
        look_take(&model->twins.looks[i], session_variant(model->session, i)->world, NULL, NULL);
}

void flow_check_goals(struct model *model)
{
    struct flow *flow = flow_of(model);
    flow_goals(model);
    look_at_all(model);
    flow->tried = true;
    flow->passed = !flow->script.broken;
    for (uint32_t i = 0; i < flow_text(model)->goal_count && i < LESSON_GOALS; i++)
        flow->passed = flow->passed && flow->goals[i].known && flow->goals[i].met;
    if (flow->passed && !flow->fault[0])
        look_for_cheaper(model);
}

/* --- where a goal failed first ---------------------------------------------------------------- */

static int first_failed(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    int first = -1;
    for (uint32_t i = 0; flow->tried && i < flow_text(model)->goal_count && i < LESSON_GOALS; i++)
        if (!flow->goals[i].met && flow->goals[i].failed_ns &&
            (first < 0 || flow->goals[i].failed_ns < flow->goals[first].failed_ns))
            first = (int)i;
    return first;
}

bool flow_failure(const struct model *model, uint64_t *time_ns)
{
    int goal = first_failed(model);
    *time_ns = goal >= 0 ? flow_of(model)->goals[goal].failed_ns : 0;
    return goal >= 0;
}

/* What the lesson says of the first goal that the try did not meet. */
const char *flow_reason(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; flow->tried && !flow->passed && i < text->block_count[STEP_VARY]; i++) {
        const struct block *block = &text->blocks[STEP_VARY][i];
        if (block->kind == BLOCK_REASON && block->index < LESSON_GOALS &&
            !flow->goals[block->index].met)
            return block->words;
    }
    return NULL;
}

/* A goal is looked at with the chart's samples; between the last two of them it failed. */
void flow_see_failure(struct model *model)
{
    struct flow *flow = flow_of(model);
    int goal = first_failed(model);
    if (goal < 0)
        return;
    char words[LINE_BYTES];
    const char *condition = twins_condition(model, flow_text(model)->goals[goal].condition, words);
    uint64_t failed_ns = flow->goals[goal].failed_ns;
    flow->script.running = flow->script.begun = false;
    drive_rewind(model, failed_ns > LOOK_SAMPLE_NS ? failed_ns - LOOK_SAMPLE_NS : 0);
    for (uint64_t at = session_now(model->session) + STEP_NS; at <= failed_ns; at += STEP_NS) {
        bool held = true;
        struct value found;
        struct error error;
        session_advance(model->session, at, 0);
        if (session_holds(model->session, condition, &held, &found, &error) && !held)
            break;
    }
    flow->looking = true;
    flow->goals[goal].failed_ns = session_now(model->session);
    for (uint32_t i = 0; i < flow_text(model)->goal_count && i < LESSON_GOALS; i++)
        goal_now(model, i);
    look_at_all(model);
    model_look(model);
}
