/*
 * Draws two pictures of where a database keeps its committed orders. `view: commits` shows its
 * memory, its disk and any replica, and `view: semi-sync` shows the primary and its replica.
 */
#include <string.h>

#include "lab/pictures/box_chain.h"
#include "lab/pictures/database/database.h"
#include "lab/session/guess.h"

/* The grids of dots have room for this many seconds of orders. */
enum { REPLICA_SECONDS = 75 };
enum {
    MARKED_BOX_COLUMNS = 23, /* "COMMIT returns here" fits, and 2 more columns pad it. */
    FULL_PATH_COLUMNS = 108  /* From this width on, the client has a box beside all three layers. */
};

static struct ui_dots order_dots(const struct frame_context *frame, unsigned side, int seconds,
                                 struct ui_dot_group first, struct ui_dot_group second)
{
    int64_t rate =
        (int64_t)(look_setting(frame->looks[side], frame_context_client(frame, side), "rate") /
                  RATE_ONE);
    return (struct ui_dots){.groups = {first, second},
                            .capacity =
                                chain_capacity(rate * seconds, first.amount + second.amount),
                            .unit = chain_tr(frame, " orders", "건")};
}

struct replication {
    const struct look *snapshot;
    const struct part *client, *primary, *replica;
    int64_t acked, unreplicated;
    bool destroyed, promoted;
};

/* Returns the replica that the client has switched to, or else one that the primary can reach. */
static const struct part *find_replica(const struct frame_context *frame, unsigned side,
                                       const struct replication *pair)
{
    const struct part *best = NULL, *component = pair->primary;
    while ((component = database_next(pair->snapshot, component)) != NULL) {
        if (component->id == pair->client->to)
            return component;
        if (!best || frame_context_is_cut(frame, side, pair->primary, best))
            best = component;
    }
    return best;
}

static bool has_primary_role(const struct look *snapshot, const struct part *database)
{
    const struct figure *role = look_figure_of(snapshot, database, "role");
    return role && role->known && strcmp(role->value.words, "primary") == 0;
}

/* The first database has been rebuilt as a replica, and may since have been promoted again. */
static bool has_swapped_roles(const struct replication *pair)
{
    return pair->primary->up && has_primary_role(pair->snapshot, pair->replica) &&
           (!has_primary_role(pair->snapshot, pair->primary) || !pair->replica->up);
}

static bool read_replication(const struct frame_context *frame, unsigned side,
                             struct replication *pair)
{
    const struct look *snapshot = frame->looks[side];
    *pair = (struct replication){.snapshot = snapshot,
                                 .client = frame_context_client(frame, side),
                                 .primary = database_next(snapshot, NULL)};
    pair->replica = pair->client && pair->primary ? find_replica(frame, side, pair) : NULL;
    if (!pair->replica)
        return false;
    if (frame->exploring && has_swapped_roles(pair)) {
        const struct part *first = pair->primary;
        pair->primary = pair->replica;
        pair->replica = first;
    }
    pair->acked = look_number(snapshot, pair->client, "acked");
    pair->destroyed = frame_context_find_event(frame, side, TRACE_DESTROYED,
                                               frame_context_machine(frame, side, pair->primary));
    pair->promoted = pair->client->to == pair->replica->id;
    pair->unreplicated = look_number(snapshot, pair->client, "acked_lost");
    if (!pair->unreplicated)
        pair->unreplicated = look_number(snapshot, pair->primary, "at_risk_disk");
    /* After earlier losses or a rebuild, only the replica's own row count shows what it is
     * missing. */
    int64_t missing = pair->acked - look_number(snapshot, pair->replica, "rows");
    if (frame->exploring && pair->replica->up &&
        (missing < pair->unreplicated ||
         frame_context_is_cut(frame, side, pair->primary, pair->replica)))
        pair->unreplicated = missing > 0 ? missing : 0;
    return true;
}

/* --- view: commits ---------------------------------------------------------------------------- */

/* The storage layers that a commit reaches, in order. */
enum commit_layer { LAYER_PAGE_CACHE, LAYER_DISK, LAYER_REPLICA, COMMIT_LAYERS };

struct commit_path {
    struct replication pair; /* Its replica may be NULL. */
    struct writes writes;
    bool lost_power;
    bool syncs_each_commit;
    bool marks_return; /* The picture marks the layer that COMMIT waits for. */
};

/* With a replica, the orders that the primary loses in a power cut may still survive. */
static int64_t count_surviving_orders(const struct commit_path *path, const struct part *database)
{
    int64_t rows = look_number(path->pair.snapshot, database, "rows");
    return rows < path->pair.acked ? rows : path->pair.acked;
}

