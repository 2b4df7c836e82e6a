/* On call: a call is opened, its clock goes on, and each stage gets its screen. */
#include "lab/screens/on_call/on_call.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "lab/screens/on_call/screen.h"

#define SLICE_EVENTS 20000
#define LINES_ABOVE  16 /* alerts, graphs, the prompt */

static uint64_t now_ms(const struct model *model)
{
    return model->wall_ms ? model->wall_ms() : 0;
}

/* --- opening and closing ---------------------------------------------------------------------- */

static void offers_read(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (!call->offers)
        call->offers = calloc(ONCALL_OFFERS_MAX, sizeof *call->offers);
    if (!call->offers)
        abort();
    call->offer_count = oncall_offers(call->offers, ONCALL_OFFERS_MAX);
    for (uint32_t i = 0; i < call->offer_count; i++) {
        struct saved_call saved;
        call->played[i] = progress_calls(model->progress, call->offers[i].id, &saved, 1) > 0;
    }
    if (call->cursor >= call->offer_count)
        call->cursor = 0;
}

void on_call_list(struct model *model)
{
    model->message[0] = 0;
    on_call_of(model)->number = 0;
    offers_read(model);
    model_show(model, PLACE_CALLS);
}

void on_call_step(struct model *model, int by)
{
    struct on_call *call = on_call_of(model);
    call->number = 0;
    call->cursor = step_within(call->cursor, by, call->offer_count ? call->offer_count - 1 : 0);
}

static void truth_forget(struct on_call *call)
{
    if (call->truth)
        look_release(call->truth);
    free(call->truth);
    call->truth = NULL;
}

static void truth_take(struct on_call *call)
{
    struct world *world = oncall_retro_world(call->oncall);
    if (world && !call->truth && (call->truth = calloc(1, sizeof *call->truth)))
        look_take(call->truth, world, NULL, NULL);
}

void on_call_close(struct model *model)
{
    struct on_call *call = on_call_of(model);
    truth_forget(call);
    if (call->oncall) {
        call->group = *oncall_group(call->oncall);
        call->group.turn += call->stage == ONCALL_OVER; /* everybody moves one chair on */
    }
    oncall_close(call->oncall);
    free(call->offers);
    *call = (struct on_call){
        .cursor = call->cursor, .group = call->group, .of_meeting = call->of_meeting};
}

bool on_call_open(struct model *model, const char *name)
{
    return on_call_open_night(model, name, 0);
}

bool on_call_open_night(struct model *model, const char *name, uint64_t seed)
{
    char why[sizeof model->message];
    struct text text = TEXT(why);
    struct error error = {0};
    const struct oncall_options options = {.language = model->language, .seed = seed};
    text_clear(&text);
    struct incident *incident = oncall_find(name, model->language, &text);
    if (!incident) {
        model_tell(model, "%s", why);
        return false;
    }
    model_close_session(model);
    truth_forget(on_call_of(model));
    oncall_close(on_call_of(model)->oncall);
    on_call_of(model)->oncall = oncall_open(incident, &options, &error);
    if (!on_call_of(model)->oncall) {
        text_clear(&text);
        error_add(&text, &error, model->language);
        model_tell(model, "%s", why);
        return false;
    }
    on_call_group_find(model);
    *oncall_group(on_call_of(model)->oncall) = on_call_of(model)->group;
    on_call_of(model)->role = ONCALL_HANDS;
    on_call_of(model)->stage = ONCALL_QUIET;
    on_call_of(model)->started_ms = now_ms(model);
    model_show(model, PLACE_PHONE);
    return true;
}

bool on_call_open_at(struct model *model, uint32_t at)
{
    struct on_call *call = on_call_of(model);
    char name[sizeof call->offers->id];
    call->number = 0;
    if (at >= call->offer_count)
        return false;
    call->cursor = at;
    memcpy(name, call->offers[at].id, sizeof name);
    on_call_open(model, name);
    return true;
}

void on_call_again(struct model *model, int64_t failed)
{
    struct on_call *call = on_call_of(model);
    struct error error = {0};
    model->asking = FIELD_NONE;
    call->betting = call->counted = call->opened = false;
    call->said = 0;
    oncall_again(call->oncall, failed, &error);
    on_call_follow(model);
}

void on_call_language(struct model *model)
{
    if (on_call_of(model)->oncall)
        oncall_language(on_call_of(model)->oncall, model->language);
}

/* --- a stage and its screen ------------------------------------------------------------------- */

/* The field stays open: what is typed is never lost when the phone rings again. */
static void field_open(struct model *model)
{
    if (model->asking == FIELD_CALL)
        return;
    field_clear(&model->field);
    model->asking = FIELD_CALL;
}

