/*
 * Imports RabbitMQ and Kafka services from a compose file, including their settings and which nodes
 * form a cluster.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/world.h"
#include "sim/engine/ascii.h"

/* Looks for an already generated node that clusters with this one. Returns the first node of
 * that cluster, or NULL if there is none. */
static const struct compose_service *
find_cluster(const struct compose *compose, struct compose_service *service,
             bool (*joined)(const struct compose *, uint32_t, uint32_t))
{
    uint32_t index = (uint32_t)(service - compose->services);
    for (uint32_t i = 0; i < compose->service_count && !service->group; i++)
        if (i != index && compose->services[i].type == service->type &&
            compose->services[i].component_count > 0 && joined(compose, index, i))
            service->group = compose->services[i].group;
    if (service->component_count > 0 && service->group == index + 1)
        return service->type == PART_LOG || joined(compose, index, index)
                   ? service
                   : NULL; /* This is a further replica of the same service. */
    service->group = service->group ? service->group : index + 1;
    return service->group == index + 1 ? NULL : &compose->services[service->group - 1];
}

/* --- RabbitMQ --------------------------------------------------------------------------------- */

/* Returns true if the service's variables, command or mounted files say that it clusters with
 * node `other`. */
static bool rabbitmq_names_peer(const struct compose *compose,
                                const struct compose_service *service, uint32_t other)
{
    bool named = import_has(service->command, "cluster") &&
                 compose_is_named(compose, service->command, other);
    for (uint32_t i = 0; i < service->environment.count; i++) {
        struct variable *row = &service->environment.rows[i];
        if ((import_has(row->name, "CLUSTER|JOIN") || import_has(row->value, "cluster")) &&
            compose_is_named(compose, row->value, other))
            named = row->is_consumed = true;
    }
    for (uint32_t i = 0; i < 2 * service->mount_count && !named; i++) {
        struct compose_mount *mount = &service->mounts[i / 2];
        char pattern[1024];
        bool was_read = mount->is_consumed;
        snprintf(pattern, sizeof pattern, "%s%s", mount->target, i % 2 ? "/*.conf*" : "");
        char *text = compose_mounted_text(service, pattern);
        named = import_has(text, "cluster_formation|cluster_nodes|join_cluster") &&
                compose_is_named(compose, text, other);
        mount->is_consumed = was_read || named;
        free(text);
    }
    return named;
}

static bool rabbitmq_nodes_joined(const struct compose *compose, uint32_t first, uint32_t other)
{
    return rabbitmq_names_peer(compose, &compose->services[first], other) ||
           rabbitmq_names_peer(compose, &compose->services[other], first);
}

static void apply_rabbitmq_line(struct component_settings *settings, uint32_t line,
                                const char *name, const char *value)
{
    char number[32];
    snprintf(number, sizeof number, "%.24s%s", value, strcmp(name, "heartbeat") == 0 ? "s" : "ms");
    if (strcmp(name, "heartbeat") == 0 || strcmp(name, "consumer_timeout") == 0)
        component_settings_import(settings, line, name, number);
    else if (strcmp(name, "vm_memory_high_watermark.relative") == 0)
        component_settings_import(settings, line, "vm_memory_high_watermark", value);
    else if (strcmp(name, "disk_free_limit.absolute") == 0)
        component_settings_import(settings, line, "disk_free_limit", value);
    else if (strcmp(name, "default_queue_type") == 0)
        component_settings_import(settings, line, "type", value);
    else if (strncmp(name, "cluster_formation.classic_config", 32) != 0)
        component_settings_import(settings, line, name, value);
}

static void apply_rabbitmq_config(struct component_settings *settings, const char *text)
{
    component_settings_parse(settings, text, NULL, apply_rabbitmq_line);
}

/* Returns true if the image's tag names a release before MAJOR.MINOR. A tag such as `3`,
 * `management` or `latest` stands for the newest release that it matches. */