static struct ui_node memory_node(struct frame_context *frame, unsigned side,
                                  const struct commit_path *path)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *database = path->pair.primary;
    /* With 0, and in PostgreSQL, a commit may not even have left the process. */
    bool has_page_cache = look_setting(snapshot, database, "innodb_flush_log_at_trx_commit") != 0;
    const char *title = has_page_cache ? chain_tr(frame, "page cache", "페이지 캐시")
                                       : chain_tr(frame, "memory", "메모리");
    struct ui_node node = chain_node(frame, side, database, "page-cache", title, 27);
    node.wire = chain_client_wire(frame, side);
    if (path->pair.promoted)
        node.wire.state = WIRE_UNUSED;
    if (database->destroyed)
        node.box.state = chain_tr(frame, "DEAD", "장애");
    if (!node.box.state && look_number(snapshot, database, "recovering")) {
        node.box.state = chain_tr(frame, "RECOVERING", "복구 중");
        node.box.border = STYLE_WARN;
    }
    if (frame->unanswered) {
        node.box.lines[0] = UI_HIDDEN;
        return node;
    }
    /* Other losses are counted at the disk. */
    int64_t lost = database->destroyed || path->pair.replica ? 0 : path->writes.gone;
    if (frame->exploring && !node.box.state) /* After a recovery, new orders are at risk. */
        lost = 0;
    const struct look *before = frame->exploring ? frame->pre_fault[side] : NULL;
    int64_t lost_earlier = before ? before->status.values[STATUS_LOST] : 0;
    lost = lost > lost_earlier ? lost - lost_earlier : 0;
    int64_t risk = lost ? 0 : path->writes.risk;
    int64_t wiped = path->pair.replica && path->lost_power && !path->pair.promoted
                        ? path->pair.acked - count_surviving_orders(path, database)
                        : 0;
    if (wiped > 0)
        node.box.lines[0] =
            frame_context_amount(frame, STYLE_WARN, wiped, "%s wiped", "%s건 지워짐");
    else if (node.box.state && (database->destroyed || path->pair.replica))
        node.box.lines[0] = chain_tr(frame, "empty", "비어 있음");
    else if (path->pair.promoted)
        node.box.lines[0] = chain_tr(frame, "former primary", "이전 프라이머리");
    else if (frame->exploring && look_number(snapshot, database, "recovering"))
        node.box.lines[0] = chain_tr(frame, "replaying the log", "로그 적용 중");
    else if (lost_earlier && node.box.state)
        node.box.lines[0] =
            frame_context_amount(frame, STYLE_BAD, lost, "%s more lost", "%s건 추가 유실");
    else if (lost || node.box.state)
        node.box.lines[0] = frame_context_amount(frame, STYLE_BAD, lost, "%s lost", "%s건 유실");
    else
        node.box.lines[0] =
            frame_context_amount(frame, STYLE_WARN, risk, "%s at risk", "%s건 위험");
    if (!path->pair.replica) {
        node.box.dots = order_dots(frame, side, 1, (struct ui_dot_group){lost, STYLE_BAD},
                                   (struct ui_dot_group){risk, STYLE_WARN});
        node.box.dots.capacity = node.box.dots.capacity * 5 / 4;
    }
    /* The page cache belongs to the OS, so it outlives the process. */
    if (node.box.state && has_page_cache && !frame_context_lost_power(frame, side, database)) {
        node.box.legend = frame_context_print(frame, UI_BAD("%s %s"), chain_database_name(database),
                                              node.box.state);
        node.box.state = NULL;
        node.box.border = STYLE_TEXT;
    }
    return node;
}

static const char *describe_disk(struct frame_context *frame, const struct commit_path *path)
{
    const struct replication *pair = &path->pair;
    if (frame->unanswered)
        return UI_HIDDEN;
    if (path->writes.gone > 0 && (pair->primary->destroyed || pair->replica))
        return frame_context_amount(frame, STYLE_BAD, path->writes.gone, "%s lost", "%s건 유실");
    if (pair->primary->destroyed)
        return chain_tr(frame, UI_BAD("destroyed"), UI_BAD("파괴됨"));
    if (!pair->replica)
        return frame_context_amount(frame, STYLE_GOOD, path->writes.safe, "%s safe", "%s건 보존");
    if (pair->unreplicated > 0)
        return frame_context_amount(frame, STYLE_WARN, pair->unreplicated, "%s only here",
                                    "%s건 미복제");
    /* No metric counts the orders that are on the replica but not on this disk yet. */
    if (pair->primary->up && !pair->promoted && !path->syncs_each_commit)
        return chain_tr(frame, "up to 1 s behind", "최대 1초 늦음");
    return frame_context_amount(frame, STYLE_STRONG, count_surviving_orders(path, pair->primary),
                                "%s orders", "%s건 보유");
}

