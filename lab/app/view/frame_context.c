/*
 * Builds the context for drawing a frame from the model's snapshots, and formats the frame's
 * strings.
 */
#include "lab/app/view/frame_context.h"

#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/history/pre_fault_snapshot.h"
#include "lab/app/model/variants.h"
#include "lab/app/numbers/figures.h"
#include "lab/app/view/picture.h"
#include "lab/base/words/words.h"
#include "lab/tui/ui/chart.h"

/* The placeholder for `stage->picture`. A screen that draws a picture replaces it. */
static const struct picture no_picture;

void stage_init(struct stage *stage, const struct model *model)
{
    memset(stage, 0, offsetof(struct stage, amounts));
    stage->model = model;
    stage->sides = 1;
    stage->news = model->news;
    stage->news_count = model->news_count;
    stage->looks[0] = &model->look;
    stage->cases[0] = stage->cases[1] = "";
    stage->variants[0] = twins_exist(model) ? twins_focus(model) : 0;
    stage->before[0] = pre_fault_get_snapshot(
        pre_fault_of(model), twins_exist(model) && stage->variants[0] == twins_variant(model, 1));
    stage->beat = drive_moving(&model->drive) ? 1 + model->drive.beat : 0;
    stage->picture = &no_picture;
    stage->unit = figures_unit(model);
}

void stage_init_comparison(struct stage *stage)
{
    const struct model *model = stage->model;
    if (!twins_exist(model) || model->twins.large)
        return;
    stage->sides = STAGE_SIDES;
    for (unsigned side = 0; side < stage->sides; side++) {
        uint32_t variant = twins_variant(model, side);
        stage->variants[side] = variant;
        stage->before[side] = pre_fault_get_snapshot(pre_fault_of(model), side);
        stage->looks[side] = &model->twins.looks[variant];
        stage->cases[side] = session_variant(model->session, variant)->name;
    }
}

bool stage_figure(const struct stage *stage, const char *name, struct value *value)
{
    const struct model *model = stage->model;
    char qualified[LINE_BYTES];
    return model->session && !stage->recorded && !session_hidden(model->session, name) &&
           session_figure(model->session, twins_figure_name(model, name, qualified), value);
}

const char *stage_print(struct stage *stage, const char *format, ...)
{
    char *at = stage->words + stage->used;
    size_t room = sizeof stage->words - stage->used;
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(at, room, format, arguments);
    va_end(arguments);
    if (length < 0 || (size_t)length + 1 > room)
        return "";
    stage->used += (size_t)length + 1;
    return at;
}

void stage_rewind(struct stage *stage, size_t used)
{
    stage->used = used;
    while (stage->amount_count &&
           stage->amounts[stage->amount_count - 1].text >= stage->words + used)
        stage->amount_count--;
}

void stage_amount_add(struct stage *stage, const struct amount *amount)
{
    if (stage->amount_count < STAGE_AMOUNTS && amount->text[0])
        stage->amounts[stage->amount_count++] = *amount;
}

const char *stage_amount(struct stage *stage, enum style style, int64_t count, const char *en,
                         const char *ko)
{
    const char *format = tr(stage->model->language, en, ko);
    if (style == STYLE_YOU)
        return stage_print(stage, format, UI_HIDDEN);
    if (count == 1 && stage->model->language == LANGUAGE_EN && strncmp(en, "%s ", 3) == 0)
        format = stage_print(stage, "%%s %s", word_counted(LANGUAGE_EN, en + 3, count));
    struct amount amount = {.key = en,
                            .format = format,
                            .value = count > 0 ? count : 0,
                            .style = count > 0 ? style : STYLE_STRONG};
    amount.alarm = amount.style == STYLE_WARN || amount.style == STYLE_BAD;
    amount.text =
        stage_print(stage, format,
                    stage_print(stage, UI_STYLED("%s"), UI_LETTER(amount.style | STYLE_BOLD),
                                stage_count(stage, amount.value)));
    stage_amount_add(stage, &amount);
    return amount.text;
}

const struct amount *stage_amount_of(const struct stage *stage, const char *line)
{
    for (int i = stage->amount_count; line && i-- > 0;)
        if (stage->amounts[i].text == line)
            return &stage->amounts[i];
    return NULL;
}

const char *stage_translate(const struct stage *stage, const struct words *word)
{
    return model_say(stage->model, word);
}

const char *stage_count(struct stage *stage, int64_t number)
{
    char words[40];
    figures_add_count(&TEXT_CLEARED(words), number);
    return stage_print(stage, "%s", words);
}

const char *stage_value(struct stage *stage, enum unit unit, int64_t number)
{
    char words[40];
    figures_add_value(&TEXT_CLEARED(words), stage->model,
                      &(struct value){.unit = unit, .number = number});
    return stage_print(stage, "%s", words);
}

const char *stage_age(struct stage *stage, uint64_t age_ns)
{
    char words[32];
    uint64_t step_ns = age_ns >= 600 * SECOND_NS  ? 60 * SECOND_NS
                       : age_ns >= 10 * SECOND_NS ? SECOND_NS
                                                  : 100 * MS_NS;
    ui_format_time(words, sizeof words, age_ns / step_ns * step_ns, stage->model->language);
    return stage_print(stage, "%s", words);
}

/* --- Components ------------------------------------------------------------------------------- */

const struct part *stage_user(const struct stage *stage, unsigned side)
{
    return look_user(stage->looks[side]);
}

