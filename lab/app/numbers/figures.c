/* Numbers as a person on a blurred screen can read them. */
#include "lab/app/numbers/figures.h"

#include <string.h>

#include "lab/app/model/guide.h"
#include "lab/session/snapshot/metric_history.h"
#include "sim/pairs.h"

/* A rate goes to and fro while it runs: only three digits mean something then.  A count stays as it
 * is: 42,300 would be more than the 42,274 at which it ends. */
static int64_t three_digits(int64_t number)
{
    int64_t unit = 1;
    while (number / unit >= 1000)
        unit *= 10;
    return (number + unit / 2) / unit * unit;
}

void figures_add_count(struct text *to, int64_t number)
{
    if (number < 0)
        text_add_i64(to, number);
    else
        text_add_grouped(to, (uint64_t)number);
}

void figures_add_beside(struct text *to, const struct model *model, const struct value *value,
                        const struct value *other)
{
    struct value shown = *value;
    if (drive_moving(&model->drive) && shown.number > 0 && shown.unit == UNIT_PER_SECOND)
        shown.number = three_digits(shown.number);
    value_add_beside(to, &shown, other);
}

void figures_add_value(struct text *to, const struct model *model, const struct value *value)
{
    static const struct value none = {.unit = UNIT_COUNT};
    figures_add_beside(to, model, value, &none);
}

/* Digits are cut, not rounded, so that a value below its limit never seems to have reached it. */
static int64_t cut_to_three_digits(int64_t number)
{
    int64_t unit = 1;
    while (number / unit >= 1000)
        unit *= 10;
    return number / unit * unit;
}

struct value figures_round_time(unsigned metric_flags, struct value value)
{
    int64_t unit = 1, digits = metric_flags & METRIC_PERCENTILE ? 100 : 1000;
    while (value.unit == UNIT_DURATION && value.number / unit >= digits)
        unit *= 10;
    value.number = (value.number + unit / 2) / unit * unit;
    return value;
}

void figures_add_result(struct text *to, const struct value *value, enum language language)
{
    int64_t number = value->number;
    if (value->unit == UNIT_PERCENT) {
        text_add_decimal(to, number / (int64_t)(PERCENT_ONE / 10), 1);
        text_add(to, "%");
    } else if (value->unit == UNIT_DURATION && (number == 0 || number >= (int64_t)SECOND_NS)) {
        text_add_decimal(to, cut_to_three_digits(number) / (int64_t)(SECOND_NS / 100), 2);
        text_add(to, tr(language, " s", "초"));
    } else if (value->unit == UNIT_DURATION && number >= (int64_t)MS_NS / 10) {
        text_add_decimal(to, cut_to_three_digits(number) / (int64_t)(MS_NS / 100), 2);
        text_add(to, " ms");
    } else {
        value_add_screen(to, value);
    }
}

void figures_add_rounded_size(struct text *to, int64_t bytes)
{
    value_add_screen(to, &(struct value){.unit = UNIT_SIZE, .number = three_digits(bytes)});
}

void figures_add_binary_size(struct text *to, int64_t bytes)
{
    const int64_t mebibyte = 1 << 20, mebibytes = (bytes + mebibyte / 2) / mebibyte;
    if (mebibytes < 1000)
        text_add_i64(to, mebibytes);
    else
        text_add_decimal(to, three_digits((mebibytes * 100 + 512) / 1024), 2);
    text_add(to, mebibytes < 1000 ? " MiB" : " GiB");
}

void figures_add(struct text *to, const struct model *model, const struct figure *figure)
{
    if (figure && figure->hidden)
        text_add(to, tr(model->language, "shown after your guess", "예측 후 공개"));
    else if (!figure || !figure->known)
        text_add(to, "-");
    else
        figures_add_value(to, model, &figure->value);
}

void figures_add_track(struct text *to, const struct model *model, const struct track *track,
                       int64_t number)
{
    figures_add_value(to, model, &(struct value){.unit = track->unit, .number = number});
    text_add(to, track->grows && track->unit == UNIT_SIZE ? "/s" : "");
}

const char *figures_unit(const struct model *model)
{
    const char *unit = model->guide ? model->guide->unit(model) : NULL;
    if (unit)
        return unit;
    return figures_users_write(&model->look) ? "writes" : "requests";
}

bool figures_users_write(const struct look *look)
{
    bool any = false;
    for (uint32_t i = 0; i < look->part_count; i++) {
        if (!part_is_user(&look->parts[i]))
            continue;
        if (look->parts[i].writes)
            return true;
        any = true;
    }
    return !any;
}

/* Returns the preset that gives the parameter its default, as stack=tomcat does, or NULL. */
static const struct preset *find_preset(const struct world *world, const struct part *part,
                                        unsigned parameter)
{
    for (const struct preset *row = catalog[part->kind]->presets; row && row->choice != 0; row++)
        if (row->sets == parameter &&
            parameter_get_configured(world, part->id, row->parameter) == row->choice)
            return row;
    return NULL;
}

void figures_add_default(struct text *to, const struct model *model, const struct part *part,
                         unsigned parameter)
{
    const struct world *world = model_world(model);
    const struct parameter *row = &catalog[part->kind]->parameters[parameter];
    const struct preset *preset = find_preset(world, part, parameter);
    if (preset)
        parameter_add(to, world, row, preset->value);
    else if (row->initial && *row->initial)
        text_add(to, row->initial);
    else
        text_add(to, "\"\"");
}

bool figures_is_default(const struct model *model, const struct part *part, unsigned parameter)
{
    struct world *world = model_world(model);
    const struct parameter *row = &catalog[part->kind]->parameters[parameter];
    const char *initial = row->initial ? row->initial : "";
    struct error error;
    uint64_t number;
    if (find_preset(world, part, parameter))
        return parameter_is_preset(world, part->id, parameter);
    if (row->unit == UNIT_TEXT)
        return strcmp(parameter_text(world, part->id, parameter), initial) == 0;
    return parameter_parse(world, row, initial, &number, &error) &&
           number == parameter_get(world, part->id, parameter);
}

/* In the words of its table; a peak and what grew since a mark are called as the metric is. */
const char *metric_words_in(const struct model *model, const struct look *look, const char *name)
{
    const struct metric_name parsed = metric_name_of(name);
    if (parsed.scope == OWNER_WORLD && parsed.form == METRIC_SINCE &&
        strcmp(parsed.name, "time") == 0)
        return tr(model->language, "elapsed time", "걸린 시간");
    const struct metric *row = metric_name_row(look, &parsed);
    return row ? tr(model->language, row->en, row->ko) : name;
}

int metric_words_short(const char *words)
{
    size_t bytes = strcspn(words, "(");
    while (bytes && words[bytes - 1] == ' ')
        bytes--;
    return (int)bytes;
}

void figures_add_metric(struct text *to, unsigned metric_flags, struct value value,
                        enum language language)
{
    value = figures_round_time(metric_flags, value);
    if (value.unit != UNIT_SIZE)
        figures_add_result(to, &value, language);
    else if (metric_flags & METRIC_HEAP)
        figures_add_binary_size(to, value.number);
    else
        figures_add_rounded_size(to, value.number);
}
