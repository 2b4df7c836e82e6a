/* Checks the optional lines of a lesson and its Fix options. */
#include "lab/base/errors.h"
#include "lab/course/lesson/check.h"

#include <string.h>

#include "lab/course/lesson/requirement.h"
#include "lab/judge/condition.h"
#include "lab/session/snapshot/look.h"

static const char *const names[] = {
    [ANNOTATION_CAPTION] = "caption",    [ANNOTATION_RESULT] = "caption",
    [ANNOTATION_WORST] = "worst-moment", [ANNOTATION_EVENT] = "event",
    [ANNOTATION_CHART] = "chart",        [ANNOTATION_WHY] = "why",
    [ANNOTATION_COLUMN] = "column",      [ANNOTATION_TERM] = "term",
    [ANNOTATION_END] = "timeline-end",   [ANNOTATION_LABEL] = "label",
    [ANNOTATION_CALLOUT] = "callout",    [ANNOTATION_REAL] = "real",
    [ANNOTATION_NAME] = "name",          [ANNOTATION_RECOMMENDED] = "recommended",
    [ANNOTATION_UNLISTED] = "unlisted",  [ANNOTATION_OPEN_BLOCK] = "open-block",
    [ANNOTATION_REQUIRE] = "require",    [ANNOTATION_WHEN] = "when",
    [ANNOTATION_FIXED] = "fixed"};

static bool annotations_are_equivalent(const struct annotation *a, const struct annotation *b)
{
    if (a->kind != b->kind || a->step != b->step || a->part != b->part || a->block != b->block ||
        a->time_ns != b->time_ns || !a->detail != !b->detail)
        return false;
    if (strcmp(a->limit ? a->limit : "", b->limit ? b->limit : "") != 0)
        return false;
    if (a->kind == ANNOTATION_NAME)
        return strcmp(a->text, b->text) == 0 && (!a->detail || strcmp(a->detail, b->detail) == 0);
    if (a->kind == ANNOTATION_CHART || a->kind == ANNOTATION_LABEL ||
        a->kind == ANNOTATION_CALLOUT || a->kind == ANNOTATION_OPEN_BLOCK ||
        annotation_is_fix_rule(a->kind))
        return strcmp(a->text, b->text) == 0;
    return !a->text || !a->text[0] == !b->text[0];
}

/* This is only a warning, because released lessons may have any text after a fence's language. */
static void check_code_headings(struct check *check, const struct lesson_text *en,
                                const struct lesson_text *ko)
{
    for (uint32_t i = 0; i < en->block_count[STEP_WORK] && i < ko->block_count[STEP_WORK]; i++) {
        const struct block *block = &ko->blocks[STEP_WORK][i];
        struct code_heading a = lesson_code_heading(&en->blocks[STEP_WORK][i]);
        struct code_heading b = lesson_code_heading(block);
        if (!a.title[0] != !b.title[0] || !a.tag[0] != !b.tag[0])
            check_warn(check, spot_text(ko, block->line - 1, NULL), ERROR_LESSON_PARITY,
                       a.title[0] ? a.title : b.title, NULL);
    }
}

void check_annotation_parity(struct check *check)
{
    const struct lesson_text *en = &check->lesson->text[LANGUAGE_EN];
    const struct lesson_text *ko = &check->lesson->text[LANGUAGE_KO];
    const struct lesson_text *longer = en->annotation_count > ko->annotation_count ? en : ko;
    const struct lesson_text *other = longer == en ? ko : en;
    if (check->failed) /* Other differences shift the blocks that annotations refer to. */
        return;
    check_code_headings(check, en, ko);
    for (uint32_t i = 0; i < longer->annotation_count; i++) {
        const struct annotation *annotation = &longer->annotations[i];
        if (i < other->annotation_count &&
            annotations_are_equivalent(annotation, &other->annotations[i]))
            continue;
        check_fail(check, spot_text(longer, annotation->line, NULL), ERROR_LESSON_PARITY,
                   names[annotation->kind], NULL, NULL);
        return;
    }
}

/* Returns the metric's position among the watched ones, or -1. */
static int watched_index(struct session *run, const char *metric)
{
    lesson_world_of(run, &metric);
    for (uint32_t i = 0; i < session_watched(run); i++)
        if (strcmp(session_watched_name(run, i), metric) == 0)
            return (int)i;
    return -1;
}

static void check_chart_limit(struct check *check, struct session *run,
                              const struct annotation *chart)
{
    const char *name = chart->text;
    const struct world *world = lesson_world_of(run, &name);
    struct metric_ref metric;
    int64_t limit;
    if (chart->limit && world_metric(world, name, &metric, &(struct error){0}) &&
        !lesson_chart_limit(chart, world_metric_row(world, metric)->unit, &limit))
        check_fail(check, spot_text(check_text(check), chart->line, chart->limit),
                   ERROR_LESSON_LIMIT, chart->limit, chart->text, NULL);
}

