/* Declares what an imported Prometheus scrapes, which decides what its alerts can detect. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_SCRAPE_JOBS_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_SCRAPE_JOBS_H

#include "lab/tools/import/project/compose/world.h"

/* The metrics whose names start with `prefix`. */
struct metric_source {
    const char *prefix;
    const char *exporter; /* Words in its exporter's image name, or NULL if it has no exporter. */
    unsigned types; /* One bit for each enum compose_service_type that the metrics describe. */
    const char *up_metric; /* For example "redis_up", or NULL. */
};

struct job_target {
    const char *job, *address; /* The address is NULL if service discovery decides it. */
    yaml_value labels;
    const struct compose_service *service; /* What responds, or NULL if that is unknown. */
    const struct compose_service *subject; /* What its metrics describe, or NULL. */
    const struct metric_source *exporter;  /* NULL unless the service is a known exporter. */
    char host[PLAN_NAME_BYTES]; /* Stands in for a service that is not simulated, or is "". */
    char *up_rule_file;         /* The location of an alert on its `up == 0`, or NULL. */
    uint32_t up_rule_line;
    bool has_subject_rule; /* A rule detects that the exporter's subject is down. */
};

struct scrape_jobs {
    struct compose *compose;
    const struct yaml *yaml; /* prometheus.yml */
    struct job_target *targets;
    uint32_t count;
    bool has_unread_rules;
};

/* --- scrape_jobs.c --- */

/* Returns NULL if the metric belongs to no known source. */
const struct metric_source *metric_source_find(const char *metric);
/* Reads the targets, and adds a host to the world for each one that is not simulated. */
void scrape_jobs_read(struct scrape_jobs *jobs);
/* Records FACT_EXPORTER_UP. Call it after all rules have been translated. */
void scrape_jobs_check_exporters(const struct scrape_jobs *jobs);
void scrape_jobs_release(struct scrape_jobs *jobs);

/* --- rule_expression.c --- */

struct rule_translation {
    struct scrape_jobs *jobs;
    const struct world *world; /* The imported components. */
    const char *expression;
    uint32_t line;

    bool is_undecided;       /* The files do not say which series a selector matches. */
    bool has_empty_selector; /* No target has one of its metrics. */
    bool counts_errors, uses_buckets, uses_spring;
    const char *job; /* The job of the last selected target. */
    bool spans_jobs, groups_by_job, groups_by_instance;
};

/* Appends the expression with the simulator's names. Returns false if it has no equivalent. */
bool rule_expression_translate(struct rule_translation *rule, struct text *to);

/* --- rules.c --- */

/* Writes the alerts of one rule file. */
void compose_rules_make(struct compose *compose, const char *text, struct scrape_jobs *jobs);

#endif
