/*
 * Finds the host files that a container can see through `volumes`, `configs` and COPY instructions
 * in its Dockerfile.
 */
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <dirent.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/common/project.h"
#include "lab/session/language/text_file.h"
#include "sim/engine/ascii.h"

#define PATH_BYTES 2048

static struct compose_mount *add_mount(const struct compose *compose,
                                       struct compose_service *service, yaml_value value,
                                       const char *source, const char *target)
{
    struct compose_mount *mount = ARRAY_PUSH(service->mounts, service->mount_count);
    mount->source = document_path(compose, value, source);
    mount->target = xstrdup(target);
    mount->value = value;
    mount->location =
        (struct source_line){document_of(compose, value)->path, yaml_line(compose->yaml, value)};
    for (size_t bytes = strlen(target); bytes > 0 && target[bytes - 1] == '/'; bytes--)
        mount->target[bytes - 1] = 0;
    /* The source is ./ and the compose file is in the current folder. */
    if (mount->source && !mount->source[0]) {
        free(mount->source);
        mount->source = xstrdup(".");
    }
    return mount;
}

struct compose_mount *compose_mount_inline(struct compose_service *service, const char *target,
                                           const char *text, struct source_line location)
{
    struct compose_mount *mount = ARRAY_PUSH(service->mounts, service->mount_count);
    *mount = (struct compose_mount){.target = xstrdup(target), .text = text, .location = location};
    return mount;
}

const struct compose_mount *compose_inline_next(const struct compose_service *service,
                                                const char *pattern,
                                                const struct compose_mount *after)
{
    for (uint32_t i = after ? (uint32_t)(after - service->mounts) + 1 : 0; i < service->mount_count;
         i++) {
        struct compose_mount *mount = &service->mounts[i];
        if (mount->text && fnmatch(pattern, mount->target, FNM_PATHNAME) == 0) {
            mount->is_consumed = true;
            return mount;
        }
    }
    return NULL;
}

char *compose_inline_text(const struct compose_mount *mount)
{
    const size_t blank_lines = mount->location.line - 1, bytes = strlen(mount->text) + 1;
    char *text = xmalloc(blank_lines + bytes);
    memset(text, '\n', blank_lines);
    memcpy(text + blank_lines, mount->text, bytes);
    return text;
}

/* Reads SOURCE:TARGET[:ro] or its map form. Named volumes, which have no leading dot and no
 * slash, are skipped. */
static void read_volume(const struct compose *compose, struct compose_service *service,
                        yaml_value value)
{
    const struct yaml *yaml = compose->yaml;
    const char *text = yaml_text(yaml, value), *colon = text ? strchr(text, ':') : NULL;
    const char *source = yaml_text(yaml, yaml_at(yaml, value, "source"));
    const char *target = yaml_text(yaml, yaml_at(yaml, value, "target"));
    char from[PATH_BYTES], to[PATH_BYTES];
    if (colon) {
        snprintf(from, sizeof from, "%.*s", (int)(colon - text), text);
        snprintf(to, sizeof to, "%.*s", (int)strcspn(colon + 1, ":"), colon + 1);
        source = from;
        target = to;
    }
    if (source && target && target[0] && (source[0] == '.' || strchr(source, '/')))
        add_mount(compose, service, value, source, target);
}

static void read_config_mount(const struct compose *compose, struct compose_service *service,
                              yaml_value value)
{
    const struct yaml *yaml = compose->yaml;
    const char *name =
        yaml_text(yaml, yaml_is_map(yaml, value) ? yaml_at(yaml, value, "source") : value);
    const char *target = yaml_text(yaml, yaml_at(yaml, value, "target"));
    yaml_value configs = yaml_at(yaml, document_of(compose, value)->root, "configs");
    char default_target[PATH_BYTES];
    if (!name)
        return;
    const char *file = yaml_text(yaml, yaml_at(yaml, yaml_at(yaml, configs, name), "file"));
    snprintf(default_target, sizeof default_target, "/%s", name);
    struct compose_mount *mount =
        add_mount(compose, service, value, file ? file : "", target ? target : default_target);
    yaml_value content = yaml_at(yaml, yaml_at(yaml, configs, name), "content");
    if (content) {
        mount->text = yaml_text(yaml, content);
        mount->location.line = yaml_line(yaml, content) + 1;
    }
}

/* --- Dockerfile ------------------------------------------------------------------------------- */

