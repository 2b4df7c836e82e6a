/* Home's rows in the order in which they are drawn, and the cursor on them. */
#include "lab/screens/home/cursor.h"

#include <string.h>

#include "lab/app/screens.h"
#include "lab/tui/canvas/canvas.h"

#define ROWS_MOST   (HOME_LESSONS + 3 + HOME_ENTRIES)
#define ROWS_AROUND 29 /* of a large screen: all but the list of lessons */

uint32_t home_plug(const struct model *model)
{
    const struct home *home = &model->home;
    uint32_t at = 0;
    while (at < home->lesson_count && strcmp(home->lessons[at]->id, HOME_PLUG) != 0)
        at++;
    return at;
}

bool home_is_large(const struct model *model)
{
    return model->rows >= CANVAS_LARGE_ROWS && model->columns >= CANVAS_LARGE_COLUMNS;
}

void home_listed(const struct model *model, struct listed *listed)
{
    uint32_t plug = home_plug(model);
    bool own = false; /* their heading takes a row, too */
    listed->count = 0;
    for (uint32_t i = 0; i < model->home.lesson_count; i++) {
        own = own || model->home.own[i];
        if (i != plug)
            listed->at[listed->count++] = i;
    }
    uint32_t half = (listed->count + own + 1) / 2;
    listed->asks = home_is_large(model) && (int)listed->count + own + ROWS_AROUND <= model->rows;
    listed->left = listed->asks || half > listed->count ? listed->count : half;
}

static uint32_t rows_of(const struct model *model, uint32_t rows[ROWS_MOST])
{
    struct listed listed;
    uint32_t count = 0;
    home_listed(model, &listed);
    if (home_plug(model) < model->home.lesson_count)
        rows[count++] = home_plug(model);
    for (uint32_t i = 0; i < listed.count; i++)
        rows[count++] = listed.at[i];
    for (uint32_t row = HOME_GO_ON; row <= HOME_MEETING; row++)
        if (home_has(model, row))
            rows[count++] = row;
    for (uint32_t i = 0; i < HOME_ENTRIES; i++)
        rows[count++] = model->home.lesson_count + i;
    return count;
}

/* `count`: it is not there. */
static uint32_t place_of(const uint32_t *rows, uint32_t count, uint32_t row)
{
    uint32_t at = 0;
    while (at < count && rows[at] != row)
        at++;
    return at;
}

void home_forget_digits(struct home *home)
{
    home->number = 0;
    home->pulling_ns = 0;
}

void home_step(struct model *model, int by)
{
    uint32_t rows[ROWS_MOST], count = rows_of(model, rows);
    uint32_t at = place_of(rows, count - 1, model->home.cursor);
    home_forget_digits(&model->home);
    model->home.cursor = rows[step_within(at, by, count - 1)];
}

int home_steps_to(const struct model *model, uint32_t row)
{
    uint32_t rows[ROWS_MOST], last = rows_of(model, rows) - 1;
    return (int)place_of(rows, last, row) - (int)place_of(rows, last, model->home.cursor);
}

void home_across(struct model *model, int by)
{
    struct listed listed;
    home_listed(model, &listed);
    home_forget_digits(&model->home);
    uint32_t at = place_of(listed.at, listed.count, model->home.cursor);
    if (at < listed.count && listed.left < listed.count && (at < listed.left) == (by > 0))
        model->home.cursor = listed.at[step_within(at, by * (int)listed.left, listed.count - 1)];
}

const struct lesson *home_lesson(const struct model *model)
{
    const struct home *home = &model->home;
    uint32_t at = home->cursor;
    if (at == HOME_GO_ON)
        at = home->go_on - 1;
    else if (at == HOME_REVIEW)
        at = home->review - 1;
    return at < home->lesson_count ? home->lessons[at] : NULL;
}
