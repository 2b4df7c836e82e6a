/*
 * Generates the machines and components for the services of a compose file, including container
 * limits and restart policies.
 */
#include "lab/import/project/compose/world.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/import/project/compose/documents.h"
#include "lab/import/project/spring/applications.h"
#include "sim/monitor/promql.h"

/* --- Machines --------------------------------------------------------------------------------- */

/* Every unit is a power of 1024, as in Docker's units.RAMInBytes. */
uint64_t compose_bytes(const char *text)
{
    static const char units[] = "bkmgt";
    char *end;
    double number = strtod(text, &end);
    char unit = *end;
    if (unit >= 'A' && unit <= 'Z')
        unit = (char)(unit - 'A' + 'a');
    const char *found = unit > ' ' ? strchr(units, unit) : units;
    for (long i = found ? found - units : 0; i > 0; i--)
        number *= 1024;
    return found && number >= 0 && number < 1e18 ? (uint64_t)number : 0;
}

/* Returns deploy.resources.limits.NAME, or else `legacy_key`, which version 2 of the format
 * used. */
static const char *limit_of(const struct compose *compose, const struct compose_service *service,
                            const char *name, const char *older)
{
    char path[48];
    snprintf(path, sizeof path, "deploy.resources.limits.%s", name);
    const char *text = yaml_text(compose->yaml, compose_at(compose, service, path));
    return text ? text : yaml_text(compose->yaml, compose_at(compose, service, older));
}

uint64_t compose_memory(const struct compose *compose, const struct compose_service *service)
{
    const char *memory = limit_of(compose, service, "memory", "mem_limit");
    uint64_t bytes = service->pod ? service->pod->memory_bytes : memory ? compose_bytes(memory) : 0;
    return bytes >= 1 << 20 && bytes <= (uint64_t)64 << 40 ? bytes : 0;
}

/* Returns the CPU limit in hundredths of a core, or 0. */
static unsigned cpu_limit_of(const struct compose *compose, const struct compose_service *service)
{
    const char *cpus = limit_of(compose, service, "cpus", "cpus");
    double cores = service->pod ? service->pod->cpus : cpus ? strtod(cpus, NULL) : 0;
    return cores > 0 && cores <= 1024 ? (unsigned)(cores * 100 + 0.999) : 0;
}

static bool shares_host(const struct compose *compose, const struct compose_service *service)
{
    return compose->host[0] && service->value;
}

void compose_machine(struct compose *compose, struct compose_service *service, const char *part,
                     char machine[PLAN_NAME])
{
    char host[PLAN_NAME + 8];
    FILE *to = compose->import->world;
    uint64_t bytes = compose_memory(compose, service);
    unsigned limit = cpu_limit_of(compose, service), cores = (limit + 99) / 100;
    snprintf(host, sizeof host, "%.26s-host", part);
    if (shares_host(compose, service)) {
        memcpy(service->machine, compose->host, PLAN_NAME);
    } else {
        plan_name(compose->plan, service->machine, host, "host");
        fprintf(to, "machine %s", service->machine);
        if (bytes > 0)
            plan_write_setting(to, "ram", bytes, UNIT_SIZE);
        if (cores > 0)
            fprintf(to, " cores=%u", cores);
        if (limit % 100 != 0)
            fprintf(to, " cpu-speed=%u%%", limit / cores);
        fputc('\n', to);
    }
    memcpy(machine, service->machine, PLAN_NAME);
}

void compose_part_begin(struct compose *compose, struct compose_service *service, const char *kind,
                        const char *name)
{
    char machine[PLAN_NAME];
    compose_machine(compose, service, name, machine);
    fprintf(compose->import->world, "add %s %s on %s", kind, name, machine);
}

/* --- Settings --------------------------------------------------------------------------------- */

struct given compose_given(const struct compose *compose, enum kind_id kind)
{
    return (struct given){.import = compose->import, .plan = compose->plan, .kind = kind};
}

