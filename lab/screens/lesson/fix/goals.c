/* The goals of Vary in words, with a bar that runs towards the limit where there is room. */
#include "lab/screens/lesson/fix/goals.h"

#include <string.h>

#include "lab/app/figures.h"
#include "lab/session/language/language.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/screens/lesson/words.h"

#define SENTENCE_COLUMNS 38
#define NOW_COLUMNS      12 /* at least, so that a growing number moves nothing */
#define STATE_COLUMNS    17
#define CASE_GAP         3

struct row {
    struct prose sentence;
    struct phrase now, wanted, state;
    struct guess_mark limit;
    struct race race; /* most 0: there is no bar */
    struct phrase cases[VARIANTS_MAX];
    int case_count;
};

/* The widest of each column. */
struct widths {
    int sentence, now, wanted;
};

static uint32_t goal_count(const struct model *model)
{
    return flow_text(model)->goal_count < LESSON_GOALS ? flow_text(model)->goal_count
                                                       : LESSON_GOALS;
}

static struct phrase state_of(struct stage *stage, const struct goal_state *goal)
{
    const struct flow *flow = flow_of(stage->model);
    char since[32];
    struct text clock = TEXT(since);
    if (goal->counting && goal->met)
        return (struct phrase){tr(stage->model->language, "not known yet", "아직 모름"),
                               STYLE_RISK};
    if (goal->known && goal->met)
        return (struct phrase){
            stage_say(stage, flow->tried && !flow->looking ? WORD_MET : WORD_HOLDS_SO_FAR),
            STYLE_SAFE};
    if (!goal->failed_ns || goal->failed_ns > stage->looks[0]->now_ns)
        return flow->tried && !flow->looking
                   ? (struct phrase){tr(stage->model->language, "not met", "미달"), STYLE_GONE}
                   : (struct phrase){stage_say(stage, WORD_NOT_MET), STYLE_RISK};
    clock_add(&clock, goal->failed_ns, 1);
    return (struct phrase){
        stage_print(stage, tr(stage->model->language, "failed at %s", "%s부터 미달"), since),
        STYLE_GONE};
}

/* "<= 30000" becomes "at most 30,000"; what is compared in another way stays as it is written. */
static const char *wanted_words(struct stage *stage, const struct goal_state *goal,
                                const char *condition, int64_t *limit)
{
    static const struct {
        const char *sign, *en, *ko;
    } ways[] = {{"<= ", "at most %s", "%s 이하"},
                {"< ", "below %s", "%s 미만"},
                {">= ", "at least %s", "%s 이상"},
                {"> ", "above %s", "%s 초과"},
                {"== ", "must be %s", "목표 %s"}};
    const char *rest = condition + strcspn(condition, " ");
    rest += strspn(rest, " ");
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        struct value value = {.unit = goal->value.unit};
        struct error error;
        char words[60];
        struct text text = TEXT(words);
        const char *shown = rest + strlen(ways[i].sign);
        if (strncmp(rest, ways[i].sign, strlen(ways[i].sign)) != 0)
            continue;
        if (!unit_is_words((enum unit)value.unit) &&
            language_number(shown, (enum unit)value.unit, &value.number, &error)) {
            text_clear(&text);
            figures_add_value(&text, stage->model, &value);
            shown = words;
            *limit = value.number;
        }
        return stage_print(stage, tr(stage->model->language, ways[i].en, ways[i].ko), shown);
    }
    return rest;
}

/* "96.8 %" of "96.892 %": cut, so that what is below a limit never looks as if it reached it. */
static const char *tenths(struct stage *stage, const char *words)
{
    size_t whole = strspn(words, "0123456789");
    if (words[whole] != '.' || !strchr(words, '%'))
        return words;
    return stage_print(stage, "%.*s %%", (int)whole + 2, words);
}

/* Of a goal that several variants must meet: each with its number. */
static void cases_take(struct stage *stage, const struct goal_state *goal, struct row *row)
{
    const struct model *model = stage->model;
    for (uint32_t i = 0; goal->known && i < VARIANTS_MAX; i++) {
        const struct goal_case *one = &goal->cases[i];
        if (!one->now[0])
            continue;
        const char *name = flow_case(model, session_variant(model->session, i)->name);
        row->cases[row->case_count++] = (struct phrase){
            stage_print(stage, "%s%s: %s", one->met ? "" : "x ", name, tenths(stage, one->now)),
            one->met                ? STYLE_SAFE
            : flow_of(model)->tried ? STYLE_GONE
                                    : STYLE_RISK};
    }
}

