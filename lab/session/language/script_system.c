/* Turns `system` lines into the commands of a built-in system. See script_system.h. */
#include "lab/session/language/script_system.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/built_in.h"
#include "lab/base/files/grow.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/words/words.h"
#include "lab/session/language/text_file.h"
#include "sim/engine/command_append.h"

#define MAX_OVERRIDES      96
#define SYSTEM_OWNER_BYTES (2 * NAME_BYTES) /* A link has the names of two hosts. */

static const struct error_code SYSTEM_UNKNOWN[1] = {
    {.message = {
         {"`{0}` is not a built-in system; the first `system` line must name one",
          "`{0}`: 내장 시스템이 아닙니다. 첫 `system` 줄에는 내장 시스템의 이름을 쓰세요"}}}};
static const struct error_code SYSTEM_LACKS[1] = {
    {.message = {{"the system does not create `{0}`", "이 시스템에는 `{0}` 항목이 없습니다"}}}};
static const struct error_code SYSTEM_ONLY_BUILDS[1] = {
    {.message = {{"line {0} of the system's file does not build a component",
                  "시스템 파일의 {0}번째 줄은 구성 요소를 만드는 명령이 아닙니다"}}}};
static const struct error_code SYSTEM_TOO_LATE[1] = {
    {.message = {{"`system` must come before the first `run`",
                  "`system` 줄은 첫 `run`보다 앞에 와야 합니다"}}}};

struct system_override {
    char owner[SYSTEM_OWNER_BYTES];
    char *pair; /* KEY=VALUE, or NULL if the owner is left out. */
    struct command_word place;
    uint32_t line;
    bool is_used;
};

struct system_expansion {
    char *source;
    uint32_t line;
    struct system_override overrides[MAX_OVERRIDES];
    int count;
    char omitted[COMMAND_BYTES]; /* The names that are left out, each followed by a space. */
};

/* --- Finding the system ----------------------------------------------------------------------- */

bool script_system_is_line(const char *line)
{
    return line_text_after(line, "system") != NULL;
}

const char *script_system_find_line(const char *script)
{
    for (; *script; script += *script == '\n') {
        if (script_system_is_line(script))
            return script;
        script += language_line_bytes(script);
    }
    return NULL;
}

bool script_system_get_name(const char *script, char name[NAME_BYTES])
{
    struct script_line line;
    const char *text = script_system_find_line(script);
    if (!text || !script_parse_line(&line, text) || strchr(command_word(&line.whole, 1), '='))
        return false;
    text_add(&(struct text){name, NAME_BYTES, 0, false}, command_word(&line.whole, 1));
    return name[0] != 0;
}

/* The name may come from a link, so it cannot be a path. $OUTAGE_DATA need not have any systems. */
char *script_system_read_file(const char *name)
{
    char lessons[CONTENT_PATH_BYTES], path[CONTENT_PATH_BYTES];
    const char *const folders[] = {lessons, BUILT_IN_ROOT "/lessons"};
    char *source = NULL;
    if (name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")] ||
        !content_paths_home(SHELF_LESSONS, lessons))
        return NULL;
    for (size_t i = 0; !source && i < sizeof folders / sizeof *folders; i++) {
        text_printf(&TEXT(path), "%s/systems/%s.lab", folders[i], name);
        source = text_file_read(path, &(size_t){0}, &(struct error){0});
    }
    return source;
}

/* --- Reading the `system` lines --------------------------------------------------------------- */

static bool place_system_error(struct error *error, uint32_t line, uint32_t column)
{
    error->line = line;
    error->column = column;
    return false;
}

static bool add_system_override(struct system_expansion *expansion, struct system_override override,
                                const char *pair, struct error *error)
{
    if (expansion->count == MAX_OVERRIDES)
        return error_set(error, ERROR_LESSON_MOST, 0, "system", GROUPED(MAX_OVERRIDES));
    override.pair = pair ? xstrdup(pair) : NULL;
    expansion->overrides[expansion->count++] = override;
    return true;
}

