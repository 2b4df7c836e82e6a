/*
 * Reads the services of a compose file, merges their definitions and identifies the program that
 * each one runs.
 */
#include "lab/tools/import/project/compose/file.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/tools/import/project/compose/quantities.h"
#include "lab/tools/import/project/compose/start_script.h"
#include "lab/tools/import/project/spring/applications.h"
#include "lab/tools/import/formats/nginx/nginx.h"
#include "lab/tools/import/common/project.h"
#include "sim/engine/str.h"

static const struct {
    const char *words[LANGUAGES];
} skip_reasons[] = {
#define BESIDE(id, en, ko) {{en, ko}},
#include "lab/tools/import/project/compose/images.def"
};

static const char *const inactive_profile_reason[LANGUAGES] = {
    "its profile is not active; select it with --profile",
    "활성화되지 않은 profile의 서비스입니다. --profile로 선택하세요"};

enum skip_reason {
#define BESIDE(id, en, ko) BESIDE_##id,
#include "lab/tools/import/project/compose/images.def"
};

static const struct {
    const char *name;
    enum compose_service_type type;
    enum skip_reason skip_reason;
} images[] = {
#define IMAGE(name, part, beside) {name, PART_##part, BESIDE_##beside},
#include "lab/tools/import/project/compose/images.def"
};

enum { IMAGES = sizeof images / sizeof images[0] };

void compose_report_skipped(const struct compose *compose, uint32_t line, const char *name,
                            const char *en, const char *ko)
{
    plan_skip_line_tr(compose->plan, line, name, en, ko);
}

/* --- Values ----------------------------------------------------------------------------------- */

struct source_line compose_source(const struct compose *compose,
                                  const struct compose_service *service, const char *key)
{
    yaml_value value = compose_at(compose, service, key);
    return value ? (struct source_line){document_of(compose, value)->path,
                                        yaml_line(compose->yaml, value)}
                 : service->source;
}

const char *service_enter(const struct compose *compose, const struct compose_service *service)
{
    const char *previous_file = compose->import->file;
    compose->import->file = service->source.file;
    return previous_file;
}

unsigned long compose_published_target(const struct compose *compose,
                                       const struct compose_service *service, unsigned long port)
{
    for (yaml_value i = yaml_first(compose->yaml, compose_at(compose, service, "ports")); i;
         i = yaml_next(compose->yaml, i)) {
        const struct port_mapping ports = compose_port_mapping(compose, i);
        if (ports.published == 0 || port < ports.published || port > ports.last_published)
            continue;
        if (ports.target == ports.last_target)
            return ports.target;
        return ports.target + (port - ports.published);
    }
    return 0;
}

bool compose_publishes(const struct compose *compose, const struct compose_service *service,
                       unsigned long port)
{
    return compose_published_target(compose, service, port) != 0;
}

static const char *text_at_key(const struct compose *compose, const struct compose_service *service,
                               const char *key)
{
    const char *text = yaml_text(compose->yaml, compose_at(compose, service, key));
    return text ? text : "";
}

/* --- Host names ------------------------------------------------------------------------------- */

int compose_find(const struct compose *compose, const char *host, size_t bytes)
{
    const char *dot = memchr(host, '.', bytes);
    if (dot && memmem(host, bytes, ".svc", 4)) /* NAME.NAMESPACE.svc.cluster.local */
        bytes = (size_t)(dot - host);
    if (bytes == 0)
        return -1;
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (str_span_is_nocase(host, bytes, compose->services[i].name))
            return (int)i;
    for (uint32_t i = 0; i < compose->service_count; i++)
        for (uint32_t j = 0; j < compose->services[i].host_count; j++)
            if (str_span_is_nocase(host, bytes, compose->services[i].hosts[j]))
                return (int)i;
    return -1;
}

void compose_host_add(struct compose_service *service, const char *host)
{
    if (!host || !host[0])
        return;
    *ARRAY_PUSH(service->hosts, service->host_count) = xstrdup(host);
}

