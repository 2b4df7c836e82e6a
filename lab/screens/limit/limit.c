/* The search for a limit on the form of the live screen: the world at the load that is tried, that
 * load as a large number, and the axis with steps and guesses. */
#include <string.h>

#include "lab/tui/widgets/scale.h"
#include "lab/tui/widgets/table.h"
#include "lab/screens/limit/findings.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/form.h"

#define HEIGHTS_ROWS 6 /* with fewer there are no columns */
#define TRIES_MOST   (LIMIT_TRIED_MAX + 3)

struct limit_seen {
    struct stage *stage;
    const struct walk *walk;
    const struct limit_result *result;
    struct phrase asked[2];
    struct answer answer;
    struct scale scale;
    struct scale_try tries[TRIES_MOST];
    struct guess_mark guesses[BETS_MOST + 1];
    struct findings findings;
};

/* --- the axis --------------------------------------------------------------------------------- */

static void try_add(struct limit_seen *seen, uint64_t load, enum fill fill)
{
    for (int i = 0; i < seen->scale.try_count; i++)
        if (seen->tries[i].at == (int64_t)load)
            return;
    if (load)
        seen->tries[seen->scale.try_count++] = (struct scale_try){
            .at = (int64_t)load, .fill = fill, .words = stage_count(seen->stage, (int64_t)load)};
}

/* A step that ended early, since requests piled up, has no p99 that would last. */
static void heights_take(struct limit_seen *seen)
{
    for (uint32_t i = 0; i < seen->walk->seen; i++) {
        const struct limit_tried *step = &seen->result->tried[i];
        bool endless = step->judged.count && step->judged.broken[0].kind == GOAL_PILES_UP;
        for (int k = 0; k < seen->scale.try_count; k++) {
            struct scale_try *try = &seen->tries[k];
            if (try->at != (int64_t)step->load || (!endless && step->judged.p99_ns <= 0))
                continue;
            try->height = endless ? SCALE_ENDLESS : step->judged.p99_ns;
            try->height_words = stage_value(seen->stage, UNIT_DURATION, step->judged.p99_ns);
            seen->scale.heights =
                tr(seen->stage->model->language, "p99 of each step;  ^ more comes than it can do",
                   "시도별 p99 지연.  ^ 처리보다 많이 들어옴");
        }
    }
}

static void tries_take(struct limit_seen *seen)
{
    const struct walk *walk = seen->walk;
    struct scale *scale = &seen->scale;
    for (uint32_t i = 0; i < walk->seen; i++) {
        int64_t load = (int64_t)seen->result->tried[i].load;
        if (seen->result->tried[i].held)
            scale->held = load > scale->held ? load : scale->held;
        else
            scale->broke = !scale->broke || load < scale->broke ? load : scale->broke;
        if (scale->broke <= scale->held) /* it was the load generator, which got more */
            scale->broke = 0;
    }
    if (walk_limit(walk)) {
        scale->held = (int64_t)seen->result->limit;
        scale->broke = (int64_t)seen->result->breaks_at;
    }
    if (!walk->begun)
        scale->held = scale->before;
    try_add(seen, walk->begun ? walk_trying(walk) : seen->result->raised.start,
            (walk->begun ? !walk_is_naming(walk) : !walk->round) ? FILL_MOVES : FILL_SAFE);
    try_add(seen, (uint64_t)scale->held, FILL_SAFE);
    try_add(seen, (uint64_t)scale->broke, FILL_WAITS);
    for (uint32_t i = 0; i < walk->seen; i++) {
        const struct limit_tried *step = &seen->result->tried[i];
        if (step->held || (int64_t)step->load > scale->held)
            try_add(seen, step->load, step->held ? FILL_SAFE : FILL_WAITS);
    }
}

