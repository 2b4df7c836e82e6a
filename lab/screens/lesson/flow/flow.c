/* The steps of a lesson: what is prepared when one is entered. */
#include "lab/screens/lesson/flow/flow.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/home.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/app/slow.h"
#include "lab/app/twins.h"
#include "sim/engine/schedule.h"

#define SPEED_FAST   10               /* x20: of vary, when the speed is changed by hand */
#define VARY_FAST    20000            /* thousandths */
#define VARY_SLOW_NS (4 * SECOND_NS)  /* after its fault */
#define FAST_NS      (5 * SECOND_NS)  /* so long a watched run plays before its fault comes near */
#define OWN_FAULT_NS (10 * SECOND_NS) /* so long a learner sees what his own fault does */
#define TRY_LEAST_NS                                                                               \
    (5 * SECOND_NS) /* a fault that comes sooner comes before anything is tried                    \
                     */

static const struct screen *const places[STEP_COUNT] = {PLACE_BRIEF, PLACE_TRY,     PLACE_PREDICT,
                                                        PLACE_WATCH, PLACE_EXPLAIN, PLACE_VARY,
                                                        PLACE_WORK,  PLACE_WORK};

bool flow_active(const struct model *model)
{
    return flow_of(model)->lesson != NULL;
}

bool flow_is_live(const struct model *model)
{
    return model->screen == PLACE_BRIEF || model->screen == PLACE_TRY ||
           model->screen == PLACE_PREDICT || model->screen == PLACE_WATCH;
}

static const char *view_of(const struct model *model, enum lesson_step step)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[step]; i++)
        if (text->blocks[step][i].kind == BLOCK_VIEW &&
            flow_shows(model, step, &text->blocks[step][i]))
            return text->blocks[step][i].words;
    return NULL;
}

/* Brief, Try and Vary may have a `view` of their own; else it is that of the whole lesson, before
 * Vary first that of the act in Watch. */
const char *flow_view(const struct model *model)
{
    if (!flow_active(model))
        return NULL;
    bool first = flow_of(model)->step == STEP_BRIEF || flow_of(model)->step == STEP_TRY;
    bool varies = flow_of(model)->step == STEP_VARY;
    const char *view = first || varies ? view_of(model, flow_of(model)->step) : NULL;
    view = view || varies ? view : view_of(model, STEP_WATCH);
    return view ? view : flow_text(model)->front[FRONT_VIEW].words;
}

static bool has_view(const struct model *model, const char *name)
{
    const char *view = flow_view(model);
    return view && strcmp(view, name) == 0;
}

const char *flow_case(const struct model *model, const char *variant)
{
    if (!flow_active(model))
        return variant;
    const struct lesson_text *text = flow_text(model);
    enum lesson_step step = flow_of(model)->step == STEP_VARY ? STEP_VARY : STEP_WATCH;
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        size_t bytes = strlen(variant);
        if (block->kind == BLOCK_CASE && strncmp(block->words, variant, bytes) == 0 &&
            block->words[bytes] == ' ')
            return block->words + bytes + 1;
    }
    return variant;
}

bool flow_shows_ladder(const struct model *model)
{
    return has_view(model, "ladder");
}

bool flow_shows_copies(const struct model *model)
{
    return has_view(model, "copies");
}

bool flow_shows_server(const struct model *model)
{
    return has_view(model, "server");
}

const struct lesson_text *flow_text(const struct model *model)
{
    return &flow_of(model)->lesson->text[model->language];
}

const struct question *flow_question(const struct model *model)
{
    if (!flow_active(model) || flow_of(model)->question >= flow_text(model)->question_count)
        return NULL;
    return &flow_text(model)->questions[flow_of(model)->question];
}

static uint32_t place_of(const struct model *model, const struct lesson *lesson)
{
    uint32_t i = 0;
    while (i < model->home.lesson_count && model->home.lessons[i] != lesson)
        i++;
    return i < 63 ? i : 63;
}

const struct lesson *flow_after(const struct model *model)
{
    uint32_t place = place_of(model, flow_of(model)->lesson) + 1;
    return place < model->home.lesson_count ? model->home.lessons[place] : NULL;
}

