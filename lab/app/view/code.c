/* Lays out and draws the code view. */
#include "lab/app/view/code.h"

#include <string.h>

#include "lab/app/view/status_bar.h"
#include "sim/ledger/anomalies.h"

enum {
    NUMBER_COLUMNS = 3,
    SPRING_COLUMNS = 16,
    MEAN_COLUMNS = 9,
    COUNT_COLUMNS = 5,          /* A count alone, with the gap before it. */
    REQUEST_LABEL_COLUMNS = 23, /* A count, a dot and the reason. */
    REQUEST_COLUMNS = 40, /* A wider column would only move the mean time further from its line. */
    REASON_COLUMNS = 11,
    MAX_DOTS = 8,
    MAX_NOUNS = 8
};

static const char *code_translate(const struct frame_context *frame, const char *en, const char *ko)
{
    return tr(frame->model->language, en, ko);
}

/* --- Rows ------------------------------------------------------------------------------------- */

const char *code_title(struct frame_context *frame, const struct code_listing *listing)
{
    const char *owners = "";
    for (uint32_t i = 0; i < listing->owner_count; i++) {
        const struct part *component = look_part_id(frame->looks[0], listing->owners[i]);
        if (component && i < 2)
            owners =
                frame_context_print(frame, "%s%s%s", owners, *owners ? ", " : "", component->name);
    }
    if (listing->owner_count > 2)
        owners = frame_context_print(frame, "%s, ...", owners);
    return frame_context_print(frame, "%s%s%s", owners, *owners && *listing->name ? ": " : "",
                               listing->name);
}

static bool runs_in(const struct code_box *box, const struct part *component)
{
    for (int i = 0; i < box->count; i++)
        if (code_runs_in(box->rows[i].listing, component->id))
            return true;
    return false;
}

const char *code_footer(struct frame_context *frame, const struct code_box *box)
{
    const struct look *snapshot = frame->looks[0];
    const char *footer = "";
    int64_t queued = 0;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (!runs_in(box, component))
            continue;
        const char *state = frame_context_state(frame, 0, component);
        const struct part *other = look_part(frame->looks[box->sides - 1], component->name);
        queued += look_number(snapshot, component, "queued");
        if (state && other && frame_context_state(frame, box->sides - 1, other))
            footer = frame_context_print(frame, "%s%s" UI_BAD_BOLD("%s %s"), footer,
                                         *footer ? ", " : "", component->name, state);
    }
    if (*footer || !queued || box->sides > 1)
        return footer;
    return frame_context_print(frame,
                               code_translate(frame, UI_WARN("%s") " waiting for a thread",
                                              UI_WARN("%s") "건은 스레드 대기 중"),
                               frame_context_count(frame, queued));
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* Column widths. An omitted column has width 0. */
struct layout {
    int padding, number, lanes, mark, text, spring, requests, mean;
    /* Within the requests column: the width of a count, and the number of dots that fit. */
    int count, dots;
    /* The minimum width of one case's requests, even if lines have to wrap to provide it. */
    int min_requests_width;
    int rows; /* The number of visible rows. */
    uint32_t per_dot;
};

static struct layout measure(const struct code_box *box)
{
    struct layout layout = {
        .padding = 1, .count = 3, .min_requests_width = box->sides > 1 ? 5 : 6, .per_dot = 1};
    for (const struct code_row *row = box->rows; row < box->rows + box->count; row++)
        for (unsigned side = 0; side < box->sides; side++) {
            const struct code_line *line = row->lines[side];
            layout.mark |= !line && code_row_line(row) ? 2 : 0;
            for (int lane = 0; line && lane < CODE_LANES; lane++)
                layout.lanes = line->brackets[lane] ? ui_max(layout.lanes, lane + 1) : layout.lanes;
            if (!line)
                continue;
            /* A loop always has room for its iterations, so that the columns never move. */
            int loop = line->is_loop ? 5 : 0;
            layout.text = ui_max(layout.text, ui_width(line->text) + loop);
            layout.min_requests_width =
                ui_max(layout.min_requests_width, ui_width(GROUPED(line->anomalies)) + 2);
            layout.count = ui_max(layout.count, ui_width(GROUPED(line->view.requests)));
        }
    layout.min_requests_width = ui_max(layout.min_requests_width, layout.count + 2);
    return layout;
}

