/* Reads container settings with the syntax that Docker Compose or Kubernetes accepts. */
#include "lab/tools/import/project/compose/quantities.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS   "0123456789"
#define KIB      1024.0
#define TIB      (KIB * KIB * KIB * KIB)
#define DAY_S    86400.0
#define MAX_PORT 65535

/* --- Syntax. Each parser returns a negative number for a text that it rejects. ---------------- */

struct suffix {
    const char *name;
    double factor;
};

/* Advances *at past a number. `allowed` rules out the other forms that strtod accepts. */
static double parse_prefix(const char **at, const char *allowed)
{
    char *end;
    const double number = strtod(*at, &end);
    if (end == *at || (size_t)(end - *at) > strspn(*at, allowed))
        return -1;
    *at = end;
    return number;
}

static double suffix_factor(const struct suffix *suffixes, const char *text, size_t bytes)
{
    for (; suffixes->name; suffixes++)
        if (strlen(suffixes->name) == bytes && strncmp(suffixes->name, text, bytes) == 0)
            return suffixes->factor;
    return -1;
}

static double parse_float(const char *text)
{
    const double number = parse_prefix(&text, DIGITS "+-.eE");
    return *text ? -1 : number;
}

static double parse_integer(const char *text)
{
    const double number = parse_prefix(&text, DIGITS "+");
    return *text ? -1 : number;
}

/* This follows RAMInBytes of go-units, in which every unit is a power of 1024. */
static double parse_docker_size(const char *text)
{
    static const char units[] = "kKmMgGtTpP";
    double number = parse_prefix(&text, DIGITS "+-.eE");
    text += *text == ' ';
    const char *unit = *text ? strchr(units, *text) : NULL;
    if (unit) {
        for (long i = 0; i <= (unit - units) / 2; i++)
            number *= KIB;
        text += 1 + (strcasecmp(text + 1, "ib") == 0);
    }
    return !*text || strcasecmp(text, "b") == 0 ? number : -1;
}

/* Compose adds days and weeks to the units of Go's time.ParseDuration. */
static double parse_go_duration(const char *text)
{
    static const struct suffix units[] = {
        {"ns", 1},   {"us", 1e3},   {"µs", 1e3},        {"μs", 1e3},        {"ms", 1e6}, {"s", 1e9},
        {"m", 60e9}, {"h", 3600e9}, {"d", DAY_S * 1e9}, {"w", DAY_S * 7e9}, {NULL, 0}};
    double total_ns = 0;
    text += *text == '+';
    if (strcmp(text, "0") == 0)
        return 0;
    do {
        const double number = parse_prefix(&text, DIGITS ".");
        const size_t bytes = strcspn(text, DIGITS ".");
        const double factor = suffix_factor(units, text, bytes);
        if (number < 0 || factor < 0)
            return -1;
        total_ns += number * factor;
        text += bytes;
    } while (*text);
    return total_ns;
}

/* This follows ParseQuantity of Kubernetes, which takes an exponent or a suffix but not both. */
static double parse_kubernetes_quantity(const char *text)
{
    static const struct suffix units[] = {{"n", 1e-9}, {"u", 1e-6},       {"m", 1e-3},
                                          {"k", 1e3},  {"M", 1e6},        {"G", 1e9},
                                          {"T", 1e12}, {"P", 1e15},       {"E", 1e18},
                                          {"Ki", KIB}, {"Mi", KIB * KIB}, {"Gi", TIB / KIB},
                                          {"Ti", TIB}, {"Pi", TIB * KIB}, {"Ei", TIB * KIB * KIB},
                                          {NULL, 0}};
    if (parse_float(text) >= 0)
        return parse_float(text);
    const double number = parse_prefix(&text, DIGITS "+.");
    const double factor = suffix_factor(units, text, strlen(text));
    return number < 0 || factor < 0 ? -1 : number * factor;
}

/* --- Settings --------------------------------------------------------------------------------- */

/* Zero is always in range, because it has a meaning of its own, such as "no limit". */
static const struct {
    double (*parse)(const char *text);
    double min, max;
    const char *example, *max_text;
} quantity_types[] = {
    [QUANTITY_REPLICAS] = {parse_integer, 0, REPLICAS_MAX, "2", "16"},
    [QUANTITY_ATTEMPTS] = {parse_integer, 0, 1000, "5", "1000"},
    [QUANTITY_COMPOSE_CPUS] = {parse_float, 0, 1024, "0.5", "1024"},
    [QUANTITY_COMPOSE_BYTES] = {parse_docker_size, 6 * KIB * KIB, 64 * TIB, "512m", "64t"},
    [QUANTITY_COMPOSE_NS] = {parse_go_duration, 0, DAY_S * 1e9, "1m30s", "24h"},
    [QUANTITY_POD_CPUS] = {parse_kubernetes_quantity, 0, 1024, "500m", "1024"},
    [QUANTITY_POD_BYTES] = {parse_kubernetes_quantity, KIB * KIB, 64 * TIB, "512Mi", "64Ti"},
    [QUANTITY_POD_GRACE_S] = {parse_integer, 0, DAY_S, "30", "86400"},
    [QUANTITY_POD_PROBE] = {parse_integer, 0, 3600, "10", "3600"},
    [QUANTITY_POD_SCALE] = {parse_integer, 0, 100, "2", "100"},
    [QUANTITY_POD_PERCENT] = {parse_integer, 0, 10000, "80", "10000"}};

