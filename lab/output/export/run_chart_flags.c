/*
 * Lays out and draws the marks of a run's chart as flags, so that their labels overlap neither each
 * other nor a curve.
 */
#include "lab/output/export/run_chart_draw.h"

#include <stdio.h>
#include <string.h>

#define FLAG_ROW             30
#define FLAG_GAP             7   /* Between a flag's line and its label. */
#define MAX_FLAG_LABEL_WIDTH 520 /* In pixels. Longer labels are truncated. */
#define LIST_ROW             32
#define LIST_WIDTH           600 /* The width of one of the list's two columns. */
#define LIST_INDENT          170 /* The offset of a label in the list, after its number and time. */
#define EDGE                 1270

/* --- Layout ----------------------------------------------------------------------------------- */

static const char *colour_of(const struct chart_flags *flags, uint32_t i, const char *usual)
{
    return flags->chart->marks[i].fault ? SVG_LOST : usual;
}

/* Builds a flag's label. If the mark applies to only some variants, their names come first, as
 * in "blue: kill cache". */
static void build_flag_label(struct chart_flag *flag, const struct chart_mark *mark,
                             const char *const *variants, uint32_t variant_count)
{
    struct text words = TEXT_CLEARED(flag->words);
    uint32_t all = (1u << variant_count) - 1;
    for (uint32_t i = 0; i < variant_count && mark->variants && mark->variants != all; i++)
        if (mark->variants >> i & 1) {
            text_add(&words, words.used ? ", " : "");
            text_add(&words, variants[i]);
        }
    text_add(&words, words.used ? ": " : "");
    text_add(&words, mark->words);
}

/* Assigns the flags to rows from last to first, so that a taller flag's line is left of all the
 * labels below it. Returns false if there are not enough rows. */
static bool assign_flag_rows(struct chart_flags *flags)
{
    double begins[FLAG_ROWS];
    for (uint32_t row = 0; row < FLAG_ROWS; row++)
        begins[row] = EDGE + FLAG_GAP;
    flags->rows = 0;
    for (uint32_t i = flags->count; i-- > 0;) {
        struct chart_flag *flag = &flags->flags[i];
        double width = svg_text_width(flag->words, SVG_SIZE);
        bool leftward = flag->x + FLAG_GAP + width > EDGE;
        flag->begin = leftward ? flag->x - FLAG_GAP - width : flag->x + FLAG_GAP;
        flag->end = flag->begin + width;
        flag->row = 0;
        while (flag->row < FLAG_ROWS && flag->end + FLAG_GAP > begins[flag->row])
            flag->row++;
        if (flag->row == FLAG_ROWS)
            return false;
        begins[flag->row] = flag->begin < flag->x ? flag->begin : flag->x;
        flags->rows = flag->row >= flags->rows ? flag->row + 1 : flags->rows;
    }
    return true;
}

void chart_flags_place(struct chart_flags *flags, const struct run_chart *chart,
                       const char *const *variants, uint32_t variant_count,
                       const struct svg_plot *plot)
{
    *flags = (struct chart_flags){.chart = chart, .language = chart->language};
    for (uint32_t i = 0; i < chart->mark_count; i++) {
        struct chart_flag *flag = &flags->flags[flags->count++];
        char words[sizeof flag->words];
        build_flag_label(flag, &chart->marks[i], variants, variant_count);
        svg_text_cut(words, sizeof words, flag->words, SVG_SIZE, MAX_FLAG_LABEL_WIDTH);
        memcpy(flag->words, words, sizeof words);
        flag->x = svg_plot_x(plot, (int64_t)chart->marks[i].time_ns);
    }
    flags->listed = !assign_flag_rows(flags);
    flags->rows = flags->listed ? 1 : flags->rows;
}

double chart_flags_height(const struct chart_flags *flags)
{
    return flags->rows * FLAG_ROW;
}

/* --- Flags above the first plot --------------------------------------------------------------- */

