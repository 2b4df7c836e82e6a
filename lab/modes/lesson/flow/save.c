/* A lesson's attempt between the model and the file of progress. */
#include "lab/modes/lesson/flow/save.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/open/save_warning.h"
#include "lab/course/lesson/run.h"
#include "lab/course/lesson/wording.h"
#include "lab/course/path/path_position.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/course/path/home.h"
#include "lab/session/language/script.h"
#include "lab/course/experiment/topic_lesson.h"

#define GUESSES_MAX (QUESTIONS_MAX * PEOPLE_MAX * 2)

static uint64_t wall_ms(const struct model *model)
{
    return model->wall_ms ? model->wall_ms() : 0;
}

/* --- home ------------------------------------------------------------------------------------- */

/* Nobody continues the attempt of an unfinished meeting alone. */
static bool is_of_meeting(const struct model *model, const struct standing *standing)
{
    uint64_t meeting_ms = lessons_of(model)->meeting_ms;
    return standing->under_way && meeting_ms && standing->attempt.meeting_ms == meeting_ms;
}

/* Returns 1 for the lesson's first step, which is Explore or else Guess. After a meeting,
 * everybody has seen Why already. */
static uint8_t shown_step(const struct lesson *lesson, const struct saved_attempt *attempt)
{
    uint32_t first = lesson_has_experiment(lesson) ? STEP_TRY : STEP_PREDICT;
    uint32_t step = attempt->step < first       ? first
                    : attempt->step > STEP_WORK ? STEP_WORK
                                                : attempt->step;
    if (attempt->meeting_ms && step == STEP_EXPLAIN)
        step = STEP_VARY;
    return (uint8_t)(step - first + 1);
}

static void take_standing(struct home *home, uint32_t at, const struct standing *standing,
                          uint64_t now_ms, uint64_t *newest_ms)
{
    home->done[at] = home->done[at] || standing->done_ms != 0;
    home->begun[at] = standing->under_way;
    home->step[at] = standing->under_way ? shown_step(home->lessons[at], &standing->attempt) : 0;
    home->due[at] = standing->review_due_ms && standing->review_due_ms <= now_ms;
    if (standing->under_way && standing->touched_ms >= *newest_ms) {
        *newest_ms = standing->touched_ms;
        home->go_on = at + 1;
    }
    if (home->due[at] && (!home->review || standing->review_due_ms < home->review_due_ms)) {
        home->review = at + 1;
        home->review_due_ms = standing->review_due_ms;
    }
}

static bool find_standing(const struct model *model, const char *id, struct standing *standing)
{
    const struct home *home = home_of(model);
    const char *listed[HOME_LESSONS];
    for (uint32_t i = 0; i < home->lesson_count; i++)
        listed[i] = home->lessons[i]->id;
    progress_migrate_lesson_id(model->progress, id, listed, home->lesson_count);
    return progress_standing(model->progress, id, standing);
}

void save_home(struct model *model)
{
    struct home *home = home_of(model);
    struct standing standing;
    uint64_t newest_ms = 0, now_ms = wall_ms(model);
    home->go_on = home->review = 0;
    for (uint32_t i = 0; model->progress && i < home->lesson_count; i++)
        if (find_standing(model, home->lessons[i]->id, &standing) &&
            !is_of_meeting(model, &standing))
            take_standing(home, i, &standing, now_ms, &newest_ms);
}

void save_open(struct model *model, struct progress *progress, uint64_t (*clock_ms)(void))
{
    model->progress = progress;
    model->wall_ms = clock_ms;
    NOTIFY_LISTENERS(model, restored, model);
    path_restore_seen(model);
    save_home(model);
    path_restore_position(model);
    if (!model->message[0])
        save_warning_report(model);
}

/* --- an attempt ------------------------------------------------------------------------------- */

/* The fault that a hand carried out, at its time, then what was changed in vary: one command a
 * line. */
static void add_lines(const struct model *model, struct text *to)
{
    const struct flow *flow = flow_of(model);
    text_clear(to);
    if (flow->fault[0] && flow->fault_ns != TIME_NEVER && flow->furthest >= STEP_WATCH)
        text_printf(to, "at %" PRIu64 "ns %s\n", flow->fault_ns, flow->fault);
    for (uint32_t i = 0; i < flow->change_count; i++)
        text_printf(to, "%s\n", flow->changes[i]);
}

/* Reviews have records of their own, and a meeting's guest has none. */
static bool is_attempt(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return flow_active(model) && flow->mode == FLOW_LESSON && !flow->completed &&
           (!flow->group || flow->group->find_attempt);
}