/* A guess that is being typed moves along the axis. */
static void guesses_take(struct limit_seen *seen)
{
    struct stage *stage = seen->stage;
    struct bets bets = seen->walk->bets;
    uint64_t limit = walk_limit(seen->walk) ? limit_about(walk_limit(seen->walk)) : 0;
    if (stage->model->asking == FIELD_LOAD)
        bets_add(&bets, stage->model->field.text);
    for (uint32_t i = 0; i < bets.count; i++) {
        const char *name = bets.count == 1 && !bets.at[i].name[0]
                               ? tr(stage->model->language, "you", "예측")
                               : bets_name(&bets, i);
        int at = seen->scale.guess_count++;
        for (; at > 0 && seen->guesses[at - 1].at > bets.at[i].number; at--)
            seen->guesses[at] = seen->guesses[at - 1];
        seen->guesses[at] = (struct guess_mark){
            bets.at[i].number,
            stage_print(stage, "%s %s", name, stage_count(stage, bets.at[i].number)),
            !limit || bets_is_nearest(&bets, i, limit)};
    }
}

/* --- the large number ------------------------------------------------------------------------- */

/* "people" of "4,000 people": what stands beside the large number. */
static const char *beside(struct stage *stage, const char *words, const char *number)
{
    const char *at = strstr(words, number);
    if (!at)
        return words;
    const char *rest = at + strlen(number);
    return stage_print(stage, "%s", rest + strspn(rest, " "));
}

static const char *unit_words(const struct limit_seen *seen)
{
    const struct limit_raised *raised = &seen->result->raised;
    static const char *const units[][LANGUAGES] = {
        [LIMIT_REQUESTS] = {"requests a second", "건/초"},
        [LIMIT_WRITES] = {"writes a second", "건/초"},
        [LIMIT_MESSAGES] = {"messages a second", "건/초"},
        [LIMIT_PEOPLE] = {"people", "명"},
        [LIMIT_CONNECTIONS] = {"connections", "개 연결"},
        [LIMIT_EACH_SENDS] = {"messages a second each", "건/초"}};
    return raised->unit < LIMIT_OTHER ? units[raised->unit][seen->stage->model->language]
                                      : raised->key;
}

static struct answer answer_found(const struct limit_seen *seen)
{
    struct stage *stage = seen->stage;
    const struct walk *walk = seen->walk;
    const char *wall = seen->result->walls[0].words[stage->model->language];
    if (!walk_limit(walk))
        return (struct answer){.unit = {findings_answer(stage, walk), STYLE_RISK}};
    if (walk->breaks)
        return (struct answer){
            stage_count(stage, (int64_t)seen->result->breaks_at),
            {stage_print(stage,
                         tr(stage->model->language, "%s are too many: %s", "%s에서 무너집니다: %s"),
                         unit_words(seen), findings_judged(stage, walk, &seen->result->broke)),
             STYLE_RISK},
            {NULL, STYLE_PLAIN}};
    const char *words = stage_print(
        stage, tr(stage->model->language, "%s is about the limit.", "%s 정도까지 버팁니다."),
        unit_words(seen));
    if (*wall)
        words = stage_print(stage, tr(stage->model->language, "%s Then %s.", "%s 그 다음에는 %s."),
                            words, wall);
    return (struct answer){stage_count(stage, (int64_t)limit_about(walk_limit(walk))),
                           {words, STYLE_SAFE},
                           {findings_nearest(stage, walk), STYLE_GUESS}};
}

