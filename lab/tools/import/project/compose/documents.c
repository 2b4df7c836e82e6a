/*
 * Loads the files that belong to a compose file through `include`, `extends` and .env, following
 * the compose specification (05-services, 14-include).
 */
#include "lab/tools/import/project/compose/documents.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/common/project.h"
#include "lab/tools/import/common/quotes.h"
#include "lab/session/language/text_file.h"

#define MAX_INCLUDE_DEPTH     16u
#define MAX_COMPOSE_DOCUMENTS 100u

/* --- Paths ------------------------------------------------------------------------------------ */

const struct compose_document *document_of(const struct compose *compose, yaml_value value)
{
    uint32_t i = compose->document_count;
    while (i > 1 &&
           (compose->documents[i - 1]->root == 0 || compose->documents[i - 1]->root > value))
        i--;
    return compose->documents[i - 1];
}

const char *document_enter(const struct compose *compose, yaml_value value)
{
    const char *previous_file = compose->import->file;
    compose->import->file = document_of(compose, value)->path;
    return previous_file;
}

void document_leave(const struct compose *compose, const char *previous_file)
{
    compose->import->file = previous_file;
}

static char *concatenate(const char *folder, const char *path)
{
    size_t bytes = strlen(folder) + strlen(path) + 1;
    char *result = xmalloc(bytes);
    snprintf(result, bytes, "%s%s", folder, path);
    return result;
}

/* Returns true if the path has a ".." component. */
static bool has_parent_component(const char *path)
{
    for (const char *at = path; (at = strstr(at, "..")) != NULL; at += 2)
        if ((at == path || at[-1] == '/') && (at[2] == 0 || at[2] == '/'))
            return true;
    return false;
}

char *document_path(const struct compose *compose, yaml_value value, const char *relative_path)
{
    const struct import *import = compose->import;
    /* `docker compose config` prints absolute paths, which may be read below the current folder. */
    char *current_folder = relative_path[0] == '/' && strcmp(compose->documents[0]->path, "-") == 0
                               ? realpath(".", NULL)
                               : NULL;
    bool is_below = current_folder && current_folder[1] &&
                    strncmp(relative_path, current_folder, strlen(current_folder)) == 0 &&
                    path_is_below(current_folder, relative_path);
    relative_path +=
        is_below ? strlen(current_folder) + (relative_path[strlen(current_folder)] == '/') : 0;
    free(current_folder);
    if (is_below && !relative_path[0])
        relative_path = ".";
    /* An untrusted compose file must not be able to read arbitrary files on this computer. */
    if (relative_path[0] == 0 || relative_path[0] == '/' || relative_path[0] == '~' ||
        (has_parent_component(relative_path) && !import->project))
        return NULL;
    if (import->project) /* import_is_file keeps it inside the project. */
        return path_join(document_of(compose, value)->folder, relative_path);
    while (strncmp(relative_path, "./", 2) == 0)
        relative_path += 1 + strspn(relative_path + 1, "/");
    return concatenate(document_of(compose, value)->folder, relative_path);
}

void document_report_missing(const struct compose *compose, yaml_value value, const char *name,
                             const char *path)
{
    char en[400], korean[400];
    snprintf(en, sizeof en, "`%.200s` was not found next to this file, so its settings are missing",
             path);
    snprintf(korean, sizeof korean,
             "같은 폴더에 `%.200s` 파일이 없어 해당 설정을 가져오지 못했습니다", path);
    compose_report_skipped(compose, yaml_line(compose->yaml, value), name, en, korean);
}

static bool validate_document_text(const struct compose *compose, const char *path, char *text,
                                   size_t bytes)
{
    const char *previous_file = compose->import->file;
    compose->import->file = path;
    bool ok = import_validate_text(compose->import, text, bytes);
    compose->import->file = previous_file;
    return ok;
}

char *document_text(const struct compose *compose, yaml_value value, const char *name,
                    const char *path, bool silent)
{
    struct import *import = compose->import;
    struct error error;
    size_t bytes;
    if (!import_is_file(import, path)) {
        if (!silent && !import_skips_link(import, path))
            document_report_missing(compose, value, name, path);
        return NULL;
    }
    char *text = text_file_read(path, &bytes, &error);
    if (!text)
        import_report_error(import, value ? yaml_line(compose->yaml, value) : 1,
                            value ? yaml_column(compose->yaml, value) : 1, &error);
    import_file_read(import, path);
    if (!text || validate_document_text(compose, path, text, bytes))
        return text;
    free(text);
    return NULL;
}