static void read_host_names(const struct compose *compose, struct compose_service *service)
{
    const struct yaml *yaml = compose->yaml;
    compose_host_add(service, text_at_key(compose, service, "container_name"));
    compose_host_add(service, text_at_key(compose, service, "hostname"));
    for (yaml_value i = yaml_first(yaml, compose_at(compose, service, "networks")); i;
         i = yaml_next(yaml, i)) {
        compose_host_add(service, yaml_text(yaml, yaml_at(yaml, i, "ipv4_address")));
        for (yaml_value j = yaml_first(yaml, yaml_at(yaml, i, "aliases")); j;
             j = yaml_next(yaml, j))
            compose_host_add(service, yaml_text(yaml, j));
    }
}

/* --- Reading one service ---------------------------------------------------------------------- */

/* Returns the row with exactly this name, or else the first wildcard row with a word that occurs
 * in the name. Returns -1 if there is none. */
static int find_image(const char *program)
{
    for (int i = 0; i < IMAGES; i++)
        if (strcmp(images[i].name, program) == 0)
            return i;
    for (int i = 0; i < IMAGES; i++)
        if (images[i].name[0] == '*' && import_has_word(program, images[i].name + 1))
            return i;
    return -1;
}

/* Extracts the program from an image name. For example, docker.io/bitnami/redis:7.2@sha256:...
 * gives redis. */
static void set_program_from_image(struct compose_service *service, const char *image)
{
    const char *slash = strrchr(image, '/'), *name = slash ? slash + 1 : image;
    snprintf(service->program, sizeof service->program, "%.*s", (int)strcspn(name, ":@"), name);
    if (strstr(image, "mssql/"))
        snprintf(service->program, sizeof service->program, "mssql");
}

/* Identifies a built service by its name, such as redis-2, when its Dockerfile does not identify
 * it. */
static int image_by_name(const struct compose_service *service)
{
    char stem[64];
    snprintf(stem, sizeof stem, "%s", service->name);
    for (size_t bytes = strlen(stem); bytes > 1 && strchr("0123456789-_", stem[bytes - 1]); bytes--)
        stem[bytes - 1] = 0;
    int row = find_image(stem);
    if (row >= 0 && images[row].type == PART_BESIDE && service->base[0])
        return -1;
    return row >= 0 && (images[row].name[0] != '*' || images[row].type == PART_SENTINEL) ? row : -1;
}

bool compose_is_stock_image(const char *image)
{
    struct compose_service service = {0};
    set_program_from_image(&service, image);
    return find_image(service.program) >= 0;
}

void compose_identify(struct compose_service *service)
{
    const char *image = service->image;
    set_program_from_image(service, service->base);
    int row = find_image(service->program);
    if (row >= 0 && images[row].type == PART_STORE && import_has_word(service->name, "sentinel"))
        row = find_image("redis-sentinel");
    if (row < 0) {
        set_program_from_image(service, image);
        row = image[0] ? find_image(service->program) : image_by_name(service);
    }
    /* A database image under the project's own name still takes the official image's variables. */
    if (row < 0 && image[0] && import_has_word(service->name, "db|database") &&
        !import_has_word(service->name, "api|service|app|admin|ui|init|migrate|migration"))
        row = variables_find(&service->environment, "POSTGRES_PASSWORD") ? find_image("postgres")
              : variables_find(&service->environment, "MYSQL_ROOT_PASSWORD") ? find_image("mysql")
                                                                             : -1;
    if (row >= 0 && !service->program[0] && images[row].name[0] != '*')
        set_program_from_image(service, images[row].name);
    service->type = row >= 0 ? images[row].type : PART_SERVER;
    service->skip_reason = skip_reasons[row >= 0 ? images[row].skip_reason : BESIDE_NOTHING].words;
    for (uint32_t i = 0; i < service->mount_count && row < 0; i++)
        if (import_has(service->mounts[i].target, "/haproxy.cfg")) {
            service->type = PART_BALANCER;
            set_program_from_image(service, "haproxy");
        }
    if (service->type == PART_STORE &&
        import_has(service->command, "redis-sentinel|valkey-sentinel|--sentinel"))
        service->type = PART_SENTINEL;
}

