/* Draws app, plug and server, a bar for each connection that waits, and the longest wait. */
#include "lab/screens/through/screen.h"
#include "lab/serve/proxy/words.h"
#include "lab/app/view/form.h"

#define SCALE_LEAST_NS (5 * THROUGH_SECOND)
#define LONG_WAIT_NS   (100 * THROUGH_MS) /* a shorter one is ordinary work */
#define WORDS_LEAST    14                 /* columns */
#define WORDS_STEP     8

struct seen {
    struct stage *stage;
    const struct plug_state *plug;
    const struct line_look *look;
};

static const char *time_words(struct stage *stage, uint64_t time_ns)
{
    struct wait_words words = wait_words(time_ns, stage->model->language);
    return stage_print(stage, "%s", words.at);
}

static const char *bytes_words(struct stage *stage, uint64_t bytes)
{
    return stage_value(stage, UNIT_BYTES, (int64_t)bytes);
}

static const char *counted(struct stage *stage, const char *en, const char *ko, uint64_t number)
{
    return stage_print(stage, tr(stage->model->language, en, ko),
                       stage_count(stage, (int64_t)number));
}

static enum style state_style(enum line_state state)
{
    return state == LINE_WELL ? STYLE_SAFE : state == LINE_SLOW ? STYLE_RISK : STYLE_GONE;
}

static const char *state_words(struct stage *stage, const struct line_look *look)
{
    const char *is = line_words(look->state)->is[stage->model->language];
    return look->state == LINE_SLOW
               ? stage_print(stage, "%s +%s", is, time_words(stage, look->delay_ns))
               : is;
}

/* --- app, plug, server ------------------------------------------------------------------------ */

struct lanes {
    struct wire requests, answers;
};

static void lanes_of_draw(struct canvas *canvas, const void *what)
{
    const struct lanes *lanes = what;
    const struct box boxes[] = {{0},
                                {.rows = {1, 0, 1}},
                                {.rows = {1, 0, 0}, .draw = wire_draw, .what = &lanes->requests},
                                {.rows = {1, 0, 0}, .draw = wire_draw, .what = &lanes->answers},
                                {.rows = {1, 0, 1}}};
    boxes_draw(boxes, 5, canvas);
}

static void tanks_take(const struct seen *seen, struct tank tanks[3])
{
    struct stage *stage = seen->stage;
    const struct line_look *look = seen->look;
    bool well = look->state == LINE_WELL;
    tanks[0] = (struct tank){
        .title = tr(stage->model->language, "your app", "내 앱"),
        .lines = {{counted(stage, "%s waiting", "대기 %s개", look->in_state[LINK_WAITS]),
                   look->longest_ns >= LONG_WAIT_NS ? STYLE_RISK : STYLE_PLAIN},
                  {counted(stage, "%s idle", "유휴 %s개", look->in_state[LINK_IDLE]), STYLE_PLAIN},
                  {counted(stage, "%s given up", "포기 %s개", look->counts.gave_up),
                   look->counts.gave_up ? STYLE_GONE : STYLE_DIM}}};
    tanks[1] = (struct tank){
        .title = tr(stage->model->language, "plug", "플러그"),
        .frame = well ? STYLE_PLAIN : state_style(look->state),
        .lines = {{state_words(stage, look), state_style(look->state)},
                  {stage_print(stage, "127.0.0.1:%u", look->port), STYLE_PLAIN},
                  {stage_print(stage, tr(stage->model->language, "holds %s", "보관 %s"),
                               bytes_words(stage, look->held)),
                   look->held && !well ? STYLE_RISK : STYLE_DIM}}};
    tanks[2] = (struct tank){
        .title = look->target->name,
        .frame = look->down ? STYLE_GONE : STYLE_PLAIN,
        .lines = {{look->down ? tr(stage->model->language, "REFUSES", "연결 거부")
                              : tr(stage->model->language, "real server", "실제 서버"),
                   look->down ? STYLE_GONE : STYLE_PLAIN},
                  {look->target->words, STYLE_PLAIN}}};
}

