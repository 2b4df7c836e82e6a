/* Matches services with the modules that they run. */
#include "lab/base/files/alloc.h"
#include "lab/import/spring/applications.h"

#define TR(en, ko)     tr(compose->import->language, en, ko)
#define APPS_ADDED_MAX 16U

static bool has_spring_variable(const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->environment.count; i++) {
        const struct variable *row = &service->environment.rows[i];
        if (strncasecmp(row->name, "spring", 6) == 0 ||
            import_has(row->name, "server_tomcat|server.tomcat|server_shutdown") ||
            strstr(row->value, "-Dspring."))
            return true;
    }
    return import_has(service->command, "-Dspring.|--spring.|-Dserver.|--server.");
}

/* Scores how well a name such as `order` fits a module such as `shop-order-service`. */
static unsigned name_score(const char *name, const struct spring_module *module)
{
    char stem[64];
    size_t bytes = (size_t)snprintf(stem, sizeof stem, "%.63s", name);
    while (bytes > 1 && strchr("0123456789-_", stem[bytes - 1]))
        stem[--bytes] = 0;
    if (bytes < 3 || !module->name[0])
        return 0;
    if (text_same_letters(stem, module->name))
        return 3;
    return import_has_word(module->name, stem) || import_has_word(stem, module->name) ? 1 : 0;
}

static unsigned module_score(const struct compose_service *service,
                             const struct spring_module *module)
{
    size_t bytes = strlen(module->folder);
    bool is_context = service->context && strcmp(service->context, module->folder) == 0;
    bool has_dockerfile = service->dockerfile && module->name[0] &&
                          strncmp(service->dockerfile, module->folder, bytes) == 0;
    return (is_context || has_dockerfile ? 8 : 0) + name_score(service->name, module) +
           name_score(service->program, module);
}

static struct spring_module *module_find(const struct compose *compose,
                                         const struct compose_service *service)
{
    const struct spring_modules *modules = compose->modules;
    struct spring_module *best = NULL, *first = NULL;
    unsigned best_score = 0;
    if (service->dockerfile && !service->jvm && service->base[0] &&
        !import_has(service->base, "alpine|ubuntu|debian|distroless|$"))
        return NULL;
    for (uint32_t i = 0; i < modules->count; i++) {
        struct spring_module *module = &modules->rows[i];
        unsigned score = module->is_app ? module_score(service, module) : 0;
        best = score > best_score ? module : best;
        best_score = score > best_score ? score : best_score;
        if (module->is_app && (!first || (!import_has_word(first->name, "api") &&
                                          import_has_word(module->name, "api"))))
            first = module;
    }
    if (best || !first || !compose->import->project)
        return best;
    bool builds_it =
        service->context && strncmp(service->context, first->folder, strlen(service->context)) == 0;
    bool is_named_like_app =
        modules->apps == 1 &&
        import_has_word(service->name,
                        "app|api|application|backend|server|spring|springboot|was|blue|green|be");
    return builds_it || is_named_like_app || (modules->apps == 1 && has_spring_variable(service))
               ? first
               : NULL;
}

/* `outage import` looks only at the sources that its services are built from. */
static void contexts_scan(struct compose *compose)
{
    struct variables scanned = {0};
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const char *context = compose->services[i].context;
        char *sources = context ? path_join(context, "src/main/") : NULL;
        if (sources && !variables_find(&scanned, sources) && compose->import->wrong == 0) {
            variables_add(&scanned, sources, "");
            project_scan(compose->contexts, compose->import, sources);
        }
        free(sources);
    }
    variables_free(&scanned);
}

static void app_add(struct compose *compose, struct spring_module *module)
{
    const char *path = !module          ? compose->import->file
                       : module->config ? module->config
                                        : compose->modules->project->paths[module->first];
    const char *name =
        module && compose->modules->apps > 1 && module->name[0] ? module->name : "app";
    struct compose_service *service =
        compose_service_add(compose, name, PART_SERVER, (struct source_line){path, 1});
    if (service)
        spring_load(compose, service, module);
}

void compose_spring_attach(struct compose *compose)
{
    struct spring_modules *modules = compose->modules = xcalloc(1, sizeof *modules);
    const struct project *project = compose->import->project;
    uint32_t deployed = 0, added = 0;
    if (!project) {
        project = compose->contexts = xcalloc(1, sizeof *project);
        contexts_scan(compose);
    }
    spring_modules_find(modules, project);
    if (modules->is_cut)
        import_note(compose->import,
                    TR("Only the first %u modules were read.", "모듈은 처음 %u개만 읽었습니다."),
                    modules->count);
    compose->import->source_files = modules->sources;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        struct compose_service *service = &compose->services[i];
        struct spring_module *module =
            service->part == PART_SERVER ? module_find(compose, service) : NULL;
        deployed += module != NULL;
        if (module || (service->part == PART_SERVER && has_spring_variable(service)))
            spring_load(compose, service, module);
    }
    if (compose->lone_properties)
        app_add(compose, NULL);
    for (uint32_t i = 0; compose->import->project && i < modules->count; i++) {
        struct spring_module *module = &modules->rows[i];
        if (!module->is_app || module->is_deployed)
            continue;
        if (deployed == 0 && added++ < APPS_ADDED_MAX)
            app_add(compose, module);
        else
            import_note(compose->import,
                        TR("The app in %s is not part of this deployment.",
                           "%s의 앱은 이 배포에 포함되어 있지 않습니다."),
                        module->name[0] ? import_short_path(compose->import, module->folder) : ".");
    }
}