/* Looking at the first step does not begin an attempt. */
static bool has_begun(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return flow->attempt.meeting_ms || flow_acts_guessed(model) ||
           flow->furthest > (flow_has_explore_step(model) ? STEP_TRY
                             : flow->plain                ? STEP_BRIEF
                                                          : STEP_PREDICT);
}

/* Guess, Watch and Why repeat for each act, so the furthest step may be that of an earlier act. A
 * skipped question has no record and will be asked again. */
static enum lesson_step get_step_to_store(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    /* A meeting may play Fix after a single act, and the other acts remain as homework. */
    if (flow->group && flow->furthest > STEP_EXPLAIN)
        return STEP_EXPLAIN;
    if (flow->group || flow->act == 0 || flow->furthest > STEP_EXPLAIN)
        return flow->furthest;
    return flow->guesses[flow_first_question(model)][0].locked ? flow->step : STEP_PREDICT;
}

void save_step(struct model *model)
{
    struct flow *flow = flow_of(model);
    struct saved_attempt *attempt = &flow->attempt;
    char lines[SAVED_LINES_BYTES];
    if (!is_attempt(model) || !has_begun(model))
        return;
    if (!lesson_is_topic(flow->lesson))
        home_of(model)->begun[flow_lesson_index(model)] = true;
    add_lines(model, &TEXT(lines));
    uint32_t step = (uint32_t)get_step_to_store(model);
    if (!model->progress || (attempt->step == step && strcmp(attempt->lines, lines) == 0))
        return;
    attempt->step = step;
    memcpy(attempt->lines, lines, sizeof lines);
    progress_save(model->progress, attempt, wall_ms(model));
    save_warning_report(model);
}

static void read_lines(struct flow *flow)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = flow->attempt.lines};
         script_next_line(&cursor, &line);) {
        char stamp[32];
        if (line.bytes >= LINE_BYTES)
            continue;
        /* add_lines puts the fault first and counts in nanoseconds. A change that the user
         * scheduled, such as `at 5s set ...`, is not the fault. */
        snprintf(stamp, sizeof stamp, "%" PRIu64 "ns", line.time_ns);
        if (line.number == 1 && strcmp(command_word(&line.whole, 0), "at") == 0 &&
            strcmp(command_word(&line.whole, 1), stamp) == 0) {
            struct command fault;
            command_tail(&fault, &line.whole, 2);
            flow->fault_ns = line.time_ns;
            language_join(&TEXT_CLEARED(flow->fault), &fault);
        } else if (flow->change_count < CHANGES_MAX) {
            snprintf(flow->changes[flow->change_count++], LINE_BYTES, "%.*s", (int)line.bytes,
                     line.text);
        }
    }
}

/* Returns false if the lesson no longer has the question. */
static bool take_guess(struct model *model, const struct saved_guess *kept)
{
    struct flow *flow = flow_of(model);
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->question_count && i < QUESTIONS_MAX; i++) {
        if (strcmp(text->questions[i].name, kept->question) != 0 || kept->person >= PEOPLE_MAX)
            continue;
        struct guess *guess = &flow->guesses[i][kept->person];
        if (kept->round == 2 && !flow->second[i]) { /* who has not said it yet is asked again */
            flow->second[i] = true;
            memcpy(flow->first[i], flow->guesses[i], sizeof flow->first[i]);
            for (uint32_t person = 0; person < PEOPLE_MAX; person++) {
                field_clear(&flow->guesses[i][person].field);
                flow->guesses[i][person].locked = false;
            }
        }
        field_set(&guess->field, kept->words);
        guess->number = kept->number;
        guess->locked = true;
        if (kept->name[0]) /* The person may have got a name since this guess. */
            memcpy(flow->names[kept->person], kept->name, sizeof kept->name);
        if (kept->person >= flow->people)
            flow->people = kept->person + 1;
        return true;
    }
    return false;
}

/* A meeting that had not started the run may still want a second round, so its question stays
 * open. */
