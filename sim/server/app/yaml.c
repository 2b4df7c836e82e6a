/*
 * Reads the block style of YAML into dotted properties, and reports errors as SnakeYAML 2.4 does.
 * Flow collections, block scalars, anchors, tags and further documents are refused.
 */
#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/server/app/config.h"

#define YAML_DEPTH_MAX 16u
#define YAML_BOM       "\xef\xbb\xbf"

static const struct error_code app_yaml_unsupported = {
    .message = {{"line {0}: the lab does not read YAML's `{1}`; write one `key: value` on each "
                 "line",
                 "{0}번 줄: YAML의 `{1}` 문법은 지원하지 않습니다. 한 줄에 `key: value` 하나씩 "
                 "작성하세요"}}};

struct yaml_mark {
    const char *at, *line_start;
    unsigned line;
};

struct yaml_reader {
    struct app_config *config;
    struct yaml_mark here;
    unsigned depth;
    /* SnakeYAML finds a duplicate key only after it has parsed the whole file. */
    struct yaml_mark duplicate, duplicate_mapping;
    char duplicate_key[APP_VALUE_BYTES];
};

/* The place in the tree at which a node is read. */
struct yaml_place {
    const char *name;
    uint16_t parent;   /* As in struct app_property. */
    int indent;        /* Of the enclosing collection, or -1. */
    unsigned key_line; /* The line of the key whose value this is, or 0. */
};

struct yaml_scalar {
    struct yaml_mark start;
    bool is_quoted, is_cut;
    char text[APP_VALUE_BYTES];
};

static int yaml_column(struct yaml_mark mark)
{
    return (int)(mark.at - mark.line_start);
}

static bool yaml_is_break(char c)
{
    return c == '\n' || c == '\r';
}

/* An indicator such as a colon counts only before white space or the end of the file. */
static bool yaml_has_indicator(const char *at, char indicator)
{
    return at[0] == indicator && (at[1] == '\0' || ascii_is_space(at[1]));
}

static bool yaml_is_document_marker(struct yaml_mark mark)
{
    return yaml_column(mark) == 0 &&
           ((strncmp(mark.at, "--", 2) == 0 && yaml_has_indicator(mark.at + 2, '-')) ||
            (strncmp(mark.at, "..", 2) == 0 && yaml_has_indicator(mark.at + 2, '.')));
}

static bool yaml_is_at_end(const struct yaml_reader *reader)
{
    return *reader->here.at == '\0' || yaml_is_document_marker(reader->here);
}

/* --- Errors ----------------------------------------------------------------------------------- */

static void yaml_append_mark(struct text *text, const char *sentence, struct yaml_mark mark)
{
    enum { SNIPPET_BYTES_MAX = 120 };
    const size_t bytes = strcspn(mark.line_start, "\r\n");
    unsigned column = 0;
    for (const char *at = mark.line_start; at < mark.at; at++)
        column += ((unsigned char)*at & 0xc0) != 0x80;

    text_printf(text, "%s\n in 'reader', line %u, column %u:\n", sentence, mark.line, column + 1);
    if (bytes <= SNIPPET_BYTES_MAX)
        text_printf(text, "    %.*s\n    %*s^\n", (int)bytes, mark.line_start, (int)column, "");
}

/* `context` may be NULL. */
static bool yaml_fail_in(struct yaml_reader *reader, const char *context, struct yaml_mark start,
                         const char *problem, struct yaml_mark mark)
{
    struct text text = TEXT_CLEARED(reader->config->message);
    if (context != NULL && start.at != mark.at)
        yaml_append_mark(&text, context, start);
    else if (context != NULL)
        text_printf(&text, "%s\n", context);
    yaml_append_mark(&text, problem, mark);
    reader->config->problem = APP_PROBLEM_YAML;
    return false;
}

static bool yaml_fail(struct yaml_reader *reader, const char *problem)
{
    return yaml_fail_in(reader, NULL, reader->here, problem, reader->here);
}