/* --- Loading one file ------------------------------------------------------------------------- */

/* The context for expanding ${NAME} in a document's values. The first use of each variable from
 * the user's shell is noted in a comment. */
struct expansion_context {
    struct compose *compose;
    struct variables *variables;
    uint32_t line;
};

static void note_shell_variable(void *user, const char *name, const char *value)
{
    struct expansion_context *expansion = user;
    struct compose *compose = expansion->compose;
    bool is_korean = compose->import->language == LANGUAGE_KO;
    char reference[140];
    /* A path has no effect on the model. */
    if (value[0] == '/' || variables_find(&compose->noted_variables, name))
        return;
    variables_add(&compose->noted_variables, name, "");
    snprintf(reference, sizeof reference, "${%s}", name);
    import_note_changed_line(compose->import, expansion->line, reference,
                             is_korean ? "현재 셸의 환경 변수 값을 사용했습니다"
                                       : "the value comes from your shell's environment");
}

/* A review continues without the value, because a repository rarely contains its secrets. */
static void reject_missing_variable(void *user, const char *name)
{
    const struct expansion_context *expansion = user;
    if (!expansion->compose->import->project)
        import_reject(expansion->compose->import, expansion->line, ERROR_COMPOSE_REQUIRED, name);
}

static char *expand_document_value(void *user, const char *text, uint32_t line)
{
    struct expansion_context *expansion = user;
    expansion->line = line;
    return variables_expand(expansion->variables, text);
}

/* Parses the text and appends it to the documents. Returns false after reporting an error with
 * import_report_error. */
static bool add_document(struct compose *compose, const struct compose_document *prototype,
                         const char *text)
{
    struct compose_document *document = xmalloc(sizeof *document);
    *document = *prototype;
    *ARRAY_PUSH(compose->documents, compose->document_count) = document;
    const char *previous_file = compose->import->file;
    compose->import->file = document->path;
    bool ok = true;
    if (compose->yaml)
        ok = yaml_add(compose->yaml, text, &document->root);
    else
        ok = (compose->yaml = yaml_open(compose->import, text)) != NULL;
    if (compose->document_count == 1 && ok)
        document->root = yaml_root(compose->yaml);
    if (ok) {
        struct expansion_context expansion = {.compose = compose, .variables = document->variables};
        document->variables->on_shell_value = note_shell_variable;
        document->variables->on_missing = reject_missing_variable;
        document->variables->user = &expansion;
        yaml_transform_scalars(compose->yaml, document->root, expand_document_value, &expansion);
        document->variables->on_shell_value = NULL;
        document->variables->on_missing = NULL;
    }
    compose->import->file = previous_file;
    return ok;
}

static struct variables *variables_new(const struct variables *outer)
{
    struct variables *variables = xcalloc(1, sizeof *variables);
    variables->outer = outer;
    variables->uses_shell = true;
    return variables;
}

static char *folder_of(const char *path)
{
    const char *slash = strrchr(path, '/');
    char *folder = xstrdup(path);
    folder[slash ? slash - path + 1 : 0] = 0;
    return folder;
}

static void env_read(const struct compose *compose, yaml_value value, struct variables *variables,
                     const char *path, bool silent)
{
    char *text = path ? document_text(compose, value, "env_file", path, silent) : NULL;
    if (text) {
        typographic_quotes_strip_lines(compose->import, (struct source_line){path, 1}, text);
        variables_read(variables, text);
    }
    free(text);
}

static void read_adjacent_env_file(const struct compose *compose,
                                   const struct compose_document *document)
{
    char *path = concatenate(document->folder, ".env");
    char *example = concatenate(path, ".example");
    bool uses_example = compose->import->project && !import_is_file(compose->import, path) &&
                        import_is_file(compose->import, example);
    env_read(compose, 0, document->variables, uses_example ? example : path, true);
    if (uses_example)
        import_assume(compose->import,
                      tr(compose->import->language, "Variable values are taken from %s.",
                         "변수 값은 %s 파일을 따릅니다."),
                      import_short_path(compose->import, example));
    free(example);
    free(path);
}

static const struct compose_document *find_document(const struct compose *compose, const char *path)
{
    for (uint32_t i = 0; i < compose->document_count; i++)
        if (strcmp(compose->documents[i]->path, path) == 0)
            return compose->documents[i];
    return NULL;
}