static void ends_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    const struct line_look *look = seen->look;
    enum line_state state = look->state;
    unsigned beat = (unsigned)(seen->plug->time_ns / (THROUGH_SECOND / BEATS_PER_SECOND));
    bool passes = state == LINE_WELL || state == LINE_SLOW, loses = state == LINE_LOSES;
    bool flows = passes && look->rate > 0;
    bool works = (loses || state == LINE_SLOW) && look->in_state[LINK_WAITS] > 0; /* the server */
    const struct lanes near = {
        {.flows = flows || works, .fails = state == LINE_CUT || state == LINE_KILLED, .beat = beat},
        {.flows = flows, .back = true, .beat = beat}};
    const struct lanes far = {
        {.flows = flows || works, .fails = passes && look->down, .beat = beat},
        {.flows = flows || works, .back = true, .fails = loses || state == LINE_CUT, .beat = beat}};
    struct tank tanks[3];
    tanks_take(seen, tanks);
    const struct box boxes[] = {{.across = true},
                                {.columns = {18, 0, 1}, .draw = tank_draw, .what = &tanks[0]},
                                {.columns = {6, 0, 2}, .draw = lanes_of_draw, .what = &near},
                                {.columns = {20, 0, 1}, .draw = tank_draw, .what = &tanks[1]},
                                {.columns = {6, 0, 2}, .draw = lanes_of_draw, .what = &far},
                                {.columns = {22, 0, 1}, .draw = tank_draw, .what = &tanks[2]}};
    boxes_draw(boxes, 6, canvas);
}

/* --- connections ------------------------------------------------------------------------------ */

static const char *link_words(struct stage *stage, const struct link_look *row)
{
    const char *format =
        row->state == LINK_IDLE ? tr(stage->model->language, "idle %s", "유휴 %s")
        : row->state == LINK_CLOSED
            ? tr(stage->model->language, "the app closed it %s ago", "%s 전에 앱이 닫음")
        : row->lost ? tr(stage->model->language, "%s, answer lost", "%s, 응답 유실")
                    : tr(stage->model->language, "waits %s", "%s 대기");
    const char *words = stage_print(stage, format, time_words(stage, row->for_ns));
    if (!row->again_ns)
        return words;
    return stage_print(stage,
                       tr(stage->model->language, "%s, retransmit in %s", "%s, %s 뒤 재전송"),
                       words, time_words(stage, row->again_ns));
}

/* All bars have one scale, which doubles when the longest reaches its end. */
struct link_row {
    const struct seen *seen;
    const struct link_look *link;
    int words_columns;
};

static void link_draw(struct canvas *canvas, const void *what)
{
    const struct link_row *row = what;
    const struct link_look *link = row->link;
    struct stage *stage = row->seen->stage;
    bool waits = link->state == LINK_WAITS;
    uint64_t most_ns = SCALE_LEAST_NS;
    while (most_ns < row->seen->look->longest_ns)
        most_ns *= 2;
    enum fill fill = !waits                        ? FILL_OVER
                     : link->lost                  ? FILL_GONE
                     : link->for_ns < LONG_WAIT_NS ? FILL_MOVES
                                                   : FILL_WAITS;
    const struct phrase from = {stage_print(stage, ":%u", link->from), STYLE_PLAIN};
    const struct phrase words = {link_words(stage, link), fill_style(fill)};
    const struct level bar = {.fill = fill,
                              .amount = waits ? (int64_t)(link->for_ns / THROUGH_MS) : 0,
                              .most = (int64_t)(most_ns / THROUGH_MS)};
    const struct phrase bytes = {
        stage_print(stage, tr(stage->model->language, "sent %s, got %s", "보냄 %s, 받음 %s"),
                    bytes_words(stage, link->sent), bytes_words(stage, link->received)),
        STYLE_DIM};
    const struct box boxes[] = {
        {.across = true, .gap = 2},
        {.columns = {6, 0, 0}, .draw = text_draw, .what = &from},
        {.columns = {row->words_columns, 0, 0}, .draw = text_draw, .what = &words},
        {.columns = {20, 0, 1}, .draw = level_draw, .what = &bar},
        {.rank = 1, .columns = {28, 0, 0}, .draw = text_draw, .what = &bytes}};
    boxes_draw(boxes, 5, canvas);
}