static int fixed_columns(const struct layout *layout)
{
    return 2 + 2 * layout->padding + layout->number + layout->lanes + (layout->lanes > 0) +
           layout->mark + layout->text;
}

int code_box_columns(const struct code_box *box, int request_columns)
{
    struct layout layout = measure(box);
    return fixed_columns(&layout) + (int)box->sides * request_columns;
}

static void scale_dots(struct layout *layout, const struct code_box *box)
{
    static const uint32_t scales[] = {1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 10000, 100000};
    layout->dots = ui_min(MAX_DOTS, (layout->requests - layout->count - 1 - REASON_COLUMNS) / 2);
    for (int i = 0, scale = 0; layout->dots > 1 && i < box->count; i++)
        for (unsigned side = 0; side < box->sides; side++) {
            const struct code_line *line = box->rows[i].lines[side];
            while (line && line->view.requests > scales[scale] * (uint32_t)layout->dots &&
                   scale + 1 < (int)(sizeof scales / sizeof *scales))
                layout->per_dot = scales[++scale];
        }
}

/* Allocates width in order of priority: the text and the counts, then line numbers, wait
 * reasons, mean times and the Spring column. */
static struct layout lay_out(const struct code_box *box, bool large, int columns)
{
    struct layout layout = measure(box);
    int sides = (int)box->sides, room = columns - fixed_columns(&layout);
    int min_requests_width =
        sides * (columns >= 100 && sides > 1 ? REQUEST_LABEL_COLUMNS : layout.min_requests_width);
    layout.number = room - min_requests_width >= NUMBER_COLUMNS || box->selected || columns >= 60
                        ? NUMBER_COLUMNS
                        : 0;
    layout.number = box->unnumbered ? 0 : layout.number;
    room -= layout.number;
    layout.text -= ui_max(0, min_requests_width - room);
    room = ui_max(room, min_requests_width);
    layout.mean = !box->omits_means && room >= sides * (REQUEST_LABEL_COLUMNS + MEAN_COLUMNS)
                      ? MEAN_COLUMNS
                      : 0;
    room -= sides * layout.mean;
    layout.spring =
        large && sides == 1 && room >= REQUEST_LABEL_COLUMNS + SPRING_COLUMNS ? SPRING_COLUMNS : 0;
    room -= layout.spring;
    layout.requests = ui_min(room / sides, REQUEST_COLUMNS);
    layout.text += ui_min(room - sides * layout.requests, 4);
    scale_dots(&layout, box);
    return layout;
}

void code_box_wrap(struct code_box *box, int columns)
{
    code_box_wrap_at(box, lay_out(box, false, columns).text);
}

/* --- Lines ------------------------------------------------------------------------------------ */

int code_margin_draw(struct canvas *canvas, int row, int column, int number, int lanes,
                     const struct code_line *line)
{
    static const char *const glyphs[] = {" ", "╭", "│", "╰"};
    if (number) {
        ui_right(canvas, row, column + 2, STYLE_MUTED, GROUPED((uint64_t)number));
        column += NUMBER_COLUMNS;
    }
    for (int lane = 0; lane < lanes; lane++)
        column = ui_text(canvas, row, column, 0, STYLE_MUTED, glyphs[line->brackets[lane]]);
    return column + (lanes > 0);
}

static const char *code_anomaly_noun(const struct frame_context *frame,
                                     const struct code_line *line, int64_t count)
{
    static const struct {
        const char *singular, *plural, *ko;
    } nouns[ANOMALY_KIND_COUNT] = {
        [ANOMALY_LOST_UPDATE] = {"lost update", "lost updates", "갱신 유실"},
        [ANOMALY_DUPLICATED] = {"duplicate", "duplicates", "중복 처리"},
        [ANOMALY_DUPLICATE_ROW] = {"duplicate", "duplicates", "중복 처리"},
        [ANOMALY_DUPLICATE_EVENT] = {"duplicate", "duplicates", "중복 처리"},
        [ANOMALY_STALE_READ] = {"stale read", "stale reads", "오래된 값"},
        [ANOMALY_LOCK_OVERLAP] = {"lock overlap", "lock overlaps", "락 중복 획득"},
        [ANOMALY_DEADLOCK] = {"deadlock", "deadlocks", "데드락"}};
    return code_translate(frame,
                          count == 1 ? nouns[line->anomaly].singular : nouns[line->anomaly].plural,
                          nouns[line->anomaly].ko);
}

