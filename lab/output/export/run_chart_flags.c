/*
 * Lays out and draws the marks of a run's chart as flags, so that their labels overlap neither each
 * other nor a curve.
 */
#include "lab/output/export/run_chart_draw.h"

#include <stdio.h>
#include <string.h>

#define FLAG_ROW_HEIGHT      30
#define FLAG_GAP             7   /* Between a flag's line and its label. */
#define MAX_FLAG_LABEL_WIDTH 520 /* In pixels. Longer labels are truncated. */
#define LIST_ROW_HEIGHT      32
#define LIST_WIDTH           600 /* The width of one of the list's two columns. */
#define LIST_INDENT          170 /* The offset of a label in the list, after its number and time. */
#define RIGHT_EDGE           1270

/* --- Layout ----------------------------------------------------------------------------------- */

static const char *colour_of(const struct chart_flags *flags, uint32_t i,
                             const char *default_colour)
{
    return flags->chart->marks[i].is_fault ? SVG_LOST : default_colour;
}

/* Builds a flag's label. If the mark applies to only some variants, their names come first, as
 * in "blue: kill cache". */
static void build_flag_label(struct chart_flag *flag, const struct chart_mark *mark,
                             const char *const *variants, uint32_t variant_count)
{
    struct text label = TEXT_CLEARED(flag->label);
    uint32_t all_variants = (1u << variant_count) - 1;
    for (uint32_t i = 0; i < variant_count && mark->variants && mark->variants != all_variants; i++)
        if (mark->variants >> i & 1) {
            text_add(&label, label.used ? ", " : "");
            text_add(&label, variants[i]);
        }
    text_add(&label, label.used ? ": " : "");
    text_add(&label, mark->label);
}

/* Assigns the flags to rows from last to first, so that a taller flag's line is left of all the
 * labels below it. Returns false if there are not enough rows. */
static bool assign_flag_rows(struct chart_flags *flags)
{
    double row_starts[FLAG_ROWS];
    for (uint32_t row = 0; row < FLAG_ROWS; row++)
        row_starts[row] = RIGHT_EDGE + FLAG_GAP;
    flags->row_count = 0;
    for (uint32_t i = flags->count; i-- > 0;) {
        struct chart_flag *flag = &flags->flags[i];
        double width = svg_text_width(flag->label, SVG_FONT_SIZE);
        bool leftward = flag->x + FLAG_GAP + width > RIGHT_EDGE;
        flag->begin = leftward ? flag->x - FLAG_GAP - width : flag->x + FLAG_GAP;
        flag->end = flag->begin + width;
        flag->row = 0;
        while (flag->row < FLAG_ROWS && flag->end + FLAG_GAP > row_starts[flag->row])
            flag->row++;
        if (flag->row == FLAG_ROWS)
            return false;
        row_starts[flag->row] = flag->begin < flag->x ? flag->begin : flag->x;
        flags->row_count = flag->row >= flags->row_count ? flag->row + 1 : flags->row_count;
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
        char truncated[sizeof flag->label];
        build_flag_label(flag, &chart->marks[i], variants, variant_count);
        svg_text_truncate(truncated, sizeof truncated, flag->label, SVG_FONT_SIZE,
                          MAX_FLAG_LABEL_WIDTH);
        memcpy(flag->label, truncated, sizeof truncated);
        flag->x = svg_plot_x(plot, (int64_t)chart->marks[i].time_ns);
    }
    flags->is_listed = !assign_flag_rows(flags);
    flags->row_count = flags->is_listed ? 1 : flags->row_count;
}

double chart_flags_height(const struct chart_flags *flags)
{
    return flags->row_count * FLAG_ROW_HEIGHT;
}

/* --- Flags above the first plot --------------------------------------------------------------- */

static void draw_flag_labels(const struct chart_flags *flags, struct svg *svg, double top)
{
    for (uint32_t i = 0; i < flags->count; i++) {
        const struct chart_flag *flag = &flags->flags[i];
        double baseline = top - flag->row * FLAG_ROW_HEIGHT - 9;
        svg_rect(svg, flag->begin - 2, baseline - SVG_FONT_SIZE + 3, flag->end - flag->begin + 4,
                 SVG_FONT_SIZE + 3, "#ffffff");
        bool leftward = flag->begin < flag->x;
        svg_text(svg, leftward ? flag->end : flag->begin, baseline, leftward ? SVG_END : SVG_START,
                 SVG_FONT_SIZE, colour_of(flags, i, SVG_TEXT_COLOUR), flag->label);
    }
}

