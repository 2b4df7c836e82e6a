/* On call: alerts, what is known of the parts, four graphs as they were scraped, and one prompt. */
#include "lab/tui/widgets/field.h"
#include "lab/screens/on_call/on_call.h"
#include "lab/screens/on_call/seen.h"
#include "lab/screens/on_call/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/sheet.h"
#include "lab/screens/on_call/screen.h"

/* --- graphs ----------------------------------------------------------------------------------- */

struct plot {
    const struct call_seen *seen;
    int at;
};

/* The night before stands behind this one; the marks and the minutes are in the axis. */
static void plot_draw(struct canvas *canvas, const void *what)
{
    const struct plot *plot = what;
    const struct graph_seen *graph = &plot->seen->graphs[plot->at];
    const char *words = plot->at + 1 == plot->seen->graph_count ? plot->seen->axis : "";
    int axis = canvas->rows - 1;
    curve_draw(canvas,
               &(struct curve){graph->before, SCRAPES, SCRAPES, graph->top, .fill = FILL_OVER});
    curve_draw(canvas,
               &(struct curve){graph->now, SCRAPES, SCRAPES, graph->top, .fill = graph->fill});
    if (canvas_width(words) > canvas->columns)
        words = plot->seen->minutes;
    int end = canvas->columns - canvas_width(words);
    canvas_write(canvas, axis, end, 0, STYLE_DIM, words);
    for (int i = 0; i < SCRAPES && i * canvas->columns / SCRAPES < end; i++)
        if (plot->seen->marks[i].words)
            canvas_write(canvas, axis, i * canvas->columns / SCRAPES, 0, plot->seen->marks[i].style,
                         plot->seen->marks[i].words);
}

/* Two beside each other, or four where there is room. */
static void graphs_draw(struct canvas *canvas, const void *what)
{
    const struct call_seen *seen = what;
    int across = canvas->large ? ONCALL_GRAPHS : 2, count = 1, row = 0;
    struct plot plots[ONCALL_GRAPHS];
    struct box boxes[1 + 4 * ONCALL_GRAPHS] = {{0}};
    for (int i = 0; i < seen->graph_count; i++) {
        if (i % across == 0)
            boxes[row = count++] = (struct box){.across = true, .gap = 2, .rows = {3, 0, 1}};
        int in = count++;
        plots[i] = (struct plot){seen, i};
        boxes[in] = (struct box){row, .columns = {(canvas->columns + 2) / across - 2, 0, 0}};
        boxes[count++] =
            (struct box){in, .rows = {1, 0, 0}, .draw = strip_draw, .what = &seen->graphs[i].head};
        boxes[count++] = (struct box){in, .rows = {2, 0, 1}, .draw = plot_draw, .what = &plots[i]};
    }
    boxes_draw(boxes, count, canvas);
}

/* --- what was typed and answered -------------------------------------------------------------- */

static enum style style_of(const struct oncall_said *said)
{
    switch (said->kind) {
    case ONCALL_TYPED:
        return STYLE_STRONG;
    case ONCALL_PAGED:
    case ONCALL_REFUSED:
        return STYLE_RISK;
    case ONCALL_NOTE:
    case ONCALL_HINT:
    case ONCALL_TURN:
        return STYLE_ACTION;
    case ONCALL_ANSWER:
        return STYLE_PLAIN;
    default:
        return STYLE_DIM;
    }
}

/* In a pause only the notes are seen. */
static void write_said(struct sheet *sheet, const struct model *model)
{
    const struct on_call *call = on_call_of(model);
    for (uint32_t i = 0; i < oncall_said_count(call->oncall); i++) {
        const struct oncall_said said = oncall_said(call->oncall, i);
        const char *sign = said.kind == ONCALL_TYPED  ? "> "
                           : said.kind == ONCALL_NOTE ? "# "
                                                      : NULL;
        char words[LINE_BYTES + 1024];
        if (call->stage == ONCALL_PAUSED && said.kind != ONCALL_NOTE)
            continue;
        if (sign)
            snprintf(words, sizeof words, "%s%s%s%s", said.who, said.who[0] ? " " : "", sign,
                     said.words);
        sheet_write(sheet, 0, style_of(&said), sign ? words : said.words);
    }
}

/* --- the group -------------------------------------------------------------------------------- */

/* Who does what in this minute; "": somebody plays alone. */
static const char *roles_words(const struct model *model, const char *between)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    const char *words = "";
    for (int role = 0; role < ONCALL_PEOPLE && *oncall_role_person(oncall, ONCALL_READS); role++)
        words = inside_print("%s%s%s: %s", words, role ? between : "",
                             oncall_role_person(oncall, (enum oncall_role)role),
                             oncall_role_words(oncall, (enum oncall_role)role));
    return words;
}

