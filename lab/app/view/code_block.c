/* Colors code by a few rules that suit shell commands, SQL and configuration files. */
#include "lab/app/view/code_block.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tui/term/host.h"
#include "lab/tui/ui/controls.h"
#include "sim/engine/ascii.h"

enum syntax { SYNTAX_OTHER, SYNTAX_SHELL, SYNTAX_SQL, SYNTAX_CONFIG };

static const struct code_language {
    const char *name, *tag;
    enum syntax syntax;
} languages[] = {{"sh", "shell", SYNTAX_SHELL},     {"bash", "shell", SYNTAX_SHELL},
                 {"shell", "shell", SYNTAX_SHELL},  {"sql", "SQL", SYNTAX_SQL},
                 {"properties", "", SYNTAX_CONFIG}, {"yaml", "YAML", SYNTAX_CONFIG},
                 {"yml", "YAML", SYNTAX_CONFIG},    {"nginx", "", SYNTAX_CONFIG},
                 {"conf", "", SYNTAX_CONFIG},       {"ini", "", SYNTAX_CONFIG},
                 {"toml", "TOML", SYNTAX_CONFIG},   {"", "", SYNTAX_OTHER}};

static const struct code_language *find_language(const char *name)
{
    const struct code_language *language = languages;
    while (language->name[0] && strcmp(language->name, name) != 0)
        language++;
    return language;
}

struct code_heading code_heading_of(struct code_heading heading, enum language language)
{
    static const char *const titles[][LANGUAGES] = {[SYNTAX_OTHER] = {"Code", "코드"},
                                                    [SYNTAX_SHELL] = {"Commands", "명령어"},
                                                    [SYNTAX_SQL] = {"Queries", "쿼리"},
                                                    [SYNTAX_CONFIG] = {"Settings", "설정"}};
    const struct code_language *entry = find_language(heading.language);
    if (!heading.tag[0])
        text_add(&TEXT(heading.tag), entry->tag[0] ? entry->tag : heading.language);
    if (!heading.title[0])
        text_add(&TEXT(heading.title), titles[entry->syntax][language]);
    return heading;
}

static bool is_comment_start(const char *line, const char *at, enum syntax syntax)
{
    if (at > line && at[-1] != ' ')
        return false;
    if (syntax == SYNTAX_SQL)
        return strncmp(at, "--", 2) == 0;
    return *at == '#' || (syntax == SYNTAX_OTHER && strncmp(at, "//", 2) == 0);
}

/* A token is a quoted string, a word, or a single separator. */
static size_t token_length(const char *at)
{
    const char *close = *at == '\'' || *at == '"' ? strchr(at + 1, *at) : NULL;
    size_t length = close ? (size_t)(close - at) + 1 : strcspn(at, " =;,()|");
    return length ? length : 1;
}