void compose_variables_take(const struct compose_service *service, const char *prefix,
                            struct given *given)
{
    for (uint32_t i = 0; i < service->environment.count; i++) {
        struct variable *row = &service->environment.rows[i];
        if (strncmp(row->name, prefix, strlen(prefix)) == 0 &&
            given_try(given, row->name + strlen(prefix), row->value))
            row->read = true;
    }
}

bool compose_files_take(const struct compose *compose, const struct compose_service *service,
                        const char *pattern, struct given *given,
                        void (*take)(struct given *given, const char *text))
{
    struct variables files = {0};
    const char *outer = compose->import->file;
    compose_mounted_all(service, pattern, &files);
    for (uint32_t i = 0; i < files.count; i++) {
        char *text = compose_config_read(compose, service, files.rows[i].value);
        compose->import->file = files.rows[i].value;
        if (text)
            take(given, text);
        compose->import->file = outer;
        free(text);
    }
    bool any = files.count > 0;
    for (const struct compose_mount *mount = NULL;
         (mount = compose_inline_next(service, pattern, mount)) != NULL;) {
        /* Empty lines in front give each setting the line number that it has in the YAML file. */
        size_t blank = mount->place.line - 1, bytes = strlen(mount->text) + 1;
        char *text = xmalloc(blank + bytes);
        memset(text, '\n', blank);
        memcpy(text + blank, mount->text, bytes);
        compose->import->file = mount->place.file;
        take(given, text);
        compose->import->file = outer;
        free(text);
        any = true;
    }
    variables_free(&files);
    return any;
}

/* deploy.restart_policy takes precedence over `restart`. */
static yaml_value restart_value(const struct compose *compose,
                                const struct compose_service *service, bool *has_policy)
{
    const struct yaml *yaml = compose->yaml;
    yaml_value policy = yaml_at(yaml, compose_at(compose, service, "deploy"), "restart_policy");
    *has_policy = policy != 0;
    return policy ? yaml_at(yaml, policy, "condition") : compose_at(compose, service, "restart");
}

/* Returns the restart policy, or NULL if a stopped container is not restarted. */
static const char *restart_of(const struct compose *compose, const struct compose_service *service)
{
    bool has_policy;
    const char *words = yaml_text(compose->yaml, restart_value(compose, service, &has_policy));
    if (!words)
        return has_policy ? "always" : NULL;
    if (strcmp(words, "always") == 0 || strcmp(words, "any") == 0)
        return "always";
    if (strncmp(words, "on-failure", 10) == 0 && (!words[10] || words[10] == ':'))
        return "on-failure";
    return strcmp(words, "unless-stopped") == 0 ? words : NULL;
}

/* Records why a stopped container is not restarted. */
static void no_restart_record(const struct compose *compose, const struct compose_service *service)
{
    struct import *import = compose->import;
    bool has_policy;
    yaml_value value = restart_value(compose, service, &has_policy);
    const char *words = yaml_text(compose->yaml, value);
    if (!words || !words[0] || strcmp(words, "no") == 0 || strcmp(words, "none") == 0) {
        import_fact(import, "restart", NULL, service->source,
                    tr(import->language, "%s has no restart policy", "%s: restart 정책 없음"),
                    service->name);
        return;
    }
    const struct source_line source = {document_of(compose, value)->path,
                                       yaml_line(compose->yaml, value)};
    import_fact(
        import, "restart", NULL, source,
        tr(import->language, "invalid restart policy `%.60s`", "잘못된 restart 정책 `%.60s`"),
        words);
    import_note(import,
                tr(import->language, "%s:%u: `%.60s` is not a restart policy; write one of: %s",
                   "%s:%u: `%.60s` 값은 restart 정책이 아닙니다. 다음 중 하나를 쓰세요: %s"),
                import_short_path(import, source.file), source.line, words,
                has_policy ? "none, on-failure, any" : "no, always, on-failure, unless-stopped");
}