static bool read_system_word(struct system_expansion *expansion, const struct command *line,
                             unsigned index, struct error *error)
{
    struct system_override override = {.place = line->words[index], .line = line->line};
    const char *word = command_word(line, index), *rest = word + strcspn(word, ".=");
    text_add_bytes(&TEXT(override.owner), word, (size_t)(rest - word));
    if (*rest == '=' && strcmp(override.owner, "without") == 0) {
        for (rest++; text_list_next(&rest, override.owner, sizeof override.owner);)
            if (!add_system_override(expansion, override, NULL, error))
                return false;
        return true;
    }
    bool is_seed = strcmp(override.owner, "seed") == 0;
    if (*rest != (is_seed ? '=' : '.') || !strchr(rest, '='))
        return error_set(error, ERROR_EXTRA_WORD, (uint16_t)index, word, SCRIPT_SYSTEM_USAGE);
    return add_system_override(expansion, override, rest + 1, error);
}

static bool read_system_line(struct system_expansion *expansion, const struct command *line,
                             struct error *error)
{
    unsigned word = 1;
    if (!expansion->source) {
        expansion->line = line->line;
        expansion->source = script_system_read_file(command_word(line, word++));
    }
    if (!expansion->source)
        return error_set(error, SYSTEM_UNKNOWN, 1, command_word(line, 1));
    for (; word < line->count; word++)
        if (!read_system_word(expansion, line, word, error))
            return false;
    return true;
}

static bool read_system_lines(struct system_expansion *expansion, const char *script,
                              struct error *error)
{
    struct command command;
    char *copy = xstrdup(script), *rest = copy;
    bool is_valid = true, is_after_run = false;
    for (uint32_t number = 1, count; is_valid && rest; number += count) {
        const char *text = language_next_line(&rest, &count);
        is_after_run |= line_text_after(text, "run") != NULL;
        if (!script_system_is_line(text))
            continue;
        is_valid = language_split(&command, text, number, error) &&
                   (!is_after_run || error_set(error, SYSTEM_TOO_LATE, 0, NULL)) &&
                   read_system_line(expansion, &command, error);
        if (!is_valid)
            place_system_error(error, number, language_column(&command, error));
    }
    free(copy);
    return is_valid;
}

/* --- Changing the system's commands ----------------------------------------------------------- */

static void append_command_owner(struct text *to, const struct command *command)
{
    const char *verb = command_word(command, 0);
    if (word_listed(verb, "network seed"))
        text_add(to, verb);
    else if (strcmp(verb, "link") == 0)
        text_printf(to, "%s~%s", command_word(command, 1), command_word(command, 2));
    else
        text_add(to, command_word(command, strcmp(verb, "add") == 0 ? 2 : 1));
}

/* A host that is left out takes its processes and its links with it. */
static bool omit_system_command(struct system_expansion *expansion, const struct command *command,
                                const char *owner)
{
    bool is_omitted = false;
    for (int i = 0; i < expansion->count; i++) {
        struct system_override *override = &expansion->overrides[i];
        if (strcmp(override->owner, owner) != 0)
            continue;
        override->is_used = true;
        is_omitted |= !override->pair;
    }
    for (unsigned i = strcmp(command_word(command, 0), "add") == 0 ? 2 : 1; i < command->count; i++)
        is_omitted |= word_listed(command_word(command, i), expansion->omitted);
    struct text omitted = TEXT(expansion->omitted);
    omitted.used = strlen(expansion->omitted);
    if (is_omitted)
        text_printf(&omitted, "%s ", owner);
    return is_omitted;
}

static void remove_command_pair(struct command *command, const char *pair)
{
    char key[COMMAND_BYTES] = "", other[COMMAND_BYTES] = "";
    uint16_t count = 1;
    text_add_bytes(&TEXT(key), pair, strcspn(pair, "="));
    for (unsigned i = 1; i < command->count; i++) {
        const char *word = command_word(command, i);
        text_add_bytes(&TEXT(other), word, strcspn(word, "="));
        if (!strchr(word, '=') || !text_same_key(key, other))
            command->words[count++] = command->words[i];
    }
    command->count = count;
}

