/* A pasted chat before it is taken: each line with its writer, and what becomes of it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/chat_step.h"
#include "lab/tui/widgets/table.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/view.h"

#define KEYS_MOST (2 * (CHAT_PEOPLE + 4))

struct keys_shown {
    struct phrase phrases[KEYS_MOST];
    char words[KEYS_MOST][CHAT_NAME_BYTES + 16];
    struct strip strip;
};

static void key_add(struct keys_shown *keys, const char *key, const char *words)
{
    int at = keys->strip.count++;
    snprintf(keys->words[at], sizeof keys->words[at], "%s %s  ", key, words);
    keys->phrases[at] = (struct phrase){keys->words[at], STYLE_ACTION};
    keys->strip.phrases = keys->phrases;
}

static void keys_take(const struct model *model, uint32_t taken, struct keys_shown *keys)
{
    static const char *const digits[CHAT_PEOPLE] = {"1", "2", "3", "4"};
    const struct chat_step *step = chat_step_of(model);
    bool other_name = false;
    for (uint32_t i = 0; step->unknown[0] && i < step->people_count; i++)
        key_add(keys, i == 0 && step->likely ? "Enter" : digits[i],
                step->people[step->offered[i]][0]
                    ? step->people[step->offered[i]]
                    : tr(model->language, "somebody else", "다른 사람"));
    for (uint32_t i = 0; i < step->chat.count; i++) {
        const char *name = step->chat.lines[i].name;
        other_name |= name[0] && chat_step_remembers(model, name);
    }
    if (step->unknown[0])
        key_add(keys, "0", tr(model->language, "ignore", "무시"));
    else if (taken)
        key_add(keys, "Enter", tr(model->language, "take it", "가져오기"));
    key_add(keys, "Esc", tr(model->language, "drop it", "버리기"));
    if (other_name && !step->unknown[0])
        key_add(keys, "n", tr(model->language, "ask the names again", "이름 다시 고르기"));
}

/* What is taken stands first. */
static uint32_t rows_take(const struct model *model, struct table *table)
{
    static const char *const places[CHAT_PEOPLE] = {"1.", "2.", "3.", "4."};
    const struct chat_step *step = chat_step_of(model);
    uint32_t taken = 0;
    for (uint32_t i = 0; i < 2 * step->chat.count; i++) {
        const struct chat_said *said = &step->said[i % step->chat.count];
        if (said->taken != (i < step->chat.count))
            continue;
        enum style style = said->taken ? STYLE_STRONG : STYLE_DIM;
        struct entry *at = table->rows[table->count++].at;
        at[0].words =
            said->taken ? tr(model->language, "take", "가져옴") : tr(model->language, "skip", "뺌");
        at[0].style = said->taken ? STYLE_SAFE : STYLE_DIM;
        at[1] = (struct entry){.words = said->name[0] || said->person < 0 ? said->name
                                                                          : places[said->person],
                               .style = style};
        at[2] = (struct entry){.words = said->text, .style = said->taken ? STYLE_PLAIN : STYLE_DIM};
        at[3] = (struct entry){.words = said->shown, .style = style};
        taken += said->taken;
    }
    return taken;
}

static void rule_draw(struct canvas *canvas, const void *what)
{
    (void)what;
    canvas_rule(canvas, 0);
}

void view_chat(const struct model *model, struct canvas *canvas)
{
    const struct chat_step *step = chat_step_of(model);
    struct keys_shown keys = {0};
    char title[160], asks[CHAT_NAME_BYTES + 160] = "";
    struct table table = {
        .columns = {{0}, {.share = {8, 0, 0}}, {.share = {16, 0, 0}}, {.share = {24, 0, 1}}},
        .rows = calloc(step->chat.count, sizeof *table.rows),
        .moves = TABLE_SCROLLS,
        .place = (int)model->scroll};
    if (!table.rows)
        return;
    uint32_t taken = rows_take(model, &table);
    keys_take(model, taken, &keys);
    snprintf(title, sizeof title,
             tr(model->language, "From the chat: %u to take, %u left out",
                "채팅에서 가져올 줄 %u개, 뺀 줄 %u개"),
             taken, step->chat.count - taken);
    if (step->unknown[0])
        snprintf(asks, sizeof asks,
                 tr(model->language, "Who is %s? Choose below; the lab remembers it.",
                    "%s 님은 누구인가요? 아래에서 한 번 고르면 기억합니다."),
                 step->unknown);
    const struct phrase head = {title, STYLE_TITLE}, question = {asks, STYLE_STRONG};
    enum { ALL, LEFT, PAGE, TITLE, RULE, LINES, ASKS, SPARE, FOOT, KEYS, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [LEFT] = {.columns = {MARGIN, 0, 0}},
        [PAGE] = {.columns = {1, 0, 1}},
        [TITLE] = {PAGE, .rows = {1, 0, 0}, .draw = text_draw, .what = &head},
        [RULE] = {PAGE, .rows = {1, 0, 0}, .draw = rule_draw},
        [LINES] = {PAGE, .rows = {1, (int)step->chat.count + 1, 0}, .draw = table_draw,
                   .what = &table},
        [ASKS] = {PAGE, .rows = {1, 0, 0}, .draw = text_draw, .what = &question},
        [SPARE] = {PAGE, .rows = {0, 0, 1}},
        [FOOT] = {PAGE, .rows = {1, 0, 0}, .draw = rule_draw},
        [KEYS] = {PAGE, .rows = {strip_rows(&keys.strip, canvas->columns - MARGIN), 0, 0},
                  .draw = strip_draw, .what = &keys.strip}};
    boxes_draw(boxes, BOXES, canvas);
    free(table.rows);
}