static void row_take(struct stage *stage, uint32_t at, struct row *row)
{
    const struct model *model = stage->model;
    const struct lesson_goal *goal = &flow_text(model)->goals[at];
    const struct goal_state *state = &flow_of(model)->goals[at];
    bool many = flow_goal_of_many(goal->condition); /* it says in how many it holds */
    bool silent = !state->known && flow_of(model)->tried && strstr(goal->condition, "latency");
    const char *now = state->known ? tenths(stage, state->now)
                      : silent     ? tr(stage->model->language, "no answer", "답 없음")
                                   : "-";
    int64_t limit = -1;
    *row = (struct row){.sentence.model = model, .state = state_of(stage, state)};
    prose_put(&row->sentence, (struct paragraph){.text = {goal->words, STYLE_STRONG}});
    row->now = (struct phrase){stage_print(stage, "%s %.*s",
                                           strstr(goal->condition, ".peak ")
                                               ? tr(stage->model->language, "at worst", "최대")
                                               : stage_say(stage, WORD_NOW),
                                           (int)(many ? strcspn(now, ",") : strlen(now)), now),
                               state->known || silent ? row->state.style : STYLE_DIM};
    row->wanted = (struct phrase){
        many ? "" : stage_print(stage, "(%s)", wanted_words(stage, state, goal->condition, &limit)),
        STYLE_DIM};
    cases_take(stage, state, row);
    if (limit < 0)
        return;
    row->limit = (struct guess_mark){limit, "", true};
    row->race = (struct race){.now = state->known && !state->counting ? state->value.number : 0,
                              .most = limit + limit / 2 + 1,
                              .fill = row->state.style == STYLE_SAFE   ? FILL_SAFE
                                      : row->state.style == STYLE_GONE ? FILL_GONE
                                                                       : FILL_WAITS,
                              .guesses = &row->limit,
                              .count = 1};
    row->race.most = row->race.now > row->race.most ? row->race.now : row->race.most;
}

static int wider(int width, const char *words)
{
    return canvas_width(words) > width ? canvas_width(words) : width;
}

static struct widths rows_take(struct stage *stage, struct row rows[LESSON_GOALS])
{
    struct widths widths = {0, NOW_COLUMNS, 0};
    for (uint32_t i = 0; i < goal_count(stage->model); i++) {
        row_take(stage, i, &rows[i]);
        widths.sentence = wider(widths.sentence, flow_text(stage->model)->goals[i].words);
        widths.now = wider(widths.now, rows[i].now.words);
        widths.wanted = wider(widths.wanted, rows[i].wanted.words);
    }
    widths.sentence = widths.sentence < SENTENCE_COLUMNS ? widths.sentence : SENTENCE_COLUMNS;
    return widths;
}

/* As many in a row as fit; returns the rows. */
static int cases_write(const struct row *row, struct canvas *canvas)
{
    int rows = row->case_count > 0;
    for (int i = 0, column = 2; i < row->case_count; i++) {
        int width = canvas_width(row->cases[i].words);
        if (i > 0 && column + width > canvas->columns) {
            column = 2;
            rows++;
        }
        canvas_write(canvas, rows - 1, column, 0, row->cases[i].style, row->cases[i].words);
        column += width + CASE_GAP;
    }
    return rows;
}

static void cases_draw(struct canvas *canvas, const void *what)
{
    cases_write(what, canvas);
}

struct line_of_goal {
    const struct row *row;
    struct widths widths;
};

static int line_rows(const struct line_of_goal *line, int columns)
{
    return prose_rows(&line->row->sentence, line->widths.sentence) +
           cases_write(line->row, &(struct canvas){.columns = columns});
}

static void goal_draw(struct canvas *canvas, const void *what)
{
    const struct line_of_goal *line = what;
    const struct row *row = line->row;
    enum { ALL, TOP, SENTENCE, NOW, WANTED, STATE, BAR, CASES, BOXES };
    const struct box boxes[BOXES] = {
        [TOP] = {.across = true,
                 .gap = 1 + canvas->large,
                 .rows = {prose_rows(&row->sentence, line->widths.sentence), 0, 0}},
        [SENTENCE] = {TOP, .columns = {line->widths.sentence, 0, 0}, .draw = prose_draw,
                      .what = &row->sentence},
        [NOW] = {TOP, .columns = {line->widths.now, 0, 0}, .draw = text_draw, .what = &row->now},
        [WANTED] = {TOP, .rank = 1, .columns = {line->widths.wanted, 0, 0}, .draw = text_draw,
                    .what = &row->wanted},
        [STATE] = {TOP, .columns = {STATE_COLUMNS, 0, 0}, .draw = text_draw, .what = &row->state},
        [BAR] = {TOP, .rank = 2, .columns = {20, 0, 1}, .draw = row->race.most ? race_draw : NULL,
                 .what = &row->race},
        [CASES] = {.rows = {0, 0, 1}, .draw = cases_draw, .what = row},
    };
    boxes_draw(boxes, BOXES, canvas);
}

int goals_rows(struct stage *stage, int columns)
{
    struct row rows[LESSON_GOALS];
    struct widths widths = rows_take(stage, rows);
    int all = 0;
    for (uint32_t i = 0; i < goal_count(stage->model); i++)
        all += line_rows(&(struct line_of_goal){&rows[i], widths}, columns);
    return all;
}

void goals_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    struct row rows[LESSON_GOALS];
    struct line_of_goal lines[LESSON_GOALS];
    struct widths widths = rows_take(stage, rows);
    int count = (int)goal_count(stage->model), used = count - 1;
    struct box boxes[1 + LESSON_GOALS] = {{0}};
    for (int i = 0; i < count; i++) {
        lines[i] = (struct line_of_goal){&rows[i], widths};
        boxes[1 + i] = (struct box){.rows = {line_rows(&lines[i], canvas->columns), 0, 0},
                                    .draw = goal_draw,
                                    .what = &lines[i]};
        used += boxes[1 + i].rows.least;
    }
    boxes[0].gap = used <= canvas->rows;
    boxes_draw(boxes, 1 + count, canvas);
}