void flow_open(struct model *model, uint32_t at)
{
    struct lesson *lesson = home_open(model, at);
    if (!lesson ||
        !model_open_script(model, lesson->world_path, lesson->world, strlen(lesson->world)))
        return;
    memset(flow_of(model), 0, sizeof *flow_of(model));
    flow_of(model)->lesson = lesson;
    model->guide = &lesson_guide;
    meeting_join(model);
    flow_of(model)->fault_ns = TIME_NEVER;
    model->home.begun[place_of(model, lesson)] = true;
    flow_hide(model);
    model_look(model);
    model_show_first(model, PLACE_BRIEF);
    flow_step(model, STEP_BRIEF);
    save_begin(model);
    if (model->home.done[place_of(model, lesson)] && flow_of(model)->furthest == STEP_BRIEF)
        flow_know(model); /* one who has been through it */
}

void flow_show(struct model *model, uint32_t at)
{
    struct flow *flow = flow_of(model);
    struct lesson *lesson = home_open(model, at);
    if (!lesson ||
        !model_open_script(model, lesson->world_path, lesson->world, strlen(lesson->world)))
        return;
    memset(flow, 0, sizeof *flow);
    memset(flow->locked, true, sizeof flow->locked);
    flow->lesson = lesson;
    flow->shown = true;
    flow->fault_ns = TIME_NEVER;
    model->guide = &lesson_guide;
    flow_step(model, STEP_WATCH);
}

void flow_leave(struct model *model)
{
    if (model->session)
        session_hide(model->session, NULL);
    memset(flow_of(model), 0, sizeof *flow_of(model));
    model->guide = NULL;
    save_home(model);
}

void flow_language(struct model *model)
{
    if (!model->session)
        return;
    if (flow_active(model)) {
        flow_hide(model);
        flow_goals(model);
    }
    model_look(model);
}

/* Where the fault of the act's first question stands: in the file, or where the hand pulled, or
 * now. */
static uint64_t fault_time(struct model *model)
{
    struct flow *flow = flow_of(model);
    const struct lesson_text *text = flow_text(model);
    uint32_t first = flow_first_question(model);
    uint64_t file_ns = text->question_count
                           ? session_first(model->session, &text->questions[first].fault)
                           : TIME_NEVER;
    if (file_ns != TIME_NEVER)
        flow->fault_ns = file_ns;
    else if (flow->fault_ns != TIME_NEVER && !flow->fault[0])
        return flow->fault_ns; /* the file's own, and it has happened already */
    else if (flow->fault_ns == TIME_NEVER)
        flow->fault_ns = session_now(model->session);
    struct text line = TEXT(flow->fault);
    text_clear(&line); /* the file does it */
    if (file_ns == TIME_NEVER && text->question_count)
        language_join(&line, &text->questions[first].fault);
    return flow->fault_ns;
}

/* Undoes the learner's changes and schedules the lesson's fault again. */
static void put_back(struct model *model)
{
    uint64_t touched_ns = session_touched(model->session);
    if (flow_of(model)->put_off && touched_ns != TIME_NEVER)
        drive_begin(model, touched_ns);
    flow_of(model)->put_off = false;
}

void flow_put_off(struct model *model)
{
    char line[60];
    struct text text = TEXT(line);
    struct error error;
    uint64_t halt_ns = model->drive.halt_ns;
    if (!flow_active(model) || flow_of(model)->step != STEP_TRY || halt_ns == TIME_NEVER ||
        halt_ns >= session_now(model->session) + OWN_FAULT_NS)
        return;
    text_clear(&text);
    text_add(&text, "unschedule ");
    value_add_exact(&text, halt_ns, UNIT_DURATION, NULL);
    flow_of(model)->put_off = session_line(model->session, line, &error);
    flow_hide(model);
}

/* The default speeds: fast until one second before the fault, then slow. */
static void pace_by_fault(struct pace *pace, uint64_t fault_ns)
{
    uint64_t near_ns = fault_ns > SECOND_NS ? fault_ns - SECOND_NS : 0;
    uint64_t fast = near_ns / (FAST_NS / 1000);
    *pace = (struct pace){.count = 0};
    if (near_ns)
        pace->parts[pace->count++] = (struct pace_part){near_ns, fast > 1000 ? fast : 1000};
    pace->parts[pace->count++] = (struct pace_part){fault_ns + SECOND_NS, 300};
    pace->parts[pace->count++] = (struct pace_part){TIME_NEVER, 1000};
}

