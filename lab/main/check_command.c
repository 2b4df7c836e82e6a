/*
 * outage check [FILE...]: lessons and incidents by their rules, worlds by running them.  Alone it
 * checks those of the user; when there are none, the program's.
 */
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/files/file_system.h"
#include "lab/base/paths/drill_paths.h"
#include "lab/base/words/printable.h"
#include "lab/cli/manual.h"
#include "lab/session/language/text_file.h"
#include "lab/modes/search/index/terms_check.h"
#include "lab/cli/batch.h"
#include "lab/course/experiment/check.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/faq/check.h"
#include "lab/main/modes.h"
#include "lab/main/subcommands.h"

#define SEEDS      20 /* an answer that holds for so many is no luck; --seeds N asks for others */
#define SEEDS_MOST 10000

struct tally {
    enum language language;
    unsigned passed, failed;
    unsigned missing; /* files that are not there */
    unsigned seeds;
    bool seeds_told;
    uint32_t states; /* Of an experiment's sweep. UINT32_MAX means all. */
};

static void report_line(void *user, const char *line)
{
    (void)user;
    puts(PRINTABLE(line));
}

static void note(struct tally *tally, const char *path, bool passed)
{
    printf("%s: %s\n", PRINTABLE(path),
           passed ? tr(tally->language, "passed", "통과") : tr(tally->language, "failed", "실패"));
    fflush(stdout);
    tally->passed += passed;
    tally->failed += !passed;
}

static bool is_folder(const char *path)
{
    return file_type_of(path) == FILE_TYPE_FOLDER;
}

static uint32_t count_search_mistakes(const struct tally *tally, const char *content)
{
    return search_terms_check(content, tally->language, report_line, NULL) +
           faq_check(content, tally->language, report_line, NULL);
}

/* Writes the folder that a search.yaml or faq.yaml belongs to, or NAME.lab for search/NAME.yaml and
 * faq/NAME.yaml. */
static bool find_search_file_owner(const char *path, char content[CONTENT_PATH_BYTES])
{
    char folder[CONTENT_PATH_BYTES];
    if (file_type_of(path) != FILE_TYPE_REGULAR || !file_real_path(path, folder))
        return false;

    char *name = strrchr(folder, '/');
    *name++ = 0;
    const char *parent = strrchr(folder, '/'), *extension = strrchr(name, '.');
    struct text to = {.at = text_terminated(content), .bytes = CONTENT_PATH_BYTES};
    if (strcmp(name, "search.yaml") == 0 || strcmp(name, "faq.yaml") == 0)
        text_add(&to, folder);
    else if (parent && extension &&
             (strcmp(parent, "/search") == 0 || strcmp(parent, "/faq") == 0) &&
             strcmp(extension, ".yaml") == 0)
        text_printf(&to, "%.*s/%.*s.lab", (int)(parent - folder), folder, (int)(extension - name),
                    name);
    return to.used > 0;
}

static void folder_checked(struct tally *tally, const char *folder)
{
    /* A lesson's check says which of its files a folder lacks. */
    const struct mode *mode = modes_find_by_path(folder, SHELVES);
    if (!mode->check)
        mode = &lesson_mode;
    struct mode_check check = {tally->seeds, tally->states, tally->language, report_line};
    if (mode->default_seeds && !tally->seeds_told)
        check.seeds = mode->default_seeds;

    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/world.lab", folder);
    char *script = text_file_read(path, &(size_t){0}, &(struct error){0});
    batch_warn(path, script, NULL, tally->language);
    free(script);
    uint32_t failed = mode->check(folder, &check);
    if (file_type_of(path) != FILE_TYPE_MISSING)
        failed += count_search_mistakes(tally, folder);
    note(tally, folder, failed == 0);
}

/* Writes the real path of the category's bundled `order` file. Returns false if there is none. */
static bool find_order_file(enum shelf category, char real_path[CONTENT_PATH_BYTES])
{
    char folder[CONTENT_PATH_BYTES], path[CONTENT_PATH_BYTES];
    if (!content_paths_home(category, folder))
        return false;
    text_printf(&TEXT(path), "%s/order", folder);
    return file_type_of(path) == FILE_TYPE_REGULAR && file_real_path(path, real_path);
}

static bool is_topics_file(const char *path)
{
    char bundled[CONTENT_PATH_BYTES], real_path[CONTENT_PATH_BYTES];
    return find_order_file(SHELF_LESSONS, bundled) && file_real_path(path, real_path) &&
           strcmp(bundled, real_path) == 0;
}

/* Returns whether this is the `lessons/order` of some data folder, and writes that folder. */
static bool find_topics_data_folder(const char *path, char folder[CONTENT_PATH_BYTES])
{
    static const char suffix[] = "/lessons/order";
    if (!file_real_path(path, folder) || strlen(folder) < strlen(suffix))
        return false;

    char *end = folder + strlen(folder) - strlen(suffix);
    if (strcmp(end, suffix) != 0)
        return false;
    *end = 0;
    return true;
}

static void report_unused_topics(struct tally *tally, const char *path, const char *folder)
{
    char quoted[CONTENT_PATH_BYTES];
    shell_word_append(&TEXT_CLEARED(quoted), folder);
    printf(tr(tally->language,
              "%s: this list of topics is not in use; keep it in a full copy of the program's "
              "data, and set OUTAGE_DATA=%s\n",
              "%s: 사용 중인 주제 목록이 아닙니다. 프로그램의 데이터 전체를 복사한 폴더에 두고 "
              "환경 변수를 설정하세요: OUTAGE_DATA=%s\n"),
           PRINTABLE(path), quoted);
    note(tally, path, false);
}

