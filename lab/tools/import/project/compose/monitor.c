/*
 * Imports Prometheus and Alertmanager from the prometheus.yml and alertmanager.yml that are mounted
 * into their containers. Without a mounted file, each program uses the one in its image, and so
 * does the simulated monitor.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/import/project/compose/scrape_jobs.h"
#include "sim/monitor/promql.h"
#include "sim/engine/ascii.h"

#define MINUTE_NS (60 * SECOND_NS)

/* A configuration file that a container reads. */
struct config {
    struct compose *compose;
    struct yaml *yaml; /* NULL if no file is mounted or it is invalid. */
    char *path;
    char folder[512];  /* Its folder in the container, up to the last slash. */
    const char *outer; /* The import's previous file name, which config_close restores. */
};

static void try_config_path(struct config *config, const struct compose_service *service,
                            const char *container_path)
{
    const char *slash = strrchr(container_path, '/');
    config->path = compose_mounted(service, container_path);
    snprintf(config->folder, sizeof config->folder, "%.*s",
             slash ? (int)(slash + 1 - container_path) : 0, container_path);
}

/* Tries the path after --config.file, and then the image's default paths. */
static void find_config_path(struct config *config, const struct compose_service *service,
                             const char *const *default_paths)
{
    const char *option = strstr(service->command, "-config.file");
    char container_path[512];
    if (option && sscanf(option + 12, "%*[= ]" ASCII_SCAN_WORD(511), container_path) == 1)
        try_config_path(config, service, container_path);
    for (; *default_paths && !config->path; default_paths++)
        try_config_path(config, service, *default_paths);
}

/* Comments and errors name this file until config_close. */
static void config_open(struct config *config, struct compose *compose,
                        const struct compose_service *service, const char *const *default_paths)
{
    *config = (struct config){.compose = compose, .outer = compose->import->file};
    find_config_path(config, service, default_paths);
    char *text = config->path ? compose_config_read(compose, service, config->path) : NULL;
    if (text) {
        compose->import->file = config->path;
        config->yaml = yaml_open(compose->import, text);
    }
    free(text);
}

static void config_close(struct config *config)
{
    config->compose->import->file = config->outer;
    if (config->yaml)
        yaml_close(config->yaml);
    free(config->path);
}

/* Returns 0 if the key is missing. */
static uint64_t duration_at(const struct config *config, yaml_value map, const char *key)
{
    const char *text = yaml_text(config->yaml, yaml_at(config->yaml, map, key));
    return text ? promql_parse_duration(text, strlen(text)) : 0;
}

static void write_duration_parameter(const struct config *config, const char *parameter,
                                     uint64_t ns)
{
    if (ns > 0)
        plan_write_setting(config->compose->import->world, parameter, ns, UNIT_DURATION);
}

/* Reports each key of the map that is not in `collect_known_keys`, a list of the form "a|b". */
static void report_unsimulated_keys(const struct config *config, yaml_value map,
                                    const char *known_keys)
{
    for (yaml_value i = yaml_first(config->yaml, map); i; i = yaml_next(config->yaml, i)) {
        const char *key = yaml_key(config->yaml, i);
        if (key && !import_has_word(key, known_keys))
            compose_report_skipped(config->compose, yaml_line(config->yaml, i), key,
                                   "not simulated", "시뮬레이션하지 않음");
    }
}

/* --- prometheus.yml --------------------------------------------------------------------------- */

/* Returns one scrape setting for all targets: the global value, or else that of the first job
 * that sets it. */
static uint64_t scrape_setting_ns(const struct config *config, const char *key)
{
    const struct yaml *yaml = config->yaml;
    yaml_value root = yaml_root(yaml), jobs = yaml_at(yaml, root, "scrape_configs");
    uint64_t ns = duration_at(config, yaml_at(yaml, root, "global"), key);
    for (yaml_value job = jobs ? yaml_first(yaml, jobs) : 0; job; job = yaml_next(yaml, job)) {
        uint64_t own_ns = duration_at(config, job, key);
        ns = ns ? ns : own_ns;
        if (own_ns && own_ns != ns)
            compose_report_skipped(config->compose, yaml_line(yaml, yaml_at(yaml, job, key)), key,
                                   "the simulated monitor uses one value for all targets",
                                   "monitor는 모든 타깃에 같은 값을 적용합니다");
    }
    return ns;
}

