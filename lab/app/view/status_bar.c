/* The status bar: the words and styles of its values, and its layouts. */
#include "lab/app/view/status_bar.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/view/picture.h"
#include "lab/tui/ui/diagram.h"

#define DEFAULT_GOAL_NS  (200 * MS_NS)
#define BAND_ROWS        5  /* labels, values and sparklines, with half a row above and below */
#define ROWS_ABOVE_CHART 35 /* of a 120x40 screen, everything but the band */
#define WORDS_BYTES      128

struct status_bar status_bar_of(const struct stage *stage)
{
    struct status_bar bar = {.language = stage->model->language,
                             .case_count = stage->sides > 1 ? 2 : 1};
    for (unsigned i = 0; i < bar.case_count; i++)
        bar.cases[i] = (struct status_case){&stage->looks[i]->status,
                                            &stage->looks[i]->tracks.status, stage->cases[i]};
    bar.stage = stage;
    /* A question may also count seconds or connections, which are never what LOST counts. */
    if (stage->unit &&
        (strcmp(stage->unit, "orders") == 0 || strcmp(stage->unit, "messages") == 0) &&
        bar.cases[0].status->lost_unit != STATUS_DELIVERIES)
        bar.lost_unit = stage->unit;
    return bar;
}

/* --- values ----------------------------------------------------------------------------------- */

const char *status_label(enum status_field field, enum language language)
{
    static const char *const labels[STATUS_FIELDS][LANGUAGES] = {{"LOST", "유실"},
                                                                 {"FAILED", "실패한 요청"},
                                                                 {"LATENCY p99", "지연 시간 p99"},
                                                                 {"THROUGHPUT", "초당 처리량"},
                                                                 {"CAPACITY", "용량 사용률"}};
    return labels[field][language];
}

static const char *resource_name(enum resource_type type, enum language language)
{
    static const char *const names[RESOURCE_TYPES][LANGUAGES] = {
        [RESOURCE_PORTS] = {"ports", "포트"},
        [RESOURCE_LINK] = {"link", "대역폭"},
        [RESOURCE_NETWORK] = {"network", "네트워크"},
        [RESOURCE_CONNECTIONS] = {"connections", "커넥션"},
        [RESOURCE_FILES] = {"open files", "파일 수"},
        [RESOURCE_THREADS] = {"threads", "스레드"},
        [RESOURCE_EVENT_LOOPS] = {"event loops", "이벤트 루프"},
        [RESOURCE_WORKERS] = {"threads", "스레드"},
        [RESOURCE_POOL] = {"pool", "풀"},
        [RESOURCE_CPU] = {"CPU", "CPU"},
        [RESOURCE_QUEUE] = {"queue", "큐"},
        [RESOURCE_GC] = {"GC", "GC"},
        [RESOURCE_HEAP] = {"heap", "힙"},
        [RESOURCE_MEMORY] = {"memory", "메모리"},
        [RESOURCE_DISK_IO] = {"disk I/O", "디스크 I/O"},
        [RESOURCE_DISK_SPACE] = {"disk", "디스크"}};
    return names[type][language];
}

static const char *owner_name(const struct status_bar *bar, const struct system_status *status)
{
    static const char *const kinds[][LANGUAGES] = {
        {"app", "앱"}, {"client", "클라이언트"}, {"server", "서버"}, {"worker", "워커"}};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (strcmp(status->owner, kinds[i][LANGUAGE_EN]) == 0)
            return kinds[i][bar->language];
    return bar->stage ? stage_who(bar->stage, status->owner) : status->owner;
}

/* Requests that are under way at either end of the second make a small difference normal. */
static bool falls_short(const struct system_status *status)
{
    int64_t missing = status->offered - status->values[STATUS_THROUGHPUT];
    return missing > 2 && 10 * missing > status->offered;
}

enum style status_style(const struct status_bar *bar, const struct system_status *status,
                        enum status_field field)
{
    int64_t value = status->values[field];
    uint64_t goal_ns = bar->latency_goal_ns ? bar->latency_goal_ns : DEFAULT_GOAL_NS;
    bool down = status->response > STATUS_RESPONDING;
    if (status->hidden[field])
        return STYLE_STRONG;
    if (field == STATUS_LATENCY)
        return down ? STYLE_BAD : (uint64_t)value >= goal_ns / 5 * 4 ? STYLE_WARN : STYLE_STRONG;
    if (field == STATUS_THROUGHPUT)
        return down                                                           ? STYLE_BAD
               : status->response == STATUS_RESPONDING && falls_short(status) ? STYLE_WARN
                                                                              : STYLE_STRONG;
    if (field != STATUS_CAPACITY)
        return value > 0 ? STYLE_BAD : STYLE_STRONG;
    enum style style = ui_utilization_style(value, 100);
    return style == STYLE_FLOW ? STYLE_STRONG : style;
}

