/* Compares two variants: a diagram and a row of the status bar for each, on the same scales. */
#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/app/pictures/map.h"
#include "lab/app/compare/variant_text.h"
#include "lab/screens/world/panels.h"

enum { MAX_OTHER_VARIANTS = 3 };

/* Describes how the first watched metric differs, because that metric is what a file's variants
 * are about. Client metrics are skipped, because the costs already cover them. */
static const char *watched_difference(struct stage *stage)
{
    const struct look *a = stage->looks[0], *b = stage->looks[1];
    const struct part *part = a->chart_count ? look_part_of(a, a->charts[0].name) : NULL;
    if (stage->model->guide || !a->chart_count || !b->chart_count || (part && part_is_user(part)))
        return "";
    const char *before = watched_value(stage, a, a->charts),
               *after = watched_value(stage, b, b->charts);
    return strcmp(before, after) == 0
               ? ""
               : stage_print(stage, "A → B: " UI_MUTED("%s") " %s → %s",
                             watched_name(stage, a, a->charts), before, after);
}

/* The measurements that differ most come first, and as many follow as fit in one row. */
static const char *differences(struct stage *stage, int columns)
{
    struct twins_item items[TWINS_ITEMS];
    const char *text = watched_difference(stage);
    for (unsigned i = 0, count = twins_costs(stage->model, items); i < count; i++) {
        const struct twins_item *item = &items[i];
        const char *longer = stage_print(stage, "%s%s " UI_MUTED("%s") " %s → %s%s%s%s",
                                         *text ? text : "A → B:", *text ? "," : "", item->label,
                                         item->words[0], item->words[1], item->who[0] ? " (" : "",
                                         item->who, item->who[0] ? ")" : "");
        if (strcmp(item->words[0], item->words[1]) != 0 && ui_width(longer) <= columns)
            text = longer;
    }
    return *text ? text
                 : tr(stage->model->language,
                      "The change has made no difference to losses or failed requests so far.",
                      "변경 후에도 A와 B의 유실과 실패 건수는 아직 같습니다.");
}

static void caption_draw(struct stage *stage, struct canvas *canvas, struct rect *body)
{
    const struct twins *twins = &stage->model->twins;
    enum language language = stage->model->language;
    struct live_event last;
    bool identical = !twins->changes[0] && !twins->changes[1];
    if (identical && live_events_collect(stage, &last, 1) && last.command[0] && last.time_ns > 0 &&
        last.time_ns == stage->looks[0]->now_ns)
        live_caption(
            canvas, body,
            tr(language,
               "B is a copy of A. Press " UI_YOU("e") " to edit B, then " UI_YOU(
                   "Space") " to run both.",
               "B는 A와 같습니다. " UI_YOU("e") "로 B를 바꾸고 " UI_YOU(
                   "Space") "로 함께 실행하세요."),
            stage_print(stage,
                        tr(language,
                           "Rates are from before the last event (%s: %s). Faults affect A and B.",
                           "수치는 이벤트(%s: %s) 이전 값입니다. 장애는 양쪽에 적용됩니다."),
                        last.who, last.what));
    else if (identical)
        live_caption(
            canvas, body, tr(language, "A and B are still identical.", "A와 B는 아직 같습니다."),
            tr(language,
               "Press " UI_YOU("e") " or " UI_YOU("a") " to change B. Faults affect both variants.",
               UI_YOU("e") "나 " UI_YOU(
                   "a") "로 B를 바꿔 보세요. 장애 주입은 A와 B에 함께 적용됩니다."));
    else
        live_caption(
            canvas, body, differences(stage, ui_min(body->columns, PAGE_TEXT_COLUMNS)),
            tr(language,
               "Faults affect both A and B. To break only B, press " UI_YOU("Shift-B") " first.",
               "장애 키는 A와 B 모두에 적용됩니다. B에만 주입하려면 먼저 " UI_YOU(
                   "Shift-B") "를 누르세요."));
}

/* Shows the first watched metric of every variant, in two columns. */
static void variant_table_draw(struct stage *stage, struct canvas *canvas, struct rect *body)
{
    const struct model *model = stage->model;
    int count = (int)session_variants(model->session), rows = (count + 1) / 2;
    struct rect area = live_take_last_rows(body, 1 + rows);
    int columns = (area.columns - 4) / 2;
    ui_heading(canvas, area.row, area.column, area.columns,
               watched_name(stage, stage->looks[0], stage->looks[0]->charts),
               tr(model->language, UI_CODE(":twins NAME NAME") " compares two variants",
                  UI_CODE(":twins 이름 이름") "으로 두 변형 비교"));
    for (int i = 0; i < count; i++) {
        const struct look *look = &model->twins.looks[i];
        int row = area.row + 1 + i % rows, column = area.column + i / rows * (columns + 4);
        int start = ui_right(canvas, row, column + ui_min(columns, 37), STYLE_STRONG,
                             watched_value(stage, look, look->charts));
        ui_text_ellipsis(canvas, row, column, start - 1, STYLE_TEXT,
                         session_variant(model->session, (uint32_t)i)->name);
    }
}