static struct answer answer_of(const struct limit_seen *seen)
{
    struct stage *stage = seen->stage;
    const struct walk *walk = seen->walk;
    uint64_t load = walk->begun ? walk_trying(walk) : seen->result->raised.start;
    if (walk_is_answered(walk))
        return answer_found(seen);
    if (walk_is_naming(walk))
        return (struct answer){
            stage_count(stage, (int64_t)load),
            {stage_print(stage,
                         tr(stage->model->language, "%s held. What ends it there?",
                            "%s까지 버텼습니다. 병목은 어디일까요?"),
                         unit_words(seen)),
             STYLE_MOVES},
            {tr(stage->model->language, "The lab raises each setting, to see which one helps.",
                "설정을 하나씩 올려 보며 찾는 중입니다."),
             STYLE_DIM}};
    const char *words = walk->begun
                            ? tr(stage->model->language, "%s: does it hold?", "%s, 버틸까요?")
                        : walk->round ? tr(stage->model->language, "%s held before the change",
                                           "%s까지 버텼습니다 (바꾸기 전)")
                                      : tr(stage->model->language, "%s now", "%s (지금)");
    const char *who =
        walk->begun ? NULL
        : walk->bets.count && walk->bets.count < BETS_MOST
            ? stage_print(stage,
                          tr(stage->model->language, "%s, what do you guess?", "%s의 예측은?"),
                          bets_name(&walk->bets, walk->bets.count))
            : tr(stage->model->language, "Where does it end? Guess first.",
                 "어디까지 될까요? 먼저 예측해 보세요.");
    return (struct answer){load ? stage_count(stage, (int64_t)load) : NULL,
                           {load ? stage_print(stage, words, unit_words(seen)) : NULL, STYLE_MOVES},
                           {who, STYLE_GUESS}};
}

static void answer_box_draw(struct canvas *canvas, const void *what)
{
    const struct limit_seen *seen = what;
    enum { ALL, NUMBER, CHART, HEIGHTS, AXIS, BOXES };
    int bar = canvas->large ? canvas->rows / 10 : 0;
    const struct box boxes[BOXES] = {[ALL] = {.gap = canvas->large},
                                     [NUMBER] = {.rows = {canvas_digits_rows(canvas), 0, 0},
                                                 .draw = answer_draw,
                                                 .what = &seen->answer},
                                     [CHART] = {.rows = {SCALE_ROWS_LEAST + bar, 0, 1}},
                                     [HEIGHTS] = {CHART, .rank = 1, .rows = {HEIGHTS_ROWS, 0, 9},
                                                  .draw = scale_heights_draw, .what = &seen->scale},
                                     [AXIS] = {CHART, .rows = {SCALE_ROWS_LEAST + bar, 0, 1},
                                               .draw = scale_draw, .what = &seen->scale}};
    boxes_draw(boxes, BOXES, canvas);
}

/* --- words above and below -------------------------------------------------------------------- */

static const char *question_of(const struct limit_seen *seen)
{
    struct stage *stage = seen->stage;
    const struct walk *walk = seen->walk;
    const char *question =
        tr(stage->model->language, "How much can it take?", "어디까지 버틸까요?");
    if (!walk->round)
        return question;
    return stage_print(stage, tr(stage->model->language, "And with %s?", "이렇게 바꾸면? %s"),
                       beside(stage, findings_changes(stage, &walk->moved), "set "));
}

static void asked_draw(struct canvas *canvas, const void *what)
{
    const struct limit_seen *seen = what;
    const struct box boxes[] = {
        {0},
        {.rows = {1, 0, 0}, .draw = shortened_draw, .what = &seen->asked[0]},
        {.rows = {1, 0, 0}, .draw = shortened_draw, .what = &seen->asked[1]}};
    boxes_draw(boxes, 3, canvas);
}

/* Long words go on in the next row; what has no room then is left out whole. */
static void findings_draw(struct canvas *canvas, const void *what)
{
    const struct findings *findings = what;
    struct box boxes[1 + 3 * FINDINGS_MOST] = {{0}};
    int labels = 0, count = 1, left = canvas->rows;
    for (int i = 0; i < findings->count; i++)
        if (canvas_width(findings->rows[i].first.words) > labels)
            labels = canvas_width(findings->rows[i].first.words);
    for (int i = 0; i < findings->count && left > 0; i++) {
        const struct pair *row = &findings->rows[i];
        int rows = canvas_wrap(row->second.words, canvas->columns - labels - 2, NULL, NULL);
        rows = rows > left || rows > 2 ? 1 : rows;
        left -= rows;
        boxes[count] = (struct box){.across = true, .gap = 2, .rows = {rows, 0, 0}};
        boxes[count + 1] =
            (struct box){count, .columns = {labels, 0, 0}, .draw = text_draw, .what = &row->first};
        boxes[count + 2] =
            (struct box){count, .columns = {1, 0, 1}, .draw = rows > 1 ? text_draw : shortened_draw,
                         .what = &row->second};
        count += 3;
    }
    boxes_draw(boxes, count, canvas);
    for (int row = 0; row < canvas->rows; row++)
        if (canvas->cells[row * canvas->columns].style == STYLE_ACTION)
            canvas_spot(canvas, row, 0, 1, canvas->columns, spot_key("1"));
}