static void trouble_tell(struct model *model)
{
    char words[sizeof model->message];
    struct text text = TEXT(words);
    text_clear(&text);
    error_add(&text, oncall_trouble(on_call_of(model)->oncall), model->language);
    model_home(model);
    model_tell(model, "%s", words);
}

static void stage_follow(struct model *model)
{
    struct on_call *call = on_call_of(model);
    enum oncall_stage stage = oncall_stage(call->oncall);
    if (stage == call->stage)
        return;
    call->stage = stage;
    model->redraw = true;
    switch (stage) {
    case ONCALL_QUIET:
    case ONCALL_RINGING:
        model->screen = PLACE_PHONE;
        model->asking = FIELD_NONE;
        model->scroll = 0;
        break;
    case ONCALL_WORKING:
    case ONCALL_WAITING:
    case ONCALL_ASLEEP:
    case ONCALL_PAUSED:
        model->screen = PLACE_CALL;
        field_open(model);
        break;
    case ONCALL_OVER:
        model->screen = PLACE_RETRO;
        model->scroll = 0;
        field_clear(&model->field);
        model->asking = FIELD_RETRO; /* the three lines come first */
        break;
    case ONCALL_BROKEN:
        trouble_tell(model);
        break;
    }
}

/* An answer that is longer than the room for it lies over the screen, from its start. */
static void answer_open(struct model *model, uint32_t said)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    const struct oncall_said answer = oncall_said(oncall, said - 1);
    int lines = 0;
    for (const char *c = answer.words; answer.kind == ONCALL_ANSWER && *c; c++)
        lines += *c == '\n';
    if (lines <= model->rows - LINES_ABOVE || model->overlay == OVERLAY_CHAT)
        return;
    for (uint32_t i = said; i > 0; i--) {
        const struct oncall_said typed = oncall_said(oncall, i - 1);
        if (typed.kind != ONCALL_TYPED)
            continue;
        if (typed.pasted) /* the chat's next line is not to run behind it */
            return;
        snprintf(model->last_command, sizeof model->last_command, "%s", typed.words);
        break;
    }
    snprintf(model->answer, sizeof model->answer, "%s", answer.words);
    model->overlay = OVERLAY_ANSWER;
}

void on_call_follow(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (!call->oncall)
        return;
    oncall_heard_go_on(call->oncall);
    stage_follow(model);
    uint32_t said = call->oncall ? oncall_said_count(call->oncall) : 0;
    if (said == call->said)
        return;
    call->said = said;
    if (model->screen != PLACE_CALL)
        return;
    model->scroll = 0; /* the newest is seen */
    model->message[0] = 0;
    answer_open(model, said);
}

/* --- time ------------------------------------------------------------------------------------- */

static bool is_counting(const struct on_call *call)
{
    return call->stage == ONCALL_OVER && !call->counted &&
           oncall_retro_asked(call->oncall) == ONCALL_QUESTIONS;
}

bool on_call_moves(const struct model *model)
{
    const struct on_call *call = on_call_of(model);
    if (call->number && model->screen == PLACE_CALLS)
        return true;
    return call->oncall && (call->stage < ONCALL_PAUSED || is_counting(call));
}

void on_call_time(struct model *model, uint64_t elapsed_ns)
{
    struct on_call *call = on_call_of(model);
    if (call->number && model->screen == PLACE_CALLS) { /* no second digit came */
        call->number_ns -= elapsed_ns < call->number_ns ? elapsed_ns : call->number_ns;
        if (!call->number_ns)
            on_call_open_at(model, call->number - 1);
        model->redraw = true;
        return;
    }
    if (!call->oncall || call->stage >= ONCALL_PAUSED)
        return;
    oncall_pass(call->oncall, elapsed_ns, SLICE_EVENTS);
    if (call->ahead[0] && !oncall_busy(call->oncall) && !oncall_heard_waiting(call->oncall) &&
        oncall_type(call->oncall, call->ahead)) /* its turn */
        call->ahead[0] = 0;
    on_call_follow(model);
    model->redraw = true;
}

bool on_call_work(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (!call->oncall)
        return false;
    if (call->stage != ONCALL_OVER)
        truth_forget(call);
    if (is_counting(call)) {
        truth_take(call);
        call->counted = !oncall_retro_work(call->oncall, SLICE_EVENTS);
        if (call->counted)
            oncall_keep(call->oncall, model->progress, call->started_ms, now_ms(model));
        model->redraw = true;
        return !call->counted;
    }
    if (call->stage != ONCALL_QUIET)
        return false;
    oncall_pass(call->oncall, 0, SLICE_EVENTS);
    on_call_follow(model);
    return call->oncall && call->stage == ONCALL_QUIET;
}
