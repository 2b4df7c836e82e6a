/* Finds, loads and frees design briefs. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/brief/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/base/paths/content_paths.h"
#include "lab/output/price/price.h"

enum key { KEY_BUDGET, KEY_YOURS, KEY_GIVEN, KEYS };
static const char *const keys[KEYS + 1] = {"budget", "yours", "given", NULL};
static const char *const headings[SECTIONS + 1] = {"brief",  "trials", "hint",
                                                   "passed", "talk",   NULL};
static const char *const text_files[LANGUAGES] = {"en.md", "ko.md"};
static const struct lesson_form form = {headings, ERROR_LESSON_STEP, ERROR_LESSON_BEFORE_STEP,
                                        ERROR_LESSON_FRONT};

char *brief_copy(const char *words)
{
    return xstrdup(words ? words : "");
}

static char *file_read(const char *folder, const char *file, char path[CONTENT_PATH_BYTES])
{
    struct error error;
    snprintf(path, CONTENT_PATH_BYTES, "%s/%s", folder, file);
    return reading_file(path, NULL, &error);
}

char *brief_read_reference_design(const struct brief *brief, const char *file)
{
    char path[CONTENT_PATH_BYTES];
    return file ? file_read(brief->folder, file, path) : NULL;
}

bool brief_is_folder(const char *path)
{
    char name[CONTENT_PATH_BYTES];
    bool found = false;
    for (unsigned i = 0; i < LANGUAGES && !found; i++) {
        char *words = file_read(path, text_files[i], name);
        found = words && (strstr(words, "\n## trials") || strstr(words, "\nbudget:"));
        free(words);
    }
    return found;
}

/* Finds a brief by the first word of its name, if that is unambiguous. For example, `chat` finds
 * chat-50000. */
static char *find_by_first_word(const char *word)
{
    uint32_t count, found = 0;
    size_t bytes = strlen(word);
    struct content *places = content_paths_list(SHELF_BRIEFS, &count);
    const char *path = NULL;
    for (uint32_t i = 0; i < count; i++) {
        const char *name = strrchr(places[i].path, '/') + 1;
        if (strncmp(name, word, bytes) == 0 && name[bytes] == '-') {
            path = places[i].path;
            found++;
        }
    }
    char *copy = found == 1 ? brief_copy(path) : NULL;
    content_paths_free(places, count);
    return copy;
}

char *brief_find(const char *word)
{
    if (brief_is_folder(word))
        return brief_copy(word);
    char *path = content_paths_named(SHELF_BRIEFS, word);
    return path ? path : find_by_first_word(word);
}

/* --- Loading ---------------------------------------------------------------------------------- */

static const char *sentence(const struct error_code *id, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    if (id == ERROR_LESSON_STEP)
        return ko ? "`{0}` 제목은 쓸 수 없습니다; brief, trials, hint, passed, talk 중에서 쓰세요"
                  : "`{0}` is not a valid heading in a brief; use brief, trials, hint, passed or "
                    "talk";
    if (id == ERROR_LESSON_FILE)
        return ko ? "`{0}` 파일을 읽을 수 없습니다. 설계 과제에는 ko.md, en.md, world.lab이 있어야 "
                    "합니다"
                  : "`{0}` cannot be read; a brief needs ko.md, en.md and world.lab";
    if (id == ERROR_LESSON_FRONT)
        return ko ? "머리말의 `{0}` 줄이 없거나 잘못됐습니다. --- 두 줄 사이에 id title minutes "
                    "needs asks budget yours given을 씁니다. 예: budget: 45,000 KRW"
                  : "`{0}` is missing or invalid in the front matter; its keys are id title "
                    "minutes needs asks budget yours given, e.g. budget: 45,000 KRW";
    return NULL;
}

static bool budget_read(struct brief *brief, const char *words)
{
    char number[32];
    const char *blank = words ? strrchr(words, ' ') : NULL;
    if (!blank || (strcmp(blank, " KRW") != 0 && strcmp(blank, " USD") != 0))
        return false;
    memcpy(brief->currency, blank + 1, sizeof brief->currency);
    snprintf(number, sizeof number, "%.*s", (int)(blank - words), words);
    return brief_is_in_won(brief) ? money_parse_won(number, &brief->budget)
                                  : money_parse_dollars(number, &brief->budget);
}

/* Loads the front matter keys from the English file, or checks that the Korean file has the same
 * values. */
static bool load_brief_keys(struct reading *reading, struct brief *brief, enum language which)
{
    const struct front_line *lines = reading->more->lines;
    uint64_t budget = brief->budget;
    bool won = brief_is_in_won(brief);
    if (!budget_read(brief, lines[KEY_BUDGET].words))
        return reading_fail(reading, lines[KEY_BUDGET].line ? lines[KEY_BUDGET].line : 1, 1,
                            ERROR_LESSON_FRONT, keys[KEY_BUDGET], NULL);
    if (which == LANGUAGE_EN) {
        const char *minutes = reading->to->front[FRONT_MINUTES].words;
        brief->minutes = minutes ? (uint32_t)strtoul(minutes, NULL, 10) : 0;
        brief->yours = brief_copy(lines[KEY_YOURS].words);
        brief->given = brief_copy(lines[KEY_GIVEN].words);
        return true;
    }
    const bool same[KEYS] = {
        budget == brief->budget && won == brief_is_in_won(brief),
        strcmp(brief->yours, lines[KEY_YOURS].words ? lines[KEY_YOURS].words : "") == 0,
        strcmp(brief->given, lines[KEY_GIVEN].words ? lines[KEY_GIVEN].words : "") == 0};
    for (unsigned i = 0; i < KEYS; i++)
        if (!same[i])
            return reading_fail(reading, lines[i].line ? lines[i].line : 1, 1, ERROR_LESSON_PARITY,
                                keys[i], NULL);
    return true;
}

