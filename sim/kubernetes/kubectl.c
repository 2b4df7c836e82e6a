/* Implements `tell SCALER kubectl get hpa|pods|deployment`, with the tables that kubectl prints. */
#include <string.h>

#include "sim/kubernetes/autoscaler.h"

#define COLUMNS    7
#define CELL_BYTES 80
#define GAP        3

struct row {
    char cells[COLUMNS][CELL_BYTES];
};

struct table {
    const char *resource_names; /* the resource names that select it */
    const char *headings[COLUMNS];
    /* Fills in the row for a pod index. Returns false if there is no such row. */
    bool (*fill)(const struct world *world, uint32_t id, const struct fleet *fleet, uint32_t pod,
                 struct text *cells);
};

/* Formats an age like Kubernetes's duration.HumanDuration. */
static void append_kubectl_age(struct text *text, uint64_t age_ns)
{
    static const struct {
        uint64_t below_s, unit_s, rest_s;
        const char *unit, *rest;
    } forms[] = {{120, 1, 0, "s", ""},           {600, 60, 1, "m", "s"},
                 {10800, 60, 0, "m", ""},        {28800, 3600, 60, "h", "m"},
                 {172800, 3600, 0, "h", ""},     {691200, 86400, 3600, "d", "h"},
                 {UINT64_MAX, 86400, 0, "d", ""}};
    uint64_t seconds = age_ns / SECOND_NS;
    size_t i = 0;
    while (seconds >= forms[i].below_s)
        i++;
    text_printf(text, "%" PRIu64 "%s", seconds / forms[i].unit_s, forms[i].unit);
    if (forms[i].rest_s != 0 && seconds % forms[i].unit_s / forms[i].rest_s != 0)
        text_printf(text, "%" PRIu64 "%s", seconds % forms[i].unit_s / forms[i].rest_s,
                    forms[i].rest);
}

static void append_hpa_quantity(struct text *text, uint64_t number, enum autoscaler_metric metric)
{
    uint64_t thousandths = metric == AUTOSCALER_CPU ? number : number / (RATE_ONE / 1000);
    bool is_integer = metric == AUTOSCALER_CPU || thousandths % 1000 == 0;
    text_add_u64(text, is_integer ? thousandths / 1000 : thousandths);
    text_add(text, metric == AUTOSCALER_CPU ? "%" : is_integer ? "" : "m");
}

static void append_hpa_target(const struct world *world, uint32_t id, enum autoscaler_metric metric,
                              struct text *text)
{
    text_add(text, metric == AUTOSCALER_CPU ? "cpu: " : text->used != 0 ? ", " : "");
    if (autoscaler_of(world, id)->has_usage[metric])
        append_hpa_quantity(text, autoscaler_of(world, id)->usage[metric], metric);
    else
        text_add(text, "<unknown>");
    text_add_char(text, '/');
    append_hpa_quantity(
        text,
        parameter_get(world, id,
                      metric == AUTOSCALER_CPU ? AUTOSCALER_UTILIZATION : AUTOSCALER_VALUE),
        metric);
}

static bool fill_hpa_row(const struct world *world, uint32_t id, const struct fleet *fleet,
                         uint32_t pod, struct text *cells)
{
    if (pod != 0)
        return false;
    text_add(&cells[0], component_at(world, id)->name);
    text_printf(&cells[1], "Deployment/%s", component_at(world, fleet->first)->name);
    if (parameter_get(world, id, AUTOSCALER_METRIC) != AUTOSCALER_REQUESTS)
        append_hpa_target(world, id, AUTOSCALER_CPU, &cells[2]);
    if (parameter_get(world, id, AUTOSCALER_METRIC) != AUTOSCALER_CPU)
        append_hpa_target(world, id, AUTOSCALER_REQUESTS, &cells[2]);
    text_add_u64(&cells[3], parameter_get(world, id, AUTOSCALER_MIN));
    text_add_u64(&cells[4], parameter_get(world, id, AUTOSCALER_MAX));
    text_add_u64(&cells[5], fleet->settings[FLEET_REPLICAS]);
    append_kubectl_age(&cells[6], world->now_ns - component_at(world, id)->began_ns);
    return true;
}

static bool fill_deployment_row(const struct world *world, uint32_t, const struct fleet *fleet,
                                uint32_t pod, struct text *cells)
{
    if (pod != 0)
        return false;
    const struct fleet_counts counts = fleet_count(world, fleet);
    text_add(&cells[0], component_at(world, fleet->first)->name);
    text_printf(&cells[1], "%u/%" PRIu64, counts.ready, fleet->settings[FLEET_REPLICAS]);
    text_add_u64(&cells[2], counts.updated);
    text_add_u64(&cells[3], counts.available);
    append_kubectl_age(&cells[4], world->now_ns - component_at(world, fleet->first)->began_ns);
    return true;
}

