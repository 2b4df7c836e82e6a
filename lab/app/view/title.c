/* The first two rows: the title; the clock, how fast it goes, the last fault; the line of time. */
#include "lab/app/view/title.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/screens.h"
#include "lab/app/figures.h"
#include "lab/app/slow.h"
#include "lab/app/view/draw.h"

/* Each of two cases has its own fault at that time. */
static bool is_one_of_two(const struct stage *stage, uint32_t at)
{
    const struct news *last = &stage->model->news[at];
    while (stage->sides > 1 && at-- > 0 && stage->model->news[at].time_ns == last->time_ns) {
        const struct news *news = &stage->model->news[at];
        if (trace_roles(news->what) & TRACE_IS_FAULT && news->variant != last->variant)
            return news->what != last->what || strcmp(news->who, last->who) != 0;
    }
    return false;
}

/* "0.8 s": in tenths, unless time goes so slowly that each ms counts. */
static const char *ago_words(struct stage *stage, uint64_t ago_ns)
{
    char words[32];
    if (drive_speed(&stage->model->drive) < 200)
        return stage_value(stage, UNIT_DURATION, (int64_t)ago_ns);
    if (ago_ns >= 100 * SECOND_NS) {
        struct text text = TEXT(words);
        text_clear(&text);
        figures_add_age(&text, stage->model, ago_ns);
        return stage_print(stage, "%s", words);
    }
    return stage_print(stage, tr(stage->model->language, "%s s", "%s초"),
                       stage_seconds(stage, (int64_t)ago_ns));
}

/* "power cut, 0.8 s ago": the last fault of what is shown. */
static const char *last_fault(struct stage *stage)
{
    const struct model *model = stage->model;
    for (uint32_t i = model->news_count; i-- > 0;) {
        const struct news *news = &model->news[i];
        char words[120];
        struct text event = TEXT(words);
        bool here = stage_has_news(stage, 0, news) || stage_has_news(stage, 1, news);
        if (!here || !(trace_roles(news->what) & TRACE_IS_FAULT))
            continue;
        const char *ago = ago_words(stage, model->look.now_ns - news->time_ns);
        if (is_one_of_two(stage, i))
            return stage_print(
                stage, tr(stage->model->language, "both failed %s ago", "둘 다 장애, %s 전"), ago);
        trace_event_add(&event, news->what, stage_who(stage, news->whom), model->language);
        return stage_print(stage, tr(stage->model->language, "%s: %s, %s ago", "%s %s, %s 전"),
                           stage_who(stage, news->who), words, ago);
    }
    return "";
}

/* Why the clock does not move as people set it; NULL: it does. */
static const char *state_words(const struct stage *stage, bool leads)
{
    const struct drive *drive = &stage->model->drive;
    if (!drive_moving(drive))
        return stage_say(stage, WORD_PAUSED);
    if (leads || !(drive->seeking || drive->rushing))
        return NULL;
    return stage_say(stage, drive->seeking                 ? WORD_SEEKING
                            : drive->goal_ns == TIME_NEVER ? WORD_RUNNING_OUT
                                                           : WORD_RUSHING);
}

/* "x10"; "x1000 (x37)" where it does not come to what was asked for. */
static void speed_add(struct text *to, const struct drive *drive, bool leads)
{
    text_add(to, "   ");
    if (drive_true_speed(drive)) /* known */
        draw_speed_add(to, drive_true_speed(drive));
    if (leads || !drive_behind(drive))
        return;
    text_add(to, " (");
    draw_speed_add(to, drive_behind(drive));
    text_add(to, ")");
}

static const char *clock_words(struct stage *stage, bool leads)
{
    const struct model *model = stage->model;
    const struct drive *drive = &model->drive;
    const char *state = state_words(stage, leads);
    uint64_t now_ns = model->look.now_ns;
    unsigned decimals = drive_speed(drive) < 200 || model->screen->shows & SHOWS_PACKETS ? 3 : 1;
    char words[120];
    struct text text = TEXT(words);
    text_add(&text, state ? state : "");
    text_add(&text, state ? "  " : "");
    clock_add(&text, now_ns, decimals);
    if ((!leads || model->past.scrubbing) && now_ns < model->past.end_ns) { /* how far it was run */
        text_add(&text, " / ");
        clock_add(&text, model->past.end_ns, decimals);
    }
    if (drive_moving(drive))
        speed_add(&text, drive, leads);
    if (leads || !slow_is_on(drive, now_ns) || now_ns >= drive->slow_at_ns)
        return stage_print(stage, "%s", words);
    uint64_t left_ms = (drive->slow_at_ns - now_ns) / MS_NS;
    return stage_print(
        stage, tr(stage->model->language, "%s  fault in %u.%03u s", "%s  장애까지 %u.%03u초"),
        words, (unsigned)(left_ms / 1000), (unsigned)(left_ms % 1000));
}

/* "branch b since 00:12.0   " */
static const char *branch_words(struct stage *stage)
{
    const struct past *past = &stage->model->past;
    char when[32];
    struct text since = TEXT(when);
    if (!past->branching)
        return "";
    clock_add(&since, past->since_ns, 1);
    return stage_print(stage, "%s   ",
                       stage_print(stage, stage_say(stage, WORD_BRANCH_SINCE), past->name, when));
}

/* As many whole words as have room. */
static const char *words_within(struct stage *stage, const char *words, int columns)
{
    while (canvas_width(words) > columns && strrchr(words, ' '))
        words = stage_print(stage, "%.*s", (int)(strrchr(words, ' ') - words), words);
    return words;
}

void title_draw(struct stage *stage, const struct form *form, struct canvas *canvas)
{
    const struct model *model = stage->model;
    bool past = !form->leads || model->past.scrubbing;
    const char *file = strrchr(model->file, '/') ? strrchr(model->file, '/') + 1 : model->file;
    const char *title = form->title ? form->title : model->look.title[0] ? model->look.title : file;
    const char *step = form->step ? form->step : title == model->look.title ? file : "";
    const char *clock = form->clock ? form->clock : clock_words(stage, form->leads);
    const char *fault = form->clock ? "" : last_fault(stage);
    int end = canvas->columns - MARGIN - canvas_width(fault);
    int at = end - canvas_width(clock) - (fault[0] ? 3 : 0);
    int column =
        canvas_print(
            canvas, 0, MARGIN, at - 1, STYLE_TITLE, "%s",
            words_within(stage, stage_print(stage, "%s%s", past ? branch_words(stage) : "", title),
                         at - 1 - MARGIN)) +
        3;
    if (column + canvas_width(step) + 1 < at)
        column = canvas_write(canvas, 0, column, 0, STYLE_DIM, step) + 3;
    const char *seed = stage_print(stage, "seed %llu", (unsigned long long)model->look.seed);
    const char *told =
        stage_print(stage, "%s: %s", seed,
                    tr(stage->model->language, "same seed, same run", "같으면 결과도 같음"));
    if (canvas->large && column + canvas_width(told) + 2 < at)
        seed = told;
    if (!form->title && !form->step && column + canvas_width(seed) + 2 < at)
        canvas_write(canvas, 0, column, 0, STYLE_DIM, seed);
    canvas_write(canvas, 0, at, 0, STYLE_PLAIN, clock);
    canvas_write(canvas, 0, end, 0, STYLE_GONE, fault);
    canvas_rule(canvas, 1);
    if (past)
        draw_timeline(model, canvas, 1);
}