static void links_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    const struct line_look *look = seen->look;
    struct link_row rows[BOXES_MOST];
    uint32_t room = (uint32_t)(canvas->rows < BOXES_MOST ? canvas->rows : BOXES_MOST - 1);
    uint32_t count = look->links <= room ? look->links : room ? room - 1 : 0;
    struct box boxes[BOXES_MOST] = {{.gap = canvas->large && 2 * look->links <= room}};
    int columns = WORDS_LEAST;
    for (uint32_t i = 0; i < count; i++) {
        int width = canvas_width(link_words(seen->stage, &look->rows[i]));
        while (columns < width) /* in steps, so that the bars do not move with each digit */
            columns += WORDS_STEP;
    }
    for (uint32_t i = 0; i < count; i++) {
        rows[i] = (struct link_row){seen, &look->rows[i], columns};
        boxes[1 + i] = (struct box){.rows = {1, 0, 0}, .draw = link_draw, .what = &rows[i]};
    }
    const struct phrase rest = {
        look->links ? counted(seen->stage, "and %s more", "외 %s개", look->links - count)
                    : tr(seen->stage->model->language, "no connections", "연결 없음"),
        STYLE_DIM};
    if (count < look->links || !look->links)
        boxes[++count] = (struct box){.rows = {1, 0, 0}, .draw = text_draw, .what = &rest};
    boxes_draw(boxes, 1 + (int)count, canvas);
}

/* With several servers: each by its name and state, the chosen one marked. */
static void servers_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    const struct plug_state *plug = seen->plug;
    struct phrase names[TARGETS_MAX];
    struct box boxes[1 + TARGETS_MAX] = {{.across = true, .gap = 2}};
    for (uint32_t i = 0; i < plug->count; i++) {
        const struct line_look *look = &plug->looks[i];
        bool chosen = i == plug->chosen;
        names[i] = (struct phrase){stage_print(seen->stage, chosen ? "[%s %s]" : "%s %s",
                                               look->target->name, state_words(seen->stage, look)),
                                   chosen ? STYLE_SELECTED : state_style(look->state)};
        boxes[1 + i] = (struct box){.rank = chosen ? 0 : 1 + (int)i,
                                    .columns = {canvas_width(names[i].words), 0, 0},
                                    .draw = text_draw,
                                    .what = &names[i]};
    }
    boxes_draw(boxes, 1 + (int)plug->count, canvas);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    const struct box boxes[] = {
        {.gap = canvas->large},
        {.rows = {seen->plug->count > 1, 0, 0}, .draw = servers_draw, .what = seen},
        {.rows = {5, 0, 0}, .draw = ends_draw, .what = seen},
        {.rows = {1, 0, 1}, .draw = links_draw, .what = seen}};
    boxes_draw(boxes, 4, canvas);
}

/* --- the form --------------------------------------------------------------------------------- */

static struct answer answer_take(struct stage *stage, const struct line_look *look)
{
    unsigned long long tenths = look->longest_ns / (100 * THROUGH_MS);
    struct answer answer = {stage_print(stage, "%llu.%llu", tenths / 10, tenths % 10),
                            {tr(stage->model->language, "seconds, the longest wait for an answer",
                                "초, 가장 오래 응답을 기다린 시간"),
                             look->longest_ns >= LONG_WAIT_NS ? STYLE_RISK : STYLE_PLAIN},
                            {NULL, STYLE_PLAIN}};
    if (look->counts.gave_up)
        answer.who.words = stage_print(stage,
                                       tr(stage->model->language, "the app last gave up after %s",
                                          "앱은 지난번에 %s 만에 포기"),
                                       time_words(stage, look->counts.gave_up_ns));
    return answer;
}