static void read_guesses(struct model *model)
{
    struct flow *flow = flow_of(model);
    struct saved_guess *kept = calloc(GUESSES_MAX, sizeof *kept);
    uint32_t count = kept ? progress_guesses(model->progress, flow->attempt.lesson,
                                             flow->attempt.started_ms, kept, GUESSES_MAX)
                          : 0;
    bool renamed = false;
    for (uint32_t i = 0; i < count && i < GUESSES_MAX; i++)
        renamed = !take_guess(model, &kept[i]) || renamed;
    free(kept);
    for (uint32_t act = 0; act < flow_acts(model); act++)
        if (flow_acts_guessed(model) >> act & 1)
            flow->act = act;
    /* A skipped question has no record, so it counts as skipped once the attempt is past it. Before
     * Fix, that is only certain if there is a single act and no question was renamed. */
    bool single_act = flow_acts(model) == 1 || flow->group;
    bool passed = flow->attempt.step > (single_act && !renamed ? STEP_PREDICT : STEP_EXPLAIN);
    bool may_discuss = flow->group && flow->attempt.step < STEP_WATCH;
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        bool all_guessed = !may_discuss;
        for (uint32_t person = 0; person < flow->people; person++)
            all_guessed = all_guessed && flow->guesses[i][person].locked;
        flow->locked[i] = all_guessed || (passed && flow_asks(model, i));
    }
}

/* The act is not stored. An attempt at Guess has moved past every act whose result it has. */
static void skip_watched_acts(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (flow->group || flow->attempt.meeting_ms || flow->attempt.step != STEP_PREDICT)
        return;
    struct saved_counted results[QUESTIONS_MAX];
    uint32_t count = progress_counts(model->progress, flow->attempt.lesson,
                                     flow->attempt.started_ms, results, QUESTIONS_MAX);
    for (uint32_t result = 0; result < count && result < QUESTIONS_MAX; result++) {
        for (uint32_t i = 0; i < flow_question_count(model); i++) {
            const struct question *question = flow_question_at(model, i);
            uint32_t next_act = question->part + 1;
            if (next_act >= flow_acts(model) ||
                strcmp(question->name, results[result].question) != 0)
                continue;
            flow->locked[i] = true;
            if (next_act > flow->act)
                flow->act = next_act;
        }
    }
}

static enum lesson_step get_first_step(const struct model *model)
{
    return flow_has_explore_step(model) ? STEP_TRY : STEP_PREDICT;
}

/* A meeting watches the run again, and so does --plain, because Why refers to its output. */
static enum lesson_step step_to_resume(const struct model *model)
{
    uint32_t step = flow_of(model)->attempt.step;
    if (step < STEP_PREDICT)
        return get_first_step(model);
    if (flow_open_question(model))
        return STEP_PREDICT;
    if (step == STEP_EXPLAIN && !flow_of(model)->attempt.meeting_ms && !flow_of(model)->group &&
        model->slices)
        return STEP_EXPLAIN;
    return step <= STEP_EXPLAIN ? STEP_WATCH : step == STEP_VARY ? STEP_VARY : STEP_WORK;
}

/* The acts that a meeting left out become a new attempt of one person. Returns false if there are
 * none. */
static bool begin_homework(struct model *model, const struct saved_attempt *fresh)
{
    struct flow *flow = flow_of(model);
    uint32_t played = flow_acts_guessed(model), act = 0;
    while (act < flow_acts(model) && played >> act & 1)
        act++;
    if (flow->group || !flow->attempt.meeting_ms || flow->attempt.step > STEP_EXPLAIN ||
        act == flow_acts(model) || flow_acts(model) == 1)
        return false;
    flow_begin(model, flow_lesson_index(model), FLOW_LESSON);
    flow->act = act;
    flow->played = played;
    flow->attempt = *fresh;
    flow->resumed = STEP_PREDICT;
    return true;
}

enum lesson_step save_begin(struct model *model)
{
    struct flow *flow = flow_of(model);
    struct standing standing;
    snprintf(flow->attempt.lesson, sizeof flow->attempt.lesson, "%s", flow->lesson->id);
    flow->attempt.started_ms = wall_ms(model);
    flow->attempt.seed = model->look.seed;
    const struct saved_attempt fresh = flow->attempt;
    if (flow->group) {
        if (!flow->group->find_attempt || !flow->group->find_attempt(model))
            return get_first_step(model);
    } else if (find_standing(model, flow->lesson->id, &standing) && standing.under_way &&
               !is_of_meeting(model, &standing)) {
        flow->attempt = standing.attempt;
    } else {
        return get_first_step(model);
    }
    flow->resumed = flow->attempt.step < STEP_WORK ? flow->attempt.step : STEP_WORK;
    read_lines(flow);
    read_guesses(model);
    skip_watched_acts(model);
    return begin_homework(model, &fresh) ? STEP_PREDICT : step_to_resume(model);
}

/* --- what is said in it ----------------------------------------------------------------------- */

static void save_wording(struct model *model, const char *question)
{
    const struct flow *flow = flow_of(model);
    if (flow->group && flow->attempt.meeting_ms)
        wording_store(model->progress, &flow->attempt, flow->lesson, question, wall_ms(model));
}

