/*
 * Translates an alert's PromQL to the simulator's names. The simulated monitor scrapes everything,
 * so each selector names the components whose series the real Prometheus would have.
 */
#include <regex.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/tools/import/project/compose/scrape_jobs.h"
#include "lab/tools/import/project/spring/applications.h"
#include "sim/server/server_state.h"

#define RULE_MATCHERS_MAX 8U
#define RULE_SPACES       " \t\r\n"
#define RULE_LETTERS      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_:"

struct rule_matcher {
    char label[32], value[128];
    bool is_negated, is_regex;
    bool is_consumed; /* It has chosen the metric, so it does not select targets. */
};

struct rule_selector {
    char name[128];
    struct rule_matcher matchers[RULE_MATCHERS_MAX];
    unsigned count;
    const struct metric_source *source; /* NULL for `up`. */
    const char *metric, *bucket;
    bool tests_for_down; /* It is followed by `== 0` or an equivalent. */
    struct variables components;
};

enum rule_match { RULE_MATCH_NO, RULE_MATCH_YES, RULE_MATCH_UNKNOWN };

/* --- Label matchers --- */

/* Accepts only the part of RE2 that means the same in POSIX and cannot expand without bounds. */
static bool rule_matcher_compile(const struct rule_matcher *matcher, regex_t *regex)
{
    char pattern[sizeof matcher->value + 8];
    const char *repeat = strchr(matcher->value, '{');
    if (strchr(matcher->value, '\\') || strstr(matcher->value, "++") ||
        strstr(matcher->value, ")+") || strstr(matcher->value, "**") ||
        (repeat && (strchr(repeat + 1, '{') || strcspn(repeat, "}") != 2)))
        return false;
    snprintf(pattern, sizeof pattern, "^(%s)$", matcher->value);
    return regcomp(regex, pattern, REG_EXTENDED | REG_NOSUB) == 0;
}

static bool rule_matcher_accepts(const struct rule_matcher *matcher, const char *value)
{
    regex_t regex;
    bool is_match = strcmp(matcher->value, value) == 0;
    if (matcher->is_regex && rule_matcher_compile(matcher, &regex)) {
        is_match = regexec(&regex, value, 0, NULL, 0) == 0;
        regfree(&regex);
    }
    return is_match != matcher->is_negated;
}

/* Returns the text after the matcher, or NULL if it is not supported. */
static const char *rule_matcher_parse(struct rule_matcher *matcher, const char *at)
{
    char operation[3], quote;
    int used = 0;
    if (sscanf(at, "%31[A-Za-z0-9_] %2[=!~] %c%n", matcher->label, operation, &quote, &used) != 3 ||
        !strchr("\"'`", quote) || !word_listed(operation, "= != =~ !~"))
        return NULL;
    matcher->is_negated = operation[0] == '!';
    matcher->is_regex = operation[1] == '~';

    struct text value = TEXT_CLEARED(matcher->value);
    for (at += used; *at && *at != quote; at++) {
        if (strncmp(at, "\\\\d", 3) == 0 || strncmp(at, "\\\\.", 3) == 0) {
            at += 2;
            text_add(&value, *at == 'd' ? "[0-9]" : "[.]");
        } else {
            text_add_char(&value, *at);
        }
    }

    regex_t regex;
    if (!*at || value.cut || (matcher->is_regex && !rule_matcher_compile(matcher, &regex)))
        return NULL;
    if (matcher->is_regex)
        regfree(&regex);
    return at + 1;
}

static const char *rule_selector_parse(struct rule_selector *selector, const char *at)
{
    if (at[strspn(at, RULE_SPACES)] != '{')
        return at;
    for (at = strchr(at, '{') + 1; at;) {
        at += strspn(at, RULE_SPACES ",");
        if (*at == '}')
            return at + 1;
        if (selector->count == RULE_MATCHERS_MAX)
            break;
        at = rule_matcher_parse(&selector->matchers[selector->count++], at);
    }
    return NULL;
}

