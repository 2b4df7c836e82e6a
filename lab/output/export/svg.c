/* Writes the basic elements of an SVG document: its header, text, lines and rectangles. */
#include "lab/output/export/svg.h"

#include <string.h>

#include "lab/tui/canvas/grapheme.h"
#include "lab/output/export/svg_attributes.h"

#define FONTS                                                                                      \
    "system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'Apple SD Gothic Neo', "           \
    "'Malgun Gothic', 'Noto Sans CJK KR', 'Noto Sans KR', NanumGothic, sans-serif"

/* --- Numbers and text ------------------------------------------------------------------------- */

void svg_write_number(FILE *file, double pixels)
{
    char digits[32];
    text_add_decimal(&TEXT(digits), (int64_t)(pixels * 10 + (pixels < 0 ? -0.5 : 0.5)), 1);
    fputs(digits, file);
}

static void write_svg_attribute(FILE *file, const char *name, double pixels)
{
    fprintf(file, " %s=\"", name);
    svg_write_number(file, pixels);
    putc('"', file);
}

static void write_xml_escaped(FILE *file, const char *bytes)
{
    for (; *bytes; bytes++)
        switch (*bytes) {
        case '&':
            fputs("&amp;", file);
            break;
        case '<':
            fputs("&lt;", file);
            break;
        case '>':
            fputs("&gt;", file);
            break;
        case '"':
            fputs("&quot;", file);
            break;
        default:
            putc(*bytes, file);
        }
}

static void write_svg_graphemes(FILE *file, const char *string)
{
    struct grapheme grapheme;
    while (*string) {
        string = grapheme_next(string, &grapheme);
        if (grapheme.width)
            write_xml_escaped(file, grapheme.bytes);
    }
}

/* --- The document ----------------------------------------------------------------------------- */

void svg_open(struct svg *svg, FILE *file, int width, int height, const char *title)
{
    *svg = (struct svg){.file = file};
    fprintf(file,
            SVG_SIGNATURE "xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" "
                          "viewBox=\"0 0 %d %d\" font-family=\"" FONTS "\">\n",
            width, height, width, height);
    if (title) {
        fputs("<title>", file);
        write_svg_graphemes(file, title);
        fputs("</title>\n", file);
    }
    svg_rect(svg, 0, 0, width, height, "#ffffff");
    if (!title)
        return;
    char truncated[400];
    double max_width = width - 2 * SVG_MARGIN;
    int size = SVG_TITLE_SIZE;
    while (size > SVG_FONT_SIZE && svg_text_width(title, size) > max_width)
        size--;
    svg_text_truncate(truncated, sizeof truncated, title, size, max_width);
    svg_text(svg, SVG_MARGIN, 46, SVG_START, size, SVG_TEXT_COLOUR, truncated);
}

void svg_close(struct svg *svg)
{
    fputs("</svg>\n", svg->file);
}

void svg_text(struct svg *svg, double x, double y, enum svg_anchor anchor, int size,
              const char *colour, const char *string)
{
    static const char *const anchors[] = {"", " text-anchor=\"middle\"", " text-anchor=\"end\""};
    fputs("<text", svg->file);
    write_svg_attribute(svg->file, "x", x);
    write_svg_attribute(svg->file, "y", y);
    fprintf(svg->file, "%s font-size=\"%d\" fill=\"%s\">", anchors[anchor], size, colour);
    write_svg_graphemes(svg->file, string);
    fputs("</text>\n", svg->file);
}

/* Returns a character's width in thousandths of the font size. The widths are those of wide
 * fonts (DejaVu Sans, Verdana), so text in a narrower font cannot overlap anything. */
static unsigned svg_grapheme_width(const struct grapheme *grapheme)
{
    char c = grapheme->bytes[0];
    if (grapheme->width != 1 || (unsigned char)c >= 0x80)
        return grapheme->width == 1 ? 640 : grapheme->width * 500u;
    if (strchr(" .,:;|!'ijlI()[]/", c))
        return 370;
    if (strchr("mwMW%@", c))
        return 960;
    return c >= 'A' && c <= 'Z' ? 710 : 620;
}

double svg_text_width(const char *string, int size)
{
    struct grapheme grapheme;
    uint64_t sum = 0;
    while (*string) {
        string = grapheme_next(string, &grapheme);
        sum += svg_grapheme_width(&grapheme);
    }
    return (double)sum * size / 1000;
}

void svg_text_truncate(char *out, size_t bytes, const char *string, int size, double width)
{
    struct text text = {out, bytes, 0, false};
    struct grapheme grapheme;
    text_clear(&text);
    bool fits = svg_text_width(string, size) <= width && strlen(string) < bytes;
    double remaining = width * 1000 / size - (fits ? 0 : 1000);
    while (*string) {
        string = grapheme_next(string, &grapheme);
        remaining -= svg_grapheme_width(&grapheme);
        if (!fits && (remaining < 0 || text.used + strlen(grapheme.bytes) + sizeof "…" > bytes))
            break;
        text_add(&text, grapheme.bytes);
    }
    text_add(&text, fits ? "" : "…");
}

void svg_line(struct svg *svg, double x1, double y1, double x2, double y2, double width,
              const char *colour, const char *dash)
{
    fputs("<line", svg->file);
    write_svg_attribute(svg->file, "x1", x1);
    write_svg_attribute(svg->file, "y1", y1);
    write_svg_attribute(svg->file, "x2", x2);
    write_svg_attribute(svg->file, "y2", y2);
    fprintf(svg->file, " stroke=\"%s\"", colour);
    write_svg_attribute(svg->file, "stroke-width", width);
    if (dash)
        fprintf(svg->file, " stroke-dasharray=\"%s\"", dash);
    fputs("/>\n", svg->file);
}

void svg_rect(struct svg *svg, double x, double y, double width, double height, const char *colour)
{
    fputs("<rect", svg->file);
    write_svg_attribute(svg->file, "x", x);
    write_svg_attribute(svg->file, "y", y);
    write_svg_attribute(svg->file, "width", width);
    write_svg_attribute(svg->file, "height", height);
    fprintf(svg->file, " fill=\"%s\"/>\n", colour);
}