/* `first` is true for the first word of a command or a setting. */
static enum style token_style(const char *token, size_t length, enum syntax syntax, bool first)
{
    bool is_value = ascii_is_digit(*token) || *token == '\'' || *token == '"';
    if (strchr(" =;,()|", *token) || (length == 1 && *token == '-'))
        return STYLE_TEXT;
    if (syntax == SYNTAX_CONFIG)
        return first ? STYLE_CODE : STYLE_STRONG;
    if (syntax == SYNTAX_SHELL && first)
        return STYLE_CODE;
    if (syntax == SYNTAX_SQL && strspn(token, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == length)
        return STYLE_CODE;
    return is_value ? STYLE_STRONG : *token == '@' ? STYLE_CODE : STYLE_TEXT;
}

static void highlight(struct text *to, const char *line, enum syntax syntax)
{
    bool first = true;
    for (const char *at = line; *at;) {
        bool comment = is_comment_start(line, at, syntax);
        size_t length = comment ? strlen(at) : token_length(at);
        enum style style = comment ? STYLE_MUTED : token_style(at, length, syntax, first);
        if (style == STYLE_TEXT)
            text_add_bytes(to, at, length);
        else
            text_printf(to, UI_STYLED("%.*s"), UI_LETTER(style), (int)length, at);
        first = *at == '|' || *at == ';' || (first && style == STYLE_TEXT);
        at += length;
    }
}

/* The rest of a wrapped line is indented, so that it does not look like another command. */
static int draw_line(struct canvas *canvas, struct rect area, const char *line, enum syntax syntax)
{
    size_t spaces = strspn(line, " "), bytes = 4 * strlen(line) + 1;
    int indent = ui_min((int)spaces, area.columns / 2), rows = 1;
    struct text styled = {.at = calloc(1, bytes), .bytes = bytes};
    if (!styled.at)
        return rows;
    highlight(&styled, line + spaces, syntax);
    struct rect first = {area.row, area.column + indent, 1, area.columns - indent - 2};
    struct rect rest = {area.row + 1, first.column + 2, INT16_MAX, first.columns};
    if (ui_width(styled.at) <= area.columns - indent) {
        ui_text(canvas, first.row, first.column, 0, STYLE_TEXT, styled.at);
    } else {
        /* Arguments that fit on a line of their own stay together, as in CONFIG SET KEY VALUE. */
        char *arguments = strchr(styled.at, ' ');
        if (syntax == SYNTAX_SHELL && line[spaces] != '#' && arguments &&
            ui_width(arguments + 1) <= rest.columns)
            *arguments = '\n';
        ui_paragraph(canvas, first, 0, STYLE_TEXT, styled.at);
        rows = ui_paragraph(canvas, rest, 1, STYLE_TEXT, styled.at);
    }
    free(styled.at);
    return rows;
}

int code_draw(struct canvas *canvas, struct rect area, const char *language, const char *code)
{
    char *copy = strdup(code), *rest = copy;
    int top = area.row;
    for (char *tab = copy; tab && (tab = strchr(tab, '\t'));)
        *tab = ' ';
    while (rest && *rest)
        area.row += draw_line(canvas, area, strsep(&rest, "\n"), find_language(language)->syntax);
    free(copy);
    return area.row - top;
}

int code_block_draw(struct canvas *canvas, struct rect area, const struct code_block *block,
                    enum language language)
{
    const int inset = canvas->large ? 3 : 2;
    const char *copy = canvas->phone ? tr(language, UI_YOU("Copy"), UI_YOU("복사"))
                                     : tr(language, UI_YOU("y") " copy", UI_YOU("y") " 복사");
    int row = area.row + 1 + block->is_padded;
    char title[512] = "", number[24] = "";
    if (block->number)
        text_printf(&TEXT(number), UI_YOU("%u"), block->number);
    text_printf(&TEXT(title), "%s%s%s", number, number[0] && block->title[0] ? " " : "",
                block->title);
    if (ui_width(title) > area.columns - 6) { /* The border would cut the title. */
        text_add(&TEXT_CLEARED(title), number);
        row += ui_paragraph(canvas,
                            (struct rect){row, area.column + inset, 9, area.columns - 2 * inset}, 0,
                            STYLE_STRONG, block->title);
    }
    row += code_draw(canvas, (struct rect){row, area.column + inset, 0, area.columns - inset - 2},
                     block->syntax, block->code);
    area.rows = row + block->is_padded + 1 - area.row;
    ui_frame(canvas, area, 0,
             &(struct ui_frame){.title = title,
                                .tag = block->tag,
                                .legend = block->is_selected ? copy : NULL,
                                .border = block->is_selected ? STYLE_YOU : STYLE_LINE});
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                block->is_selected ? spot_key("y") : block->select);
    return area.rows;
}

void code_block_copy(struct model *model, unsigned number, const char *code)
{
    char copied[64];
    host_copy(code);
    if (number)
        text_printf(&TEXT(copied),
                    tr(model->language, "Copied item %u.", "%u번 항목을 복사했습니다."), number);
    else
        text_add(&TEXT(copied), tr(model->language, "Copied.", "복사했습니다."));
    model_tell(model, "%s%s", copied,
               host_is_page() ? ""
                              : tr(model->language, " If pasting fails, press w to save a file.",
                                   " 복사가 안 되면 w로 저장하세요."));
}
