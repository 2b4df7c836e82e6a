/* Matches the targets in prometheus.yml to services, and each exporter to the service behind it. */
#include "lab/tools/import/project/compose/network.h"
#include "lab/tools/import/project/compose/scrape_jobs.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/backends.h"

static const struct metric_source metric_sources[] = {
    {"redis_", "redis|valkey", 1U << PART_STORE, "redis_up"},
    {"mysql_", "mysql|mariadb", 1U << PART_MYSQL | 1U << PART_MARIADB, "mysql_up"},
    {"pg_", "postgres", 1U << PART_POSTGRES, "pg_up"},
    {"pgbouncer_", "pgbouncer", 1U << PART_BOUNCER, "pgbouncer_up"},
    {"haproxy_", "haproxy", 1U << PART_BALANCER, "haproxy_up"},
    {"nginx_", "nginx", 1U << PART_BALANCER, "nginx_up"},
    {"node_", "node", 0, NULL},
    {"hikaricp_", NULL, 1U << PART_SERVER, NULL},
    {"http_server_", NULL, 1U << PART_SERVER, NULL},
    {"jvm_", NULL, 1U << PART_SERVER, NULL}};
#define METRIC_SOURCE_COUNT (sizeof metric_sources / sizeof *metric_sources)

const struct metric_source *metric_source_find(const char *metric)
{
    for (size_t i = 0; i < METRIC_SOURCE_COUNT; i++)
        if (strncmp(metric, metric_sources[i].prefix, strlen(metric_sources[i].prefix)) == 0)
            return &metric_sources[i];
    return NULL;
}

static const struct compose_service *job_target_find_service(const struct compose *compose,
                                                             const char *text)
{
    const struct address address = address_parse(text);
    const int found = network_resolve(compose, compose->monitor, address);
    if (found >= 0)
        return &compose->services[found];
    if (!host_is_local(address.host))
        return NULL;
    if (address.port == 9090 && host_is_loopback(address.host))
        return compose->monitor;
    if (host_is_loopback(address.host) && !compose_at(compose, compose->monitor, "network_mode"))
        return NULL;

    for (uint32_t i = 0; i < compose->service_count; i++)
        if (compose_publishes(compose, &compose->services[i], address.port))
            return &compose->services[i];
    const int app = compose_app_at_port(compose, compose->monitor, address.port);
    return app >= 0 ? &compose->services[app] : NULL;
}

/* Prefers a service that the exporter names to one that it depends on. Returns NULL for a tie. */
static const struct compose_service *job_target_find_subject(const struct compose *compose,
                                                             const struct job_target *target)
{
    const struct compose_service *best = NULL;
    int best_score = -1;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *service = &compose->services[i];
        const uint32_t flags = compose_uses(target->service, i);
        const int score = (flags != 0) + ((flags & USE_NAMES) != 0);
        if (!(target->exporter->types & 1U << service->type) || service->component_count == 0 ||
            score < best_score)
            continue;
        best = score > best_score ? service : NULL;
        best_score = score;
    }
    return best;
}

static void job_target_add_host(struct compose *compose, struct job_target *target)
{
    char name[PLAN_NAME_BYTES + 8];
    if (compose->host[0]) {
        text_add(&TEXT(target->host), compose->host);
        return;
    }
    snprintf(name, sizeof name, "%.24s-host", target->service->name);
    plan_name(compose->plan, target->host, name, "exporter-host");
    fprintf(compose->world, "machine %s    # %s\n", target->host,
            TR("its up shows only whether this scrape target responds",
               "up은 이 수집 대상의 응답 여부만 나타냅니다"));
}

static void job_target_resolve(struct compose *compose, struct job_target *target)
{
    const struct compose_service *service = job_target_find_service(compose, target->address);
    /* A database does not serve metrics over HTTP. */
    if (!service || service->type == PART_STORE || compose_is_sql(service))
        return;
    if (service->component_count > 0)
        target->service = target->subject = service;
    if (service->type != PART_BESIDE)
        return;

    target->service = service;
    job_target_add_host(compose, target);
    for (size_t i = 0; i < METRIC_SOURCE_COUNT && import_has(service->program, "exporter"); i++)
        if (metric_sources[i].exporter && import_has(service->program, metric_sources[i].exporter))
            target->exporter = &metric_sources[i];
    if (target->exporter)
        target->subject = job_target_find_subject(compose, target);
}

