/* A lane for each part that may be marked: what the users get while it is away, and who said so. */
#include "lab/screens/lesson/steps/marks.h"

#include <string.h>

#include "lab/session/snapshot/tracks.h"
#include "lab/tui/widgets/boxes.h"
#include "lab/tui/widgets/lanes.h"
#include "lab/output/report/spof.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"

#define AWAY_SECONDS ((int)(SPOF_SETTLE_NS / SECOND_NS)) /* the length of a lane */
#define LAST_NS      (5 * SECOND_NS)                     /* of them decide */

enum verdict { NOT_YET, AWAY_NOW, ANSWERS, NOTHING };

struct absence {
    struct piece seconds[AWAY_SECONDS];
    int count;
    enum verdict verdict;
};

/* When the run took the part away, and when it was back or the lane is full; false: it did not. */
static bool away_of(const struct stage *stage, const char *name, uint64_t *from_ns, uint64_t *to_ns)
{
    const struct model *model = stage->model;
    const char *machine = stage_machine(stage, 0, look_part(stage->looks[0], name));
    *from_ns = *to_ns = TIME_NEVER;
    for (uint32_t i = 0; i < model->news_count; i++) {
        const struct news *news = &model->news[i];
        if (news->time_ns > stage->looks[0]->now_ns || news->time_ns >= *to_ns ||
            (strcmp(news->who, name) != 0 && strcmp(news->who, machine) != 0))
            continue;
        if (*from_ns == TIME_NEVER && trace_roles(news->what) & TRACE_IS_FAULT) {
            *from_ns = news->time_ns;
            *to_ns = *from_ns + SPOF_SETTLE_NS;
        } else if (*from_ns != TIME_NEVER && news->what == TRACE_STARTED) {
            *to_ns = news->time_ns;
        }
    }
    return *from_ns != TIME_NEVER;
}

/* Fewer than half of what is due was answered in the time before `to_ns`. */
static bool gets_nothing(const struct track *answers, int64_t due, uint64_t last_ns, uint64_t to_ns)
{
    int64_t mean;
    return track_mean(answers, last_ns, to_ns, &mean) && 2 * mean < due &&
           (last_ns >= LAST_NS || stage_is_less(mean, due));
}

static void tried_take(const struct stage *stage, const char *name, struct absence *tried)
{
    const struct look *look = stage->looks[0];
    const struct part *user = stage_user(stage, 0);
    struct track answers;
    uint64_t from_ns, to_ns;
    *tried = (struct absence){.verdict = NOT_YET};
    if (!user || !track_of(look, user, 0, &answers) || !away_of(stage, name, &from_ns, &to_ns))
        return;
    int64_t due = look_number(look, user, "due");
    for (uint64_t at_ns = from_ns + SECOND_NS; at_ns <= to_ns && at_ns <= look->now_ns;
         at_ns += SECOND_NS)
        tried->seconds[tried->count++] = (struct piece){
            1, gets_nothing(&answers, due, SECOND_NS, at_ns) ? FILL_GONE : FILL_SAFE, NULL};
    tried->verdict = look->now_ns < to_ns                          ? AWAY_NOW
                     : gets_nothing(&answers, due, LAST_NS, to_ns) ? NOTHING
                                                                   : ANSWERS;
}

/* What was counted at the end stands; of a part that this run never took away, only that. */
static void counted_take(const struct stage *stage, unsigned mark, struct absence *tried)
{
    const struct flow *flow = flow_of(stage->model);
    if (!flow->counted_known[stage->now.at] || (!flow->script.done && tried->verdict <= AWAY_NOW))
        return;
    bool all = flow->counted[stage->now.at].number >> mark & 1;
    if (tried->verdict == NOT_YET)
        tried->seconds[tried->count++] =
            (struct piece){AWAY_SECONDS, all ? FILL_GONE : FILL_SAFE, NULL};
    tried->verdict = all ? NOTHING : ANSWERS;
}

/* "a, b" */
static const char *joined(struct stage *stage, const char *list, const char *name)
{
    return list ? stage_print(stage, "%s, %s", list, name) : name;
}

static const char *marked_by(struct stage *stage, unsigned mark)
{
    const struct flow *flow = flow_of(stage->model);
    const char *who = NULL;
    for (uint32_t i = 0; i < flow->people; i++)
        if (flow->guesses[stage->now.at][i].number >> mark & 1)
            who = joined(stage, who,
                         flow->people == 1 ? stage_say(stage, WORD_MY_MARK)
                                           : person_name(stage->model, i));
    return who;
}