/* The disk has no dots: on a scale of their own, they would look like fewer than were lost. */
static struct ui_node make_disk_node(struct frame_context *frame, unsigned side,
                                     const struct commit_path *path)
{
    const struct replication *pair = &path->pair;
    /* While orders collect for the next fsync, nothing flows to the disk. */
    bool is_syncing = !pair->promoted &&
                      frame_context_client_is_served(frame, side, pair->client) &&
                      (frame->unanswered ||
                       path->writes.risk * 5 < look_number(pair->snapshot, pair->client, "due"));
    struct ui_node node = {.wire = chain_wire(frame, side, NULL, is_syncing),
                           .box = {.title = chain_tr(frame, "disk", "디스크"),
                                   .name = "disk",
                                   .border = pair->primary->destroyed ? STYLE_BAD : STYLE_TEXT,
                                   .lines = {describe_disk(frame, path)}},
                           .columns = path->marks_return ? MARKED_BOX_COLUMNS + 2 : 21,
                           .drop_order = 1};
    node.wire.above = "fsync";
    if (frame->exploring)
        node.box.component = pair->primary->name;
    return node;
}

static struct ui_node make_replica_node(struct frame_context *frame, unsigned side,
                                        const struct replication *pair)
{
    struct ui_node node = chain_node(frame, side, pair->replica, "replica",
                                     chain_tr(frame, "replica", "레플리카"), 33);
    node.wire =
        chain_wire(frame, side, pair->replica, !frame_context_is_dead(frame, side, pair->primary));
    if (pair->promoted && node.wire.state == WIRE_FLOWING)
        node.wire.state = WIRE_UNUSED;
    if (frame_context_is_cut(frame, side, pair->primary, pair->replica))
        node.wire.state = WIRE_FAILING;
    if (pair->promoted)
        node.box.tag = chain_tr(frame, UI_GOOD_BOLD("PROMOTED"), UI_GOOD_BOLD("승격됨"));
    node.box.lines[0] =
        frame_context_amount(frame, frame->unanswered ? STYLE_YOU : STYLE_GOOD,
                             pair->acked - pair->unreplicated, "%s orders", "%s건 보유");
    node.drop_order = 1;
    return node;
}

static enum commit_layer find_ack_layer(const struct commit_path *path)
{
    const struct replication *pair = &path->pair;
    if (pair->promoted && pair->primary->up) /* The old primary is back, but gets no commits. */
        return LAYER_REPLICA;
    /* A primary that is down has no status, but it was ON if the replica has every order. */
    bool waits_for_replica =
        pair->primary->up
            ? look_number(pair->snapshot, pair->primary, "semi_sync")
            : look_setting(pair->snapshot, pair->primary, "rpl_semi_sync_source_enabled") &&
                  pair->unreplicated == 0;
    if (pair->replica && waits_for_replica)
        return LAYER_REPLICA;
    return path->syncs_each_commit ? LAYER_DISK : LAYER_PAGE_CACHE;
}

static void mark_ack_layer(struct frame_context *frame, const struct commit_path *path,
                           struct ui_node layers[COMMIT_LAYERS])
{
    const struct replication *pair = &path->pair;
    enum commit_layer layer = find_ack_layer(path);
    struct ui_box *box = &layers[layer].box;
    int64_t waited_s = look_number(pair->snapshot, pair->client, "waits") / (int64_t)SECOND_NS;
    /* A request to the former primary can hang long after commits have resumed. */
    if (frame->exploring && look_number(pair->snapshot, pair->client, "throughput") > 0)
        waited_s = 0;
    /* No COMMIT survives a restart, even if its client is still waiting. */
    if (pair->primary->stopped_ns + (uint64_t)look_number(pair->snapshot, pair->client, "waits") >
        pair->snapshot->now_ns)
        waited_s = 0;
    if (pair->primary->up || layer == LAYER_REPLICA)
        box->lines[1] =
            chain_tr(frame, UI_TEXT("COMMIT returns here"), UI_TEXT("여기서 COMMIT 반환"));
    if (layer == LAYER_REPLICA && pair->primary->up && waited_s > 0)
        box->lines[1] = frame_context_amount(frame, STYLE_WARN, waited_s, "COMMIT waiting %s s",
                                             "COMMIT %s초째 대기");
    if (layer != LAYER_REPLICA && pair->replica && !pair->promoted &&
        look_setting(pair->snapshot, pair->primary, "rpl_semi_sync_source_enabled"))
        layers[LAYER_REPLICA].box.lines[1] = "semi-sync " UI_WARN_BOLD("OFF");
}