const char *code_anomaly_text(struct frame_context *frame, const struct code_line *line,
                              int64_t count, const char *number)
{
    const char *noun = code_anomaly_noun(frame, line, count);
    return frame->model->language == LANGUAGE_KO
               ? frame_context_print(frame, "%s %s건", noun, number)
               : frame_context_print(frame, "%s %s", number, noun);
}

/* Draws a line's anomaly count. Its noun takes priority over the request count, and the text may
 * extend left as far as `free_from`. Returns whether the noun fits. */
static bool draw_anomalies(struct frame_context *frame, struct canvas *canvas, int row,
                           int free_from, int column, const struct layout *layout,
                           const struct code_line *line, bool is_repeated)
{
    int64_t count = (int64_t)line->anomalies;
    const char *number =
        frame_context_print(frame, UI_BAD_BOLD("%s"), frame_context_count(frame, count));
    const char *label =
        frame_context_print(frame, "× %s", code_anomaly_text(frame, line, count, number));
    int end = column + layout->requests, at = column + 1 + layout->count, width = ui_width(label);
    if (width >= end - free_from) {
        if (!is_repeated)
            ui_text(canvas, row, column + 1, 0, STYLE_BAD,
                    UI_FIT(layout->requests - 1, frame_context_print(frame, "× %s", number),
                           frame_context_print(frame, "×%s", GROUPED(line->anomalies)), "×"));
        return false;
    }
    if (line->view.requests && at + 3 + width <= end) {
        bool is_waiting = line->view.requests > 2 * line->view.waiting[RUN_WAIT_NONE];
        ui_right(canvas, row, at, is_waiting ? STYLE_WARN | STYLE_BOLD : STYLE_STRONG,
                 GROUPED(line->view.requests));
        /* Without a dot between them, the two counts would read as a product. */
        for (uint32_t shown = 0; shown < line->view.requests && at + 3 + width <= end;
             shown += layout->per_dot)
            at = ui_text(canvas, row, at + 1, 0, is_waiting ? STYLE_WARN : STYLE_FLOW, "●");
    }
    ui_text(canvas, row, ui_min(at + 1, end - width), 0, STYLE_BAD, label);
    return true;
}

static void draw_requests(struct frame_context *frame, struct canvas *canvas, int row, int column,
                          const struct layout *layout, const struct code_line *line)
{
    static const struct words reasons[RUN_WAITS_COUNT] = {
        [RUN_WAIT_NONE] = {{"running", "실행 중"}},
        [RUN_WAIT_POOL] = {{"pool wait", "풀 대기"}},
        [RUN_WAIT_LOCK] = {{"lock wait", "락 대기"}},
        [RUN_WAIT_ROW_LOCK] = {{"row lock", "행 락 대기"}},
        [RUN_WAIT_CACHE_FILL] = {{"cache wait", "캐시 대기"}},
        [RUN_WAIT_SLEEP] = {{"sleeping", "대기 중"}},
        [RUN_WAIT_RESPONSE] = {{"calling", "응답 대기"}},
        [RUN_WAIT_RETRY] = {{"retry wait", "재시도 대기"}}};
    int end = column + layout->requests, at = column + 1 + layout->count;
    unsigned reason = RUN_WAIT_NONE;
    for (unsigned i = 1; i < RUN_WAITS_COUNT; i++)
        reason = line->view.waiting[i] > line->view.waiting[reason] ? i : reason;
    /* If most requests are waiting, the running requests are counted separately. */
    uint32_t running = reason ? line->view.waiting[RUN_WAIT_NONE] : 0;
    uint32_t requests = line->view.requests - running,
             dots = (requests + layout->per_dot - 1) / layout->per_dot;
    if (!requests)
        return;
    ui_right(canvas, row, at, reason ? STYLE_WARN | STYLE_BOLD : STYLE_STRONG, GROUPED(requests));
    const char *label = reasons[reason].in[frame->model->language];
    if (running)
        label = UI_FIT(
            end - at - 1,
            frame_context_print(frame, code_translate(frame, "%s, %u running", "%s, %u건 실행 중"),
                                label, running),
            label);
    for (int i = 0; i < (int)dots && i < ui_max(1, layout->dots) &&
                    at + 3 + ui_width(UI_FIT(end - at - 1, label)) <= end;
         i++)
        at = ui_text(canvas, row, at + 1, 0, reason ? STYLE_WARN : STYLE_FLOW, "●");
    at += at + 1 < end;
    ui_text(canvas, row, at, 0, STYLE_MUTED, UI_FIT(end - at, label));
}