static const char *const prometheus_paths[] = {"/etc/prometheus/prometheus.yml",
                                               "/opt/bitnami/prometheus/conf/prometheus.yml", NULL};

static void write_prometheus_settings(struct compose *compose,
                                      const struct compose_service *service)
{
    struct config config;
    config_open(&config, compose, service, prometheus_paths);
    if (config.yaml) {
        yaml_value global = yaml_at(config.yaml, yaml_root(config.yaml), "global");
        uint64_t interval_ns = scrape_setting_ns(&config, "scrape_interval");
        uint64_t evaluation_ns = duration_at(&config, global, "evaluation_interval");
        write_duration_parameter(&config, "scrape_interval", interval_ns ? interval_ns : MINUTE_NS);
        write_duration_parameter(&config, "scrape_timeout",
                                 scrape_setting_ns(&config, "scrape_timeout"));
        write_duration_parameter(&config, "evaluation_interval",
                                 evaluation_ns ? evaluation_ns : MINUTE_NS);
        report_unsimulated_keys(&config, yaml_root(config.yaml),
                                "global|scrape_configs|rule_files|alerting");
        report_unsimulated_keys(&config, global,
                                "scrape_interval|scrape_timeout|evaluation_interval");
    }
    config_close(&config);
}

static void report_unsimulated_job_keys(const struct config *config)
{
    const struct yaml *yaml = config->yaml;
    for (yaml_value job = yaml_first(yaml, yaml_at(yaml, yaml_root(yaml), "scrape_configs")); job;
         job = yaml_next(yaml, job))
        report_unsimulated_keys(
            config, job, "job_name|static_configs|scrape_interval|scrape_timeout|metrics_path");
}

static void import_rule_files(const struct config *config, const struct compose_service *service,
                              yaml_value value, struct scrape_jobs *jobs)
{
    struct compose *compose = config->compose;
    const char *file_pattern = yaml_text(config->yaml, value);
    struct variables files = {0};
    char pattern[1024];
    if (!file_pattern)
        return;
    snprintf(pattern, sizeof pattern, "%s%s", file_pattern[0] == '/' ? "" : config->folder,
             file_pattern + (strncmp(file_pattern, "./", 2) == 0 ? 2 : 0));
    compose_mounted_all(service, pattern, &files);
    jobs->has_unread_rules |= files.count == 0;
    if (files.count == 0)
        compose_report_skipped(compose, yaml_line(config->yaml, value), file_pattern,
                               "the file is not mounted, so its alerts were not imported",
                               "파일이 마운트되지 않아 해당 알림을 가져오지 못했습니다");
    for (uint32_t i = 0; i < files.count; i++) {
        char *text = compose_config_read(compose, service, files.rows[i].value);
        compose->import->file = files.rows[i].value;
        jobs->has_unread_rules |= !text;
        if (text)
            compose_rules_make(compose, text, jobs);
        compose->import->file = config->path;
        free(text);
    }
    variables_free(&files);
}

void compose_alerts_make(struct compose *compose, const struct compose_service *service)
{
    struct config config;
    if (compose->import->error_count > 0)
        return;
    config_open(&config, compose, service, prometheus_paths);
    if (config.yaml) {
        struct scrape_jobs jobs = {.compose = compose, .yaml = config.yaml};
        yaml_value file =
            yaml_first(config.yaml, yaml_at(config.yaml, yaml_root(config.yaml), "rule_files"));
        report_unsimulated_job_keys(&config);
        if (file)
            scrape_jobs_read(&jobs);
        for (; file; file = yaml_next(config.yaml, file))
            import_rule_files(&config, service, file, &jobs);
        scrape_jobs_check_exporters(&jobs);
        scrape_jobs_release(&jobs);
    }
    config_close(&config);
}

