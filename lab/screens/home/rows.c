/* Home's rows: the other lessons; below the vitals what is due, and what else there is. */
#include "lab/screens/home/offer.h"

#include "lab/app/screens.h"
#include "lab/tui/widgets/table.h"
#include "lab/screens/home/cursor.h"
#include "lab/screens/home/words.h"

#define TITLE_LEAST 20 /* columns */
#define TITLE_SHORT 15
#define DUE_MOST    4 /* rows */

static struct entry mark_of(const struct model *model, uint32_t row)
{
    return (struct entry){model->home.cursor == row ? ">" : " ", .style = STYLE_ACTION};
}

static struct entry title_of(const struct model *model, uint32_t row, const char *words)
{
    return (struct entry){words, .style = model->home.cursor == row ? STYLE_SELECTED : STYLE_PLAIN};
}

/* --- lessons ---------------------------------------------------------------------------------- */

static struct table_row lesson_row(struct stage *stage, uint32_t at, bool asks)
{
    const struct model *model = stage->model;
    const struct home *home = &model->home;
    const struct lesson *lesson = home->lessons[at];
    const struct lesson_text *text = &lesson->text[model->language];
    const char *state = home->done[at]    ? stage_say(stage, WORD_DONE)
                        : home->begun[at] ? stage_say(stage, WORD_BEGUN)
                                          : "";
    return (struct table_row){
        {{stage_print(stage, "%s%2u", mark_of(model, at).words, lesson->number),
          .style = STYLE_ACTION},
         title_of(model, at, text->title),
         {state, .style = STYLE_DIM},
         {asks ? stage_print(stage, " %s", text->asks) : "", STYLE_DIM, .runs_on = true}},
        spot_row(home_steps_to(model, at))};
}

/* `rows` has room for a heading and two rows a lesson; `airy`: a blank one before each. */
static struct table column_of(struct stage *stage, const uint32_t *at, uint32_t count, bool airy,
                              bool asks, struct table_row *rows)
{
    const struct home *home = &stage->model->home;
    struct table table = {
        .columns = {[1] = {.share = {TITLE_LEAST, 0, 0}}}, .rows = rows, .tight = true};
    for (uint32_t i = 0; i < count; i++) {
        if (airy)
            rows[table.count++] = (struct table_row){0};
        if (home->own[at[i]] && (i == 0 || !home->own[at[i - 1]]))
            rows[table.count++] = (struct table_row){
                .at = {{stage_say(stage, WORD_GROUP_OWN), STYLE_STRONG, .runs_on = true}}};
        table.place = home->cursor == at[i] ? table.count : table.place;
        rows[table.count++] = lesson_row(stage, at[i], asks);
    }
    return table;
}

static struct phrase heading_of(const struct stage *stage, const struct listed *listed)
{
    const struct home *home = &stage->model->home;
    if (!home->lesson_count)
        return (struct phrase){home->trouble[0] ? home->trouble : stage_say(stage, WORD_NO_LESSONS),
                               STYLE_RISK};
    if (listed->count == home->lesson_count)
        return (struct phrase){tr(stage->model->language, "Choose a question", "질문 고르기"),
                               STYLE_STRONG};
    return (struct phrase){
        listed->count ? tr(stage->model->language, "Or another question", "다른 질문 고르기")
                      : NULL,
        STYLE_STRONG};
}