/* The speeds that a step names; false: it names none. */
static bool pace_take(const struct model *model, enum lesson_step step, struct pace *pace)
{
    const struct lesson_text *text = flow_text(model);
    unsigned wrong;
    for (uint32_t i = 0; i < text->block_count[step]; i++)
        if (text->blocks[step][i].kind == BLOCK_PACE &&
            flow_shows(model, step, &text->blocks[step][i]))
            return pace_read(text->blocks[step][i].words, pace, &wrong);
    return false;
}

/* What takes milliseconds is too fast to be seen at the speed of a clock. */
static void pace_follow(struct model *model, enum lesson_step step)
{
    struct pace pace;
    if (pace_take(model, step, &pace))
        slow_pace(&model->drive, &pace, session_now(model->session));
}

/* The first scheduled command that is no setting and no start; TIME_NEVER: nothing breaks. */
static uint64_t first_scheduled_fault(const struct model *model)
{
    uint64_t first_ns = TIME_NEVER, time_ns = TIME_NEVER;
    for (uint32_t i = 0; i < session_variants(model->session); i++) {
        const struct world *world = session_variant(model->session, i)->world;
        for (uint32_t k = 0; k < world->schedule.count; k++) {
            const struct command_packed *command = world_scheduled_at(world, k, &time_ns);
            const char *verb = command ? command_packed_word(command, 0) : "set";
            if (time_ns < first_ns && strcmp(verb, "set") != 0 && strcmp(verb, "start") != 0)
                first_ns = time_ns;
        }
    }
    return first_ns;
}

void flow_pace_vary(struct model *model)
{
    uint64_t fault_ns =
        flow_of(model)->fault[0] ? flow_of(model)->fault_ns : first_scheduled_fault(model);
    struct pace pace = {.count = 0};
    if (!pace_take(model, STEP_VARY, &pace)) {
        if (fault_ns != TIME_NEVER && fault_ns > SECOND_NS)
            pace.parts[pace.count++] = (struct pace_part){fault_ns - SECOND_NS, VARY_FAST};
        if (fault_ns != TIME_NEVER)
            pace.parts[pace.count++] = (struct pace_part){fault_ns + VARY_SLOW_NS, 1000};
        pace.parts[pace.count++] = (struct pace_part){TIME_NEVER, VARY_FAST};
    }
    slow_pace(&model->drive, &pace, 0);
}

/* Watch starts a new run, without the changes that the learner made in Try. */
static void enter_watch(struct model *model)
{
    struct pace pace;
    model->drive.playing = false;
    twins_undo(model);
    put_back(model);
    model->message[0] = 0;
    flow_of(model)->watched_with[0] = 0;
    uint64_t fault_ns = fault_time(model);
    if (session_now(model->session) > 0 || session_touched(model->session) != TIME_NEVER)
        drive_begin(model, 0);
    flow_script_start(model, fault_ns);
    if (!pace_take(model, STEP_WATCH, &pace))
        pace_by_fault(&pace, fault_ns);
    slow_pace(&model->drive, &pace, 0);
}

/* The question is about the run in the lesson's file, so what the user broke in try is undone. */
static void enter_predict(struct model *model)
{
    put_back(model);
    const struct question *question = flow_question(model);
    uint64_t touched_ns = session_touched(model->session);
    if (question && touched_ns != TIME_NEVER && touched_ns < session_now(model->session) &&
        session_first(model->session, &question->fault) != TIME_NEVER)
        drive_begin(model, touched_ns);
}

/* The world of a brief runs by itself, and that of try goes on; neither runs into the lesson's own
 * fault. */
static bool runs_at_first(const struct model *model, enum lesson_step step)
{
    const struct drive *drive = &model->drive;
    if (step == STEP_BRIEF || step == STEP_PREDICT)
        return flow_open_question(model);
    return step == STEP_TRY && drive->playing &&
           drive->halt_ns > session_now(model->session) + TRY_LEAST_NS;
}