static void draw_flag_labels(const struct chart_flags *flags, struct svg *svg, double top)
{
    for (uint32_t i = 0; i < flags->count; i++) {
        const struct chart_flag *flag = &flags->flags[i];
        double base = top - flag->row * FLAG_ROW - 9;
        svg_rect(svg, flag->begin - 2, base - SVG_SIZE + 3, flag->end - flag->begin + 4,
                 SVG_SIZE + 3, "#ffffff");
        bool leftward = flag->begin < flag->x;
        svg_text(svg, leftward ? flag->end : flag->begin, base, leftward ? SVG_END : SVG_START,
                 SVG_SIZE, colour_of(flags, i, SVG_INK), flag->words);
    }
}

/* Draws each flag's number, or a range such as "3-14" for flags that are too close together. */
static void draw_numbers(const struct chart_flags *flags, struct svg *svg, double top)
{
    char words[32];
    for (uint32_t i = 0, next; i < flags->count; i = next) {
        double begin = flags->flags[i].x, width = 0;
        snprintf(words, sizeof words, "%u", i + 1);
        for (next = i + 1; next < flags->count; next++) {
            width = svg_text_width(words, SVG_SIZE);
            if (flags->flags[next].x > begin + width + FLAG_GAP)
                break;
            snprintf(words, sizeof words, "%u-%u", i + 1, next + 1);
        }
        svg_text(svg, begin, top - 9, SVG_START, SVG_SIZE, SVG_INK, words);
    }
}

void chart_flags_draw(const struct chart_flags *flags, struct svg *svg, const struct svg_plot *plot,
                      bool first)
{
    for (uint32_t i = 0; i < flags->count; i++) {
        const struct chart_flag *flag = &flags->flags[i];
        double above = first && !flags->listed ? (flag->row + 1) * FLAG_ROW - 4 : 0;
        svg_line(svg, flag->x, plot->top - above, flag->x, plot->top + plot->height, 2,
                 colour_of(flags, i, SVG_DIM), "2 4");
    }
    if (first && flags->listed)
        draw_numbers(flags, svg, plot->top);
    else if (first)
        draw_flag_labels(flags, svg, plot->top);
}

/* --- The list below the chart ----------------------------------------------------------------- */

static uint32_t lines_of(const struct chart_flags *flags)
{
    uint32_t left_out = flags->count > FLAG_LISTED || flags->chart->marks_left_out;
    uint32_t listed = flags->count < FLAG_LISTED ? flags->count : FLAG_LISTED;
    return flags->listed ? listed + left_out : 0;
}

double chart_flags_list_height(const struct chart_flags *flags)
{
    uint32_t rows = (lines_of(flags) + 1) / 2;
    return rows * LIST_ROW + (flags->listed ? LIST_ROW / 2.0 : 0);
}

/* Draws one list entry with its number, time and label. If there are too many marks, the last
 * entry says how many were omitted. */
static void draw_line(const struct chart_flags *flags, struct svg *svg, uint32_t i, double x,
                      double y)
{
    char words[200], cut[200];
    struct text text = TEXT_CLEARED(words);
    if (i == FLAG_LISTED) {
        text_printf(&text, tr(flags->language, "and %s more", "외 %s건"),
                    GROUPED(flags->count - FLAG_LISTED + flags->chart->marks_left_out));
        svg_text(svg, x, y, SVG_START, SVG_SIZE, SVG_DIM, words);
        return;
    }
    text_add_u64(&text, i + 1);
    svg_text(svg, x + 30, y, SVG_END, SVG_SIZE, SVG_INK, words);
    text_clear(&text);
    text_add_fixed(&text, (int64_t)(flags->chart->marks[i].time_ns / (10 * MS_NS)), 2);
    text_add(&text, " s");
    svg_text(svg, x + LIST_INDENT - 15, y, SVG_END, SVG_SIZE, SVG_DIM, words);
    svg_text_cut(cut, sizeof cut, flags->flags[i].words, SVG_SIZE, LIST_WIDTH - LIST_INDENT - 10);
    svg_text(svg, x + LIST_INDENT, y, SVG_START, SVG_SIZE, colour_of(flags, i, SVG_INK), cut);
}

void chart_flags_list(const struct chart_flags *flags, struct svg *svg, double y)
{
    uint32_t count = lines_of(flags), half = (count + 1) / 2;
    for (uint32_t i = 0; i < count; i++)
        draw_line(flags, svg, i, SVG_MARGIN + (i < half ? 0 : LIST_WIDTH),
                  y + SVG_SIZE + i % half * LIST_ROW);
}