void lessons_draw(struct canvas *canvas, const void *what)
{
    static struct table_row rows[2 * HOME_LESSONS + 2];
    struct stage *stage = *(struct stage *const *)what;
    struct listed listed;
    home_listed(stage->model, &listed);
    const struct phrase heading = heading_of(stage, &listed);
    bool airy = 2 * (int)listed.left + 2 <= canvas->rows;
    const struct table left = column_of(stage, listed.at, listed.left, airy, listed.asks, rows);
    const struct table right = column_of(stage, listed.at + listed.left, listed.count - listed.left,
                                         airy, listed.asks, rows + left.count);
    bool headed = !listed.count || left.count != canvas->rows; /* else it costs the last lesson */
    enum { ALL, HEADING, COLUMNS, LEFT, RIGHT, BOXES };
    const struct box boxes[BOXES] = {
        [HEADING] = {.rows = {headed, 0, !listed.count}, .draw = text_draw, .what = &heading},
        [COLUMNS] = {.across = true, .gap = right.count > 0, .rows = {0, 0, listed.count > 0}},
        [LEFT] = {COLUMNS, .columns = {0, 0, 1}, .draw = table_draw, .what = &left},
        [RIGHT] = {COLUMNS, .columns = {0, 0, right.count > 0}, .draw = table_draw, .what = &right},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- what is due ------------------------------------------------------------------------------ */

static const char *named(struct stage *stage, uint32_t at)
{
    const struct lesson *lesson = stage->model->home.lessons[at];
    return stage_print(stage, "%u %s", lesson->number, lesson->text[stage->model->language].title);
}

static struct table_row due_row(struct stage *stage, uint32_t row, const struct words *word,
                                const char *title, const char *why, uint32_t minutes)
{
    const struct model *model = stage->model;
    const char *takes = minutes ? stage_print(stage, stage_say(stage, WORD_MINUTES), minutes) : "";
    return (struct table_row){{mark_of(model, row),
                               {stage_say(stage, word), .style = STYLE_STRONG},
                               title_of(model, row, title),
                               {stage_print(stage, " %s", why), .style = STYLE_PLAIN},
                               {takes, .style = STYLE_DIM}},
                              spot_row(home_steps_to(model, row))};
}

static struct table_row guess_row(struct stage *stage)
{
    const struct home *home = &stage->model->home;
    const char *words = stage_print(
        stage,
        tr(stage->model->language, "Your last guess, in lesson %u: %s. Counted: %s.",
           "지난 예측(%u강): %s, 실제: %s"),
        home->lessons[home->guessed - 1]->number, stage_amount_of(stage, home->guess, home->unit),
        stage_amount_of(stage, home->counted, home->unit));
    return (struct table_row){
        .at = {{" ", .style = STYLE_PLAIN}, {words, STYLE_GUESS_DIM, .runs_on = true}}};
}

/* Short where a long title needs the room. */
static const char *learnt_words(struct stage *stage)
{
    const struct home *home = &stage->model->home;
    bool tight = canvas_width(named(stage, home->review - 1)) > TITLE_SHORT ||
                 (home->go_on && canvas_width(named(stage, home->go_on - 1)) > TITLE_SHORT);
    const char *words = tight && !home_is_large(stage->model)
                            ? tr(stage->model->language, "learnt %u d ago", "배운 지 %u일")
                            : stage_say(stage, WORD_LEARNT_AGO);
    return stage_print(stage, words, home->review_days);
}

static int due_rows(struct stage *stage, struct table_row rows[DUE_MOST])
{
    const struct home *home = &stage->model->home;
    int count = 0;
    if (home->go_on) {
        uint32_t whole = home->lessons[home->go_on - 1]->minutes;
        uint32_t left = (whole * (STEP_REVIEW - home->go_on_step) + 6) / STEP_REVIEW;
        rows[count++] =
            due_row(stage, HOME_GO_ON, WORD_GO_ON_WITH, named(stage, home->go_on - 1),
                    stage_say(stage, WORDS_OF_LEFT + home->go_on_step), left ? left : 1);
    }
    if (home->review)
        rows[count++] = due_row(stage, HOME_REVIEW, WORD_REVIEW_DUE, named(stage, home->review - 1),
                                learnt_words(stage), 1);
    if (home->half_done)
        rows[count++] = due_row(stage, HOME_MEETING, WORD_MEETING,
                                stage_print(stage, stage_say(stage, WORD_QUESTION_OF),
                                            home->meeting_at, home->meeting_questions),
                                stage_say(stage, WORD_HALF_DONE), 0);
    return count;
}

/* --- what else there is ----------------------------------------------------------------------- */

static void entries_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = what;
    const uint32_t first = model->home.lesson_count;
    const struct {
        const char *key;
        const struct words *words;
        uint32_t row;
    } entries[] = {{"g", WORD_MEETING, model->home.half_done ? UINT32_MAX : HOME_MEETING},
                   {"c", WORD_ON_CALL, first + HOME_ON_CALL},
                   {"d", WORD_BRIEFS, first + HOME_BRIEFS},
                   {"s", WORD_SANDBOX, first + HOME_SANDBOX},
                   {"o", canvas->large ? WORD_OPEN_FILE : WORD_FILE_SHORT, first + HOME_FILE},
                   {"/", WORD_SEARCH, first + HOME_SEARCH}};
    int column = canvas->large;
    for (size_t i = 0; i < sizeof entries / sizeof *entries; i++) {
        const struct entry title =
            title_of(model, entries[i].row, model_say(model, entries[i].words));
        int end = canvas_print(canvas, 0, column, 0, STYLE_ACTION, "%s%s ",
                               mark_of(model, entries[i].row).words, entries[i].key);
        end = canvas_write(canvas, 0, end, 0, title.style, title.words);
        canvas_spot(canvas, 0, column, 1, end - column, spot_key(entries[i].key));
        column = end + 1 + 3 * canvas->large;
    }
}

static const char *designs_passed(struct stage *stage)
{
    char words[1024] = "";
    const struct screen *briefs = screen_named(stage->model, "briefs");
    if (briefs)
        briefs->tell(stage->model, &TEXT(words));
    return *words ? stage_print(stage, "  %s", words) : "";
}

bool due_spares_a_row(struct stage *stage)
{
    struct table_row rows[DUE_MOST];
    int guessed = stage->model->home.guessed != 0, passed = *designs_passed(stage) != 0;
    return due_rows(stage, rows) + guessed + passed + 1 < DUE_MOST;
}

void due_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    struct table_row rows[DUE_MOST];
    struct table due = {
        .columns = {[2] = {.share = {TITLE_LEAST, 0, 0}}, [4] = {.right = true, .rank = 1}},
        .rows = rows,
        .count = due_rows(stage, rows),
        .tight = true};
    if (stage->model->home.guessed && due.count + 1 < canvas->rows)
        rows[due.count++] = guess_row(stage);
    const struct phrase passed = {designs_passed(stage), STYLE_SAFE};
    enum { ALL, DUE, PASSED, APART, ENTRIES, BOXES };
    const struct box boxes[BOXES] = {
        [DUE] = {.rows = {due.count, 0, 0}, .draw = table_draw, .what = &due},
        [PASSED] = {.rank = 1,
                    .rows = {*passed.words != 0, 0, 0},
                    .draw = shortened_draw,
                    .what = &passed},
        [APART] = {.rows = {0, 1, 0}},
        [ENTRIES] = {.rows = {1, 0, 0}, .draw = entries_draw, .what = stage->model},
    };
    boxes_draw(boxes, BOXES, canvas);
}