static struct lane lane_of(struct stage *stage, const char *name, unsigned mark,
                           const struct absence *tried)
{
    static const struct {
        const char *en, *ko;
        enum style label, style;
    } says[] = {[NOT_YET] = {"", "", STYLE_DIM, STYLE_DIM},
                [AWAY_NOW] = {"off now", "꺼진 중", STYLE_SELECTED, STYLE_RISK},
                [ANSWERS] = {"answers", "응답", STYLE_PLAIN, STYLE_SAFE},
                [NOTHING] = {"nothing", "답 없음", STYLE_GONE, STYLE_GONE}};
    enum verdict verdict = tried->verdict;
    return (struct lane){
        {name, says[verdict].label},
        {tr(stage->model->language, says[verdict].en, says[verdict].ko), says[verdict].style},
        {marked_by(stage, mark), STYLE_GUESS},
        {tried->seconds, tried->count, AWAY_SECONDS, 0}};
}

/* Who marked just those. */
static const char *right_words(struct stage *stage, int64_t bits)
{
    const struct flow *flow = flow_of(stage->model);
    const char *who = NULL;
    for (uint32_t i = 0; i < flow->people; i++)
        if (flow->guesses[stage->now.at][i].number == bits)
            who = joined(stage, who, person_name(stage->model, i));
    return !who ? NULL
           : flow->people == 1
               ? tr(stage->model->language, "you were right", "맞혔습니다")
               : stage_print(stage, tr(stage->model->language, "right: %s", "%s 님이 맞힘"), who);
}

/* "2 take everything down: lb, cache" */
static struct answer answer_of(struct stage *stage, const char *const *names,
                               const struct absence *tried, unsigned count)
{
    const char *list = NULL;
    unsigned parts = 0, known = 0;
    int64_t bits = 0;
    for (unsigned i = 0; i < count; i++) {
        known += tried[i].verdict >= ANSWERS;
        if (tried[i].verdict != NOTHING)
            continue;
        list = joined(stage, list, names[i]);
        bits |= INT64_C(1) << i;
        parts++;
    }
    if (known == 0)
        return (struct answer){
            .unit = {tr(stage->model->language, "counting", "세는 중"), STYLE_RISK}};
    const char *words = stage_print(
        stage, "%s%s%s%s",
        tr(stage->model->language, parts == 1 ? "takes everything down" : "take everything down",
           "개는 혼자서 전체를 멈춤"),
        known < count ? tr(stage->model->language, " so far", " (지금까지)") : "", list ? ": " : "",
        list ? list : "");
    return (struct answer){stage_print(stage, "%u", parts),
                           {words, parts           ? STYLE_GONE
                                   : known < count ? STYLE_MOVES
                                                   : STYLE_SAFE},
                           {known < count ? NULL : right_words(stage, bits), STYLE_GUESS}};
}

/* The lanes begin with the part that the question's fault takes: a run goes on from there. */
static unsigned first_of(const struct stage *stage, const char *const *names, unsigned count)
{
    const struct command *fault = &stage->now.question->fault;
    for (unsigned i = 0; i < count && fault->count > 1; i++)
        if (strcmp(names[i], command_word(fault, 1)) == 0)
            return i;
    return 0;
}

void marks_draw(struct stage *stage, struct canvas *canvas)
{
    const char *names[LESSON_MARKS];
    struct absence tried[LESSON_MARKS];
    struct lane rows[LESSON_MARKS];
    unsigned count = flow_marks(stage->model, stage->now.at, names);
    if (stage->open) {
        draw_choice_of_marks(stage->model, canvas, 0, canvas->rows);
        return;
    }
    for (unsigned i = 0, first = first_of(stage, names, count); i < count; i++) {
        tried_take(stage, names[i], &tried[i]);
        counted_take(stage, i, &tried[i]);
        rows[(i + count - first) % count] = lane_of(stage, names[i], i, &tried[i]);
    }
    const struct answer answer = answer_of(stage, names, tried, count);
    const struct lanes lanes = {
        .rows = rows,
        .count = (int)count,
        .words_columns = 7,
        .heading = stage_print(stage,
                               tr(stage->model->language, "what users get in %d s without it",
                                  "빠진 %d초 동안 사용자는"),
                               AWAY_SECONDS)};
    bool beside = canvas->rows < canvas_digits_rows(canvas) + 2 * (int)count + 1;
    const struct box boxes[] = {
        {.across = beside, .gap = 1 + beside},
        {.rows = {canvas_digits_rows(canvas), 0, 0},
         .columns = {20, canvas->large ? 42 : 24, 0},
         .draw = answer_draw,
         .what = &answer},
        {.rows = {1, 0, 1}, .columns = {30, 44, 1}, .draw = lanes_draw, .what = &lanes}};
    boxes_draw(boxes, 3, canvas);
}
