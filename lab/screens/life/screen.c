/* The key that asks for a write, and counts its life. */
#include "lab/screens/life/screen.h"

#include <stdio.h>

#include "lab/app/drive.h"
#include "lab/app/guide.h"
#include "lab/app/keys.h"
#include "lab/app/twins.h"
#include "lab/output/report/life.h"
#include "lab/screens/life/words.h"
#include "sim/ledger/ledger.h"

/* The last write that a client was told OK for is what one wants to follow first. */
static uint64_t last_acked(const struct world *world)
{
    struct ledger_life life;
    for (uint64_t write = world->writes; write > 0; write--)
        if (ledger_of(world, write, &life) && life.outcome == LEDGER_ACKED)
            return write;
    return world->writes;
}

static void open_life(struct model *model, uint64_t write)
{
    struct text to = TEXT(model->life);
    struct error error = {0};
    if (!session_life(model->session, twins_focus(model), write, &to, &error)) {
        struct text why = TEXT(model->message);
        error_add(&why, &error, model->language);
        return;
    }
    model->life_write = write;
    if (model->screen != PLACE_LIFE)
        model_show(model, PLACE_LIFE);
}

static void open_typed(struct model *model)
{
    int64_t write = 0;
    model->asking = FIELD_NONE;
    if (lesson_guess_number(model->field.text, &write) && write > 0)
        open_life(model, (uint64_t)write);
    else
        model_tell(model, "%s", model_say(model, WORD_NO_SUCH_WRITE));
}

static void ask_for_write(struct model *model)
{
    drive_play(model, false);
    if (guide_asks(model)) { /* it says that it is hidden; no number is asked for first */
        open_life(model, 1);
        return;
    }
    char number[24] = "";
    uint64_t write = model->life_write ? model->life_write : last_acked(model_world(model));
    if (write)
        snprintf(number, sizeof number, "%llu", (unsigned long long)write);
    model->asking = FIELD_WRITE;
    field_set(&model->field, number);
}

/* Only a life that was looked at is counted again: that takes long. */
static void say_again(struct model *model)
{
    struct text to = TEXT(model->life);
    struct error error;
    if (model->session && model->life[0])
        session_life(model->session, 0, model->life_write, &to, &error);
}

static void forget(struct model *model)
{
    model->life_write = 0;
    model->life[0] = 0;
}

static const struct action write_keys[] = {
    {"Enter", ON_LINE, {"do it", "실행"}, .call = open_typed},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = keys_leave_field},
    {0}};

const struct screen write_field = {
    .keys = write_keys, .stands = FIELD_IN_PROMPT, .label = {"number of the write", "쓰기 번호"}};

static const struct action keys[] = {
    {.also = list_keys},
    {.also = page_keys},
    {.also = prompt_keys},
    {"t", ON_LINE, {"life of a write", "쓰기 한 건 추적"}, .call = ask_for_write},
    {0}};
static const struct action offers[] = {{"t",
                                        IF_ROOM,
                                        {"life of a write", "쓰기 한 건 추적"},
                                        .call = ask_for_write,
                                        .on = SHOWS_CLOCK},
                                       {0}};
static const struct listener listener = {.closed = forget, .language = say_again};

const struct screen life_screen = {.name = "life",
                                   .help = {"What happened to one write", "쓰기 하나의 일생"},
                                   .shows = SHOWS_DETAIL | SHOWS_WORK,
                                   .back = TO_BELOW,
                                   .draw = view_life,
                                   .keys = keys,
                                   .offers = offers,
                                   .step = scroll_step,
                                   .open = open_life,
                                   .listener = &listener};