const struct part *stage_store(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *first = NULL;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (!part_keeps(part))
            continue;
        if (part->kept.acked)
            return part;
        first = first ? first : part;
    }
    return first;
}

struct writes stage_writes(const struct stage *stage, unsigned side)
{
    return writes_of_all(stage->looks[side]);
}

bool stage_is_dead(const struct stage *stage, unsigned side, const struct part *part)
{
    return stage_state(stage, side, part) != NULL;
}

const char *stage_state(const struct stage *stage, unsigned side, const struct part *part)
{
    const struct part *machine = part ? look_part_id(stage->looks[side], part->machine) : NULL;
    if (!part || (part->up && !part->paused && (!machine || machine->up)))
        return NULL;
    return machine && !machine->up ? tr(stage->model->language, "NO POWER", "전원 없음")
           : !part->up             ? tr(stage->model->language, "DOWN", "다운")
                                   : tr(stage->model->language, "FROZEN", "멈춤");
}

bool stage_has_news(const struct stage *stage, unsigned side, const struct news *news)
{
    return side < stage->sides && news->time_ns <= stage->looks[side]->now_ns &&
           (news->variant < 0 || (uint32_t)news->variant == stage->variants[side]);
}

bool stage_lost_power(const struct stage *stage, unsigned side, const struct part *part)
{
    const struct part *machine = look_part_id(stage->looks[side], part->machine);
    /* At the instant of the fault, its event has not been recorded yet. */
    if (machine && !machine->up)
        return true;
    for (uint32_t i = stage->news_count; machine && i-- > 0;) {
        const struct news *news = &stage->news[i];
        if (!stage_has_news(stage, side, news) || !(trace_roles(news->what) & TRACE_IS_FAULT))
            continue;
        return strcmp(news->who, machine->name) == 0;
    }
    return false;
}

bool stage_is_cut(const struct stage *stage, unsigned side, const struct part *a,
                  const struct part *b)
{
    const struct look *look = stage->looks[side];
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct look_call *call = &look->calls[i];
        if (call->cut && ((call->from == a->id && call->to == b->id) ||
                          (call->from == b->id && call->to == a->id)))
            return true;
    }
    return false;
}

int64_t stage_setting(const struct stage *stage, unsigned side, const struct part *part,
                      const char *parameter)
{
    int row = parameter_find(catalog[part->kind], parameter);
    int64_t number = (int64_t)look_setting(stage->looks[side], part, parameter);
    bool ms = row >= 0 && catalog[part->kind]->parameters[row].unit == UNIT_MS;
    return ms ? number * (int64_t)MS_NS : number;
}

const char *stage_machine(const struct stage *stage, unsigned side, const struct part *part)
{
    const struct part *machine = part ? look_part_id(stage->looks[side], part->machine) : NULL;
    return machine ? machine->name : "";
}

const char *stage_display_name(const struct stage *stage, const char *name)
{
    const struct part *part = look_part(stage->looks[0], name);
    bool machine = stage->picture->machines && part && part_keeps(part);
    return machine ? stage_machine(stage, 0, part) : name;
}

const char *stage_seconds(struct stage *stage, int64_t time_ns)
{
    int64_t tenths = time_ns / (int64_t)(SECOND_NS / 10);
    return stage_print(stage, "%d.%d", (int)(tenths / 10), (int)(tenths % 10));
}

int64_t stage_offered_load(const struct look *look, const struct part *user)
{
    int64_t due = look_number(look, user, "due");
    return look_number(look, user, "sent") > due ? due : look_number(look, user, "throughput");
}

bool stage_client_is_active(const struct stage *stage, unsigned side, const struct part *user)
{
    const struct look *look = stage->looks[side];
    const struct figure *due = look_figure_of(look, user, "due");
    uint64_t sent = (uint64_t)look_number(look, user, "sent");
    bool idle = due && due->known && due->value.number == 0;
    bool ended = sent >= look_setting(look, user, "count");
    return look_number(look, user, "in_flight") > 0 || (sent > 0 && !idle && !ended);
}

static bool snapshot_component_is_running(const struct look *look, const struct part *part)
{
    const struct part *machine = part ? look_part_id(look, part->machine) : NULL;
    return !part || (part->up && !part->paused && (!machine || machine->up));
}

/* Returns whether any component that the client calls is running, or true if it calls none. The
 * throughput of the last second would reveal an outage too late. */
static bool stage_has_running_target(const struct stage *stage, unsigned side,
                                     const struct part *user)
{
    const struct look *look = stage->looks[side];
    bool calls = false;
    for (uint32_t i = 0; i < look->call_count; i++) {
        if (look->calls[i].from != user->id)
            continue;
        if (snapshot_component_is_running(look, look_part_id(look, look->calls[i].to)))
            return true;
        calls = true;
    }
    return !calls;
}

bool stage_client_is_served(const struct stage *stage, unsigned side, const struct part *user)
{
    const struct look *look = stage->looks[side];
    const struct figure *throughput_figure = look_figure_of(look, user, "throughput");
    int64_t waiting = look_number(look, user, "in_flight");
    /* The throughput is hidden because the learner is guessing it. */
    if (throughput_figure && throughput_figure->hidden)
        return true;
    if (!stage_has_running_target(stage, side, user))
        return false;
    return look_number(look, user, "throughput") > 0 ||
           !stage_client_is_active(stage, side, user) ||
           look_number(look, user, "sent") == waiting; /* The first requests are still in flight. */
}