/* The bets on the change that waits, and how many lines wait behind it. */
static const char *waiting_words(const struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    const struct oncall_bet *bets;
    uint32_t count = oncall_bets_open(oncall, &bets), lines = oncall_heard_waiting(oncall);
    const char *words = count ? tr(model->language, "bets: ", "예측: ") : "";
    for (uint32_t i = 0; i < count; i++)
        words =
            inside_print("%s%s %u    ", words,
                         bets[i].who[0] ? bets[i].who : tr(model->language, "keyboard", "키보드"),
                         bets[i].graph);
    if (!count && oncall_bet_graphs(oncall) && *oncall_role_person(oncall, ONCALL_READS))
        words = tr(model->language, "Write your number into the chat, and paste it here.    ",
                   "번호를 채팅에 쓰고 여기에 붙여 넣으세요.    ");
    if (!lines)
        return words;
    return inside_print(tr(model->language, "%spasted lines that wait: %u", "%s기다리는 줄 %u개"),
                        words, lines);
}

static int rows_of(const struct phrase *phrase, const struct canvas *canvas)
{
    return phrase->words[0] ? canvas_wrap(phrase->words, canvas->columns, NULL, NULL) : 0;
}

/* --- the whole -------------------------------------------------------------------------------- */

static void covered_draw(struct canvas *canvas, const void *what)
{
    const struct call_seen *seen = what;
    text_draw(canvas, &(struct phrase){stage_say(seen->stage, WORD_CALL_COVERED), STYLE_STRONG});
}

/* What the monitor shows, and what was found out.  A small terminal keeps its rows for the answers.
 */
static void monitor_draw(struct canvas *canvas, const void *what)
{
    const struct call_seen *seen = what;
    bool large = canvas->large;
    const struct nodes nodes = {&seen->known.graph, seen->known.nodes,
                                tr(seen->stage->model->language, "%u parts", "부품 %u개"), "",
                                .unknown = true};
    const struct section sections[] = {
        {.draw = table_draw, .what = &seen->alerts, .rows = {3, 3 + large, 0}},
        {.draw = nodes_draw,
         .what = &nodes,
         .rows = {large ? 6 : 0, large ? canvas->rows : 0, 0},
         .rank = 1},
        {.draw = graphs_draw, .what = seen, .rows = {6, large ? canvas->rows / 3 : 8, 0}},
        {.draw = facts_draw, .what = seen->vitals, .rows = {1, 0, 0}},
    };
    sections_draw(sections, sizeof sections / sizeof *sections, canvas);
}

static void call_draw(struct canvas *canvas, const void *what)
{
    const struct call_seen *seen = what;
    const struct model *model = seen->stage->model;
    const struct oncall *oncall = on_call_of(model)->oncall;
    const struct scrolled said = {write_said, model, (int)model->scroll, true, .low = true};
    const struct phrase rule = {0}, question = {oncall_question(oncall), STYLE_RISK};
    const struct typed typed = {oncall_busy(oncall) ? "..."
                                                    : inside_print("%s>", oncall_host(oncall)),
                                model->field.text, model->field.cursor};
    int asked = canvas_wrap(question.words, canvas->columns, NULL, NULL);
    int monitor = canvas->large ? canvas->rows * 5 / 8 : canvas->rows > 20 ? 12 : 10;
    /* A small terminal has the question in place of the roles. */
    bool room = canvas->large || !question.words[0];
    const struct phrase roles = {room ? roles_words(model, canvas->large ? "\n" : "  |  ") : "",
                                 STYLE_ACTION};
    const struct phrase waiting = {waiting_words(model), STYLE_ACTION};
    if (canvas->large)
        monitor -= rows_of(&roles, canvas);
    bool paused = on_call_of(model)->stage == ONCALL_PAUSED;
    const struct box boxes[] = {
        {0},
        {.rows = {rows_of(&roles, canvas), 0, 0}, .draw = text_draw, .what = &roles},
        {.rows = {paused ? 2 : monitor, 0, 0},
         .draw = paused ? covered_draw : monitor_draw,
         .what = seen},
        {.rows = {1, 0, 0}, .draw = heading_draw, .what = &rule},
        {.rows = {1, 0, 1}, .draw = scrolled_draw, .what = &said},
        {.rows = {asked, 0, 0}, .draw = text_draw, .what = &question},
        {.rows = {rows_of(&waiting, canvas), 0, 0}, .draw = text_draw, .what = &waiting},
        {.rows = {1, 0, 0}, .draw = typed_draw, .what = &typed},
    };
    boxes_draw(boxes, sizeof boxes / sizeof *boxes, canvas);
}

void view_call(const struct model *model, struct canvas *canvas)
{
    static struct call_seen seen; /* large, and drawing is one at a time */
    call_look(model, &seen);
    draw_call_frame(model, canvas);
    sheet_body(canvas, true, call_draw, &seen);
}