static bool yaml_fail_character(struct yaml_reader *reader, const char *shown)
{
    char problem[128];
    text_printf(&TEXT(problem),
                "found character '%s' that cannot start any token. (Do not use %s for indentation)",
                shown, shown);
    return yaml_fail_in(reader, "while scanning for the next token", reader->here, problem,
                        reader->here);
}

static bool yaml_refuse(struct yaml_reader *reader, size_t bytes)
{
    char syntax[4];
    text_add_bytes(&TEXT(syntax), reader->here.at, bytes);
    reader->config->problem = APP_PROBLEM_UNSUPPORTED;
    return error_set(&reader->config->unsupported, &app_yaml_unsupported, 0,
                     GROUPED(reader->here.line), syntax);
}

/* --- Scanning --------------------------------------------------------------------------------- */

static void yaml_next_line(struct yaml_mark *mark)
{
    mark->at += 1 + (mark->at[0] == '\r' && mark->at[1] == '\n');
    mark->line_start = mark->at;
    mark->line++;
}

/* Skips spaces, comments and line breaks. */
static bool yaml_skip_to_token(struct yaml_reader *reader)
{
    for (struct yaml_mark *here = &reader->here;; yaml_next_line(here)) {
        here->at += strspn(here->at, " ");
        if (*here->at == '#')
            here->at += strcspn(here->at, "\r\n");
        if (!yaml_is_break(*here->at))
            return *here->at != '\t' || yaml_fail_character(reader, "\\t(TAB)");
    }
}

/* A plain scalar continues on lines that are indented more than its collection. */
static void yaml_scan_plain(struct yaml_reader *reader, int indent, struct text *text)
{
    struct yaml_mark *here = &reader->here;
    for (;;) {
        while (*here->at != '\0' && !ascii_is_space(*here->at) &&
               !yaml_has_indicator(here->at, ':'))
            text_add_char(text, *here->at++);

        const struct yaml_mark gap = *here;
        here->at += strspn(here->at, " \t");
        while (yaml_is_break(*here->at)) {
            yaml_next_line(here);
            here->at += strspn(here->at, " ");
        }
        if (here->at == gap.at || yaml_is_at_end(reader) || *here->at == '#' || *here->at == '\t' ||
            yaml_has_indicator(here->at, ':') || yaml_column(*here) <= indent)
            return;

        if (here->line == gap.line)
            text_add_bytes(text, gap.at, (size_t)(here->at - gap.at));
        else if (here->line == gap.line + 1)
            text_add_char(text, ' ');
        else
            text_add_repeated(text, '\n', here->line - gap.line - 1);
    }
}

static bool yaml_scan_escape(struct yaml_reader *reader, struct yaml_mark start, struct text *text)
{
    static const char letters[] = "tnr\"\\/ ", bytes[] = "\t\n\r\"\\/ ";
    const char letter = reader->here.at[1];
    if (letter == '\0' || (unsigned char)letter > '~' || strchr("0abvfeN_LPxuU\t\r\n", letter))
        return yaml_refuse(reader, 1);

    reader->here.at++;
    const char *known = strchr(letters, letter);
    if (known == NULL) {
        char problem[48];
        text_printf(&TEXT(problem), "found unknown escape character %c(%d)", letter, letter);
        return yaml_fail_in(reader, "while scanning a double-quoted scalar", start, problem,
                            reader->here);
    }
    text_add_char(text, bytes[known - letters]);
    reader->here.at++;
    return true;
}

static bool yaml_scan_quoted(struct yaml_reader *reader, struct text *text)
{
    struct yaml_mark *here = &reader->here;
    const struct yaml_mark start = *here;
    const char quote = *here->at++;
    while (*here->at != quote || (quote == '\'' && here->at[1] == quote)) {
        if (*here->at == '\0')
            return yaml_fail_in(reader, "while scanning a quoted scalar", start,
                                "found unexpected end of stream", *here);

        if (yaml_is_break(here->at[strspn(here->at, " \t")])) {
            here->at += strspn(here->at, " \t");
            yaml_next_line(here);
            here->at += strspn(here->at, " \t");
            text_add_char(text, ' ');
        } else if (quote == '"' && *here->at == '\\') {
            if (!yaml_scan_escape(reader, start, text))
                return false;
        } else {
            text_add_char(text, *here->at);
            here->at += 1 + (*here->at == quote);
        }
    }
    here->at++;
    here->at += strspn(here->at, " ");
    return true;
}