/* Reads deploy.replicas, or `scale` in older files. */
static void replicas_read(const struct compose *compose, struct compose_service *service)
{
    const struct yaml *yaml = compose->yaml;
    yaml_value replicas = compose_at(compose, service, "deploy.replicas");
    replicas = replicas ? replicas : compose_at(compose, service, "scale");
    service->replicas = (uint32_t)compose_quantity(compose, replicas, QUANTITY_REPLICAS, 1);
    if (yaml_merge_of(yaml, service->levels[0]) == YAML_RESETS)
        service->replicas = 0;
}

void compose_reserve(struct compose *compose, uint32_t count)
{
    enum { IMPLIED_MAX = 64 };
    compose->service_capacity = compose->service_count + count + IMPLIED_MAX;
    compose->services =
        xrealloc(compose->services, compose->service_capacity * sizeof *compose->services);
}

struct compose_service *compose_service_add(struct compose *compose, const char *name,
                                            enum compose_service_type type,
                                            struct source_line source)
{
    if (compose->service_count == compose->service_capacity)
        return NULL;
    struct compose_service *service = &compose->services[compose->service_count++];
    *service = (struct compose_service){.import = compose->import,
                                        .name = xstrdup(name),
                                        .type = type,
                                        .source = source,
                                        .line = source.line,
                                        .is_external = true,
                                        .image = "",
                                        .working_directory = "",
                                        .command = xstrdup(""),
                                        .image_command = xstrdup(""),
                                        .replicas = 1};
    return service;
}

void compose_keep_yaml(struct compose *compose, struct yaml *yaml)
{
    *ARRAY_PUSH(compose->manifests, compose->manifest_count) = yaml;
}

static bool is_started(const struct compose *compose, const struct compose_service *service)
{
    const char *active = compose->import->profile
                             ? compose->import->profile
                             : variables_find(compose->documents[0]->variables, "COMPOSE_PROFILES");
    yaml_value first = yaml_first(compose->yaml, compose_at(compose, service, "profiles"));
    for (yaml_value i = first; i; i = yaml_next(compose->yaml, i)) {
        /* Projects switch a service on with a variable that leaves its profile empty. */
        const char *name = yaml_text(compose->yaml, i);
        if (!name || !name[0] ||
            (active && (word_listed("*", active) || word_listed(name, active))))
            return true;
    }
    return first == 0;
}

static void read_service(struct compose *compose, struct compose_service *service)
{
    const char *previous_file = service_enter(compose, service);
    /* The list grows during the loop, so a base that extends another is followed too. */
    for (uint32_t i = 0; i < service->level_count && service->level_count < COMPOSE_MAX_DEFINITIONS;
         i++) {
        yaml_value base = document_base(compose, service->levels[i], service->name);
        if (base)
            service->levels[service->level_count++] = base;
        else if (yaml_at(compose->yaml, service->levels[i], "extends"))
            service->unread_definition = compose_source(compose, service, "extends");
    }
    service->image = text_at_key(compose, service, "image");
    container_read(compose, service);
    read_host_names(compose, service);
    compose_command_read(compose, service);
    mounts_read(compose, service);
    compose_identify(service);
    compose_volumes_read(compose, service);
    service->published = yaml_first(compose->yaml, compose_at(compose, service, "ports")) != 0;
    if (is_started(compose, service)) {
        replicas_read(compose, service);
        /* Only some projects need the port numbers, but an unreadable one always gets its note. */
        for (yaml_value i = yaml_first(compose->yaml, compose_at(compose, service, "ports")); i;
             i = yaml_next(compose->yaml, i))
            compose_port_mapping(compose, i);
    } else {
        service->type = PART_BESIDE;
        service->skip_reason = inactive_profile_reason;
    }
    document_leave(compose, previous_file);
}

struct compose_service *compose_service_copy(struct compose *compose,
                                             const struct compose_service *service,
                                             const char *name)
{
    struct compose_service *copy =
        compose_service_add(compose, name, service->type, service->source);
    if (!copy)
        return NULL;
    copy->is_external = false;
    copy->value = service->value;
    copy->level_count = service->level_count;
    memcpy(copy->levels, service->levels, sizeof copy->levels);
    read_service(compose, copy);
    return copy;
}

/* A definition in a top file overrides the earlier ones, while one in an included file is a base.
 */