static void check_fixed_names(struct check *check, const struct world *world,
                              const struct annotation *fixed)
{
    struct command words;
    language_split(&words, fixed->text, 0, &(struct error){0});
    for (unsigned i = 0; i < words.count; i++) {
        const char *name = command_word(&words, i), *dot = strchr(name, '.');
        char owner[2 * NAME_BYTES] = "";
        text_add_bytes(&TEXT(owner), name, strcspn(name, "."));
        const uint32_t id = component_find(world, owner);
        if (!id || (dot && parameter_find(component_kind(world, id), dot + 1) < 0))
            check_fail(check, spot_text(check_text(check), fixed->line, name), ERROR_LESSON_PLACE,
                       name, NULL, NULL);
    }
}

static void check_fix_rule(struct check *check, struct session *run, const struct annotation *rule)
{
    if (rule->kind == ANNOTATION_FIXED) {
        check_fixed_names(check, session_variant(run, 0)->world, rule);
        return;
    }

    /* A `when` line is a requirement without a follow-up. */
    struct requirement requirement;
    struct error error;
    requirement_parse(&requirement, rule->text);
    struct session *follow_up = NULL;
    if (requirement.follow_up_ns)
        run = follow_up = requirement_open_follow_up(&requirement, run, &error);
    if (!run || !judge_accepts(run, requirement.condition, &error))
        check_fail_error(check, spot_text(check_text(check), rule->line, requirement.condition),
                         &error);
    session_close(follow_up);
}

static void check_annotation(struct check *check, const struct annotation *annotation)
{
    const struct lesson_text *text = check_text(check);
    struct session *run = scene_of(check, annotation->step, annotation->part)->run;
    uint32_t failed = check->failed;
    if (!run || annotation->kind == ANNOTATION_END) /* The timeline may outlast the run. */
        return;
    if (annotation->time_ns > session_now(run)) {
        char end[40];
        struct text time = TEXT(end);
        value_add_screen(
            &time, &(struct value){.unit = UNIT_DURATION, .number = (int64_t)session_now(run)});
        check_fail(check, spot_text(text, annotation->line, NULL), ERROR_LESSON_TOO_LATE, end, NULL,
                   NULL);
    }
    if (annotation_is_fix_rule(annotation->kind))
        check_fix_rule(check, run, annotation);
    if (annotation->kind != ANNOTATION_CHART)
        return;
    check_metric(check, run, annotation->line, annotation->text);
    /* The Fix step samples its own metrics, but Watch and Why plot what the run has recorded. */
    if (check->failed != failed || annotation->step == STEP_VARY)
        return;
    check_chart_limit(check, run, annotation);
    struct spot location = spot_text(text, annotation->line, annotation->text);
    if (watched_index(run, annotation->text) < 0)
        check_fail(check, location, ERROR_LESSON_UNWATCHED, annotation->text, NULL, NULL);
    else if (watched_index(run, annotation->text) >= LOOK_CHARTS)
        check_warn(check, location, ERROR_LESSON_WATCHED_LATE, annotation->text,
                   GROUPED(LOOK_CHARTS));
}

/* Warns if an option fails on its own. Options used to be cumulative, so in a released lesson
 * one may depend on an earlier one. */
static void check_options_alone(struct check *check)
{
    const struct lesson_text *text = check_text(check);
    struct lesson_option option;
    struct error error;
    for (uint32_t i = 0; !check->failed && lesson_option(text, i, &option); i++) {
        struct session *session = scene_built(check, scene_of(check, STEP_VARY, 0), 0, 0);
        if (session && !lesson_apply(session, option.commands, &error))
            check_warn(check, spot_text(text, option.line, NULL), ERROR_LESSON_NOT_ALONE, NULL,
                       NULL);
        session_close(session);
    }
}

static void check_unlisted_options(struct check *check)
{
    const struct lesson_text *text = check_text(check);
    struct lesson_option option;
    bool has_list_ended = false;
    for (uint32_t i = 0; lesson_option(text, i, &option); i++) {
        has_list_ended |= option.is_unlisted;
        if (has_list_ended && (!option.is_unlisted || option.is_recommended))
            check_fail(check, spot_text(text, option.line, NULL), ERROR_LESSON_UNLISTED, NULL, NULL,
                       NULL);
    }
}

static void check_opening_block(struct check *check)
{
    const struct lesson_text *text = check_text(check);
    const struct annotation *line = lesson_annotation(text, ANNOTATION_OPEN_BLOCK, STEP_WORK, 0, 0);
    uint32_t count = 0;
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++)
        count += text->blocks[STEP_WORK][i].kind == BLOCK_CODE;

    if (line && lesson_find_opening_block(text) >= count)
        check_fail(check, spot_text(text, line->line, line->text), ERROR_LESSON_OPEN_BLOCK,
                   line->text, NULL, NULL);
}

void check_annotations(struct check *check)
{
    const struct lesson_text *text = check_text(check);
    for (uint32_t i = 0; i < text->annotation_count; i++)
        check_annotation(check, &text->annotations[i]);
    check_unlisted_options(check);
    check_opening_block(check);
    check_options_alone(check);
}