bool save_find_answer(const struct model *model, uint32_t index, struct value *answer)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question_at(model, index);
    struct saved_counted results[QUESTIONS_MAX];
    int64_t scale;
    if (!model->progress || flow->mode != FLOW_LESSON)
        return false;

    const uint32_t count = progress_counts(model->progress, flow->attempt.lesson,
                                           flow->attempt.started_ms, results, QUESTIONS_MAX);
    for (uint32_t i = 0; i < count && i < QUESTIONS_MAX; i++) {
        if (strcmp(results[i].question, question->name) != 0)
            continue;
        *answer =
            (struct value){.number = results[i].number, .unit = lesson_unit(question, &scale)};
        return true;
    }
    return false;
}

/* A learner can continue a meeting's attempt alone, perhaps after the lesson has changed. */
static bool is_result_of_past_meeting(const struct model *model, uint32_t index)
{
    const struct flow *flow = flow_of(model);
    return !flow->group && flow->attempt.meeting_ms &&
           save_find_answer(model, index, &(struct value){0});
}

void save_guess(struct model *model, uint32_t person)
{
    const struct flow *flow = flow_of(model);
    const struct guess *guess = &flow->guesses[flow->question][person];
    struct saved_guess kept = {.started_ms = flow->attempt.started_ms,
                               .round = flow->second[flow->question] ? 2 : 1,
                               .person = person,
                               .number = guess->number,
                               .seed = model->look.seed};
    save_step(model);
    if (!model->progress || !is_attempt(model))
        return;
    kept.locked_ms = wall_ms(model);
    snprintf(kept.lesson, sizeof kept.lesson, "%s", flow->attempt.lesson);
    snprintf(kept.question, sizeof kept.question, "%s", flow_question(model)->name);
    snprintf(kept.words, sizeof kept.words, "%s", guess->field.text);
    memcpy(kept.name, flow->names[person], sizeof kept.name);
    progress_guess(model->progress, &kept);
    save_wording(model, kept.question);
    save_warning_report(model);
}

void save_counted(struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; model->progress && i < text->question_count && i < QUESTIONS_MAX; i++) {
        const struct question *question = &text->questions[i];
        struct saved_counted counted = {.started_ms = flow->attempt.started_ms,
                                        .choice = question->form == QUESTION_CHOICE,
                                        .number = flow->counted[i].number};
        if (!flow->counted_known[i] || is_result_of_past_meeting(model, i))
            continue;
        snprintf(counted.lesson, sizeof counted.lesson, "%s", flow->attempt.lesson);
        snprintf(counted.question, sizeof counted.question, "%s", question->name);
        snprintf(counted.asked, sizeof counted.asked, "%.500s", question->words);
        snprintf(counted.unit, sizeof counted.unit, "%s", question->unit);
        progress_counted(model->progress, &counted, wall_ms(model));
        save_wording(model, question->name);
    }
    save_warning_report(model);
}

void save_reflection(struct model *model, const char *words)
{
    struct saved_sentence sentence = {.started_ms = flow_of(model)->attempt.started_ms};
    /* What was seen at a meeting stays what was seen there. */
    if (!model->progress || !words[0] || flow_of(model)->attempt.meeting_ms)
        return;
    snprintf(sentence.lesson, sizeof sentence.lesson, "%s", flow_of(model)->attempt.lesson);
    snprintf(sentence.words, sizeof sentence.words, "%s", words);
    /* Each act asks for a sentence. That of the first act has always been stored without a name. */
    if (flow_of(model)->act > 0)
        snprintf(sentence.question, sizeof sentence.question, "%s",
                 flow_question_at(model, flow_first_question(model))->name);
    progress_sentence(model->progress, &sentence, wall_ms(model));
    save_warning_report(model);
}

/* A lesson that is gone through again when it is due has been reviewed. */
void save_done(struct model *model)
{
    const struct saved_attempt *attempt = &flow_of(model)->attempt;
    struct standing standing;
    uint64_t now_ms = wall_ms(model);
    if (!is_attempt(model))
        return;
    flow_of(model)->completed = true;
    home_of(model)->done[flow_lesson_index(model)] = true;
    home_of(model)->begun[flow_lesson_index(model)] = false;
    if (!model->progress)
        return;
    progress_standing(model->progress, attempt->lesson, &standing);
    if (standing.review_due_ms && standing.review_due_ms <= now_ms)
        progress_review(model->progress, attempt->lesson, true, now_ms);
    progress_done(model->progress, attempt, now_ms);
}