static void draw_mean(const struct frame_context *frame, struct canvas *canvas, int row, int end,
                      const struct line_view *view)
{
    char time[32];
    status_duration_add(&TEXT(time), (int64_t)view->mean_ns, frame->model->language);
    if (view->mean_ns >= MS_NS / 100)
        ui_right(canvas, row, end,
                 view->requests > view->waiting[RUN_WAIT_NONE] ? STYLE_WARN : STYLE_MUTED, time);
}

/* Maintains the list of anomaly nouns that the legend must explain, in row order. */
static void record_legend_noun(const char *nouns[MAX_NOUNS], const char *noun, bool shown)
{
    int i = 0;
    while (i < MAX_NOUNS - 1 && nouns[i] && strcmp(nouns[i], noun) != 0)
        i++;
    nouns[i] = shown ? "" : noun;
}

static void row_draw(struct frame_context *frame, struct canvas *canvas, struct rect at,
                     const struct code_box *box, const struct layout *layout, int index,
                     const char *nouns[MAX_NOUNS])
{
    const struct code_row *row = &box->rows[index];
    const struct code_line *line = code_row_line(row);
    int distance = box->selected ? row->number - box->rows[box->selected - 1].number : 0;
    bool selected = box->selected && !distance;
    struct code_line margin = {0};
    for (int lane = 0; row->from && lane < CODE_LANES; lane++)
        if (line->brackets[lane] && line->brackets[lane] != BRACKET_CLOSES)
            margin.brackets[lane] = BRACKET_CONTINUES;
    if (box->selected)
        canvas_spot(canvas, at.row, at.column, 1, at.columns, spot_row(distance));
    if (selected)
        ui_selection(canvas, at);
    int column = code_margin_draw(
        canvas, at.row, at.column + layout->padding + (row->from ? layout->number : 0),
        layout->number && !row->from ? row->number : 0, layout->lanes, row->from ? &margin : line);
    if (layout->mark && !row->from)
        ui_text(canvas, at.row, column, 0, STYLE_STRONG,
                !row->lines[0]   ? "+"
                : !row->lines[1] ? "-"
                                 : "");
    column += layout->mark;
    int end = ui_text_ellipsis(
        canvas, at.row, column + (row->from ? CODE_INDENT_COLUMNS : 0), column + layout->text,
        selected ? STYLE_YOU | STYLE_BOLD : STYLE_CODE,
        frame_context_print(frame, "%.*s", row->bytes ? row->bytes : -1, line->text + row->from));
    column += layout->text;
    /* Beside a count of anomalies, the iterations would read as a product. */
    bool marked = line->anomalies || (row->lines[1] && row->lines[1]->anomalies);
    if (line->view.iterations && !marked && !row->bytes)
        ui_text(canvas, at.row, end + 1, 0, STYLE_WARN | STYLE_BOLD,
                UI_FIT(column - end - 1,
                       frame_context_print(frame, "x%" PRIu64, line->view.iterations)));
    if (row->from)
        return;
    if (layout->spring)
        ui_text(canvas, at.row, column + 2, 0, STYLE_MUTED, line->spring[frame->model->language]);
    column += layout->spring;
    for (unsigned side = 0; side < box->sides; side++) {
        if (row->lines[side] && row->lines[side]->anomalies) {
            int free_from = box->sides > 1 || layout->spring ? column : ui_min(end + 1, column);
            bool shown =
                draw_anomalies(frame, canvas, at.row, free_from, column, layout, row->lines[side],
                               code_is_count_repeated(box, index, side, layout->rows));
            record_legend_noun(nouns, code_anomaly_noun(frame, row->lines[side], 0), shown);
        } else if (row->lines[side]) {
            draw_requests(frame, canvas, at.row, column, layout, row->lines[side]);
        }
        column += layout->requests + layout->mean;
        if (row->lines[side] && layout->mean)
            draw_mean(frame, canvas, at.row,
                      box->sides > 1 ? column - 1 : at.column + at.columns - layout->padding,
                      &row->lines[side]->view);
    }
}