/* Data that lists its experiments separately, or has none in its topics, predates the stories. */
static bool has_story_topics(void)
{
    char path[CONTENT_PATH_BYTES];
    uint32_t count;
    struct content *files = content_paths_list(SHELF_EXPERIMENTS, &count);
    uint32_t topic_count = content_paths_order(SHELF_EXPERIMENTS, files, count, NULL);
    content_paths_free(files, count);
    return topic_count && !find_order_file(SHELF_EXPERIMENTS, path);
}

/* A folder is a lesson or an incident; its text stands for it; anything else is a world. */
static void path_check(struct tally *tally, const char *path)
{
    size_t bytes = strlen(path);
    bool text = bytes > 3 && strcmp(path + bytes - 3, ".md") == 0;
    char owner[CONTENT_PATH_BYTES];
    if (is_folder(path)) {
        folder_checked(tally, path);
    } else if (find_search_file_owner(path, owner)) {
        note(tally, path, count_search_mistakes(tally, owner) == 0);
    } else if (is_topics_file(path)) {
        note(tally, path, topics_check(path, tally->language, report_line, NULL) == 0);
    } else if (find_topics_data_folder(path, owner)) {
        report_unused_topics(tally, path, owner);
    } else if (text) {
        const char *slash = strrchr(path, '/');
        char *folder = slash ? strndup(path, (size_t)(slash - path)) : strdup(".");
        if (!folder)
            abort();
        folder_checked(tally, folder);
        free(folder);
    } else {
        note(tally, path,
             batch_run_file(path, tally->language) == STATUS_HELD &&
                 count_search_mistakes(tally, path) == 0 &&
                 experiment_check_file(path, tally->states, tally->language, report_line, NULL) ==
                     0);
    }
}

/* The places of one owner; how many there are. */
static uint32_t owned_check(struct tally *tally, bool own)
{
    static const enum shelf order[] = {SHELF_ON_CALL, SHELF_LESSONS, SHELF_WORLDS, SHELF_BRIEFS,
                                       SHELF_EXPERIMENTS};
    uint32_t checked = 0;
    char topics[CONTENT_PATH_BYTES];
    if (!own && has_story_topics() && find_order_file(SHELF_LESSONS, topics))
        path_check(tally, topics);
    char lessons[CONTENT_PATH_BYTES];
    if (!own && content_paths_home(SHELF_LESSONS, lessons) && count_search_mistakes(tally, lessons))
        note(tally, lessons, false);
    for (unsigned i = 0; i <= SHELVES; i++) {
        uint32_t count;
        struct content *places =
            i < SHELVES ? content_paths_list(order[i], &count) : content_paths_list_drills(&count);
        for (uint32_t k = 0; k < count; k++)
            if (places[k].own == own) {
                path_check(tally, places[k].path);
                checked++;
            }
        content_paths_free(places, count);
    }
    return checked;
}

/* What is not there as a file may be a place's name. */
static void word_check(struct tally *tally, const char *word)
{
    enum shelf shelf;
    bool path =
        strcmp(word, "-") == 0 || file_type_of(word) != FILE_TYPE_MISSING || strchr(word, '/');
    char *place = path ? NULL : content_paths_look_up(word, &shelf);
    if (!place && !path)
        place = content_paths_find_drill(word);
    tally->missing +=
        !place && strcmp(word, "-") != 0 &&
        (file_type_of(word) == FILE_TYPE_MISSING || (access(word, R_OK) != 0 && errno == EACCES));
    path_check(tally, place ? place : word);
    free(place);
}

static bool option_take(void *user, const struct manual_row *option, const char *value)
{
    struct tally *tally = user;
    uint64_t seeds;
    struct error error;
    bool is_states = strcmp(option->name, "states") == 0;
    if (is_states && strcmp(value, "all") == 0) {
        tally->states = UINT32_MAX;
        return true;
    }
    bool fits = value_parse(value, UNIT_COUNT, NULL, &seeds, &error);
    if (fits && seeds > SEEDS_MOST)
        error_set(&error, ERROR_OUT_OF_RANGE, 0, value, "0", "10000");
    if (!fits || seeds > SEEDS_MOST) {
        batch_error(is_states ? "--states" : "--seeds", NULL, &error, tally->language);
        return false;
    }
    if (is_states) {
        tally->states = (uint32_t)seeds;
        return true;
    }
    tally->seeds = (unsigned)seeds;
    tally->seeds_told = true;
    return true;
}

int authoring_check(int argc, char **argv, enum language language)
{
    struct tally tally = {.language = language, .seeds = SEEDS};
    int first =
        batch_options("check", argc, argv, &(struct option_taker){language, option_take, &tally});
    if (!first)
        return STATUS_WRONG;
    for (int i = first; i < argc; i++)
        word_check(&tally, argv[i]);
    if (argc == first && owned_check(&tally, true) == 0)
        owned_check(&tally, false);
    printf(tr(language, "%u passed, %u failed\n", "통과 %u개, 실패 %u개\n"), tally.passed,
           tally.failed);
    int status = tally.missing ? STATUS_WRONG : tally.failed ? STATUS_FAILED : STATUS_HELD;
    return batch_flush(status, language);
}