/* Detects Prometheus and Alertmanager files. They cannot be imported alone, because they do not
 * say which programs their targets are. */
bool prometheus_yml_is(const struct import *import)
{
    static const char *const keys[] = {
        "global:", "scrape_configs:", "rule_files:", "groups:", "route:"};
    const char *at = import->text, *line;
    size_t bytes;
    while ((line = import_line(&at, &bytes)) != NULL)
        for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
            if (strncmp(line, keys[i], strlen(keys[i])) == 0)
                return true;
    return false;
}

void prometheus_yml_import(struct import *import)
{
    import_reject(import, 1, ERROR_IMPORT_MONITOR,
                  strstr(import->text, "receivers:") ? "Alertmanager" : "Prometheus");
}

/* --- alertmanager.yml ------------------------------------------------------------------------- */

/* Returns the simulator's name for a label, or NULL if simulated alerts lack it, in which case
 * it cannot separate groups. */
static const char *simulated_label_name(const char *label)
{
    static const char *const labels[] = {"alertname", "severity", "le", "..."};
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        if (strcmp(labels[i], label) == 0)
            return labels[i];
    return strcmp(label, "instance") == 0 ? "name" : NULL;
}

static void write_group_by(const struct config *config, yaml_value route)
{
    const struct yaml *yaml = config->yaml;
    yaml_value labels = yaml_at(yaml, route, "group_by");
    const char *separator = "";
    fputs(" group_by=\"", config->compose->import->world);
    for (yaml_value i = labels ? yaml_first(yaml, labels) : 0; i; i = yaml_next(yaml, i)) {
        const char *label = yaml_text(yaml, i),
                   *simulated = label ? simulated_label_name(label) : NULL;
        if (simulated) {
            fprintf(config->compose->import->world, "%s%s", separator, simulated);
            separator = ",";
        } else if (label) {
            compose_report_skipped(config->compose, yaml_line(yaml, i), label,
                                   "simulated alerts do not have this label",
                                   "시뮬레이션의 알림에는 없는 레이블입니다");
        }
    }
    fputc('"', config->compose->import->world);
}

static void write_alertmanager_settings(struct compose *compose,
                                        const struct compose_service *service)
{
    static const char *const default_paths[] = {"/etc/alertmanager/alertmanager.yml",
                                                "/etc/alertmanager/config.yml",
                                                "/opt/bitnami/alertmanager/conf/config.yml", NULL};
    struct config config;
    config_open(&config, compose, service, default_paths);
    if (config.yaml) {
        yaml_value route = yaml_at(config.yaml, yaml_root(config.yaml), "route");
        yaml_value routes = yaml_at(config.yaml, route, "routes");
        write_duration_parameter(&config, "group_wait", duration_at(&config, route, "group_wait"));
        write_duration_parameter(&config, "group_interval",
                                 duration_at(&config, route, "group_interval"));
        write_duration_parameter(&config, "repeat_interval",
                                 duration_at(&config, route, "repeat_interval"));
        write_group_by(&config, route);
        report_unsimulated_keys(&config, yaml_root(config.yaml), "route");
        report_unsimulated_keys(
            &config, route, "group_wait|group_interval|repeat_interval|group_by|routes|receiver");
        if (routes)
            compose_report_skipped(compose, yaml_line(config.yaml, routes), "routes",
                                   "not simulated; all alerts use the first route",
                                   "시뮬레이션하지 않습니다. 모든 알림이 첫 번째 route를 따릅니다");
    }
    config_close(&config);
}

void compose_write_monitor_settings(struct compose *compose, const struct compose_service *service)
{
    write_prometheus_settings(compose, service);
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (strcmp(compose->services[i].program, "alertmanager") == 0) {
            write_alertmanager_settings(compose, &compose->services[i]);
            return;
        }
}
