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
#define BIND_ATTEMPTS    5u

struct files_reader {
    const struct world *world;
    uint32_t machine;
    nginx_files_notice *notice; /* It may be NULL. */
    void *notice_user;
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

/* Returns the text file or link whose matching path follows `after` in alphabetical order, or 0. */
static uint32_t files_next_match(const struct files_reader *reader, const char *pattern,
                                 const char **after)
{
    const struct world *world = reader->world;
    const char *previous = *after;
    uint32_t next = 0;
    for (uint32_t file = 0; (file = file_next(world, reader->machine, file)) != 0;) {
        const unsigned format = file_at(world, file)->attributes.format;
        if (format != DATA_TEXT && format != DATA_LINK)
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

/* `end` is the file at which following the link has ended, or 0 if that is missing. */
static void files_report_broken_link(struct nginx_conf *conf, const struct nginx_directive *include,
                                     const char *path, uint32_t end)
{
    const struct files_reader *reader = conf->user;
    const char *reason = "2: No such file or directory";
    if (conf->error.kind != NGINX_VALID)
        return;
    if (end != 0 && file_at(reader->world, end)->attributes.format == DATA_LINK)
        reason = "40: Too many levels of symbolic links";

    conf->error = (struct nginx_problem){.kind = NGINX_INVALID};
    text_printf(&TEXT(conf->error.message), "open() \"%s\" failed (%s)", path, reason);
    if (include != NULL) {
        conf->error.file = include->file;
        conf->error.line = include->last_line;
    }
}

/* Stored files are parsed in place, because their includes may nest deeply. */
static bool files_include_stored(struct nginx_conf *conf, const char *pattern)
{
    struct files_reader *reader = conf->user;
    char absolute[256];
    text_printf(&TEXT(absolute), "%s%s", pattern[0] == '/' ? "" : NGINX_DIRECTORY "/", pattern);

    const struct nginx_directive *include = NULL;
    if (conf->count > 0)
        include = &conf->directives[conf->count - 1];

    const char *path = "";
    for (uint32_t file = 0; (file = files_next_match(reader, absolute, &path)) != 0;) {
        char target[NGINX_PATH_BYTES];
        nginx_package_follow(reader->world, reader->machine, path, &TEXT(target));
        file = file_find_path(reader->world, reader->machine, target);
        if (file == 0 || file_at(reader->world, file)->attributes.format != DATA_TEXT) {
            files_report_broken_link(conf, include, path, file);
            break;
        }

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

static void files_resolve(void *user, const char *name, struct text *address)
{
    const struct files_reader *reader = user;
    nginx_parameters_resolve(reader->world, reader->machine, name, address);
}

static void files_notice(void *user, const struct nginx_problem *problem)
{
    const struct files_reader *reader = user;
    char message[512];
    nginx_problem_format(&TEXT(message), problem);
    reader->notice(reader->notice_user, problem->kind == NGINX_WARNING ? "warn" : "notice",
                   message);
}

/* --- Reading ---------------------------------------------------------------------------------- */

static void files_open(struct files_reader *reader, const struct world *world, uint32_t id)
{
    struct nginx_conf *conf = &reader->conf;
    reader->world = world;
    reader->machine = component_at(world, id)->machine;
    reader->path_count = 0;
    *conf = (struct nginx_conf){.storage = reader->storage,
                                .storage_bytes = sizeof reader->storage,
                                .include = files_include_generated,
                                .has_host = files_has_host,
                                .resolve = files_resolve,
                                .user = reader};
    if (nginx_package_is_stored(world, reader->machine))
        conf->include = files_include_stored;
}

static bool files_check(struct files_reader *reader, uint32_t id, struct text *message)
{
    struct nginx_conf *conf = &reader->conf;
    if (!conf->include(conf, NGINX_MAIN_FILE)) {
        text_add(message, "open() \"" NGINX_MAIN_FILE "\" failed (2: No such file or directory)");
        return false;
    }
    if (nginx_conf_check(conf) && nginx_parameters_check(reader->world, id, conf))
        return true;
    nginx_problem_format(message, &conf->error);
    return false;
}

static bool files_read(struct files_reader *reader, const struct world *world, uint32_t id,
                       struct text *message)
{
    files_open(reader, world, id);
    return files_check(reader, id, message);
}

static bool files_decide_settings(const struct world *world, uint32_t id)
{
    const uint32_t machine = component_at(world, id)->machine;
    return nginx_package_is_stored(world, machine) && nginx_package_owner(world, machine) == id;
}

bool nginx_files_test(const struct world *world, uint32_t id, struct text *message,
                      nginx_files_notice *notice, void *user)
{
    if (!files_decide_settings(world, id))
        return true;

    struct files_reader reader;
    files_open(&reader, world, id);
    reader.notice = notice;
    reader.notice_user = user;
    if (notice != NULL)
        reader.conf.notice = files_notice;
    return files_check(&reader, id, message);
}

void nginx_files_visit_words(const struct world *world, uint32_t id,
                             const struct nginx_word_visitor *visitor)
{
    struct files_reader reader;
    files_open(&reader, world, id);
    reader.conf.word_visitor = *visitor;
    reader.conf.include(&reader.conf, NGINX_MAIN_FILE);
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
    balancer->page = balancer->handshake = (struct loaded_route){0};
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

    nginx_files_unload(world, id);
    nginx_parameters_apply(world, id, &reader.conf);
    files_keep(world, id, &reader.conf);
    return true;
}

bool nginx_files_start(struct world *world, uint32_t id)
{
    char ignored[1];
    balancer_of(world, id)->listen_addresses = 0;
    const bool is_valid = files_load(world, id, &TEXT(ignored));
    balancer_of(world, id)->has_failed_start = !is_valid;
    if (is_valid)
        return true;
    component_exit(world, id, 1);
    return false;
}

static uint32_t files_bound_address(const struct world *world, uint32_t id, unsigned addresses)
{
    if (addresses == LISTEN_LOOPBACK)
        return TCP_LOOPBACK;
    if (addresses == LISTEN_HOST)
        return tcp_address(world, component_at(world, id)->machine);
    return 0;
}

void nginx_files_bind(struct world *world, uint32_t id)
{
    tcp_bind(world, id, files_bound_address(world, id, balancer_of(world, id)->listen_addresses));
}

bool nginx_files_failed_start(const struct world *world, uint32_t id)
{
    return balancer_is_nginx(world, id) && balancer_of(world, id)->has_failed_start;
}

/* A reload opens its sockets while the old ones exist, and a socket for all addresses conflicts
 * with any other on its port. */
static bool files_can_bind(const struct world *world, uint32_t id, unsigned addresses)
{
    return (addresses == 0) == (balancer_of(world, id)->listen_addresses == 0);
}

/* Returns false, and logs nginx's five attempts, if valid files have addresses that conflict. */
static bool files_try_bind(struct world *world, uint32_t id)
{
    struct files_reader reader;
    char line[96];
    if (!files_decide_settings(world, id) || !files_read(&reader, world, id, &TEXT(line)))
        return true;
    unsigned addresses = nginx_parameters_listen_addresses(world, id, &reader.conf);
    if (files_can_bind(world, id, addresses))
        return true;

    if ((addresses & LISTEN_HOST) != 0)
        addresses = LISTEN_HOST;
    struct text text = TEXT(line);
    text_add(&text, "bind() to ");
    text_add_ip(&text, files_bound_address(world, id, addresses));
    text_add(&text, ":80 failed (98: Address already in use)");

    const struct log_facts facts = {.severity = SEVERITY_EMERG, .source = LOG_SOURCE_NGINX};
    for (unsigned i = 0; i < BIND_ATTEMPTS; i++)
        component_log_with(world, id, facts, line);
    component_log_with(world, id, facts, "still could not bind()");
    return false;
}

bool nginx_files_reload(struct world *world, uint32_t id, struct text *message)
{
    if (balancer_of(world, id)->nginx.is_stopping || !files_try_bind(world, id))
        return true;
    if (!files_load(world, id, message))
        return false;
    nginx_files_bind(world, id);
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
    const unsigned addresses = nginx_parameters_listen_addresses(world, id, conf);
    if (addresses == LISTEN_LOOPBACK)
        return NGINX_FILES_LOOPBACK;
    if (component_at(world, id)->up && !files_can_bind(world, id, addresses))
        return NGINX_FILES_BIND;

    char address[16];
    nginx_parameters_user_address(world, id, conf, &TEXT(address));
    const struct nginx_directive *pass = forwarding_select_pass(conf, address, "/");
    if (pass == NULL)
        return NGINX_FILES_NO_LOCATION;
    const struct forwarding forwarding = forwarding_of_conf(conf, pass, NULL, "/");
    if (forwarding.http_host == FORWARDED_HOST_INVALID)
        return NGINX_FILES_BAD_HOST;
    if (forwarding.http_flags != 0)
        return NGINX_FILES_BAD_PATH;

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
