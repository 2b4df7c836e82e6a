/* Room for what a look at a part finds, and the form around it. */
#include "lab/app/view/inside.h"

#include <stdalign.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "lab/app/figures.h"

#define ROOM_BYTES  (8u << 20) /* a table of 4,096 rows; what is not touched takes no memory */
#define FIRST_ROWS  8
#define WORLD_FROM  50 /* rows of a terminal */
#define WORDS_BYTES 80

static struct {
    alignas(max_align_t) char bytes[ROOM_BYTES];
    size_t used;
} room;

struct stage *inside_take(const struct model *model)
{
    static struct stage stage;
    stage_take(&stage, model);
    room.used = 0;
    return &stage;
}

static void *take(size_t bytes)
{
    size_t at =
        (room.used + alignof(max_align_t) - 1) / alignof(max_align_t) * alignof(max_align_t);
    if (bytes > ROOM_BYTES - at)
        return NULL;
    room.used = at + bytes;
    return room.bytes + at;
}

const char *inside_print(const char *format, ...)
{
    char *at = room.bytes + room.used;
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(at, ROOM_BYTES - room.used, format, arguments);
    va_end(arguments);
    if (length < 0 || (size_t)length >= ROOM_BYTES - room.used)
        return "";
    room.used += (size_t)length + 1;
    return at;
}

void *inside_keep(const void *what, size_t bytes)
{
    void *copy = take(bytes);
    return copy ? memcpy(copy, what, bytes) : NULL;
}

/* A list has room for a power of two; NULL: there is none for one more. */
static void *grown(void *all, int count, size_t bytes)
{
    if (count > 0 && (count < FIRST_ROWS || (count & (count - 1)) != 0))
        return all;
    void *more = take((size_t)(count ? 2 * count : FIRST_ROWS) * bytes);
    return more && count ? memcpy(more, all, (size_t)count * bytes) : more;
}

struct entry *inside_row(struct table *table)
{
    static struct table_row spare;
    struct table_row *rows = grown(table->rows, table->count, sizeof *rows);
    if (!rows)
        return spare.at;
    table->rows = rows;
    memset(&rows[table->count], 0, sizeof *rows);
    return rows[table->count++].at;
}

void inside_add(struct strip *strip, enum style style, const char *words)
{
    struct phrase *phrases = grown(strip->phrases, strip->count, sizeof *phrases);
    if (!phrases)
        return;
    strip->phrases = phrases;
    phrases[strip->count++] = (struct phrase){words, style};
}

struct entry inside_words(enum style style, const char *words)
{
    return (struct entry){.words = words, .style = style};
}

struct entry inside_meter(const struct meter *meter)
{
    return (struct entry){.draw = meter_draw, .what = inside_keep(meter, sizeof *meter)};
}

struct entry inside_strip(const struct strip *strip)
{
    return (struct entry){.draw = strip_draw, .what = inside_keep(strip, sizeof *strip)};
}

struct entry inside_cursor(bool chosen)
{
    return inside_words(STYLE_ACTION, chosen ? ">" : " ");
}

struct entry *inside_choice(struct table *table)
{
    int at = table->count;
    struct entry *row = inside_row(table);
    row[0] = inside_cursor(at == table->place);
    if (table->count > at)
        table->rows[at].spot = spot_row(at - table->place);
    return row;
}

const char *inside_below(const char *before, const char *words)
{
    return before ? inside_print("%s\n%s", before, words) : words;
}

/* --- words ------------------------------------------------------------------------------------ */

const char *inside_exact(uint64_t number)
{
    char words[WORDS_BYTES] = "";
    struct text text = TEXT(words);
    text_add_grouped(&text, number);
    return inside_print("%s", words);
}

const char *inside_duration(uint64_t time_ns)
{
    char words[WORDS_BYTES] = "";
    struct text text = TEXT(words);
    value_add_screen(&text, &(struct value){.unit = UNIT_DURATION, .number = (int64_t)time_ns});
    return inside_print("%s", words);
}

const char *inside_clock(uint64_t time_ns, unsigned decimals)
{
    char words[WORDS_BYTES] = "";
    struct text text = TEXT(words);
    clock_add(&text, time_ns, decimals);
    return inside_print("%s", words);
}

const char *inside_value(const struct model *model, const struct value *value)
{
    char words[WORDS_BYTES] = "";
    struct text text = TEXT(words);
    figures_add_value(&text, model, value);
    return inside_print("%s", words);
}

const char *inside_away(const struct model *model, const struct part *part)
{
    return !part->up      ? model_say(model, WORD_BELIEF_OFF)
           : part->paused ? model_say(model, WORD_BELIEF_PAUSED)
                          : NULL;
}

/* --- the form --------------------------------------------------------------------------------- */

struct form_box inside_answer(const struct answer *answer, const struct canvas *canvas)
{
    if (!answer->unit.words)
        return (struct form_box){0};
    return (struct form_box){answer_draw, answer, {canvas_digits_rows(canvas), 0, 0}};
}

struct section inside_answer_section(const struct answer *answer, const struct canvas *canvas)
{
    const struct form_box box = inside_answer(answer, canvas);
    return (struct section){NULL, box.draw, box.what, box.rows, BOXES_MOST - 1};
}

struct both {
    struct stage *stage;
    struct form_box own;
};

static void world_draw(struct canvas *canvas, const void *what)
{
    const struct both *both = what;
    picture_parts.draw(both->stage, 0, canvas);
}

static void both_draw(struct canvas *canvas, const void *what)
{
    const struct both *both = what;
    const struct box boxes[] = {
        {.gap = 1},
        {.rows = {both->stage->model->rows / 5, 0, 0}, .draw = world_draw, .what = both},
        {.rows = {1, 0, 1}, .draw = both->own.draw, .what = both->own.what}};
    boxes_draw(boxes, 3, canvas);
}

void inside_draw(struct stage *stage, struct form form, struct canvas *canvas)
{
    const struct both both = {stage, form.picture};
    if (canvas->rows >= WORLD_FROM)
        form.picture = (struct form_box){.draw = both_draw, .what = &both};
    form_draw(stage, &form, canvas);
}