static bool rabbitmq_image_is_before(const char *image, unsigned long major, unsigned long minor)
{
    /* A colon before the last slash belongs to the registry's port. */
    if (strrchr(image, '/'))
        image = strrchr(image, '/');
    const char *tag = image + strcspn(image, ":@");
    if (tag[0] != ':' || !ascii_is_digit(tag[1]))
        return false;

    char *end;
    const unsigned long tag_major = strtoul(tag + 1, &end, 10);
    if (tag_major != major)
        return tag_major < major;
    return end[0] == '.' && ascii_is_digit(end[1]) && strtoul(end + 1, nullptr, 10) < minor;
}

/* The lab has the defaults of RabbitMQ 4, so an older image needs its own written out. */
static void apply_old_rabbitmq_defaults(const struct compose_service *service, bool is_first_node,
                                        struct component_settings *settings)
{
    static const struct {
        unsigned long major, minor; /* The first release with the lab's default. */
        const char *parameter, *old_value;
        bool belongs_to_queue; /* Only the first node of a cluster has the queue's settings. */
    } defaults[] = {{3, 12, "lazy", "no", false},
                    {4, 0, "classic_fsync", "yes", false},
                    {4, 0, "vm_memory_high_watermark", "0.4", false},
                    {4, 0, "delivery-limit", "unlimited", true}};
    const char *image = service->image;
    if (service->base[0])
        image = service->base;

    for (size_t i = 0; i < sizeof defaults / sizeof *defaults; i++) {
        if (!rabbitmq_image_is_before(image, defaults[i].major, defaults[i].minor) ||
            (defaults[i].belongs_to_queue && !is_first_node))
            continue;
        [[maybe_unused]] const bool is_valid =
            component_settings_try(settings, defaults[i].parameter, defaults[i].old_value);
        assert(is_valid);
    }
}

void compose_rabbitmq_make(struct compose *compose, struct compose_service *service,
                           const char *name)
{
    static const char *const files[] = {"/etc/rabbitmq/rabbitmq.conf",
                                        "/etc/rabbitmq/conf.d/*.conf",
                                        "/bitnami/rabbitmq/conf/custom.conf"};
    struct component_settings settings = compose_settings_init(compose, KIND_RABBITMQ);
    const struct compose_service *first = find_cluster(compose, service, rabbitmq_nodes_joined);
    apply_old_rabbitmq_defaults(service, !first, &settings);
    compose_apply_variables(service, "RABBITMQ_", &settings);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        compose_apply_files(compose, service, files[i], &settings, apply_rabbitmq_config);
    compose_component_begin(compose, service, "rabbitmq", name);
    if (first)
        fprintf(compose->import->world, " join=%s", first->address);
    else
        service->workload = "op=publish confirms=yes";
    component_settings_write(&settings);
    fputc('\n', compose->import->world);
    variables_free(&settings.values);
}

/* --- Kafka ------------------------------------------------------------------------------------ */

/* Returns KAFKA_CFG_NAME (Bitnami's image) or KAFKA_NAME, or "" if neither is set. */
static const char *kafka_variable(const struct compose_service *service, const char *name)
{
    char full_name[96];
    snprintf(full_name, sizeof full_name, "KAFKA_CFG_%s", name);
    const char *value = compose_variable(service, full_name);
    snprintf(full_name, sizeof full_name, "KAFKA_%s", name);
    value = value ? value : compose_variable(service, full_name);
    return value ? value : "";
}

/* Returns true if two lists of voters or ZooKeeper servers have the same root path and share an
 * address other than localhost. */
static bool address_lists_overlap(const char *first, const char *other)
{
    char word[128], other_word[128];
    if (strcmp(first + strcspn(first, "/"), other + strcspn(other, "/")) != 0)
        return false;
    while (text_list_next(&first, word, sizeof word))
        for (const char *list = other; text_list_next(&list, other_word, sizeof other_word);) {
            word[strcspn(word, "/")] = other_word[strcspn(other_word, "/")] = 0;
            if (strcmp(word, other_word) == 0 && !import_has(word, "localhost|127.0.0.1"))
                return true;
        }
    return false;
}