static bool yaml_scan_scalar(struct yaml_reader *reader, int indent, struct yaml_scalar *scalar)
{
    const char first[2] = {*reader->here.at};
    struct text text = TEXT_CLEARED(scalar->text);
    scalar->start = reader->here;
    scalar->is_quoted = *first == '"' || *first == '\'';
    if (strchr("@`%", *first) != NULL)
        return yaml_fail_character(reader, first);
    if (strchr("[]{},&*!|>", *first) != NULL || yaml_has_indicator(reader->here.at, '?') ||
        yaml_has_indicator(reader->here.at, ':'))
        return yaml_refuse(reader, 1);

    if (!scalar->is_quoted)
        yaml_scan_plain(reader, indent, &text);
    else if (!yaml_scan_quoted(reader, &text))
        return false;
    scalar->is_cut = text.cut;
    return true;
}

/* A key and its colon must be on one line. */
static bool yaml_is_key(const struct yaml_reader *reader, const struct yaml_scalar *scalar)
{
    return reader->here.line == scalar->start.line && yaml_has_indicator(reader->here.at, ':');
}

/* Reports the token at which a collection or the document should have ended. */
static bool yaml_fail_token(struct yaml_reader *reader, const char *context, struct yaml_mark start,
                            int indent)
{
    const struct yaml_mark mark = reader->here;
    const bool starts_line = mark.line_start + strspn(mark.line_start, " ") == mark.at;
    const char *token = "<scalar>", *expected = "'<document start>'";
    struct yaml_scalar scalar;
    if (yaml_has_indicator(mark.at, '-') && yaml_column(mark) == indent)
        token = "-";
    else if (yaml_has_indicator(mark.at, '-'))
        token = "<block sequence start>";
    else if (!yaml_scan_scalar(reader, indent, &scalar))
        return false;
    else if (starts_line && yaml_is_key(reader, &scalar))
        token = "<block mapping start>";

    char problem[80];
    if (context != NULL)
        expected = "<block end>";
    text_printf(&TEXT(problem), "expected %s, but found '%s'", expected, token);
    return yaml_fail_in(reader, context, start, problem, mark);
}

/* --- Values ----------------------------------------------------------------------------------- */

/* Appends YAML 1.1's integers, such as 1_000, 010 and 0x10, in decimal. */
static bool yaml_append_integer(struct text *text, const char *at)
{
    static const char digits[] = "0123456789abcdef";
    const bool is_negative = *at == '-';
    at += *at == '-' || *at == '+';
    if (!ascii_is_digit(*at))
        return false;

    size_t base = 10;
    if (at[0] == '0' && at[1] == 'x' && at[2] != '\0')
        base = 16;
    else if (at[0] == '0')
        base = 8;

    int64_t number = 0;
    for (at += base / 16 * 2; *at != '\0'; at++) {
        const char *digit = memchr(digits, ascii_lower(*at), base);
        if (digit != NULL && number < INT64_MAX / 32)
            number = number * (int64_t)base + (digit - digits);
        else if (*at != '_')
            return false;
    }
    text_add_i64(text, is_negative ? -number : number);
    return true;
}

static bool yaml_is_one_of(const char *word, const char *words)
{
    return strlen(word) <= strlen("false") && list_has(words, word);
}

