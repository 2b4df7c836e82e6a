/* See nginx_files.h. */
#include "sim/balancer/nginx_files.h"

#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/forwarding.h"
#include "sim/balancer/nginx_package.h"
#include "sim/balancer/nginx_parameters.h"
#include "sim/engine/component_log.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/nginx_conf/nginx_conf.h"

#define DUMPED_FILES_MAX 128u

struct files_reader {
    const struct world *world;
    uint32_t machine;
    struct nginx_conf conf;
    const char *paths[DUMPED_FILES_MAX]; /* The distinct files that were read, in order. */
    unsigned path_count;
    uint64_t storage[NGINX_STORAGE_BYTES / sizeof(uint64_t)];
};

/* --- Includes --------------------------------------------------------------------------------- */

/* Matches * and ? as glob(3) does, where neither matches a slash or a name's leading dot. */
static bool files_match(const char *pattern, const char *path)
{
    const char *after_star = NULL;
    const char *retry = NULL;
    while (*path != 0) {
        const bool is_hidden = *path == '.' && path[-1] == '/';
        if (*pattern == '*' && !is_hidden) {
            after_star = ++pattern;
            retry = path;
        } else if (*pattern == *path || (*pattern == '?' && *path != '/' && !is_hidden)) {
            pattern++;
            path++;
        } else if (retry != NULL && *retry != '/') {
            pattern = after_star;
            path = ++retry;
        } else {
            return false;
        }
    }
    return pattern[strspn(pattern, "*")] == 0;
}

/* Returns the text file whose matching path follows `after` in alphabetical order, or 0. */
static uint32_t files_next_match(const struct files_reader *reader, const char *pattern,
                                 const char **after)
{
    const struct world *world = reader->world;
    const char *previous = *after;
    uint32_t next = 0;
    for (uint32_t file = 0; (file = file_next(world, reader->machine, file)) != 0;) {
        if (file_at(world, file)->attributes.format != DATA_TEXT)
            continue;

        const char *path = string_at(world, file_at(world, file)->path);
        const bool is_closer = next == 0 || strcmp(path, *after) < 0;
        if (is_closer && strcmp(path, previous) > 0 && files_match(pattern, path)) {
            next = file;
            *after = path;
        }
    }
    return next;
}

static void files_parse(struct files_reader *reader, const char *path, const char *contents,
                        size_t bytes)
{
    unsigned index = 0;
    while (index < reader->path_count && reader->paths[index] != path)
        index++;
    if (index == reader->path_count && index < DUMPED_FILES_MAX)
        reader->paths[reader->path_count++] = path;

    nginx_conf_add_file(&reader->conf, path, contents, bytes);
}

static bool files_include_generated(struct nginx_conf *conf, const char *pattern)
{
    struct files_reader *reader = conf->user;
    bool is_found = false;
    for (const struct nginx_package_file *row = nginx_package_files; row->path != NULL; row++) {
        char contents[TEXT_FILE_BYTES_MAX + 1];
        struct text text = TEXT_CLEARED(contents);
        if (files_match(pattern, row->path) &&
            nginx_package_read(reader->world, reader->machine, row->path, &text)) {
            files_parse(reader, row->path, contents, text.used);
            is_found = true;
        }
    }
    return is_found;
}

/* Stored files are parsed in place, because their includes may nest deeply. */
static bool files_include_stored(struct nginx_conf *conf, const char *pattern)
{
    struct files_reader *reader = conf->user;
    char absolute[256];
    text_printf(&TEXT(absolute), "%s%s", pattern[0] == '/' ? "" : NGINX_DIRECTORY "/", pattern);

    const char *path = "";
    for (uint32_t file = 0; (file = files_next_match(reader, absolute, &path)) != 0;) {
        size_t bytes = 0;
        const char *contents = text_file_contents(reader->world, file, &bytes);
        files_parse(reader, path, contents, bytes);
    }
    return path[0] != 0;
}

static bool files_has_host(void *user, const char *name)
{
    const struct files_reader *reader = user;
    return nginx_parameters_find_machine(reader->world, reader->machine, name) != 0;
}

/* --- Reading ---------------------------------------------------------------------------------- */

static bool files_read(struct files_reader *reader, const struct world *world, uint32_t id,
                       struct text *message)
{
    struct nginx_conf *conf = &reader->conf;
    reader->world = world;
    reader->machine = component_at(world, id)->machine;
    reader->path_count = 0;
    *conf = (struct nginx_conf){.storage = reader->storage,
                                .storage_bytes = sizeof reader->storage,
                                .include = files_include_generated,
                                .has_host = files_has_host,
                                .user = reader};
    if (nginx_package_is_stored(world, reader->machine))
        conf->include = files_include_stored;

    if (!conf->include(conf, NGINX_MAIN_FILE)) {
        text_add(message, "open() \"" NGINX_MAIN_FILE "\" failed (2: No such file or directory)");
        return false;
    }
    if (nginx_conf_check(conf) && nginx_parameters_check(world, id, conf))
        return true;
    nginx_problem_format(message, &conf->error);
    return false;
}

static bool files_decide_settings(const struct world *world, uint32_t id)
{
    const uint32_t machine = component_at(world, id)->machine;
    return nginx_package_is_stored(world, machine) && nginx_package_owner(world, machine) == id;
}

bool nginx_files_test(const struct world *world, uint32_t id, struct text *message)
{
    struct files_reader reader;
    return !files_decide_settings(world, id) || files_read(&reader, world, id, message);
}