/* Each layer becomes a row, and its second line follows if there is room. */
static void draw_place_rows(const struct frame_context *frame, struct canvas *canvas,
                            const struct ui_node *layers, int count)
{
    enum { TITLE_COLUMNS = 13 };
    int spare = canvas->rows - count, row = 0;
    for (int i = 0; i < count && row < canvas->rows; i++) {
        const struct ui_box *box = &layers[i].box;
        if (frame->exploring)
            ui_regions_add(canvas, (struct rect){row, 0, 1, canvas->columns}, NULL, box->component);
        ui_text(canvas, row, 0, 0, box->border == STYLE_BAD ? STYLE_BAD : STYLE_STRONG, box->title);
        int end = ui_text(canvas, row, TITLE_COLUMNS, 0, STYLE_MUTED,
                          UI_FIT(canvas->columns - TITLE_COLUMNS, box->lines[0]));
        const char *state = box->state ? box->state : box->tag ? box->tag : box->legend;
        ui_text(canvas, row++, end + 2, 0, box->border == STYLE_WARN ? STYLE_WARN : STYLE_BAD,
                UI_FIT(canvas->columns - end - 2, state ? state : ""));
        if (box->lines[1] && spare-- > 0)
            ui_text(canvas, row++, TITLE_COLUMNS, 0, STYLE_MUTED,
                    UI_FIT(canvas->columns - TITLE_COLUMNS, box->lines[1]));
    }
}

static void draw_commits(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct commit_path path = {.writes = frame_context_writes(frame, side)};
    const struct replication *pair = &path.pair;
    read_replication(frame, side, &path.pair);
    if (!pair->primary || !pair->client) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    const struct part *host = look_part_id(pair->snapshot, pair->primary->machine);
    path.lost_power = host && !host->up && !pair->primary->destroyed;
    path.syncs_each_commit =
        look_setting(pair->snapshot, pair->primary, "innodb_flush_log_at_trx_commit") == 1;
    path.marks_return =
        (frame->exploring || pair->replica) && !frame->unanswered &&
        look_setting(pair->snapshot, pair->primary, "innodb_flush_log_at_trx_commit");
    struct ui_node nodes[1 + COMMIT_LAYERS] = {
        chain_client(frame, side, chain_tr(frame, "app", "앱")), memory_node(frame, side, &path),
        make_disk_node(frame, side, &path)};
    struct ui_node *layers = nodes + 1;
    int count = pair->replica ? COMMIT_LAYERS : COMMIT_LAYERS - 1;
    nodes[0].drop_order = 2;
    if (pair->replica) {
        layers[LAYER_REPLICA] = make_replica_node(frame, side, pair);
        /* Fixed widths keep the boxes in place when the mark moves or the counts appear. */
        for (int i = 0; i <= COMMIT_LAYERS; i++)
            nodes[i].columns = nodes[i].box.min_columns = nodes[i].box.full_columns =
                MARKED_BOX_COLUMNS;
    }
    if (path.marks_return)
        mark_ack_layer(frame, &path, layers);
    if ((path.marks_return || pair->replica) && canvas->columns < count * (MARKED_BOX_COLUMNS + 3))
        draw_place_rows(frame, canvas, layers, count);
    else if (frame_context_is_split(frame) ||
             (pair->replica && canvas->columns < FULL_PATH_COLUMNS))
        ui_chain(canvas, ui_whole(canvas), layers, count);
    else
        ui_chain(canvas, ui_whole(canvas), nodes, 1 + count);
}

static bool count_commits(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    if (!question_asks_for(frame, "acked_lost", METRIC_NOW))
        return false;
    struct writes writes = frame_context_writes(frame, side);
    const struct part *database = database_next(frame->looks[side], NULL);
    *tally = chain_count_loss(frame, writes.gone || (database && database->stopped_ns > 0),
                              writes.risk, writes.gone);
    return true;
}

/* --- view: semi-sync -------------------------------------------------------------------------- */

