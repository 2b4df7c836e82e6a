/* Keeps the measurements that a lesson's text refers to, as they were at the end of the run. */
#include "lab/app/model/variants.h"
#include "lab/app/numbers/figures.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/course/lesson/annotations.h"
#include "lab/output/report/life.h"

#include <stdio.h>
#include <string.h>

#include "sim/ledger/ledger.h"

/* As the session itself reads it: variants, peaks and the world's totals too. */
static bool read_now(const struct model *model, const char *name, struct value *value)
{
    char words[LINE_BYTES];
    return session_figure(model->session, twins_figure_name(model, name, words), value);
}

bool flow_figure(const struct model *model, const char *name, struct value *value)
{
    const struct ended *ended = ended_of(model);
    if (session_hidden(model->session, name))
        return false;
    if (!flow_of(model)->ended || flow_of(model)->step == STEP_VARY)
        return read_now(model, name, value);
    for (uint32_t i = 0; i < ended->named_count; i++) {
        if (strcmp(ended->named[i].name, name) == 0) {
            *value = ended->named[i].value;
            return true;
        }
    }
    return false;
}

const struct code_fact *flow_find_table_fact(const struct look *snapshot,
                                             const struct metric_name *name)
{
    for (uint32_t i = 0; name->form == METRIC_NOW && i < snapshot->code.fact_count; i++) {
        const struct code_fact *fact = &snapshot->code.facts[i];
        if ((fact->kind == FACT_ROWS || fact->kind == FACT_VALUE) && fact->known &&
            strcmp(fact->name, name->owner) == 0 &&
            strcmp(name->name, fact->kind == FACT_ROWS ? "rows" : "sum") == 0)
            return fact;
    }
    return NULL;
}

/* What stands in braces and is no figure of a part. */
static void take_named(struct model *model, const char *words)
{
    struct ended *ended = ended_of(model);
    while (words && (words = strchr(words, '{')) != NULL && ended->named_count < NAMED_MAX) {
        struct named_figure *named = &ended->named[ended->named_count];
        size_t length = strcspn(++words, "}");
        if (length == 0 || length >= sizeof named->name)
            continue;
        snprintf(named->name, sizeof named->name, "%.*s", (int)length, words);
        struct value known;
        if (!flow_figure(model, named->name, &known) && !look_figure(&ended->look, named->name) &&
            read_now(model, named->name, &named->value))
            ended->named_count++;
    }
}

/* The first write that a client was told OK for and that is gone; 0 none. */
static uint64_t first_lost(const struct world *world, struct ledger_life *life)
{
    for (uint64_t write = 1; write <= world->writes; write++)
        if (ledger_of(world, write, life) && life->outcome == LEDGER_ACKED && life->lost)
            return write;
    return 0;
}

/* The summary has the steps that decide a write's fate. Of those at the loss, the last says how. */
static bool is_decisive(const struct write_trace *trace, uint32_t index, uint64_t lost_ns)
{
    const struct write_step *step = &trace->steps[index];
    if (step->time_ns == lost_ns)
        return index + 1 == trace->count || step[1].time_ns != lost_ns;
    return index == 0 || step->what == TRACE_FORKED || step->what == TRACE_WRITE_ACKED;
}

static void take_life(struct model *model, uint64_t lost_ns)
{
    static struct write_trace trace;
    struct error error;
    bool traced = model->life_write &&
                  session_write_trace(model->session, 0, model->life_write, &trace, &error);
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct text summary = TEXT_CLEARED(ended_of(model)->life[language]);
        if (!traced)
            continue;
        text_printf(&summary, tr(language, "Write %s:\n", "%s번째 쓰기:\n"),
                    GROUPED(model->life_write));
        for (uint32_t i = 0; i < trace.count; i++) {
            if (!is_decisive(&trace, i, lost_ns))
                continue;
            text_add(&summary, "  ");
            clock_add(&summary, trace.steps[i].time_ns, 3);
            text_printf(&summary, "  %s  %s\n", trace.steps[i].who, trace.steps[i].text[language]);
        }
    }
}