/* --- The box ---------------------------------------------------------------------------------- */

int code_border_label(struct canvas *canvas, int row, int from, int to, bool right,
                      enum style style, const char *text)
{
    int width = ui_width(text);
    if (!width || from + width + 2 > to)
        return right ? to : from;
    from = right ? to - width - 2 : from;
    int end = ui_printf(canvas, row, from, 0, style, " %s ", text);
    return right ? from : end;
}

const char *code_hidden_lines(struct frame_context *frame, const struct code_box *box, int below)
{
    return frame_context_print(frame, code_translate(frame, "%s %d more", "%s %d줄 더"),
                               below > 0 ? UI_YOU("↓") : UI_YOU("↑"),
                               below > 0 ? below : box->first);
}

void code_heading_draw(struct frame_context *frame, struct canvas *canvas, struct rect line,
                       const struct code_listing *listing)
{
    int right = line.column + line.columns;
    ui_text(canvas, line.row, line.column - 1, 0, STYLE_LINE, "├");
    ui_repeat(canvas, line.row, line.column, line.columns, STYLE_LINE, "─");
    ui_text(canvas, line.row, right, 0, STYLE_LINE, "┤");
    code_border_label(canvas, line.row, line.column + 1, right, false, STYLE_STRONG,
                      code_title(frame, listing));
}

/* Facts that are the same in both cases appear once, and those that are wider than their columns
 * share one label.  Returns false if each case shows its own. */
static bool draw_shared_facts(struct frame_context *frame, struct canvas *canvas, struct rect area,
                              const struct code_box *box, const struct layout *layout,
                              int footer_end)
{
    const char *const *a = box->legends[0], *const *b = box->legends[1];
    int last = 1, end = area.column + area.columns - 2;
    if (!a[1] || !b[1])
        return false;
    while (last < CODE_FACTS && a[last + 1] && b[last + 1])
        last++;
    bool same = strcmp(a[1], b[1]) == 0;
    if (!same &&
        ui_max(ui_width(a[last]), ui_width(b[last])) + 2 <= layout->requests + layout->mean)
        return false;
    code_border_label(canvas, area.row + area.rows - 1, footer_end, end, !same, STYLE_MUTED,
                      same ? ui_fit(end - footer_end - 2, a + 1, CODE_FACTS)
                           : frame_context_print(frame, "%s | %s", a[last], b[last]));
    return true;
}

/* Labels each case's columns, starting at column `from`. `footer_end` is the column where the
 * footer ends. */
static void draw_cases(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct code_box *box, const struct layout *layout, int from,
                       int footer_end, bool names_fit)
{
    bool shared = draw_shared_facts(frame, canvas, area, box, layout, footer_end);
    int bottom = area.row + area.rows - 1;
    for (unsigned side = 0; side < box->sides; side++, from += layout->requests + layout->mean) {
        int to = ui_min(from + layout->requests + layout->mean, area.column + area.columns - 1);
        int name = code_border_label(canvas, area.row, from, to, false, STYLE_STRONG,
                                     names_fit ? frame->case_names[side] : "");
        if (layout->mean && names_fit)
            code_border_label(canvas, area.row, name, to, true, STYLE_MUTED,
                              UI_FIT(to - name - 2,
                                     code_translate(frame, "mean since 0 s", "0초부터의 평균"),
                                     code_translate(frame, "mean time", "평균 시간")));
        if (!shared)
            code_border_label(
                canvas, bottom, ui_max(from, footer_end), to, false, STYLE_MUTED,
                ui_fit(to - ui_max(from, footer_end) - 2, box->legends[side], CODE_FACTS + 1));
    }
}