/* Returns whether a series with this label value is selected, and consumes the label's matchers. */
static bool rule_selector_accepts(struct rule_selector *selector, const char *label,
                                  const char *value)
{
    bool is_accepted = true;
    for (unsigned i = 0; i < selector->count; i++)
        if (strcmp(selector->matchers[i].label, label) == 0) {
            selector->matchers[i].is_consumed = true;
            is_accepted &= rule_matcher_accepts(&selector->matchers[i], value);
        }
    return is_accepted;
}

/* --- Choosing the metric --- */

static bool rule_selector_accepts_status(struct rule_selector *selector, const char *status,
                                         const char *outcome)
{
    const bool accepts_status = rule_selector_accepts(selector, "status", status);
    return rule_selector_accepts(selector, "outcome", outcome) && accepts_status;
}

static const char *rule_choose_request_metric(struct rule_translation *rule,
                                              struct rule_selector *selector)
{
    const bool has_successes = rule_selector_accepts_status(selector, "200", "SUCCESS");
    if (!rule_selector_accepts_status(selector, "500", "SERVER_ERROR"))
        return NULL;
    for (unsigned i = 0; i < selector->count; i++) {
        struct rule_matcher *matcher = &selector->matchers[i];
        if (strcmp(matcher->label, "uri") == 0 && matcher->is_negated &&
            import_has(matcher->value, "actuator|health|prometheus"))
            matcher->is_consumed = true;
        if (strcmp(matcher->label, "le") == 0 && !matcher->is_negated && !matcher->is_regex &&
            !strpbrk(matcher->value, "\"'\\\r\n")) {
            matcher->is_consumed = true;
            selector->bucket = matcher->value;
        }
    }

    if (strcmp(selector->name, "http_server_requests_seconds_bucket") == 0) {
        rule->uses_buckets = true;
        return has_successes ? "latency_bucket" : NULL;
    }
    /* Without sum(), Prometheus pairs series by their labels, and so divides errors by themselves.
     */
    if (has_successes && (!rule->counts_errors || import_has_word(rule->expression, "sum")))
        return "responses";
    rule->counts_errors = true;
    return "errors";
}

static const char *rule_choose_metric(struct rule_translation *rule, struct rule_selector *selector)
{
    static const struct {
        const char *metric, *name;
    } exported[] = {
#define EXPORTED(kind, metric, name, labels) {metric, name},
#include "lab/output/export/exporters.def"
    };
    const char *name = selector->name;
    if (!selector->source ||
        (selector->source->up_metric && strcmp(name, selector->source->up_metric) == 0))
        return "up";
    for (size_t i = 0; i < sizeof exported / sizeof *exported; i++)
        if (strcmp(exported[i].name, name) == 0)
            return exported[i].metric;

    rule->uses_spring = true;
    if (word_listed(name, "http_server_requests_seconds_count http_server_requests_seconds_bucket"))
        return rule_choose_request_metric(rule, selector);
    if (!word_listed(name, "jvm_memory_used_bytes jvm_memory_max_bytes") ||
        !rule_selector_accepts(selector, "area", "heap") ||
        rule_selector_accepts(selector, "area", "nonheap"))
        return NULL;
    /* Without sum(), each pool is compared, and only G1's old generation has a maximum. */
    return import_has_word(rule->expression, "sum") ? "heap_used" : "heap_live";
}

/* --- Choosing the components --- */

/* Returns NULL if the files do not decide the label's value. */
static const char *rule_read_label(const struct rule_translation *rule,
                                   const struct rule_selector *selector,
                                   const struct job_target *target, const char *label,
                                   char value[PROPERTY_VALUE_BYTES])
{
    const struct yaml *yaml = rule->jobs->yaml;
    const char *written = yaml_text(yaml, yaml_at(yaml, target->labels, label));
    if (written)
        return written;
    if (strcmp(label, "job") == 0)
        return target->job;
    if (strcmp(label, "instance") == 0 || !target->address)
        return target->address;
    /* Prometheus generates `up` itself, so it lacks the tags of the app's metrics. */
    if (!selector->source)
        return "";

    char key[64];
    snprintf(key, sizeof key, "management.metrics.tags.%s", label);
    if (target->service && spring_value(target->service, key, value)[0] && !strchr(value, '$'))
        return value;
    return NULL;
}

