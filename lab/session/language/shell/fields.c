/*
 * Implements the filters that work on the fields of a line: sort, uniq and cut. awk is in awk.c.
 */
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"

#include <stdlib.h>
#include <string.h>

/* --- Parsing arguments ------------------------------------------------------------------------ */

bool field_parse_number(struct shell_filter *filter, const char **at)
{
    size_t digits = strspn(*at, "0123456789");
    bool last = filter->program == FILTER_AWK && strncmp(*at, "NF", 2) == 0;
    if ((!last && (digits == 0 || digits > 6)) || filter->field_count == FIELDS_MAX)
        return false;
    filter->fields[filter->field_count++] = last ? FIELD_LAST : (uint32_t)strtoul(*at, NULL, 10);
    *at += last ? 2 : digits;
    return true;
}

static bool parse_field_list(struct shell_filter *filter, const char *at)
{
    for (; field_parse_number(filter, &at) && filter->fields[filter->field_count - 1]; at++)
        if (*at != ',')
            return !*at;
    return false;
}

static bool parse_filter_flags(struct shell_filter *filter, const char *word, const char *allowed)
{
    filter->invert = filter->invert || strchr(word, 'r');
    filter->numeric = filter->numeric || strpbrk(word, "nh");
    filter->has_units = filter->has_units || strchr(word, 'h');
    filter->unique = filter->unique || strchr(word, 'u');
    filter->count_only = filter->count_only || strchr(word, 'c');
    return !word[strspn(word, allowed)];
}

bool field_filter_parse(const struct job *job, struct shell_filter *filter)
{
    const char *name = job_word(job, 0), *value;
    bool sort = name[0] == 's', cut = name[0] == 'c', awk = name[0] == 'a', ok = true;
    filter->program = sort ? FILTER_SORT : cut ? FILTER_CUT : awk ? FILTER_AWK : FILTER_UNIQ;
    filter->delimiter = cut ? '\t' : 0;
    for (unsigned i = 1; ok && i < job->words.count; i++) {
        const char *word = job_word(job, i);
        if (name[0] != 'u' && (value = job_option(job, &i,
                                                  sort  ? "-t"
                                                  : cut ? "-d"
                                                        : "-F",
                                                  "--delimiter")) != NULL) {
            filter->delimiter = (char)(awk && *value == ' ' ? 0 : *value);
            ok = strlen(value) == 1;
        } else if (cut) {
            value = job_option(job, &i, "-f", "--fields");
            ok = value && parse_field_list(filter, value);
        } else if (awk) {
            ok = !filter->field_count && awk_parse(filter, word);
        } else if (sort && (value = job_option(job, &i, "-k", "--key")) != NULL) {
            ok = !filter->field_count && field_parse_number(filter, &value);
            if (ok && *value == ',') /* The key's last field is taken to be its first. */
                value += 1 + strspn(value + 1, "0123456789");
            ok = ok && parse_filter_flags(filter, value, "nrh");
        } else {
            ok = word[0] == '-' && parse_filter_flags(filter, word + 1, sort ? "nruh" : "c");
        }
    }
    return ok && (filter->field_count || !(cut || awk));
}

/* --- Filtering -------------------------------------------------------------------------------- */

const char *field_find(const char *line, char delimiter, uint32_t number, size_t *bytes)
{
    const char delimiters[] = {(char)(delimiter ? delimiter : ' '), delimiter ? 0 : '\t', 0},
               *last = NULL;
    *bytes = strlen(line);
    for (uint32_t i = 1; number; i++) {
        line += delimiter ? 0 : strspn(line, delimiters);
        if (!delimiter && !*line)
            return number == FIELD_LAST ? last : NULL;
        *bytes = strcspn(line, delimiters);
        if (i == number)
            break;
        last = line;
        if (!line[*bytes])
            return number == FIELD_LAST ? last : NULL;
        line += *bytes + 1;
    }
    return line;
}

static bool is_listed(const struct shell_filter *cut, uint32_t number)
{
    for (uint32_t i = 0; i < cut->field_count; i++)
        if (cut->fields[i] == number)
            return true;
    return false;
}

static void apply_cut(const struct shell_filter *cut, const char *line, struct text *text)
{
    const char delimiters[] = {cut->delimiter, 0};
    bool first = true, whole = !strchr(line, cut->delimiter);
    for (uint32_t number = 1;; number++) {
        size_t bytes = strcspn(line, delimiters);
        if (whole || is_listed(cut, number)) {
            text_add(text, first ? "" : delimiters);
            text_add_bytes(text, line, bytes);
            first = false;
        }
        if (!line[bytes])
            return;
        line += bytes + 1;
    }
}

static int key_order(const struct line *a, const struct line *b)
{
    return a->key ? strcmp(a->key, b->key) : (a->number > b->number) - (a->number < b->number);
}

static int line_order(const void *a, const void *b)
{
    int order = key_order(a, b);
    return order ? order : strcmp(((const struct line *)a)->text, ((const struct line *)b)->text);
}

static double size_suffix_factor(char suffix)
{
    static const char suffixes[] = "KMGTP";
    const char *found = suffix ? strchr(suffixes, suffix) : NULL;
    return found ? (double)(1ull << 10 * (found - suffixes + 1)) : 1;
}

/* Sorts as in the C locale. */
static void apply_sort(const struct shell_filter *sort, struct line *lines, size_t count,
                       struct text *text)
{
    for (size_t i = 0, bytes; i < count; i++) {
        char digits[40] = "";
        const char *key = field_find(lines[i].text, sort->delimiter, sort->fields[0], &bytes);
        key = key ? key : "";
        lines[i].key = sort->numeric ? NULL : key;
        key += strspn(key, " \t");
        text_add_bytes(&TEXT(digits), key, strspn(key, "-.0123456789"));
        lines[i].number = strtod(digits, NULL);
        if (sort->has_units)
            lines[i].number *= size_suffix_factor(key[strlen(digits)]);
    }
    qsort(lines, count, sizeof *lines, line_order);
    for (size_t i = 0; i < count; i++) {
        size_t at = sort->invert ? count - 1 - i : i;
        if (sort->unique && at && key_order(&lines[at - 1], &lines[at]) == 0)
            continue;
        text_printf(text, "%s\n", lines[at].text);
    }
}

/* Appends the first line and returns how many consecutive lines are equal to it. */
static size_t apply_uniq(const struct shell_filter *uniq, const struct line *lines, size_t count,
                         struct text *text)
{
    size_t repeats = 1;
    while (repeats < count && strcmp(lines[0].text, lines[repeats].text) == 0)
        repeats++;
    if (uniq->count_only) {
        for (size_t threshold = 1000000; threshold > repeats; threshold /= 10)
            text_add_char(text, ' ');
        text_printf(text, "%zu ", repeats);
    }
    text_add(text, lines[0].text);
    return repeats;
}

void field_filter_apply(const struct shell_filter *filter, struct line *lines, size_t count,
                        struct text *text)
{
    if (filter->program == FILTER_SORT) {
        apply_sort(filter, lines, count, text);
        return;
    }
    if (filter->program == FILTER_AWK) {
        awk_apply(filter, lines, count, text);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        if (filter->program == FILTER_UNIQ)
            i += apply_uniq(filter, lines + i, count - i, text) - 1;
        else
            apply_cut(filter, lines[i].text, text);
        text_add_char(text, '\n');
    }
}
