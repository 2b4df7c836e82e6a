/* Explain, in pages that Enter turns: the counted number with everybody's guess, its curve, one
 * lost write's life, the prose; and the picture where there is room. */
#include <string.h>

#include "lab/screens/lesson/steps/beliefs.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/steps/over_time.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/screens/lesson/steps/screen.h"

#define PICTURE_ROWS 8  /* with the three numbers below it */
#define TEXT_ROWS    20 /* a page keeps room for the picture where so many rows are left for text */

/* What stands on one page.  Paragraphs are not split. */
struct page {
    bool counted, curve;
    struct prose question, above, below; /* of the curve */
};

/* All that is said, and how far the pages have come. */
struct pages {
    struct stage *stage;
    const struct canvas *canvas;
    struct prose all;
    int next;     /* paragraph */
    int curve_at; /* before this paragraph; -1: no curve is left to show */
    int lead;     /* so many paragraphs have the first page to themselves; 0: it is filled */
};

/* Bytes of the first sentence.  A full stop in strong words or in code ends none. */
static size_t sentence_bytes(const char *words)
{
    bool marked = false;
    size_t at = 0;
    for (; words[at]; at++) {
        if (words[at] >= '\x01' && words[at] <= '\x04')
            marked = words[at] == '\x01' || words[at] == '\x03';
        if (!marked && words[at] == ' ' && at && strchr(".!?", words[at - 1]))
            break;
    }
    return at;
}

/* A group reads one sentence and the table of its guesses, and talks; the rest comes after Enter.
 */
static void lead_put(struct pages *pages)
{
    struct prose text = {.model = pages->stage->model};
    prose_put_step(&text, STEP_EXPLAIN);
    struct phrase *first = &text.rows[0].text;
    if (text.count && text.rows[0].kind == PARAGRAPH_MARKED) {
        size_t bytes = sentence_bytes(first->words);
        prose_put(&pages->all, (struct paragraph){.text = {stage_print(pages->stage, "%.*s",
                                                                       (int)bytes, first->words),
                                                           STYLE_STRONG}});
        first->words = first->words[bytes] ? first->words + bytes + 1 : NULL;
    }
    beliefs_put(pages->stage, &pages->all);
    pages->lead = pages->all.count;
    for (int i = 0; i < text.count; i++)
        prose_put(&pages->all, text.rows[i]);
    if (over_time_exists(pages->stage))
        pages->curve_at = pages->all.count;
}

static void pages_begin(struct pages *pages, struct stage *stage, const struct canvas *canvas)
{
    const struct model *model = stage->model;
    const char *life = ended_of(model)->life[model->language];
    bool present = lessons_of(model)->present; /* people explain it to each other */
    *pages = (struct pages){stage, canvas, {.model = model}, 0, -1, 0};
    if (meeting_of(model)->on && !present) {
        lead_put(pages);
    } else {
        if (!present)
            beliefs_put(stage, &pages->all);
        if (over_time_exists(stage))
            pages->curve_at = pages->all.count;
        if (present)
            return;
        prose_put_step(&pages->all, STEP_EXPLAIN);
    }
    if (life[0])
        prose_put(&pages->all, (struct paragraph){.text.words = life, .kind = PARAGRAPH_LINES});
}

static int curve_rows(const struct canvas *canvas)
{
    return OVER_TIME_ROWS + 3 * canvas->large;
}

/* Rows of a text with the blank one before it. */
static int rows_of(const struct prose *prose, const struct canvas *canvas)
{
    return prose->count ? 1 + prose_rows(prose, canvas->columns) : 0;
}

/* Code and tables stay with the sentence before them. */
static bool is_introduced(const struct prose *all, int at)
{
    return all->rows[at].kind == PARAGRAPH_LINES && all->rows[at].label.words &&
           all->rows[at - 1].kind == PARAGRAPH_MARKED;
}

/* Takes paragraphs up to `end` while they fit; an empty page takes one in any case.  Returns the
 * rows that are left. */
static int page_fill(struct pages *pages, struct prose *prose, int end, int room, bool empty)
{
    for (; pages->next < end; pages->next++) {
        prose_put(prose, pages->all.rows[pages->next]);
        if (rows_of(prose, pages->canvas) > room && !(empty && prose->count == 1)) {
            prose->count--;
            if (prose->count > empty && is_introduced(&pages->all, pages->next)) {
                prose->count--;
                pages->next--;
            }
            break;
        }
    }
    return room - rows_of(prose, pages->canvas);
}