/* The template's arguments are the location with the setting, and `example`. */
static void note_quantity(struct import *import, struct quantity quantity, const char *template,
                          const char *example)
{
    char setting[600], sentence[1000];
    const char *key = yaml_key(quantity.yaml, quantity.value);
    const char *text = yaml_text(quantity.yaml, quantity.value);
    text_printf(&TEXT(setting), "%s:%u: `%s: %s`", import_short_path(import, quantity.file),
                yaml_line(quantity.yaml, quantity.value), key ? key : "ports",
                text && strlen(text) <= 60 ? text : "...");
    TEXT_TEMPLATE(&TEXT(sentence), template, setting, example);
    import_note(import, "%s", sentence);
}

static void note_unreadable(struct import *import, struct quantity quantity, const char *example)
{
    const char *text = yaml_text(quantity.yaml, quantity.value);
    const char *template =
        tr(import->language,
           "{0} was not understood, so the model uses the default. Write a value such as {1}.",
           "{0} 값을 해석할 수 없어 기본값을 사용합니다. 올바른 값의 예: {1}");
    if (text && !text[0])
        template = tr(import->language,
                      "{0} is empty, so the model uses the default. If it comes from a variable, "
                      "set that to a value such as {1}.",
                      "{0} 값이 비어 있어 기본값을 사용합니다. 변수에서 오는 값이라면 그 변수를 "
                      "설정하세요. 올바른 값의 예: {1}");
    note_quantity(import, quantity, template, example);
}

double container_quantity(struct import *import, struct quantity quantity, enum quantity_type type,
                          double fallback)
{
    const char *text = yaml_text(quantity.yaml, quantity.value);
    if (!text && !yaml_first(quantity.yaml, quantity.value))
        return fallback;
    assert(quantity.skip == 0 || (text && quantity.skip <= strlen(text)));

    const double number = text ? quantity_types[type].parse(text + quantity.skip) : -1;
    if (number < 0) {
        note_unreadable(import, quantity, quantity_types[type].example);
        return fallback;
    }
    if (number > 0 && number < quantity_types[type].min) {
        note_quantity(import, quantity,
                      tr(import->language,
                         "{0} is too small for a container, so the model uses the default. Write "
                         "a value such as {1}.",
                         "{0} 값은 컨테이너를 실행하기에 너무 작아 기본값을 사용합니다. 올바른 "
                         "값의 예: {1}"),
                      quantity_types[type].example);
        return fallback;
    }
    if (number > quantity_types[type].max) {
        note_quantity(import, quantity,
                      tr(import->language,
                         "{0} exceeds the simulator's limit, so the model uses {1}.",
                         "{0} 값이 시뮬레이터의 한도를 넘어 최댓값({1})을 사용합니다."),
                      quantity_types[type].max_text);
        return quantity_types[type].max;
    }
    return number;
}

double compose_quantity(const struct compose *compose, yaml_value value, enum quantity_type type,
                        double fallback)
{
    if (!value)
        return fallback;
    const struct quantity quantity = {compose->yaml, value, document_of(compose, value)->path, 0};
    return container_quantity(compose->import, quantity, type, fallback);
}

/* --- Ports ------------------------------------------------------------------------------------ */

/* Parses 8080 or 7000-7005, which ends at `end`. */
static bool parse_port_range(const char *at, const char *end, unsigned long *first,
                             unsigned long *last)
{
    const double from = parse_prefix(&at, DIGITS);
    double to = from;
    if (at < end && *at == '-') {
        at++;
        to = parse_prefix(&at, DIGITS);
    }
    if (at != end || from < 0 || to < from || to > MAX_PORT)
        return false;
    *first = (unsigned long)from;
    *last = (unsigned long)to;
    return true;
}

/* Returns the start of the field of [[IP:]PUBLISHED:]TARGET that ends at `end`. */
static const char *port_field_start(const char *text, const char *end)
{
    while (end > text && end[-1] != ':')
        end--;
    return end;
}

static bool parse_port_mapping(const struct yaml *yaml, yaml_value item, struct port_mapping *ports)
{
    const char *text = yaml_text(yaml, item), *target, *target_end, *host = "", *host_end = host;
    if (text) {
        target_end = text + strcspn(text, "/");
        target = port_field_start(text, target_end);
        if (target > text) {
            host_end = target - 1;
            host = port_field_start(text, host_end);
        }
    } else {
        const char *published = yaml_text(yaml, yaml_at(yaml, item, "published"));
        target = yaml_text(yaml, yaml_at(yaml, item, "target"));
        if (!target)
            return false;
        target_end = target + strlen(target);
        host = published ? published : host;
        host_end = host + strlen(host);
    }
    return parse_port_range(target, target_end, &ports->target, &ports->last_target) &&
           (host == host_end ||
            parse_port_range(host, host_end, &ports->published, &ports->last_published));
}

struct port_mapping compose_port_mapping(const struct compose *compose, yaml_value item)
{
    struct port_mapping ports = {0};
    if (parse_port_mapping(compose->yaml, item, &ports))
        return ports;
    note_quantity(
        compose->import,
        (struct quantity){compose->yaml, item, document_of(compose, item)->path, 0},
        tr(compose->import->language,
           "{0} was not understood, so the model publishes an unknown port. Check its "
           "variables, or write a value such as {1}.",
           "{0} 값을 해석할 수 없어 번호를 모르는 포트를 공개한 것으로 간주합니다. 변수가 "
           "설정되어 있는지 확인하세요. 올바른 값의 예: {1}"),
        "8080:80");
    return (struct port_mapping){0};
}