void nginx_files_dump(const struct world *world, uint32_t id, struct text *text)
{
    struct files_reader reader;
    char ignored[1];
    files_read(&reader, world, id, &TEXT(ignored));

    for (unsigned i = 0; i < reader.path_count; i++) {
        text_printf(text, "# configuration file %s:\n", reader.paths[i]);
        nginx_package_read(world, reader.machine, reader.paths[i], text);
        text_add_char(text, '\n');
    }
}

/* --- Loading ---------------------------------------------------------------------------------- */

static void files_append_quoted(struct text *text, const char *word)
{
    text_add_char(text, '"');
    for (; *word != 0; word++) {
        if (*word == '"' || *word == '\\')
            text_add_char(text, '\\');
        text_add_char(text, *word);
    }
    text_add(text, "\" ");
}

static void files_append_block(struct text *text, const struct nginx_conf *conf,
                               const struct nginx_directive *block)
{
    for (const struct nginx_directive *directive = NULL;
         (directive = nginx_conf_next(conf, block, directive, NULL)) != NULL;) {
        if (nginx_directive_is(directive, "include"))
            continue;

        for (uint32_t i = 0; i < directive->count; i++)
            files_append_quoted(text, directive->words[i]);
        if (directive->is_block) {
            text_add_char(text, '{');
            files_append_block(text, conf, directive);
        }
        text_add(text, directive->is_block ? "}\n" : ";\n");
    }
}

/* The files may change before the next reload, so the process keeps them as one text.  Escaping at
 * most doubles the size of a word. */
static void files_keep(struct world *world, uint32_t id, const struct nginx_conf *conf)
{
    const uint32_t bytes = 2 * NGINX_STORAGE_BYTES;
    const ref scratch = arena_take(&world->region, bytes);
    nginx_files_unload(world, id);
    if (scratch == 0)
        return;

    struct text text = {.at = arena_at(&world->region, scratch), .bytes = bytes};
    files_append_block(&text, conf, NULL);
    balancer_of(world, id)->loaded_conf = string_take(world, text.at);
    arena_give(&world->region, scratch, bytes);
}

void nginx_files_unload(struct world *world, uint32_t id)
{
    struct balancer *balancer = balancer_of(world, id);
    if (balancer->loaded_conf != 0)
        string_give(world, balancer->loaded_conf);
    balancer->loaded_conf = 0;
}

static bool files_load(struct world *world, uint32_t id, struct text *message)
{
    if (!files_decide_settings(world, id))
        return true;

    struct files_reader reader;
    char line[512];
    if (!files_read(&reader, world, id, &TEXT(line))) {
        component_log_with(
            world, id, (struct log_facts){.severity = SEVERITY_EMERG, .source = LOG_SOURCE_NGINX},
            line);
        text_add(message, line);
        return false;
    }

    nginx_parameters_apply(world, id, &reader.conf);
    files_keep(world, id, &reader.conf);
    return true;
}

bool nginx_files_start(struct world *world, uint32_t id)
{
    char ignored[1];
    const bool is_valid = files_load(world, id, &TEXT(ignored));
    balancer_of(world, id)->has_failed_start = !is_valid;
    if (is_valid)
        return true;
    component_exit(world, id, 1);
    return false;
}

bool nginx_files_failed_start(const struct world *world, uint32_t id)
{
    return balancer_is_nginx(world, id) && balancer_of(world, id)->has_failed_start;
}

bool nginx_files_reload(struct world *world, uint32_t id, struct text *message)
{
    if (balancer_of(world, id)->nginx.is_stopping)
        return true;
    if (!files_load(world, id, message))
        return false;
    balancer_reload(world, id);
    return true;
}

/* --- What a reload would do ------------------------------------------------------------------- */

bool nginx_files_need_reload(const struct world *world, uint32_t id)
{
    const ref loaded = balancer_of(world, id)->loaded_conf;
    if (!files_decide_settings(world, id))
        return false;

    struct files_reader reader;
    char ignored[1];
    if (loaded == 0 || !files_read(&reader, world, id, &TEXT(ignored)))
        return true;

    char edited[2 * NGINX_STORAGE_BYTES];
    struct text text = {.at = edited, .bytes = sizeof edited};
    text_clear(&text);
    files_append_block(&text, &reader.conf, NULL);
    return strcmp(edited, string_at(world, loaded)) != 0;
}

enum nginx_files_problem nginx_files_find_problem(const struct world *world, uint32_t id)
{
    struct files_reader reader;
    char ignored[1];
    if (!files_decide_settings(world, id))
        return NGINX_FILES_USABLE;
    if (!files_read(&reader, world, id, &TEXT(ignored)))
        return reader.conf.error.kind == NGINX_UNSUPPORTED ? NGINX_FILES_UNSUPPORTED
                                                           : NGINX_FILES_INVALID;

    const struct nginx_conf *conf = &reader.conf;
    const struct nginx_directive *pass = forwarding_select_pass(conf, "/");
    if (pass == NULL)
        return NGINX_FILES_NO_LOCATION;
    if (forwarding_of_conf(conf, pass, NULL, "/").http_host == FORWARDED_HOST_INVALID)
        return NGINX_FILES_BAD_HOST;

    struct nginx_settings settings;
    nginx_conf_settings(conf, pass, &settings);
    for (struct nginx_server line = {0}; nginx_conf_next_server(conf, &settings, &line);) {
        const uint32_t server =
            nginx_parameters_find_server(world, reader.machine, line.host, line.port);
        if (!line.down && server != 0 && tcp_listens_at(world, server, line.port))
            return NGINX_FILES_USABLE;
    }
    return NGINX_FILES_NO_UPSTREAM;
}