static const char *semi_sync_status(struct frame_context *frame, const struct replication *pair)
{
    int64_t waited_s = look_number(pair->snapshot, pair->client, "waits") / (int64_t)SECOND_NS;
    if (!look_figure_of(pair->snapshot, pair->primary, "semi_sync"))
        return NULL;
    if (!frame->unanswered && !look_number(pair->snapshot, pair->primary, "semi_sync") &&
        !look_setting(pair->snapshot, pair->primary, "synchronous_standby_names"))
        return "semi-sync " UI_WARN_BOLD("OFF");
    if (!frame->unanswered && waited_s > 0)
        return frame_context_amount(frame, STYLE_WARN, waited_s, "COMMIT waiting %s s",
                                    "COMMIT %s초째 대기");
    return look_setting(pair->snapshot, pair->primary, "rpl_semi_sync_source_enabled")
               ? "semi-sync " UI_GOOD("ON")
               : NULL;
}

static struct ui_node primary_node(struct frame_context *frame, unsigned side,
                                   const struct replication *pair)
{
    struct ui_node node = chain_node(frame, side, pair->primary, "primary",
                                     chain_tr(frame, "primary", "프라이머리"), 33);
    int64_t only_here = pair->unreplicated;
    node.wire = chain_client_wire(frame, side);
    if (pair->promoted)
        node.wire.state = WIRE_UNUSED;
    if (pair->destroyed) {
        node.box.state = chain_tr(frame, "DEAD", "장애");
        node.box.lines[0] =
            frame_context_amount(frame, STYLE_BAD, only_here, "%s lost", "%s건 유실");
        node.box.dots =
            order_dots(frame, side, REPLICA_SECONDS, (struct ui_dot_group){only_here, STYLE_BAD},
                       (struct ui_dot_group){0});
        return node;
    }
    /* The count would reveal the answer, which is that an order can be missing from the replica. */
    node.box.lines[0] = UI_HIDDEN;
    if (!frame->unanswered) {
        node.box.lines[0] =
            frame_context_amount(frame, STYLE_WARN, only_here, "%s not replicated", "%s건 미복제");
        node.box.short_lines[0] =
            frame_context_amount(frame, STYLE_WARN, only_here, "%s only here", "%s건 미복제");
    }
    node.box.legend = node.box.state ? NULL : semi_sync_status(frame, pair);
    if (!frame->unanswered) /* Below a hidden count, dots would look like that count. */
        node.box.dots = order_dots(frame, side, REPLICA_SECONDS,
                                   (struct ui_dot_group){pair->acked - only_here, STYLE_GOOD},
                                   (struct ui_dot_group){only_here, STYLE_WARN});
    return node;
}

static void draw_semi_sync(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct replication pair;
    if (!read_replication(frame, side, &pair)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    struct ui_node nodes[] = {chain_client(frame, side, chain_tr(frame, "app", "앱")),
                              primary_node(frame, side, &pair),
                              make_replica_node(frame, side, &pair)};
    if (!frame->unanswered)
        nodes[2].box.dots =
            order_dots(frame, side, REPLICA_SECONDS,
                       (struct ui_dot_group){pair.acked - pair.unreplicated, STYLE_GOOD},
                       (struct ui_dot_group){0});
    nodes[0].drop_order = 2;
    if (!frame->unanswered)
        nodes[0].box.lines[0] =
            frame_context_amount(frame, STYLE_STRONG, pair.acked, "%s committed", "%s건 커밋");
    nodes[0].box.short_lines[0] = NULL;
    if (canvas->columns < 100) /* The primary needs the columns for its status. */
        nodes[0].columns = 0;
    if (canvas->columns < 100) /* Boxes of unequal widths would scale their dots differently. */
        nodes[1].box.dots.capacity = nodes[2].box.dots.capacity = 0;
    ui_chain(canvas, ui_whole(canvas), nodes, 3);
}

static bool count_semi_sync(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct replication pair;
    bool is_choice = frame->current.question && frame->current.question->form == QUESTION_CHOICE;
    if (!(is_choice || question_asks_for(frame, "acked_lost", METRIC_NOW)) ||
        !read_replication(frame, side, &pair))
        return false;
    *tally = chain_count_loss(frame, pair.destroyed, pair.unreplicated, pair.unreplicated);
    return true;
}

const struct picture picture_commits = {.name = "commits",
                                        .draw = draw_commits,
                                        .count = count_commits,
                                        .heights = {.full = 7, .compact = 4}};
const struct picture picture_semi_sync = {
    .name = "semi-sync", .draw = draw_semi_sync, .count = count_semi_sync, .uses_host_names = true};