static enum rule_match rule_match_target(const struct rule_translation *rule,
                                         const struct rule_selector *selector,
                                         const struct job_target *target)
{
    const struct metric_source *source = selector->source;
    const struct compose_service *service = target->service;
    if (source && service && target->exporter != source && !(source->types & 1U << service->type))
        return RULE_MATCH_NO;

    bool is_known = service && (!source || source->types == 0 || target->subject);
    for (unsigned i = 0; i < selector->count; i++) {
        const struct rule_matcher *matcher = &selector->matchers[i];
        char buffer[PROPERTY_VALUE_BYTES];
        if (matcher->is_consumed)
            continue;
        const char *value = rule_read_label(rule, selector, target, matcher->label, buffer);
        if (value && !rule_matcher_accepts(matcher, value))
            return RULE_MATCH_NO;
        is_known &= value != NULL;
    }
    return is_known ? RULE_MATCH_YES : RULE_MATCH_UNKNOWN;
}

/* Micrometer publishes no buckets by default. An app without sources is assumed to enable them. */
static bool rule_has_buckets(const struct compose_service *service)
{
    if (!spring_has_sources(service))
        return true;
    const struct properties *properties = &service->spring->properties;
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        if (import_has(property->key, "percentileshistogram|distributionslo") &&
            import_has(property->key, "http|all") && !import_has(property->value, "false"))
            return true;
    }
    return false;
}

static void rule_selector_add(struct rule_selector *selector, const char *component)
{
    if (!variables_find(&selector->components, component))
        variables_add(&selector->components, component, "");
}

static void rule_select_target(struct rule_translation *rule, struct rule_selector *selector,
                               struct job_target *target)
{
    rule->spans_jobs |= rule->job && strcmp(rule->job, target->job) != 0;
    rule->job = target->job;
    if (!selector->source && selector->tests_for_down && !target->up_rule_file) {
        target->up_rule_file = xstrdup(rule->jobs->compose->import->file);
        target->up_rule_line = rule->line;
    }

    if (!selector->source && target->host[0])
        rule_selector_add(selector, target->host);
    else if (!target->subject) /* The node exporter describes the host of all containers. */
        rule_selector_add(selector, "*");
    else
        for (uint32_t i = 0; i < target->subject->component_count; i++)
            rule_selector_add(selector, target->subject->names[i]);
}

static void rule_select_targets(struct rule_translation *rule, struct rule_selector *selector)
{
    const bool is_up = selector->metric && strcmp(selector->metric, "up") == 0;
    bool has_unknown = false;
    for (uint32_t i = 0; i < rule->jobs->count; i++) {
        struct job_target *target = &rule->jobs->targets[i];
        const enum rule_match match = rule_match_target(rule, selector, target);
        if (match == RULE_MATCH_NO)
            continue;
        target->has_subject_rule |=
            selector->source && (is_up || strstr(rule->expression, "absent"));
        if (match == RULE_MATCH_UNKNOWN ||
            (strstr(selector->name, "_bucket") && !rule_has_buckets(target->service)))
            has_unknown = true;
        else
            rule_select_target(rule, selector, target);
    }

    /* A rule that counts targets would fire because of those that are left out. */
    const bool needs_all = is_up && import_has_word(rule->expression, "sum|count|avg");
    const bool is_empty = selector->components.count == 0;
    rule->is_undecided |= selector->metric && has_unknown && (is_empty || needs_all);
    rule->has_empty_selector |= is_empty;
}

/* --- Writing the expression --- */

