/* Chooses the file name and title of a saved world, and decides when saving may replace a file. */
#include "lab/world_edit/save_world.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/files/output_file.h"
#include "lab/session/language/language.h"
#include "lab/session/language/text_file.h"

#define SUFFIX        ".lab"
#define FOLDER_MODE   0700
#define FILE_STEM_MAX (SAVE_WORLD_NAME_BYTES - 12) /* Leaves room for a number. */

static bool path_of(const char *name, char path[CONTENT_PATH_BYTES])
{
    char data[CONTENT_PATH_BYTES];
    struct text text = {path, CONTENT_PATH_BYTES, 0, false};
    text_clear(&text);
    if (!content_paths_user_data(data))
        return false;
    TEXT_TEMPLATE(&text, "{0}/{1}/{2}" SUFFIX, data, shelf_folders[SHELF_WORLDS], name);
    return !text.cut;
}

/* The user did not choose the name of an automatic save, so its title says where it came from. */
static const char *const autosave_titles[LANGUAGES] = {"Autosaved on exit ({0})",
                                                       "종료 시 자동 저장 ({0})"};

/* `format` is a template for the title, with {0} for the name. */
static void append_world_title(struct text *text, const char *format, const char *name)
{
    char words[2 * SAVE_WORLD_NAME_BYTES] = "";
    struct command title;
    TEXT_TEMPLATE(&TEXT(words), format, name);
    command_of(&title, "world", words, (const char *)NULL);
    title.words[1].quoted = 1;
    language_join(text, &title);
    text_add_char(text, '\n');
}

/* Returns true if the file contains exactly this title and text, so that saving may replace it. */
static bool file_matches_saved_world(const char *path, const char *name, const char *recipe)
{
    size_t bytes;
    struct error error;
    char *text = text_file_read(path, &bytes, &error);
    bool same = false;
    for (unsigned i = 0; text && !same && i <= LANGUAGES; i++) {
        char head[4 * SAVE_WORLD_NAME_BYTES] = "";
        append_world_title(&TEXT(head), i < LANGUAGES ? autosave_titles[i] : "{0}", name);
        same = strncmp(text, head, strlen(head)) == 0 && strcmp(text + strlen(head), recipe) == 0;
    }
    free(text);
    return same;
}

static bool is_name(const char *name)
{
    for (const char *at = name; *at; at++)
        if (*at == '/' || (unsigned char)*at < ' ')
            return false;
    return *name && *name != '.' && *name != '-' && strlen(name) < SAVE_WORLD_NAME_BYTES;
}

static bool is_taken(const char *name)
{
    char path[CONTENT_PATH_BYTES], *known = content_paths_named(SHELF_WORLDS, name);
    bool taken = known || (path_of(name, path) && access(path, F_OK) == 0);
    free(known);
    return taken;
}

void save_world_suggest_name(char name[SAVE_WORLD_NAME_BYTES], const char *file, const char *kept)
{
    char stem[CONTENT_PATH_BYTES] = "", path[CONTENT_PATH_BYTES];
    const char *last = strrchr(file, '/') ? strrchr(file, '/') + 1 : file;
    const char *dot = strrchr(last, '.');
    text_add_bytes(&TEXT(stem), last, dot ? (size_t)(dot - last) : strlen(last));
    bool own = is_name(stem) && path_of(stem, path) && file_matches_saved_world(path, stem, kept);
    if (!own && (!is_name(stem) || strlen(stem) > FILE_STEM_MAX || strcmp(stem, "world") == 0))
        strcpy(stem, "my-world");
    for (unsigned number = 1; number == 1 || (!own && is_taken(name)); number++) {
        struct text text = {name, SAVE_WORLD_NAME_BYTES, 0, false};
        text_clear(&text);
        text_add(&text, stem);
        if (number > 1)
            text_printf(&text, "-%u", number);
    }
}

static void folders_make(char *path)
{
    for (char *slash = path; (slash = strchr(slash + 1, '/')) != NULL;) {
        *slash = 0;
        mkdir(path, FOLDER_MODE); /* If this fails, opening the file reports why. */
        *slash = '/';
    }
}

static bool refuse(struct text *why, enum language language, const char *en, const char *ko,
                   const char *name)
{
    TEXT_TEMPLATE(why, language == LANGUAGE_KO ? ko : en, name);
    return false;
}

bool save_world_write(const char *name, const char *recipe, const char *kept, bool automatic,
                      char path[CONTENT_PATH_BYTES], struct text *why, enum language language)
{
    char head[4 * SAVE_WORLD_NAME_BYTES] = "";
    struct error error;
    if (!is_name(name))
        return refuse(
            why, language, "Not saved. Use a short name without `/`, for example: save my-shop",
            "저장하지 못했습니다. `/` 없는 짧은 이름을 입력하세요. 예: save my-shop", name);
    if (!path_of(name, path))
        return refuse(
            why, language,
            "Not saved because HOME is not set. Use `share FILE` to write this run to a file.",
            "HOME이 설정되지 않아 저장하지 못했습니다. `share 파일`로 실행 기록을 저장할 수 "
            "있습니다.",
            name);
    bool replaces = file_matches_saved_world(path, name, kept);
    if (!replaces && access(path, F_OK) == 0)
        return refuse(why, language, "Not saved because `{0}` already exists. Choose another name.",
                      "저장하지 못했습니다. `{0}` 파일이 이미 있습니다. 다른 이름을 입력하세요.",
                      name);
    folders_make(path);
    struct output_file *output =
        replaces ? output_file_open(path, NULL, &error) : output_file_new(path, &error);
    if (output) {
        append_world_title(&TEXT(head), automatic ? autosave_titles[language] : "{0}", name);
        fputs(head, output->stream);
        fputs(recipe, output->stream);
    }
    if (output && output_file_commit(output, &error))
        return true;
    refuse(why, language, "Not saved, but the system is still open. ",
           "저장하지 못했습니다. 시스템은 그대로 열려 있습니다. ", name);
    error_add(why, &error, language);
    return false;
}