static bool fill_pod_row(const struct world *world, uint32_t, const struct fleet *fleet,
                         uint32_t index, struct text *cells)
{
    const struct pod *pod = pod_at(world, fleet, index);
    const struct component *server = component_at(world, pod->server);
    if (pod->state == POD_VACANT || pod->state == POD_TERMINATED)
        return false;
    text_add(&cells[0], server->name);
    text_add(&cells[1], pod_is_ready(world, pod) ? "1/1" : "0/1");
    text_add(&cells[2], pod->state == POD_PENDING                ? "ContainerCreating"
                        : pod->state == POD_ENDS                 ? "Terminating"
                        : server->up || pod->is_node_silent      ? "Running"
                        : restart_is_waiting(world, pod->server) ? "CrashLoopBackOff"
                        : server->restart.exited == 1            ? "Completed"
                                                                 : "Error");
    text_add_u64(&cells[3], server->restart.count);
    append_kubectl_age(&cells[4], world->now_ns - pod->created_ns);
    return true;
}

/* Row 0 is the header. */
static bool fill_kubectl_row(const struct world *world, uint32_t id, const struct table *table,
                             uint32_t i, struct row *row)
{
    struct text cells[COLUMNS];
    for (unsigned k = 0; k < COLUMNS; k++) {
        cells[k] = TEXT(row->cells[k]);
        text_add(&cells[k], i == 0 && table->headings[k] != NULL ? table->headings[k] : "");
    }
    return i == 0 || table->fill(world, id, autoscaler_fleet(world, id), i - 1, cells);
}

static void append_kubectl_table(const struct world *world, uint32_t id, const struct table *table,
                                 struct text *output)
{
    size_t widths[COLUMNS] = {0};
    struct row row;
    uint32_t rows = autoscaler_fleet(world, id)->pods.count + 1;
    for (uint32_t i = 0; i < rows; i++)
        for (unsigned k = fill_kubectl_row(world, id, table, i, &row) ? 0 : COLUMNS; k < COLUMNS;
             k++)
            widths[k] = strlen(row.cells[k]) > widths[k] ? strlen(row.cells[k]) : widths[k];
    for (uint32_t i = 0; i < rows; i++) {
        if (!fill_kubectl_row(world, id, table, i, &row))
            continue;
        for (unsigned k = 0; k < COLUMNS && table->headings[k] != NULL; k++) {
            for (size_t at = k ? strlen(row.cells[k - 1]) : 0; k && at < widths[k - 1] + GAP; at++)
                text_add_char(output, ' ');
            text_add(output, row.cells[k]);
        }
        text_add_char(output, '\n');
    }
}

bool autoscaler_run_kubectl(struct world *world, uint32_t id, const struct command *command,
                            struct text *output, struct error *error)
{
    static const struct table tables[] = {
        {"hpa horizontalpodautoscaler horizontalpodautoscalers",
         {"NAME", "REFERENCE", "TARGETS", "MINPODS", "MAXPODS", "REPLICAS", "AGE"},
         fill_hpa_row},
        {"po pod pods", {"NAME", "READY", "STATUS", "RESTARTS", "AGE"}, fill_pod_row},
        {"deploy deployment deployments",
         {"NAME", "READY", "UP-TO-DATE", "AVAILABLE", "AGE"},
         fill_deployment_row}};
    const char *target = parameter_text(world, id, AUTOSCALER_TARGET),
               *requested_name = command_word(command, 3);
    bool is_get = strcmp(command_word(command, 0), "kubectl") == 0 &&
                  strcmp(command_word(command, 1), "get") == 0 && command->count <= 4;
    if (autoscaler_fleet(world, id) == NULL)
        return error_set(error, ERROR_SCALER_TARGET, 0, target);
    for (size_t i = 0; is_get && i < sizeof tables / sizeof *tables; i++) {
        const char *expected_name = i == 0 ? component_at(world, id)->name : i == 2 ? target : "";
        char resource[32];
        for (const char *list = tables[i].resource_names;
             text_list_next(&list, resource, sizeof resource);)
            if (strcmp(resource, command_word(command, 2)) == 0 &&
                (!*requested_name || strcmp(requested_name, expected_name) == 0)) {
                append_kubectl_table(world, id, &tables[i], output);
                return true;
            }
    }
    return error_set(error, ERROR_SCALER_TELL, 0, NULL);
}