static bool kafka_brokers_joined(const struct compose *compose, uint32_t first, uint32_t other)
{
    static const char *const names[] = {"CONTROLLER_QUORUM_VOTERS",
                                        "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS", "ZOOKEEPER_CONNECT"};
    const struct compose_service *a = &compose->services[first], *b = &compose->services[other];
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (address_lists_overlap(kafka_variable(a, names[i]), kafka_variable(b, names[i])))
            return true;
    return strstr(a->command, "--seeds") &&
           compose_is_named(compose, strstr(a->command, "--seeds"), other); /* Redpanda */
}

/* If two variables map to the same parameter, the later row wins, which matches Kafka's
 * precedence. */
static const struct {
    const char *kafka_variable, *parameter, *unit;
} kafka_variable_settings[] = {
    {"NUM_PARTITIONS", "partitions", ""},
    {"DEFAULT_REPLICATION_FACTOR", "replication.factor", ""},
    {"MIN_INSYNC_REPLICAS", "min.insync.replicas", ""},
    {"MESSAGE_MAX_BYTES", "message.max.bytes", ""},
    {"UNCLEAN_LEADER_ELECTION_ENABLE", "unclean.leader.election.enable", ""},
    {"LOG_RETENTION_HOURS", "retention", "h"},
    {"LOG_RETENTION_MINUTES", "retention", "min"},
    {"LOG_RETENTION_MS", "retention", "ms"},
    {"REPLICA_LAG_TIME_MAX_MS", "replica.lag.time.max", "ms"},
    {"BROKER_SESSION_TIMEOUT_MS", "broker.session.timeout", "ms"}};

static void apply_kafka_variables(const struct compose *compose,
                                  const struct compose_service *service,
                                  const struct compose_service *first,
                                  struct component_settings *settings)
{
    for (size_t i = 0; i < sizeof kafka_variable_settings / sizeof *kafka_variable_settings; i++) {
        const char *value = kafka_variable(service, kafka_variable_settings[i].kafka_variable);
        bool is_unlimited = strcmp(value, "-1") == 0 &&
                            strcmp(kafka_variable_settings[i].parameter, "retention") == 0;
        char value_text[64];
        snprintf(value_text, sizeof value_text, "%.40s%s", value, kafka_variable_settings[i].unit);
        if (value[0] && !first)
            component_settings_import(settings, service->line, kafka_variable_settings[i].parameter,
                                      is_unlimited ? "36500d" : value_text);
        else if (value[0] &&
                 strcmp(value, kafka_variable(first, kafka_variable_settings[i].kafka_variable)) !=
                     0)
            compose_report_skipped(compose, service->line, kafka_variable_settings[i].parameter,
                                   "the whole cluster uses the first broker's value",
                                   "클러스터 전체에 첫 번째 브로커의 값을 적용합니다");
    }
}

void compose_kafka_make(struct compose *compose, struct compose_service *service, const char *name)
{
    if (strcmp(kafka_variable(service, "PROCESS_ROLES"), "controller") == 0) {
        compose_report_skipped(compose, service->line, service->name,
                               "the simulated brokers also act as controllers",
                               "시뮬레이션에서는 브로커가 컨트롤러를 겸합니다");
        service->is_omitted = true;
        return;
    }
    struct component_settings settings = compose_settings_init(compose, KIND_KAFKA);
    const struct compose_service *first = find_cluster(compose, service, kafka_brokers_joined);
    apply_kafka_variables(compose, service, first, &settings);
    compose_component_begin(compose, service, "kafka", name);
    if (first)
        fprintf(compose->import->world, " join=%s", first->address);
    else
        service->workload = "op=produce";
    component_settings_write(&settings);
    fputc('\n', compose->import->world);
    variables_free(&settings.values);
}