void flow_step(struct model *model, enum lesson_step step)
{
    struct flow *flow = flow_of(model);
    bool called =
        meeting_of(model)->on && flow->step == STEP_PREDICT && !flow->by_hand && !flow->ended;
    flow_act_for(model, step);
    if ((step == STEP_EXPLAIN && flow_own_run(model)) ||
        (step != STEP_EXPLAIN && step != STEP_WORK && !flow_scene(model, step)))
        return;
    flow->step = step;
    if (step > flow->furthest)
        flow->furthest = step;
    model->screen = places[step];
    model->asking = FIELD_NONE;
    model->message[0] = model->last_command[0] = 0;
    model->scroll = 0;
    flow->by_hand = flow->looking = flow->leaving = flow->impatient = flow->explains = false;
    flow->script.running = flow->script.begun = false;
    slow_leave(&model->drive);
    slow_end_fault(&model->drive);
    drive_play(model, runs_at_first(model, step));
    switch (step) {
    case STEP_BRIEF:
    case STEP_TRY:
        pace_follow(model, step);
        break;
    case STEP_PREDICT:
        flow_ask(model);
        enter_predict(model);
        break;
    case STEP_WATCH:
        enter_watch(model);
        flow->script.call = called ? CALL_AHEAD : CALL_NONE;
        break;
    case STEP_VARY:
        model->drive.speed = SPEED_FAST;
        flow_again(model, true);
        break;
    default:
        break;
    }
    save_step(model);
    model_look(model);
}

void flow_resume(struct model *model, enum lesson_step step)
{
    if (step >= STEP_WATCH)
        fault_time(model);
    flow_step(model, step);
}

void flow_know(struct model *model)
{
    flow_of(model)->knows = true;
    flow_step(model, STEP_PREDICT);
}

void flow_skip(struct model *model)
{
    model->asking = FIELD_NONE;
    fault_time(model);
    flow_step(model, STEP_VARY);
}

static void leave_done(struct model *model)
{
    uint32_t place = place_of(model, flow_of(model)->lesson);
    model->home.done[place] = true;
    save_done(model);
    model_home(model);
    if (place + 1 < model->home.lesson_count)
        model->home.cursor = place + 1;
}

void flow_next(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (flow->step == STEP_PREDICT && flow_open_question(model)) {
        flow_ask(model);
    } else if (flow->step == STEP_WATCH && !flow->script.done) {
        flow_finish(model);
    } else if (flow->step == STEP_EXPLAIN && flow_act_after(model) != UINT32_MAX) {
        flow->act = flow_act_after(model);
        flow->ended = false;
        flow->saw[0] = 0;
        flow_step(model, STEP_PREDICT);
    } else if (flow->step == STEP_EXPLAIN && meeting_of(model)->on) { /* the rest is homework */
        meeting_sentence(model);
    } else if (flow->step == STEP_BRIEF && meeting_of(model)->on && flow_meeting_act(model)) {
        flow_step(model, STEP_PREDICT); /* Try prepares the first act */
    } else if (flow->step == STEP_WORK) {
        leave_done(model);
    } else {
        flow_step(model, flow->step + 1);
    }
}

/* The explanation shows the world as its run ended, so that run is gone through again. */
static void back_to_explain(struct model *model)
{
    flow_step(model, STEP_WATCH);
    if (flow_of(model)->step != STEP_WATCH)
        return;
    flow_of(model)->explains = true;
    flow_finish(model);
}

void flow_previous(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (flow->step == STEP_VARY && !flow->ended) {
        flow_step(model, STEP_WATCH);
    } else if (flow->step == STEP_VARY) {
        back_to_explain(model);
    } else if (flow->step == STEP_PREDICT && flow->act && flow_act_before(model) == UINT32_MAX) {
        flow_step(model, STEP_BRIEF);
    } else if (flow->step == STEP_PREDICT && flow->act) {
        flow->act = flow_act_before(model);
        flow->ended = false;
        back_to_explain(model);
    } else if (flow->step > STEP_BRIEF) {
        flow_step(model, flow->step - 1);
    } else {
        model_home(model);
    }
}