/* A value, and what follows it in a longer and a shorter form. */
struct value_words {
    char value[WORDS_BYTES], detail[WORDS_BYTES], short_detail[WORDS_BYTES];
    const char *short_value; /* NULL: it has none. */
    bool muted;
};
#define PUT(member, ...) snprintf(member, sizeof(member), __VA_ARGS__)

/* Three significant digits. */
static void latency_words(struct value_words *words, const struct system_status *status,
                          enum language language)
{
    static const char *const states[][2][LANGUAGES] = {
        [STATUS_IDLE] = {{"no requests", "요청 없음"}, {"idle", "유휴"}},
        [STATUS_WAITING] = {{"waiting", "응답 대기"}, {"-", "-"}},
        [STATUS_ONLY_ERRORS] = {{"only errors", "모두 에러"}, {"errors", "에러"}},
        [STATUS_NO_RESPONSE] = {{"no response", "응답 없음"}, {"down", "중단"}}};
    if (status->response != STATUS_RESPONDING) {
        PUT(words->value, "%s", states[status->response][0][language]);
        words->short_value = states[status->response][1][language];
        words->muted = status->response <= STATUS_WAITING;
        return;
    }
    double ms = (double)status->values[STATUS_LATENCY] / (double)MS_NS;
    double number = ms >= 999.5 ? ms / 1000 : ms;
    PUT(words->value, "%.*f%s",
        number >= 99.95 || number < 0.005 ? 0
        : number >= 9.995                 ? 1
                                          : 2,
        number, ms >= 999.5 ? tr(language, " s", "초") : " ms");
}

static void throughput_words(struct value_words *words, const struct system_status *status,
                             enum language language)
{
    int64_t successful = status->values[STATUS_THROUGHPUT], offered = status->offered;
    PUT(words->short_detail, "/s");
    if (successful > offered)
        PUT(words->detail, tr(language, "/s (%s/s arriving)", "건 (유입 %s건)"),
            GROUPED((uint64_t)offered));
    else if (offered == 0 && status->lost_unit == STATUS_MESSAGES) /* Workers may still be busy. */
        PUT(words->detail, "%s", tr(language, "/s published", "건 발행"));
    else if (offered == 0)
        PUT(words->detail, "/s");
    else
        PUT(words->detail, tr(language, " of %s/s", " / %s건"), GROUPED((uint64_t)offered));
}

static void describe(struct value_words *words, const struct status_bar *bar,
                     const struct system_status *status, enum status_field field)
{
    static const char *const units[] = {[STATUS_WRITES] = "writes",
                                        [STATUS_MESSAGES] = "messages",
                                        [STATUS_DELIVERIES] = "deliveries"};
    enum language language = bar->language;
    int64_t value = status->values[field];
    *words = (struct value_words){0};
    PUT(words->value, "%s", GROUPED((uint64_t)value));
    if (status->hidden[field]) {
        PUT(words->value, UI_HIDDEN);
        bool has_guessed = bar->stage && !bar->stage->open;
        PUT(words->detail, "%s",
            has_guessed ? tr(language, " asked later", " 나중에 공개")
                        : tr(language, " shown later", " 예측 후 공개"));
    } else if (field == STATUS_LOST || field == STATUS_FAILURES) {
        const char *unit = field == STATUS_FAILURES ? "requests"
                           : bar->lost_unit         ? bar->lost_unit
                                                    : units[status->lost_unit];
        PUT(words->detail, "%s%s", tr(language, " ", ""),
            language == LANGUAGE_EN ? word_counted(language, unit, value) : "건");
    } else if (field == STATUS_LATENCY) {
        latency_words(words, status, language);
    } else if (field == STATUS_THROUGHPUT) {
        throughput_words(words, status, language);
    } else if (status->busiest == 0) {
        PUT(words->value, "-");
        words->muted = true;
    } else {
        PUT(words->value, "%d%%", (int)value);
        PUT(words->detail, " %s %s", owner_name(bar, status),
            resource_name(status->resource, language));
        PUT(words->short_detail, " %s", resource_name(status->resource, language));
    }
}