/* Appends a plain scalar as Spring sees it, and returns whether it is a string. */
static bool yaml_append_plain(struct text *text, const char *plain)
{
    const size_t whole = strspn(plain, "0123456789");
    if (yaml_is_one_of(plain, "~ null Null NULL"))
        return true;

    if (yaml_is_one_of(plain, "true True TRUE yes Yes YES on On ON")) {
        text_add(text, "true");
    } else if (yaml_is_one_of(plain, "false False FALSE no No NO off Off OFF")) {
        text_add(text, "false");
    } else if (!yaml_append_integer(text, plain)) {
        text_add(text, plain);
        return whole == 0 || plain[whole] != '.' ||
               plain[whole + 1 + strspn(plain + whole + 1, "0123456789")] != '\0';
    }
    return false;
}

/* Adds the property of a key or an item.  `scalar` is NULL if it has a collection. */
static bool yaml_add(struct yaml_reader *reader, const struct yaml_place *place,
                     const struct yaml_scalar *scalar)
{
    char name_buffer[APP_VALUE_BYTES], value_buffer[APP_VALUE_BYTES];
    struct text name = TEXT_CLEARED(name_buffer), value = TEXT_CLEARED(value_buffer);
    bool is_string = true;
    text_add(&name, place->name);
    if (scalar != NULL && scalar->is_quoted)
        text_add(&value, scalar->text);
    else if (scalar != NULL)
        is_string = yaml_append_plain(&value, scalar->text);
    value.cut |= scalar != NULL && scalar->is_cut;

    struct app_property *property =
        app_property_add(reader->config, APP_SOURCE_YAML, &name, &value);
    if (property == NULL)
        return false;
    property->parent = place->parent;
    property->has_value = scalar != NULL;
    property->is_string = is_string;
    if (scalar != NULL) {
        property->line = (uint16_t)scalar->start.line;
        property->column = (uint16_t)(yaml_column(scalar->start) + 1);
    }
    return true;
}

/* --- Collections ------------------------------------------------------------------------------ */

static bool yaml_read_node(struct yaml_reader *reader, const struct yaml_place *place);

static void yaml_check_duplicate(struct yaml_reader *reader, const struct yaml_place *place,
                                 const struct yaml_scalar *key, struct yaml_mark mapping)
{
    const struct app_config *config = reader->config;
    for (uint32_t i = place->parent; i < config->property_count; i++) {
        const struct app_property *other = &config->properties[i];
        if (reader->duplicate.at != NULL || other->parent != place->parent ||
            strcmp(config->strings + other->name, place->name) != 0)
            continue;
        reader->duplicate = key->start;
        reader->duplicate_mapping = mapping;
        text_add(&TEXT(reader->duplicate_key), key->text);
    }
}

/* The collection's own property is the last one that was added. */
static bool yaml_read_mapping(struct yaml_reader *reader, const char *prefix)
{
    const struct yaml_mark start = reader->here;
    const int indent = yaml_column(start);
    const uint16_t parent = (uint16_t)reader->config->property_count;
    do {
        struct yaml_scalar key;
        if (yaml_column(reader->here) > indent || yaml_has_indicator(reader->here.at, '-'))
            return yaml_fail_token(reader, "while parsing a block mapping", start, indent);
        if (!yaml_scan_scalar(reader, indent, &key))
            return false;
        if (!yaml_is_key(reader, &key))
            return yaml_skip_to_token(reader) &&
                   yaml_fail_in(reader, "while scanning a simple key", key.start,
                                "could not find expected ':'", reader->here);

        char name[2 * APP_VALUE_BYTES];
        const struct yaml_place place = {name, parent, indent, key.start.line};
        text_printf(&TEXT_CLEARED(name), "%s%.*s%s", prefix, *prefix != '\0', ".", key.text);
        yaml_check_duplicate(reader, &place, &key, start);
        reader->here.at++;
        if (!yaml_read_node(reader, &place))
            return false;
    } while (!yaml_is_at_end(reader) && yaml_column(reader->here) >= indent);
    return true;
}