/* The pair goes to the command that creates the owner. `KEY=` only restores the default. */
static bool apply_system_override(struct command *command, const struct system_override *override,
                                  struct error *error)
{
    const char *verb = command_word(command, 0), *equals = strchr(override->pair, '=');
    remove_command_pair(command, override->pair);
    if (strcmp(verb, "set") == 0 || (equals && !equals[1] && !override->place.quoted))
        return true;
    if (strcmp(verb, "seed") == 0)
        command->count = 1;
    struct command_word place = override->place;
    place.column = (uint16_t)(place.column + strlen(override->owner) + 1);
    if (!command_append_bytes(command, override->pair, strlen(override->pair), place))
        return language_too_long(error) || place_system_error(error, override->line, 1);
    command->line = override->line;
    return true;
}

/* Leaves no words in a command that is not to run. */
static bool change_system_command(struct system_expansion *expansion, struct command *command,
                                  struct error *error)
{
    char owner[SYSTEM_OWNER_BYTES] = "";
    const char *verb = command_word(command, 0);
    if (!word_listed(verb, "seed network machine link file add route alert set")) {
        error_set(error, SYSTEM_ONLY_BUILDS, 0, GROUPED(command->line));
        return place_system_error(error, expansion->line, 1);
    }
    command->line = expansion->line;
    for (unsigned i = 0; i < command->count; i++)
        command->words[i].column = 1;
    append_command_owner(&TEXT(owner), command);
    bool is_omitted = omit_system_command(expansion, command, owner);
    for (int i = 0; !is_omitted && i < expansion->count; i++)
        if (strcmp(expansion->overrides[i].owner, owner) == 0 &&
            !apply_system_override(command, &expansion->overrides[i], error))
            return false;
    if (is_omitted || command->count == (strcmp(verb, "set") == 0 ? 2 : 1))
        command->count = 0;
    return true;
}

bool script_system_visit(const char *script, script_system_visitor *visit, void *user,
                         struct error *error)
{
    struct system_expansion *expansion = xcalloc(1, sizeof *expansion);
    struct script_line line;
    bool is_valid = read_system_lines(expansion, script, error);
    for (struct script_cursor cursor = {.rest = expansion->source};
         is_valid && script_next(&cursor, &line);)
        if (!word_listed(command_word(&line.whole, 0), "world changed"))
            is_valid = change_system_command(expansion, &line.whole, error) &&
                       (!line.whole.count || visit(user, &line.whole, error));
    for (int i = 0; i < expansion->count; i++) {
        const struct system_override *override = &expansion->overrides[i];
        if (is_valid && !override->is_used) {
            error_set(error, SYSTEM_LACKS, 0, override->owner);
            is_valid = place_system_error(error, override->line, override->place.column);
        }
        free(override->pair);
    }
    free(expansion->source);
    free(expansion);
    return is_valid;
}

/* --- A script that needs no other file -------------------------------------------------------- */

static bool append_system_command(void *text, const struct command *command, struct error *)
{
    text_reserve(text, 2 * sizeof *command);
    language_join(text, command);
    text_add(text, "\n");
    return true;
}

char *script_system_expand(const char *script)
{
    const char *line = script_system_find_line(script);
    if (!line)
        return xstrdup(script);
    struct text text = {0};
    text_reserve(&text, strlen(script));
    text_add_bytes(&text, script, (size_t)(line - script));
    if (!script_system_visit(script, append_system_command, &text, &(struct error){0})) {
        free(text.at);
        return xstrdup(script);
    }
    text_reserve(&text, strlen(line));
    for (size_t bytes; *line; line += bytes) {
        bytes = language_line_bytes(line);
        bytes += line[bytes] == '\n';
        if (!script_system_is_line(line))
            text_add_bytes(&text, line, bytes);
    }
    return text.at;
}
