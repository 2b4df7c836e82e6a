/*
 * Builds the diagram's nodes: the name, the kind, the marks and the layout priority of each
 * component.
 */
#include "lab/app/pictures/map_layout.h"

#include <string.h>

#include "lab/session/snapshot/metric_history.h"
#include "sim/net/sql.h"

/* Whether a balancer has a setting that only nginx has. */
static bool is_nginx(const struct map_box *box)
{
    static const char *const settings[] = {"limit_req", "limit_conn", "max_fails",
                                           "proxy_next_upstream"};
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
        if (look_setting(box->look, box->part, settings[i]))
            return true;
    const uint64_t connections = look_setting(box->look, box->part, "worker_connections");
    return connections != 0 && connections != UINT64_MAX;
}

static const char *kind_label(const struct map_box *box)
{
    static const char *const products[KIND_COUNT] = {[KIND_STORE] = "Redis",
                                                     [KIND_SENTINEL] = "Sentinel",
                                                     [KIND_RABBITMQ] = "RabbitMQ",
                                                     [KIND_KAFKA] = "Kafka",
                                                     [KIND_POSTGRES] = "PostgreSQL",
                                                     [KIND_MYSQL] = "MySQL",
                                                     [KIND_MARIADB] = "MariaDB",
                                                     [KIND_PGBOUNCER] = "PgBouncer",
                                                     [KIND_BALANCER] = "HAProxy",
                                                     [KIND_MONITOR] = "Prometheus",
                                                     [KIND_ENDPOINT] = "DNS",
                                                     [KIND_HPA] = "HPA",
                                                     [KIND_ASG] = "ASG"};
    const char *stack = server_stack_name(look_setting(box->look, box->part, "stack"));
    if (box->part->kind == KIND_SERVER)
        return stack ? stack : tr(box->language, "server", "서버");
    if (box->part->kind == KIND_BALANCER && is_nginx(box))
        return "nginx";
    if (box->part->kind == KIND_WORKER)
        return tr(box->language, "worker", "워커");
    return part_is_user(box->part)     ? NULL
           : products[box->part->kind] ? products[box->part->kind]
                                       : catalog[box->part->kind]->name;
}

/* Whether requests pass through the component now. If that is hidden or not counted, it is
 * assumed that they do. */
static bool is_active(const struct map_box *box, unsigned side)
{
    const struct over_time *rows = catalog[box->part->kind]->over_time;
    struct track track;
    if (box->part->hides || box->part->stays || !rows)
        return true;
    if (box->part->kind == KIND_CLIENT)
        return frame_context_client_is_active(box->stage, side, box->part);
    /* These kinds do not count traffic on connections that are already open. */
    if (box->part->kind == KIND_BALANCER || box->part->kind == KIND_ENDPOINT)
        return box->look->status.response != STATUS_IDLE;
    if (sql_is_database(box->part->kind))
        return look_number(box->look, box->part, "throughput") > 0;
    for (unsigned i = 0; rows[i].metric; i++)
        if (track_of(box->look, box->part, i, &track) && track.grows && track.known)
            /* Each replica sends its master one command a second. */
            return track.now > 2 * look_number(box->look, box->part, "connected_replicas") ||
                   look_number(box->look, box->part, "deliveries");
    return true;
}

static void marks_apply(const struct map_box *box, const struct map_marks *marks)
{
    struct ui_box *to = &box->node->box;
    for (unsigned i = 0; marks && i < marks->count; i++) {
        if (strcmp(marks->names[i], box->part->name) != 0)
            continue;
        box->node->candidate = true;
        to->selected = (int)i == marks->cursor;
        to->title = frame_context_print(box->stage, "%s %s", marks->marked >> i & 1 ? "■" : "○",
                                        box->part->name);
        to->border = marks->marked >> i & 1 ? STYLE_YOU : to->border;
    }
}

static void node_take(const struct map_box *box, const struct map_options *options,
                      const struct needs *needs)
{
    const struct part *part = box->part, *host = look_part_id(box->look, part->machine);
    const char *selected = options->selected ? options->selected : "";
    struct map_node *node = box->node;
    struct ui_box *to = &node->box;
    const char *label = box->stage->label ? box->stage->label(box->stage->model, part->name) : NULL;
    *to = (struct ui_box){.title = label ? label : part->name,
                          .component = part->name,
                          .tag = kind_label(box),
                          .selected = strcmp(selected, part->name) == 0 ||
                                      (host && strcmp(selected, host->name) == 0)};
    bool is_spof = options->is_spof && options->is_spof(box->stage, part);
    if (is_spof && part->up && !part->paused)
        map_line_add(box, STYLE_WARN, NULL, "SPOF", NULL);
    if (!node->name_only)
        map_box_fill(box, options, needs);
    node->active = is_active(box, options->side);
    marks_apply(box, options->marks);
    if (options->edit)
        options->edit(options->user, box->stage, part, to);
    node->urgency = to->selected ? 3 : to->state ? 2 : to->border || node->candidate || is_spof;
    bool is_replica = part_keeps(part) && part->family != part->id;
    node->wish_columns =
        ui_max(ui_width(to->title) + (is_replica || !to->tag ? 6 : ui_width(to->tag) + 9),
               part->kind == KIND_SERVER          ? 22
               : part_is_user(part) || is_replica ? 16
               : part->kind == KIND_BALANCER      ? 18
                                                  : 20);
}

void map_nodes_take(struct map *map)
{
    static struct needs needs;
    const struct map_options *options = map->options;
    needs_take(&needs, map->look);
    for (uint32_t i = 0; i < map->look->part_count; i++) {
        const struct part *part = &map->look->parts[i];
        enum map_knowledge knowledge = catalog[part->kind]->role == ROLE_GROUND ? MAP_UNKNOWN
                                       : options->knowledge
                                           ? options->knowledge(options->user, part)
                                           : MAP_KNOWN;
        map->nodes[i] = (struct map_node){.part = knowledge == MAP_UNKNOWN ? NULL : part,
                                          .name_only = knowledge == MAP_NAME_ONLY};
        if (knowledge != MAP_UNKNOWN)
            node_take(&(struct map_box){map->stage, map->look, part, &map->nodes[i],
                                        map->stage->model->language, options->is_concise},
                      options, &needs);
    }
}