/* The maximum is a parameter, so it takes its labels from the series of the used heap. */
static void rule_append_max_heap(const struct rule_translation *rule,
                                 const struct variables *components, struct text *to)
{
    text_add(to, "(");
    for (uint32_t i = 0; i < components->count; i++) {
        const uint32_t id = component_find(rule->world, components->rows[i].name);
        if (id != 0 && component_at(rule->world, id)->kind == KIND_SERVER)
            text_printf(to, "%s%s.heap_used * 0 + %" PRIu64, i > 0 ? " or " : "",
                        components->rows[i].name, parameter_get(rule->world, id, SERVER_HEAP));
    }
    text_add(to, ")");
}

static void rule_append_selector(const struct rule_translation *rule,
                                 const struct rule_selector *selector, struct text *to)
{
    const struct variables *components = &selector->components;
    if (strcmp(selector->name, "jvm_memory_max_bytes") == 0 && components->count > 0) {
        rule_append_max_heap(rule, components, to);
        return;
    }
    if (components->count == 1 && !selector->bucket) {
        text_printf(to, "%s.%s", components->rows[0].name, selector->metric);
        return;
    }

    text_printf(to, "%s{name=~'", selector->metric);
    for (uint32_t i = 0; i < components->count; i++)
        text_printf(to, "%s%s", i > 0 ? "|" : "", components->rows[i].name);
    if (selector->bucket)
        text_printf(to, "',le='%s", selector->bucket);
    text_add(to, "'}");
}

static bool rule_tests_for_down(const char *at)
{
    char operation[3], number[8];
    if (sscanf(at + strspn(at, RULE_SPACES ")"), "%2[=!<] %7[0-9.]", operation, number) != 2)
        return false;
    return strcmp(number, word_listed(operation, "== <=") ? "0" : "1") == 0;
}

/* Appends the word at `*at`, and advances past it. Returns false if it has no equivalent. */
static bool rule_translate_word(struct rule_translation *rule, const char **at, struct text *to)
{
    struct rule_selector selector = {0};
    const size_t bytes = strspn(*at, RULE_LETTERS);
    text_add_bytes(&TEXT(selector.name), *at, bytes);
    *at += bytes;
    if (word_listed(selector.name, "job application")) {
        rule->groups_by_job = true;
        *at += strspn(*at, RULE_SPACES ",");
        return true;
    }
    if (strcmp(selector.name, "instance") == 0) {
        rule->groups_by_instance = true;
        text_add(to, "name");
        return true;
    }
    selector.source = metric_source_find(selector.name);
    if (!selector.source && strcmp(selector.name, "up") != 0) {
        text_add(to, selector.name);
        return true;
    }

    const char *end = rule_selector_parse(&selector, *at);
    if (!end)
        return false;
    *at = end;
    selector.tests_for_down = rule_tests_for_down(end);
    selector.metric = rule_choose_metric(rule, &selector);
    rule_select_targets(rule, &selector);
    if (selector.metric)
        rule_append_selector(rule, &selector, to);
    variables_free(&selector.components);
    return selector.metric != NULL;
}

bool rule_expression_translate(struct rule_translation *rule, struct text *to)
{
    /* The review needs every selector, so an unsupported part does not end the loop. */
    bool is_supported = true;
    for (const char *at = rule->expression; *at;) {
        if (strchr(RULE_LETTERS, *at)) {
            is_supported &= rule_translate_word(rule, &at, to);
        } else if (*at == '#') {
            at += strcspn(at, "\n");
        } else {
            is_supported &= !strchr("\"\\{", *at);
            if (at[strspn(at, RULE_SPACES)])
                text_add_bytes(to, (unsigned char)*at < ' ' ? " " : at, 1);
            at++;
        }
    }

    const bool merges_jobs = rule->groups_by_job && rule->spans_jobs && !rule->groups_by_instance;
    return is_supported && !merges_jobs && !rule->is_undecided && !to->cut;
}