static int value_draw(struct canvas *canvas, int row, int column, int columns,
                      const struct value_words *words, enum style style)
{
    const char *value = UI_FIT(columns, words->value, words->short_value ? words->short_value : "");
    int end =
        ui_text(canvas, row, column, 0, words->muted ? STYLE_MUTED : style | STYLE_BOLD, value);
    if (end == column)
        return end;
    return ui_text(canvas, row, end, 0, STYLE_MUTED,
                   UI_FIT(column + columns - end, words->detail, words->short_detail));
}

void status_value_draw(struct canvas *canvas, int row, int column, int columns,
                       const struct status_bar *bar, const struct system_status *status,
                       enum status_field field)
{
    struct value_words words;
    describe(&words, bar, status, field);
    value_draw(canvas, row, column, columns, &words, status_style(bar, status, field));
}

/* --- layouts ---------------------------------------------------------------------------------- */

static void label_draw(struct canvas *canvas, int row, int column, int columns,
                       const struct status_bar *bar, enum status_field field)
{
    int end = ui_text(canvas, row, column, 0, STYLE_MUTED, status_label(field, bar->language));
    /* In slow motion, the rate still counts what succeeded before a fault. */
    if (field == STATUS_THROUGHPUT && canvas->large && !bar->cases[0].status->hidden[field])
        end = ui_text(
            canvas, row, end, 0, STYLE_MUTED,
            UI_FIT(column + columns + 1 - end, tr(bar->language, " last 1 s", " 최근 1초")));
    if (canvas->flat)
        ui_rule(canvas, row, end + 1, column + columns - end - 1);
}

/* Both cases in one row, in the order of the picture above, and without their details. */
static void pair_draw(struct canvas *canvas, int row, int column, int columns,
                      const struct status_bar *bar, enum status_field field)
{
    struct value_words words[STATUS_BAR_CASES];
    for (unsigned i = 0; i < STATUS_BAR_CASES; i++) {
        describe(&words[i], bar, bar->cases[i].status, field);
        words[i].detail[0] = words[i].short_detail[0] = 0;
    }
    bool fits = ui_width(words[0].value) + 3 + ui_width(words[1].value) <= columns;
    for (unsigned i = 0; !fits && i < STATUS_BAR_CASES; i++)
        if (words[i].short_value)
            PUT(words[i].value, "%s", words[i].short_value);
    char *unit = strstr(words[0].value, " ms");
    if (!fits && unit && strstr(words[1].value, " ms"))
        *unit = 0;
    else if (!fits && unit) /* The other one is in seconds or in words. */
        memmove(unit, unit + 1, sizeof "ms");
    int spare = columns - ui_width(words[0].value) - ui_width(words[1].value);
    if (spare < 1) /* One value alone could be taken for either case. */
        return;
    for (unsigned i = 0; i < STATUS_BAR_CASES; i++) {
        if (i > 0)
            column = ui_text(canvas, row, column, 0, STYLE_MUTED, spare >= 3 ? " │ " : "│");
        column = value_draw(canvas, row, column, columns, &words[i],
                            status_style(bar, bar->cases[i].status, field));
    }
}

static void field_draw(struct canvas *canvas, struct rect area, const struct status_bar *bar,
                       enum status_field field)
{
    const struct system_status *status = bar->cases[0].status;
    int spark_columns = ui_min(area.columns - 3, STATUS_POINTS_MAX);
    label_draw(canvas, area.row, area.column, area.columns - 2, bar, field);
    if (bar->case_count > 1 && area.rows < 3) {
        pair_draw(canvas, area.row + 1, area.column, area.columns, bar, field);
        return;
    }
    for (unsigned i = 0; i < bar->case_count; i++)
        status_value_draw(canvas, area.row + 1 + (int)i, area.column, area.columns, bar,
                          bar->cases[i].status, field);
    if (bar->case_count == 1 && area.rows >= 3 && !status->hidden[field]) {
        struct status_series series;
        status_series_take(&series, bar, 0, field, status->now_ns, spark_columns);
        ui_sparkline(canvas, area.row + 2, area.column, spark_columns, &series.series);
    }
}

