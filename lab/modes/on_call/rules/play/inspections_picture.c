/* Arranges the service map in columns, and writes the player's findings into its boxes. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "lab/session/snapshot/metric_name.h"

#define INSPECTIONS_TITLE_BYTES 20 /* A box with longer names lists them in its lines instead. */

static_assert(SERVICE_MAP_BOXES <= INCIDENT_PICTURE_BOXES, "every box of the map has a place");

struct inspections_layout {
    struct oncall *oncall;
    struct incident_picture *picture;
    const struct service_box *groups[SERVICE_MAP_BOXES]; /* For each box of the picture. */
};

static const struct component *inspections_get_member(const struct oncall *oncall, uint64_t members)
{
    return component_at(oncall_world(oncall), oncall->map.components[__builtin_ctzll(members)]);
}

/* --- Columns ---------------------------------------------------------------------------------- */

/* The map repeats a group in each of its chains, but the picture has one box for it. */
static void inspections_list_boxes(struct inspections_layout *layout)
{
    const struct service_map *map = &layout->oncall->map;
    struct incident_picture *picture = layout->picture;
    int previous = 0;
    for (const struct service_box *group = map->boxes; group < map->boxes + map->box_count;
         group++) {
        int index = 0;
        while (index < picture->box_count && layout->groups[index]->members != group->members)
            index++;
        if (index == picture->box_count)
            layout->groups[picture->box_count++] = group;

        if (group->link == SERVICE_LINK_FORWARD)
            picture->boxes[index].callers |= 1u << previous;
        else if (group->link == SERVICE_LINK_BACKWARD)
            picture->boxes[previous].callers |= 1u << index;
        previous = index;
    }
}

/* A box follows its callers, but a replica stands below its primary, because the two may swap. */
static void inspections_follow_callers(struct inspections_layout *layout)
{
    struct incident_picture *picture = layout->picture;
    const int count = picture->box_count;
    for (int link = 0; link < count * count * count; link++) {
        const int to = link % count, from = link / count % count;
        if (!(picture->boxes[to].callers >> from & 1))
            continue;

        const bool replicates =
            layout->groups[to]->is_replica &&
            inspections_get_member(layout->oncall, layout->groups[to]->members)->kind ==
                inspections_get_member(layout->oncall, layout->groups[from]->members)->kind;
        const int column = picture->boxes[from].column + !replicates;
        if (column > picture->boxes[to].column && column < count)
            picture->boxes[to].column = column;
    }
}

/* Returns the last of the columns that have the fewest boxes. */
static int inspections_find_free_column(const struct incident_picture *picture, int except)
{
    int counts[INCIDENT_PICTURE_BOXES] = {0}, best = 0;
    for (int i = 0; i < picture->box_count; i++)
        counts[picture->boxes[i].column] += i != except;
    for (int column = 1; column < INCIDENT_PICTURE_BOXES && counts[column]; column++)
        if (counts[column] <= counts[best])
            best = column;
    return best;
}

/* A box without callers, such as the Sentinels, moves next to the first box that it calls. */
static void inspections_place_sources(struct incident_picture *picture)
{
    for (int from = 0; from < picture->box_count; from++) {
        if (picture->boxes[from].callers)
            continue;

        int column = INCIDENT_PICTURE_BOXES;
        for (int to = 0; to < picture->box_count; to++)
            if (picture->boxes[to].callers >> from & 1 && picture->boxes[to].column < column)
                column = picture->boxes[to].column;
        if (column == INCIDENT_PICTURE_BOXES)
            picture->boxes[from].column = inspections_find_free_column(picture, from);
        else if (column > 0)
            picture->boxes[from].column = column - 1;
    }
}

/* --- Lines ------------------------------------------------------------------------------------ */

/* Describes a client from its graphs, which are live. Returns false if it has none. */
static bool inspections_describe_users(struct oncall *oncall, const char *name,
                                       struct incident_box_line *line)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    bool has_graph = false, has_errors = false, is_slow = false, is_abnormal = false;
    const unsigned abnormal = graphs_find_abnormal(oncall);
    for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++) {
        struct metric_name metric;
        if (!metric_name_split(&metric, graphs[i].metric) || strcmp(metric.owner, name) != 0)
            continue;
        has_graph |= graphs[i].known;
        has_errors |= graphs[i].measure == ONCALL_ERRORS && graphs[i].known && graphs[i].number > 0;
        is_slow |= graphs_is_slow(oncall, &graphs[i]);
        is_abnormal |= graphs[i].measure == ONCALL_OTHER && abnormal >> i & 1;
    }

    const char *text = ONCALL_TR(oncall, "no errors", "에러 없음");
    line->tone = is_abnormal ? INCIDENT_TONE_NORMAL : INCIDENT_TONE_GOOD;
    if (has_errors) {
        text = ONCALL_TR(oncall, "errors", "에러 발생");
        line->tone = INCIDENT_TONE_BAD;
    } else if (is_slow) {
        text = ONCALL_TR(oncall, "slow", "느림");
        line->tone = INCIDENT_TONE_WARNING;
    }
    text_add(&TEXT_CLEARED(line->text), text);
    return has_graph;
}