static void facts_take(struct stage *stage, const struct line_look *look, struct fact *facts)
{
    const struct line_counts *counts = &look->counts;
    bool late = look->longest_ns >= LONG_WAIT_NS && look->longest_ns > counts->answer_ns;
    uint64_t latency_ns = late ? look->longest_ns : counts->answer_ns;
    facts[0] = (struct fact){
        tr(stage->model->language, "LOST", "유실"),
        {counted(stage, counts->lost == 1 ? "%s answer" : "%s answers", "응답 %s건", counts->lost),
         counts->lost ? STYLE_GONE : STYLE_DIM}};
    facts[1] =
        (struct fact){tr(stage->model->language, "LATENCY", "지연"),
                      {late ? stage_print(stage, tr(stage->model->language, "over %s", "%s 이상"),
                                          time_words(stage, latency_ns))
                       : counts->answers ? time_words(stage, latency_ns)
                                         : tr(stage->model->language, "counting", "세는 중"),
                       latency_ns >= LONG_WAIT_NS ? STYLE_RISK : STYLE_DIM}};
    facts[2] = (struct fact){tr(stage->model->language, "CAPACITY", "처리량"),
                             {counted(stage, "%s answers/s", "초당 응답 %s건", look->rate),
                              !look->rate && look->state != LINE_WELL ? STYLE_GONE : STYLE_DIM}};
}

static const char *clock_words(struct stage *stage, uint64_t time_ns)
{
    unsigned long long seconds = time_ns / THROUGH_SECOND;
    return stage_print(stage, "%02llu:%02llu", seconds / 60, seconds % 60);
}

static void log_take(const struct seen *seen, struct pair rows[PLUG_LOG])
{
    enum language language = seen->stage->model->language;
    for (uint32_t i = 0; i < seen->plug->logged; i++) {
        const struct plug_event *event = &seen->plug->log[i];
        const char *words = event->found ? line_news_words((enum line_news)event->what, language)
                                         : line_words((enum line_state)event->what)->is[language];
        rows[i] = (struct pair){
            {clock_words(seen->stage, event->time_ns), STYLE_DIM},
            {stage_print(seen->stage, "%s: %s", seen->plug->looks[event->line].target->name, words),
             i ? STYLE_DIM : STYLE_PLAIN}};
    }
}

static void actions_of(const struct seen *seen, struct pair rows[LINE_STATES])
{
    struct stage *stage = seen->stage;
    for (enum line_state state = 0; state < LINE_STATES; state++) {
        const char *does = line_words(state)->does[stage->model->language];
        if (state == LINE_SLOW)
            does = stage_print(stage, "%s +%s", does, time_words(stage, seen->look->delay_ns));
        rows[state] = (struct pair){{stage_print(stage, "%u", state + 1u), STYLE_ACTION},
                                    {does, state == seen->look->state ? STYLE_DIM : STYLE_PLAIN}};
    }
}

static const char *sentence_of(struct stage *stage, const struct line_look *look)
{
    if (look->state != LINE_WELL || look->links || look->counts.sent || look->down)
        return line_app_sees(look, stage->model->language);
    return stage_print(stage,
                       tr(stage->model->language, "Point your app at 127.0.0.1:%u instead of %s.",
                          "앱을 127.0.0.1:%u에 연결하세요 (%s 대신)."),
                       look->port, look->target->words);
}

void view_through(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    const struct plug_state *plug = plug_of(model);
    const struct line_look *look = &plug->looks[plug->chosen];
    const struct seen seen = {&stage, plug, look};
    struct pair log_rows[PLUG_LOG], action_rows[LINE_STATES];
    struct fact facts[FACTS_MOST];
    stage_take(&stage, model);
    facts_take(&stage, look, facts);
    log_take(&seen, log_rows);
    actions_of(&seen, action_rows);
    const struct answer answer = answer_take(&stage, look);
    const struct pairs log = {log_rows, (int)plug->logged, false};
    const struct pairs actions = {action_rows, LINE_STATES, true};
    const struct form form = {
        .title =
            stage_print(&stage, tr(stage.model->language, "%s behind the plug", "플러그 뒤의 %s"),
                        look->target->name),
        .clock =
            stage_print(&stage, tr(stage.model->language, "%s   %s for %llu s", "%s   %s %llu초째"),
                        clock_words(&stage, plug->looked_ns), state_words(&stage, look),
                        (unsigned long long)(look->for_ns / THROUGH_SECOND)),
        .question = sentence_of(&stage, look),
        .picture = {picture_draw, &seen, {8, 0, 1}},
        .answer = {answer_draw,
                   &answer,
                   {canvas->large ? ANSWER_ROWS_LARGE : ANSWER_ROWS_SMALL, 0, 0}},
        .facts = facts,
        .log = {.draw = pairs_draw, .what = &log},
        .actions = &actions,
        .leads = true};
    form_draw(&stage, &form, canvas);
}