static bool check_brief_fences(struct reading *reading, const struct fences *fences)
{
    const struct brief *brief = fences->brief;
    uint32_t line = reading->to->step_line[SECTION_TRIALS];
    if (fences->trials == 0)
        return reading_fail(reading, line ? line : 1, 1, ERROR_INCIDENT_EMPTY, "trials", NULL);
    if (fences->trials != brief->trial_count || fences->needs != brief->need_count)
        return reading_fail(reading, line, 1, ERROR_LESSON_PARITY, "trials", NULL);
    return fences->cheaper == (brief->cheaper != NULL) ||
           reading_fail(reading, 1, 1, ERROR_LESSON_PARITY, "cheaper", NULL);
}

static bool text_read(struct brief *brief, enum language which, enum language language,
                      struct text *why)
{
    char path[CONTENT_PATH_BYTES];
    struct front_line lines[KEYS] = {{0}};
    struct fences fences = {.brief = brief, .which = which};
    const struct reading_more more = {keys, lines, brief_fence, sentence, &fences};
    struct reading reading = {.path = path,
                              .language = language,
                              .form = &form,
                              .more = &more,
                              .to = &brief->text[which],
                              .why = why};
    char *source = file_read(brief->folder, text_files[which], path);
    bool read = source
                    ? reading_text(&reading, source) && load_brief_keys(&reading, brief, which) &&
                          check_brief_fences(&reading, &fences)
                    : reading_fail(&reading, 1, 1, ERROR_LESSON_FILE, text_files[which], NULL);
    if (read && !reading.to->asks)
        reading.to->asks = "";
    for (unsigned i = 0; i < KEYS; i++)
        free(lines[i].words);
    free(source);
    return read;
}

/* Calls `visit` for each `add` command in world.lab. */
static void adds_visit(const struct brief *brief, struct text *names,
                       void (*visit)(const struct brief *, const struct command *, struct text *))
{
    struct command command;
    struct error error;
    char *copy = brief_copy(brief->world), *rest = NULL;
    for (char *line = strtok_r(copy, "\r\n", &rest); line; line = strtok_r(NULL, "\r\n", &rest))
        if (language_split(&command, line, 0, &error) && word_is(&command, 0, "add"))
            visit(brief, &command, names);
    free(copy);
}

static void name_add(struct text *names, const char *name)
{
    if (word_listed(name, names->at))
        return;
    text_printf(names, "%s ", name);
}

static void collect_given_host(const struct brief *brief, const struct command *add,
                               struct text *names)
{
    if (word_is(add, 1, "client") || word_listed(command_word(add, 2), brief->given))
        name_add(names, command_word(add, 4));
}

static void collect_given_component(const struct brief *brief, const struct command *add,
                                    struct text *names)
{
    (void)brief;
    if (word_listed(command_word(add, 4), names->at))
        name_add(names, command_word(add, 2));
}

static bool load_brief_world(struct brief *brief, enum language language, struct text *why)
{
    char path[CONTENT_PATH_BYTES], names[(BRIEF_MACHINES + BRIEF_PARTS) * 33] = "";
    struct text gives = TEXT(names);
    const struct reading_more more = {.sentence = sentence};
    struct reading reading = {.path = path, .language = language, .more = &more, .why = why};
    brief->world = file_read(brief->folder, "world.lab", path);
    if (!brief->world)
        return reading_fail(&reading, 1, 1, ERROR_LESSON_FILE, "world.lab", NULL);
    adds_visit(brief, &gives, collect_given_host);
    adds_visit(brief, &gives, collect_given_component);
    brief->gives = brief_copy(names);
    return true;
}

struct brief *brief_open(const char *folder, enum language language, struct text *why)
{
    struct brief *brief = xcalloc(1, sizeof *brief);
    struct text id = TEXT(brief->id);
    brief->folder = brief_copy(folder);
    content_id(folder, &id);
    if (text_read(brief, LANGUAGE_EN, language, why) &&
        text_read(brief, LANGUAGE_KO, language, why) && load_brief_world(brief, language, why))
        return brief;
    brief_close(brief);
    return NULL;
}

bool brief_provides(const struct brief *brief, const char *name)
{
    return word_listed(name, brief->gives);
}

void brief_close(struct brief *brief)
{
    if (!brief)
        return;
    for (unsigned language = 0; language < LANGUAGES; language++) {
        lesson_text_release(&brief->text[language]);
        for (uint32_t i = 0; i < BRIEF_TRIALS; i++)
            free(brief->trials[i].title[language]);
        for (uint32_t i = 0; i < BRIEF_NEEDS; i++) {
            free(brief->needs[i].words[language]);
            free(brief->needs[i].miss[language]);
        }
    }
    for (uint32_t i = 0; i < BRIEF_TRIALS; i++)
        free(brief->trials[i].lines);
    for (uint32_t i = 0; i < BRIEF_NEEDS; i++) {
        free(brief->needs[i].metrics);
        free(brief->needs[i].value);
    }
    char *const strings[] = {brief->folder, brief->world, brief->yours,
                             brief->given,  brief->gives, brief->cheaper};
    for (size_t i = 0; i < sizeof strings / sizeof *strings; i++)
        free(strings[i]);
    free(brief);
}