static void draw_borders(struct frame_context *frame, struct canvas *canvas, struct rect area,
                         const struct code_box *box, const struct layout *layout,
                         const char *nouns[MAX_NOUNS])
{
    int end = area.column + area.columns - 2, bottom = area.row + area.rows - 1;
    int spring = area.column + fixed_columns(layout) - 1 - layout->padding;
    int requests = spring + layout->spring, below = box->count - box->first - (area.rows - 2);
    const struct code_listing *listing = box->rows[box->first].listing;
    /* Names that are wider than their columns share one label, in the order of the columns. */
    bool names_fit = ui_max(ui_width(frame->case_names[0]), ui_width(frame->case_names[1])) + 2 <=
                     layout->requests + layout->mean;
    int names =
        box->sides == 1 ? end
        : names_fit
            ? requests
            : code_border_label(canvas, area.row, area.column + 1, end + 1, true, STYLE_STRONG,
                                UI_FIT(area.columns - 4,
                                       frame_context_print(frame, "%s | %s", frame->case_names[0],
                                                           frame->case_names[1]),
                                       "A | B"));
    int top = code_border_label(
        canvas, area.row, area.column + 2, end, false, STYLE_STRONG,
        UI_FIT(names - area.column - 4, code_title(frame, listing), listing->name));
    int footer_end = area.column + 2;
    if (below > 0 || box->first)
        footer_end = code_border_label(canvas, bottom, footer_end, end, false, STYLE_MUTED,
                                       code_hidden_lines(frame, box, below)) +
                     1;
    footer_end =
        code_border_label(canvas, bottom, footer_end, end, false, STYLE_MUTED, box->footer);
    const char *legend = "";
    for (int i = 0; i < MAX_NOUNS && nouns[i]; i++)
        if (*nouns[i])
            legend =
                frame_context_print(frame, "%s%s%s", legend, *legend ? ", " : "× = ", nouns[i]);
    footer_end = code_border_label(canvas, bottom, footer_end, end, false, STYLE_MUTED, legend);
    if (box->sides > 1) {
        draw_cases(frame, canvas, area, box, layout, requests, footer_end, names_fit);
        return;
    }
    if (layout->spring && top <= spring)
        code_border_label(canvas, area.row, spring + 1, end, false, STYLE_MUTED,
                          code_translate(frame, "in Spring", "Spring에서는"));
    int limit =
        code_border_label(canvas, area.row, top, end, true, STYLE_MUTED,
                          layout->mean ? code_translate(frame, "mean time", "평균 시간") : "");
    bool is_narrow = layout->requests < REQUEST_LABEL_COLUMNS;
    int from = is_narrow ? top + 1 : ui_max(top + 1, requests);
    code_border_label(canvas, area.row, from, limit, is_narrow, STYLE_MUTED,
                      UI_FIT(limit - from - 2,
                             code_translate(frame, "requests here now", "지금 이 줄의 요청"),
                             code_translate(frame, "requests", "요청")));
    const char *scale =
        frame_context_print(frame, code_translate(frame, "● = up to %s requests", "● = 최대 %s건"),
                            frame_context_count(frame, layout->per_dot));
    code_border_label(canvas, bottom, footer_end + 1, end, true, STYLE_MUTED,
                      box->legends[0][0]
                          ? ui_fit(end - footer_end - 3, box->legends[0], CODE_FACTS + 1)
                      : layout->per_dot > 1 && !frame->undecorated ? scale
                                                                   : "");
}

void code_box_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                   const struct code_box *box)
{
    struct layout layout = lay_out(box, canvas->large, area.columns);
    struct rect line = ui_frame(canvas, area, 0, &(struct ui_frame){0});
    if (line.rows <= 0 || !box->count)
        return;
    const char *nouns[MAX_NOUNS] = {0};
    int end = ui_min(box->count, box->first + line.rows);
    layout.rows = line.rows;
    line.rows = 1;
    for (int i = box->first; i < end; i++, line.row++) {
        if (code_row_line(&box->rows[i]))
            row_draw(frame, canvas, line, box, &layout, i, nouns);
        else
            code_heading_draw(frame, canvas, line, box->rows[i].listing);
    }
    draw_borders(frame, canvas, area, box, &layout, nouns);
}
