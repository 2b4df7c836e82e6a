/* Implements the awk programs that have one optional condition and print fields. */
#include "lab/session/language/shell/internal.h"

#include <regex.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"

static bool awk_accept(const char **at, const char *token)
{
    *at += strspn(*at, " ");
    if (strncmp(*at, token, strlen(token)) != 0)
        return false;
    *at += strlen(token);
    return true;
}

/* Reads a number, a "string" or a /regex/. */
static bool awk_parse_value(struct shell_filter *awk, const char **at)
{
    struct text value = TEXT_CLEARED(awk->pattern);
    const bool is_regex = strchr(awk->comparison, '~') != NULL;
    if (!awk_accept(at, is_regex ? "/" : "\"")) {
        text_add_bytes(&value, *at, strspn(*at, "-.0123456789"));
        *at += value.used;
        awk->numeric = true;
        return !is_regex && value.used != 0 && !value.cut;
    }

    for (const char end = is_regex ? '/' : '"'; **at != end; ++*at) {
        if (**at == 0)
            return false;
        *at += **at == '\\' && (*at)[1] == end;
        text_add_char(&value, **at);
    }
    ++*at;
    if (!is_regex)
        return !value.cut;

    regex_t regex;
    if (value.cut || !pattern_is_cheap(awk->pattern) ||
        regcomp(&regex, awk->pattern, REG_EXTENDED | REG_NOSUB) != 0)
        return false;
    regfree(&regex);
    return true;
}

static bool awk_parse_condition(struct shell_filter *awk, const char **at)
{
    static const char *const comparisons[] = {"==", "!=", ">=", "<=", "!~", ">", "<", "~"};
    if (awk_accept(at, "NR")) {
        awk->tested_field = FIELD_LINE_NUMBER;
    } else if (awk_accept(at, "$")) {
        if (!field_parse_number(awk, at))
            return false;
        awk->tested_field = awk->fields[--awk->field_count];
    } else {
        text_add(&TEXT(awk->comparison), awk_accept(at, "!") ? "!~" : "~");
        return awk_parse_value(awk, at);
    }

    for (size_t i = 0; i < sizeof comparisons / sizeof *comparisons; i++)
        if (awk_accept(at, comparisons[i])) {
            text_add(&TEXT(awk->comparison), comparisons[i]);
            return awk_parse_value(awk, at);
        }
    return false;
}

static bool awk_parse_action(struct shell_filter *awk, const char **at)
{
    if (!awk_accept(at, "print"))
        return false;
    for (bool has_more = awk_accept(at, "$"); has_more;) {
        if (!field_parse_number(awk, at))
            return false;
        has_more = awk_accept(at, ",");
        if (has_more && !awk_accept(at, "$"))
            return false;
    }
    awk_accept(at, ";");
    return awk_accept(at, "}");
}

bool awk_parse(struct shell_filter *awk, const char *program)
{
    const char *at = program + strspn(program, " ");
    if ((*at != '{' && !awk_parse_condition(awk, &at)) ||
        (awk_accept(&at, "{") && !awk_parse_action(awk, &at)))
        return false;

    if (awk->field_count == 0)
        awk->fields[awk->field_count++] = 0; /* The default is the whole line. */
    return at[strspn(at, " ")] == 0;
}

/* awk compares numbers only if both sides look like one. `regex` is NULL for a comparison. */
static bool awk_selects(const struct shell_filter *awk, const regex_t *regex, const char *line,
                        size_t number)
{
    char field[COMMAND_BYTES], *end;
    struct text text = TEXT_CLEARED(field);
    size_t bytes;
    const char *start = field_find(line, awk->delimiter, awk->tested_field, &bytes);
    if (awk->tested_field == FIELD_LINE_NUMBER)
        text_add_u64(&text, number);
    else if (start)
        text_add_bytes(&text, start, bytes);
    if (regex)
        return (regexec(regex, field, 0, NULL, 0) == 0) == (awk->comparison[0] == '~');

    int order = strcmp(field, awk->pattern);
    const double value = strtod(field, &end), limit = strtod(awk->pattern, NULL);
    if (awk->numeric && text.used != 0 && *end == 0)
        order = (value > limit) - (value < limit);
    if (order == 0)
        return word_listed(awk->comparison, "== >= <=");
    return word_listed(awk->comparison, order > 0 ? "!= > >=" : "!= < <=");
}

void awk_apply(const struct shell_filter *awk, const struct line *lines, size_t count,
               struct text *text)
{
    regex_t regex;
    const bool has_regex = strchr(awk->comparison, '~') != NULL;
    if (has_regex && regcomp(&regex, awk->pattern, REG_EXTENDED | REG_NOSUB) != 0)
        return;

    for (size_t i = 0; i < count; i++) {
        if (awk->comparison[0] &&
            !awk_selects(awk, has_regex ? &regex : NULL, lines[i].text, i + 1))
            continue;
        for (uint32_t k = 0; k < awk->field_count; k++) {
            size_t bytes;
            const char *field = field_find(lines[i].text, awk->delimiter, awk->fields[k], &bytes);
            text_add(text, k ? " " : "");
            if (field)
                text_add_bytes(text, field, bytes);
        }
        text_add_char(text, '\n');
    }
    if (has_regex)
        regfree(&regex);
}
