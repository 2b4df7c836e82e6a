/* What happened, the newest first; what can be done, by digit. */
#include "lab/app/view/rows.h"

#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/panel.h"
#include "lab/app/twins.h"

/* That writes are lost is no news while a guess of it is open. */
static bool is_told(const struct stage *stage, const struct news *news)
{
    const struct part *part = look_part(stage->looks[0], news->who);
    bool starting =
        news->time_ns < 1500 * MS_NS && !news->typed && !(trace_roles(news->what) & TRACE_IS_FAULT);
    if (starting && stage->now.question) /* how its world got ready is not what is asked */
        return false;
    return (stage_has_news(stage, 0, news) || stage_has_news(stage, 1, news)) &&
           (!(trace_roles(news->what) & TRACE_IS_TOLD) || !part || !part->hides);
}

/* The same news of both cases is one row. */
static bool is_again(const struct stage *stage, uint32_t at)
{
    const struct model *model = stage->model;
    const struct news *news = &model->news[at];
    for (uint32_t i = at + 1; i < model->news_count && model->news[i].time_ns == news->time_ns; i++)
        if (model->news[i].what == news->what && strcmp(model->news[i].who, news->who) == 0 &&
            is_told(stage, &model->news[i]))
            return true;
    return false;
}

/* "left: " of what happened in one of two cases only. */
static const char *side_words(const struct stage *stage, uint32_t at)
{
    const struct model *model = stage->model;
    const struct news *news = &model->news[at];
    if (stage->sides == 1 || news->variant < 0)
        return "";
    for (uint32_t i = at; i-- > 0 && model->news[i].time_ns == news->time_ns;)
        if (model->news[i].what == news->what && model->news[i].variant != news->variant &&
            strcmp(model->news[i].who, news->who) == 0)
            return "";
    return (uint32_t)news->variant == stage->variants[0]
               ? tr(stage->model->language, "left, ", "왼쪽 ")
               : tr(stage->model->language, "right, ", "오른쪽 ");
}

/* A fault, or what is as bad without being one that anybody caused. */
static bool is_harm(const struct news *news)
{
    return (trace_roles(news->what) & TRACE_IS_FAULT) || news->what == TRACE_HEAP_FULL ||
           news->what == TRACE_LOST || news->what == TRACE_MESSAGES_LOST ||
           news->what == TRACE_LOG_CUT;
}

void rows_news(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *pairs)
{
    const struct model *model = stage->model;
    *pairs = (struct pairs){.rows = rows};
    for (uint32_t i = model->news_count; i-- > 0 && pairs->count < ROWS_MOST;) {
        const struct news *news = &model->news[i];
        char when[32], words[160];
        struct text clock = TEXT(when), event = TEXT(words);
        if (!is_told(stage, news) || is_again(stage, i))
            continue;
        text_clear(&clock);
        clock_add(&clock, news->time_ns, 1);
        drive_news_add(&event, model, news, stage_who(stage, news->whom));
        rows[pairs->count++] = (struct pair){{stage_print(stage, "%s ", when), STYLE_DIM},
                                             {stage_print(stage, "%s%s: %s", side_words(stage, i),
                                                          stage_who(stage, news->who), words),
                                              is_harm(news) ? STYLE_GONE : STYLE_PLAIN}};
    }
}

void rows_actions(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *pairs)
{
    struct panel_row items[PANEL_MAX];
    *pairs = (struct pairs){.rows = rows, .right = true};
    unsigned count = panel_rows(stage->model, items);
    for (unsigned i = 0; i < count; i++)
        rows[pairs->count++] = (struct pair){
            {items[i].words[0] || items[i].line[0] ? stage_print(stage, "%u", i + 1) : "",
             STYLE_ACTION},
            {stage_print(stage, "%s", items[i].words[0] ? items[i].words : items[i].line),
             STYLE_PLAIN}};
    rows[pairs->count++] = (struct pair){{"9", STYLE_ACTION}, {stage_say(stage, WORD_BEGIN), 0}};
}

void rows_actions_all(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *pairs)
{
    rows_actions(stage, rows, pairs);
    rows[pairs->count++] = (struct pair){
        {"&", STYLE_ACTION},
        {stage_say(stage, twins_exist(stage->model) ? WORD_KEEP_ONE : WORD_FORK), STYLE_PLAIN}};
}