static void page_take(struct pages *pages, struct page *page, bool first)
{
    const struct canvas *canvas = pages->canvas;
    const struct model *model = pages->stage->model;
    const struct question *question = pages->stage->now.question;
    *page = (struct page){
        first && question, false, {.model = model}, {.model = model}, {.model = model}};
    if (first || canvas->large)
        prose_put_question(&page->question, question);
    int room = canvas->rows + 1 - rows_of(&page->question, canvas);
    room -= page->counted ? 1 + guesses_told_rows(pages->stage, canvas) : 0;
    room -= room - PICTURE_ROWS - 1 >= TEXT_ROWS ? PICTURE_ROWS + 1 : 0;
    if (first && pages->lead) {
        page_fill(pages, &page->above, pages->lead, room, true);
        return;
    }
    if (pages->curve_at >= 0) {
        room = page_fill(pages, &page->above, pages->curve_at, room, !page->counted);
        bool empty = !page->counted && !page->above.count;
        page->curve = pages->next == pages->curve_at && (room > curve_rows(canvas) || empty);
        if (!page->curve)
            return;
        room -= 1 + curve_rows(canvas);
        pages->curve_at = -1;
    }
    page_fill(pages, &page->below, pages->all.count, room, !page->counted && !page->curve);
}

static void world_draw(struct canvas *canvas, const void *what)
{
    const struct box boxes[] = {{0},
                                {.rows = {1, 0, 1}, .draw = page_picture_draw, .what = what},
                                {.rows = {1, 0, 0}, .draw = page_vitals_draw, .what = what}};
    boxes_draw(boxes, 3, canvas);
}

static void page_show(struct stage *stage, const struct page *page, struct canvas *canvas)
{
    int counted = page->counted ? guesses_told_rows(stage, canvas) : 0;
    bool grows = lessons_of(stage->model)->present && canvas->large; /* into the room of the text */
    enum { ALL, QUESTION, WORLD, COUNTED, ABOVE, CURVE, BELOW, BOXES };
    struct box boxes[BOXES] = {
        [ALL] = {.gap = 1},
        [QUESTION] = page_prose(&page->question, canvas->columns, 0),
        [WORLD] = {.rank = 1,
                   .rows = {PICTURE_ROWS, canvas->large ? 16 : 10, grows},
                   .draw = world_draw,
                   .what = &stage},
        [COUNTED] = {.rows = {counted, counted ? counted + 1 : 0, grows && counted ? 9 : 0},
                     .draw = guesses_told_draw,
                     .what = &stage},
        [ABOVE] = page_prose(&page->above, canvas->columns, 0),
        [CURVE] = {.rows = {page->curve ? curve_rows(canvas) : 0, page->curve ? 12 : 0,
                            grows && page->curve},
                   .draw = over_time_draw,
                   .what = &stage},
        [BELOW] = page_prose(&page->below, canvas->columns, 0),
    };
    page_boxes_draw(boxes, BOXES, canvas);
}

static void body_draw(struct stage *stage, struct canvas *canvas)
{
    struct pages pages;
    struct page page;
    uint32_t count = 0;
    pages_begin(&pages, stage, canvas);
    for (bool more = true; more; count++) {
        page_take(&pages, &page, count == 0);
        more = pages.next < pages.all.count || pages.curve_at >= 0;
        if (count == stage->model->scroll || (!more && count < stage->model->scroll))
            page_show(stage, &page, canvas);
    }
    canvas_scrolls(canvas, (int)count, 1);
}

void view_explain(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    live_stage_take(&stage, model);
    const char *step = stage_say(&stage, WORDS_OF_STEP + STEP_EXPLAIN),
               *nearest = beliefs_nearest(&stage);
    if (flow_acts(model) > 1 && !meeting_of(model)->on)
        step = stage_print(&stage, "%s, %s", live_question_words(&stage), step);
    page_draw(&stage, (struct form){.step = step, .clock = ""}, body_draw, canvas);
    if (nearest)
        draw_status(model, canvas, STYLE_GUESS, nearest);
    if (model->scroll >= canvas->scroll_most)
        return;
    const char *pages = stage_print(&stage, stage_say(&stage, WORD_PAGE_OF), model->scroll + 1,
                                    canvas->scroll_most + 1);
    canvas_write(canvas, canvas->rows - 2, canvas->columns - MARGIN - canvas_width(pages), 0,
                 STYLE_DIM, pages);
}
