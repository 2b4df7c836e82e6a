/* `view: masters` shows a client that keeps writing to an old master after a failover. */
#include "lab/pictures/endpoints.h"
#include "lab/pictures/map/map.h"
#include "lab/pictures/redis/redis.h"

struct group {
    const struct part *first_master;
    const struct part *new_master; /* NULL until the Sentinels have announced one. */
};

static struct group read_sentinel_group(const struct frame_context *frame, unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    struct group group = {.first_master = redis_first_master(snapshot)};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (component->kind != KIND_SENTINEL || frame_context_is_dead(frame, side, component))
            continue;
        const struct figure *name = look_figure_of(snapshot, component, "master");
        const struct part *master =
            name->known && !name->hidden ? look_part(snapshot, name->value.words) : NULL;
        if (master && master != group.first_master)
            group.new_master = master;
    }
    return group;
}

/* Lists every server except the current master. */
static struct ui_box replicas_box(struct frame_context *frame, unsigned side,
                                  const struct part *master)
{
    const struct look *snapshot = frame->looks[side];
    enum language language = frame->model->language;
    struct ui_box box = {.title = tr(language, "replicas", "레플리카"), .name = "replicas"};
    int count = 0;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (!part_keeps(component) || component == master || count == UI_BOX_LINES)
            continue;
        const char *state = frame_context_state(frame, side, component);
        const char *note = state ? frame_context_print(frame, UI_BAD("%s"), state)
                           : !redis_has_role(snapshot, component, "master")
                               ? ""

                               : tr(language, UI_WARN("promoted"), UI_WARN("승격됨"));
        box.lines[count++] = frame_context_print(
            frame, UI_TEXT("%s") " %s", frame_context_machine(frame, side, component), note);
    }
    return box;
}

/* Returns the writes that only the old master has, or that it discarded when it was demoted. */
static int64_t diverged_writes(const struct look *snapshot, const struct group *group,
                               bool *demoted)
{
    *demoted = group->new_master && redis_has_role(snapshot, group->first_master, "replica");
    return *demoted            ? snapshot->status.values[STATUS_LOST]
           : group->new_master ? look_number(snapshot, group->first_master, "at_risk_disk")
                               : 0;
}

static const struct part *fixed_address_client(const struct look *snapshot,
                                               const struct part *master)
{
    const struct part *client = NULL;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (part_is_user(component) && component->to == master->id)
            client = component;
    return client;
}

static struct ui_node old_master_node(struct frame_context *frame, unsigned side,
                                      const struct group *group)
{
    const struct look *snapshot = frame->looks[side];
    enum language language = frame->model->language;
    const struct part *master = group->first_master,
                      *client = fixed_address_client(snapshot, master);
    bool demoted;
    int64_t writes = diverged_writes(snapshot, group, &demoted);
    struct ui_node node = {.wire = redis_request_wire(frame, side, client, master),
                           .box = endpoint_box(frame, side, master, "old-master",
                                               group->new_master
                                                   ? tr(language, "old master", "이전 마스터")
                                                   : tr(language, "master", "마스터")),
                           .columns = 20};
    const char **lines = node.box.lines;
    node.box.tag = NULL;
    bool rejects = demoted || frame_context_setting(frame, side, master, "min-replicas-to-write") >
                                  look_number(snapshot, master, "min_slaves_good_slaves");
    if (node.box.state) {
        lines[0] = tr(language, "no response", "응답 없음");
    } else if (writes > 0) {
        const char *number = redis_number(frame, demoted ? STYLE_BAD : STYLE_WARN, writes);
        /* The loss is not a frame_context_amount(), which Fix would turn green if it is any
         * smaller. */
        node.box.border = demoted ? STYLE_BAD : STYLE_WARN;
        lines[0] = demoted ? LOCALIZED(frame, "%s lost", "%s건 유실", number)
                           : frame_context_amount(frame, STYLE_WARN, writes, "%s only here",
                                                  "여기만 %s건");
        node.box.short_lines[0] = number;
    } else {
        lines[0] = rejects && group->new_master ? tr(language, "rejects writes", "쓰기 거절")
                                                : tr(language, "accepts writes", "쓰기 처리 중");
        node.box.short_lines[0] = rejects && group->new_master ? tr(language, "rejects", "거절")
                                                               : tr(language, "accepts", "처리 중");
    }
    if (demoted)
        lines[1] = tr(language, "now a replica", "이제 레플리카");
    if (rejects && group->new_master && !node.box.state)
        node.wire.state = WIRE_FAILING;
    return node;
}

static void draw_masters(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    enum language language = frame->model->language;
    struct group group = read_sentinel_group(frame, side);
    if (!group.first_master) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    const struct part *client = fixed_address_client(frame->looks[side], group.first_master);
    bool demoted,
        replicates = !group.new_master && !frame_context_is_dead(frame, side, group.first_master);
    diverged_writes(frame->looks[side], &group, &demoted);
    struct ui_node nodes[] = {
        {.box = {.title = client ? client->name : NULL,
                 .name = "client",
                 .component = client ? client->name : NULL,
                 .lines = {tr(language, "fixed", "고정"), tr(language, "address", "주소")}},
         .columns = 11,
         .drop_order = 2},
        old_master_node(frame, side, &group),
        {.wire = {.state = replicates || demoted ? WIRE_FLOWING
                           : group.new_master    ? WIRE_NONE
                                                 : WIRE_UNUSED,
                  .leftward = demoted,
                  .animation_step = frame->animation_tick},
         .box = replicas_box(frame, side, group.first_master),
         .columns = 16,
         .drop_order = 1}};
    if (group.new_master)
        nodes[2].box =
            (struct ui_box){.title = tr(language, "new master", "새 마스터"),
                            .lines = {frame_context_machine(frame, side, group.new_master)}};
    nodes[2].box.name = "new-master";
    nodes[2].box.component = group.new_master ? group.new_master->name : NULL;
    bool has_client = client && canvas->columns >= 53;
    redis_draw_row(canvas, nodes + !has_client, 2 + has_client);
}

static bool count_diverged(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct group group = read_sentinel_group(frame, side);
    bool demoted;
    int64_t writes = diverged_writes(frame->looks[side], &group, &demoted);
    enum language language = frame->model->language;
    const char *unit = word_counted(language, frame->unit, writes);
    *tally = (struct running_count){
        .known = true,
        .number = writes,
        .label = demoted ? LOCALIZED(frame, "%s lost", "%s 유실", unit)
                         : LOCALIZED(frame, "%s at risk", "%s 유실 위험", unit),
        .style = writes == 0 ? STYLE_FLOW
                 : demoted   ? STYLE_BAD
                             : STYLE_WARN,
        .provisional = !demoted};
    return true;
}

const struct picture picture_masters = {
    .name = "masters", .draw = draw_masters, .count = count_diverged, .uses_host_names = true};