/* Returns the restart limit from on-failure:5 or max_attempts, or 0 if there is no limit. */
static unsigned long attempts_of(const struct compose *compose,
                                 const struct compose_service *service)
{
    const struct yaml *yaml = compose->yaml;
    yaml_value policy = yaml_at(yaml, compose_at(compose, service, "deploy"), "restart_policy");
    const char *words = yaml_text(yaml, policy ? yaml_at(yaml, policy, "max_attempts")
                                               : compose_at(compose, service, "restart"));
    unsigned long attempts = words ? strtoul(words + strcspn(words, "0123456789"), NULL, 10) : 0;
    return attempts <= 1000 ? attempts : 0;
}

/* --- Generating a service --------------------------------------------------------------------- */

static void monitor_make(struct compose *compose, struct compose_service *service, const char *name)
{
    if (compose->monitor) {
        compose_report_skipped(compose, service->line, service->name,
                               "only one monitor is supported", "monitor는 하나만 둘 수 있습니다");
        service->none = true;
        return;
    }
    compose->monitor = service;
    compose_part_begin(compose, service, "monitor", name);
    compose_write_monitor_settings(compose, service);
    fputc('\n', compose->import->world);
}

/* The simulated balancers do not speak SQL, so the callers of a database proxy call the primary
 * behind it. */
static bool is_database_proxy(const struct compose *compose, struct compose_service *service)
{
    uint32_t primary = 0;
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct compose_service *used = &compose->services[service->uses[i].service];
        if (used->made > 0 && !compose_is_sql(used))
            return false;
        if (used->made > 0 && !primary)
            primary = used->copies ? used->copies : service->uses[i].service + 1;
    }
    if (primary)
        compose_report_skipped(
            compose, service->line, service->name,
            "a load balancer in front of databases is not simulated; callers connect directly to "
            "the primary",
            "DB 앞단의 로드 밸런서는 시뮬레이션하지 않습니다. 호출하는 쪽에서 프라이머리에 직접 "
            "연결합니다");
    service->stands_for = primary;
    return service->none = primary != 0;
}

static void generate_component(struct compose *compose, struct compose_service *service,
                               const char *name)
{
    static void (*const makers[])(struct compose *, struct compose_service *,
                                  const char *) = {[PART_SERVER] = compose_server_make,
                                                   [PART_STAND_IN] = compose_server_make,
                                                   [PART_POSTGRES] = compose_database_make,
                                                   [PART_MYSQL] = compose_database_make,
                                                   [PART_MARIADB] = compose_database_make,
                                                   [PART_BOUNCER] = compose_bouncer_make,
                                                   [PART_MEMCACHED] = compose_memcached_make,
                                                   [PART_STORE] = compose_redis_make,
                                                   [PART_SENTINEL] = compose_sentinel_make,
                                                   [PART_QUEUE] = compose_rabbitmq_make,
                                                   [PART_LOG] = compose_kafka_make,
                                                   [PART_BALANCER] = compose_server_make,
                                                   [PART_MONITOR] = monitor_make};
    if (service->part != PART_BALANCER ||
        !(is_database_proxy(compose, service) || compose_balancer_make(compose, service, name)))
        makers[service->part](compose, service, name);
}