/* A file may have more variants than the two that are compared. */
static void other_variants_draw(struct stage *stage, struct canvas *canvas, struct rect *body)
{
    const struct model *model = stage->model;
    if (session_variants(model->session) > STAGE_SIDES + MAX_OTHER_VARIANTS &&
        stage->looks[0]->chart_count) {
        variant_table_draw(stage, canvas, body);
        return;
    }
    for (uint32_t i = session_variants(model->session), shown = 0;
         i-- > 0 && shown < MAX_OTHER_VARIANTS;) {
        if (i == stage->variants[0] || i == stage->variants[1])
            continue;
        const int64_t *values = model->twins.looks[i].status.values;
        const char *name = session_variant(model->session, i)->name;
        struct rect row = live_take_last_rows(body, 1);
        ui_text_ellipsis(
            canvas, row.row, row.column, row.column + row.columns, STYLE_MUTED,
            stage_print(
                stage,
                tr(model->language,
                   UI_TEXT("%s") ": %s lost, %s failed. To compare it: " UI_CODE(":twins %s %s"),
                   UI_TEXT("%s") ": 유실 %s건, 실패 %s건. 비교하려면 " UI_CODE(":twins %s %s")),
                name,
                stage_count(stage, status_is_wrong(&model->twins.looks[i].status)
                                       ? 0
                                       : values[STATUS_LOST]),
                stage_count(stage, values[STATUS_FAILURES]),
                session_variant(model->session, stage->variants[0])->name, name));
        shown++;
    }
}

static void charts_draw(struct stage *stage, struct canvas *canvas, struct rect area)
{
    struct ui_marker markers[UI_MAX_MARKERS];
    const struct status_bar bar = live_status(stage, markers);
    int columns = (area.columns - 4) / 2, watched = panels_count_watched(stage) + 1;
    if (area.rows >= STATUS_CHART_ROWS && area.columns >= 150) {
        status_charts_draw(canvas, area, &bar);
        return;
    }
    if (area.rows < PANEL_CHART_ROWS && (watched == 1 || area.rows < 2)) {
        live_events(stage, canvas, area, false, false);
        return;
    }
    for (unsigned side = 0; side < STAGE_SIDES; side++) {
        struct rect half = {area.row, area.column + (int)side * (area.columns - columns), area.rows,
                            columns};
        if (watched > 1 &&
            (half.rows < PANEL_CHART_ROWS || half.rows >= PANEL_CHART_ROWS + watched))
            panels_watched(stage, side, canvas, live_take_last_rows(&half, watched));
        if (half.rows < PANEL_CHART_ROWS)
            continue;
        ui_heading(canvas, live_take_rows(&half, 1).row, half.column, half.columns,
                   stage_print(stage,
                               tr(stage->model->language, "%c  Latency p99", "%c  지연 시간 p99"),
                               'A' + side),
                   NULL);
        status_chart_draw(canvas, live_take_rows(&half, 11), &bar, side, STATUS_LATENCY, true);
    }
}

void compare_draw(struct stage *stage, struct canvas *canvas, struct rect body)
{
    stage->cases[0] = "A";
    stage->cases[1] = "B";
    live_status_bar(stage, canvas, &body);
    caption_draw(stage, canvas, &body);
    if (!canvas->large) /* The headings separate the caption from the diagrams. */
        body.row--, body.rows++;
    other_variants_draw(stage, canvas, &body);
    int bar_rows = live_fault_bar_rows(canvas), rows = 0;
    int max_rows = ui_max(9, (body.rows - bar_rows - 2 * PANEL_CHART_ROWS) / 2);
    struct map_options options = {.selected = stage->model->selected};
    for (options.side = 0; options.side < STAGE_SIDES; options.side++)
        rows = ui_max(rows, map_height(stage, body.columns,
                                       ui_min(max_rows, (body.rows - bar_rows) / 2 - 1), &options));
    for (options.side = 0; options.side < STAGE_SIDES; options.side++) {
        char label[LINE_BYTES];
        twins_label_add(&TEXT(label), stage->model, options.side);
        ui_heading(
            canvas, live_take_rows(&body, 1).row, body.column, body.columns, label,
            stage_print(stage,
                        tr(stage->model->language,
                           UI_YOU("Shift-%c") " show only %c   " UI_YOU("b") " stop comparing",
                           UI_YOU("Shift-%c") " %c만 보기   " UI_YOU("b") " 비교 끝내기"),
                        'A' + options.side, 'A' + options.side));
        map_show(stage, canvas, live_take_rows(&body, rows), &options);
    }
    live_take_rows(&body, body.rows > bar_rows + (canvas->large ? PANEL_CHART_ROWS : 2));
    live_fault_bar(stage, canvas, live_take_rows(&body, bar_rows), true);
    live_take_rows(&body, !canvas->large);
    charts_draw(stage, canvas, body);
}