static bool is_too_deep(const struct compose *compose, yaml_value value, const char *path,
                        uint32_t depth)
{
    bool deep = depth > MAX_INCLUDE_DEPTH;
    struct error error;
    if (!deep && compose->document_count < MAX_COMPOSE_DOCUMENTS)
        return false;
    error_set(&error, deep ? ERROR_CONF_DEEP : ERROR_CONF_FILES, 0, path, deep ? "16" : "100");
    import_report_error(compose->import, yaml_line(compose->yaml, value),
                        yaml_column(compose->yaml, value), &error);
    return true;
}

/* Loads the file that `value` names. `include` is its entry in the include list, or 0 for
 * `extends`. Returns NULL, after reporting it, if the file cannot be read. */
static const struct compose_document *load_document(struct compose *compose, yaml_value value,
                                                    const char *relative_path, yaml_value include);

/* --- include ---------------------------------------------------------------------------------- */

/* Returns item `i` of a value that is either a string or a list of strings, or NULL past the
 * end. */
static const char *text_at(const struct yaml *yaml, yaml_value value, uint32_t i)
{
    const char *text = yaml_text(yaml, value);
    if (text)
        return i == 0 ? text : NULL;
    yaml_value item = value ? yaml_first(yaml, value) : 0;
    while (item && i-- > 0)
        item = yaml_next(yaml, item);
    return item ? yaml_text(yaml, item) : NULL;
}

static void read_includes(struct compose *compose, yaml_value root)
{
    struct yaml *yaml = compose->yaml;
    yaml_value list = root ? yaml_at(yaml, root, "include") : 0;
    for (yaml_value i = list ? yaml_first(yaml, list) : 0; i; i = yaml_next(yaml, i)) {
        yaml_value paths = yaml_is_map(yaml, i) ? yaml_at(yaml, i, "path") : i;
        const char *relative_path;
        for (uint32_t j = 0; (relative_path = text_at(yaml, paths, j)) != NULL; j++)
            load_document(compose, i, relative_path, i);
    }
}

/* Sets an included document's folder and variables from `project_directory` and `env_file`.
 * Without `env_file`, the .env file in its folder is read. */
static void apply_include_options(const struct compose *compose, struct compose_document *document,
                                  yaml_value include)
{
    const struct yaml *yaml = compose->yaml;
    bool is_map = yaml_is_map(yaml, include);
    const char *folder =
        is_map ? yaml_text(yaml, yaml_at(yaml, include, "project_directory")) : NULL;
    yaml_value files = is_map ? yaml_at(yaml, include, "env_file") : 0;
    char *path = folder ? document_path(compose, include, folder) : NULL;
    if (path) {
        free(document->folder);
        document->folder = concatenate(path, path[0] && path[strlen(path) - 1] != '/' ? "/" : "");
        free(path);
    }
    const char *relative_path;
    for (uint32_t i = 0; (relative_path = text_at(yaml, files, i)) != NULL; i++) {
        char *file = document_path(compose, include, relative_path);
        if (file)
            env_read(compose, include, document->variables, file, false);
        else
            document_report_missing(compose, include, "env_file", relative_path);
        free(file);
    }
    if (!files)
        read_adjacent_env_file(compose, document);
}

static const struct compose_document *load_document(struct compose *compose, yaml_value value,
                                                    const char *relative_path, yaml_value include)
{
    const struct compose_document *from = document_of(compose, value), *found = NULL;
    const char *key = include ? "include" : "extends";
    char *path = document_path(compose, value, relative_path);
    const char *previous_file = document_enter(compose, value);
    if (!path)
        document_report_missing(compose, value, key, relative_path);
    else
        found = find_document(compose, path);
    bool is_new = path && !found && !is_too_deep(compose, value, path, from->depth + 1);
    char *text = is_new ? document_text(compose, value, key, path, false) : NULL;
    document_leave(compose, previous_file);
    if (text) {
        struct compose_document document = {.path = path,
                                            .folder = folder_of(path),
                                            .depth = from->depth + 1,
                                            .is_included = include != 0,
                                            .variables = variables_new(from->variables)};
        path = NULL;
        if (include)
            apply_include_options(compose, &document, include);
        if (add_document(compose, &document, text)) {
            found = compose->documents[compose->document_count - 1];
            if (include)
                read_includes(compose, found->root);
        }
    }
    free(text);
    free(path);
    return found;
}

/* --- extends ---------------------------------------------------------------------------------- */

