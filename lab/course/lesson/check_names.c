/* Checks that what a lesson's commands name is there: metrics, faults, components, parameters. */
#include "lab/base/errors.h"
#include "lab/base/words/words.h"
#include "lab/course/lesson/check.h"
#include "lab/course/lesson/learner_settings.h"
#include "lab/judge/condition.h"
#include "lab/session/language/script.h"

#include <stdlib.h>
#include <string.h>

/* What only a run knows: spof.parts is a word, spof.count a number. */
static bool run_counts(struct session *run, const char *name)
{
    static const char *const against[] = {" == none", " == 0"};
    bool known = false;
    for (size_t i = 0; i < sizeof against / sizeof *against && !known; i++) {
        char condition[COMMAND_BYTES];
        text_printf(&TEXT(condition), "%s%s", name, against[i]);
        known = judge_accepts(run, condition, &(struct error){0});
    }
    return known;
}

/* A metric, with the nearest known name for a misspelt one. */
void check_metric(struct check *check, struct session *run, uint32_t line, const char *name)
{
    const char *behind = name;
    struct world *world = lesson_world_of(run, &behind);
    struct metric_ref metric;
    struct error error;
    struct spot spot = spot_text(check_text(check), line, name);
    if (!world)
        check_fail(check, spot, ERROR_LESSON_PLACE, name, NULL, NULL);
    else if (!world_metric(world, behind, &metric, &error) && !run_counts(run, name))
        check_fail_error(check, spot, &error);
}

/* --- questions -------------------------------------------------------------------------------- */

/* A part is as it happens to be: such a fault is no mistake of the lesson's. */
static bool always_wrong(const struct error *error)
{
    const struct error_code *id = error->id;
    return id != ERROR_NOT_UP && id != ERROR_IS_UP && id != ERROR_NOT_PAUSED &&
           id != ERROR_IS_PAUSED && id != ERROR_NO_POWER && id != ERROR_HAS_POWER &&
           id != ERROR_MACHINE_OFF && id != ERROR_MACHINE_BOOTING;
}

/* A line of the lesson at the beginning of its world; what is wrong with it stands at `line`. */
static void line_check(struct check *check, const struct scene *scene, uint32_t line,
                       const char *words)
{
    char wrong[COMMAND_BYTES];
    struct error error;
    struct session *session = scene_built(check, scene, 0, 0);
    char command[COMMAND_BYTES];
    for (const char *rest = words; session && lesson_next_command(&rest, TEXT(command));) {
        if (session_line(session, command, &error) || !always_wrong(&error))
            continue;
        check_fail_error(
            check, spot_text(check_text(check), line, check_word(wrong, command, &error)), &error);
        break;
    }
    session_close(session);
}

/* What `at=` names is scheduled by the world, or can be done by hand. */
static void fault_check(struct check *check, const struct scene *scene,
                        const struct question *question)
{
    char words[COMMAND_BYTES];
    struct session *session = scene_built(check, scene, 0, 0);
    bool scheduled = session && session_first(session, &question->fault) != TIME_NEVER;
    session_close(session);
    if (!session || scheduled)
        return;
    language_join(&TEXT_CLEARED(words), &question->fault);
    if (question->fault.count)
        line_check(check, scene, question->line, words);
    else
        check_fail(check, spot_text(check_text(check), question->line, NULL), ERROR_LESSON_FAULT,
                   NULL, NULL, NULL);
}

/* The parts of a map: those that may be marked, those that the answer lists, those of a belief. */
static void map_check(struct check *check, struct session *run, const struct question *question)
{
    const struct lesson_text *text = check_text(check);
    const struct world *world = session_variant(run, 0)->world;
    const char *names[LESSON_MARKS];
    unsigned count = lesson_marks(question, world, names);
    int64_t bits;
    for (unsigned i = 0; question->marks[i]; i++)
        if (!component_find(world, question->marks[i]))
            check_fail(check, spot_text(text, question->line, question->marks[i]),
                       ERROR_NOTHING_NAMED, question->marks[i], NULL, NULL);
    if (question->metric.scope == OWNER_NONE &&
        !lesson_marks_read(question->answer, names, count, &bits))
        check_fail(check, spot_text(text, question->answer_line, question->answer),
                   ERROR_LESSON_MARK, question->answer, NULL, NULL);
    for (uint32_t i = 0; i < question->belief_count; i++) {
        const struct belief *belief = &question->beliefs[i];
        if (!lesson_marks_read(belief->mark + (belief->mark[0] == '-'), names, count, &bits))
            check_fail(check, spot_text(text, belief->line, belief->mark), ERROR_LESSON_MARK,
                       belief->mark, NULL, NULL);
    }
}

static void question_check(struct check *check, const struct scene *scene,
                           const struct question *question)
{
    struct session *run = scene->told;
    bool map = question->form == QUESTION_MAP;
    for (unsigned i = 0; question->hides[i]; i++)
        if (strcmp(question->hides[i], question->answer) != 0)
            check_metric(check, run, question->line, question->hides[i]);
    if (map)
        map_check(check, run, question);
    if (question->answer[0] && (!map || question->metric.scope != OWNER_NONE))
        check_metric(check, run, question->answer_line, question->answer);
    else if (!question->answer[0] && !question->answer_choice)
        check_fail(check, spot_text(check_text(check), question->line, question->name),
                   ERROR_LESSON_NO_ANSWER, question->name, NULL, NULL);
    if (scene->step != STEP_REVIEW) /* its fault is over before it is asked */
        fault_check(check, scene, question);
}