/* "170 > 360 > 720": the limits of the walk so far. */
static const char *trail_words(const struct limit_seen *seen)
{
    enum { SHOWN = 3 };
    struct stage *stage = seen->stage;
    const struct walk *walk = seen->walk;
    const char *words = walk->round > SHOWN ? "... > " : "";
    for (uint32_t i = walk->round > SHOWN ? walk->round - SHOWN : 0; i < walk->round; i++)
        words = stage_print(stage, "%s%s > ", words,
                            stage_count(stage, (int64_t)limit_about(walk->limits[i])));
    if (!walk->round)
        return stage->model->look.title;
    return stage_print(stage, "%s%s", words,
                       walk_limit(walk) ? stage_count(stage, (int64_t)limit_about(walk_limit(walk)))
                                        : "?");
}

/* What the picture and the vitals show. */
static const char *clock_words(const struct limit_seen *seen)
{
    struct stage *stage = seen->stage;
    const struct specimen *specimen = &seen->walk->specimen;
    char when[32] = "";
    if (!specimen->looked_load)
        return tr(stage->model->language, "your world, paused", "내 세계, 일시 정지");
    clock_add(&TEXT(when), specimen->look.now_ns, 1);
    return stage_print(stage, "%s  %s", findings_load(stage, seen->walk, specimen->looked_load),
                       when);
}

static void parts_box_draw(struct canvas *canvas, const void *what)
{
    parts_draw(((const struct limit_seen *)what)->stage, 0, canvas, true);
}

static void seen_take(struct limit_seen *seen, struct stage *stage, const struct walk *walk)
{
    *seen = (struct limit_seen){.stage = stage, .walk = walk, .result = limit_result(walk->search)};
    seen->scale = (struct scale){.before = walk->round ? (int64_t)walk->limits[walk->round - 1] : 0,
                                 .tries = seen->tries,
                                 .guesses = seen->guesses};
    if (walk->specimen.looked_load) {
        stage->looks[0] = &walk->specimen.look;
        stage->before[0] = NULL;
        stage->beat = specimen_runs(&walk->specimen) ? 1 + walk->specimen.beat : 0;
    }
    seen->asked[0] = (struct phrase){question_of(seen), STYLE_STRONG};
    seen->asked[1] =
        (struct phrase){stage_print(stage, tr(stage->model->language, "Goals: %s", "목표: %s"),
                                    findings_goals(stage, walk)),
                        STYLE_DIM};
    seen->answer = answer_of(seen);
    tries_take(seen);
    heights_take(seen);
    guesses_take(seen);
    findings_take(stage, walk, &seen->findings);
}

void view_limit(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    static struct limit_seen seen;
    stage_take(&stage, model);
    seen_take(&seen, &stage, walk_of(model));
    int least =
        canvas_digits_rows(canvas) + SCALE_ROWS_LEAST + (canvas->large ? 1 + canvas->rows / 20 : 0);
    const struct form form = {.title = tr(stage.model->language, "Find the limit", "한계 찾기"),
                              .step = trail_words(&seen),
                              .clock = clock_words(&seen),
                              .asked = {asked_draw, &seen, {2, 0, 0}},
                              .picture = {parts_box_draw, &seen, {1, parts_rows(&stage), 0}},
                              .answer = {answer_box_draw, &seen, {least, 0, 1}},
                              .log = {.draw = findings_draw, .what = &seen.findings},
                              .actions = &(struct pairs){0},
                              .leads = true};
    form_draw(&stage, &form, canvas);
}