static void definition_add(struct compose *compose, const struct compose_document *document,
                           yaml_value value)
{
    const char *name = yaml_key(compose->yaml, value);
    struct compose_service *service = compose->services;
    while (service < compose->services + compose->service_count && strcmp(service->name, name) != 0)
        service++;
    if (service == compose->services + compose->service_count)
        service = compose_service_add(compose, name, PART_SERVER, (struct source_line){0});
    if (yaml_merge_of(compose->yaml, value) != YAML_MERGES)
        service->level_count = 0;
    if (service->level_count == COMPOSE_MAX_DEFINITIONS)
        return;
    if (!service->value || (!compose_at(compose, service, "image") &&
                            !compose_at(compose, service, "build") && !document->is_top)) {
        service->value = value;
        service->line = yaml_line(compose->yaml, value);
        service->source = (struct source_line){document->path, service->line};
    }
    uint32_t at = document->is_top ? 0 : service->level_count;
    memmove(service->levels + at + 1, service->levels + at,
            (service->level_count++ - at) * sizeof value);
    service->levels[at] = value;
    service->is_external = false;
}

/* Returns the number of definitions, and adds them if `adds` is set. */
static uint32_t visit_definitions(struct compose *compose, bool adds)
{
    const struct yaml *yaml = compose->yaml;
    uint32_t count = 0;
    for (uint32_t i = 0; i < compose->document_count; i++)
        for (yaml_value root = compose->documents[i]->root; root; root = yaml_next(yaml, root))
            for (yaml_value j = yaml_first(yaml, document_services(compose, root)); j;
                 j = yaml_next(yaml, j)) {
                bool is_service = (yaml_is_map(yaml, j) || yaml_merge_of(yaml, j) == YAML_RESETS) &&
                                  yaml_key(yaml, j) && strcmp(yaml_key(yaml, j), "<<") != 0;
                count += is_service;
                if (is_service && adds)
                    definition_add(compose, compose->documents[i], j);
            }
    return count;
}

static void read_services(struct compose *compose)
{
    bool has_image = false;
    compose_reserve(compose, visit_definitions(compose, false));
    visit_definitions(compose, true);
    for (struct compose_service *service = compose->services;
         service < compose->services + compose->service_count; service++) {
        read_service(compose, service);
        has_image = has_image || compose_at(compose, service, "image") ||
                    compose_at(compose, service, "build") ||
                    compose_at(compose, service, "extends");
    }
    if (!has_image && compose->service_count > 0 && compose->import->error_count == 0)
        import_reject(compose->import, compose->services[0].line, ERROR_COMPOSE_OVERLAY, NULL);
}

bool compose_read(struct compose *compose, struct import *import, struct plan *plan,
                  void (*read)(struct compose *compose))
{
    *compose = (struct compose){.import = import, .plan = plan, .world = import->world};
    if (!documents_open(compose, read ? NULL : import->text))
        return false;
    (read ? read : read_services)(compose);
    for (uint32_t i = 0; import->project && i < compose->service_count; i++)
        if (compose->services[i].context && import->error_count == 0)
            project_unignore(import->project, import, compose->services[i].context);
    if (import->error_count > 0)
        return false;
    compose_redis_processes_find(compose);
    compose_spring_attach(compose);
    uses_read(compose);
    return true;
}

static void service_free(struct compose_service *service)
{
    for (uint32_t i = 0; i < service->host_count; i++)
        free(service->hosts[i]);
    free((void *)service->hosts);
    free(service->name);
    free(service->uses);
    free(service->volumes);
    free(service->command);
    free(service->pod);
    start_script_free(service->script);
    spring_free(service->spring);
    mounts_free(service);
    nginx_site_close(service->nginx);
    variables_free(&service->environment);
}

void compose_free(struct compose *compose)
{
    for (uint32_t i = 0; i < compose->service_count; i++)
        service_free(&compose->services[i]);
    for (uint32_t i = 0; i < compose->manifest_count; i++)
        yaml_close(compose->manifests[i]);
    if (compose->modules)
        spring_modules_free(compose->modules);
    if (compose->contexts)
        project_free(compose->contexts);
    free(compose->modules);
    free(compose->contexts);
    free((void *)compose->manifests);
    free(compose->services);
    documents_close(compose);
}