/* --- goals, prices, commands ------------------------------------------------------------------ */

static void goal_check(struct check *check, struct session *run, const struct lesson_goal *goal)
{
    struct spot spot = spot_text(check_text(check), goal->line, NULL);
    struct command condition;
    struct error error, ignored;
    if (judge_accepts(run, goal->condition, &error))
        return;
    check->goals_wrong = true;
    if (language_split(&condition, goal->condition, 0, &ignored))
        spot.column = goal->column + language_column(&condition, &error) - 1;
    check_fail_error(check, spot, &error);
}

/* A panel's lines, carried out one after the other in one world: building it may take long. */
struct panel {
    struct session *session;
    unsigned step;
    uint32_t part, next; /* the first line that was not carried out */
};

/* It may need what a line before it on the panel adds: a machine for a second store. */
static bool acts_after_others(struct check *check, struct panel *panel, const struct scene *scene,
                              unsigned step, uint32_t at)
{
    const struct block *blocks = check_text(check)->blocks[step];
    struct error error;
    if (!panel->session || panel->step != step || panel->part != blocks[at].part) {
        session_close(panel->session);
        *panel = (struct panel){scene_built(check, scene, 0, 0), step, blocks[at].part, 0};
    }
    for (uint32_t i = panel->next; panel->session && i < at; i++)
        if (blocks[i].kind == BLOCK_COMMAND && blocks[i].part == blocks[at].part)
            lesson_apply(panel->session, blocks[i].words, &error);
    panel->next = at + 1;
    return panel->session && lesson_apply(panel->session, blocks[at].words, &error);
}

static void block_check(struct check *check, struct panel *panel, const struct scene *scene,
                        unsigned step, uint32_t at)
{
    const struct block *block = &check_text(check)->blocks[step][at];
    struct script_line line;
    char price[METRIC_VARIANTS_BYTES + 2 * NAME_BYTES] = "";
    if (block->kind == BLOCK_PRICE)
        metric_name_append(&TEXT(price), &check_text(check)->prices[block->index].metric);
    bool adds = script_parse_line(&line, block->words) &&
                word_listed(command_word(&line.whole, 0), "add link set alert");
    if (block->kind == BLOCK_COMMAND && !(adds && acts_after_others(check, panel, scene, step, at)))
        line_check(check, scene, block->line, block->words);
    else if (block->kind == BLOCK_PRICE && /* A price may also be a setting, such as the cores. */
             lesson_place(scene->told, price, &(struct value){0}) == TOLD_NONE)
        check_metric(check, scene->told, block->line, price);
}

/* Checks `own`: its settings exist in the act's world, and there is a metric to count. */
static void own_check(struct check *check, const struct scene *scene, const struct block *block)
{
    const struct lesson_text *text = check_text(check);
    uint32_t part = lesson_part_of(text, STEP_PREDICT, text->parts[STEP_EXPLAIN][block->part].name);
    struct own own = own_of(text, part);
    if (!own.block) /* its part explains nothing that is asked: said already */
        return;
    char *script = lesson_script(check->lesson, scene->step, scene->part, 0), line[COMMAND_BYTES];
    struct lesson_run run = {.script = script ? script : "", .file = check->lesson->world_path};
    struct text settings = TEXT(line);
    struct error error;
    if (!own.metric[0])
        check_fail(check, spot_text(text, block->line, NULL), ERROR_LESSON_OWN, NULL, NULL, NULL);
    else
        check_metric(check, scene->told, block->line, own.metric);
    if (!own_line(&run, &own, &settings, &error))
        check_fail_error(check, spot_text(text, block->line, error.arguments[0]), &error);
    free(script);
}

void check_names(struct check *check)
{
    const struct lesson_text *text = check_text(check);
    const struct scene *vary = scene_of(check, STEP_VARY, 0);
    struct panel panel = {0};
    for (uint32_t i = 0; i < text->question_count; i++) {
        const struct scene *scene = scene_of(check, STEP_PREDICT, text->questions[i].part);
        if (scene->told)
            question_check(check, scene, &text->questions[i]);
    }
    for (uint32_t i = 0; i < text->review_count; i++) {
        const struct scene *scene = scene_of(check, STEP_REVIEW, text->reviews[i].part);
        if (scene->told)
            question_check(check, scene, &text->reviews[i]);
    }
    for (uint32_t i = 0; vary->told && i < text->goal_count; i++)
        goal_check(check, vary->told, &text->goals[i]);
    for (unsigned step = 0; step < STEP_COUNT; step++)
        for (uint32_t i = 0; i < text->block_count[step]; i++) {
            const struct block *block = &text->blocks[step][i];
            const struct scene *scene = scene_of(check, (enum lesson_step)step, block->part);
            if (scene->told)
                block_check(check, &panel, scene, step, i);
            if (scene->told && block->kind == BLOCK_OWN && step == STEP_EXPLAIN)
                own_check(check, scene, block);
        }
    session_close(panel.session);
}