/* Reads COPY SOURCE TARGET, where the target may be the folder that the file is copied into. */
static void read_copy_instruction(const struct compose *compose, struct compose_service *service,
                                  yaml_value build, const char *context, const char *instruction)
{
    char source[512], target[512], from[PATH_BYTES], to[PATH_BYTES];
    if (strstr(instruction, "--from="))
        return;
    while (*(instruction += strspn(instruction, " \t")) == '-')
        instruction += strcspn(instruction, " \t");
    if (sscanf(instruction, ASCII_SCAN_WORD(511) ASCII_SCAN_WORD(511), source, target) != 2 ||
        target[0] != '/')
        return;
    snprintf(from, sizeof from, "%.1000s/%s", context, source);
    char *path = document_path(compose, build, from);
    const char *last = path_base(target), *dot = strrchr(last, '.');
    bool is_folder_target = path && import_is_file(service->import, path) &&
                            strcmp(last, path_base(source)) != 0 &&
                            (!dot || strcmp(dot, ".d") == 0);
    snprintf(to, sizeof to, "%s%s%s", target, is_folder_target && last[0] ? "/" : "",
             is_folder_target ? path_base(source) : "");
    if (path)
        add_mount(compose, service, build, from, to)->copied = true;
    free(path);
}

/* Reads one instruction, with the lines that continue it, and turns the JSON form into words. */
static bool read_instruction(const char **at, uint32_t *line, char instruction[PATH_BYTES])
{
    struct text text = {instruction, PATH_BYTES, 0, false};
    const char *from;
    size_t bytes;
    text_clear(&text);
    for (bool continues = true; continues; ++*line) {
        if ((from = import_line(at, &bytes)) == NULL)
            return text.used > 0;
        continues = bytes > 0 && from[bytes - 1] == '\\';
        for (size_t i = text.used ? 0 : strspn(from, " \t"); i + continues < bytes; i++)
            text_add_char(&text, (char)(strchr("[]\",\t", from[i]) &&
                                                (from[i] != ',' || (i > 0 && from[i - 1] == '"'))
                                            ? ' '
                                            : from[i]));
    }
    return true;
}

/* Reads ENV A=1 B=2, or the older ENV A 1. A value that contains spaces extends to the next
 * NAME=. */
static void read_env_defaults(struct variables *defaults, const char *instruction,
                              struct source_line source)
{
    static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    while (*(instruction += strspn(instruction, " ")) != 0) {
        size_t name_length = strcspn(instruction, "= ");
        const char *value = instruction + name_length + strspn(instruction + name_length, "= "),
                   *end = value;
        while (*end && !(end[0] == ' ' && strspn(end + 1, letters) > 0 &&
                         end[1 + strspn(end + 1, letters)] == '='))
            end++;
        size_t bytes = (size_t)(end - value);
        while (bytes > 0 && value[bytes - 1] == ' ')
            bytes--;
        char *name = xstrndup(instruction, name_length), *text = xstrndup(value, bytes),
             *expanded = variables_expand(defaults, text);
        variables_add(defaults, name, expanded ? expanded : text);
        defaults->rows[defaults->count - 1].file = source.file;
        defaults->rows[defaults->count - 1].line = source.line;
        free(expanded);
        free(text);
        free(name);
        instruction = end;
    }
}

/* Merges the image's variables into the container's, which take precedence, and then expands
 * them in the image's command. */
static void apply_image_defaults(struct compose_service *service, struct variables *defaults,
                                 const char *command)
{
    struct variables *environment = &service->environment;
    for (uint32_t i = defaults->count; i-- > 0;) {
        if (variables_find(environment, defaults->rows[i].name) || !defaults->rows[i].value[0])
            continue;
        variables_add(environment, defaults->rows[i].name, defaults->rows[i].value);
        struct variable *row = &environment->rows[environment->count - 1];
        row->is_consumed = true;
        row->file = defaults->rows[i].file;
        row->line = defaults->rows[i].line;
    }
    free(service->image_command);
    service->image_command = variables_expand(environment, command);
    if (!service->image_command)
        service->image_command = xstrdup(command);
    variables_free(defaults);
    /* A Node.js image often only supplies build tools to a program in another language. */
    const char *effective_command = service->command[0] ? service->command : service->image_command;
    if (effective_command[0] && import_has_word(service->base, "node") &&
        !import_has_word(effective_command,
                         "node|nodemon|npm|npx|yarn|pnpm|pm2|next|nest|tsx|js|mjs"))
        snprintf(service->base, sizeof service->base, "unknown");
}