yaml_value document_services(const struct compose *compose, yaml_value root)
{
    const struct yaml *yaml = compose->yaml;
    if (root == 0)
        return 0;
    yaml_value services = yaml_at(yaml, root, "services");
    for (yaml_value i = services ? 0 : yaml_first(yaml, root); i; i = yaml_next(yaml, i))
        if (yaml_key(yaml, i) && (yaml_at(yaml, i, "image") || yaml_at(yaml, i, "build")))
            return root;
    return services;
}

yaml_value document_base(struct compose *compose, yaml_value service, const char *name)
{
    const struct yaml *yaml = compose->yaml;
    yaml_value extends = yaml_at(yaml, service, "extends");
    bool is_map = yaml_is_map(yaml, extends);
    const char *base =
        extends ? yaml_text(yaml, is_map ? yaml_at(yaml, extends, "service") : extends) : NULL;
    const char *file = is_map ? yaml_text(yaml, yaml_at(yaml, extends, "file")) : NULL;
    if (!base)
        return 0;
    const struct compose_document *document =
        file ? load_document(compose, extends, file, 0) : document_of(compose, service);
    yaml_value services = document ? document_services(compose, document->root) : 0;
    yaml_value found = services ? yaml_at(yaml, services, base) : 0;
    if (document && !found)
        compose_report_skipped(compose, yaml_line(yaml, extends), name,
                               "the service named in extends does not exist",
                               "extends 대상 서비스가 없습니다");
    return found;
}

/* Returns the strongest merge tag (!override or !reset) along a path such as "deploy.replicas". */
static enum yaml_merge merge_at(const struct yaml *yaml, yaml_value value, const char *path)
{
    enum yaml_merge merge = YAML_MERGES;
    for (size_t bytes; *path && value; path += bytes + (path[bytes] != 0)) {
        char key[64];
        bytes = strcspn(path, ".");
        snprintf(key, sizeof key, "%.*s", (int)bytes, path);
        value = yaml_at(yaml, value, key);
        if (value && yaml_merge_of(yaml, value) > merge)
            merge = yaml_merge_of(yaml, value);
    }
    return merge;
}

uint32_t compose_levels(const struct compose *compose, const struct compose_service *service,
                        const char *key)
{
    for (uint32_t i = 0; i < service->level_count; i++) {
        enum yaml_merge merge = merge_at(compose->yaml, service->levels[i], key);
        if (merge != YAML_MERGES)
            return i + (merge == YAML_OVERRIDES);
    }
    return service->level_count;
}

yaml_value compose_at(const struct compose *compose, const struct compose_service *service,
                      const char *key)
{
    yaml_value found = 0;
    for (uint32_t i = 0, count = compose_levels(compose, service, key); i < count && !found; i++)
        found = yaml_path(compose->yaml, service->levels[i], key);
    return found;
}

/* --- Opening and closing the project ---------------------------------------------------------- */

/* The paths and variables of an override file are those of the first file. */
static void add_top_level_document(struct compose *compose, const char *path, const char *text,
                                   bool reads_env)
{
    struct compose_document document = {.path = xstrdup(path),
                                        .folder = folder_of(compose->import->file),
                                        .is_top = true,
                                        .is_included = true,
                                        .variables = variables_new(NULL)};
    uint32_t index = compose->document_count;
    if (reads_env)
        read_adjacent_env_file(compose, &document);
    if (add_document(compose, &document, text))
        read_includes(compose, compose->documents[index]->root);
}

bool documents_open(struct compose *compose, const char *text)
{
    const struct import *import = compose->import;
    add_top_level_document(compose, import->file, text ? text : "", text != NULL);
    for (uint32_t i = 0; text && i < import->more_files.count && import->error_count == 0; i++) {
        const char *path = import->more_files.rows[i].name;
        struct error error;
        size_t bytes;
        char *extra_text = text_file_read(path, &bytes, &error);
        if (!extra_text)
            import_report_error(compose->import, 1, 1, &error);
        import_file_read(compose->import, path);
        if (extra_text && !is_too_deep(compose, 0, path, 0) &&
            validate_document_text(compose, path, extra_text, bytes))
            add_top_level_document(compose, path, extra_text, true);
        free(extra_text);
    }
    return import->error_count == 0;
}

void documents_close(struct compose *compose)
{
    for (uint32_t i = 0; i < compose->document_count; i++) {
        struct compose_document *document = compose->documents[i];
        variables_free(document->variables);
        free(document->variables);
        free(document->path);
        free(document->folder);
        free(document);
    }
    free(compose->documents);
    variables_free(&compose->noted_variables);
    variables_free(&compose->env_files);
    if (compose->yaml)
        yaml_close(compose->yaml);
}