/* Writes the settings that Docker or Kubernetes adds to the process. */
static void write_container_settings(const struct compose *compose,
                                     const struct compose_service *service)
{
    FILE *to = compose->world;
    const char *restart = restart_of(compose, service);
    const char *grace = yaml_text(compose->yaml, compose_at(compose, service, "stop_grace_period"));
    uint64_t grace_ns = grace ? promql_duration_read(grace, strlen(grace)) : 0,
             memory = compose_memory(compose, service);
    unsigned cpu = cpu_limit_of(compose, service);
    if (service->is_ephemeral && compose_has_data_files(service))
        fputs(" storage=ephemeral", to);
    if (service->pod) {
        fprintf(to, " restart=always restart_by=kubernetes%s", service->pod->probes);
        if (service->pod->grace_s > 0)
            fprintf(to, " terminationGracePeriodSeconds=%lu", service->pod->grace_s);
    }
    if (!service->value)
        return;
    if (restart)
        fprintf(to, " restart=%s", restart);
    fputs(" restart_by=docker", to);
    if (grace_ns != 0 && grace_ns <= 86400 * SECOND_NS)
        plan_write_setting(to, "TimeoutStopSec", grace_ns, UNIT_DURATION);
    if (restart && attempts_of(compose, service) > 0)
        plan_write_setting(to, "MaximumRetryCount", attempts_of(compose, service), UNIT_COUNT);
    if (shares_host(compose, service) && cpu > 0)
        fprintf(to, " cpu_limit=%u.%02u", cpu / 100, cpu % 100);
    if (shares_host(compose, service) && memory >= 6 << 20)
        plan_write_setting(to, "memory_limit", memory, UNIT_SIZE);
}

static void facts_add(const struct compose *compose, struct compose_service *service)
{
    struct import *import = compose->import;
    enum language language = import->language;
    bool is_app = service->part == PART_SERVER && (service->spring || !service->is_outside);
    import_fact(import, FACT_COMPONENT, NULL, service->source, "%s",
                service->spring ? "Spring Boot"
                : is_app        ? ""
                                : service->program);
    if (is_app)
        import_fact(import, FACT_APP, NULL, service->source, "%s", "");
    if (strlen(service->name) + 1 >= PLAN_NAME && service->replicas <= 1)
        import_fact(import, FACT_FULL_NAME, NULL, service->source, "%.100s", service->name);
    if (service->background)
        import_flag(import, FACT_JOBS);
    compose_file_facts_add(compose, service);
    if (service->is_outside || service->part == PART_STAND_IN)
        import_flag(import, FACT_OUTSIDE);
    if (service->is_outside)
        import_flag(import, FACT_UNDECLARED);
    if (service->made > 0)
        import_flag(import, FACT_EXTRA_INSTANCE);
    if (service->copies || (service->in_replica_url && !service->in_primary_url))
        import_flag(import, FACT_READ_REPLICA);
    if (service->value && !restart_of(compose, service))
        no_restart_record(compose, service);
    if (service->pod) {
        struct fact *fact = import_fact(import, FACT_REPLICAS, NULL, service->pod->replicas_source,
                                        "replicas: %u", service->pod->replicas);
        fact->number = service->pod->replicas;
        fact->basis = fact->line == service->source.line ? BASIS_DEFAULT : BASIS_READ;
    }
    if (service->pod && service->pod->liveness.file)
        import_fact(import, "livenessProbe", NULL, service->pod->liveness, "livenessProbe");
    if (service->has_failover && !service->value) {
        import_fact(import, FACT_PLUMBING, NULL, service->source, "%s", "");
        import_assume(import,
                      tr(language,
                         "%s is one node. The files do not describe its failover, so the review "
                         "does not test it.",
                         "%s 구성 요소는 노드 하나로 간주합니다. 페일오버 구성이 파일에 없어 "
                         "검토에서는 장애를 주입하지 않습니다."),
                      import->component);
    } else if (service->is_outside) {
        import_assume(
            import,
            is_app ? tr(language,
                        "%s is modeled as a single instance on its own host because the imported "
                        "files do not define its deployment.",
                        "%s 앱은 가져온 파일에 배포 정의가 없으므로 별도 호스트의 인스턴스 하나로 "
                        "간주합니다.")
                   : tr(language, "%s runs outside these files, as one node with default settings.",
                        "%s 구성 요소는 이 파일들 밖에서 기본 설정의 노드 하나로 동작합니다."),
            import->component);
    }
}

/* Generates one replica. Its lines are buffered so that they follow those of any component that
 * is generated in the meantime, and the container's settings are appended to each of its own
 * processes. */