/* Reads the stage that `build.target` names, or else the last one. Takes ownership of `path`. */
static void read_dockerfile(const struct compose *compose, struct compose_service *service,
                            char *path, const char *context)
{
    yaml_value build = compose_at(compose, service, "build");
    const char *target_stage =
        yaml_text(compose->yaml, compose_at(compose, service, "build.target"));
    char instruction[PATH_BYTES], stage[128] = "", command[2 * PATH_BYTES];
    struct text command_text = TEXT_CLEARED(command);
    struct variables defaults = {0};
    char *text = path ? document_text(compose, build, service->name, path, true) : NULL;
    const char *at = text;
    if (!text) {
        free(path);
        return;
    }
    service->dockerfile = path;
    for (uint32_t next = 1, line = 1; read_instruction(&at, &next, instruction); line = next) {
        const char *rest = instruction + strcspn(instruction, " ");
        if (build &&
            (strncasecmp(instruction, "COPY ", 5) == 0 || strncasecmp(instruction, "ADD ", 4) == 0))
            read_copy_instruction(compose, service, build, context, rest);
        if (strncasecmp(instruction, "ENV ", 4) == 0 || strncasecmp(instruction, "ARG ", 4) == 0)
            read_env_defaults(&defaults, rest, (struct source_line){path, line});
        if (strncasecmp(instruction, "CMD ", 4) == 0 ||
            strncasecmp(instruction, "ENTRYPOINT ", 11) == 0) {
            text_add(&command_text, rest);
            service->image_command_source = (struct source_line){path, line};
        }
        if (strncasecmp(instruction, "FROM ", 5) != 0)
            continue;
        if (target_stage && strcmp(stage, target_stage) == 0)
            break;
        const char *image = rest + strspn(rest, " ");
        stage[0] = 0;
        text_clear(&command_text);
        sscanf(image[0] == '-' ? image + strcspn(image, " ") : image,
               ASCII_SCAN_WORD(127) ASCII_SCAN_WORD(*) ASCII_SCAN_WORD(127), service->base, stage);
        service->jvm =
            service->jvm ||
            import_has(service->base, "temurin|jdk|jre|corretto|maven|gradle|java|zulu|liberica");
    }
    /* A general base image gets its JDK from a package, so only the command shows the JVM. */
    service->jvm = service->jvm || import_has_word(command, "java");
    apply_image_defaults(service, &defaults, command);
    free(text);
}

void compose_dockerfile_guess(struct compose *compose, struct compose_service *service,
                              const char *folder)
{
    const struct project *project = compose->import->project;
    for (unsigned i = 0; i < 2 && project && !service->dockerfile; i++)
        read_dockerfile(compose, service,
                        path_join(i == 0 ? folder : project->prefix, "Dockerfile"), ".");
}

void mounts_read(struct compose *compose, struct compose_service *service)
{
    const struct yaml *yaml = compose->yaml;
    yaml_value build = compose_at(compose, service, "build");
    const char *context = yaml_text(yaml, build)
                              ? yaml_text(yaml, build)
                              : yaml_text(yaml, compose_at(compose, service, "build.context"));
    const char *name = yaml_text(yaml, compose_at(compose, service, "build.dockerfile"));
    context = context ? context : ".";
    char *folder = build ? document_path(compose, build, context) : NULL;
    if (folder) {
        char path[PATH_BYTES];
        snprintf(path, sizeof path, "%s/", folder[0] ? folder : ".");
        service->context = path_join(folder[0] == '/' ? "/" : "", path);
        snprintf(path, sizeof path, "%.1000s/%.1000s", context, name ? name : "Dockerfile");
        read_dockerfile(compose, service, document_path(compose, build, path), context);
    }
    free(folder);
    for (uint32_t level = service->level_count; level > 0; level--) {
        yaml_value definition = service->levels[level - 1];
        for (yaml_value i = yaml_first(yaml, yaml_at(yaml, definition, "volumes"));
             i && level <= compose_levels(compose, service, "volumes"); i = yaml_next(yaml, i))
            read_volume(compose, service, i);
        for (yaml_value i = yaml_first(yaml, yaml_at(yaml, definition, "configs"));
             i && level <= compose_levels(compose, service, "configs"); i = yaml_next(yaml, i))
            read_config_mount(compose, service, i);
    }
}

void mounts_free(struct compose_service *service)
{
    for (uint32_t i = 0; i < service->mount_count; i++) {
        free(service->mounts[i].source);
        free(service->mounts[i].target);
    }
    free(service->mounts);
    free(service->context);
    free(service->dockerfile);
    free(service->image_command);
}

/* --- File lookup ------------------------------------------------------------------------------ */

/* Returns the mount that covers the path, or NULL. A later mount wins if its target is at least
 * as long, or if it is a volume and the earlier one is a COPY. */
static struct compose_mount *covering_mount(const struct compose_service *service, const char *path)
{
    struct compose_mount *found = NULL;
    for (uint32_t i = 0; i < service->mount_count && !strstr(path, "/.."); i++) {
        struct compose_mount *mount = &service->mounts[i];
        size_t bytes = strlen(mount->target);
        if (strncmp(path, mount->target, bytes) != 0 || (path[bytes] != 0 && path[bytes] != '/'))
            continue;
        if (!found || (found->copied && !mount->copied) || bytes >= strlen(found->target))
            found = mount;
    }
    return found;
}