static void inspections_describe_member(struct oncall *oncall, uint32_t index,
                                        struct incident_box_line *line)
{
    const uint32_t id = oncall->map.components[index];
    const struct evidence_program *program = evidence_get(&oncall->evidence, id);
    const struct component *component = component_at(oncall_world(oncall), id);
    const bool is_bad = evidence_get_tone(program->finding.label) == INCIDENT_TONE_BAD;
    if (component->kind == KIND_CLIENT && !is_bad &&
        inspections_describe_users(oncall, component->name, line))
        return;

    struct text text = TEXT_CLEARED(line->text);
    line->tone = INCIDENT_TONE_NORMAL;
    if (is_bad || program->role < INSPECTION_PRIMARY)
        line->tone =
            evidence_append_finding(&text, &oncall->evidence, id, oncall->options.language);
    else if (program->role == INSPECTION_REPLICA)
        text_add(&text, ONCALL_TR(oncall, "replica", "레플리카"));
    else if (component->kind == KIND_STORE)
        text_add(&text, ONCALL_TR(oncall, "master", "마스터"));
    else
        text_add(&text, ONCALL_TR(oncall, "primary", "프라이머리"));
}

static bool inspections_has_names_in_title(const struct service_box *group)
{
    return strlen(group->names) <= INSPECTIONS_TITLE_BYTES ||
           __builtin_popcountll(group->members) == 1;
}

static void inspections_append_names(const struct oncall *oncall, struct text *to, uint64_t members)
{
    for (; members; members &= members - 1)
        text_printf(to, "%s ", inspections_get_member(oncall, members)->name);
}

/* Members with the same finding share a line, and the worst finding comes first. */
static void inspections_write_lines(struct oncall *oncall, const struct service_box *group,
                                    struct incident_box *box)
{
    struct incident_box_line described[SERVICE_MAP_COMPONENTS];
    for (uint32_t i = 0; i < oncall->map.component_count; i++)
        if (group->members >> i & 1)
            inspections_describe_member(oncall, i, &described[i]);

    uint64_t remaining = group->members;
    for (int count = 0; remaining && count < INCIDENT_BOX_LINES; count++) {
        const struct incident_box_line *worst = &described[__builtin_ctzll(remaining)];
        uint64_t alike = 0;
        for (uint32_t i = 0; i < oncall->map.component_count; i++)
            if (remaining >> i & 1 && described[i].tone > worst->tone)
                worst = &described[i];
        for (uint32_t i = 0; i < oncall->map.component_count; i++)
            if (remaining >> i & 1 && strcmp(described[i].text, worst->text) == 0)
                alike |= UINT64_C(1) << i;
        remaining &= ~alike;

        struct text text = TEXT_CLEARED(box->lines[count].text);
        const bool is_in_title = inspections_has_names_in_title(group);
        const bool is_rest = !remaining && (alike & (alike - 1)) != 0;
        if (!is_in_title || (alike != group->members && !is_rest))
            inspections_append_names(oncall, &text, alike);
        else if (alike != group->members)
            text_add(&text, ONCALL_TR(oncall, "others ", "나머지 "));
        text_add(&text, worst->text);
        box->lines[count].tone = worst->tone;
    }
}

static void inspections_write_title(const struct oncall *oncall, const struct service_box *group,
                                    struct incident_box *box)
{
    struct text title = TEXT_CLEARED(box->title);
    if (inspections_has_names_in_title(group))
        text_add(&title, group->names);
    else
        text_printf(&title, ONCALL_TR(oncall, "%d instances", "인스턴스 %d개"),
                    __builtin_popcountll(group->members));

    bool is_as_designed = true;
    for (uint32_t i = 0; i < oncall->map.component_count; i++)
        if (group->members >> i & 1 &&
            evidence_get(&oncall->evidence, oncall->map.components[i])->role !=
                INSPECTION_AS_DESIGNED)
            is_as_designed = false;
    if (group->is_replica && is_as_designed)
        text_add(&title, ONCALL_TR(oncall, " replica", " 레플리카"));
}

void inspections_describe_picture(struct oncall *oncall, struct incident_picture *picture)
{
    struct inspections_layout layout = {.oncall = oncall, .picture = picture};
    memset(picture, 0, sizeof *picture);
    inspections_list_boxes(&layout);
    inspections_follow_callers(&layout);
    inspections_place_sources(picture);

    for (int i = 0; i < picture->box_count; i++) {
        inspections_write_title(oncall, layout.groups[i], &picture->boxes[i]);
        inspections_write_lines(oncall, layout.groups[i], &picture->boxes[i]);
    }
}