static bool got_worse(const struct status_bar *bar, enum status_field field)
{
    for (unsigned i = 0; i < bar->case_count; i++)
        if (status_style(bar, bar->cases[i].status, field) != STYLE_STRONG)
            return true;
    return false;
}

/* A phone shows the first two fields that got worse, and fills up with throughput and latency. */
static void phone_draw(struct canvas *canvas, struct rect area, const struct status_bar *bar)
{
    static const enum status_field order[] = {STATUS_LOST, STATUS_FAILURES, STATUS_THROUGHPUT,
                                              STATUS_CAPACITY, STATUS_LATENCY};
    bool shown[STATUS_FIELDS] = {false};
    int count = 0, half = area.columns / 2 + 1;
    for (unsigned i = 0; i < STATUS_FIELDS && count < 2; i++)
        count += shown[order[i]] = got_worse(bar, order[i]);
    if (count < 2 && !shown[STATUS_THROUGHPUT])
        count += shown[STATUS_THROUGHPUT] = true;
    shown[STATUS_LATENCY] = shown[STATUS_LATENCY] || count < 2;
    for (unsigned i = 0; i < STATUS_FIELDS; i++) {
        if (!shown[order[i]])
            continue;
        field_draw(canvas, (struct rect){area.row, area.column, 2, half - 2}, bar, order[i]);
        area.column += half;
    }
}

/* Returns the columns that the names of two cases take. */
static int names_draw(struct canvas *canvas, struct rect area, const struct status_bar *bar)
{
    if (bar->case_count < 2 || area.rows < 3)
        return 0;
    int columns = ui_min(area.columns - 84,
                         ui_max(ui_width(bar->cases[0].name), ui_width(bar->cases[1].name)));
    for (int i = 0; columns > 0 && i < STATUS_BAR_CASES; i++)
        ui_text_ellipsis(canvas, area.row + 1 + i, area.column, area.column + columns, STYLE_TEXT,
                         bar->cases[i].name);
    return columns > 0 ? columns + 3 : 0;
}

static void fields_draw(struct canvas *canvas, struct rect area, const struct status_bar *bar)
{
    /* In 78ths: at 80 columns, each field gets what its longest usual value needs. */
    static const int single[STATUS_FIELDS + 1] = {0, 16, 31, 46, 63, 79},
                                            paired[STATUS_FIELDS + 1] = {0, 15, 31, 50, 66, 79};
    const int *starts = bar->case_count > 1 && area.rows < 3 ? paired : single;
    int names = names_draw(canvas, area, bar);
    area.column += names;
    area.columns -= names;
    for (int i = 0; i < STATUS_FIELDS; i++) {
        bool even = area.columns >= 104;
        int from = even ? i * area.columns / STATUS_FIELDS : starts[i] * area.columns / 78;
        int to = even ? (i + 1) * area.columns / STATUS_FIELDS : starts[i + 1] * area.columns / 78;
        int columns = (to <= area.columns ? to : area.columns + 1) - from - 1;
        field_draw(canvas, (struct rect){area.row, area.column + from, area.rows, columns}, bar,
                   (enum status_field)i);
    }
}

int status_bar_rows(const struct canvas *screen)
{
    if (!screen->large)
        return 2;
    return screen->rows - ROWS_ABOVE_CHART >= STATUS_CHART_ROWS ? screen->rows - ROWS_ABOVE_CHART
                                                                : BAND_ROWS;
}

void status_bar_draw(struct canvas *screen, struct rect area, const struct status_bar *bar)
{
    if (area.rows >= STATUS_CHART_ROWS && area.columns >= 100) {
        status_charts_draw(screen, area, bar);
    } else if (area.rows >= BAND_ROWS && area.columns >= 100) {
        struct rect band = {area.row + area.rows - 4, area.column, 3, area.columns};
        ui_slab(screen, band, STYLE_BAND, true);
        fields_draw(screen, (struct rect){band.row, band.column + 4, 3, band.columns - 4}, bar);
    } else if (area.rows >= 2) {
        struct rect band = {area.row + area.rows - 2, area.column, 2, area.columns};
        canvas_fill(screen, band.row, area.column - 1, 2, area.columns + 2, STYLE_BAND);
        (area.columns < 76 ? phone_draw : fields_draw)(screen, band, bar);
    }
}
