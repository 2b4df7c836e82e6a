/* Chooses the one setting that a component's box shows in the sandbox. */
#include "lab/pictures/map/map_layout.h"

#include <assert.h>
#include <string.h>

#include "lab/session/snapshot/text_settings.h"

/* Returns the value of a choice parameter, as the real program spells it. */
static const char *format_choice_parameter(const struct map_box *box, const char *parameter)
{
    const struct kind *kind = catalog[box->component->kind];
    int index = parameter_find(kind, parameter);
    assert(index >= 0);
    const char *choice = kind->parameters[index].named;
    for (uint64_t i = look_setting(box->snapshot, box->component, parameter); i > 0; i--)
        choice += strcspn(choice, "|") + 1;
    return frame_context_print(box->frame, "%.*s", (int)strcspn(choice, "|"), choice);
}

static bool is_master_of_replicas(const struct map_box *box)
{
    const struct look *snapshot = box->snapshot;
    bool has_group_peer = false;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        has_group_peer |=
            component != box->component && component->family == box->component->family;
    return has_group_peer && !map_find_primary(box);
}

/* Redis restarts from the AOF if it has one, so the snapshot rules then do not matter. */
static void add_persistence_mode_line(const struct map_box *box)
{
    const char *mode = "RDB", *short_mode = "RDB";
    if (look_setting(box->snapshot, box->component, "appendonly")) {
        mode =
            frame_context_print(box->frame, "AOF %s", format_choice_parameter(box, "appendfsync"));
        short_mode = "AOF";
    } else if (look_setting(box->snapshot, box->component, "save") == TEXT_SETTING_EMPTIED) {
        mode = tr(box->language, "no persistence", "영속화 없음");
        short_mode = tr(box->language, "no RDB", "RDB 없음");
    }
    if (is_master_of_replicas(box)) {
        short_mode = frame_context_print(box->frame, tr(box->language, "master, %s", "마스터, %s"),
                                         short_mode);
        mode = frame_context_print(box->frame, tr(box->language, "master, %s", "마스터, %s"), mode);
    }
    map_add_line(box, STYLE_CODE, NULL, mode, short_mode);
}

void map_add_main_setting(const struct map_box *box)
{
    const struct part *component = box->component;
    uint64_t max_connections = look_setting(box->snapshot, component, "maxConnections");
    if (component->kind == KIND_STORE)
        add_persistence_mode_line(box);
    else if (component->kind == KIND_BALANCER)
        map_add_line(box, STYLE_CODE, NULL, format_choice_parameter(box, "policy"), NULL);
    else if (component->kind == KIND_CLIENT && !look_setting(box->snapshot, component, "keepalive"))
        map_add_line(box, STYLE_CODE, NULL, tr(box->language, "no keep-alive", "keep-alive 끔"),
                     NULL);
    /* The limit is worth showing only once the server has come near it. */
    else if (component->kind == KIND_SERVER &&
             (uint64_t)look_number(box->snapshot, component, "connections") > max_connections / 2)
        map_add_line(box, STYLE_CODE, frame_context_count(box->frame, (int64_t)max_connections),
                     "maxConnections #", tr(box->language, "max #", "최대 #"));
}