static void scrape_jobs_add(struct scrape_jobs *jobs, const struct job_target *target,
                            yaml_value location)
{
    *ARRAY_PUSH(jobs->targets, jobs->count) = *target;
    if (!target->service && target->address)
        compose_report_skipped(jobs->compose, yaml_line(jobs->yaml, location), target->job,
                               "no known service responds for this target, so no alert covers it",
                               "이 타깃에 응답하는 서비스를 알 수 없어 알림 대상에서 제외합니다");
}

/* The blackbox exporter's jobs, for example, send every scrape to another address. */
static bool scrape_jobs_changes_targets(const struct yaml *yaml, yaml_value job)
{
    for (yaml_value i = yaml_first(yaml, yaml_at(yaml, job, "relabel_configs")); i;
         i = yaml_next(yaml, i)) {
        const char *label = yaml_text(yaml, yaml_at(yaml, i, "target_label"));
        if (!label || strcmp(label, "__address__") == 0)
            return true;
    }
    return false;
}

static void scrape_jobs_read_job(struct scrape_jobs *jobs, yaml_value job, const char *name)
{
    const struct yaml *yaml = jobs->yaml;
    for (yaml_value key = yaml_first(yaml, job); key; key = yaml_next(yaml, key))
        if (yaml_key(yaml, key) && strstr(yaml_key(yaml, key), "_sd_configs"))
            scrape_jobs_add(jobs, &(struct job_target){.job = name}, key);

    for (yaml_value group = yaml_first(yaml, yaml_at(yaml, job, "static_configs")); group;
         group = yaml_next(yaml, group))
        for (yaml_value i = yaml_first(yaml, yaml_at(yaml, group, "targets")); i;
             i = yaml_next(yaml, i)) {
            struct job_target target = {.job = name,
                                        .address = yaml_text(yaml, i),
                                        .labels = yaml_at(yaml, group, "labels")};
            if (target.address && !scrape_jobs_changes_targets(yaml, job))
                job_target_resolve(jobs->compose, &target);
            scrape_jobs_add(jobs, &target, i);
        }
}

void scrape_jobs_read(struct scrape_jobs *jobs)
{
    const struct yaml *yaml = jobs->yaml;
    for (yaml_value job = yaml_first(yaml, yaml_at(yaml, yaml_root(yaml), "scrape_configs")); job;
         job = yaml_next(yaml, job)) {
        const char *name = yaml_text(yaml, yaml_at(yaml, job, "job_name"));
        if (name)
            scrape_jobs_read_job(jobs, job, name);
    }
}

void scrape_jobs_check_exporters(const struct scrape_jobs *jobs)
{
    const struct compose *compose = jobs->compose;
    const char *outer = compose->import->component;
    for (uint32_t i = 0; i < jobs->count; i++) {
        const struct job_target *target = &jobs->targets[i];
        if (!target->exporter || !target->subject || !target->up_rule_file ||
            target->has_subject_rule)
            continue;
        compose->import->component = target->subject->names[0];
        struct fact *fact = import_fact(
            compose->import, FACT_EXPORTER_UP, target->exporter->up_metric,
            (struct source_line){target->up_rule_file, target->up_rule_line},
            TR("this up describes %s, not %s", "이 up은 %s의 상태이며 %s의 상태가 아님"),
            target->service->name, target->subject->name);
        if (jobs->has_unread_rules)
            fact->basis = BASIS_UNKNOWN;
    }
    compose->import->component = outer;
}

void scrape_jobs_release(struct scrape_jobs *jobs)
{
    for (uint32_t i = 0; i < jobs->count; i++)
        free(jobs->targets[i].up_rule_file);
    free(jobs->targets);
}