/* Why compares an answer such as "all:db.statements.since" with that of the other cases. */
static void take_other_cases(struct model *model, const struct question *question)
{
    const struct metric_name *metric = &question->metric;
    for (uint32_t i = 0; metric->variants[0] && i < session_variants(model->session); i++) {
        char place[LINE_BYTES];
        text_printf(&TEXT(place), "{%s:%s}", session_variant(model->session, i)->name,
                    metric->path);
        take_named(model, place);
    }
}

static bool has_callout_parts(const struct model *model, struct collision_view *view)
{
    const char *variant = session_variant(model->session, view->pairs[view->index].variant)->name;
    struct lesson_callout callout;
    for (uint32_t i = 0;
         lesson_callout(flow_text(model), flow_part(model, STEP_EXPLAIN), i, &callout); i++)
        if (race_replay_is_row_name(callout.part) &&
            ((callout.variant[0] && strcmp(callout.variant, variant) != 0) ||
             race_replay_find_row(collision_view_read(view, model, NULL), callout.part) < 0))
            return false;
    return true;
}

/* Why starts with the first pair that has the steps which the callouts name. */
static void select_explained_collision(struct model *model)
{
    struct ended *ended = ended_of(model);
    struct collision_view *view = &ended->collisions;
    for (uint32_t i = 0; i < view->count && !has_callout_parts(model, view); i++)
        collision_view_step(view, 1);
    view->loaded = false; /* It was read without the lesson's labels. */
    ended->explained = *view;
}

void flow_take_end(struct model *model)
{
    struct ended *ended = ended_of(model);
    struct ledger_life ledger = {0};
    struct world *world = session_variant(model->session, 0)->world;
    look_take(&ended->look, world, NULL, NULL);
    model->life_write = first_lost(world, &ledger);
    enum lesson_step step = flow_of(model)->mode == FLOW_REVIEW ? STEP_REVIEW : STEP_EXPLAIN;
    ended->named_count = 0;
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        char place[LINE_BYTES];
        text_printf(&TEXT(place), "{%s}", flow_question_at(model, i)->counter);
        if (flow_asks(model, i) && flow_question_at(model, i)->counter[0])
            take_named(model, place);
    }
    for (int language = 0; language < LANGUAGES; language++) {
        const struct lesson_text *text = &flow_of(model)->lesson->text[language];
        for (uint32_t i = 0; i < text->block_count[step]; i++)
            if (flow_shows(model, step, &text->blocks[step][i]))
                take_named(model, text->blocks[step][i].words);
        for (uint32_t i = 0; i < text->annotation_count; i++) {
            const struct annotation *annotation = &text->annotations[i];
            if (annotation->kind != ANNOTATION_RESULT &&
                (annotation->kind != ANNOTATION_CALLOUT ||
                 annotation->part != flow_part(model, step)))
                continue;
            take_named(model, annotation->text);
            take_named(model, annotation->detail);
        }
        for (uint32_t i = 0; i < flow_question_count(model); i++)
            for (uint32_t k = 0; k < flow_question_at(model, i)->belief_count; k++)
                take_named(model, flow_question_at(model, i)->beliefs[k].words);
    }
    for (uint32_t i = 0; i < flow_question_count(model); i++)
        if (flow_asks(model, i))
            take_other_cases(model, flow_question_at(model, i));
    const struct block *headline = flow_block(model, STEP_EXPLAIN, BLOCK_PARAGRAPH, NULL);
    const bool shows_code = flow_view(model) && strcmp(flow_view(model), "code") == 0;
    collision_view_open(&ended->collisions, model->session, shows_code ? ~0u : 0,
                        headline ? headline->words : "");
    select_explained_collision(model);
    if (flow_of(model)->plain) /* Only --plain shows it, and it takes a replay of the run. */
        take_life(model, ledger.lost_at_ns);
}