/* Draws each flag's number, or a range such as "3-14" for flags that are too close together. */
static void draw_numbers(const struct chart_flags *flags, struct svg *svg, double top)
{
    char label[32];
    for (uint32_t i = 0, next; i < flags->count; i = next) {
        double begin = flags->flags[i].x, width = 0;
        snprintf(label, sizeof label, "%u", i + 1);
        for (next = i + 1; next < flags->count; next++) {
            width = svg_text_width(label, SVG_FONT_SIZE);
            if (flags->flags[next].x > begin + width + FLAG_GAP)
                break;
            snprintf(label, sizeof label, "%u-%u", i + 1, next + 1);
        }
        svg_text(svg, begin, top - 9, SVG_START, SVG_FONT_SIZE, SVG_TEXT_COLOUR, label);
    }
}

void chart_flags_draw(const struct chart_flags *flags, struct svg *svg, const struct svg_plot *plot,
                      bool is_first_plot)
{
    for (uint32_t i = 0; i < flags->count; i++) {
        const struct chart_flag *flag = &flags->flags[i];
        double above =
            is_first_plot && !flags->is_listed ? (flag->row + 1) * FLAG_ROW_HEIGHT - 4 : 0;
        svg_line(svg, flag->x, plot->top - above, flag->x, plot->top + plot->height, 2,
                 colour_of(flags, i, SVG_DIM), "2 4");
    }
    if (is_first_plot && flags->is_listed)
        draw_numbers(flags, svg, plot->top);
    else if (is_first_plot)
        draw_flag_labels(flags, svg, plot->top);
}

/* --- The list below the chart ----------------------------------------------------------------- */

static uint32_t list_entry_count(const struct chart_flags *flags)
{
    uint32_t has_overflow = flags->count > MAX_LISTED_FLAGS || flags->chart->omitted_mark_count;
    uint32_t listed = flags->count < MAX_LISTED_FLAGS ? flags->count : MAX_LISTED_FLAGS;
    return flags->is_listed ? listed + has_overflow : 0;
}

double chart_flags_list_height(const struct chart_flags *flags)
{
    uint32_t rows = (list_entry_count(flags) + 1) / 2;
    return rows * LIST_ROW_HEIGHT + (flags->is_listed ? LIST_ROW_HEIGHT / 2.0 : 0);
}

/* Draws one list entry with its number, time and label. If there are too many marks, the last
 * entry says how many were omitted. */
static void draw_list_entry(const struct chart_flags *flags, struct svg *svg, uint32_t i, double x,
                            double y)
{
    char buffer[200], truncated[200];
    struct text text = TEXT_CLEARED(buffer);
    if (i == MAX_LISTED_FLAGS) {
        text_printf(&text, tr(flags->language, "and %s more", "외 %s건"),
                    GROUPED(flags->count - MAX_LISTED_FLAGS + flags->chart->omitted_mark_count));
        svg_text(svg, x, y, SVG_START, SVG_FONT_SIZE, SVG_DIM, buffer);
        return;
    }
    text_add_u64(&text, i + 1);
    svg_text(svg, x + 30, y, SVG_END, SVG_FONT_SIZE, SVG_TEXT_COLOUR, buffer);
    text_clear(&text);
    text_add_fixed(&text, (int64_t)(flags->chart->marks[i].time_ns / (10 * MS_NS)), 2);
    text_add(&text, " s");
    svg_text(svg, x + LIST_INDENT - 15, y, SVG_END, SVG_FONT_SIZE, SVG_DIM, buffer);
    svg_text_truncate(truncated, sizeof truncated, flags->flags[i].label, SVG_FONT_SIZE,
                      LIST_WIDTH - LIST_INDENT - 10);
    svg_text(svg, x + LIST_INDENT, y, SVG_START, SVG_FONT_SIZE,
             colour_of(flags, i, SVG_TEXT_COLOUR), truncated);
}

void chart_flags_draw_list(const struct chart_flags *flags, struct svg *svg, double y)
{
    uint32_t count = list_entry_count(flags), half = (count + 1) / 2;
    for (uint32_t i = 0; i < count; i++)
        draw_list_entry(flags, svg, i, SVG_MARGIN + (i < half ? 0 : LIST_WIDTH),
                        y + SVG_FONT_SIZE + i % half * LIST_ROW_HEIGHT);
}