static void generate_replica_lines(struct compose *compose, struct compose_service *service,
                                   const char *name)
{
    FILE *outer = compose->import->world;
    const char *outer_component = compose->import->component, *at, *line;
    char *lines;
    size_t bytes;
    compose->import->world = or_abort(open_memstream(&lines, &bytes));
    compose->import->component = name;
    generate_component(compose, service, name);
    if (!service->none)
        facts_add(compose, service);
    if (fclose(compose->import->world) != 0)
        abort();
    compose->import->world = outer;
    compose->import->component = outer_component;
    for (at = lines; (line = import_line(&at, &bytes)) != NULL;) {
        const char *own = service->balances ? "add balancer " : "add ";
        fwrite(line, 1, bytes, compose->world);
        if (strncmp(line, own, strlen(own)) == 0)
            write_container_settings(compose, service);
        fputc('\n', compose->world);
    }
    free(lines);
}

/* The replicas of a web server need a shared address if anything other than a balancer calls
 * them. */
static bool needs_address(const struct compose *compose, uint32_t place)
{
    const struct compose_service *service = &compose->services[place];
    bool all = service->used > 0;
    if (service->made < 2 || service->part != PART_SERVER || !service->user || service->background)
        return false;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        enum compose_part part = compose->services[i].part;
        all = all && (!compose_uses(&compose->services[i], place) || part == PART_BALANCER ||
                      part == PART_BESIDE || part == PART_MONITOR);
    }
    return !all;
}

static void service_make(struct compose *compose, uint32_t place)
{
    struct compose_service *service = &compose->services[place];
    char address[PLAN_NAME], longer[PLAN_NAME + 12];
    if (service->part == PART_BESIDE) {
        compose_report_skipped(compose, service->line, service->name, service->beside[0],
                               service->beside[1]);
        return;
    }
    plan_name(compose->plan, address, service->name, "service");
    for (uint32_t i = 0;
         i < (service->part == PART_MONITOR && service->replicas > 1 ? 1 : service->replicas);
         i++) {
        char name[PLAN_NAME];
        memcpy(name, address, sizeof name);
        snprintf(longer, sizeof longer, "%.28s-%u", address, i + 1);
        if (service->replicas > 1)
            plan_name(compose->plan, name, longer, "service");
        memcpy(service->names[i], name, sizeof name);
        if (i == 0)
            memcpy(service->address, name, sizeof name);
        generate_replica_lines(compose, service, name);
        service->made = service->none ? 0 : i + 1;
    }
    if (service->replicas == 0)
        compose_report_skipped(compose, service->line, service->name, "replicas is set to 0",
                               "레플리카가 0개입니다");
    compose_companions_make(compose, service);
    if (service->pod && service->made > 0 && service->part != PART_STAND_IN && service->user &&
        strcmp(service->user, "op=http") == 0 && !service->balances)
        compose_pods_make(compose, service);
    if (!needs_address(compose, place))
        return;
    memcpy(service->address, address, sizeof address);
    compose_address_make(compose, service);
}

/* Returns true if `dependency` must be generated before `service`. Servers and balancers need
 * all their dependencies first, whereas a broker needs only other brokers of its own kind. */
static bool must_generate_first(const struct compose_service *service,
                                const struct compose_service *used)
{
    if (service->part == PART_SERVER || service->part == PART_BALANCER)
        return true;
    return used->part == service->part &&
           (service->part == PART_QUEUE || service->part == PART_LOG);
}

void compose_make(struct compose *compose, uint32_t place)
{
    struct compose_service *service = &compose->services[place];
    if (service->begun)
        return;
    service->begun = true;
    for (uint32_t i = 0; i < service->use_count; i++)
        if (must_generate_first(service, &compose->services[service->uses[i].service]))
            compose_make(compose, service->uses[i].service);
    const char *before = service_enter(compose, service);
    service_make(compose, place);
    document_leave(compose, before);
}