static bool yaml_read_sequence(struct yaml_reader *reader, const char *prefix)
{
    const int indent = yaml_column(reader->here);
    const uint16_t parent = (uint16_t)reader->config->property_count;
    for (unsigned index = 0;
         yaml_column(reader->here) == indent && yaml_has_indicator(reader->here.at, '-'); index++) {
        char name[2 * APP_VALUE_BYTES];
        const struct yaml_place place = {name, parent, indent, 0};
        text_printf(&TEXT(name), "%s[%u]", prefix, index);
        reader->here.at++;
        if (!yaml_read_node(reader, &place))
            return false;
    }
    return true;
}

static bool yaml_read_collection(struct yaml_reader *reader, const struct yaml_place *place)
{
    if (reader->depth == YAML_DEPTH_MAX)
        return app_config_refuse_size(reader->config);
    if (!yaml_add(reader, place, NULL))
        return false;

    bool is_read;
    reader->depth++;
    if (yaml_has_indicator(reader->here.at, '-'))
        is_read = yaml_read_sequence(reader, place->name);
    else
        is_read = yaml_read_mapping(reader, place->name);
    reader->depth--;
    return is_read;
}

/* Reads a value, which may be empty, and stops at the next token. */
static bool yaml_read_node(struct yaml_reader *reader, const struct yaml_place *place)
{
    struct yaml_scalar scalar = {.start = reader->here};
    if (!yaml_skip_to_token(reader))
        return false;

    /* The items of a key may have the key's own indentation. */
    const bool is_item = yaml_has_indicator(reader->here.at, '-');
    const bool follows_key = reader->here.line == place->key_line;
    if (yaml_is_at_end(reader) ||
        yaml_column(reader->here) + (is_item && place->key_line != 0) <= place->indent)
        return yaml_add(reader, place, &scalar);
    if (is_item && follows_key)
        return yaml_fail(reader, "sequence entries are not allowed here");
    if (is_item)
        return yaml_read_collection(reader, place);

    if (!yaml_scan_scalar(reader, place->indent, &scalar))
        return false;
    if (yaml_is_key(reader, &scalar) && !follows_key) {
        reader->here = scalar.start;
        return yaml_read_collection(reader, place);
    }
    if (yaml_has_indicator(reader->here.at, ':') && yaml_column(reader->here) > place->indent)
        return yaml_fail(reader, "mapping values are not allowed here");
    return yaml_add(reader, place, &scalar) && yaml_skip_to_token(reader);
}

bool app_yaml_read(struct app_config *config, const char *text)
{
    if (strncmp(text, YAML_BOM, strlen(YAML_BOM)) == 0)
        text += strlen(YAML_BOM);
    for (const char *at = text; *at != '\0'; at++)
        if (ascii_is_control(*at) && *at != '\t' && !yaml_is_break(*at))
            return app_config_fail(config, APP_PROBLEM_YAML,
                                   "unacceptable code point (0x%X) special characters are not "
                                   "allowed\nin \"'reader'\", position %zu",
                                   (unsigned)*at, (size_t)(at - text));

    struct yaml_reader reader = {.config = config, .here = {text, text, 1}};
    if (!yaml_skip_to_token(&reader))
        return false;
    if (yaml_is_document_marker(reader.here) && *reader.here.at == '-')
        reader.here.at += strlen("---");
    if (!yaml_skip_to_token(&reader))
        return false;
    if (!yaml_is_at_end(&reader) && !yaml_read_node(&reader, &(struct yaml_place){"", 0, -1, 0}))
        return false;

    if (yaml_is_document_marker(reader.here))
        return yaml_refuse(&reader, strlen("---"));
    if (!yaml_is_at_end(&reader))
        return yaml_fail_token(&reader, NULL, reader.here, -1);
    if (reader.duplicate.at == NULL)
        return true;

    char problem[APP_VALUE_BYTES + 32];
    text_printf(&TEXT(problem), "found duplicate key %s", reader.duplicate_key);
    return yaml_fail_in(&reader, "while constructing a mapping", reader.duplicate_mapping, problem,
                        reader.duplicate);
}