static char *host_path_of(const struct compose_mount *mount, const char *path)
{
    char joined[2 * PATH_BYTES];
    if (!mount || !mount->source)
        return NULL;
    const char *rest = path + strlen(mount->target);
    size_t bytes = strlen(mount->source);
    bool is_current_folder = strcmp(mount->source, ".") == 0 && rest[0];
    snprintf(joined, sizeof joined, "%s%s", is_current_folder ? "" : mount->source,
             rest + (rest[0] && (is_current_folder || mount->source[bytes - 1] == '/')));
    return xstrdup(joined);
}

char *compose_mounted(const struct compose_service *service, const char *path)
{
    struct compose_mount *mount = covering_mount(service, path);
    char *host_path = host_path_of(mount, path);
    if (host_path)
        mount->is_consumed = true;
    return host_path;
}

static void add_matching_file(const struct compose_service *service, const char *pattern,
                              const char *path, struct variables *files)
{
    struct compose_mount *mount = covering_mount(service, path);
    char *host_path =
        fnmatch(pattern, path, FNM_PATHNAME | FNM_PERIOD) == 0 ? host_path_of(mount, path) : NULL;
    if (host_path && import_is_file(service->import, host_path) && !variables_find(files, path)) {
        variables_add(files, path, host_path);
        mount->is_consumed = true;
    }
    free(host_path);
}

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct variable *)a)->name, ((const struct variable *)b)->name);
}

void compose_mounted_all(const struct compose_service *service, const char *pattern,
                         struct variables *files)
{
    char folder[PATH_BYTES], path[2 * PATH_BYTES];
    uint32_t before = files->count;
    for (uint32_t i = 0; i < service->mount_count; i++)
        add_matching_file(service, pattern, service->mounts[i].target, files);
    snprintf(folder, sizeof folder, "%.*s", (int)(path_base(pattern) - pattern), pattern);
    char *host_path = host_path_of(covering_mount(service, folder), folder);
    DIR *list = host_path ? opendir(host_path[0] ? host_path : ".") : NULL;
    for (const struct dirent *entry; list && (entry = readdir(list)) != NULL;) {
        snprintf(path, sizeof path, "%s%s", folder, entry->d_name);
        add_matching_file(service, pattern, path, files);
    }
    if (list)
        closedir(list);
    free(host_path);
    if (files->count > before)
        qsort(files->rows + before, files->count - before, sizeof *files->rows, by_name);
}

char *compose_container_file_read(const struct compose *compose,
                                  const struct compose_service *service, const char *path)
{
    const struct compose_mount *mount = compose_inline_next(service, path, NULL);
    if (mount)
        return xstrdup(mount->text);
    char *host_path = compose_mounted(service, path);
    char *text =
        host_path ? document_text(compose, service->value, service->name, host_path, true) : NULL;
    free(host_path);
    return text;
}

char *compose_mounted_text(const struct compose_service *service, const char *pattern)
{
    struct variables files = {0};
    char *combined;
    size_t bytes;
    FILE *to = or_abort(open_memstream(&combined, &bytes));
    compose_mounted_all(service, pattern, &files);
    for (uint32_t i = 0; i < files.count; i++) {
        struct error error; /* A dump may be too large or binary, in which case it is ignored. */
        char *text = text_file_read(files.rows[i].value, &(size_t){0}, &error);
        fprintf(to, "%s\n", text ? text : "");
        free(text);
    }
    variables_free(&files);
    if (fclose(to) != 0)
        abort();
    return combined;
}

yaml_value compose_conf_mount(const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->mount_count; i++)
        if (!service->mounts[i].copied && fnmatch("*?.conf", service->mounts[i].target, 0) == 0) {
            service->mounts[i].is_consumed = true;
            return service->mounts[i].value;
        }
    return 0;
}

char *compose_config_read(const struct compose *compose, const struct compose_service *service,
                          const char *path)
{
    char *text = path ? document_text(compose, service->value, service->name, path, true) : NULL;
    if (!text)
        compose_settings_unknown(
            service, compose_source(compose, service, "command"),
            tr(compose->import->language, "its configuration file", "설정 파일"));
    if (!text && !(path && import_skips_link(compose->import, path)))
        compose_report_skipped(
            compose, service->line, service->name,
            service->pod ? "its configuration file was not found in a mounted ConfigMap"
                         : "its configuration file was not found next to the Compose file",
            service->pod ? "마운트된 ConfigMap에서 설정 파일을 찾지 못했습니다"
                         : "Compose 파일이 있는 폴더에서 설정 파일을 찾지 못했습니다");
    return text;
}
